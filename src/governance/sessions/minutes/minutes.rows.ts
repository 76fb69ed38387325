// Minutes, their agreements and their corrections, as rows of the sessions view.
import { defined, instantOf, type Recorded } from '#kernel';
import { facts, json, nullable, oneOf, temporal, type Projection, type Row, type RowsOf } from '#runtime';
import type { AgendaItem, SessionEvent } from '../session.events.ts';
import { noteKey, type sessionTables } from '../sessions.tables.ts';
import type { AgreementTerms, MinutesEvent } from './minutes.events.ts';

export const MINUTES_STATES = ['open', 'unapproved', 'approved'] as const;

/** `standing` names no member and no day, so it leaves nothing to do. */
export const AGREEMENT_STATES = ['standing', 'to-do', 'done', 'replaced'] as const;
export type AgreementState = (typeof AGREEMENT_STATES)[number];

export const minutesTables = {
  /** Keyed by SessionId, from when the session is opened or entered. */
  minutes: temporal(
    {
      state: oneOf<(typeof MINUTES_STATES)[number]>(),
      enteredAfterwards: 'boolean',
      /** Counts the changes to notes and agreements. */
      revision: 'integer',
      writers: json<readonly string[]>(),
      agreements: json<readonly string[]>(),
      approvedIn: 'text?',
      approvedBy: 'text?',
    },
    [['state', 'enteredAfterwards'], ['approvedIn']],
  ),
  /** The latest note on each agenda item, keyed by `noteKey`. */
  note: temporal({ session: 'text', note: 'text' }, [], { text: ['note'] }),
  agreement: temporal(
    {
      session: 'text',
      state: oneOf<AgreementState>(),
      text: 'text',
      who: 'text?',
      due: 'text?',
      item: nullable(json<AgendaItem>()),
      agreedAt: 'instant',
      tickedBy: 'text?',
      replaces: 'text?',
      replacedBy: 'text?',
    },
    [['state'], ['who', 'state']],
    { text: ['text'] },
  ),
  /** What was changed or struck out at any time, and what was added after the session. A note has only a text. */
  correction: facts(
    {
      session: 'text',
      by: 'text',
      at: 'instant',
      before: nullable(json<AgreementTerms>()),
      after: nullable(json<AgreementTerms>()),
    },
    [['session']],
  ),
};

type Rows = RowsOf<typeof minutesTables & typeof sessionTables>;
type Agreement = Row<typeof minutesTables.agreement.columns>;
type Written = Pick<Recorded, 'time'> & {
  readonly data: { readonly session: string; readonly by: string; readonly withSession?: true };
};

export const termsOf = ({ text, who, due, replaces }: Agreement): AgreementTerms => ({
  text,
  ...defined({ who: who ?? undefined, due: due ?? undefined, replaces: replaces ?? undefined }),
});

function withState(row: Omit<Agreement, 'state'>): Agreement {
  if (row.replacedBy !== null) return { ...row, state: 'replaced' };
  if (row.who === null && row.due === null) return { ...row, state: 'standing' };
  return { ...row, state: row.tickedBy === null ? 'to-do' : 'done' };
}

const changeAgreement = ({ agreement }: Rows, key: string, patch: Partial<Agreement>): void =>
  agreement.change(key, withState({ ...agreement.require(key), ...patch }));

const columnsOf = ({ text, who, due, replaces }: AgreementTerms) => ({
  text,
  who: who ?? null,
  due: due ?? null,
  replaces: replaces ?? null,
});

const BLANK = { revision: 0, writers: [], agreements: [], approvedIn: null, approvedBy: null };

function recordChange(rows: Rows, event: Written, before: AgreementTerms | null, after: AgreementTerms | null): void {
  const { session, by, withSession } = event.data;
  const at = instantOf(event.time);
  const { state, revision, writers } = rows.minutes.require(session);
  rows.minutes.change(session, { revision: revision + 1, writers: writers.includes(by) ? writers : [...writers, by] });
  if (before || (state !== 'open' && !withSession)) rows.correction.add({ session, by, at, before, after });
}

export const minutesProjection: Projection<MinutesEvent | SessionEvent, typeof minutesTables & typeof sessionTables> = {
  SessionOpened: ({ data }, rows) =>
    rows.minutes.open(data.session, { ...BLANK, state: 'open', enteredAfterwards: false }),
  SessionClosed({ data: { session, reason } }, rows) {
    if (reason !== 'NeverOpened') rows.minutes.change(session, { state: 'unapproved' });
  },
  PastSessionEntered: ({ data }, rows) =>
    rows.minutes.open(data.session, { ...BLANK, state: 'unapproved', enteredAfterwards: true }),
  ItemNoted(event, rows) {
    const { session, item, note } = event.data;
    const key = noteKey(session, item);
    const before = rows.note.cell(key, 'note');
    rows.note.put(key, { session, note });
    if (before !== note) recordChange(rows, event, before === undefined ? null : { text: before }, { text: note });
  },
  AgreementRecorded(event, rows) {
    const { session, agreement, item = null } = event.data;
    const { beginsAt: agreedAt } = rows.session.require(session);
    const row = withState({ session, ...columnsOf(event.data), item, agreedAt, tickedBy: null, replacedBy: null });
    rows.agreement.open(agreement, row);
    rows.minutes.change(session, { agreements: [...rows.minutes.require(session).agreements, agreement] });
    recordChange(rows, event, null, termsOf(row));
  },
  AgreementCorrected(event, rows) {
    const { agreement } = event.data;
    const before = termsOf(rows.agreement.require(agreement));
    // A task that passes to another member is to do again.
    changeAgreement(rows, agreement, {
      ...columnsOf(event.data),
      ...(before.who !== event.data.who && { tickedBy: null }),
    });
    recordChange(rows, event, before, termsOf(rows.agreement.require(agreement)));
  },
  AgreementStruck(event, rows) {
    const { session, agreement } = event.data;
    recordChange(rows, event, termsOf(rows.agreement.require(agreement)), null);
    rows.agreement.close(agreement);
    const agreements = rows.minutes.require(session).agreements.filter((one) => one !== agreement);
    rows.minutes.change(session, { agreements });
  },
  AgreementTicked: ({ data: { agreement, by, done } }, rows) =>
    changeAgreement(rows, agreement, { tickedBy: done ? by : null }),
  MinutesApproved({ data: { session, by, approvedIn } }, rows) {
    rows.minutes.change(session, { state: 'approved', approvedIn, approvedBy: by });
    for (const replacedBy of rows.minutes.require(session).agreements) {
      const { replaces } = rows.agreement.require(replacedBy);
      // The earlier agreement may have been struck out, or replaced by another, in the meantime.
      if (replaces !== null && rows.agreement.cell(replaces, 'replacedBy') === null)
        changeAgreement(rows, replaces, { replacedBy });
    }
  },
};
