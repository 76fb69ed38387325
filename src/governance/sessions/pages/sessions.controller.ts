// Serves the list of sessions, each session's agenda and minutes, and their forms.
import { Controller } from '@nestjs/common';
import { admissionsOf, listRoleHolders } from '#community';
import {
  Acting,
  Command,
  ForLinkedPersons,
  Inquiries,
  LogReader,
  NOBODY,
  notFound,
  Post,
  PublicUrl,
  type Html,
  type SeeOther,
} from '#http';
import { contentHash } from '#kernel';
import { Proofs } from '#history/proofs/proofs.service.ts';
import type { Mark } from '#web/frame/core.tsx';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { shareableOriginOf } from '#community/people/pages/shareable-origin.ts';
import { loadKeyAndCheckpoint } from '#history/proofs/pages/key-and-checkpoint.tsx';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { findVisibleProposal, type GovernanceTables } from '../../protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '../../protocol-status/protocol-status.view.ts';
import { minutesInquiry, type MinutedProposal, type Minutes } from '../minutes.ts';
import { sessionKindsCallableBy, sessionActionsFor } from '../possible.ts';
import { upcomingSessions, pastSessions, type SessionRow, type SessionTables } from '../sessions.queries.ts';
import { noteKey, sessionsView } from '../sessions.view.ts';
import { CallOffSession, CheckIn, CheckOut, NoteItem, OpenSession, PutToVote } from '../session.commands.ts';
import { SHARE_SCRIPTS } from '../../proposals/pages/share.tsx';
import { loadAgendaItems } from './agenda.ts';
import { SessionsPage } from './list.page.tsx';
import { MinutesPage, type MinutesItem } from './minutes.page.tsx';
import { SessionPage } from './session.page.tsx';

/** When no session is planned, the page names stewards who can call one. This is the most it names. */
const MAX_STEWARDS_NAMED = 5;

@Controller('sessions')
export class SessionPages {
  constructor(
    private readonly forms: Forms,
    private readonly inquiries: Inquiries,
    private readonly log: LogReader,
    private readonly pages: Pages,
    private readonly post: Post,
    private readonly proofs: Proofs,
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
      ahead: query['after'] === undefined ? upcomingSessions(tables) : [],
      over: pastSessions(tables, query['after']),
      callers: say.list(stewards, 'disjunction'),
      canCall: community !== undefined && sessionKindsCallableBy(viewer, community.rules).length > 0,
    };
    return this.pages.show(visit, { title: visit.words.sessions.title, main: SessionsPage({ visit, listed }) });
  }

  @Page(':session')
  async session(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, community, now } = visit;
    const [sessions, governance] = [await visit.read(sessionsView), await visit.read(protocolStatusView)];
    const row = this.requireSession(visit, sessions);
    const { rules } = community ?? notFound('community', 'self');
    const admissions = viewer.person === undefined ? [] : admissionsOf(visit.people, viewer.person);
    const seen = {
      row,
      present: sessions.attendance.get(row.key)?.present ?? 0,
      items: await loadAgendaItems(visit, row, sessions, governance),
      address: this.publicUrlOf(visit, row.key),
      isPosted: this.post.means !== 'file',
      possible: sessionActionsFor({ sessions, governance, rules }, viewer, row, admissions, now),
    };
    return this.pages.show(visit, {
      title: row.title,
      scripts: SHARE_SCRIPTS,
      marks: this.timelineMarksOf(visit, row),
      main: SessionPage({ visit, seen }),
    });
  }

  /** Shows the session's page under the URL that emails link to. */
  @Page(':session/agenda')
  agenda(@Visiting() visit: Visit): Promise<Html> {
    return this.session(visit);
  }

  @Page(':session/minutes')
  async minutes(@Visiting() visit: Visit): Promise<Html> {
    const row = this.requireSession(visit, await visit.read(sessionsView));
    const found = await this.inquiries.answer(
      minutesInquiry,
      { session: row.key },
      { by: visit.viewer.person ?? NOBODY, asOf: visit.position },
    );
    const dealt = found
      ? groupMinutesByAgenda(visit, found, await visit.read(protocolStatusView))
      : { agenda: [], besides: [] };
    const seal = await loadKeyAndCheckpoint(this.proofs, visit, shareableOriginOf(visit.origin, this.site));
    const seen = { row, minutes: found, ...dealt, seal, address: this.publicUrlOf(visit, `${row.key}/minutes`) };
    return this.pages.show(visit, {
      title: `${visit.words.sessions.minutes.title}: ${row.title}`,
      marks: this.timelineMarksOf(visit, row),
      main: MinutesPage({ visit, seen }),
    });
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
  open(@Command(OpenSession) command: OpenSession, @Acting() acting: Acting): Promise<SeeOther> {
    return this.runAndReturnToSession(command, acting);
  }

  @Form(':session/notes', 'session')
  @ForLinkedPersons()
  async note(
    @Command(NoteItem) command: NoteItem,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const { session, note } = await visit.read(sessionsView);
    const item = session.get(command.session)?.agenda[command.item - 1];
    const saved = item && note.get(noteKey(command.session, item))?.note;
    return this.forms.edit(command, acting, `/sessions/${command.session}#item-${command.item}`, { visit, saved });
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

  private requireSession({ params: { session = '' } }: Visit, tables: SessionTables): SessionRow {
    return tables.session.get(session) ?? notFound('session', session);
  }

  private publicUrlOf({ origin }: Visit, of: string): string {
    return `${shareableOriginOf(origin, this.site)}/sessions/${of}`;
  }

  private timelineMarksOf(
    {
      words: {
        sessions: { marks },
      },
    }: Visit,
    { convenedAt, openedAt, closedAt }: SessionRow,
  ): Mark[] {
    const markIfKnown = (time: string | null, title: string): Mark[] =>
      time === null ? [] : [{ at: this.log.positionAt(Date.parse(time)), title, time }];
    return [
      ...markIfKnown(convenedAt, marks.called),
      ...markIfKnown(openedAt, marks.opened),
      ...markIfKnown(closedAt, marks.closed),
    ];
  }
}

/** Splits the minutes into the agenda's items and the decisions made outside the agenda. */
function groupMinutesByAgenda(
  { viewer, words: { sessions } }: Visit,
  { agenda, notes, handled }: Minutes,
  governance: GovernanceTables,
): { readonly agenda: readonly MinutesItem[]; readonly besides: readonly MinutedProposal[] } {
  const listed = agenda.map((item): MinutesItem => {
    const note = notes.find((one) => contentHash(one.item) === contentHash(item))?.note;
    const common = note === undefined ? {} : { note };
    if ('words' in item) return { ...common, title: item.words, entries: [] };
    const title = findVisibleProposal(governance, viewer, item.proposal)?.title;
    if (title === undefined) return { ...common, title: sessions.unseen, entries: [] };
    return {
      ...common,
      title,
      proposal: item.proposal,
      entries: handled.find(({ proposal }) => proposal === item.proposal)?.entries ?? [],
    };
  });
  return {
    agenda: listed,
    besides: handled.filter(({ proposal }) => !listed.some((one) => one.proposal === proposal)),
  };
}
