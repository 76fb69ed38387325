// What a session's minutes say: its items, notes and agreements, and every change to them. The view keeps this fold's
// state, and documents and case files fold it from the log, so all of them say the same.
import { after, defined, ignoreUnknown, instantOf, msOf, WITHDRAWN, type Instant, type Recorded } from '#kernel';
import { itemIdOf, withId } from '../agenda.ts';
import type { AgendaItem, SessionEvent, SessionKind } from '../session.events.ts';
import { announcedEndOf } from '../session.ts';
import { LATEST_EDITION, type AgreementTerms, type Edition, type MinutesEvent } from './minutes.events.ts';
import { councilFlagOf, type ByCouncil } from '#community';

/** A log position, and its time in milliseconds. */
export interface Stamp {
  readonly position: number;
  readonly time: number;
}

export type Signed = Stamp & { readonly by: string };

/** `textRevision` is set if a version before 1.1 wrote it about a proposal. */
type Note = Stamp & { readonly text: string; readonly textRevision?: number };

export type MinutesItem = AgendaItem & {
  readonly id: string;
  /** The log position at which it came on the agenda. */
  readonly since: number;
  readonly isTakenOff?: boolean;
  readonly note?: Note;
  /** Versions before 1.1 kept a note for each revision of a proposal. These are the notes on earlier ones. */
  readonly earlierNotes?: readonly Note[];
};

export interface Agreed {
  readonly agreement: string;
  /** The id of its item, unless it was agreed outside the agenda. */
  readonly item?: string;
  readonly terms: AgreementTerms;
  /** As in `AgreementRecorded`. */
  readonly decision?: string | null;
  readonly isStruck?: true;
}

/** Without `before`, something was added. Without `after`, it was removed. */
export interface Change extends Signed {
  readonly of: 'title' | 'item' | 'note' | 'agreement' | 'attendance';
  /** The id of the session, item, agreement or person. */
  readonly subject: string;
  readonly before?: AgreementTerms;
  readonly after?: AgreementTerms;
  /** Whether it was made after the session's end, or when it must have been over. */
  readonly isLate: boolean;
}

export interface MinutesText extends ByCouncil {
  readonly session: string;
  readonly kind: SessionKind;
  readonly title: string;
  readonly place: string;
  readonly reasons?: string;
  readonly beginsAt: Instant;
  /** Unset for a session that was held without the service. Without `by`, it repeated by itself. */
  readonly called?: Stamp & { readonly by?: string };
  readonly hasAnnouncedEnd?: boolean;
  readonly moved?: Signed;
  /** The log position at which the session began. Unset as long as it has no minutes. */
  readonly began?: number;
  readonly opened?: Signed;
  /** Without `by`, its time ran out. */
  readonly closed?: Stamp & { readonly by?: string };
  /** Set if the minutes were begun after the session. */
  readonly entered?: Signed;
  readonly approved?: Signed & { readonly approvedIn: string };
  /** Approved minutes keep the words of the edition that they were approved in. Others have the latest. */
  readonly edition: Edition;
  /** The agenda, followed by what was taken off it while the session was open. */
  readonly items: readonly MinutesItem[];
  readonly agreements: readonly Agreed[];
  /** All but the first draft. The fold only adds to this list, and never reads it. */
  readonly changes: readonly Change[];
  readonly revision: number;
  /** Everybody who wrote or changed anything. */
  readonly writers: readonly string[];
  /** Those who wrote notes and agreements in the first place. */
  readonly takers: readonly string[];
}

export type TextEvent = SessionEvent | MinutesEvent;

export const NO_TEXT: MinutesText = {
  session: '',
  kind: 'ordinary',
  title: '',
  place: '',
  beginsAt: instantOf(0),
  edition: LATEST_EDITION,
  items: [],
  agreements: [],
  changes: [],
  revision: 0,
  writers: [],
  takers: [],
};

/**
 * How long it takes at most to write minutes, during a session without an announced end or afterwards. Such a session
 * often stays open all night, and a change on the next morning must not pass for the original.
 */
const SITTING = { hours: 4 };

type Written = Stamp & { readonly data: { readonly by: string } };

const signed = ({ position, time, data: { by } }: Written): Signed => ({ position, time, by });

type Held = Pick<MinutesText, 'opened' | 'beginsAt'>;

export const heldAtOf = ({ opened, beginsAt }: Held): number => opened?.time ?? msOf(beginsAt);

/** The log positions between which a session was held. */
export const spanOf = ({
  began = Infinity,
  opened,
  closed,
}: Pick<MinutesText, 'began' | 'opened' | 'closed'>): readonly [from: number, to: number] => [
  began,
  opened ? (closed?.position ?? Infinity) : began,
];

export const inOneLine = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

export const hasOutcome = ({ agreements }: MinutesText, { id, note }: MinutesItem): boolean =>
  note !== undefined || agreements.some(({ item, isStruck }) => item === id && !isStruck);

/** The agenda, and the items taken off it under which anything was ever written. */
export const itemsInMinutes = ({ items, agreements }: Pick<MinutesText, 'items' | 'agreements'>): MinutesItem[] =>
  items.filter(({ id, isTakenOff, note }) => !isTakenOff || note || agreements.some(({ item }) => item === id));

/**
 * The log position whose title a proposal has in the minutes: that of its last vote in the meeting, or else of when it
 * came up. Undefined as long as there are no minutes.
 * @param freezes the log positions at which its votes were called
 */
export function titlePositionOf(text: MinutesText, { since }: MinutesItem, freezes: readonly number[]) {
  if (text.began === undefined) return undefined;
  const [, end] = spanOf(text);
  return Math.max(text.began, since, ...freezes.filter((position) => position <= end && text.edition > 1));
}

function withChange(text: MinutesText, event: Written, change: Omit<Change, keyof Signed | 'isLate'>): MinutesText {
  const { opened, closed, entered, hasAnnouncedEnd, changes, revision, writers, takers } = text;
  const including = (people: readonly string[]) => [...new Set([...people, event.data.by])];
  const isInSitting = (since: Stamp | undefined): boolean =>
    instantOf(event.time) < after(instantOf(since?.time ?? 0), SITTING);
  const isLate = Boolean(closed ?? entered) || !(hasAnnouncedEnd || isInSitting(opened));
  // Minutes that are entered afterwards say so once, so their first draft needs no marks.
  const isFirstDraft = change.before === undefined && (entered ? isInSitting(entered) : !isLate);
  return {
    ...text,
    changes: isFirstDraft ? changes : [...changes, { ...signed(event), ...change, isLate }],
    revision: revision + 1,
    writers: including(writers),
    takers: isFirstDraft && change.of !== 'attendance' ? including(takers) : takers,
  };
}

const wordingOf = (item: AgendaItem | undefined) => item && { text: 'words' in item ? item.words : '' };

function reviseAgenda(text: MinutesText, event: Written, agenda: readonly AgendaItem[]): MinutesText {
  const known = new Map(text.items.map((item) => [item.id, item]));
  const listed = agenda.map(withId).map((item) => {
    const { since = event.position, note, earlierNotes } = known.get(item.id) ?? {};
    return { ...item, since, ...defined({ note, earlierNotes }) };
  });
  const now = new Map(listed.map((item) => [item.id, item]));
  const takenOff = text.opened ? text.items.filter(({ id }) => !now.has(id)) : [];
  let revised: MinutesText = {
    ...text,
    items: [...listed, ...takenOff.map((item) => ({ ...item, isTakenOff: true }))],
  };
  for (const item of known.values()) {
    const before = wordingOf(item);
    const later = wordingOf(now.get(item.id));
    const isChanged = later ? later.text !== before?.text : !item.isTakenOff;
    if (isChanged && (hasOutcome(text, item) || text.closed))
      revised = withChange(revised, event, { of: 'item', subject: item.id, ...defined({ before, after: later }) });
  }
  return revised;
}

function noteItem(text: MinutesText, event: Written, item: AgendaItem, words: string): MinutesText {
  const subject = itemIdOf(item);
  const { note: last, earlierNotes = [] } = text.items.find(({ id }) => id === subject) ?? {};
  const textRevision = 'proposal' in item && item.id === undefined ? item.textRevision : undefined;
  const staysApart = last && textRevision !== undefined && textRevision !== last.textRevision;
  // In a case file, all the notes that were replaced read alike.
  if (last?.text === words && words !== WITHDRAWN) return text;
  const note = { position: event.position, time: event.time, text: words, ...defined({ textRevision }) };
  const patch = { note, ...(staysApart && { earlierNotes: [...earlierNotes, last] }) };
  const items = text.items.map((one) => (one.id === subject ? { ...one, ...patch } : one));
  const replaced = last && !staysApart && { before: { text: last.text } };
  return withChange({ ...text, items }, event, { of: 'note', subject, ...replaced, after: { text: words } });
}

const termsIn = ({ text, who, due, replaces }: AgreementTerms): AgreementTerms => ({
  text,
  ...defined({ who, due, replaces }),
});

/** Without `terms`, the agreement is struck out. */
function correctAgreement(text: MinutesText, event: Written, subject: string, terms?: AgreementTerms): MinutesText {
  const before = text.agreements.find(({ agreement }) => agreement === subject)?.terms;
  const patch = terms ? { terms } : { isStruck: true as const };
  const agreements = text.agreements.map((one) => (one.agreement === subject ? { ...one, ...patch } : one));
  return withChange({ ...text, agreements }, event, { of: 'agreement', subject, ...defined({ before, after: terms }) });
}

/** Before a session has minutes, there is nothing to mark. */
function correctTitle(text: MinutesText, event: Written, title: string): MinutesText {
  const change = { of: 'title', subject: text.session, before: { text: text.title }, after: { text: title } } as const;
  return text.began === undefined ? { ...text, title } : withChange({ ...text, title }, event, change);
}

/** Takes the events of one session. */
export function evolveText(text: MinutesText, event: Recorded<TextEvent>): MinutesText {
  const { position, time } = event;
  switch (event.type) {
    case 'SessionConvened': {
      const { session, kind, title, place, reasons, beginsAt, agenda, follows, council } = event.data;
      const called = follows === undefined ? signed(event) : { position, time };
      const details = { session, kind, title, place, ...defined({ reasons, council }), beginsAt, called };
      return reviseAgenda(
        { ...text, ...details, hasAnnouncedEnd: announcedEndOf(event.data) !== undefined },
        event,
        agenda,
      );
    }
    case 'PastSessionEntered': {
      const { session, title, place = '', beginsAt } = event.data;
      const details = { session, title, place, beginsAt, ...councilFlagOf(event.data) };
      return { ...text, ...details, began: position, entered: signed(event) };
    }
    case 'SessionMoved':
      return { ...text, place: event.data.place, beginsAt: event.data.beginsAt, moved: signed(event) };
    case 'SessionTitleCorrected':
      return correctTitle(text, event, event.data.title);
    case 'AgendaRevised':
      return reviseAgenda(text, event, event.data.agenda);
    case 'SessionOpened':
      return { ...text, began: position, opened: signed(event) };
    case 'SessionClosed':
      return { ...text, closed: { position, time, ...defined({ by: event.data.by }) } };
    case 'MinutesBegunAfterwards':
      return { ...text, began: event.data.began, entered: signed(event) };
    case 'ItemNoted':
      return noteItem(text, event, event.data.item, event.data.note);
    case 'AgreementRecorded': {
      const { agreement, item, decision } = event.data;
      const agreed = { agreement, ...defined({ item: item && itemIdOf(item), decision }), terms: termsIn(event.data) };
      const added = { of: 'agreement', subject: agreement, after: agreed.terms } as const;
      return withChange({ ...text, agreements: [...text.agreements, agreed] }, event, added);
    }
    case 'AgreementCorrected':
      return correctAgreement(text, event, event.data.agreement, termsIn(event.data));
    case 'AgreementStruck':
      return correctAgreement(text, event, event.data.agreement);
    case 'AttendanceCorrected': {
      const { person: subject, present } = event.data;
      return withChange(text, event, { of: 'attendance', subject, [present ? 'after' : 'before']: { text: '' } });
    }
    case 'MinutesApproved':
      return {
        ...text,
        approved: { ...signed(event), approvedIn: event.data.approvedIn },
        edition: event.data.edition ?? 1,
      };
    case 'SessionCalledOff':
    case 'RepeatingStopped':
    case 'SecretaryNamed':
    case 'AgreementTicked':
    case 'MinutesObjectedTo':
    case 'MinutesObjectionWithdrawn':
      return text;
    default:
      return ignoreUnknown(text, event);
  }
}
