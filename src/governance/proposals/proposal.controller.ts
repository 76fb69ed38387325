// Routes for taking a proposal from draft to freeze, and for reading proposals.
import { Controller, Get, Post } from '@nestjs/common';
import { communityView, readCommunity } from '#community';
import type { Viewer } from '#kernel';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  LogReader,
  momentOf,
  notFound,
  parsePeriod,
  PathId,
  Public,
  Reading,
  Rejects,
  ServiceClock,
  timeDependentAnswer,
  Viewing,
  Views,
  withProperties,
  withTotal,
} from '#http';
import { Names } from '#community/directory/names.service.ts';
import { toListOptions } from '#runtime';
import {
  AdmitProposal,
  DraftProposal,
  FreezeProposal,
  RebaseProposal,
  SubmitProposal,
  WithdrawProposal,
} from './proposal.commands.ts';
import { findVisibleVotes, pageOfVotes } from '../protocol-status/decided.queries.ts';
import { listedProposal, PROPOSAL_NAME_FIELDS, ProposalFilter, proposalPage } from './proposal.schemas.ts';
import { TEXT_REJECTIONS } from './text-checks.ts';
import { withNamesInTitles } from '../protocol-status/named-proposals.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { PROPOSAL_MAY, PROPOSAL_RIVALS } from './possible.schemas.ts';
import { proposalActionsFor } from './possible.ts';
import {
  countProposals,
  findVisibleProposal,
  listProposals,
  toProposalShown,
  type ProposalShown,
} from '../protocol-status/protocol-status.queries.ts';
import { findRivals } from '../protocol-status/rivals.queries.ts';
import { BEYOND_THE_COUNCIL } from '../proposal-state/council.ts';

@Controller('proposals')
export class ProposalController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly names: Names,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Draft a proposal',
    'For members. A proposal is drafted, submitted, admitted, frozen and then voted on. Its `measure` says what ' +
      'happens if it passes, such as adopting, amending or repealing a protocol, changing the rules or electing someone. ' +
      'Next, submit it with `POST /proposals/{proposal}/submission`, using the `id` in the response.',
  )
  @Creates()
  @Rejects(
    'CommunityNotInForce',
    'MembersOnly',
    'CharterRevisionRequired',
    'NoSuchCharterRevision',
    'NeedsRebase',
    ...TEXT_REJECTIONS,
  )
  draft(@Command(DraftProposal) command: DraftProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':proposal/submission')
  @ForLinkedPersons()
  @Describes(
    'Submit your draft proposal',
    'Next, a steward admits it with `POST /proposals/{proposal}/admission`, or enough members sponsor it.',
  )
  @Rejects('NoSuchProposal', 'WrongPhase', 'NotTheProposer', 'MembersOnly', 'ResolutionNotInForce')
  submit(@Command(SubmitProposal) command: SubmitProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':proposal/admission')
  @ForLinkedPersons()
  @Describes(
    'Admit a proposal for deliberation',
    'For stewards other than the proposer. Send the `textRevision` that you read. Members can then suggest ' +
      'amendments. Next, call the vote with `POST /proposals/{proposal}/freeze`.',
  )
  @Rejects('NoSuchProposal', 'WrongPhase', 'StewardRequired', 'OwnProposal', 'OwnCase', 'TextChanged')
  admit(@Command(AdmitProposal) command: AdmitProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':proposal/withdrawal')
  @ForLinkedPersons()
  @Describes('Withdraw your proposal', 'Possible until it is frozen, or when it needs a rebase.')
  @Rejects('NoSuchProposal', 'NotTheProposer', 'WrongPhase', 'NoLongerWithdrawable', 'NotOnesOwn')
  withdrawProposal(@Command(WithdrawProposal) command: WithdrawProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':proposal/freeze')
  @ForLinkedPersons()
  @Describes(
    'Freeze a proposal and call its vote',
    'For stewards, or the proposer once the text has been unchanged for 30 days. From now on the text, charter ' +
      'revision, roll of voters, decision rule and deadlines are fixed. The vote opens and closes automatically: ' +
      'between `opensAt` and `closesAt`, members vote with `PUT /proposals/{proposal}/ballot`.',
  )
  @Rejects(
    'NoSuchProposal',
    'WrongPhase',
    'StewardRequired',
    'OwnCase',
    'TextChanged',
    'CommunityNotInForce',
    'NeedsRebase',
    'CannotBeRequired',
    'SunsetTooEarly',
    'ResolutionNotInForce',
    ...BEYOND_THE_COUNCIL,
    'CouncilTooSmall',
    'ReadingTooShort',
    'VotingTooShort',
    'VotingTooFar',
    'PrivacyNotAllowed',
    'InvalidTrustees',
    'RegisterBeingEntered',
    'RollNotLaidOpen',
    'ObjectionsOpen',
  )
  freeze(@Command(FreezeProposal) command: FreezeProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':proposal/rebase')
  @ForLinkedPersons()
  @Describes(
    'Rebase your proposal on the current charter',
    'Rewrite it if the rules or the protocol that it affects have changed since you wrote it. It returns to ' +
      'deliberation, and must be frozen again.',
  )
  @Rejects(
    'NoSuchProposal',
    'NotTheProposer',
    'MembersOnly',
    'CommunityNotInForce',
    'WrongPhase',
    'NoRebaseNeeded',
    'AnotherMatter',
    'StaysWithMembers',
    'CharterRevisionRequired',
    'NoSuchCharterRevision',
    'NeedsRebase',
    ...TEXT_REJECTIONS,
  )
  rebase(@Command(RebaseProposal) command: RebaseProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes(
    'List or search proposals',
    'Newest first. All filters must match. Non-members see only proposals that have been admitted. ' +
      'With `from` or `to`, there is a row for each vote decided on those days, so a proposal can appear twice.',
  )
  @Answers('Proposal', listedProposal, 'counted page')
  @Rejects('InvalidDay', 'PeriodEndsBeforeStart')
  async list(@Reading() at: Reading, @Listing(ProposalFilter) filter: ProposalFilter, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.readWithNames(viewer, at);
    const { tables: people } = await this.views.read(communityView, { asOf: position, waitFor: position });
    const timeZone = readCommunity(people)?.timeZone ?? 'UTC';
    const { from, to, ...asked } = toListOptions(filter);
    const period = parsePeriod({ from, to }, timeZone);
    const votes = period && findVisibleVotes(tables, viewer, period, timeZone, asked);
    const page = withTotal<ProposalShown>(
      votes ? pageOfVotes(tables, viewer, votes, asked) : listProposals(tables, viewer, asked),
      filter.cursor,
      () => votes?.length ?? countProposals(tables, viewer, asked),
    );
    return this.names.answerPage(position, viewer, PROPOSAL_NAME_FIELDS, page);
  }

  @Get(':proposal')
  @Public()
  @Describes(
    'Get a proposal, with its state and result',
    '`state` says which phase it is in, `may` what you can do now, and `certificate` holds the result once the ' +
      'vote is certified.',
  )
  @Answers('ProposalDetail', withProperties(proposalPage, { may: PROPOSAL_MAY, rivals: PROPOSAL_RIVALS }))
  async one(@PathId('proposal') proposal: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.readWithNames(viewer, at);
    const row = findVisibleProposal(tables, viewer, proposal) ?? notFound('proposal', proposal);
    const { tables: people } = await this.views.read(communityView, { asOf: position, waitFor: position });
    const now = momentOf(at, this.log, this.clock);
    const { ballot: _ballot, ...may } = proposalActionsFor(tables, viewer, row, { people, now });
    const named = await this.names.createNameAdder(position, viewer, PROPOSAL_NAME_FIELDS);
    // An anonymous visitor can take no actions, so their response does not change as time passes.
    return (viewer.person === undefined ? answer : timeDependentAnswer)(position, {
      ...named(toProposalShown(viewer, row)),
      may,
      rivals: may.freeze ? findRivals(tables, row).map(({ key }) => key) : [],
    });
  }

  /** Reads the protocol status view, filling in the names in generated titles if the viewer is a member. */
  private async readWithNames(viewer: Viewer, at: Reading) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const named = await this.names.createNameAdder(position, viewer, ['person']);
    return { position, tables: withNamesInTitles(tables, (person) => named({ person }).names.person) };
  }
}
