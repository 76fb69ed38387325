// Routes for convening and running sessions, for attendance, and for agendas and minutes.
import { Controller, Delete, Get, Post, Put, Req } from '@nestjs/common';
import { IsIn } from 'class-validator';
import type { FastifyRequest } from 'fastify';
import { readCommunity, communityView, noticeLocaleOf } from '#community';
import {
  Acting,
  answer,
  Answers,
  CALENDAR,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  LogReader,
  notFound,
  Paging,
  PathId,
  Public,
  PublicUrl,
  Reading,
  Rejects,
  renderCalendar,
  text,
  createPositionTimeLookup,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { mapPage, toListOptions, readPageOfDecisions, toPageOptions } from '#runtime';
import { Doc, Optional } from '#validation';
import { toCalendarEntries } from '../calendar/deadline.words.ts';
import { withId } from './agenda.ts';
import { SessionDocuments } from './documents.service.ts';
import { MARKDOWN } from './paper/markdown.ts';
import { NoteItem } from './minutes/minutes.commands.ts';
import {
  CallOffSession,
  CheckIn,
  CheckOut,
  CloseSession,
  ConveneSession,
  MarkAbsent,
  MarkPresent,
  OpenSession,
  PutToVote,
  ReviseAgenda,
  AddAgendaItem,
  MoveSession,
  SendApology,
  StopRepeating,
  WithdrawAgendaItem,
  WithdrawApology,
} from './session.commands.ts';
import { deadlinesOfSession } from './session.deadlines.ts';
import { SESSION_KINDS, type SessionKind } from './session.events.ts';
import { sessionRow } from './session.schemas.ts';
import type { SessionTables } from './sessions.queries.ts';
import { SESSION_STATES, type SessionState } from './sessions.tables.ts';
import { sessionsView } from './sessions.view.ts';

class SessionFilter extends Paging {
  @Doc('Only sessions in this state.')
  @Optional()
  @IsIn(SESSION_STATES)
  readonly state?: SessionState;

  @Doc('Only sessions of this kind.')
  @Optional()
  @IsIn(SESSION_KINDS)
  readonly kind?: SessionKind;
}

/** A session's row, with the number of people present. */
function findSessionWithAttendance({ session, attendance }: SessionTables, id: string) {
  const row = session.get(id);
  return row && { ...row, agenda: row.agenda.map(withId), present: attendance.get(id)?.present ?? 0 };
}

@Controller('sessions')
export class SessionController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly documents: SessionDocuments,
    private readonly log: LogReader,
    private readonly site: PublicUrl,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Convene a council session',
    'A session is a meeting of the council. Stewards convene ordinary sessions. The charter says who may convene ' +
      'an emergency session, how often and with what notice. An emergency session can decide only the admitted ' +
      'proposals on its agenda, with the text they have now.',
  )
  @Creates()
  @Rejects(
    'CommunityNotInForce',
    'MayNotConvene',
    'NoticeTooShort',
    'InvalidSessionTime',
    'NoSuchProposal',
    'NoEmergencySessions',
    'EmergencyIsFixed',
    'EmergencyTooSoon',
    'NothingToDecide',
    'NoCouncil',
    'ForTheOtherBody',
    'WrongPhase',
    'NotForEmergency',
    'AwaitsRatification',
  )
  convene(@Command(ConveneSession) command: ConveneSession, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':session/agenda')
  @ForLinkedPersons()
  @Describes(
    'Revise the agenda of an ordinary session',
    'Replaces the whole agenda. Any steward can do this until the session closes. To reword an item, send its `id`. ' +
      'An item with a note or an agreement stays in the minutes even if it is left out.',
  )
  @Rejects(
    'NoSuchSession',
    'MayNotConvene',
    'AgendaIsCalled',
    'AwaitsShowOfHands',
    'AgendaUnchanged',
    'NoSuchProposal',
    'NoSuchItem',
  )
  revise(@Command(ReviseAgenda) command: ReviseAgenda, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':session/items')
  @ForLinkedPersons()
  @Describes('Add an item to the agenda', 'For any member, until an ordinary session ends.')
  @Rejects('MembersOnly', 'NoSuchSession', 'AgendaIsCalled', 'AlreadyOnAgenda', 'AgendaIsFull')
  addItem(@Command(AddAgendaItem) command: AddAgendaItem, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':session/items/withdrawal')
  @ForLinkedPersons()
  @Describes('Take your own item off the agenda', 'Until the session is opened.')
  @Rejects('NoSuchSession', 'NotYourItem')
  withdrawItem(@Command(WithdrawAgendaItem) command: WithdrawAgendaItem, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':session/move')
  @ForLinkedPersons()
  @Describes(
    'Change the time or place of a session',
    'For stewards, until an ordinary session begins. It keeps its id and agenda, and members are notified.',
  )
  @Rejects(
    'NoSuchSession',
    'MayNotConvene',
    'EmergencyIsFixed',
    'SessionHasBegun',
    'MoveWouldPostponeVote',
    'DoesNotRepeat',
    'NoticeTooShort',
    'InvalidSessionTime',
    'TimeAndPlaceUnchanged',
  )
  move(@Command(MoveSession) command: MoveSession, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':session/series')
  @ForLinkedPersons()
  @Describes('Stop repeating a session', 'For stewards. This session still takes place, but none follows it.')
  @Rejects('NoSuchSession', 'MayNotConvene', 'DoesNotRepeat')
  stopRepeating(@Command(StopRepeating) command: StopRepeating, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':session/cancellation')
  @ForLinkedPersons()
  @Describes(
    'Cancel a session before it opens',
    'Any steward can cancel an ordinary session. Only its convener can cancel an emergency session.',
  )
  @Rejects('NoSuchSession', 'MayNotConvene', 'NotTheConvener', 'SessionIsOpen')
  callOff(@Command(CallOffSession) command: CallOffSession, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':session/opening')
  @ForLinkedPersons()
  @Describes(
    'Open a session',
    'For anyone who may convene this kind of session, and the secretary of an ordinary one, once it is due to begin.',
  )
  @Rejects('NoSuchSession', 'MayNotConvene', 'SessionIsOpen', 'SessionNotBegun', 'EmergencyTooSoon')
  open(@Command(OpenSession) command: OpenSession, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':session/notes')
  @ForLinkedPersons()
  @Describes(
    'Record the outcome of an agenda item',
    'For its chairs and its secretary, from its opening until its minutes are approved. ' +
      'The note goes in the minutes, replacing any earlier note on the item.',
  )
  @Rejects('NoSuchSession', 'MayNotConvene', 'SessionNotOpen', 'MinutesAreApproved', 'NoSuchItem')
  note(@Command(NoteItem) command: NoteItem, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':session/close')
  @ForLinkedPersons()
  @Describes(
    'Close a session',
    'Any steward, or its secretary, can close an ordinary session. Only its convener can close an emergency session. ' +
      'Open votes continue until their deadline.',
  )
  @Rejects('NoSuchSession', 'MayNotConvene', 'NotTheConvener', 'SessionNotOpen', 'OnlyStewardClosesNow', 'WrongPhase')
  close(@Command(CloseSession) command: CloseSession, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':session/presence')
  @ForLinkedPersons()
  @Describes(
    'Check in at a session',
    'Members only. The roll of an emergency vote consists of those present when it opens.',
  )
  @Rejects('MembersOnly', 'NoSuchSession', 'SessionNotBegun', 'PresentAlready', 'CameTooOften')
  checkIn(@Command(CheckIn) command: CheckIn, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':session/presence')
  @ForLinkedPersons()
  @Describes('Check out of a session')
  @Rejects('NoSuchSession', 'NotPresent')
  checkOut(@Command(CheckOut) command: CheckOut, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':session/apology')
  @ForLinkedPersons()
  @Describes('Say that you cannot come to a session', 'The minutes list it, unless you come after all.')
  @Rejects('MembersOnly', 'NoSuchSession')
  apologise(@Command(SendApology) command: SendApology, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':session/apology')
  @ForLinkedPersons()
  @Describes('Take back your apology')
  @Rejects('MembersOnly', 'NoSuchSession')
  withdrawApology(@Command(WithdrawApology) command: WithdrawApology, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':session/attendance/:person')
  @ForLinkedPersons()
  @Describes(
    'Record a member as present',
    'For stewards, at a session that has begun. At an emergency session, this requires the charter’s rule ' +
      '`emergency.rollCall`, and gives the member a vote.',
  )
  @Rejects('StewardRequired', 'NoSuchSession', 'OwnCheckInOnly', 'SessionNotBegun', 'NoVoteHere', 'CameTooOften')
  markPresent(@Command(MarkPresent) command: MarkPresent, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':session/attendance/:person')
  @ForLinkedPersons()
  @Describes(
    'Remove somebody who was recorded as present by mistake',
    'For stewards. The minutes will not list them. At an emergency session, a member’s own check-in cannot be removed.',
  )
  @Rejects('StewardRequired', 'NoSuchSession', 'OwnCheckInOnly', 'CheckedInThemselves', 'SessionNotBegun')
  markAbsent(@Command(MarkAbsent) command: MarkAbsent, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':session/votes')
  @ForLinkedPersons()
  @Describes(
    'Put a proposal to a vote in an emergency session',
    'The vote opens at once for those present. If it passes, it takes effect immediately, but expires unless an ordinary vote ratifies it.',
  )
  @Rejects(
    'NoSuchProposal',
    'WrongPhase',
    'NoSuchSession',
    'NoEmergencySessions',
    'MayNotConvene',
    'SessionNotOpen',
    'NotOnAgenda',
    'VotedOnHere',
    'ForTheOtherBody',
    'NeedsRebase',
    'NotForEmergency',
    'AwaitsRatification',
    'SunsetTooEarly',
    'RegisterBeingEntered',
  )
  vote(@Command(PutToVote) command: PutToVote, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes('List council sessions', 'The most recently convened first.')
  @Answers('Session', sessionRow, 'page')
  async list(
    @Reading() at: Reading,
    @Listing(SessionFilter) { state, kind, ...paging }: SessionFilter,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(sessionsView, at);
    const where = { ...(state === undefined ? {} : { state }), ...(kind === undefined ? {} : { kind }) };
    const page = readPageOfDecisions(viewer, (later) =>
      tables.session.list({
        ...toPageOptions(toListOptions(paging), later),
        order: 'newest',
        ...(Object.keys(where).length > 0 ? { where } : {}),
      }),
    );
    return answer(
      position,
      mapPage(page, (row) => ({ ...row, present: tables.attendance.get(row.key)?.present ?? 0 })),
    );
  }

  @Get(':session')
  @Public()
  @Describes('Get a council session')
  @Answers('Session', sessionRow)
  async one(@PathId('session') session: string, @Reading() at: Reading) {
    const { position, tables } = await this.views.read(sessionsView, at);
    return answer(position, findSessionWithAttendance(tables, session) ?? notFound('session', session));
  }

  @Get(':session/agenda')
  @Public()
  @Describes('Get a session’s agenda as Markdown')
  @Answers(text(), 'one', { mediaType: 'text/markdown' })
  async agenda(@PathId('session') session: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, markdown } = await this.documents.agendaAsMarkdown(session, at, viewer);
    return answer(position, markdown, MARKDOWN);
  }

  @Get(':session/minutes')
  @Public()
  @Describes(
    'Get a session’s minutes as Markdown',
    'Attendance, business and results, each with its position in the log. Only members see names.',
  )
  @Answers(text(), 'one', { mediaType: 'text/markdown' })
  @Rejects('TooMuchContention', 'ShuttingDown')
  async minutes(
    @PathId('session') session: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
    @Req() request: FastifyRequest,
  ) {
    const { position, markdown } = await this.documents.minutesAsMarkdown(session, at, viewer, request);
    return answer(position, markdown, MARKDOWN);
  }

  @Get(':session/calendar')
  @Public()
  @Describes(
    'Get a session as a calendar entry',
    'An iCalendar event, marked CANCELLED if the session is cancelled. If it repeats, one more for each date in the next half year. ' +
      'Subscribe to `/calendar` for all sessions.',
  )
  @Answers(text(), 'one', { mediaType: 'text/calendar' })
  async calendar(@PathId('session') session: string, @Reading() at: Reading) {
    const { position, tables } = await this.views.read(sessionsView, at);
    const row = tables.session.get(session) ?? notFound('session', session);
    const community =
      readCommunity((await this.views.read(communityView, { asOf: position, waitFor: position })).tables) ??
      notFound('community', 'self');
    const entries = toCalendarEntries(deadlinesOfSession(row, community.timeZone), community, this.site.url);
    return answer(
      position,
      await renderCalendar({
        ...community,
        language: noticeLocaleOf(community.language),
        entries,
        timeOf: createPositionTimeLookup(this.log),
      }),
      CALENDAR,
    );
  }
}
