// The text format of a ballot's choice:
// - `yes`, `no` or `abstain`
// - approved options, as in `a,c`, or `none`
// - a ranking, best first with ties joined by `=`, as in `b>a=c`
import type { ChooseOne, ElectionMethod } from './measure.ts';

export const CHOICES = ['yes', 'no', 'abstain'] as const;
export type Choice = (typeof CHOICES)[number];

export const ABSTAIN = 'abstain';
/** An approval ballot that approves no option. */
export const NONE = 'none';
/** The "no change" option in a ranking. Like any option, it ties for last place if it is left out. */
export const STATUS_QUO = 'status-quo';

export const isChoice = (text: string | null | undefined): text is Choice =>
  text === 'yes' || text === 'no' || text === 'abstain';

/** Splits a ranking into groups of tied options, best first. */
export const parseRanking = (ranking: string): string[][] => ranking.split('>').map((group) => group.split('='));

export const parseApprovals = (choice: string): string[] => (choice === NONE ? [] : choice.split(','));

const sortCodes = (codes: readonly string[]): string[] => codes.toSorted();

/** Whether every code is a valid option, and none is repeated. */
const areValidOptions = (named: readonly string[], options: readonly string[]): boolean =>
  new Set(named).size === named.length && named.every((code) => options.includes(code));

/** The voting method and the options that a ballot may name. */
export const allowedChoicesFor = (
  election: ChooseOne | undefined,
): { readonly method?: ElectionMethod; readonly options: readonly string[] } =>
  election ? { method: election.method, options: election.options.map(({ option }) => option) } : { options: CHOICES };

/**
 * Normalises a choice, sorting tied options by code. Returns undefined if it is not valid for the vote. Without an
 * election, the vote is yes/no.
 */
export function canonicalChoice(election: ChooseOne | undefined, text: string): string | undefined {
  if (!election) return isChoice(text) ? text : undefined;
  if (text === ABSTAIN) return text;
  const options = election.options.map(({ option }) => option);
  if (election.method === 'approval') {
    const approved = parseApprovals(text);
    return areValidOptions(approved, options) ? sortCodes(approved).join(',') || NONE : undefined;
  }
  const groups = parseRanking(text);
  const ranked = [...options, STATUS_QUO];
  if (!areValidOptions(groups.flat(), ranked)) return undefined;
  // Ranking every option equally expresses no preference, so it is an abstention.
  return groups[0]?.length === ranked.length ? ABSTAIN : groups.map((group) => sortCodes(group).join('=')).join('>');
}

/**
 * The choice to count for a sealed ballot that decrypts to `text`. This is normally its canonical form. The exception
 * is a ranking in which all options are equal. That is now an abstention, but older votes counted it as a ranking, so
 * the form recorded at unsealing (`onRecord`) is kept.
 */
export function unsealedChoiceToCount(
  election: ChooseOne | undefined,
  text: string,
  onRecord: string | undefined,
): string | undefined {
  const choice = canonicalChoice(election, text);
  return choice === ABSTAIN &&
    text !== ABSTAIN &&
    onRecord !== undefined &&
    canonicalChoice(election, onRecord) === ABSTAIN
    ? onRecord
    : choice;
}
