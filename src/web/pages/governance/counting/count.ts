// Explains the count of a closed vote in steps: who could vote, the votes cast, what the rule requires, and the result.
// Pure.
import { ballotsNeededForQuorum, type DecisionRule, type Fraction, isForCouncil } from '#community';
import type { Visit } from '#web/visit.ts';
import { describeTableVote } from '../council-table/witnesses.ts';
import type { TableVote } from '#governance/proposal-state/table-vote.ts';
import { describeMajorityOfAll } from '../room/room.ts';
import type { RecountedVote } from '#governance/counting/recount.ts';
import { toldOutcomeOf, type Certificate } from '#governance/proposal-state/certificate.ts';
import { isElection, replacedRoleOf, sharedTermOf, type Measure } from '#governance/proposal-state/measure.ts';
import { grantsTo, winnersOf } from '#governance/proposal-state/seats.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import type { Election } from '#governance/voting/election.ts';
import { optionLabelLookup, optionTitleOf } from '../proposals/candidates.ts';
import { hasMissedSeat } from '../proposals/seating.ts';
import { howForgone } from '#governance/protocol-status/won-terms.queries.ts';

export interface CountStep {
  readonly title: string;
  readonly sentences: readonly string[];
}

/**
 * The totals that the decision rule is checked against. `decisive` counts towards the quorum and excludes abstentions;
 * `all` includes them.
 */
interface RuleTotals {
  readonly decisive: number;
  readonly all: number;
  /** The number of yes votes. Undefined in a vote between options, where each option is checked separately. */
  readonly yes: number | undefined;
}

function ruleTotalsOf(vote: RecountedVote | Certificate): RuleTotals | undefined {
  if ('unopened' in vote) return undefined;
  if ('election' in vote) return { decisive: vote.ballots, all: vote.ballots + vote.abstain, yes: undefined };
  return { decisive: vote.yes + vote.no, all: vote.yes + vote.no + vote.abstain, yes: vote.yes };
}

/** Says how many votes were cast, and how many were delegated, on paper, entered, provisional or spoiled. */
function describeVotesCast(
  {
    words: {
      decisions: { count: words },
    },
    say,
  }: Visit,
  vote: RecountedVote | Certificate,
  { atTable }: Certificate,
): string[] {
  const { delegation, paper, entered, provisional, spoiled = 0 } = vote;
  const found = ruleTotalsOf(vote);
  if (!found) return [words.unopened({ count: 'unopened' in vote ? say.number(vote.unopened) : '' })];
  const formatNumber = (of: number): string => say.number(of);
  return [
    words.votes({ count: found.all, formatted: formatNumber(found.all) }),
    ...(delegation && delegation.carried > 0
      ? [words.carried({ count: delegation.carried, formatted: formatNumber(delegation.carried) })]
      : []),
    ...(paper
      ? [
          words.paper({
            papers: formatNumber(paper.papers),
            marked: formatNumber(paper.marked),
            invalid: formatNumber(paper.invalid),
          }),
        ]
      : []),
    ...(entered && !atTable ? [words.entered({ count: entered, formatted: formatNumber(entered) })] : []),
    ...(provisional && provisional.claimed > 0
      ? [words.provisional({ claimed: formatNumber(provisional.claimed), upheld: formatNumber(provisional.upheld) })]
      : []),
    ...(spoiled > 0 ? [words.spoiled({ count: spoiled, formatted: formatNumber(spoiled) })] : []),
  ];
}

function describeShowOfHands(visit: Visit, { hands }: Certificate): string[] {
  if (!hands) return [];
  const tellers = visit.say.list(hands.tellers.map((one) => visit.name(one)));
  return [visit.words.decisions.count.hands({ present: visit.say.number(hands.present), tellers })];
}

function describeShare({ words }: Visit, { threshold: { n, d, strict } }: DecisionRule) {
  const shares: Readonly<Record<string, string>> = words.decisions.count.shares;
  return { share: shares[`${n}/${d}`] ?? `${n}/${d}`, isStrict: strict };
}

/** Compares each requirement of the decision rule with the actual figures. */
function describeRequirements(
  visit: Visit,
  rule: DecisionRule,
  roll: number,
  { decisive, all, yes }: RuleTotals,
): string[] {
  const { count: words } = visit.words.decisions;
  const formatNumber = (of: number): string => visit.say.number(of);
  const minimumVotesFor = ({ n: part, d }: Fraction): number => Math.ceil((roll * part) / d);
  const { turnout, floor } = rule;
  const share = describeShare(visit, rule);
  return [
    words.quorum({
      minimum: formatNumber(ballotsNeededForQuorum(rule, roll)),
      actual: formatNumber(decisive),
      isPlain: yes !== undefined,
    }),
    ...(turnout && turnout.n > 0
      ? [words.turnout({ minimum: formatNumber(minimumVotesFor(turnout)), actual: formatNumber(all) })]
      : []),
    yes === undefined
      ? words.each(share)
      : words.threshold({ ...share, yes: formatNumber(yes), total: formatNumber(decisive) }),
    ...(floor.n > 0
      ? [
          words.floor({
            minimum: formatNumber(minimumVotesFor(floor)),
            yes: yes === undefined ? undefined : formatNumber(yes),
          }),
        ]
      : []),
  ];
}

export function explainCount(
  visit: Visit,
  row: ProposalRow,
  certificate: Certificate,
  vote: RecountedVote | Certificate,
  table?: TableVote,
): readonly CountStep[] {
  const {
    words: {
      decisions: { count: words },
    },
    say,
  } = visit;
  const found = ruleTotalsOf(vote);
  const ofAll = certificate.rule.ofAllMembers ? [describeMajorityOfAll(visit, row)] : [];
  const annulment = row.state === 'annulled' ? [visit.words.decisions.why.annulled] : [];
  return [
    {
      title: words.roll,
      sentences: [
        isForCouncil(certificate)
          ? visit.words.council.onRoll({ size: vote.roll })
          : words.onRoll({ count: say.number(vote.roll) }),
        ...(certificate.extended === undefined ? [] : [words.extended[certificate.extended]]),
        ...(certificate.closedEarly && !certificate.atTable
          ? [row.room === null ? words.closedEarly : visit.words.room.closedSooner]
          : []),
      ],
    },
    {
      title: words.cast,
      sentences: [
        ...describeVotesCast(visit, vote, certificate),
        ...describeShowOfHands(visit, certificate),
        ...(table ? describeTableVote(visit, table) : []),
      ],
    },
    ...(found
      ? [
          {
            title: words.takes,
            sentences: isForCouncil(certificate)
              ? [visit.words.council.needed({ needed: certificate.rule.floor.n, size: vote.roll })]
              : [...describeRequirements(visit, certificate.rule, vote.roll, found), ...ofAll],
          },
        ]
      : []),
    { title: words.result, sentences: [describeOutcome(visit, row, vote), ...annulment] },
  ];
}

const namesOf = (visit: Visit, measure: Measure, codes: readonly string[]) => ({
  names: visit.say.list(grantsTo(measure, codes).map(({ person }) => visit.name(person))),
});

/** A winner who left, declined or was recalled before taking the seat is not called elected. */
export function nameWinners(visit: Visit, row: ProposalRow, winners: readonly string[]): string {
  const { elected, wonButLeft, forgone } = visit.words.decisions.elections;
  const gone = winners.filter((code) => hasMissedSeat(visit, row, code));
  const seated = winners.filter((code) => !gone.includes(code));
  return [
    ...(seated.length > 0 ? [elected(namesOf(visit, row.measure, seated))] : []),
    ...grantsTo(row.measure, gone).map(({ person }) => {
      const how = howForgone(row, person);
      return (how ? forgone[how] : wonButLeft)({ name: visit.capitalisedName(person) });
    }),
  ].join(' ');
}

/** The result of a vote between options in which none reached the majority. */
export function describeNoWinner({ words }: Visit, measure: Measure): string {
  const { noWinner, noDraw } = words.decisions.elections;
  const result = noWinner({ isOfPeople: isElection(measure) && sharedTermOf(measure) !== undefined });
  return isElection(measure) && measure.tie === 'lot' ? `${result} ${noDraw}` : result;
}

/** Says why a vote failed. If no option reached the majority, it also says what that was, and what to do. */
export function explainFailure(visit: Visit, { measure, certificate, outcome }: ProposalRow): string | undefined {
  const { decisions } = visit.words;
  if (outcome === null) return undefined;
  if (!certificate) return decisions.outcome[outcome];
  if (outcome !== 'NotApproved' || !('election' in certificate)) return decisions.outcome[toldOutcomeOf(certificate)];
  const { rule, roll } = certificate;
  const floor = visit.say.number(ballotsNeededForQuorum({ quorum: rule.floor }, roll));
  return [
    describeNoWinner(visit, measure),
    decisions.count.each(describeShare(visit, rule)),
    ...(rule.floor.n > 0 ? [decisions.count.floor({ minimum: floor, yes: undefined })] : []),
    decisions.elections.tryAgain,
  ].join(' ');
}

/** The result of an election for several seats, in which somebody was elected. */
function describeSeats(visit: Visit, row: ProposalRow, election: Election): string {
  const { measure } = row;
  const { elections: words } = visit.words.decisions;
  const { tied, seats = 1 } = election;
  const winners = winnersOf(election);
  const count = seats - winners.length;
  const isDrawn = isElection(measure) && measure.tie === 'lot';
  return [
    nameWinners(visit, row, winners),
    tied ? words[isDrawn ? 'drawn' : 'tied'](namesOf(visit, measure, tied)) : count > 0 && words.tooLittleSupport,
    count > 0 && isDrawn && words.noDraw,
    count > 0 && words.empty({ count, isReplacing: replacedRoleOf(measure) !== undefined }),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Says whether the vote passed, or who won it. */
export function describeOutcome(visit: Visit, row: ProposalRow, vote: RecountedVote | Certificate): string {
  const { outcome, elected, winner, elections } = visit.words.decisions;
  if (!('election' in vote)) return outcome[vote.outcome];
  const { elected: code, winners, tied, method } = vote.election;
  if (vote.outcome === 'NotApproved') return describeNoWinner(visit, row.measure);
  if (code === undefined) return outcome[vote.outcome];
  if (winners) return describeSeats(visit, row, vote.election);
  if (hasMissedSeat(visit, row, code)) return nameWinners(visit, row, [code]);
  const title = optionTitleLookup(visit, row)(code);
  if (!tied) return elected[method]({ title });
  const names = visit.say.list(tied.map(optionLabelLookup(visit, row.measure)));
  return `${elections.drawn({ names })} ${winner({ title })}`;
}

/** Returns a function that gives a winning option's title for its code. Unknown codes get that of the status quo. */
export function optionTitleLookup(visit: Visit, row: ProposalRow): (code: string) => string {
  const options = isElection(row.measure) ? row.measure.options : [];
  return (code) => {
    const found = options.find(({ option }) => option === code);
    if (!found) return visit.words.decisions.statusQuo;
    return hasMissedSeat(visit, row, code)
      ? nameWinners(visit, row, [code])
      : optionTitleOf(visit, found, row.frozenAt);
  };
}

/** The rows of the table of results. An approval vote has a row for each option. */
export function countTableRows(
  visit: Visit,
  row: ProposalRow,
  vote: RecountedVote | Certificate,
): readonly (readonly [what: string, votes: number])[] {
  const {
    roll,
    decisions: { count: words },
  } = visit.words;
  const all = [isForCouncil(row) ? visit.words.council.councillors : words.members, vote.roll] as const;
  if ('unopened' in vote) return [all];
  if (!('election' in vote)) return [[roll.yes, vote.yes], [roll.no, vote.no], [roll.abstain, vote.abstain], all];
  const { election, ballots, abstain } = vote;
  const titleOf = optionLabelLookup(visit, row.measure);
  const approvals =
    election.method === 'approval'
      ? election.approvals.map((votes, i) => [titleOf(election.options[i] as string), votes] as const)
      : [];
  return [...approvals, [words.marked, ballots], [roll.abstain, abstain], all];
}

/** A head-to-head comparison of two options. `ahead` is the one that more voters preferred. */
export interface Pair {
  readonly ahead: string;
  readonly behind: string;
  readonly votes: number;
  readonly against: number;
}

/** Only this many top-ranked options are compared head to head on the page. */
export const MAX_OPTIONS_COMPARED = 8;

type Ranking = Extract<Election, { readonly method: 'ranked' }>;

/** How many voters ranked option `a` above option `b`. */
export const countRankedAbove = ({ options, pairwise }: Ranking, a: string, b: string): number =>
  pairwise[options.indexOf(a)]?.[options.indexOf(b)] ?? 0;

/** Lists the head-to-head comparisons in order of the result, starting with the winner against each other option. */
export function compareOptionPairs(election: Ranking): readonly Pair[] {
  const placed = election.order.flat().slice(0, MAX_OPTIONS_COMPARED);
  const above = (a: string, b: string): number => countRankedAbove(election, a, b);
  return placed.flatMap((a, i) =>
    placed.slice(i + 1).map((b) => {
      const [ahead, behind] = above(a, b) >= above(b, a) ? [a, b] : [b, a];
      return { ahead, behind, votes: above(ahead, behind), against: above(behind, ahead) };
    }),
  );
}

/**
 * True if the winner lost a head-to-head comparison. The preferences then form a cycle, and the strongest ones decide
 * the result.
 */
export const hasPreferenceCycle = ({ order: [first = []] }: Pick<Ranking, 'order'>, pairs: readonly Pair[]): boolean =>
  pairs.some(
    ({ ahead, behind, votes, against }) => votes > against && first.includes(behind) && !first.includes(ahead),
  );
