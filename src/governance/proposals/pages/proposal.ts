// The data for a proposal's page, including the running count or result of its vote. Pure.
import type { ComponentChildren } from 'preact';
import { ballotsNeededForQuorum, type DecisionRule, type Outcome } from '#community';
import {
  isElectionVote,
  outlookFor,
  currentVoteKey,
  type AmendmentShown,
  type Certificate,
  type ChooseOne,
  type CommentShown,
  type ElectionCounts,
  type GovernanceTables,
  type AllowedProposalActions,
  type ProposalRow,
  type InterimTally,
  type VoteOutlook,
} from '#governance';
import { isolate } from '#messages';
import type { RollTally } from '#web/kit/roll.tsx';
import type { Step } from '#web/kit/steps.tsx';
import { describeTurningPoint } from '#web/kit/turning.ts';
import type { Visit } from '#web/visit.ts';
import type { Effect } from './effect.ts';
import type { ProposalStage } from './state.ts';

export interface VoteStanding {
  readonly count: RollTally | undefined;
  /** The result, or the outlook while the vote is open, in a sentence or two. */
  readonly sentences: readonly string[];
}

interface ProposalPageData {
  readonly row: ProposalRow;
  readonly headline: string | undefined;
  readonly stage: ProposalStage;
  /** A short label for the proposal's state. */
  readonly state: string;
  readonly explanation: string;
  readonly effect: Effect;
  readonly standing: VoteStanding | undefined;
  readonly steps: readonly Step[];
  readonly possible: AllowedProposalActions;
  /** Conflicting votes under way. Empty unless the reader can call this one. */
  readonly rivals: readonly ProposalRow[];
  /** The members who sponsor the text while it waits to be admitted. */
  readonly sponsors: readonly string[];
  /** The trustees' public keys. Set only if the reader can call the vote and its ballots will be sealed. */
  readonly keys: readonly { readonly key: string; readonly trustee: string }[] | undefined;
  readonly comments: readonly CommentShown[];
  readonly moreComments: string | undefined;
  readonly amendments: readonly AmendmentShown[];
  readonly moreAmendments: string | undefined;
  /** True if the roll must be inspected before the vote can be called. */
  readonly awaitsInspection: boolean;
  /** Sections that other features add to the page: meetings, paper votes, trustees. */
  readonly procedures: ComponentChildren;
}

export interface ProposalProps {
  readonly visit: Visit;
  readonly seen: ProposalPageData;
}

const quorumOfProposal = ({ rule, rollSize }: ProposalRow): number =>
  rule === null ? 0 : ballotsNeededForQuorum(rule as DecisionRule, rollSize ?? 0);

const VOTING_STATES = ['voting', 'override-voting'];

/** Says which option won and why, and how the others did. */
function describeElectionResult(
  { words: { decisions }, say }: Visit,
  row: ProposalRow,
  { election, ballots }: ElectionCounts,
): string[] {
  const titles = new Map((row.measure as ChooseOne).options.map(({ option, title }) => [option, title]));
  const titleOf = (code: string): string => titles.get(code) ?? decisions.statusQuo;
  const { elected } = election;
  const chosen =
    elected === undefined
      ? decisions.outcome[row.outcome as Outcome]
      : decisions.elected[election.method]({ title: titleOf(elected) });
  if (election.method === 'ranked')
    return [
      chosen,
      decisions.order({ titles: election.order.map((group) => say.list(group.map(titleOf))).join(' · ') }),
      decisions.marked({ count: say.number(ballots) }),
    ];
  const approvals = election.options
    .slice(0, election.approvals.length)
    .map((code, i) => `${isolate(titleOf(code))}: ${say.number(election.approvals[i] as number)}`);
  return [chosen, approvals.join(' · '), decisions.marked({ count: say.number(ballots) })];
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
  const {
    words: { decisions, disputes },
    say,
    viewer,
  } = visit;
  const certificate = row.certificate as Certificate | null;
  const voided = row.state === 'annulled' ? [disputes.voided] : undefined;
  if (certificate && 'yes' in certificate) {
    const { yes, no, abstain } = certificate;
    return {
      count: { yes, no, abstain, roll: row.rollSize ?? 0, quorum: quorumOfProposal(row) },
      sentences: voided ?? [decisions.outcome[row.outcome as Outcome]],
    };
  }
  if (certificate)
    return {
      count: undefined,
      sentences:
        voided ??
        ('election' in certificate
          ? describeElectionResult(visit, row, certificate)
          : [decisions.outcome[row.outcome as Outcome]]),
    };
  if (!VOTING_STATES.includes(row.state) || !(viewer.member || viewer.roles.includes('auditor'))) return undefined;
  const tally = tables.tally.get(currentVoteKey(row));
  if (row.privacy !== 'open' || isElectionVote(row))
    return { count: undefined, sentences: [decisions.sealedSoFar({ count: say.number(tally?.marked ?? 0) })] };
  // There are too many delegations to resolve for a running count, so show only the number of ballots cast.
  if (!counted && tally && row.delegation !== null)
    return {
      count: undefined,
      sentences: [decisions.manyDelegate({ count: say.number(tally.yes + tally.no + tally.abstain) })],
    };
  const outlook = counted && (outlookFor(tables, row, {}, counted) as VoteOutlook | undefined);
  return (
    outlook && {
      count: { ...counted, roll: outlook.roll, quorum: quorumOfProposal(row) },
      sentences: [describeTurningPoint(visit, outlook)],
    }
  );
}
