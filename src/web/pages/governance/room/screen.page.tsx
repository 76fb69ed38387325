// A meeting's page for a projector. It shows no running count, and nothing about whoever is signed in there.
import type { VNode } from 'preact';
import { QrCode } from '#web/kit/qr.tsx';
import { describeMeasureEffects } from '../proposals/effect.ts';
import { isVotingOpen } from '#governance/protocol-status/protocol-status.queries.ts';
import { listAgendaTitles } from '#governance/sessions/minutes/minutes.queries.ts';
import { isUnderWay } from '#governance/room/room.queries.ts';
import { chooseLeadingVote, Stage } from './lead.tsx';
import { describeAttendance, describeMajorityOfAll, type RoomProps } from './room.ts';
import { Result, splitMotion, Turnout, Wording, type VoteProps } from './vote.tsx';
import { isForCouncil } from '#community';
import { compareWithProtocol } from '../proposals/protocol-changes.tsx';
import { readsCommunity } from '#kernel';

/** Above these many characters, a motion's type gets smaller, step by step. */
const LONG = 120;
const VERY_LONG = 500;

/** The motion takes what room is left, so that the figures below it are always on the screen. */
function VoteOnScreen(props: VoteProps) {
  const { visit, row } = props;
  const { heading, rest } = splitMotion(visit, row);
  const isOpen = isUnderWay(row);
  const title = isOpen ? heading : row.title;
  const replaced = compareWithProtocol(visit, props.tables.governance, row)?.changed.map(({ was }) => was) ?? [];
  const { length } = isOpen
    ? [heading, rest, ...replaced, ...describeMeasureEffects(visit, row.measure)].join(' ')
    : title;
  return (
    <div class="in-room" id={`vote-${row.key}`}>
      <Stage {...props} />
      <div class={['moved', length > LONG && 'long', length > VERY_LONG && 'very-long'].filter(Boolean).join(' ')}>
        <h2>{title}</h2>
        {isOpen && <Wording {...props} prose={rest} />}
      </div>
      {length > VERY_LONG && <p>{visit.words.room.screen.readOn}</p>}
      {!isOpen && <Result {...props} />}
      {isOpen && (row.rule?.ofAllMembers || isForCouncil(row)) && <p>{describeMajorityOfAll(visit, row)}</p>}
      {isVotingOpen(row) && <Turnout {...props} isFollowed={readsCommunity(visit.viewer)} />}
    </div>
  );
}

function AgendaOnScreen({ visit, tables, meeting }: RoomProps) {
  const { agenda, unseen } = visit.words.sessions;
  return (
    <div class="in-room">
      <h2>{agenda}</h2>
      <ol>
        {listAgendaTitles(tables.sessions, tables.governance, visit.viewer, meeting.key).map((title) => (
          <li>{title ?? unseen}</li>
        ))}
      </ol>
    </div>
  );
}

interface ScreenProps extends RoomProps {
  /** The public URL of the meeting's page, which leads with the ballot. */
  readonly address: string;
  readonly alarm: VNode | undefined;
}

export function ScreenPage({ address, alarm, ...room }: ScreenProps) {
  const { visit, tables, meeting } = room;
  const { screen } = visit.words.room;
  const row = chooseLeadingVote(room);
  const isAhead = meeting.state === 'convened' || meeting.state === 'open';
  const invitation = isAhead ? screen.join : screen.over;
  const caption = row && isVotingOpen(row) ? screen.scan : invitation;
  return (
    <>
      <p class="lost-service" role="alert" hidden>
        {screen.lost}
      </p>
      <div class="room-screen" data-live={visit.isPast ? undefined : 'in-place'}>
        <div class="room-top">
          <h1>{meeting.title}</h1>
          {alarm}
        </div>
        {row ? <VoteOnScreen visit={visit} tables={tables} row={row} /> : <AgendaOnScreen {...room} />}
        <div class="way-in">
          <QrCode text={address} label={caption} isLasting />
          <p>
            <b>{caption}</b>
          </p>
          {isAhead && <p>{describeAttendance(room)}</p>}
          {isAhead && !readsCommunity(visit.viewer) && <p>{screen.signIn}</p>}
        </div>
      </div>
    </>
  );
}
