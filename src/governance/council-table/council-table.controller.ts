// Routes for votes at the council's table, and for the list of all the council's votes.
import { Controller, Get, Post } from '@nestjs/common';
import { IntersectionType } from '@nestjs/mapped-types';
import { assertMembersOnly, communityView, OUTCOMES, readCommunity } from '#community';
import {
  Command,
  Reading,
  Acting,
  Answers,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  Paging,
  PathId,
  PeriodQuery,
  Rejects,
  Viewing,
  Views,
  answer,
  listOf,
  notFound,
  objectOf,
  parsePeriod,
  rowOf,
  LogReader,
  momentOf,
  ServiceClock,
  timeDependentAnswer,
} from '#http';
import { ALL_TIME, type Viewer } from '#kernel';
import { mapPage, toListOptions } from '#runtime';
import { DocsFrom } from '#validation';
import { BEYOND_THE_COUNCIL } from '../proposal-state/council.ts';
import { RECORD_STANDINGS } from '../proposal-state/record-standing.ts';
import { TABLE_MARKS, TABLE_VOTE_STATES, type CouncillorVote } from '../proposal-state/table-vote.ts';
import { COUNCILLOR_VOTES, findLatestTableVote, type CouncillorLine } from '../protocol-status/council.queries.ts';
import { sliceVotes } from '../protocol-status/decided.queries.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { findVotesDecidedIn } from '../protocol-status/votes.queries.ts';
import { readRecordStanding } from '../sessions/records/standing.ts';
import { sessionsView } from '../sessions/sessions.view.ts';
import {
  ConfirmCouncilVote,
  DisownCouncilVote,
  RecordCouncilVote,
  TakeBackCouncilVote,
} from './council-table.commands.ts';
import { toCouncilVote, type CouncilVote } from './council-votes.queries.ts';

const councillorIds = (description: string) => listOf({ type: 'string', format: 'uuid' }, description);
const person = { type: 'string', format: 'uuid', description: 'The councillor’s id.' };

const tableVoteRow = rowOf(
  protocolStatusView.tables.tableVote,
  {
    key: '`<ProposalId>.<round>`.',
    proposal: 'The proposal’s id.',
    round: 'The round of voting that the record is for.',
    record: 'The record’s id, which you send to confirm it, disown it or take it back.',
    session: 'Id of the session that took the vote.',
    item: 'Id of the agenda item that it was taken under, if one was given.',
    heldAt: 'When that session began.',
    textRevision: 'The revision of the text that was voted on. A record that still waits lapses if that changes.',
    state: {
      enum: TABLE_VOTE_STATES,
      description: 'What councillors have done with it. `standing` also knows of lapses and annulments.',
    },
    recordedBy: 'Id of the steward or secretary who recorded it.',
    votes: listOf(
      objectOf<CouncillorVote>({
        person,
        vote: { type: 'string', enum: TABLE_MARKS, description: 'How they are recorded.' },
      }),
      'One for each councillor.',
    ),
    inOffice: councillorIds('The councillors who were in office when it was made.'),
    witnesses: councillorIds('The councillors who have confirmed their own marks.'),
    restsOnTwo: 'Whether it was counted before 2.0, when any two who took part could vouch for all.',
    disownedBy: councillorIds('The councillors who said that it is wrong about them.'),
  },
  {
    standing: {
      type: 'string',
      enum: RECORD_STANDINGS,
      description:
        'How it stands now. Only `carried` and `rejected` have decided anything. `set-aside`: a veto or a change of the council undid its result.',
    },
  },
);

const councilVoteSchema = objectOf<CouncilVote>({
  key: { type: 'string', description: '`<ProposalId>.<round>`.' },
  proposal: { type: 'string', format: 'uuid', description: 'The proposal’s id.' },
  round: { type: 'integer', description: 'The round of voting, from 1.' },
  title: { type: 'string', description: 'The title that was voted on.' },
  decidedAt: {
    type: 'string',
    format: 'date-time',
    description: 'When the vote was counted. For one at a table, when its session began.',
  },
  outcome: { type: 'string', enum: OUTCOMES, description: '`passed`, or why the proposal failed.' },
  stands: {
    type: 'boolean',
    description: 'False if the proposal went back to discussion after this vote, or was annulled.',
  },
  votes: listOf(
    objectOf<CouncillorLine>({
      person,
      vote: { type: 'string', enum: COUNCILLOR_VOTES, description: 'How they voted, or why they did not.' },
      isDisowned: { type: 'boolean', description: 'Whether they said that the record is wrong about them.' },
    }),
    'One for each councillor on the roll.',
  ),
  session: { type: ['string', 'null'], description: 'Id of the session, if the vote was taken at its table.' },
  witnesses: councillorIds('The councillors who vouched for a vote at a table.'),
});

@DocsFrom(Paging, PeriodQuery)
class CouncilVoteFilter extends IntersectionType(Paging, PeriodQuery) {}

const OF_A_RECORD = ['NoSuchProposal', 'VotesInOwnName', 'RecordChanged', 'WrongPhase', 'RecordIsFinal'] as const;

const OF_THE_VOTE = [
  'CommunityNotInForce',
  'NoCouncil',
  'MinutesAreApproved',
  'MeetingTooLongAgo',
  'NoPowersThen',
  ...BEYOND_THE_COUNCIL,
  'NeedsRebase',
  'ResolutionNotInForce',
  'CannotBeRequired',
  'SunsetTooEarly',
  'RegisterBeingEntered',
] as const;

@Controller()
export class CouncilTableController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Post('proposals/:proposal/council-vote')
  @ForLinkedPersons()
  @Describes(
    'Record a vote that the council took at a table',
    'For stewards and the session’s secretary, within 30 days of a council’s session, until its minutes are approved. ' +
      'If the council has changed, those marked yes must be a majority of today’s, and at least two. ' +
      'The response’s `id` is the record’s. It replaces a record that still waits. If you took part, it confirms your own mark.',
  )
  @Creates()
  @Rejects(
    ...OF_THE_VOTE,
    'NoSuchProposal',
    'WrongPhase',
    'TextChanged',
    'NoSuchSession',
    'NoSuchItem',
    'SessionNotOpen',
    'ForTheOtherBody',
    'MayNotRecordVote',
    'CouncilTooSmall',
    'CouncilHasChanged',
    'NotEveryCouncillor',
    'TooFewTookPart',
  )
  record(@Command(RecordCouncilVote) command: RecordCouncilVote, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('proposals/:proposal/council-vote/confirmation')
  @ForLinkedPersons()
  @Describes(
    'Confirm your own mark in the record of a council’s vote',
    'For any councillor on it who is still a member. The vote is counted once the confirmed marks alone decide it: ' +
      'for a pass, once a majority has confirmed its Yes.',
  )
  @Rejects(...OF_A_RECORD, ...OF_THE_VOTE, 'MembersOnly', 'NotAtTheTable', 'RecordAnsweredAlready')
  confirm(@Command(ConfirmCouncilVote) command: ConfirmCouncilVote, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('proposals/:proposal/council-vote/disowning')
  @ForLinkedPersons()
  @Describes(
    'Say that the record is wrong about your vote',
    'For any councillor on it, until its wait is over. Before the count, it strikes your own yes. After it, it is only a note.',
  )
  @Rejects(...OF_A_RECORD, 'NotAtTheTable', 'RecordAnsweredAlready')
  disown(@Command(DisownCouncilVote) command: DisownCouncilVote, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('proposals/:proposal/council-vote/withdrawal')
  @ForLinkedPersons()
  @Describes(
    'Take back the record of a council’s vote',
    'For whoever recorded it, until it is counted. It can then be recorded again.',
  )
  @Rejects(...OF_A_RECORD, 'NotTheRecorder')
  takeBack(@Command(TakeBackCouncilVote) command: TakeBackCouncilVote, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('proposals/:proposal/council-vote')
  @ForLinkedPersons()
  @Describes('Get the latest record of a council’s vote on a proposal', 'For members.')
  @Answers('CouncilVoteRecord', tableVoteRow)
  @Rejects('MembersOnly')
  async latest(@PathId('proposal') proposal: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const row = tables.proposal.get(proposal) ?? notFound('proposal', proposal);
    const table = findLatestTableVote(tables, row) ?? notFound('council vote', proposal);
    const same = { asOf: position, waitFor: position };
    const { tables: sessions } = await this.views.read(sessionsView, same);
    const { tables: community } = await this.views.read(communityView, same);
    const standing = readRecordStanding(
      { governance: tables, sessions, community },
      table,
      momentOf(at, this.log, this.clock),
    );
    return timeDependentAnswer(position, { ...table, standing });
  }

  @Get('council/votes')
  @ForLinkedPersons()
  @Describes('List the council’s votes, with how each councillor voted', 'For members. The newest first.')
  @Answers('CouncilVote', councilVoteSchema, 'page')
  @Rejects('MembersOnly', 'InvalidDay', 'PeriodEndsBeforeStart')
  async list(@Reading() at: Reading, @Listing(CouncilVoteFilter) filter: CouncilVoteFilter, @Viewing() viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const { tables: people } = await this.views.read(communityView, { asOf: position, waitFor: position });
    const timeZone = readCommunity(people)?.timeZone ?? 'UTC';
    const { from, to, ...page } = toListOptions(filter);
    const votes = findVotesDecidedIn(tables, parsePeriod({ from, to }, timeZone) ?? ALL_TIME, timeZone, 'council');
    const rows = mapPage(sliceVotes(votes.toReversed(), page), (vote) => toCouncilVote(tables, vote, people));
    return answer(position, rows);
  }
}
