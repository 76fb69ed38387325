// The data for a proposal's page, including the running count or result of its vote. Pure.
import type { ComponentChildren, VNode } from 'preact';
import { ballotsNeededForQuorum, isForCouncil } from '#community';
import type { RollTally } from '#web/kit/roll.tsx';
import type { Step } from '#web/kit/steps.tsx';
import { describeTurningPoint } from './turning.ts';
import type { Visit } from '#web/visit.ts';
import type { InterimTally } from '#governance/delegation/interim-tally.ts';
import type { AmendmentShown } from '#governance/deliberation/amendments.queries.ts';
import type { CommentShown } from '#governance/deliberation/comments.queries.ts';
import { toldOutcomeOf, type ElectionCounts } from '#governance/proposal-state/certificate.ts';
import type { RecordStanding } from '#governance/proposal-state/record-standing.ts';
import { winnersOf } from '#governance/proposal-state/seats.ts';
import type { ReplaceableItem } from '../room/in-place.tsx';
import type { AllowedProposalActions } from '#governance/proposals/possible.ts';
import {
  isElectionVote,
  outlookFor,
  currentVoteKey,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { countRankedAbove, describeOutcome } from '../counting/count.ts';
import type { Effect } from './effect.ts';
import type { ProposalStage } from './state.ts';
import { optionLabelLookup } from './candidates.ts';
import { hasMissedSeat } from './seating.ts';
import { countUncounted, describeSources, resultTallyOf } from './sources.ts';
import type { CouncilParts } from './council.tsx';
import { readsCommunity } from '#kernel';

/** What the page shows of a vote at the council's table. */
export interface TableParts {
  /** Set if the proposal stands and falls with its record. Nobody is then asked to admit it or to call its vote. */
  readonly standing?: RecordStanding | undefined;
  readonly record?: ComponentChildren;
  readonly offer?: ComponentChildren;
}

export interface VoteStanding {
  readonly count: RollTally | undefined;
  /** Whether the count passed or failed, in a word. An annulled count has none. */
  readonly verdict?: string | undefined;
  /** What the verdict does not say about the result, or the outlook while the vote is open. */
  readonly sentences: readonly string[];
  /** How many of the votes were delegated, entered, on paper or left uncounted. */
  readonly sources?: readonly string[];
  /** In a vote between options, how each one did, from first to last. */
  readonly places?: readonly OptionPlace[];
}

interface OptionPlace {
  readonly title: string;
  readonly figures: string | undefined;
  readonly isChosen: boolean;
}

interface ProposalPageData {
  readonly row: ProposalRow;
  readonly headline: string | undefined;
  readonly stage: ProposalStage;
  /** A short label for the proposal's state. */
  readonly state: string;
  readonly explanation: string;
  /** The link between a vote that was taken back and its copy. */
  readonly correction: ComponentChildren;
  readonly again: VNode | undefined;
  /** What became of the resolution that it adopted, and links to any that it would end. */
  readonly resolution: ComponentChildren;
  readonly conflicts: ComponentChildren;
  /** The open pay of the member whom it would expel. */
  readonly pay: ComponentChildren;
  readonly attachments: ComponentChildren;
  readonly effect: Effect;
  readonly standing: VoteStanding | undefined;
  readonly steps: readonly Step[];
  readonly possible: AllowedProposalActions;
  /** True if the reader can admit the proposal and open its vote in one tap. */
  readonly opensOnAdmission: boolean;
  /** True if the charter has emergency meetings, and one could decide the proposal before its vote is called. */
  readonly suitsEmergency: boolean;
  /** True if an emergency meeting is called to decide this text. */
  readonly awaitsMeeting: boolean;
  /** The ordinary meeting that can decide it in the room, if it is on the agenda of one. */
  readonly inRoom: ComponentChildren;
  /** The agenda items whose place the admitting steward can give it. */
  readonly replaceable: readonly ReplaceableItem[];
  /** The offer to move it at the meeting where the reader is. */
  readonly motion: ComponentChildren;
  /** The way to an emergency meeting, or the one that is called. */
  readonly emergency: ComponentChildren;
  readonly council: CouncilParts;
  readonly table: TableParts;
  /** The proposals that it conflicts with. Empty unless the reader can admit or call this one. */
  readonly rivals: readonly ProposalRow[];
  /** The members who sponsor the text while it waits to be admitted. */
  readonly sponsors: readonly string[];
  /** The members whose support lapsed when the text or its files changed. */
  readonly formerSponsors: readonly string[];
  /** The trustees' public keys. Set only if the reader can call the vote and its ballots will be sealed. */
  readonly keys: readonly { readonly key: string; readonly trustee: string }[] | undefined;
  readonly comments: readonly CommentShown[];
  readonly moreComments: string | undefined;
  readonly amendments: readonly AmendmentShown[];
  readonly moreAmendments: string | undefined;
  /** True if the roll must be inspected before the vote can be called. */
  readonly awaitsInspection: boolean;
  /** Links to procedures that few votes use, or why they are closed, for the page's More. */
  readonly rareLinks: readonly ComponentChildren[];
  /** Sections that other features add to the page: meetings, paper votes, trustees. */
  readonly procedures: ComponentChildren;
}

export interface ProposalProps {
  readonly visit: Visit;
  readonly seen: ProposalPageData;
}

const quorumOfProposal = ({ rule, rollSize }: ProposalRow): number =>
  rule === null ? 0 : ballotsNeededForQuorum(rule, rollSize ?? 0);

const VOTING_STATES = ['voting', 'override-voting'];

/** How many voters ticked each option, or how each ranked option did against the last of the winners. */
function listOptionPlaces(visit: Visit, row: ProposalRow, { election, ballots }: ElectionCounts): OptionPlace[] {
  const { say } = visit;
  const { figures } = visit.words.decisions;
  const titleOf = optionLabelLookup(visit, row.measure);
  const winners = winnersOf(election);
  const placeOf = (code: string, text?: string): OptionPlace => ({
    title: titleOf(code),
    figures: text,
    isChosen: winners.includes(code) && !hasMissedSeat(visit, row, code),
  });
  if (election.method === 'approval')
    return election.approvals
      .map((count, i) => ({ count, code: election.options[i] as string }))
      .toSorted((a, b) => b.count - a.count)
      .map(({ count, code }) =>
        placeOf(code, figures.approval({ votes: say.number(count), total: say.number(ballots) })),
      );
  const order = election.order.flat();
  const leaders = winners.length > 0 ? winners : order.slice(0, 1);
  const last = leaders.at(-1);
  if (last === undefined) return [];
  const rankedAbove = (a: string, b: string): string => say.number(countRankedAbove(election, a, b));
  return [
    ...leaders.map((code) => placeOf(code)),
    ...order
      .filter((code) => !leaders.includes(code))
      .map((code) =>
        placeOf(
          code,
          figures.ranked({ first: titleOf(last), votes: rankedAbove(code, last), against: rankedAbove(last, code) }),
        ),
      ),
  ];
}

/**
 * Describes a closed vote's result, or as much of an open vote's running count as the reader may see.
 * `counted` is the running count, including delegated votes.
 */
export function describeVoteStanding(
  visit: Visit,
  tables: GovernanceTables,
  row: ProposalRow,
  counted?: InterimTally,
): VoteStanding | undefined {
  const { say, viewer } = visit;
  const { decisions, disputes } = visit.words;
  const { certificate } = row;
  const voided = row.state === 'annulled' ? [disputes.voided] : undefined;
  const result = resultTallyOf(tables, row);
  if (certificate && result) {
    const { roll, rule } = certificate;
    // The quorum would pass for the hurdle, if the majority of all members is the higher one.
    const quorum = rule.ofAllMembers && certificate.outcome !== 'NoQuorum' ? 0 : ballotsNeededForQuorum(rule, roll);
    const needed = isForCouncil(certificate) ? [visit.words.council.needed({ needed: quorum, size: roll })] : [];
    const outcome = toldOutcomeOf(certificate, result.uncounted);
    const reason = outcome === 'passed' || outcome === 'NotApproved' ? [] : [decisions.outcome[outcome]];
    return {
      count: { ...result, quorum },
      verdict: voided ? undefined : decisions.state[outcome === 'passed' ? 'passed' : 'failed'],
      sources: describeSources(visit, tables, row),
      sentences: voided ?? [...needed, ...reason],
    };
  }
  if (certificate && 'election' in certificate)
    return {
      count: undefined,
      places: listOptionPlaces(visit, row, certificate),
      sources: describeSources(visit, tables, row),
      sentences: voided ?? [
        describeOutcome(visit, row, certificate),
        decisions.marked({ count: say.number(certificate.ballots) }),
      ],
    };
  if (certificate) return { count: undefined, sentences: voided ?? [decisions.outcome[certificate.outcome]] };
  if (!VOTING_STATES.includes(row.state) || !readsCommunity(viewer)) return undefined;
  const tally = tables.tally.get(currentVoteKey(row));
  if (row.privacy !== 'open' || isElectionVote(row))
    return { count: undefined, sentences: [decisions.sealedSoFar({ count: say.number(tally?.marked ?? 0) })] };
  // There are too many delegations to resolve for a running count, so show only the number of ballots cast.
  if (!counted && tally && row.delegation !== null)
    return {
      count: undefined,
      sentences: [decisions.manyDelegate({ count: say.number(tally.yes + tally.no + tally.abstain) })],
    };
  const outlook = counted && outlookFor(tables, row, {}, counted);
  if (!counted || !outlook || 'election' in outlook) return undefined;
  return {
    count: { ...counted, roll: outlook.roll, uncounted: countUncounted(tables, row), quorum: quorumOfProposal(row) },
    sources: describeSources(visit, tables, row, { ...counted, total: counted.yes + counted.no + counted.abstain }),
    sentences: [describeTurningPoint(visit, outlook)],
  };
}
