// The API's types for sessions, minutes and agreements.
import { makeNullable, objectOf, rowOf, text } from '#http';
import { AGREEMENT_STATES, MINUTES_STATES } from './minutes/minutes.rows.ts';
import { RECORD_STANDINGS } from '../proposal-state/record-standing.ts';
import { SHORTFALLS } from './minutes/shortfall.ts';
import { RHYTHMS, type Series } from './series.ts';
import { SESSION_KINDS } from './session.events.ts';
import { SESSION_STATES } from './sessions.tables.ts';
import { sessionsView } from './sessions.view.ts';

const { tables } = sessionsView;

const id = {
  ...text('The item’s id. Items from before 1.1 have one only in `GET /sessions/{session}`.'),
  format: 'uuid',
};

const item = {
  oneOf: [
    {
      type: 'object',
      properties: {
        id,
        proposal: { ...text(), format: 'uuid' },
        textRevision: {
          type: 'integer',
          minimum: 1,
          description: 'The proposal’s revision when the session was convened.',
        },
      },
      required: ['proposal', 'textRevision'],
    },
    {
      type: 'object',
      properties: { id, words: text('The subject to discuss.'), by: text('Id of the member who added it.') },
      required: ['words'],
    },
  ],
};
export const sessionRow = rowOf(
  tables.session,
  {
    key: { format: 'uuid', description: 'The session’s id.' },
    state: { enum: SESSION_STATES, description: 'The status of the session.' },
    kind: { enum: SESSION_KINDS, description: 'Whether it is an ordinary or an emergency session.' },
    endsAt: 'When it ends, unless it is closed earlier.',
    agenda: { type: 'array', items: item, description: 'The proposals and other items, in order.' },
    council: 'Whether the council meets, and not the members.',
    title: 'The session’s title.',
    place: 'Where people meet: a venue or a web address.',
    reasons: 'Why the session is being held, if the agenda does not make that clear.',
    convenedBy: 'Id of the person who convened it.',
    convenedAt: 'When it was announced.',
    beginsAt: 'When it is scheduled to begin.',
    openedAt: 'When it was opened, if it was.',
    closedAt: 'When it was closed, if it was.',
    calledOffBecause: 'Why it was cancelled, if it was.',
    idle: 'Whether it was an emergency session that closed without a vote. Such a session does not delay other conveners.',
    series: {
      ...objectOf<Series>({
        rhythm: { enum: RHYTHMS, description: 'How often it repeats.' },
        regularStart: text('This session’s regular start in local time, such as `2147-03-14T19:00`.'),
        week: { type: 'integer', description: 'If monthly: 2 is the second of its weekday, and 5 the last.' },
        minutes: { type: 'integer', description: 'How long each session may last.' },
        place: text('The regular place.'),
      }),
      description: 'How it repeats, if it does.',
    },
    followedBy: 'Id of the next session of its series, once that is convened.',
    calendarId: 'The start of its UID in calendars, if the previous session’s file had already announced its date.',
    seriesEnded: 'If it is the last of a series: `stopped` by a steward, or `abandoned` because nobody came.',
    movedAt: 'When its time or place was last changed, if ever.',
    movedBy: 'Id of the steward who last changed them.',
    enteredAt: 'Set if it was entered afterwards: when that was. It then has only a day, which begins at `beginsAt`.',
    secretary: 'Id of the member who was named to take the minutes, if one was.',
  },
  {
    present: {
      type: 'integer',
      minimum: 0,
      description: 'How many members are present, or were when it ended. Corrections in the minutes do not count.',
    },
  },
);

const approval = {
  approvedIn: 'Id of the later session that approved the minutes, if one has.',
  approvedBy: 'Id of the member who confirmed that.',
  approvalLacks: {
    type: 'array',
    items: { enum: SHORTFALLS },
    description:
      'Where the approval falls short of what pages ask: it was on the `same-day`, or `too-few` (under two) had checked in themselves. At a council’s meeting, being ticked as present counts too.',
  },
};

export const minutesRow = rowOf(tables.minutes, {
  key: { format: 'uuid', description: 'The session’s id.' },
  state: { enum: MINUTES_STATES, description: '`open` while the session is, then `unapproved`, then `approved`.' },
  enteredAfterwards: 'Whether the minutes were entered after the session.',
  revision: 'Counts the changes to notes, agreements, their items and the list of those present.',
  writers: { type: 'array', items: text(), description: 'Ids of those who wrote any. They cannot confirm approval.' },
  agreements: { type: 'array', items: text(), description: 'Ids of the agreements, in order.' },
  ...approval,
});

export const agreementRow = rowOf(
  tables.agreement,
  {
    key: { format: 'uuid', description: 'The agreement’s id.' },
    state: {
      enum: AGREEMENT_STATES,
      description:
        '`standing` names no member and no day, so nothing is left to do. `not-in-force`: its `decision` has not taken effect, or has ended.',
    },
    text: 'What was agreed.',
    who: 'Id of the member who does it, if that was said. Null unless its `vote`, if it has one, is `carried`.',
    due: 'The day by which it is to be done, if that was said. Null unless its `vote`, if it has one, is `carried`.',
    item: { ...item, description: 'Its item on the agenda, if it has one.' },
    agreedAt: 'When its session began.',
    tickedBy: 'Id of the person who ticked it as done.',
    replaces: 'Id of the earlier agreement that it replaces, once its minutes are approved.',
    replacedBy: 'Id of the later agreement that has replaced it.',
    decision: 'Id of the council’s proposal that it carries out, if it is a decision’s task.',
  },
  {
    vote: makeNullable({
      type: 'string',
      enum: RECORD_STANDINGS,
      description: 'How the session’s record of the vote on its `decision` stands. Only with `carried` was it agreed.',
    }),
    approvedIn: makeNullable(text(approval.approvedIn)),
    approvedBy: makeNullable(text(approval.approvedBy)),
    approvalLacks: approval.approvalLacks,
    enteredAt: makeNullable(text('Set if its minutes were entered afterwards: when that was.')),
    changedAt: makeNullable(text('When it was last changed or added after its session’s end, if ever.')),
  },
);
