// Routes of sessions: their call, their course, who is there, and their papers.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import { IsIn } from 'class-validator';
import { communityShown, communityView, eachShown, languageOf, listing, localeOf, nameOf, type Viewer } from '../../community/index.ts';
import {
  Acting, Answers, answer, CALENDAR, calendarOf, Command, Commands, Describes, ForLinkedPersons, Inquiries, Listing, LogReader, NOBODY, notFound, Paging, PathId, Public, PublicUrl, Reading, Rejects, rowOf, Secrets, timeOfPosition,
  Viewing, Views,
} from '../../http/index.ts';
import { instantOf, timeInWords, msOf } from '../../kernel/index.ts';
import { Optional } from '../../validation/index.ts';
import { calendarEntries } from '../proposal/deadline.words.ts';
import { protocolStatus } from '../proposal/protocol-status.view.ts';
import { proposalFor } from '../proposal/queries.ts';
import { MARKDOWN } from './markdown.ts';
import { minutes } from './minutes.ts';
import { agendaPaper, minutesPaper, type Paper } from './record.ts';
import { CallOffSession, CheckIn, CheckOut, CloseSession, ConveneSession, NoteItem, OpenSession, PutToVote, ReviseAgenda } from './session.commands.ts';
import { beginningOf } from './session.deadlines.ts';
import { SESSION_KINDS, type AgendaItem, type SessionKind } from './session.events.ts';
import type { SessionTables } from './sessions.queries.ts';
import { SESSION_STATES, sessionsView, type SessionState } from './sessions.view.ts';

class SessionFilter extends Paging {
  @Optional()
  @IsIn(SESSION_STATES)
  readonly state?: SessionState;

  @Optional()
  @IsIn(SESSION_KINDS)
  readonly kind?: SessionKind;
}

const text = { type: 'string' };
const item = {
  oneOf: [
    { type: 'object', properties: { proposal: { ...text, format: 'uuid' }, textRevision: { type: 'integer', minimum: 1, description: 'Number of the text that it had when the session was convened.' } }, required: ['proposal', 'textRevision'] },
    { type: 'object', properties: { words: text }, required: ['words'] },
  ],
};
const sessionRow = rowOf(
  sessionsView.tables.session,
  {
    key: { format: 'uuid', description: 'SessionId.' },
    state: { enum: SESSION_STATES },
    kind: { enum: SESSION_KINDS },
    endsAt: { description: 'When it is over, if nobody closes it before.' },
    agenda: { type: 'array', items: item },
  },
  { present: { type: 'integer', minimum: 0, description: 'How many are there, or were at its end.' } },
);

/** A session with how many are there. */
function withPresent({ session, attendance }: SessionTables, id: string) {
  const row = session.get(id);
  return row && { ...row, present: attendance.get(id)?.present ?? 0 };
}

@Controller('sessions')
export class SessionController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly inquiries: Inquiries,
    private readonly secrets: Secrets,
    private readonly log: LogReader,
    private readonly site: PublicUrl,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Convene a session',
    'By a steward. An emergency session is convened by whom the charter says, with its notice and not too often, for proposals that were admitted: it decides those, as they are now, and nothing else.',
  )
  @Rejects(
    'CommunityNotInForce', 'MayNotConvene', 'NoticeTooShort', 'InvalidSessionTime', 'NoSuchProposal', 'NoEmergencySessions', 'EmergencyTooSoon', 'NothingToDecide', 'WrongPhase', 'NotForEmergency',
    'AwaitsRatification',
  )
  convene(@Command(ConveneSession) command: ConveneSession, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':session/agenda')
  @ForLinkedPersons()
  @Describes('Revise the agenda of an ordinary session', 'Given whole; until it is closed, by who may convene such a one.')
  @Rejects('NoSuchSession', 'MayNotConvene', 'AgendaIsCalled', 'AgendaUnchanged', 'NoSuchProposal')
  revise(@Command(ReviseAgenda) command: ReviseAgenda, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':session/cancellation')
  @ForLinkedPersons()
  @Describes('Call a session off, before it is opened', 'By who may convene such a one; in an emergency by who has convened it.')
  @Rejects('NoSuchSession', 'MayNotConvene', 'NotTheConvener', 'SessionIsOpen')
  callOff(@Command(CallOffSession) command: CallOffSession, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':session/opening')
  @ForLinkedPersons()
  @Describes('Open a session', 'By who may convene such a one, from the time on for which it was convened.')
  @Rejects('NoSuchSession', 'MayNotConvene', 'SessionIsOpen', 'SessionNotBegun', 'EmergencyTooSoon')
  open(@Command(OpenSession) command: OpenSession, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':session/notes')
  @ForLinkedPersons()
  @Describes('Note what came of an item of the agenda', 'While the session is open, by who may convene such a one. It is in the minutes; another note on the same item takes its place.')
  @Rejects('NoSuchSession', 'MayNotConvene', 'SessionNotOpen', 'NoSuchItem')
  note(@Command(NoteItem) command: NoteItem, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':session/close')
  @ForLinkedPersons()
  @Describes('Close a session', 'By who may convene such a one; in an emergency by who has convened it. Votes that it has opened go on to their end.')
  @Rejects('NoSuchSession', 'MayNotConvene', 'NotTheConvener', 'SessionNotOpen', 'WrongPhase')
  close(@Command(CloseSession) command: CloseSession, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':session/presence')
  @ForLinkedPersons()
  @Describes('Check in at a session', 'By members. Those who are there when an emergency vote opens are its roll.')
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

  @Post(':session/votes')
  @ForLinkedPersons()
  @Describes(
    'Put a proposal to the vote of those present, in an emergency session',
    'Open at once, for as long as the charter says. What passes is enacted at once, and ends after a time unless an ordinary vote ratifies it.',
  )
  @Rejects(
    'NoSuchProposal', 'WrongPhase', 'NoSuchSession', 'NoEmergencySessions', 'MayNotConvene', 'SessionNotOpen', 'NotOnAgenda', 'VotedOnHere', 'NeedsRebase', 'NotForEmergency', 'AwaitsRatification', 'SunsetTooEarly', 'RegisterBeingEntered',
  )
  vote(@Command(PutToVote) command: PutToVote, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes('Sessions of the council, newest call first')
  @Answers(sessionRow, 'page')
  async list(@Reading() at: Reading, @Listing(SessionFilter) { state, kind, ...paging }: SessionFilter) {
    const { position, tables } = await this.views.read(sessionsView, at);
    const where = { ...(state === undefined ? {} : { state }), ...(kind === undefined ? {} : { kind }) };
    const page = tables.session.list({ ...listing(paging), order: 'newest', ...(Object.keys(where).length > 0 ? { where } : {}) });
    return answer(position, eachShown(page, (row) => ({ ...row, present: tables.attendance.get(row.key)?.present ?? 0 })));
  }

  @Get(':session')
  @Public()
  @Describes('One session')
  @Answers(sessionRow)
  async one(@PathId('session') session: string, @Reading() at: Reading) {
    const { position, tables } = await this.views.read(sessionsView, at);
    return answer(position, withPresent(tables, session) ?? notFound('session', session));
  }

  @Get(':session/agenda')
  @Public()
  @Describes('A session’s agenda, as Markdown')
  @Answers(text, 'one', { mediaType: 'text/markdown' })
  async agenda(@PathId('session') session: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, row, paper } = await this.paperOf(session, at, viewer);
    const [convened, begins, ends] = [row.convenedAt, row.beginsAt, row.endsAt].map(msOf) as [number, number, number];
    return answer(position, agendaPaper(paper, { convened, begins, ends, convenedBy: row.convenedBy }), MARKDOWN);
  }

  @Get(':session/minutes')
  @Public()
  @Describes('A session’s minutes, as Markdown', 'Made from the log, each entry with its position: who was there (names for members), what was handled, and with what result; also as of any past moment.')
  @Answers(text, 'one', { mediaType: 'text/markdown' })
  @Rejects('TooMuchContention', 'ShuttingDown')
  async minutes(@PathId('session') session: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, paper } = await this.paperOf(session, at, viewer);
    const found = (await this.inquiries.answer(minutes, { session }, { by: viewer.person ?? NOBODY, asOf: position })) ?? notFound('minutes', session);
    return answer(position, minutesPaper(paper, found), MARKDOWN);
  }

  @Get(':session/calendar')
  @Public()
  @Describes('A session as an entry for a calendar', 'iCalendar, with one event, which is CANCELLED once the session is called off. `/calendar` has all of them, to subscribe to.')
  @Answers(text, 'one', { mediaType: 'text/calendar' })
  async calendar(@PathId('session') session: string, @Reading() at: Reading) {
    const { position, tables } = await this.views.read(sessionsView, at);
    const row = tables.session.get(session) ?? notFound('session', session);
    const community = communityShown((await this.views.read(communityView, { asOf: position, waitFor: position })).tables) ?? notFound('community', 'self');
    const entries = calendarEntries(beginningOf(row), community, this.site.url);
    return answer(position, calendarOf({ ...community, language: localeOf(community.language), entries, timeOf: timeOfPosition(this.log) }), CALENDAR);
  }

  /** What a session's papers have in common, for who reads them, all as of one position. */
  private async paperOf(session: string, at: Reading, viewer: Viewer) {
    const { position, tables } = await this.views.read(sessionsView, at);
    const row = tables.session.get(session) ?? notFound('session', session);
    const same = { asOf: position, waitFor: position };
    const [community, governance] = await Promise.all([this.views.read(communityView, same), this.views.read(protocolStatus, same)]);
    const { name, timeZone, language } = communityShown(community.tables) ?? notFound('community', 'self');
    const paper: Paper = {
      language: languageOf(language),
      community: name, kind: row.kind, title: row.title, place: row.place, reasons: row.reasons, agenda: row.agenda as readonly AgendaItem[],
      titleOf: (proposal) => proposalFor(governance.tables, viewer, proposal)?.title,
      nameOf: (person) => nameOf(community.tables, person, viewer, (sealed) => this.secrets.open(sealed)) ?? undefined,
      when: (time) => timeInWords(instantOf(time), timeZone, localeOf(language)),
    };
    return { position, row, paper };
  }
}
