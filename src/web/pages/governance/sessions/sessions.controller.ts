// Serves the list of sessions, each session's page, and its forms.
import { Controller } from '@nestjs/common';
import { admissionsOf, listRoleHolders } from '#community';
import { Acting, Command, ForLinkedPersons, LogReader, notFound, PublicUrl, type Html, SeeOther } from '#http';
import { seesDecision } from '#kernel';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { shareableOriginOf } from '#web/pages/community/people/shareable-origin.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { RevokeDelegation } from '#governance/delegation/delegation.commands.ts';
import { proxyScope } from '#governance/delegation/delegation.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { chooseLeadingVote, renderAfterVoting, renderAlarmsAndVote, renderLeadOnly } from '../room/lead.tsx';
import { feedInRoom, isRoomLive, readRoomTables } from '../room/room.ts';
import { NoteItem } from '#governance/sessions/minutes/minutes.commands.ts';
import { sessionKindsCallableBy, sessionActionsFor } from '#governance/sessions/possible.ts';
import { upcomingSessions, pastSessions } from '#governance/sessions/sessions.queries.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import {
  CallOffSession,
  CheckIn,
  CheckOut,
  OnSession,
  OpenSession,
  PutToVote,
  AddAgendaItem,
  SendApology,
  WithdrawAgendaItem,
  WithdrawApology,
} from '#governance/sessions/session.commands.ts';
import { SHARE_SCRIPTS } from '../proposals/share.tsx';
import { loadAgendaItems } from './agenda.ts';
import { SessionsPage } from './list.page.tsx';
import { SessionPage } from './session.page.tsx';
import { requireSession, timelineMarksOf } from './subject.ts';

/** When no session is planned, the page names stewards who can call one. This is the most it names. */
const MAX_STEWARDS_NAMED = 5;

const toProxyRevocation = (session: string) => Object.assign(new RevokeDelegation(), { scope: proxyScope(session) });

@Controller('sessions')
export class SessionPages {
  constructor(
    private readonly forms: Forms,
    private readonly log: LogReader,
    private readonly pages: Pages,
    private readonly site: PublicUrl,
  ) {}

  @Page('')
  async list(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, people, community, query, say } = visit;
    const tables = await visit.read(sessionsView);
    const stewards = listRoleHolders(people, viewer, visit.open, {
      role: 'steward',
      limit: MAX_STEWARDS_NAMED,
    }).rows.flatMap(({ name }) => name ?? []);
    const listed = {
      ahead:
        query['after'] === undefined ? upcomingSessions(tables).filter(({ key }) => seesDecision(viewer, key)) : [],
      over: pastSessions(tables, viewer, query['after']),
      callers: say.list(stewards, 'disjunction'),
      canCall: community !== undefined && sessionKindsCallableBy(viewer, community.rules).length > 0,
    };
    return this.pages.show(visit, { title: visit.words.sessions.title, main: SessionsPage({ visit, listed }) });
  }

  @Page(':session')
  async session(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { viewer, community, now } = visit;
    const sessions = await visit.read(sessionsView);
    const governance = await visit.read(protocolStatusView);
    const row = requireSession(visit, sessions);
    if (row.enteredAt !== null) return new SeeOther(visit.to(`/sessions/${row.key}/minutes`));
    const { rules } = community ?? notFound('community', 'self');
    const admissions = viewer.person === undefined ? [] : admissionsOf(visit.people, viewer.person);
    const room = { visit, tables: await readRoomTables(visit), meeting: row };
    const leading = chooseLeadingVote(room, viewer.person);
    const short = (await renderLeadOnly(room, leading)) ?? (await renderAfterVoting(room, leading));
    if (short) return this.pages.show(visit, short);
    const seen = {
      row,
      room,
      leading,
      leadingSection: await renderAlarmsAndVote(room, leading),
      tables: sessions,
      governance,
      present: sessions.attendance.get(row.key)?.present ?? 0,
      items: await loadAgendaItems(visit, row, sessions, governance),
      address: `${shareableOriginOf(visit.origin, this.site)}/sessions/${row.key}`,
      isPosted: visit.sendsEmail,
      possible: sessionActionsFor({ sessions, governance, rules }, viewer, row, admissions, now),
    };
    return this.pages.show(visit, {
      title: row.title,
      scripts: [...SHARE_SCRIPTS, ...(rules.roomVotes || row.council ? ['time-left'] : [])],
      follows: isRoomLive(room, leading) ? feedInRoom(visit) : undefined,
      marks: timelineMarksOf(visit, row, this.log),
      main: SessionPage({ visit, seen }),
    });
  }

  /** Shows the session's page under the URL that emails link to. */
  @Page(':session/agenda')
  agenda(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.session(visit);
  }

  @Form(':session/presence', 'session')
  @ForLinkedPersons()
  checkIn(@Command(CheckIn) command: CheckIn, @Acting() acting: Acting): Promise<SeeOther> {
    return this.runAndReturnToSession(command, acting);
  }

  @Form(':session/departure', 'session')
  @ForLinkedPersons()
  checkOut(@Command(CheckOut) command: CheckOut, @Acting() acting: Acting): Promise<SeeOther> {
    return this.runAndReturnToSession(command, acting);
  }

  @Form(':session/opening', 'session')
  @ForLinkedPersons()
  async open(
    @Command(OpenSession) command: OpenSession,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { session } = command;
    // Councillors do not check in, so the list is what comes next.
    const next = (await visit.read(sessionsView)).session.get(session)?.council ? '/attendance' : '';
    return this.forms.carryOutWith(
      command,
      Object.assign(new CheckIn(), { session }),
      acting,
      `/sessions/${session}${next}`,
    );
  }

  @Form(':session/apology', 'session')
  @ForLinkedPersons()
  apologise(@Command(SendApology) command: SendApology, @Acting() acting: Acting): Promise<SeeOther> {
    return this.runAndReturnToSession(command, acting);
  }

  @Form(':session/apology/withdrawal', 'session')
  @ForLinkedPersons()
  withdrawApology(@Command(WithdrawApology) command: WithdrawApology, @Acting() acting: Acting): Promise<SeeOther> {
    const { session } = command;
    return this.forms.carryOutWith(command, toProxyRevocation(session), acting, `/sessions/${session}`);
  }

  @Form(':session/proxy/revocation', 'session')
  @ForLinkedPersons()
  revokeProxy(@Command(OnSession) { session }: OnSession, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(toProxyRevocation(session), acting, `/sessions/${session}`);
  }

  @Form(':session/notes', 'session')
  @ForLinkedPersons()
  async note(
    @Command(NoteItem) command: NoteItem,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const { session, itemId } = command;
    const items = (await visit.read(sessionsView)).text.get(session)?.text.items;
    const saved = items?.find(({ id }) => id === itemId)?.note?.text;
    return this.forms.edit(command, acting, `/sessions/${session}#item-${itemId}`, { visit, saved });
  }

  @Form(':session/items', 'session')
  @ForLinkedPersons()
  addItem(@Command(AddAgendaItem) command: AddAgendaItem, @Acting() acting: Acting): Promise<SeeOther> {
    return this.runAndReturnToSession(command, acting, '#agenda');
  }

  @Form(':session/items/withdrawal', 'session')
  @ForLinkedPersons()
  withdrawItem(@Command(WithdrawAgendaItem) command: WithdrawAgendaItem, @Acting() acting: Acting): Promise<SeeOther> {
    return this.runAndReturnToSession(command, acting, '#agenda');
  }

  @Form(':session/votes', 'session')
  @ForLinkedPersons()
  vote(@Command(PutToVote) command: PutToVote, @Acting() acting: Acting): Promise<SeeOther> {
    return this.runAndReturnToSession(command, acting);
  }

  @Form(':session/cancellation', 'session')
  @ForLinkedPersons()
  callOff(@Command(CallOffSession) command: CallOffSession, @Acting() acting: Acting): Promise<SeeOther> {
    return this.runAndReturnToSession(command, acting);
  }

  private runAndReturnToSession(command: { readonly session: string }, acting: Acting, where = ''): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/sessions/${command.session}${where}`);
  }
}
