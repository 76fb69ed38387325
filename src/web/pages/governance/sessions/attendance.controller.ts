// Serves the page on which a steward records who is present. For the secretary, and once the session is over, it
// corrects only the list in the minutes.
import { Controller } from '@nestjs/common';
import { IsBoolean, IsObject, IsUUID, isUUID, ValidateBy } from 'class-validator';
import {
  Acting,
  Command,
  Commands,
  ForLinkedPersons,
  LogReader,
  notFound,
  SeeOther,
  type Acknowledgement,
  type Html,
} from '#http';
import { derivedId, Rejection } from '#kernel';
import { Optional } from '#validation';
import { findPeople, searchMembers } from '#web/kit/members.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { listCouncilToTick } from '../council-table/attendance.ts';
import { readOwnCheckIn } from '#governance/voting/presence.ts';
import { wasMemberAt } from '#governance/sessions/minutes/attendee.ts';
import { textOf } from '#governance/sessions/minutes/minutes.queries.ts';
import { CorrectAttendance } from '#governance/sessions/minutes/minutes.commands.ts';
import { MarkAbsent, MarkPresent } from '#governance/sessions/session.commands.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { sessionActionsFor } from '#governance/sessions/possible.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import { attendeesAt } from '#governance/voting/presence.rows.ts';
import { AttendancePage } from './attendance.page.tsx';
import { requireSession } from './subject.ts';

type Ticked = Readonly<Record<string, boolean>>;

const IsKeyedByPersonId = () =>
  ValidateBy({
    name: 'isUuid',
    validator: { validate: (ticked: object | null) => Object.keys(ticked ?? {}).every((id) => isUUID(id)) },
  });

class FilledAttendance {
  @IsUUID()
  readonly session!: string;

  @Optional()
  @IsObject()
  @IsKeyedByPersonId()
  readonly present?: Ticked;

  /**
   * The people who were ticked when the page was shown. Only changes are applied, so anybody who has checked in since
   * then stays present.
   */
  @Optional()
  @IsObject()
  @IsKeyedByPersonId()
  readonly before?: Ticked;

  @Optional()
  @IsBoolean()
  readonly inMinutes?: boolean;
}

function toAttendanceCommands({ session, present = {}, before = {}, inMinutes }: FilledAttendance) {
  return Object.keys({ ...present, ...before })
    .filter((person) => Boolean(present[person]) !== Boolean(before[person]))
    .map((person) =>
      inMinutes
        ? Object.assign(new CorrectAttendance(), { session, person, present: Boolean(present[person]) })
        : Object.assign(present[person] ? new MarkPresent() : new MarkAbsent(), { session, person }),
    );
}

/** Somebody who has just checked in must not stop the ticks that follow. */
function ignoreNothingToDo(error: unknown): undefined {
  if (!(error instanceof Rejection && error.name === 'NothingToDo')) throw error;
}

@Controller('sessions/:session/attendance')
export class AttendancePages {
  constructor(
    private readonly commands: Commands,
    private readonly log: LogReader,
    private readonly pages: Pages,
    private readonly visits: Visits,
  ) {}

  @Page('')
  async show(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { viewer, community, query, now } = visit;
    if (viewer.person === undefined) return new SeeOther(visit.signInPath);
    const sessions = await visit.read(sessionsView);
    const governance = await visit.read(protocolStatusView);
    const row = requireSession(visit, sessions);
    const { rules } = community ?? notFound('community', 'self');
    const { attendance, note } = sessionActionsFor({ sessions, governance, rules }, viewer, row, [], now);
    const isPossible = !visit.isPast && (attendance || note);
    const inMinutes = !attendance;
    const present = inMinutes
      ? new Set([...sessions.attendee.scan({ session: row.key, isListed: true })].map(({ person }) => person))
      : attendeesAt(governance, row.key, visit.position);
    const findMembers = () =>
      inMinutes
        ? findPeople(visit, query['search'], ({ admissions }) => wasMemberAt(textOf(sessions, row.key), admissions))
        : searchMembers(visit, query['search']);
    const isFixed = (person: string): boolean =>
      !inMinutes &&
      row.kind === 'emergency' &&
      present.has(person) &&
      readOwnCheckIn(this.log, row.key, person, visit.position);
    const council =
      row.council && !query['search'] ? await listCouncilToTick(visit, { sessions, governance }, row) : [];
    const others = (isPossible ? await findMembers() : []).filter(({ id }) => !council.some((one) => one.id === id));
    const members = [...council, ...others].map((one) => ({ ...one, isFixed: isFixed(one.id) }));
    const seen = { row, isPossible, inMinutes, present, members };
    return this.pages.show(visit, {
      title: visit.words.sessions.attendance.title,
      alone: true,
      main: AttendancePage({ visit, seen }),
    });
  }

  @Form('', 'show')
  @ForLinkedPersons()
  async save(@Command(FilledAttendance) filled: FilledAttendance, @Acting() acting: Acting): Promise<SeeOther> {
    let done: Acknowledgement | undefined;
    for (const change of toAttendanceCommands(filled)) {
      const commandId = derivedId(acting.commandId, change.person);
      done = (await this.commands.run(change, { ...acting, commandId }).catch(ignoreNothingToDo)) ?? done;
    }
    if (done) await this.visits.waitForViews(done);
    return new SeeOther(`/sessions/${filled.session}`);
  }
}
