// A proposal as its page tells it, and how its vote stands. Pure.
import type { ComponentChildren } from 'preact';
import { quorumOf, type DecisionRule, type Outcome } from '#community';
import {
  isBetweenOptions,
  outlookFor,
  presentVote,
  type AmendmentShown,
  type Certificate,
  type ChooseOne,
  type CommentShown,
  type ElectionCounts,
  type GovernanceTables,
  type PossibleWithProposal,
  type ProposalRow,
  type SoFar,
  type VoteOutlook,
} from '#governance';
import type { RollShown } from '#web/kit/roll.tsx';
import type { Step } from '#web/kit/steps.tsx';
import { turningPoint } from '#web/kit/turning.ts';
import type { Visit } from '#web/visit.ts';
import type { Effect } from './effect.ts';
import type { Stage } from './state.ts';

export interface Standing {
  readonly count: RollShown | undefined;
  /** What it would come to, in a sentence or two. */
  readonly sentences: readonly string[];
}

export interface ProposalSeen {
  readonly row: ProposalRow;
  readonly headline: string | undefined;
  readonly stage: Stage;
  /** Its state in a few words, and why it is in it. */
  readonly state: string;
  readonly explanation: string;
  readonly effect: Effect;
  readonly standing: Standing | undefined;
  readonly steps: readonly Step[];
  readonly possible: PossibleWithProposal;
  /** Who supports the text while it waits to be admitted. */
  readonly sponsors: readonly string[];
  /** The keys that trustees offer, if the reader can call its vote and that will be sealed. */
  readonly keys: readonly { readonly key: string; readonly trustee: string }[] | undefined;
  readonly comments: readonly CommentShown[];
  readonly moreComments: string | undefined;
  readonly amendments: readonly AmendmentShown[];
  readonly moreAmendments: string | undefined;
  /** The vote cannot be called until its roll has been checked. */
  readonly awaitsInspection: boolean;
  /** What other features add: meetings, paper votes, trustees. */
  readonly procedures: ComponentChildren;
}

export interface ProposalProps {
  readonly visit: Visit;
  readonly seen: ProposalSeen;
}

const quorumIn = ({ rule, rollSize }: ProposalRow): number =>
  rule === null ? 0 : quorumOf(rule as DecisionRule, rollSize ?? 0);

const OPEN = ['voting', 'override-voting'];

/** Which option was chosen and why, and where the others came in. */
function electionInWords(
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
      : decisions.elected[election.method](titleOf(elected));
  if (election.method === 'ranked')
    return [
      chosen,
      decisions.order(election.order.map((group) => say.list(group.map(titleOf))).join(' · ')),
      decisions.marked(say.number(ballots)),
    ];
  const approvals = election.options
    .slice(0, election.approvals.length)
    .map((code, i) => `${titleOf(code)}: ${say.number(election.approvals[i] as number)}`);
  return [chosen, approvals.join(' · '), decisions.marked(say.number(ballots))];
}

/** How an open vote stands, as far as it is told before the close; what a closed one came to. `counted`: with what delegates carry. */
export function standingOf(
  visit: Visit,
  tables: GovernanceTables,
  row: ProposalRow,
  counted?: SoFar,
): Standing | undefined {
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
      count: { yes, no, abstain, roll: row.rollSize ?? 0, quorum: quorumIn(row) },
      sentences: voided ?? [decisions.outcome[row.outcome as Outcome]],
    };
  }
  if (certificate)
    return {
      count: undefined,
      sentences:
        voided ??
        ('election' in certificate
          ? electionInWords(visit, row, certificate)
          : [decisions.outcome[row.outcome as Outcome]]),
    };
  if (!OPEN.includes(row.state) || !(viewer.member || viewer.roles.includes('auditor'))) return undefined;
  const tally = tables.tally.get(presentVote(row));
  if (row.privacy !== 'open' || isBetweenOptions(row))
    return { count: undefined, sentences: [decisions.sealedSoFar(say.number(tally?.marked ?? 0))] };
  // More delegations than are looked at one by one.
  if (!counted && tally && row.delegation !== null)
    return { count: undefined, sentences: [decisions.manyDelegate(say.number(tally.yes + tally.no + tally.abstain))] };
  const outlook = counted && (outlookFor(tables, row, {}, counted) as VoteOutlook | undefined);
  return (
    outlook && {
      count: { ...counted, roll: outlook.roll, quorum: quorumIn(row) },
      sentences: [turningPoint(visit, outlook)],
    }
  );
}
