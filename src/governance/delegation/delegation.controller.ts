// Routes of delegations: one's own, the named ones, delegates and what they carry, and how one's own vote is carried.
import { Controller, Delete, Get, Put } from '@nestjs/common';
import { communityView, listing, type Somebody, type Viewer } from '../../community/index.ts';
import {
  Acting, Answers, answer, Command, Commands, Describes, ForLinkedPersons, Inquiries, Listing, LogReader, NOBODY, notFound, objectOf, Paging, PathId, Public, Reading, Rejects, ServiceClock, timeOfPosition, Viewing, Views,
} from '../../http/index.ts';
import { msOf } from '../../kernel/index.ts';
import { Optional } from '../../validation/index.ts';
import { protocolStatus } from '../proposal/protocol-status.view.ts';
import { membersOnly, proposalFor } from '../proposal/queries.ts';
import { recountRejections } from '../voting/recount.ts';
import { delegates, type Load } from './delegates.ts';
import { GiveDelegation, IsScope, RevokeDelegation } from './delegation.commands.ts';
import { beginningOfWeek, delegatesShown, delegationsOf, namedDelegations, ownChain, type DelegateShown, type DelegationShown, type OwnChain } from './delegation.queries.ts';
import { delegationsView, STEP_TOLD } from './delegation.view.ts';
import type { FrozenDelegation } from '../voting/certificate.ts';

class DelegateFilter extends Paging {
  /** `all`, `topic.<code>` or `proposal.<ProposalId>`. */
  @Optional()
  @IsScope()
  readonly scope?: string;
}

const person = { type: 'string', format: 'uuid' };
const scope = { type: 'string', description: '`all`, `topic.<code>` or `proposal.<ProposalId>`.' };
const DELEGATION = objectOf<DelegationShown>({
  person, to: person, scope, named: { type: 'boolean', description: 'Whether others may know whose it is.' }, givenAt: { type: 'string', format: 'date-time' },
});
const DELEGATE = objectOf<DelegateShown>({ person, scope, direct: { type: 'integer', minimum: STEP_TOLD, multipleOf: STEP_TOLD, description: 'So many delegated to it directly, or up to four more.' } });
const CHAIN = objectOf<OwnChain>({
  standing: { type: 'string', enum: ['off', 'own-ballot', 'on-paper', 'no-delegation', 'carried', 'over-cap', 'off-roll', 'round', 'further'] },
  chain: { type: 'array', items: { type: ['string', 'null'] }, description: 'Delegates one after the other; null where the one before does not allow the next to be known.' },
  choice: { type: ['string', 'null'], description: 'What the vote was used for; null where it was not, or that is not for everybody to read.' },
});
const LOAD = objectOf<Load, 'beyond'>(
  { person, carried: { type: 'integer', minimum: 1, description: 'Votes carried beside the own one.' } },
  { beyond: { type: 'integer', minimum: 1, description: 'Votes given to it beyond the cap, which count for nothing.' } },
);

@Controller('delegations')
export class DelegationController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Put(':scope')
  @ForLinkedPersons()
  @Describes('Delegate one’s vote', 'In everything, on a topic, or on one proposal: the most specific one decides, and an own ballot overrides it. Replaces the one of the same scope.')
  @Rejects('DelegationOff', 'MembersOnly', 'OwnDelegate', 'DelegateNoMember', 'NoSuchTopic', 'NoSuchProposal', 'SameDelegation')
  give(@Command(GiveDelegation) command: GiveDelegation, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':scope')
  @ForLinkedPersons()
  @Describes('Revoke a delegation')
  @Rejects('NoDelegation')
  revoke(@Command(RevokeDelegation) command: RevokeDelegation, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes('One’s own delegations')
  @Answers(DELEGATION, 'page')
  async own(@Reading() at: Reading, @Listing(Paging) paging: Paging, @Viewing() viewer: Somebody) {
    const { position, tables } = await this.views.read(delegationsView, at);
    return answer(position, delegationsOf(tables, viewer.person, listing(paging)));
  }

  @Get('named')
  @ForLinkedPersons()
  @Describes('Delegations whose owners allow it to be known', 'For members: the edges of the graph.')
  @Answers(DELEGATION, 'page')
  @Rejects('MembersOnly')
  async named(@Reading() at: Reading, @Listing(Paging) paging: Paging, @Viewing() viewer: Somebody) {
    membersOnly(viewer);
    const { position, tables } = await this.views.read(delegationsView, at);
    return answer(position, namedDelegations(tables, listing(paging)));
  }
}

@Controller('delegates')
export class DelegateController {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Get()
  @Public()
  @Describes('Delegates, and how many delegated to each directly', 'From five on, in steps of five, and as of the beginning of the week, Monday in UTC: else the numbers would tell who has just delegated, or had.')
  @Answers(DELEGATE, 'page')
  async list(@Reading() at: Reading, @Listing(DelegateFilter) filter: DelegateFilter) {
    const asked = await this.views.read(delegationsView, at);
    const time = at.asOf === undefined ? this.clock.now() : timeOfPosition(this.log)(asked.position);
    const { position, tables } = await this.views.read(delegationsView, { asOf: this.log.positionAt(beginningOfWeek(time) - 1) });
    return answer(position, delegatesShown(tables, listing(filter)));
  }
}

@Controller('proposals/:proposal')
export class CarriedController {
  constructor(
    private readonly views: Views,
    private readonly inquiries: Inquiries,
    private readonly log: LogReader,
  ) {}

  @Get('delegation')
  @ForLinkedPersons()
  @Describes('How one’s own vote on a proposal is carried', 'By whom, one after the other, whether it arrives, and what it was used for. After the close: as of the closing time.')
  @Answers(CHAIN)
  @Rejects('TooMuchContention', 'ShuttingDown')
  async chain(@PathId('proposal') proposal: string, @Reading() at: Reading, @Viewing() viewer: Somebody) {
    const { position, tables } = await this.views.read(protocolStatus, at);
    const row = proposalFor(tables, viewer, proposal) ?? notFound('proposal', proposal);
    const same = { asOf: position, waitFor: position };
    // Who is on the roll is fixed by the freeze.
    const fixed = row.frozenAt === null ? same : { asOf: row.frozenAt, waitFor: position };
    const { pollsClosedAt, closesAt } = row;
    const closed = pollsClosedAt === null || closesAt === null ? same : { asOf: Math.min(this.log.positionAt(msOf(closesAt) - 1), pollsClosedAt), waitFor: position };
    const [delegations, community] = await Promise.all([this.views.read(delegationsView, closed), this.views.read(communityView, fixed)]);
    const { own, delegate } = ownChain(delegations.tables, tables, community.tables, row, viewer.person);
    if (delegate === undefined || pollsClosedAt === null || (row.delegation as FrozenDelegation | null)?.cap === undefined) return answer(position, own);
    const { rows: [load] } = await this.inquiries.answer(delegates, { proposal, delegate }, { by: viewer.person, asOf: pollsClosedAt });
    return answer(position, load?.beyond === undefined ? own : { ...own, standing: 'over-cap' });
  }

  @Get('delegates')
  @Public()
  @Describes('What each delegate carried in a vote', 'Counted from the log, most first, once it is certified: while it is on, each ballot that is cast would tell who had carried its voter’s vote.')
  @Answers(LOAD, 'page')
  @Rejects('NotCertified', 'TooMuchContention', 'ShuttingDown')
  async delegates(@PathId('proposal') proposal: string, @Reading() at: Reading, @Listing(Paging) paging: Paging, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(protocolStatus, at);
    const { certificate, state, pollsClosedAt } = proposalFor(tables, viewer, proposal) ?? notFound('proposal', proposal);
    if (certificate === null) throw recountRejections.NotCertified({ phase: state });
    // Nothing of it changes after the close: so all who ask meanwhile ask the same.
    return answer(position, await this.inquiries.answer(delegates, { proposal, ...listing(paging) }, { by: viewer.person ?? NOBODY, asOf: pollsClosedAt ?? position }));
  }
}
