// Routes that show how delegated votes counted on a proposal.
import { Controller, Get } from '@nestjs/common';
import { communityView, type Somebody } from '#community';
import {
  answer,
  Answers,
  Describes,
  ForLinkedPersons,
  Inquiries,
  Listing,
  LogReader,
  NOBODY,
  notFound,
  objectOf,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  uuid,
  Viewing,
  Views,
} from '#http';
import { msOf, type Viewer } from '#kernel';
import { toListOptions } from '#runtime';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { findVisibleProposal } from '../protocol-status/protocol-status.queries.ts';
import { recountRejections } from './recount.ts';
import { delegateLoadsInquiry, type DelegateLoad } from './delegates.ts';
import { traceDelegatedVote, type OwnChain } from '../delegation/delegation.queries.ts';
import { delegationsView } from '../delegation/delegation.view.ts';

const CHAIN = objectOf<OwnChain>({
  standing: {
    type: 'string',
    enum: ['off', 'own-ballot', 'on-paper', 'no-delegation', 'carried', 'over-cap', 'off-roll', 'round', 'further'],
    description:
      'What happens to your vote. `off`: delegation does not apply. `own-ballot`: you voted yourself. ' +
      '`on-paper`: the delegate voted on paper and carries no votes. ' +
      '`over-cap`: the delegate has more votes than allowed, so not all count. The other values say how the chain ends.',
  },
  chain: {
    type: 'array',
    items: { type: ['string', 'null'] },
    description: 'The delegates’ ids in order, with null where a delegation is private.',
  },
  choice: {
    type: ['string', 'null'],
    description: 'How your vote was cast; null if it was not used or the choice is not public.',
  },
});
const LOAD = objectOf<DelegateLoad, 'beyond'>(
  {
    person: uuid('The delegate’s id.'),
    carried: { type: 'integer', minimum: 1, description: 'How many votes the delegate carried besides their own.' },
  },
  {
    beyond: {
      type: 'integer',
      minimum: 1,
      description: 'How many delegated votes exceeded the cap and did not count.',
    },
  },
);

@Controller('proposals/:proposal')
export class CarriedController {
  constructor(
    private readonly views: Views,
    private readonly inquiries: Inquiries,
    private readonly log: LogReader,
  ) {}

  @Get('delegation')
  @ForLinkedPersons()
  @Describes(
    'See how your delegated vote on a proposal is used',
    'Shows the chain of delegates and how the vote was cast. After the vote closes, it shows the chain at closing time.',
  )
  @Answers('DelegationChain', CHAIN)
  @Rejects('TooMuchContention', 'ShuttingDown')
  async chain(@PathId('proposal') proposal: string, @Reading() at: Reading, @Viewing() viewer: Somebody) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const row = findVisibleProposal(tables, viewer, proposal) ?? notFound('proposal', proposal);
    const same = { asOf: position, waitFor: position };
    // The roll is fixed when the proposal is frozen.
    const fixed = row.frozenAt === null ? same : { asOf: row.frozenAt, waitFor: position };
    const { pollsClosedAt, closesAt } = row;
    const closed =
      pollsClosedAt === null || closesAt === null
        ? same
        : { asOf: Math.min(this.log.positionAt(msOf(closesAt) - 1), pollsClosedAt), waitFor: position };
    const [delegations, community] = await Promise.all([
      this.views.read(delegationsView, closed),
      this.views.read(communityView, fixed),
    ]);
    const { own, delegate } = traceDelegatedVote(delegations.tables, tables, community.tables, row, viewer.person);
    if (delegate === undefined || pollsClosedAt === null || row.delegation?.cap === undefined)
      return answer(position, own);
    const {
      rows: [load],
    } = await this.inquiries.answer(
      delegateLoadsInquiry,
      { proposal, delegate },
      { by: viewer.person, asOf: pollsClosedAt },
    );
    return answer(position, load?.beyond === undefined ? own : { ...own, standing: 'over-cap' });
  }

  @Get('delegates')
  @Public()
  @Describes(
    'List how many votes each delegate carried on a proposal',
    'Highest first. Available once the vote is certified, because live figures would reveal who delegated to whom.',
  )
  @Answers('DelegateLoad', LOAD, 'page')
  @Rejects('NotCertified', 'TooMuchContention', 'ShuttingDown')
  async delegates(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Paging) paging: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const { certificate, state, pollsClosedAt } =
      findVisibleProposal(tables, viewer, proposal) ?? notFound('proposal', proposal);
    if (certificate === null) throw recountRejections.NotCertified({ phase: state });
    // The counts cannot change after the polls close, so always read as of the close. Concurrent requests then ask the
    // same question and can share one answer.
    return answer(
      position,
      await this.inquiries.answer(
        delegateLoadsInquiry,
        { proposal, ...toListOptions(paging) },
        { by: viewer.person ?? NOBODY, asOf: pollsClosedAt ?? position },
      ),
    );
  }
}
