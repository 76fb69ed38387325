// After an upheld dispute about a lot, whoever lost must not be able to block its correction. Until a judge closes the
// remedy, uninvolved stewards and the judges can correct the lot's entries and its sale too, and record its return.
import {
  eligibleConfirmers,
  isMember,
  loadRoleHolders,
  membership,
  memberStream,
  type Office,
  type PartyId,
} from '#community';
import { describeEvents, ignoreUnknown, type Event, type Fold } from '#kernel';
import type { Load } from '#runtime';
import { membersAnd, type LotId } from './lot.events.ts';

export const remediesStream = (lot: LotId): string => `remedies-${lot}`;

export interface Remedy {
  /** Id of the dispute. */
  readonly case: string;
  readonly lot: LotId;
  /** Set since 1.5 if the dispute was about the load that the lot began as. It then gives no rights over a sale. */
  readonly isLoad?: true;
  readonly judges: readonly string[];
  /** Whoever acted, is or represents a party, is named in the complaint, or gave a statement. */
  readonly involved: readonly string[];
}

/** Both are written to the dispute's stream. */
export type RemedyEvent =
  | Event<'RemedyOpened', Remedy>
  | Event<
      'RemedyClosed',
      Pick<Remedy, 'case' | 'lot'> & {
        readonly parties: readonly PartyId[];
        readonly by: string;
        /** What was done, or why nothing is left to do. */
        readonly note: string;
      }
    >;

const touches = ({ lot }: { readonly lot: LotId }) => [remediesStream(lot)];

export const remedyEvents = describeEvents<RemedyEvent>({
  RemedyOpened: { wire: 'custody.remedy-opened.v1', visibility: 'community', touches },
  RemedyClosed: {
    wire: 'custody.remedy-closed.v1',
    visibility: ({ parties }) => membersAnd(...parties),
    internal: ['note'],
    touches,
  },
});

/** A lot's open remedies. */
export const remediesFold: Fold<RemedyEvent, readonly Remedy[]> = {
  name: 'open-remedies',
  initial: [],
  evolve(open, { type, data }) {
    if (type === 'RemedyOpened') return [...open, data];
    return type === 'RemedyClosed' ? open.filter((one) => one.case !== data.case) : ignoreUnknown(open, type);
  },
};

export interface Roster {
  readonly holdersOf: (role: Office) => readonly string[];
  readonly isMember: (person: string) => boolean;
}

export const loadRoster = (load: Load): Roster => ({
  holdersOf: (role) => loadRoleHolders(role, load),
  isMember: (person) => isMember(load(membership, memberStream(person))),
});

export interface Correctors {
  /** Who may propose a correction because of a ruling, without being a keeper. */
  readonly empowered: readonly string[];
  /**
   * People whose corrections need an uninvolved second person. They must also leave the lot's return to the empowered, because
   * any return makes its sale impossible to cancel.
   */
  readonly sidelined: readonly string[];
  /** Who may confirm the correction. It includes its proposer if no second person is needed. */
  readonly seconds: readonly string[];
  /** Who may decline it. Its proposer may also withdraw it. */
  readonly decliners: readonly string[];
}

/** What is to be corrected. A sale includes the buyer's weight and a return. */
export type Corrected = 'entry' | 'sale';

export function findCorrectors(
  proposedBy: string,
  open: readonly Remedy[],
  roster: Roster,
  what: Corrected,
): Correctors {
  const remedies = open.filter(({ isLoad }) => what === 'entry' || !isLoad);
  const usual = eligibleConfirmers(proposedBy, roster.holdersOf);
  if (remedies.length === 0) return { empowered: [], sidelined: [], seconds: usual, decliners: usual };
  const isUninvolved = (person: string): boolean => !remedies.some(({ involved }) => involved.includes(person));
  const judges = remedies.flatMap((one) => one.judges).filter(roster.isMember);
  const empowered = [...new Set([...judges, ...roster.holdersOf('steward')])].filter(isUninvolved);
  const others = [...new Set([...usual, ...empowered])].filter((person) => person !== proposedBy);
  const decliners = others.filter(isUninvolved);
  // If only people who are involved could confirm, their silence would be a veto.
  const uninvolved = [...empowered, ...roster.holdersOf('keeper').filter(isUninvolved)];
  const mayActAlone = decliners.length === 0 && [...uninvolved, ...usual].includes(proposedBy);
  const sidelined = empowered.length > 0 ? remedies.flatMap(({ involved }) => involved) : [];
  const seconds = sidelined.includes(proposedBy) ? decliners : others;
  return { empowered, sidelined, seconds: mayActAlone ? [proposedBy, ...seconds] : seconds, decliners };
}

export function loadCorrectors(proposedBy: string, lots: readonly LotId[], load: Load, what: Corrected): Correctors {
  const remedies = lots.flatMap((lot) => load(remediesFold, remediesStream(lot)));
  return findCorrectors(proposedBy, remedies, loadRoster(load), what);
}

/** Its judges close a remedy. If none of them is still a member, the uninvolved stewards do. */
export function listRemedyClosers({ judges, involved }: Remedy, roster: Roster): readonly string[] {
  const serving = judges.filter(roster.isMember);
  return serving.length > 0 ? serving : roster.holdersOf('steward').filter((person) => !involved.includes(person));
}

/** Whether somebody's correction of a sale takes the place of one that waits. So a ruling's loser cannot block it. */
export const displacesCorrection = (person: string, proposedBy: string, { sidelined }: Correctors): boolean =>
  sidelined.includes(proposedBy) && !sidelined.includes(person);
