import { isForCouncil } from '#community';
import { after, instantOf, readsCommunity } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { UserText, UserTitle } from '#web/kit/written.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import type { Visit } from '#web/visit.ts';
import { CheckRecordsLink } from '../council-table/on-meeting.tsx';
import { listPresentAtTable } from '#governance/protocol-status/council.queries.ts';
import { MotionOffer, RoomStatus } from '../room/floor.tsx';
import { Proxies, ProxyOffer } from '../room/proxy.tsx';
import { isRoomLive, isSitting } from '../room/room.ts';
import { presenceKey } from '#governance/voting/presence.rows.ts';
import { textOf } from '#governance/sessions/minutes/minutes.queries.ts';
import { announcedEndOf } from '#governance/sessions/session.ts';
import type { SessionRow } from '#governance/sessions/sessions.queries.ts';
import { composeMeetingMessage, ShareSection } from '../proposals/share.tsx';
import type { AllowedSessionActions } from '#governance/sessions/possible.ts';
import { AgendaSection, type SessionPageData, type SessionProps as Props } from './agenda.page.tsx';
import { LastTime } from './minutes/approval.tsx';
import { NotReached } from './not-reached.page.tsx';
import { PaperFoot, PaperHead } from './paper.tsx';
import { describeSeries, WhatFollows } from './series.page.tsx';
import { publicIfSessionIs } from './subject.ts';

/** For example: `Under way since 18:04`. */
export function describeRunningSince({ words: { sessions }, say }: Visit, { openedAt, beginsAt }: SessionRow): string {
  const since = openedAt ?? beginsAt;
  return sessions.state.open({ since: say.daysFromNow(since) === 0 ? say.time(since) : say.dayAndTime(since) });
}

/** Says whether the session is under way, and how many people are present. */
function describeStateAndAttendance(
  visit: Visit,
  { row, tables, governance, present, room }: SessionPageData,
): string | undefined {
  const { say, now } = visit;
  const { sessions } = visit.words;
  const { key: session, state, beginsAt } = row;
  const shown = say.number(present);
  // The room's own line says how many are present.
  if (state === 'open' && (row.council || isSitting(room))) return `${describeRunningSince(visit, row)}.`;
  if (state === 'open')
    return `${describeRunningSince(visit, row)}. ${sessions.there({ count: present, formatted: shown })}`;
  if (state === 'closed') {
    const { closed, entered } = textOf(tables, session);
    const when = closed?.by === undefined ? undefined : visit.formatDayAndTime(instantOf(closed.time));
    const end = entered
      ? visit.words.minutes.enteredOn({ day: say.day(entered.time) })
      : sessions.state.closed({ when });
    const unlisted = new Set(
      listPresentAtTable(governance, session).filter(
        (one) => !tables.attendee.get(presenceKey(session, one))?.isListed,
      ),
    );
    const count = tables.attendee.count({ session, isListed: true }) + unlisted.size;
    return `${end}. ${sessions.wereThere({ count, formatted: say.number(count) })}`;
  }
  if (state === 'convened')
    return now < beginsAt
      ? undefined
      : `${sessions.state.waits} ${sessions.there({ count: present, formatted: shown })}`;
  return `${sessions.state[state]}.`;
}

const MAX_APOLOGIES_NAMED = 100;

const ownAttendance = ({ viewer }: Visit, { row, tables }: SessionPageData) =>
  tables.attendee.get(presenceKey(row.key, viewer.person ?? ''));

const hasApologised = (visit: Visit, seen: SessionPageData): boolean =>
  ownAttendance(visit, seen)?.apologisedFor === seen.row.beginsAt;

/** Who cannot come. Once the session is over, its minutes say so. */
function Apologies({ visit, seen }: Props) {
  const { row, tables, possible } = seen;
  const { apology } = visit.words.sessions;
  const where = { session: row.key, isListed: false, apologisedFor: row.beginsAt };
  const count = row.state === 'convened' || row.state === 'open' ? tables.attendee.count(where) : 0;
  if (count === 0) return null;
  const listed = count > MAX_APOLOGIES_NAMED ? [] : [...tables.attendee.scan(where)];
  return (
    <div class="no-print">
      <p>
        {apology.list({ count, names: visit.say.list(listed.flatMap(({ person }) => visit.nameOf(person) ?? [])) })}
      </p>
      {possible.apologise && !visit.isPast && hasApologised(visit, seen) && (
        <ActionButton action={`/sessions/${row.key}/apology/withdrawal`} variant="link">
          {apology.withdraw}
        </ActionButton>
      )}
    </div>
  );
}

/** Marks the parts of the page that update by themselves while the meeting votes, or is about to. */
const liveMarkOf = (visit: Visit, { room, leading }: SessionPageData) =>
  isRoomLive(room, leading) && !visit.isPast && !visit.refused ? 'in-place' : undefined;

/** Says that the session repeats, or else who called it. */
function describeOrigin(visit: Visit, row: SessionRow): string {
  const { sessions } = visit.words;
  // The series may have moved or stopped since, which only its latest session knows.
  if (row.series && row.followedBy !== null) return sessions.series.part;
  if (row.series) return describeSeries(visit, row.series);
  if (row.seriesEnded) return sessions.series.stopped;
  return sessions.calledBy({ name: visit.name(row.convenedBy), day: visit.say.day(row.convenedAt) });
}

/** Nothing can be changed from a page of the past. */
const offeredActions = ({ isPast }: Visit, { possible }: SessionPageData): Partial<AllowedSessionActions> =>
  isPast ? {} : possible;

function HeaderButtons({ visit, seen }: Props) {
  const { sessions, minutes } = visit.words;
  const { key, state } = seen.row;
  const { beginAfterwards, apologise, move } = offeredActions(visit, seen);
  const at = `/sessions/${key}`;
  return (
    <>
      <CheckRecordsLink {...seen.room} />
      {(state === 'open' || state === 'closed') && (
        <ButtonLink variant={state === 'closed' ? 'primary' : 'secondary'} href={visit.to(`${at}/minutes`)}>
          {sessions.minutes.read}
        </ButtonLink>
      )}
      {state === 'convened' && (
        <ButtonLink variant="secondary" href={`${at}/calendar`}>
          {sessions.calendar}
        </ButtonLink>
      )}
      {beginAfterwards && <ButtonLink href={`${at}/late-minutes`}>{minutes.afterwards.submit}</ButtonLink>}
      {apologise && !hasApologised(visit, seen) && (
        <ActionButton action={`${at}/apology`} variant="secondary">
          {sessions.apology.send}
        </ActionButton>
      )}
      <ProxyOffer {...seen.room} />
      {move && (
        <ButtonLink variant="secondary" href={`${at}/move`}>
          {sessions.move.form.title}
        </ButtonLink>
      )}
      <MoreMenu visit={visit} seen={seen} />
    </>
  );
}

function MoreMenu({ visit, seen }: Props) {
  const { sessions, minutes } = visit.words;
  const { revise, note, beginAfterwards, nameSecretary } = offeredActions(visit, seen);
  const at = `/sessions/${seen.row.key}`;
  return (
    <More visit={visit}>
      {revise && <a href={`${at}/agenda/revision`}>{sessions.revise}</a>}
      {(revise || note || beginAfterwards) && <a href={`${at}/title`}>{minutes.retitle.title}</a>}
      {nameSecretary && <a href={`${at}/secretary`}>{minutes.secretary.act}</a>}
      {revise && seen.row.series && <a href={`${at}/last`}>{sessions.series.stop.submit}</a>}
      <PrintButton text={sessions.print} />
    </More>
  );
}

function SessionHeader({ visit, seen }: Props) {
  const { say } = visit;
  const { sessions } = visit.words;
  const { row } = seen;
  const status = describeStateAndAttendance(visit, seen);
  const end = announcedEndOf(row);
  return (
    <>
      <Headline
        detail={`${isForCouncil(row) ? visit.words.council.meeting.name : sessions.kind[row.kind]} · ${describeOrigin(visit, row)}`}
        actions={<HeaderButtons visit={visit} seen={seen} />}
      >
        <b>
          <UserTitle>{row.title}</UserTitle>
        </b>
      </Headline>
      <p class="big">
        {say.full(row.beginsAt)}
        <br />
        {say.time(row.beginsAt)}
        {end !== undefined && ` – ${say.endOfPeriod(row.beginsAt, end)}`}
        <br />
        {row.place}
      </p>
      {row.state === 'convened' && row.movedAt !== null && (
        <p>
          <b>{sessions.move.done({ name: visit.capitalisedName(row.movedBy ?? ''), day: say.day(row.movedAt) })}</b>
        </p>
      )}
      <div data-live={liveMarkOf(visit, seen)}>
        {status !== undefined && (
          <p class={row.state === 'called-off' ? undefined : 'no-print'}>
            <b>{status}</b> {row.calledOffBecause}
          </p>
        )}
        <RoomStatus {...seen.room} />
      </div>
      {row.secretary !== null && readsCommunity(visit.viewer) && <p>{describeSecretary(visit, row, row.secretary)}</p>}
      {visit.viewer.decisionsArePublic && readsCommunity(visit.viewer) && (
        <p class="soft no-print">{sessions.readers[publicIfSessionIs(visit, row.key) ? 'anybody' : 'members']}</p>
      )}
      <Apologies visit={visit} seen={seen} />
      <div data-live={liveMarkOf(visit, seen)}>
        <Proxies {...seen.room} />
      </div>
      <WhatFollows visit={visit} tables={seen.tables} row={row} />
      {row.reasons !== null && <UserText>{row.reasons}</UserText>}
    </>
  );
}

/** The session's buttons that the reader can use now, such as checking in or opening the session. */
function SessionActions({ visit, seen }: Props) {
  const { row, possible } = seen;
  const { sessions } = visit.words;
  const at = `/sessions/${row.key}`;
  const { checkIn } = sessions;
  const mayLeave = possible.checkOut && !row.council;
  const isOnlyTicked = mayLeave && row.kind === 'ordinary' && !ownAttendance(visit, seen)?.hasCheckedIn;
  return (
    <>
      {(possible.checkIn || isOnlyTicked) && (
        <PostForm action={`${at}/presence`} class="yours">
          <h2>{checkIn.title}</h2>
          <p>{row.kind === 'emergency' ? checkIn.emergency : isOnlyTicked ? checkIn.ticked : checkIn.hint}</p>
          <div class="acts">
            <button class="btn">{checkIn.act}</button>
          </div>
        </PostForm>
      )}
      {possible.open && (
        <PostForm action={`${at}/opening`} class="yours">
          <p>{sessions.open.hint}</p>
          <div class="acts">
            <button class="btn">{sessions.open.act}</button>
          </div>
        </PostForm>
      )}
      {!row.council && <MotionOffer {...seen.room} />}
      {(possible.attendance || possible.note) && (
        <section class="no-print">
          {row.state !== 'closed' && <p>{sessions.attendance.why}</p>}
          <div class="acts">
            <ButtonLink variant="secondary" href={`${at}/attendance`}>
              {row.state === 'closed' ? visit.words.minutes.attendance.title : sessions.attendance.title}
            </ButtonLink>
          </div>
        </section>
      )}
      {mayLeave && (
        <section class="no-print">
          <PostForm action={`${at}/departure`}>
            {!isOnlyTicked && <p>{sessions.checkedIn}</p>}
            <div class="acts">
              <button class="btn line">{sessions.checkOut}</button>
            </div>
          </PostForm>
        </section>
      )}
    </>
  );
}

function CallOffForm({ visit, seen: { row } }: Props) {
  const { callOff } = visit.words.sessions;
  return (
    <section class="fold no-print">
      <details open={visit.refused?.typed.has('reason')}>
        <summary>{callOff.act}</summary>
        <PostForm action={`/sessions/${row.key}/cancellation`}>
          <Field
            visit={visit}
            name="reason"
            label={callOff.reason}
            hint={row.series ? `${callOff.hint} ${callOff.repeats}` : callOff.hint}
            publicWhen={publicIfSessionIs(visit, row.key)}
            rows={2}
            required
          />
          <div class="acts">
            <button class="btn line">{callOff.act}</button>
          </div>
        </PostForm>
      </details>
    </section>
  );
}

/** For this long after calling or moving a meeting, the steward's next step is to tell people. */
const JUST_CALLED = { minutes: 15 };

const hasJustCalled = ({ viewer, now }: Visit, row: SessionRow): boolean =>
  row.state === 'convened' &&
  (row.movedBy ?? row.convenedBy) === viewer.person &&
  now < after(row.movedAt ?? row.convenedAt, JUST_CALLED);

export function SessionPage({ visit, seen }: Props) {
  const { isPast } = visit;
  const { sessions } = visit.words;
  const { row, tables, possible, address } = seen;
  const isAhead = row.state === 'convened' || row.state === 'open';
  const hasActions =
    !isPast && (possible.checkIn || possible.checkOut || possible.open || possible.attendance || possible.note);
  const message = composeMeetingMessage(visit, row, address, seen.items);
  const sharesFirst = hasJustCalled(visit, row);
  return (
    <div class="paper">
      <PaperHead visit={visit} what={sessions.agenda} />
      <div data-live={liveMarkOf(visit, seen)}>{seen.leadingSection}</div>
      <SessionHeader visit={visit} seen={seen} />
      <ErrorSummary
        visit={visit}
        labels={{ note: sessions.note.label, words: sessions.item.label, reason: sessions.callOff.reason }}
      />
      {sharesFirst && <ShareSection visit={visit} message={message} isMain isOnlyNotice={!seen.isPosted} />}
      <div data-live={liveMarkOf(visit, seen)}>
        <div class={hasActions ? 'two asks' : 'lead'}>
          {hasActions && (
            <div class="aside">
              <SessionActions visit={visit} seen={seen} />
            </div>
          )}
          <div>
            {isAhead && row.kind === 'ordinary' && (
              <LastTime visit={visit} tables={tables} room={seen.room.tables} row={row} isPresent={possible.checkOut} />
            )}
            <AgendaSection visit={visit} seen={seen} />
            <NotReached visit={visit} {...seen} />
            {possible.close && !isPast && (
              <section class="no-print">
                <ButtonLink variant="secondary" href={`/sessions/${row.key}/close`}>
                  {sessions.close.act}
                </ButtonLink>
              </section>
            )}
          </div>
        </div>
      </div>
      {!sharesFirst && <ShareSection visit={visit} message={message} />}
      {possible.callOff && !isPast && <CallOffForm visit={visit} seen={seen} />}
      <PaperFoot visit={visit} address={address} />
    </div>
  );
}

/** Somebody who left before the meeting was over no longer has the duty. */
function describeSecretary(visit: Visit, { endsAt }: SessionRow, secretary: string): string {
  const { is, left } = visit.words.minutes.secretary;
  const leftAt = visit.people.member.get(secretary)?.endedAt;
  return leftAt && leftAt < endsAt
    ? left({ name: visit.capitalisedName(secretary) })
    : is({ name: visit.nameNotingIfLeft(secretary) });
}
