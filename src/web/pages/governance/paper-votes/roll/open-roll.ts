// Loads a roll that is open for inspection before the vote is called, and the objections to it.
import { admissionsOf } from '#community';
import { msOf, msOfDuration } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { ObjectionKind } from '#governance/paper-votes/objections.ts';
import { objectionStateIn } from '#governance/paper-votes/paper-votes.queries.ts';
import { pollingView, type ClaimState, type ObjectionFound } from '#governance/paper-votes/paper-votes.view.ts';
import { hasVote } from '#governance/proposal-state/on-roll.ts';
import { isInvolvedInProposal } from '#governance/protocol-status/awaiting.queries.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';

export interface ObjectionOnPage {
  readonly id: string;
  readonly by: string;
  readonly person: string;
  readonly says: ObjectionKind;
  readonly state: ClaimState;
  /** The reasons for the objection, encrypted. */
  readonly grounds: string;
  readonly findings: readonly ObjectionFound[];
  readonly mayFind: boolean;
}

/**
 * How far the inspection has got: not yet opened, open for objections, deciding them, checked, or fixed because the
 * vote has been called.
 */
export type InspectionStage =
  | { readonly is: 'unopened' | 'fixed' }
  | { readonly is: 'open' | 'deciding' | 'checked'; readonly until: string };

export interface OpenRoll {
  readonly stage: InspectionStage;
  readonly objections: readonly ObjectionOnPage[];
  /** Whether the person is on the roll, allowing for upheld objections. */
  readonly includes: (person: string) => boolean;
}

export const objectionsPath = (proposal: string): string => `/proposals/${proposal}/objections`;
export const objectionFormPath = (proposal: string, person: string): string =>
  `/proposals/${proposal}/provisional-roll/${person}/objection`;

/** Whether the proposal's roll must be opened for inspection before the vote can be called. */
export const requiresRollInspection = ({ community }: Visit, { state, decidedBy }: ProposalRow): boolean =>
  state === 'deliberation' && decidedBy === 'members' && msOfDuration(community?.rules.objections ?? {}) > 0;

export async function loadOpenRoll(visit: Visit, row: ProposalRow): Promise<OpenRoll> {
  const { viewer, now } = visit;
  const { person: reader = '', parties } = viewer;
  const [votes, tables] = await Promise.all([visit.read(protocolStatusView), visit.read(pollingView)]);
  const laid = tables.openRoll.get(row.key);
  const isJudge =
    !visit.isPast &&
    viewer.roles.includes('steward') &&
    !isInvolvedInProposal(votes, row.key, { person: reader, parties });
  const objections = [...tables.objection.scan({ proposal: row.key })]
    // Reopening the roll discards the earlier objections.
    .filter(({ madeAt }) => madeAt >= (laid?.laidAt ?? ''))
    .map((made): ObjectionOnPage => {
      const { key: id, by, person, grounds, says, findings } = made;
      const state = objectionStateIn(tables, row, made);
      const mayFind = isJudge && state === 'open' && ![by, person].includes(reader);
      return { id, by, person, grounds, state, mayFind, says, findings };
    });

  function currentStage(): InspectionStage {
    if (row.frozenAt !== null) return { is: 'fixed' };
    if (!laid || now >= laid.holds) return { is: 'unopened' };
    if (now < laid.until) return { is: 'open', until: laid.until };
    return now < laid.decideBy && objections.some(({ state }) => state === 'open')
      ? { is: 'deciding', until: laid.decideBy }
      : { is: 'checked', until: laid.holds };
  }

  const subjectsOfUpheldObjections = (kind: ObjectionKind) =>
    objections.filter(({ state, says }) => state === 'upheld' && says === kind).map(({ person }) => person);
  // The roll as of the earliest moment at which the vote can be called.
  const roll = laid && {
    at: { position: laid.since, time: msOf(laid.until) },
    membershipBeforeFreeze: visit.community?.rules.membershipBeforeFreeze ?? {},
    corrections: { added: subjectsOfUpheldObjections('missing'), struck: subjectsOfUpheldObjections('not-entitled') },
  };
  return {
    stage: currentStage(),
    objections,
    includes: (person) =>
      roll !== undefined && hasVote(roll, person, { admissions: admissionsOf(visit.people, person) }),
  };
}

/** Whether calling the vote would be refused now, because the roll has not been checked yet. */
export const awaitsInspection = async (visit: Visit, row: ProposalRow): Promise<boolean> =>
  requiresRollInspection(visit, row) && (await loadOpenRoll(visit, row)).stage.is !== 'checked';
