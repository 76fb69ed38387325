// The words that minutes no longer have. Only those who wrote the minutes, auditors and arbiters can read them.
import { mayReadWithdrawn, WITHDRAWN, type Viewer } from '#kernel';
import { redactRows, type ReaderOf } from '#runtime';
import { itemIdOf } from '../agenda.ts';
import type { AgendaItem } from '../session.events.ts';
import type { Minutes } from './document.ts';
import type { Edition } from './minutes.events.ts';
import type { Tables } from './minutes.rows.ts';
import { itemsInMinutes, type Change, type MinutesText } from './text.ts';

type Text = Omit<MinutesText, 'changes'>;
type Sessions = ReaderOf<Tables>;

/** Minutes that were approved before 3.0 quote their earlier words, and must stay as they were approved. */
export const keepsEarlierWords = ({ edition }: { readonly edition: Edition }): boolean => edition < 6;

/** Undefined for an agreement that was struck out. */
export function findPresentWords(text: Text, { of, subject }: Pick<Change, 'of' | 'subject'>): string | undefined {
  if (of === 'title') return text.title;
  if (of === 'agreement') return text.agreements.find((one) => one.agreement === subject && !one.isStruck)?.terms.text;
  const item = text.items.find(({ id }) => id === subject);
  if (of === 'note') return item?.note?.text;
  return item && 'words' in item ? item.words : undefined;
}

function wordsOfItem(now: Text, id: string): string {
  const item = itemsInMinutes(now).find((one) => one.id === id);
  return item && 'words' in item ? item.words : WITHDRAWN;
}

/** An agreement or an earlier agenda has a copy of an item, which may have been reworded or taken off since. */
export function withPresentSubject<I extends AgendaItem>(now: Text, item: I): I {
  if (!('words' in item)) return item;
  const id = itemIdOf(item);
  const words = wordsOfItem(now, id);
  return item.words === words ? item : { ...item, id, words };
}

const wordsOfAgreement = (now: Text, subject: string): string =>
  findPresentWords(now, { of: 'agreement', subject }) ?? WITHDRAWN;

function withPresentWords(then: Text, now: Text): Text {
  const items = then.items.map((item) => {
    const text = findPresentWords(now, { of: 'note', subject: item.id });
    return { ...withPresentSubject(now, item), ...(item.note && text && { note: { ...item.note, text } }) };
  });
  const agreements = then.agreements.map((one) => ({
    ...one,
    terms: { ...one.terms, text: wordsOfAgreement(now, one.agreement) },
  }));
  return { ...then, title: now.title, items, agreements };
}

export function withoutEarlierWords(past: Sessions, present: Sessions, viewer: Viewer): Partial<Sessions> {
  /** Passes today's text to `reword`, unless the viewer may read the session as it was. */
  function redact<R>(row: R, session: string, reword: (now: Text) => Partial<R>): R {
    const { text: now } = present.text.require(session);
    const { writers } = past.text.require(session).text;
    return keepsEarlierWords(now) || mayReadWithdrawn(viewer, writers) ? row : { ...row, ...reword(now) };
  }
  return {
    text: redactRows(past.text, (row) => redact(row, row.key, (now) => ({ text: withPresentWords(row.text, now) }))),
    session: redactRows(past.session, (row) =>
      redact(row, row.key, (now) => ({
        title: now.title,
        agenda: row.agenda.map((item) => withPresentSubject(now, item)),
      })),
    ),
    item: redactRows(past.item, (row) =>
      redact(row, row.session, (now) => ({
        words: row.words && wordsOfItem(now, row.key.replace(/.*\//, '')),
      })),
    ),
    note: redactRows(past.note, (row) =>
      redact(row, row.session, () => ({ note: present.note.require(row.key).note })),
    ),
    agreement: redactRows(past.agreement, (row) =>
      redact(row, row.session, (now) => ({ text: wordsOfAgreement(now, row.key) })),
    ),
    objection: redactRows(past.objection, (row) =>
      row.by === viewer.person || present.objection.get(row.key) ? row : undefined,
    ),
  };
}

/** Gives minutes that were built from the log the words and objections that the reader's tables have. */
export function withWordsOf({ text, objection }: Sessions, minutes: Minutes): Minutes {
  const { title, items, agreements } = text.require(minutes.text.session).text;
  const objections = minutes.objections.filter((one) => objection.get(one.objection));
  return { ...minutes, text: { ...minutes.text, title, items, agreements }, objections };
}
