// The forms that start a vote in the room or a second round, and that withdraw from one.
import { commandForm } from '#web/command-form/command-form.ts';
import { eitherOrKind, type FieldKind } from '#web/command-form/fields.tsx';
import { Field } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { hasOpenAmendment } from '#governance/deliberation/amendments.queries.ts';
import { amendmentsView } from '#governance/deliberation/amendments.view.ts';
import { expectedPrivacyOf } from '#governance/proposal-state/privacy.ts';
import { RivalsNote } from '../proposals/rivals.tsx';
import { loadProposalSubject } from '../proposals/subjects.ts';
import { upcomingSessions } from '#governance/sessions/sessions.queries.ts';
import { canDecideByShowOfHands, isOnAgenda } from '../show-of-hands/hands.ts';
import { RunAgain, USUAL_MINUTES, VoteNow, WithdrawCandidacy, WithdrawMotion } from '#governance/room/room.commands.ts';
import { awaitsVote, findMeetingFor, listRoomVotes, listAgendaProposals } from '#governance/room/room.queries.ts';
import { assessItem, describeStarters } from './item.tsx';
import { describeAttendance, readRoomTables, type RoomProps } from './room.ts';
import { describeRunoff, findRunoff } from './runoff.tsx';
import { UnableToVote } from './unable.tsx';
import { Wording } from './vote.tsx';

const minutesKind: FieldKind = {
  Input({ field }) {
    const { voteNow, minutesHint } = field.visit.words.room;
    const texts = { label: voteNow.fields.minutes.label, hint: minutesHint };
    return <Field {...field} {...texts} type="number" min={2} max={60} value={String(USUAL_MINUTES)} required />;
  },
  read: (typed, name) => (typed.get(name) ? Number(typed.get(name)) : undefined),
};

/** Asked only if hands could decide it, which is when `initial` is set. */
const byHandsKind = eitherOrKind(({ room }) => [room.onPhones, room.byHands]);

/** Stands for the meeting of a proposal that is on no agenda, so that the form is refused. */
const NO_SESSION = '00000000-0000-0000-0000-000000000000';

function OtherVotesWarning({ visit, tables, meeting }: RoomProps) {
  const open = listRoomVotes(tables, meeting.key).filter(({ state }) => state === 'voting' || state === 'frozen');
  return (
    <>
      {open.map(({ title }) => (
        <p class="explanation">
          <b>{visit.words.room.anotherIsOpen({ title })}</b>
        </p>
      ))}
    </>
  );
}

async function loadItem(visit: Visit) {
  const subject = await loadProposalSubject(visit);
  const { row } = subject;
  const tables = await readRoomTables(visit);
  // A meeting that cannot vote still says why not.
  const meeting =
    findMeetingFor(tables, row, visit.now) ?? upcomingSessions(tables.sessions).find((one) => isOnAgenda(one, row.key));
  if (!meeting || !visit.viewer.member) return { ...subject, session: NO_SESSION };
  const props = { visit, tables, meeting, row };
  const privacy = expectedPrivacyOf(row, tables.rules) === 'open' ? 'open' : 'secret';
  const details = (
    <div class="before-vote">
      <OtherVotesWarning {...props} />
      <RivalsNote
        visit={visit}
        tables={tables.governance}
        row={row}
        besides={listAgendaProposals(tables.governance, meeting)}
      />
      {hasOpenAmendment(await visit.read(amendmentsView), tables.governance, row.key) && (
        <p class="explanation">
          <a href={`/proposals/${row.key}#amendments`}>{visit.words.room.amendmentWaits}</a>
        </p>
      )}
      <UnableToVote {...props} />
      <Wording {...props} />
      <p>{describeAttendance(props)}</p>
      <p>
        {assessItem(props).text} {visit.words.room.privacy[privacy]}
      </p>
    </div>
  );
  const remedy = <p>{awaitsVote(row) && describeStarters(visit, row)}</p>;
  return { ...subject, href: `/sessions/${meeting.key}`, session: meeting.key, details, remedy };
}

type Item = Awaited<ReturnType<typeof loadItem>>;

const voteNowForm = commandForm(VoteNow, {
  path: 'proposals/:proposal/room-vote',
  subject: loadItem,
  hidden: ({ row, session }: Item) => ({ textRevision: row.textRevision, session }),
  text: (words) => words.room.voteNow,
  lists: { minutes: minutesKind, byHands: byHandsKind },
  initial: ({ row }, visit) =>
    canDecideByShowOfHands(visit, { ...row, state: 'deliberation' }) ? { byHands: false } : {},
  sample: () => ({}),
});

async function loadFirstRound(visit: Visit) {
  const subject = await loadProposalSubject(visit);
  const { row } = subject;
  const tables = await readRoomTables(visit);
  const meeting = tables.sessions.session.get(row.room ?? '');
  const runoff = findRunoff({ visit, tables, row });
  if (!meeting || !runoff) return subject;
  const details = (
    <div class="before-vote">
      <OtherVotesWarning visit={visit} tables={tables} meeting={meeting} />
      <UnableToVote visit={visit} tables={tables} meeting={meeting} row={row} />
      <p>{describeRunoff({ visit }, runoff)}</p>
    </div>
  );
  return { ...subject, href: `/sessions/${meeting.key}`, details };
}

const runAgainForm = commandForm(RunAgain, {
  path: 'proposals/:proposal/runoff',
  subject: loadFirstRound,
  text: (words) => words.room.runAgain,
  lists: { minutes: minutesKind },
  sample: () => ({}),
});

const standDownForm = commandForm(WithdrawCandidacy, {
  path: 'proposals/:proposal/candidacy/withdrawal',
  subject: async (visit) => ({ ...(await loadFirstRound(visit)), details: undefined }),
  text: (words) => words.room.standDown,
});

const withdrawMotionForm = commandForm(WithdrawMotion, {
  path: 'proposals/:proposal/room-vote/withdrawal',
  async subject(visit) {
    const subject = await loadProposalSubject(visit);
    return subject.row.room === null ? subject : { ...subject, href: `/sessions/${subject.row.room}` };
  },
  text: (words) => words.room.withdraw,
});

export const roomForms = [voteNowForm, withdrawMotionForm, runAgainForm, standDownForm];
