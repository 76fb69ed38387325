// Puts notes and agreements into words, each followed by its changes and by the objections to it.
import { mayReadWithdrawn, WITHDRAWN } from '#kernel';
import type { Minutes, Objection } from '../minutes/document.ts';
import { findPresentWords, keepsEarlierWords } from '../minutes/earlier-words.ts';
import type { AgreementTerms } from '../minutes/minutes.events.ts';
import type { Agreed, Change, MinutesItem, MinutesText } from '../minutes/text.ts';
import type { Line, Voice } from './line.ts';

export type Written = Pick<Minutes, 'text' | 'objections'>;

/** For example: `responsible: Oren Voss, by 12 March 2147`. Empty if there is nothing to say. */
const describeTerms = ({ words, name, calendarDay }: Voice, { who, due, replaces }: AgreementTerms): string =>
  [who && words.doer({ name: name(who) }), due && words.due({ day: calendarDay(due) }), replaces && words.replaces]
    .filter(Boolean)
    .join(', ');

function quoteTerms(voice: Voice, terms: AgreementTerms | undefined): string | undefined {
  const detail = terms && describeTerms(voice, terms);
  return detail ? `${terms?.text} (${detail})` : terms?.text;
}

/** Whether the minutes no longer show the words that a change's subject had in these terms. */
const isTakenOut = (text: MinutesText, change: Change, terms: AgreementTerms | undefined): terms is AgreementTerms =>
  Boolean(terms?.text) && !keepsEarlierWords(text) && terms?.text !== findPresentWords(text, change);

/** Of words that were taken out, it still tells who was to do it and by when, if the change touched that. */
function quoteChange(voice: Voice, text: MinutesText, change: Change, terms: AgreementTerms | undefined) {
  const { before, after } = change;
  const areTermsChanged = before && after && describeTerms(voice, before) !== describeTerms(voice, after);
  if (!isTakenOut(text, change, terms)) return quoteTerms(voice, terms);
  return areTermsChanged ? quoteTerms(voice, { ...terms, text: WITHDRAWN }) : undefined;
}

/** Where a change stands under its subject, it need not repeat the present words. */
export function describeChange(voice: Voice, text: MinutesText, change: Change, isInPlace: boolean): Line {
  const { of, by, time, position, before, after } = change;
  const ofText = after ? (before ? 'changed' : 'added') : 'struck';
  const ofItem = after ? 'reworded' : 'takenOff';
  const how = of === 'title' ? 'retitled' : of === 'item' ? ofItem : ofText;
  const said = {
    when: voice.when(time),
    name: voice.name(by),
    before: isInPlace && !after ? undefined : quoteChange(voice, text, change, before),
    after: isInPlace ? undefined : quoteChange(voice, text, change, after),
  };
  const showsEarlier = isTakenOut(text, change, before) && voice.viewer && mayReadWithdrawn(voice.viewer, text.writers);
  return {
    kind: 'change',
    text: voice.words.change[how](said),
    ...(showsEarlier && { earlier: voice.words.change.earlier({ before: before.text }) }),
    position,
    of,
  };
}

export function describeObjections(voice: Voice, objections: readonly Objection[]): Line[] {
  const { words, isMember, name, day, statementOf } = voice;
  const [first] = objections;
  if (!first) return [];
  if (!isMember) return [{ kind: 'objection', text: words.objections.count({ count: objections.length }) }];
  return objections.map((objection) => {
    const { by, time, position, withdrawn } = objection;
    return {
      kind: 'objection',
      label: words.objections.by({ name: name(by), day: day(time) }),
      text: statementOf(objection) ?? words.objections.unread,
      ...(withdrawn && { detail: words.objections.withdrawn({ day: day(withdrawn.time) }) }),
      objection,
      position,
    };
  });
}

/** A new title or item changes what stands under it, so it is marked even if it was made during the meeting. */
export const isMarkedInPlace = ({ of, isLate }: Change): boolean => isLate || of === 'item' || of === 'title';

export const marksOn = (voice: Voice, text: MinutesText, of: Change['of'], id: string): Line[] =>
  text.changes
    .filter((one) => one.of === of && one.subject === id && isMarkedInPlace(one))
    .map((one) => describeChange(voice, text, one, true));

/** An agreement that was struck out during the meeting is left out. */
export const isInMinutes = ({ changes }: MinutesText, { agreement, isStruck }: Agreed): boolean =>
  !isStruck || changes.some(({ subject, isLate }) => subject === agreement && isLate);

export const wordsOfAgreed = (text: MinutesText, { terms, isStruck }: Agreed): string =>
  isStruck && !keepsEarlierWords(text) ? WITHDRAWN : terms.text;

export function describeAgreement(voice: Voice, { text, objections }: Written, agreed: Agreed): Line[] {
  const { words } = voice;
  const { agreement, terms, isStruck } = agreed;
  const [kind, label] = isStruck ? (['struck', words.struck] as const) : (['agreement', words.agreed] as const);
  return [
    { kind, label, text: wordsOfAgreed(text, agreed), detail: describeTerms(voice, terms), agreement },
    ...marksOn(voice, text, 'agreement', agreement).map((line) => ({ ...line, agreement })),
    ...describeObjections(
      voice,
      objections.filter((one) => one.agreement === agreement),
    ),
  ];
}

/** Without `item`: what was agreed outside the agenda. */
export function describeOutcome(voice: Voice, written: Written, item?: MinutesItem): Line[] {
  const { text } = written;
  const agreed = text.agreements
    .filter((one) => one.item === item?.id && isInMinutes(text, one))
    .flatMap((one) => describeAgreement(voice, written, one));
  if (!item) return agreed;
  const notes = [...(item.earlierNotes ?? []), ...(item.note ? [item.note] : [])];
  return [
    ...marksOn(voice, text, 'item', item.id),
    ...notes.map(({ text: words, position }): Line => ({ kind: 'note', text: words, position })),
    ...marksOn(voice, text, 'note', item.id),
    ...agreed,
  ];
}
