// Look-ups for the dispute pages: the reader's claim, a dispute's stage, who may dispute a vote, and who could judge.
import { admissionsOf, isForCouncil, isEligibleForNewRolls } from '#community';
import type { Visit, Words } from '#web/visit.ts';
import type { DisputeRow, DisputeTables, DisputeShown } from '#governance/disputes/dispute.view.ts';
import { candidatesIn } from '#governance/disputes/panel.context.ts';
import { planPanel } from '#governance/disputes/panel.ts';
import { pollingView } from '#governance/paper-votes/paper-votes.view.ts';
import type { Certificate } from '#governance/proposal-state/certificate.ts';
import { personsConcernedBy, runoffOf } from '#governance/proposal-state/measure.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import {
  currentVoteKey,
  isOnProposalRoll,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { ballotKey } from '#governance/voting/vote-key.ts';
import { effectOfResult } from '#governance/voting/election.ts';
import { disputableUntil, isInvolved } from '../proposals/state.ts';
import type { DisputeSummary } from './layout.tsx';
import { isCouncillorOrSuccessor } from '#governance/disputes/dispute.ts';
import { readsCommunity } from '#kernel';

type Claim = Pick<DisputeRow, 'key' | 'proposal' | 'heardIn'>;

/**
 * The path of a dispute's page. A claim that joined another dispute has no page of its own, so it gets that dispute's
 * path.
 */
export const disputePathOf = ({ proposal, key, heardIn }: Claim): string =>
  `/proposals/${proposal}/disputes/${heardIn ?? key}`;

/** A proposal's disputes, oldest first. Claims that joined an existing dispute are left out. */
export const disputesAbout = ({ opening, dispute }: DisputeTables, proposal: string): DisputeRow[] =>
  [...opening.scan({ proposal })].flatMap(({ key }) => dispute.get(key) ?? []);

/** Finds the reader's claim. Each person has at most one claim per vote. */
export function findOwnDisputeClaim(
  { viewer: { person } }: Visit,
  { dispute }: DisputeTables,
  proposal: string,
  round: number,
): DisputeRow | undefined {
  if (person === undefined) return undefined;
  return [...dispute.scan({ proposal, by: person })].find((one) => one.round === round);
}

/** Members see every dispute about a vote. Anybody else sees only the one that hears their own claim. */
export function listVisibleDisputes(visit: Visit, tables: DisputeTables, vote: ProposalRow): DisputeRow[] {
  if (readsCommunity(visit.viewer)) return disputesAbout(tables, vote.key);
  const own = findOwnDisputeClaim(visit, tables, vote.key, vote.round);
  const heard = own && tables.dispute.get(own.heardIn ?? own.key);
  return heard ? [heard] : [];
}

export type DisputeStage = Exclude<DisputeSummary['state'], 'withdrawn'>;

export function disputeStageOf({ state, round, lot }: DisputeRow | DisputeShown, vote: ProposalRow): DisputeStage {
  if (state === 'upheld' || state === 'rejected') return state;
  if (state === 'lapsed') return lot?.arbiters.length === 0 ? 'unheard' : 'lapsed';
  return vote.state === 'annulled' || vote.round !== round ? 'overtaken' : 'open';
}

/** @param title the title that was voted on, which the proposal may no longer have */
export const summariseVoteDispute = (
  { words, viewer }: Visit,
  dispute: DisputeRow | DisputeShown,
  vote: ProposalRow,
  title = vote.title,
): DisputeSummary => ({
  href: disputePathOf(dispute),
  title: words.disputes.about({ title }),
  state: disputeStageOf(dispute, vote),
  by: readsCommunity(viewer) || dispute.by === viewer.person ? dispute.by : undefined,
  openedAt: dispute.openedAt,
});

/** Whether the vote can be disputed now, and the reader has a part in it and has not disputed it yet. */
export async function mayDisputeVote(visit: Visit, tables: DisputeTables, vote: ProposalRow): Promise<boolean> {
  const { person } = visit.viewer;
  if (person === undefined || visit.isPast || disputableUntil(visit, vote) === null) return false;
  if (findOwnDisputeClaim(visit, tables, vote.key, vote.round)) return false;
  return (
    isInvolved(visit, vote, person) ||
    isOnProposalRoll(vote, person, admissionsOf(visit.people, person)) ||
    (isForCouncil(vote) && isEligibleForNewRolls(admissionsOf(visit.people, person))) ||
    vote.corrections?.struck.includes(person) === true ||
    (await visit.read(pollingView)).claim.get(ballotKey(currentVoteKey(vote), person)) !== undefined
  );
}

/** Why a decided vote cannot be disputed. Returns undefined if it still can be, or if there is no result to dispute. */
export function whyCannotDispute(visit: Visit, vote: ProposalRow): 'noTime' | 'notClose' | 'over' | undefined {
  if (vote.certificate === null || vote.state === 'annulled' || disputableUntil(visit, vote) !== null) return undefined;
  if (!vote.aftermath?.disputes) return 'noTime';
  return vote.contestableUntil === null ? 'notClose' : 'over';
}

/** The outcome of an upheld dispute's remedy. */
export function remedyOutcomeOf(
  { remedy, recount }: Pick<DisputeRow, 'remedy' | 'recount'>,
  certificate: Certificate,
): keyof Words['disputes']['remedied'] {
  if (remedy === 'annul') return 'annulled';
  if (recount === null) return 'recounting';
  const { agrees, recounted } = recount;
  if (effectOfResult(recounted) !== effectOfResult(certificate)) return 'overturned';
  return agrees ? 'confirmed' : 'sameOutcome';
}

/** The panel that would rule if the reader disputed the vote now. It has no seats if nobody is eligible. */
export async function previewPanel(visit: Visit, tables: DisputeTables, vote: ProposalRow) {
  const runoff = runoffOf(vote.measure);
  const first = runoff && (await visit.read(protocolStatusView)).proposal.get(runoff.of);
  const firstRound = first ? [first.proposer, ...personsConcernedBy(first.measure)] : [];
  const steppedAside = disputesAbout(tables, vote.key).flatMap(({ lot }) => lot?.steppedAside ?? []);
  const barred = [visit.viewer.person, ...firstRound, ...steppedAside];
  const candidates = candidatesIn(visit.people, vote.certificate?.frozenAt ?? 0);
  const hasOwnComplaint = (person: string): boolean =>
    !candidates.holders.arbiter.includes(person) &&
    [...tables.dispute.scan({ proposal: vote.key, by: person })].some(({ round }) => round === vote.round);
  const isBarred = (person: string): boolean =>
    barred.includes(person) ||
    isInvolved(visit, vote, person) ||
    hasOwnComplaint(person) ||
    isCouncillorOrSuccessor(vote, candidates.holders, person);
  return { ...planPanel({ ...candidates, isBarred }, 1), isOfCouncil: isForCouncil(vote) };
}

export type PanelPreview = Awaited<ReturnType<typeof previewPanel>>;
