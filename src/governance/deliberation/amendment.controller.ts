// Routes for amendments to proposals.
import { Controller, Delete, Get, Post } from '@nestjs/common';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  Secrets,
  Views,
  answer,
  notFound,
  rowOf,
} from '#http';
import { AcceptAmendment, ProposeAmendment, RejectAmendment, WithdrawAmendment } from './amendment.commands.ts';
import { AMENDMENT_STATES, findAmendmentWithDiff, listAmendments } from './amendments.queries.ts';
import { amendmentsView } from './amendments.view.ts';
import { TEXT_REJECTIONS } from '../proposals/text-checks.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { differenceAnswer, measure, requires } from './texts.controller.ts';
import { textsView } from './texts.view.ts';
import { BODIES } from '#community';

const AMENDMENT = {
  key: { format: 'uuid', description: 'The amendment’s id.' },
  against: { minimum: 1, description: 'The revision it amends.' },
  measure: { ...measure, description: 'What happens if the proposal passes.' },
  requires,
  state: {
    enum: AMENDMENT_STATES,
    description: 'The amendment’s status. It lapses if the text changes or the proposal leaves deliberation.',
  },
  reason: 'Why it was rejected; null if it was not, or the text was erased.',
  into: { minimum: 1, description: 'The revision it became, if it was accepted.' },
  author: 'The author’s id.',
  title: 'The proposal’s title as amended.',
  privacy: 'The ballot privacy requested; null for the default.',
  decidedBy: { enum: BODIES, description: 'Who is to decide it.' },
  proposedAt: 'When the amendment was proposed.',
  settledAt: 'When it was accepted, rejected or withdrawn.',
};
const amendmentRow = rowOf(amendmentsView.tables.amendment, AMENDMENT);
const amendmentPage = rowOf(amendmentsView.tables.amendment, AMENDMENT, differenceAnswer);

@Controller('proposals/:proposal/amendments')
export class AmendmentController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Propose an amendment',
    'For members other than the proposer, during deliberation. Send the whole text as it should read. Its ' +
      'subject must stay the same. Next, the proposer accepts or rejects it.',
  )
  @Creates()
  @Rejects(
    'NoSuchProposal',
    'MembersOnly',
    'OwnProposal',
    'WrongPhase',
    'AmendmentOutdated',
    'CommunityNotInForce',
    'NeedsRebase',
    'AnotherMatter',
    'TextUnchanged',
    'TooManyAmendments',
    'StaysWithMembers',
    ...TEXT_REJECTIONS,
  )
  propose(@Command(ProposeAmendment) command: ProposeAmendment, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':amendment')
  @ForLinkedPersons()
  @Describes('Withdraw your amendment', 'Possible while it is open.')
  @Rejects('NoSuchProposal', 'NoSuchAmendment', 'AmendmentSettled', 'WrongPhase', 'AmendmentOutdated', 'NotTheAmender')
  withdraw(@Command(WithdrawAmendment) command: WithdrawAmendment, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':amendment/acceptance')
  @ForLinkedPersons()
  @Describes(
    'Accept an amendment to your proposal',
    'It becomes the next revision, credited to its author. Other amendments to the old text lapse.',
  )
  @Rejects(
    'NoSuchProposal',
    'NoSuchAmendment',
    'AmendmentSettled',
    'WrongPhase',
    'AmendmentOutdated',
    'NotTheProposer',
    'MembersOnly',
    'CommunityNotInForce',
    'NeedsRebase',
    'AnotherMatter',
    'TextUnchanged',
    'StaysWithMembers',
    ...TEXT_REJECTIONS,
  )
  accept(@Command(AcceptAmendment) command: AcceptAmendment, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':amendment/rejection')
  @ForLinkedPersons()
  @Describes('Reject an amendment to your proposal', 'You must give a reason.')
  @Rejects('NoSuchProposal', 'NoSuchAmendment', 'AmendmentSettled', 'WrongPhase', 'AmendmentOutdated', 'NotTheProposer')
  reject(@Command(RejectAmendment) command: RejectAmendment, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes('List the amendments to a proposal', 'Oldest first.')
  @Answers('Amendment', amendmentRow, 'page')
  async list(@PathId('proposal') proposal: string, @Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging) {
    const { position, tables } = await this.views.read(amendmentsView, at);
    const { tables: proposals } = await this.views.read(protocolStatusView, { asOf: position, waitFor: position });
    return answer(position, listAmendments(tables, proposals, this.secrets, proposal, { after: cursor, limit }));
  }

  @Get(':amendment')
  @Public()
  @Describes('Get an amendment, and what it would change')
  @Answers('AmendmentDetail', amendmentPage)
  async one(@PathId('proposal') proposal: string, @PathId('amendment') amendment: string, @Reading() at: Reading) {
    const { position, tables } = await this.views.read(amendmentsView, at);
    const same = { asOf: position, waitFor: position };
    const [{ tables: proposals }, { tables: texts }] = await Promise.all([
      this.views.read(protocolStatusView, same),
      this.views.read(textsView, same),
    ]);
    return answer(
      position,
      findAmendmentWithDiff(tables, proposals, texts, this.secrets, { proposal, amendment }) ??
        notFound('amendment', amendment),
    );
  }
}
