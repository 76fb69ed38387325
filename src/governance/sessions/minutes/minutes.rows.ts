// Minutes, their agreements and objections, as rows of the sessions view.
import type { CharterEvent } from '#community';
import { defined, instantOf, type Recorded } from '#kernel';
import { facts, json, nullable, oneOf, temporal, type Projection, type Row, type RowsOf } from '#runtime';
import type { AgendaItem } from '../session.events.ts';
import { noteKey, type sessionTables } from '../sessions.tables.ts';
import type { AgreementTerms } from './minutes.events.ts';
import { approvingOf, listShortfalls, type Shortfall } from './shortfall.ts';
import { evolveText, NO_TEXT, type Change, type MinutesText, type TextEvent } from './text.ts';

export const MINUTES_STATES = ['open', 'unapproved', 'approved'] as const;

/** `standing` names no member and no day, so it leaves nothing to do. `not-in-force` is the task of a decision that is not. */
export const AGREEMENT_STATES = ['standing', 'to-do', 'done', 'replaced', 'not-in-force'] as const;
export type AgreementState = (typeof AGREEMENT_STATES)[number];

export const minutesTables = {
  /** Keyed by SessionId, from when the session is opened or entered. */
  minutes: temporal(
    {
      state: oneOf<(typeof MINUTES_STATES)[number]>(),
      enteredAfterwards: 'boolean',
      revision: 'integer',
      writers: json<readonly string[]>(),
      agreements: json<readonly string[]>(),
      approvedIn: 'text?',
      approvedBy: 'text?',
      approvalLacks: json<readonly Shortfall[]>(),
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
      decision: 'text?',
    },
    [['state'], ['who', 'state'], ['decision']],
    { text: ['text'] },
  ),
  /** Keyed by SessionId, from when the session is called. `changedAt` is that of the last change after its end. */
  text: temporal({ text: json<Omit<MinutesText, 'changes'>>(), changedAt: 'instant?' }, [], { ordered: ['changedAt'] }),
  /** Apart from `text`, each version of which would otherwise repeat all earlier changes. */
  change: facts({ session: 'text', subject: 'text', change: json<Change>() }, [['session'], ['subject']]),
  /** The objections that stand, by their id. The statement is encrypted. */
  objection: temporal({ session: 'text', agreement: 'text?', by: 'text', statement: 'text', at: 'instant' }, [
    ['session'],
    ['session', 'by'],
    ['agreement'],
  ]),
  /** The council's proposals, by id, each with the ids of its tasks. `takenAt` is the session at whose table it was counted. */
  motion: temporal({
    words: json<readonly string[]>(),
    tasks: json<readonly string[]>(),
    takenAt: 'text?',
    isInForce: 'boolean',
  }),
  /** The proposals on which a session has recorded a vote. */
  recorded: temporal({ proposals: json<readonly string[]>() }),
  /** The proposals that enacted or changed each protocol. */
  enacted: temporal({ proposals: json<readonly string[]>() }),
  /** One row, with the key `self`. */
  community: temporal({ timeZone: 'text' }),
};

export type Rows = RowsOf<typeof minutesTables & typeof sessionTables>;
type Agreement = Row<typeof minutesTables.agreement.columns>;

export const termsOf = ({ text, who, due, replaces }: Agreement): AgreementTerms => ({
  text,
  ...defined({ who: who ?? undefined, due: due ?? undefined, replaces: replaces ?? undefined }),
});

function withState({ motion }: Rows, row: Omit<Agreement, 'state'>): Agreement {
  if (row.replacedBy !== null) return { ...row, state: 'replaced' };
  const decision = row.decision === null ? undefined : motion.require(row.decision);
  // A later vote on the same proposal does not revive the task of a record that fell.
  const isInForce = !decision || (decision.isInForce && decision.takenAt === row.session);
  if (row.tickedBy === null && !isInForce) return { ...row, state: 'not-in-force' };
  if (row.who === null && row.due === null) return { ...row, state: 'standing' };
  return { ...row, state: row.tickedBy === null ? 'to-do' : 'done' };
}

export const changeAgreement = (rows: Rows, key: string, patch: Partial<Agreement> = {}): void =>
  rows.agreement.change(key, withState(rows, { ...rows.agreement.require(key), ...patch }));

const columnsOf = ({ text, who, due, replaces }: AgreementTerms) => ({
  text,
  who: who ?? null,
  due: due ?? null,
  replaces: replaces ?? null,
});

const BLANK = { revision: 0, writers: [], agreements: [], approvedIn: null, approvedBy: null, approvalLacks: [] };

function projectText(event: Recorded<TextEvent>, rows: Rows): void {
  const { session } = event.data;
  const { text: before = NO_TEXT, changedAt = null } = rows.text.current(session) ?? {};
  const { changes, ...text } = evolveText({ ...before, changes: [] }, event);
  for (const change of changes) rows.change.add({ session, subject: change.subject, change });
  rows.text.put(session, { text, changedAt: changes.some(({ isLate }) => isLate) ? instantOf(event.time) : changedAt });
  if (text.revision === before.revision) return;
  const agreements = text.agreements.flatMap(({ agreement, isStruck }) => (isStruck ? [] : agreement));
  rows.minutes.change(session, { revision: text.revision, writers: text.writers, agreements });
}

export type Tables = typeof minutesTables & typeof sessionTables;

export const textProjection: Projection<TextEvent, Tables> = {
  SessionConvened: projectText,
  PastSessionEntered: projectText,
  SessionMoved: projectText,
  SessionTitleCorrected: projectText,
  AgendaRevised: projectText,
  SessionOpened: projectText,
  SessionClosed: projectText,
  MinutesBegunAfterwards: projectText,
  ItemNoted: projectText,
  AgreementRecorded: projectText,
  AgreementCorrected: projectText,
  AgreementStruck: projectText,
  AttendanceCorrected: projectText,
  MinutesApproved: projectText,
};

const enterAfterwards = ({ data }: { readonly data: { readonly session: string } }, rows: Rows): void =>
  rows.minutes.open(data.session, { ...BLANK, state: 'unapproved', enteredAfterwards: true });

function listApprovalLacks(rows: Rows, session: string, approvedIn: string): Shortfall[] {
  const attendance = rows.attendance.require(approvedIn);
  const approving = approvingOf(rows.text.require(session).text, rows.text.require(approvedIn).text, attendance);
  return listShortfalls(approving, rows.community.cell('self', 'timeZone') ?? 'UTC');
}

export const minutesProjection: Projection<TextEvent | CharterEvent, Tables> = {
  CommunityFounded: ({ data: { timeZone } }, rows) => rows.community.put('self', { timeZone }),
  SessionOpened: ({ data }, rows) =>
    rows.minutes.open(data.session, { ...BLANK, state: 'open', enteredAfterwards: false }),
  SessionClosed({ data: { session, reason } }, rows) {
    if (reason !== 'NeverOpened') rows.minutes.change(session, { state: 'unapproved' });
  },
  PastSessionEntered: enterAfterwards,
  MinutesBegunAfterwards: enterAfterwards,
  ItemNoted: ({ data: { session, item, note } }, rows) => rows.note.put(noteKey(session, item), { session, note }),
  AgreementRecorded({ data }, rows) {
    const { session, agreement, item = null } = data;
    const { beginsAt: agreedAt } = rows.session.require(session);
    const row = withState(rows, {
      session,
      ...columnsOf(data),
      item,
      agreedAt,
      tickedBy: null,
      replacedBy: null,
      decision: null,
    });
    rows.agreement.open(agreement, row);
  },
  AgreementCorrected({ data }, rows) {
    // A task that passes to another member is to do again.
    const isPassedOn = rows.agreement.cell(data.agreement, 'who') !== (data.who ?? null);
    changeAgreement(rows, data.agreement, { ...columnsOf(data), ...(isPassedOn && { tickedBy: null }) });
  },
  AgreementStruck: ({ data }, rows) => rows.agreement.close(data.agreement),
  AgreementTicked: ({ data: { agreement, by, done } }, rows) =>
    changeAgreement(rows, agreement, { tickedBy: done ? by : null }),
  MinutesObjectedTo: ({ data: { objection, agreement = null, ...data }, time }, rows) =>
    rows.objection.open(objection, { ...data, agreement, at: instantOf(time) }),
  MinutesObjectionWithdrawn: ({ data }, rows) => rows.objection.close(data.objection),
  MinutesApproved({ data: { session, by, approvedIn } }, rows) {
    const approvalLacks = listApprovalLacks(rows, session, approvedIn);
    rows.minutes.change(session, { state: 'approved', approvedIn, approvedBy: by, approvalLacks });
    for (const replacedBy of rows.minutes.require(session).agreements) {
      const { replaces } = rows.agreement.require(replacedBy);
      // The earlier agreement may have been struck out, or replaced by another, in the meantime.
      if (replaces !== null && rows.agreement.cell(replaces, 'replacedBy') === null)
        changeAgreement(rows, replaces, { replacedBy });
    }
  },
};
