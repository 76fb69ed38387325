// Decides what a typed name means. People choose by name and rules bind by id, so a form must not make a second entry
// for a party, material or place that is already there.
import { containsName, isLongerOrShorterForm, isSameName, isSpelledAlike, nameKeyOf } from '#engine/kernel/names';
import { NAME_ANSWER } from '#http';
import { contentHash, defineRejections, type Rejection } from '#kernel';
import type { Visit } from '../visit.ts';
import { NEW_OPTION } from './form.tsx';
import type { Named } from './members.ts';

export interface KnownName extends Named {
  readonly formerNames: readonly string[];
  readonly href: string;
  /** `rule`: a protocol or a barrier names it. */
  readonly restriction?: 'expulsion' | 'rule' | undefined;
  /** The quoted titles of the rules that keep this material here, but would not cover a new one. */
  readonly keptBy?: string | undefined;
}

export interface KnownNames {
  readonly kind: 'party' | 'material' | 'place';
  readonly entries: readonly KnownName[];
  /** Set to ask about places that are spelled alike, although Bay A and Bay B usually are two. */
  readonly asksAboutPlaces?: true;
}

/** The details of `NameInDoubt`. */
export type NameDoubt = Readonly<KnownNames> & {
  readonly typed: string;
  /** The form field that takes the answer: an entry's id, or `NEW_OPTION`. */
  readonly field: string;
  /** Whether the form can go on with one of the entries. */
  readonly mayChoose: boolean;
  /** Whether the reader can answer that this is another, and if not, why. */
  readonly another: 'allowed' | 'for-stewards' | 'name-taken';
};

/** An entry's id, or `NEW_OPTION`. Null for what was entered offline, where only a restricted party is worth a question. */
export type NameAnswer = string | null | undefined;

const rejections = defineRejections({
  NameInDoubt: [409, 'this name, or one like it, is already on our books', 'Say whether it is the same one.'],
});

/** The most entries that one question offers. */
const MAX_ASKED = 5;

const RANK = { expulsion: 0, rule: 1, none: 2 };

const restrictedFirst = (entries: readonly KnownName[]): KnownName[] =>
  entries.toSorted((a, b) => RANK[a.restriction ?? 'none'] - RANK[b.restriction ?? 'none']);

/** The entry that has or had this name. Of twins, the restricted one wins, and then the one that has it now. */
export function findByName({ entries }: KnownNames, typed: string): KnownName | undefined {
  const key = nameKeyOf(typed);
  const present = entries.filter(({ name }) => nameKeyOf(name) === key);
  const former = entries.filter(({ formerNames }) => formerNames.some((name) => nameKeyOf(name) === key));
  return restrictedFirst([...present, ...former])[0];
}

/** "Green glass" is not "Glass", but a firm goes by its name with or without "Ltd". Places have no near names. */
function listNearNames({ kind, entries, asksAboutPlaces }: KnownNames, typed: string): KnownName[] {
  const isNear = (name: string): boolean =>
    kind === 'place' && !asksAboutPlaces
      ? isSameName(name, typed)
      : isSpelledAlike(name, typed) || (kind === 'party' && isLongerOrShorterForm(name, typed));
  return entries.filter(({ name, formerNames }) => [name, ...formerNames].some(isNear));
}

/** An answer is only good for the name that was asked about. */
const answerFieldOf = ({ kind }: KnownNames, typed: string): string =>
  `${NAME_ANSWER}${contentHash([kind, nameKeyOf(typed)]).slice(0, 12)}`;

const answerInForm = (visit: Visit, known: KnownNames, typed: string): NameAnswer =>
  visit.submittedField(answerFieldOf(known, typed));

/** The entry that has this name, or that the reader has said they mean by it. */
export function findMeant(
  visit: Visit,
  known: KnownNames,
  typed: string,
  answer = answerInForm(visit, known, typed),
): KnownName | undefined {
  return findByName(known, typed) ?? known.entries.find(({ id }) => id === answer);
}

function askAboutNearNames(
  visit: Visit,
  known: KnownNames,
  typed: string,
  mayChoose: boolean,
  answer: NameAnswer,
): void {
  const near = listNearNames(known, typed);
  const isNearRestricted = near.some(({ restriction }) => restriction);
  if (answer === null && !(known.kind === 'party' && isNearRestricted)) return;
  // "Copper wire" may well be another material than "Copper", so anybody can say that it is.
  const contained = known.entries.filter(({ name, keptBy }) => keptBy && containsName(typed, name));
  const entries = restrictedFirst([...new Set([...near, ...contained])]).slice(0, MAX_ASKED);
  const needsSteward = isNearRestricted && !visit.actsAs('steward');
  if (entries.length === 0 || (answer === NEW_OPTION && !needsSteward)) return;
  const another = needsSteward ? 'for-stewards' : 'allowed';
  const field = answerFieldOf(known, typed);
  throw rejections.NameInDoubt({ ...known, entries, typed, field, mayChoose, another } satisfies NameDoubt);
}

/**
 * For a form that adds something on the way. Returns the entry that the name means, or undefined if it is a new one.
 * @throws Rejection NameInDoubt, which `NameQuestion` shows
 */
export function resolveName(
  visit: Visit,
  known: KnownNames,
  typed: string,
  answer = answerInForm(visit, known, typed),
): KnownName | undefined {
  const meant = findMeant(visit, known, typed, answer);
  if (!meant) askAboutNearNames(visit, known, typed, true, answer);
  return meant;
}

/**
 * For a form that only adds or renames. Another's former name is asked about, since it may have been a mistake.
 * @param renamed the id of the entry that gets the name
 * @throws Rejection NameInDoubt, which `NameQuestion` shows
 */
export function assertNameIsFree(visit: Visit, all: KnownNames, typed: string, renamed?: string): void {
  if (all.entries.some(({ id, name }) => id === renamed && isSameName(name, typed))) return;
  const known = { ...all, entries: all.entries.filter(({ id }) => id !== renamed) };
  const [bearer] = restrictedFirst(known.entries.filter(({ name }) => isSameName(name, typed)));
  if (bearer) throw nameTakenBy(bearer, known, typed);
  askAboutNearNames(visit, known, typed, false, answerInForm(visit, known, typed));
}

export function nameTakenBy(entry: KnownName, known: KnownNames, typed: string): Rejection {
  const field = answerFieldOf(known, typed);
  return rejections.NameInDoubt({
    ...known,
    entries: [entry],
    typed,
    field,
    mayChoose: false,
    another: 'name-taken',
  } satisfies NameDoubt);
}
