// Serves the page on which a steward records who is present.
import { Controller } from '@nestjs/common';
import { IsObject, IsUUID, isUUID, ValidateBy } from 'class-validator';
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
import { derivedId } from '#kernel';
import { Optional } from '#validation';
import { searchMembers } from '#web/kit/members.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { readOwnCheckIn } from '../../voting/presence.ts';
import { MarkAbsent, MarkPresent } from '../session.commands.ts';
import { protocolStatusView } from '../../protocol-status/protocol-status.view.ts';
import { sessionActionsFor } from '../possible.ts';
import { sessionsView } from '../sessions.view.ts';
import { attendeesAt } from '../../voting/presence.rows.ts';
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
}

function toAttendanceCommands({ session, present = {}, before = {} }: FilledAttendance): (MarkPresent | MarkAbsent)[] {
  const tickedOnlyIn = (these: Ticked, others: Ticked): string[] =>
    Object.keys(these).filter((id) => these[id] && !others[id]);
  return [
    ...tickedOnlyIn(present, before).map((person) => Object.assign(new MarkPresent(), { session, person })),
    ...tickedOnlyIn(before, present).map((person) => Object.assign(new MarkAbsent(), { session, person })),
  ];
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
    const [sessions, governance] = [await visit.read(sessionsView), await visit.read(protocolStatusView)];
    const row = requireSession(visit, sessions);
    const { rules } = community ?? notFound('community', 'self');
    const isPossible =
      !visit.isPast && sessionActionsFor({ sessions, governance, rules }, viewer, row, [], now).attendance;
    const members = isPossible ? await searchMembers(visit, query['search']) : [];
    const present = attendeesAt(governance, row.key, visit.position);
    const isFixed = (person: string): boolean =>
      row.kind === 'emergency' && present.has(person) && readOwnCheckIn(this.log, row.key, person, visit.position);
    const seen = { row, isPossible, present, members: members.map((one) => ({ ...one, isFixed: isFixed(one.id) })) };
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
    for (const change of toAttendanceCommands(filled))
      done = await this.commands.run(change, { ...acting, commandId: derivedId(acting.commandId, change.person) });
    if (done) await this.visits.waitForViews(done);
    return new SeeOther(`/sessions/${filled.session}`);
  }
}
