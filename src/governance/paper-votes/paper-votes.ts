// A vote's polling stations and their paper counts. A batch counts once two officers enter the same figures. Each
// proposal has one polling stream.
import {
  accept,
  contentHash,
  decider,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Fold,
  type Recorded,
  type Rejection,
} from '#kernel';
import {
  isMemberOrSuspended,
  communityRejections,
  evidenceRejections,
  holdsRole,
  isMember,
  type Membership,
} from '#community';
import { canonicalChoice } from '../proposal-state/choice.ts';
import {
  currentElectionOf,
  hasConflictOfInterest,
  VOTING_STATES,
  type ExistingProposal,
  type Proposal,
} from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { CorrectBatch, EnterBatch, OpenStation } from './paper-votes.commands.ts';
import type { Agreement, Batch, StationStaff, OfVote, PollingEvent } from './paper-votes.events.ts';
import { pollingRejections } from './rejections.ts';
import { findSecondOpinion } from './second-opinion.ts';
import type { ProposalState } from '../proposal-state/machine.ts';

export interface Station {
  readonly name: string;
  readonly officers: readonly string[];
  /** The stewards who appointed the station's officers. */
  readonly namedBy: readonly string[];
  /** The number of papers in agreed batches, including invalid ones. */
  readonly papers: number;
  /** The number of surplus papers removed at random. */
  readonly drawn: number;
  readonly batches: Readonly<Record<string, BatchOnRecord>>;
}

interface BatchOnRecord {
  /**
   * The counts entered since the batch was last agreed, by officer. Each has a hash of the figures, plus a reason if it
   * is a correction.
   */
  readonly entered: Readonly<Record<string, { readonly figures: string; readonly reason?: string }>>;
  /** The figures that two officers agreed on. */
  readonly agreed?: {
    readonly figures: string;
    readonly papers: number;
    readonly drawn: number;
    readonly scan: string;
  };
}

/** The polling stations of the latest round that had any. */
export interface Polling {
  readonly round: number;
  readonly stations: Readonly<Record<string, Station>>;
  /** The scan hashes of the agreed batches. */
  readonly scans: readonly string[];
  /** Pending nominations: for each station, a hash of the name and officers that each steward proposed. */
  readonly proposed: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

const hashNomination = ({ name, officers }: Omit<StationStaff, 'station'>): string =>
  contentHash({ name, officers: officers.toSorted() });

const hashFigures = ({ counted, invalid, drawn, scan }: Omit<Batch, 'station' | 'batch'>): string =>
  contentHash({ counted, invalid, drawn, scan });

export const totalPapersIn = ({ counted, invalid }: Pick<Batch, 'counted' | 'invalid'>): number =>
  counted.reduce((sum, { papers }) => sum + papers, invalid);

function evolve(state: Polling, event: Recorded<PollingEvent>): Polling {
  const { round, station } = event.data;
  const { stations, scans, proposed } = round === state.round ? state : polling.initial;
  if (event.type === 'StationProposed') {
    return {
      round,
      stations,
      scans,
      proposed: {
        ...proposed,
        [station]: { ...getOwn(proposed, station), [event.data.steward]: hashNomination(event.data) },
      },
    };
  }
  if (event.type === 'StationOpened') {
    const { name, officers } = event.data;
    const named = hashNomination(event.data);
    const before = getOwn(stations, station) ?? { papers: 0, drawn: 0, batches: {}, namedBy: [] };
    const first = Object.entries(getOwn(proposed, station) ?? {}).flatMap(([steward, proposes]) =>
      proposes === named ? [steward] : [],
    );
    return {
      round,
      scans,
      proposed: { ...proposed, [station]: {} },
      stations: {
        ...stations,
        [station]: { ...before, name, officers, namedBy: [...before.namedBy, ...first, event.actor] },
      },
    };
  }
  const at = getOwn(stations, station);
  if (!at) return state;
  const { data } = event;
  const before = getOwn(at.batches, data.batch);
  const withBatch = (batch: BatchOnRecord, more: Partial<Station> = {}) => ({
    ...stations,
    [station]: { ...at, ...more, batches: { ...at.batches, [data.batch]: batch } },
  });
  if (event.type === 'BatchEntered' || event.type === 'CorrectionEntered') {
    const entered = {
      figures: hashFigures(data),
      ...(event.type === 'CorrectionEntered' ? { reason: event.data.reason } : {}),
    };
    return {
      round,
      scans,
      proposed,
      stations: withBatch({ ...before, entered: { ...before?.entered, [event.data.officer]: entered } }),
    };
  }
  if (event.type !== 'BatchAgreed' && event.type !== 'BatchCorrected') return ignoreUnknown(state, event);
  const { papers = 0, drawn = 0, scan } = before?.agreed ?? {};
  const agreed = { figures: hashFigures(data), papers: totalPapersIn(data), drawn: data.drawn, scan: data.scan };
  // If a batch is corrected to zero papers, its scan can be used for another batch.
  const filed = agreed.papers + agreed.drawn > 0 ? [agreed.scan] : [];
  return {
    round,
    proposed,
    scans: [...scans.filter((one) => one !== scan), ...filed],
    stations: withBatch(
      { entered: {}, agreed },
      { papers: at.papers - papers + agreed.papers, drawn: at.drawn - drawn + agreed.drawn },
    ),
  };
}

export const polling: Fold<PollingEvent, Polling> = {
  name: 'polling',
  initial: { round: 0, stations: {}, scans: [], proposed: {} },
  evolve,
};

/** Looks up a user-chosen code, ignoring inherited properties such as `constructor`. */
const getOwn = <V>(record: Readonly<Record<string, V>>, code: string): V | undefined =>
  Object.hasOwn(record, code) ? record[code] : undefined;

export const stationAt = (state: Polling, round: number, station: string): Station | undefined =>
  state.round === round ? getOwn(state.stations, station) : undefined;

/** The PersonIds of a station's officers in the latest round that had stations. */
export const officersOf = ({ stations }: Polling, station: string): readonly string[] =>
  getOwn(stations, station)?.officers ?? [];

/**
 * Why a person may not act for a polling station; undefined if they may. A suspended officer may still act. Otherwise
 * two stewards could block the count by suspending the officers.
 */
export function whyCannotOfficiate(
  state: Polling,
  { round, station }: { readonly round: number; readonly station: string },
  person: string,
  standing: Membership,
): Rejection | undefined {
  const at = stationAt(state, round, station);
  if (!at) return pollingRejections.NoSuchStation();
  return mayOfficiate(at, person, standing) ? undefined : pollingRejections.NotAnOfficer();
}

export const mayOfficiate = ({ officers }: Station, person: string, standing: Membership): boolean =>
  officers.includes(person) && isMemberOrSuspended(standing);

export const stationsInRound = ({ round, stations }: Polling, of: number): readonly Station[] =>
  round === of ? Object.values(stations) : [];

/** Whether a person is an officer of any station of a round. */
export const isOfficer = (state: Polling, round: number, person: string, standing: Membership): boolean =>
  isMemberOrSuspended(standing) && stationsInRound(state, round).some(({ officers }) => officers.includes(person));

/** The number of agreed batches with a correction that is waiting for a second officer. */
export const countPendingCorrections = (state: Polling, of: number): number =>
  stationsInRound(state, of)
    .flatMap(({ batches }) => Object.values(batches))
    .filter(({ agreed, entered }) => agreed && Object.keys(entered).length > 0).length;

export interface StaffingContext {
  readonly proposal: Proposal;
  /** The representatives of the parties that the measure is about. */
  readonly representatives: readonly string[];
  /** The actor's membership. */
  readonly membership: Membership;
  /** The memberships of the nominated officers and the current ones. */
  readonly officers: Readonly<Record<string, Membership>>;
  /** The number of stewards. Loaded only when officers are being named. */
  readonly stewards: number;
}

interface Context extends StaffingContext {
  /** The number of voters marked at the station by the close of the polls. */
  readonly marked: number;
  readonly isScanFiled: boolean;
}

/** The proposal states in which a polling station can be opened. */
export const STATION_OPENING_STATES: readonly ProposalState[] = ['frozen', ...VOTING_STATES];

/** Puts an officer's figures into canonical form. Returns undefined if a choice is invalid or listed twice. */
function normaliseFigures(
  voted: ExistingProposal,
  { papers, invalid = 0, drawn = 0, scan }: EnterBatch,
): Omit<Batch, 'station' | 'batch'> | undefined {
  const counted = papers.flatMap(({ choice: said, papers: many }) => {
    const choice = canonicalChoice(currentElectionOf(voted), said);
    return choice === undefined ? [] : [{ choice, papers: many }];
  });
  if (counted.length < papers.length || new Set(counted.map(({ choice }) => choice)).size < counted.length)
    return undefined;
  return { counted: counted.toSorted((a, b) => (a.choice < b.choice ? -1 : 1)), invalid, drawn, scan };
}

interface CheckedCount {
  readonly found: Omit<Batch, 'station' | 'batch'>;
  readonly before: BatchOnRecord | undefined;
  /** Another officer who entered the same figures. */
  readonly first: { readonly officer: string; readonly reason?: string } | undefined;
  /** The data for the event. */
  readonly of: OfVote & Batch;
}

/** The officers who have entered the same figures for a batch. */
export function officersWithSameCount({ batches, officers }: Station, found: Batch) {
  const figures = hashFigures(found);
  return Object.entries(getOwn(batches, found.batch)?.entered ?? {}).flatMap(([officer, entered]) =>
    entered.figures === figures && officers.includes(officer) ? [{ officer, ...entered }] : [],
  );
}

/** Checks the figures that a station's officer entered during the canvass, then runs `decide`. */
function withCheckedCount(
  command: EnterBatch,
  state: Polling,
  { proposal, membership, marked, isScanFiled, actor, now, rehearsed }: Context & Act,
  decide: (counted: CheckedCount) => Decision<PollingEvent>,
): Decision<PollingEvent> {
  if (proposal.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
  const { round, canvassUntil } = proposal;
  if (proposal.status !== 'canvass' || canvassUntil === undefined || now >= canvassUntil)
    return refuse(pollingRejections.CanvassOver({ phase: proposal.status }));
  const { station, batch } = command;
  const at = stationAt(state, round, station);
  if (!at) return refuse(pollingRejections.NoSuchStation());
  if (!mayOfficiate(at, actor, membership)) return refuse(pollingRejections.NotAnOfficer());
  const found = normaliseFigures(proposal, command);
  if (!found) return refuse(pollingRejections.InvalidFigures());
  // A secret vote's scans are not filed: all members can read evidence, and a paper in a small batch could identify its
  // voter.
  if (!isScanFiled && proposal.frozen?.privacy !== 'secret')
    return refuse(evidenceRejections.EvidenceNotFiled({ missing: [found.scan] }));
  const before = getOwn(at.batches, batch);
  if (found.scan !== before?.agreed?.scan && state.scans.includes(found.scan))
    return refuse(pollingRejections.BatchSettled());
  const others = at.papers - (before?.agreed?.papers ?? 0);
  if (others + totalPapersIn(found) > marked)
    return refuse(pollingRejections.MorePapersThanMarks({ marked, papers: others }));
  const same = officersWithSameCount(at, { station, batch, ...found });
  if (same.some(({ officer }) => officer === actor)) return refuse(pollingRejections.SecondOfficerNeeded());
  // A dry run must not reveal a match, or an officer could guess the other's figures instead of counting.
  return decide({
    found,
    before,
    first: rehearsed ? undefined : same[0],
    of: { proposal: proposal.proposal, round, station, batch, ...found },
  });
}

const toAgreement = (first: string, { proposal, actor }: Context & Act): Agreement => ({
  officers: [first, actor],
  ...(proposal.status !== 'absent' && proposal.frozen?.privacy === 'secret' ? { secret: true as const } : {}),
});

/**
 * The nominees who cannot serve as polling officers. `remaining` lists the station's current officers, who may stay
 * even if they have since been suspended or become arbiters.
 */
export function findIneligibleOfficers(
  voted: ExistingProposal,
  named: readonly string[],
  remaining: readonly string[],
  context: StaffingContext & Act,
): string[] {
  const { representatives, officers, actor } = context;
  const canServeAsOfficer = (standing: Membership): boolean => isMember(standing) && !holdsRole(standing, 'arbiter');
  return named.filter(
    (one) =>
      one === actor ||
      hasConflictOfInterest(voted, one, representatives) ||
      !(remaining.includes(one) || canServeAsOfficer(officers[one] as Membership)),
  );
}

/** Records a steward's nomination of officers. It takes effect once two stewards have named the same ones. */
export function nominateOfficers(
  state: Polling,
  of: OfVote & StationStaff,
  { stewards, actor }: StaffingContext & Act,
): Decision<PollingEvent> {
  const before = stationAt(state, of.round, of.station);
  const named = hashNomination(of);
  if (before && hashNomination(before) === named) return accept();
  const proposed = state.round === of.round ? (getOwn(state.proposed, of.station) ?? {}) : {};
  // If the community has only one steward, no second nomination is needed. Otherwise members who vote only on paper
  // could not even elect a second steward.
  if (findSecondOpinion(proposed, named, actor) !== undefined || stewards < 2)
    return accept({ type: 'StationOpened', data: of });
  return proposed[actor] === named
    ? refuse(communityRejections.AnotherSteward())
    : accept({ type: 'StationProposed', data: { ...of, steward: actor } });
}

export const pollingDecider = decider<PollingEvent, Polling>()({
  ...polling,
  decide: {
    OpenStation(
      { station, name, officers: named }: OpenStation,
      state,
      context: Context & Act,
    ): Decision<PollingEvent> {
      const { proposal, membership, officers } = context;
      if (proposal.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      if (!holdsRole(membership, 'steward')) return refuse(communityRejections.StewardRequired());
      const { round, status } = proposal;
      const before = stationAt(state, round, station);
      const remaining = before?.officers.filter((one) => isMemberOrSuspended(officers[one] as Membership)) ?? [];
      if (!STATION_OPENING_STATES.includes(status) && !(status === 'canvass' && before))
        return refuse(proposalRejections.WrongPhase({ phase: status, needed: STATION_OPENING_STATES }));
      if (!proposal.frozen?.canvass) return refuse(pollingRejections.NoPaperVote());
      // Officers cannot be swapped once voting opens. Otherwise two new officers could agree on made-up figures and end
      // the canvass before the real count.
      const isKept = remaining.every((one) => named.includes(one)) && named.length === Math.max(remaining.length, 2);
      if (before && status !== 'frozen' && !isKept)
        return refuse(pollingRejections.OfficersStay({ officers: remaining }));
      const unfit = findIneligibleOfficers(proposal, named, remaining, context);
      if (unfit.length > 0) return refuse(pollingRejections.OfficerIsParty({ officers: unfit }));
      return nominateOfficers(state, { proposal: proposal.proposal, round, station, name, officers: named }, context);
    },

    EnterBatch(command: EnterBatch, state, context: Context & Act): Decision<PollingEvent> {
      return withCheckedCount(command, state, context, ({ found, before, first, of }) => {
        if (before?.agreed) return refuse(pollingRejections.BatchSettled());
        if (totalPapersIn(found) + found.drawn === 0) return refuse(pollingRejections.InvalidFigures());
        return first === undefined
          ? accept({ type: 'BatchEntered', data: { ...of, officer: context.actor } })
          : accept({ type: 'BatchAgreed', data: { ...of, ...toAgreement(first.officer, context) } });
      });
    },

    /** A batch can be corrected to zero papers, if it was counted twice or belongs elsewhere. */
    CorrectBatch(command: CorrectBatch, state, context: Context & Act): Decision<PollingEvent> {
      const { reason } = command;
      return withCheckedCount(command, state, context, ({ found, before, first, of }) => {
        if (!before?.agreed) return refuse(pollingRejections.BatchNotAgreed());
        if (before.agreed.figures === hashFigures(found)) return accept();
        if (first === undefined)
          return accept({ type: 'CorrectionEntered', data: { ...of, officer: context.actor, reason } });
        return accept({
          type: 'BatchCorrected',
          data: { ...of, ...toAgreement(first.officer, context), reasons: [first.reason ?? reason, reason] },
        });
      });
    },
  },
});
