// What a ballot says, as text: `yes`, `no` or `abstain`; approved options `a,c`, or `none`; a ranking `b>a=c`, best first, equals joined by `=`.
import type { ChooseOne, ElectionMethod } from '../proposals/measure.ts';

export const CHOICES = ['yes', 'no', 'abstain'] as const;
export type Choice = (typeof CHOICES)[number];

export const ABSTAIN = 'abstain';
/** On an approval ballot: not one of them. */
export const NONE = 'none';
/** On a ranking: that nothing changes. Like every option, it is tied last where it is not ranked. */
export const STATUS_QUO = 'status-quo';

const isChoice = (text: string): text is Choice => (CHOICES as readonly string[]).includes(text);

/** A ranking's groups, best first. */
export const groupsOf = (ranking: string): string[][] => ranking.split('>').map((group) => group.split('='));

/** Approved options. */
export const approvedIn = (choice: string): string[] => (choice === NONE ? [] : choice.split(','));

const sorted = (codes: readonly string[]): string[] => codes.toSorted();

/** None is named twice, and all are among those that may be named. */
const fit = (named: readonly string[], options: readonly string[]): boolean =>
  new Set(named).size === named.length && named.every((code) => options.includes(code));

/** What can be said in a vote: words, or codes to be approved or ranked. */
export const sayable = (
  election: ChooseOne | undefined,
): { readonly method?: ElectionMethod; readonly options: readonly string[] } =>
  election ? { method: election.method, options: election.options.map(({ option }) => option) } : { options: CHOICES };

/** A choice in its one form, equals in the order of their codes; undefined where it does not fit the vote, which is of yes and no where there is no election. */
export function canonicalChoice(election: ChooseOne | undefined, text: string): string | undefined {
  if (!election) return isChoice(text) ? text : undefined;
  if (text === ABSTAIN) return text;
  const options = election.options.map(({ option }) => option);
  if (election.method === 'approval') {
    const approved = approvedIn(text);
    return fit(approved, options) ? sorted(approved).join(',') || NONE : undefined;
  }
  const groups = groupsOf(text);
  const ranked = [...options, STATUS_QUO];
  if (!fit(groups.flat(), ranked)) return undefined;
  // Everything on one level prefers nothing to anything.
  return groups[0]?.length === ranked.length ? ABSTAIN : groups.map((group) => sorted(group).join('=')).join('>');
}

/** What a sealed ballot counts as that says `text`: what was put `onRecord` when it was opened, where it says that. Everything on one level was no abstention once. */
export function choiceIn(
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
