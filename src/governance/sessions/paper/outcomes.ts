// Puts notes and agreements into words, each followed by its changes and by the objections to it.
import type { Minutes, Objection } from '../minutes/document.ts';
import type { AgreementTerms } from '../minutes/minutes.events.ts';
import type { Agreed, Change, MinutesItem } from '../minutes/text.ts';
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

/** Where a change stands under its subject, it need not repeat the present words. */
export function describeChange(voice: Voice, change: Change, isInPlace: boolean): Line {
  const { of, subject, by, time, position, before, after } = change;
  const how = after ? (before ? 'changed' : 'added') : of === 'item' ? 'takenOff' : 'struck';
  const said = {
    when: voice.when(time),
    name: voice.name(by),
    before: isInPlace && !after ? undefined : quoteTerms(voice, before),
    after: isInPlace ? undefined : quoteTerms(voice, after),
  };
  return {
    kind: 'change',
    text: voice.words.change[how](said),
    position,
    ...(of === 'agreement' && { agreement: subject }),
  };
}

export function describeObjections(voice: Voice, objections: readonly Objection[]): Line[] {
  const { words, isMember, name, day, statementOf } = voice;
  const [first] = objections;
  if (!first) return [];
  if (!isMember) return [{ kind: 'objection', text: words.objections.count({ count: objections.length }) }];
  return objections.map((objection) => {
    const { by, time, position, agreement, withdrawn } = objection;
    return {
      kind: 'objection',
      label: words.objections.by({ name: name(by), day: day(time) }),
      text: statementOf(objection) ?? words.objections.unread,
      ...(withdrawn && { detail: words.objections.withdrawn({ day: day(withdrawn.time) }) }),
      objection,
      agreement,
      position,
    };
  });
}

const lateChangesTo = (voice: Voice, { text }: Written, id: string): Line[] =>
  text.changes.filter(({ subject, isLate }) => subject === id && isLate).map((one) => describeChange(voice, one, true));

/** One that was struck out during the meeting is left out, unless somebody objects. */
function describeAgreement(voice: Voice, written: Written, { agreement, terms, isStruck }: Agreed): Line[] {
  const { words } = voice;
  const objections = written.objections.filter((one) => one.agreement === agreement);
  const marks = [...lateChangesTo(voice, written, agreement), ...describeObjections(voice, objections)];
  if (isStruck && marks.length === 0) return [];
  const [kind, label] = isStruck ? (['struck', words.struck] as const) : (['agreement', words.agreed] as const);
  return [{ kind, label, text: terms.text, detail: describeTerms(voice, terms), agreement }, ...marks];
}

/** Without `item`: what was agreed outside the agenda. */
export function describeOutcome(voice: Voice, written: Written, item?: MinutesItem): Line[] {
  const agreements = written.text.agreements.filter((one) => one.item === item?.id);
  const noted: Line[] = item?.note
    ? [{ kind: 'note', text: item.note.text, position: item.note.position }, ...lateChangesTo(voice, written, item.id)]
    : [];
  return [...noted, ...agreements.flatMap((one) => describeAgreement(voice, written, one))];
}
