// Tells an election's result to somebody who has nothing but its case file: who won, and each option's votes.
import { winnersOf, type Election } from '#governance';
import type { Telling } from './account.ts';

/** @param names what the file calls each option, by its code */
export function tellElection(
  { words, say }: Pick<Telling, 'words' | 'say'>,
  election: Election,
  names: Readonly<Record<string, string>>,
): { readonly result: string[]; readonly votes: string[] } {
  const { outcome } = words.caseFiles;
  const { elections } = words.decisions;
  const { options, tied = [] } = election;
  const nameOption = (code: string): string => names[code] ?? code;
  const listNames = (codes: readonly string[]) => ({ names: say.list(codes.map(nameOption)) });
  const winners = winnersOf(election);
  const wasDrawn = tied.some((code) => winners.includes(code));
  const result = [
    ...(winners.length > 0 ? [elections.elected(listNames(winners))] : []),
    ...(tied.length > 0 ? [elections[wasDrawn ? 'drawn' : 'tied'](listNames(tied))] : []),
  ];
  if (election.method === 'approval') {
    const counts = options.map((code, index) => ({ option: nameOption(code), count: election.approvals[index] ?? 0 }));
    const mostFirst = counts.toSorted((a, b) => b.count - a.count);
    return { result, votes: mostFirst.map((one) => outcome.approvals({ ...one, formatted: say.number(one.count) })) };
  }
  const statusQuo = options.length - 1;
  const countAbove = (one: number, other: number): string => say.number(election.pairwise[one]?.[other] ?? 0);
  function describeRanking(code: string): string {
    const index = options.indexOf(code);
    const counts = { above: countAbove(index, statusQuo), below: countAbove(statusQuo, index) };
    return outcome.rankings({ option: nameOption(code), ...counts });
  }
  const votes = election.order
    .map((place) => place.filter((code) => code !== options[statusQuo]))
    .flatMap((equals) => [
      ...equals.map(describeRanking),
      ...(equals.length > 1 ? [elections.tied(listNames(equals))] : []),
    ]);
  return { result, votes: [outcome.rankedOrder, ...votes] };
}
