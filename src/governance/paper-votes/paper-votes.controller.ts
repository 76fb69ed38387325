// Routes for paper votes: polling stations, the voters marked there, and the papers counted. Also entered ballots.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import type { Viewer } from '#kernel';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  count,
  Describes,
  ForLinkedPersons,
  Listing,
  notFound,
  objectOf,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  rowOf,
  Viewing,
  Views,
} from '#http';
import { toListOptions } from '#runtime';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { currentVoteKey, findVisibleProposal, type ProposalRow } from '../protocol-status/protocol-status.queries.ts';
import {
  CloseCanvass,
  CorrectBatch,
  EnterBallot,
  EnterBatch,
  MarkVoter,
  OpenStation,
  StrikeMark,
} from './paper-votes.commands.ts';
import type { PaperCount } from './paper-votes.events.ts';
import { pollingView, type CorrectionShown } from './paper-votes.view.ts';

const officers = {
  type: 'array',
  items: { type: 'string', format: 'uuid' },
  description: 'The polling officers’ ids.',
};
const stationRow = rowOf(pollingView.tables.station, {
  officers,
  papers: count('The number of papers that two officers have agreed on, including invalid ones.'),
  drawn: count('How many papers were removed at random, unread, because there were more papers than marked voters.'),
  name: 'The polling station’s name.',
  key: '`<vote>/<station>`.',
});
const batchRow = rowOf(pollingView.tables.batch, {
  officers,
  counted: {
    type: 'array',
    items: objectOf<PaperCount>({
      choice: { type: 'string', description: 'The choice, written as for an online ballot in this vote.' },
      papers: { type: 'integer', minimum: 1, description: 'The number of papers with this choice.' },
    }),
    description: 'The count for each choice; null in a secret vote.',
  },
  papers: count('The number of papers that two officers have agreed on, including invalid ones.'),
  invalid: count('The number of invalid papers.'),
  drawn: count('How many papers were removed at random, unread, because there were more papers than marked voters.'),
  scan:
    'SHA-256 of the scanned papers, already filed as evidence. ' +
    'In a secret vote the officers keep the file instead, since all members can read evidence.',
  corrections: {
    type: 'array',
    items: objectOf<CorrectionShown>({
      officers,
      reasons: {
        type: ['array', 'null'],
        items: { type: 'string' },
        description: 'Each officer’s reason, in the order of `officers`; null in a secret vote.',
      },
      at: { type: 'string', format: 'date-time', description: 'When the correction was made.' },
    }),
    description: 'Corrections to the batch. The figures shown come from the latest.',
  },
  key: 'A unique key made of the vote, station and batch.',
});
const markRow = rowOf(protocolStatusView.tables.onPaper, {
  voter: { format: 'uuid' },
  assisted: 'Whether someone chosen by the voter helped fill in the ballot paper.',
  markedAt: 'When the voter was marked as having voted.',
  key: '`<vote>/<voter>`.',
});

@Controller('proposals/:proposal')
export class PollingController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Put('stations/:station')
  @ForLinkedPersons()
  @Describes(
    'Open a polling station, or change its officers',
    'Two stewards must each name the same officers, not including themselves, before the polls close. ' +
      'Once voting has opened, officers can be added only if just one is left. That is also possible during the canvass.',
  )
  @Rejects(
    'NoSuchProposal',
    'StewardRequired',
    'WrongPhase',
    'NoPaperVote',
    'OfficersStay',
    'OfficerIsParty',
    'AnotherSteward',
  )
  open(@Command(OpenStation) command: OpenStation, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('stations/:station/voters/:voter')
  @ForLinkedPersons()
  @Describes(
    'Mark a person as having voted on paper',
    'Two of the station’s officers must each do this. The person’s online ballot is then withdrawn, and they cannot cast another.',
  )
  @Rejects(
    'NoSuchProposal',
    'VotingNotOpen',
    'NoSuchStation',
    'NotAnOfficer',
    'OwnMark',
    'NotOnRoll',
    'HasVotedOnPaper',
    'SecondOfficerNeeded',
  )
  mark(@Command(MarkVoter) command: MarkVoter, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete('stations/:station/voters/:voter')
  @ForLinkedPersons()
  @Describes(
    'Unmark a person who was marked as having voted on paper',
    'Two of the station’s officers must each do this before the polls close. The person can then vote again.',
  )
  @Rejects(
    'NoSuchProposal',
    'VotingNotOpen',
    'MarksStand',
    'NoSuchStation',
    'NotAnOfficer',
    'OwnMark',
    'NotMarked',
    'SecondOfficerNeeded',
  )
  strike(@Command(StrikeMark) command: StrikeMark, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('stations/:station/batches/:batch')
  @ForLinkedPersons()
  @Describes(
    'Enter the count for a batch of paper ballots',
    'Two officers count separately, without seeing each other’s figures. The batch counts once their figures match.',
  )
  @Rejects(
    'NoSuchProposal',
    'CanvassOver',
    'NoSuchStation',
    'NotAnOfficer',
    'InvalidFigures',
    'EvidenceNotFiled',
    'BatchSettled',
    'MorePapersThanMarks',
    'SecondOfficerNeeded',
  )
  enter(@Command(EnterBatch) command: EnterBatch, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('stations/:station/batches/:batch/correction')
  @ForLinkedPersons()
  @Describes(
    'Correct the agreed count for a batch of paper ballots',
    'Two officers must each enter their count and a reason before the canvass ends. ' +
      'If a batch was entered twice, correct one to zero papers.',
  )
  @Rejects(
    'NoSuchProposal',
    'CanvassOver',
    'NoSuchStation',
    'NotAnOfficer',
    'InvalidFigures',
    'EvidenceNotFiled',
    'BatchNotAgreed',
    'BatchSettled',
    'MorePapersThanMarks',
    'SecondOfficerNeeded',
  )
  correct(@Command(CorrectBatch) command: CorrectBatch, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('canvass/closure')
  @ForLinkedPersons()
  @Describes(
    'End the canvass early',
    'The canvass is the time after a vote for counting paper ballots and deciding claims. An officer can end it ' +
      'once every station has as many papers as marked voters.',
  )
  @Rejects('NoSuchProposal', 'WrongPhase', 'NotAnOfficer', 'OwnCase', 'CanvassIncomplete')
  close(@Command(CloseCanvass) command: CloseCanvass, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('stations')
  @Public()
  @Describes('List the polling stations of the latest vote')
  @Answers('PollingStation', stationRow, 'page')
  async stations(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Paging) paging: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, row } = await this.readProposal(proposal, at, viewer);
    const { tables } = await this.views.read(pollingView, { asOf: position, waitFor: position });
    return answer(position, tables.station.list({ where: { vote: currentVoteKey(row) }, ...toListOptions(paging) }));
  }

  @Get('batches')
  @Public()
  @Describes('List the batches of paper ballots that two officers have agreed on')
  @Answers('PaperBatch', batchRow, 'page')
  async batches(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Paging) paging: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, row } = await this.readProposal(proposal, at, viewer);
    const { tables } = await this.views.read(pollingView, { asOf: position, waitFor: position });
    return answer(position, tables.batch.list({ where: { vote: currentVoteKey(row) }, ...toListOptions(paging) }));
  }

  @Get('voters-on-paper')
  @ForLinkedPersons()
  @Describes('List who voted on paper in the latest vote, and where', 'For members. It does not show how they voted.')
  @Answers('PaperVoter', markRow, 'page')
  @Rejects('MembersOnly')
  async marks(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Paging) paging: Paging,
    @Viewing() viewer: Viewer,
  ) {
    assertMembersOnly(viewer);
    const { position, row, tables } = await this.readProposal(proposal, at, viewer);
    return answer(position, tables.onPaper.list({ where: { vote: currentVoteKey(row) }, ...toListOptions(paging) }));
  }

  @Put('ballot-entries/:voter')
  @ForLinkedPersons()
  @Describes(
    'Enter or confirm the ballot of a member without a sign-in',
    'For stewards other than the proposal’s proposer and subjects, if its `enteredBallots` is true. The ballot is ' +
      'cast once a second steward sends the same choice. Another choice replaces the unconfirmed one.',
  )
  @Rejects(
    'NoSuchProposal',
    'StewardRequired',
    'VotingNotOpen',
    'NoEnteredBallots',
    'StewardInvolved',
    'NotOnRoll',
    'VoterHasSignIn',
    'VoterNotPresent',
    'HasVotedOnPaper',
    'InvalidChoice',
    'AlreadyEntered',
    'SecondStewardNeeded',
    'BallotCastTooOften',
  )
  enterBallot(@Command(EnterBallot) command: EnterBallot, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  private async readProposal(proposal: string, at: Reading, viewer: Viewer) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const row: ProposalRow = findVisibleProposal(tables, viewer, proposal) ?? notFound('proposal', proposal);
    return { position, tables, row };
  }
}
