// What a meeting's page says about the room as a whole, and the form for a motion from the floor.
import { isForCouncil } from '#community';
import { Checkbox, ErrorSummary, Field, PostForm } from '#web/kit/form.tsx';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { whyMeetingCannotVote } from '#governance/room/notice.ts';
import { listOnlyInMinutes } from '#governance/room/room.queries.ts';
import {
  describeAttendance,
  describeNotice,
  followsTurnout,
  isReaderPresent,
  isSitting,
  titleOfMotion,
  type RoomProps,
} from './room.ts';

/** Whether those present are enough, or why the meeting cannot vote. */
export function RoomStatus(props: RoomProps) {
  const { visit, tables, meeting } = props;
  const { room: words } = visit.words;
  const obstacle = whyMeetingCannotVote(meeting, tables.rules, visit.now)?.name;
  if (obstacle === 'NoCouncil') return <p class="soft">{visit.words.council.meeting.powerless}</p>;
  if (isForCouncil(meeting))
    return meeting.state === 'open' ? <p class="no-print">{describeAttendance(props)}</p> : null;
  if (obstacle === 'CalledTooLate') return <p class="soft">{words.calledTooLate(describeNotice(visit, meeting))}</p>;
  if (obstacle === 'TimeToVoteOver') return <p class="soft no-print">{words.timeOver}</p>;
  if (obstacle === 'NoRoomVotes' && meeting.kind === 'ordinary' && visit.viewer.member && !visit.isPast)
    return (
      <p class="soft no-print">
        {words.off} <a href="/charter/rules/roomVotes">{words.allow}</a>
      </p>
    );
  if (obstacle || visit.now < meeting.beginsAt) return null;
  const unmarked = visit.actsAs('steward') ? listOnlyInMinutes(tables.sessions, tables.governance, meeting.key) : [];
  const names = visit.say.list(unmarked.map((person) => visit.name(person)));
  return (
    <p class="no-print">
      {describeAttendance(props)} {!followsTurnout(visit) && words.countedAt({ time: visit.say.time(visit.now) })}{' '}
      {names && <b>{words.onlyInMinutes({ names })}</b>}{' '}
      <a href={visit.to(`/sessions/${meeting.key}/screen`)}>{words.screen.link}</a>
    </p>
  );
}

function MotionForm({ visit, meeting, again }: RoomProps & { readonly again?: ProposalRow | undefined }) {
  const text = again && wordsOfMotion(again);
  const isOnce = again?.measure.kind === 'resolution' && again.measure.once === true;
  const { motion: words } = visit.words.room;
  return (
    <PostForm action={`/sessions/${meeting.key}/motions`} class="motion">
      <h2>{words.title}</h2>
      <Field visit={visit} name="text" label={words.label} value={text} publicWhen="decision" rows={2} required />
      <Checkbox
        visit={visit}
        name="once:boolean"
        label={visit.words.decisions.resolutions.kind.once.label}
        checked={isOnce}
      />
      <div class="acts">
        <button class="btn line">{words.act}</button>
        <a href="/proposals/new">{words.kinds}</a>
      </div>
    </PostForm>
  );
}

export const MotionOffer = (props: RoomProps) =>
  isSitting(props) && isReaderPresent(props) ? (
    <section class="no-print">
      <MotionForm {...props} />
    </section>
  ) : null;

const wordsOfMotion = ({ title, prose }: ProposalRow): string =>
  title === titleOfMotion(prose) ? prose : `${title}\n${prose}`;

/** Shows a motion that was refused, so that its words are not lost, or one that is to be moved `again`. */
export function MotionPage({ again, ...room }: RoomProps & { readonly again: ProposalRow | undefined }) {
  const { visit, meeting } = room;
  return (
    <div class="slim">
      <h1>
        <a href={`/sessions/${meeting.key}`}>{meeting.title}</a>
      </h1>
      <ErrorSummary visit={visit} labels={{ text: visit.words.room.motion.label }} />
      <MotionForm {...room} again={again} />
    </div>
  );
}
