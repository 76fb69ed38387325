// Routes of proposals, from the draft to the freeze, and the board of all of them.
import { Controller, Get, Post } from '@nestjs/common';
import { IsIn, IsUUID, Matches } from 'class-validator';
import { admissionsOf, communityView, listing, PRIVACIES, VETO_GROUNDS, VOTE_CLASSES, type Viewer, type VoteClass } from '../../community/index.ts';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  Listing,
  LogReader,
  Names,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  ServiceClock,
  Viewing,
  Views,
  answer,
  momentOf,
  namesOf,
  notFound,
  objectOf,
  rowOf,
  timedAnswer,
  withProperties,
  withTotal,
} from '../../http/index.ts';
import { certificate, count, duration, extended, markedCounts, outcome, plainCounts, root, rule, unreadCounts } from '../voting/result.schemas.ts';
import type { RollCorrections } from '../voting/on-roll.ts';
import { sealing } from '../privacy/privacy.controller.ts';
import { CODE } from './clause.commands.ts';
import {
  AdmitProposal, ChooseOne, DraftProposal, FreezeProposal, RebaseProposal, SubmitProposal, WithdrawProposal,
} from './proposal.commands.ts';
import { TEXT_FAULTS } from './deliberation.ts';
import { SINGLE_MEASURES } from './measure.commands.ts';
import { MEASURE_KINDS, type Measure } from './measure.ts';
import { protocolStatus, type VetoShown } from './protocol-status.view.ts';
import { PROPOSAL_MAY } from './possible.schemas.ts';
import { possibleWithProposal } from './possible.ts';
import { proposalCount, proposalFor, proposalsFor, shownTo } from './queries.ts';
import { StatedFraction } from '../../community/shared-commands/index.ts';
import { IsText, Optional } from '../../validation/index.ts';
import type { FrozenDelegation, FrozenEmergency, Aftermath } from '../voting/certificate.ts';
import { PROPOSAL_STATES, type ProposalState } from './machine.ts';

class ProposalFilter extends Paging {
  /** Phase that the proposals are in. */
  @Optional()
  @IsIn(PROPOSAL_STATES)
  readonly state?: ProposalState;

  /** What is looked for in title, prose and protocol code: all words, the last one as a beginning; case and accents do not matter. */
  @Optional()
  @IsText(200)
  readonly search?: string;

  /** What the measure does. */
  @Optional()
  @IsIn(MEASURE_KINDS)
  readonly kind?: Measure['kind'];

  @Optional()
  @IsIn(VOTE_CLASSES)
  readonly decisionClass?: VoteClass;

  /** PersonId. */
  @Optional()
  @IsUUID()
  readonly proposer?: string;

  /** Code of the protocol that the measure is about. */
  @Optional()
  @Matches(CODE)
  readonly protocol?: string;
}

const { tables: shapes } = protocolStatus;

const ground = { type: 'string', enum: VETO_GROUNDS };
const aftermathShown = {
  ...objectOf<Aftermath, keyof Aftermath>({}, {
    contest: duration,
    close: { ...duration, description: 'The contest after a close vote.' },
    timelock: duration,
    veto: objectOf<NonNullable<Aftermath['veto']>>({ guardians: count, grounds: { type: 'array', items: ground }, window: duration, override: rule, voting: duration }),
    disputes: objectOf<NonNullable<Aftermath['disputes']>>({ arbiters: count, ruling: duration }),
  }),
  description: 'What stands between the certificate and enactment, as of the freeze.',
};
const veto = objectOf<VetoShown>({ guardian: { type: 'string', format: 'uuid' }, ground, reasons: { type: 'string' }, at: { type: 'string', format: 'date-time' } });
const NAMED = ['proposer'] as const;
const proposalPage = rowOf(
  shapes.proposal,
  {
    key: { format: 'uuid', description: 'ProposalId.' },
    state: { enum: PROPOSAL_STATES },
    shown: { enum: ['community', 'public'], description: 'Who may read it.' },
    kind: { enum: MEASURE_KINDS },
    protocol: { description: 'Code of the protocol that the measure is about.' },
    textRevision: { minimum: 1, description: 'Number of the text that this is: see its revisions.' },
    standsSince: { description: 'When it was admitted or last written anew, whichever was later. What no steward freezes within 30 days of that, its proposer may freeze.' },
    sponsors: { minimum: 0, description: 'How many members sponsor the present text.' },
    inadmissible: objectOf<{ readonly by: string; readonly reason: string }>({ by: { type: 'string', description: 'PersonId of the steward.' }, reason: { type: 'string' } }),
    round: { minimum: 0, description: 'How many times it was voted on, from its freeze on.' },
    measure: { oneOf: [...Object.values(SINGLE_MEASURES), ChooseOne] },
    touched: { description: 'Of what passed and could not be enacted: what had moved since the freeze, `rules` or `protocol <code>`. Before a vote, the freeze tells.' },
    corrections: { ...objectOf<RollCorrections>({ added: { type: 'array', items: { type: 'string' } }, struck: { type: 'array', items: { type: 'string' } } }), description: 'What upheld objections have changed about its roll; null to who is no member.' },
    movedClauses: { type: 'array', items: { type: 'string' }, description: 'Of what needs a rebase: clauses in force that say something else since its freeze.' },
    supersededBy: { description: 'ProposalId of what did, or undid, what this one would have done.' },
    renews: { description: 'The proposal by which the text that it takes over is in force, or was.' },
    requires: { type: 'array', items: { type: 'string', format: 'uuid' }, description: 'Proposals without which it is not enacted.' },
    failure: { description: 'Why what passed could not be carried out: the name of a refusal.' },
    decisionClass: { enum: VOTE_CLASSES },
    membershipBeforeFreeze: duration,
    outage: { ...duration, description: 'An outage of the service that is longer extends the vote, once.' },
    rule,
    rollRoot: root,
    extended,
    outcome,
    elected: { description: 'The option that was elected, where there were several.' },
    certificate,
    aftermath: aftermathShown,
    sealing: { ...sealing, description: 'Of a sealed vote: what its ballots are sealed for.' },
    unsealingUntil: { description: 'Until when trustees can open sealed ballots.' },
    topic: { description: 'Code of one of the charter’s topics.' },
    privacy: { enum: [...PRIVACIES, null], description: 'What its vote is asked to be; null: what is usual. From the freeze on, what it is.' },
    delegation: { ...objectOf<FrozenDelegation, keyof FrozenDelegation>({}, { topic: { type: 'string' }, cap: count }), description: 'Fixed by the freeze where votes can be carried by delegates.' },
    emergency: {
      ...objectOf<FrozenEmergency>({ session: { type: 'string', format: 'uuid' }, presence: StatedFraction, effect: duration }),
      description: 'Of a vote of those present at an emergency session: what has to be present, and how long it holds without ratification.',
    },
    contestableUntil: { description: 'Until when the vote can be disputed: with enactment waiting, but for a vote in an emergency.' },
    disputes: { minimum: 0, description: 'How many disputes are open on its vote.' },
    timelockedUntil: { description: 'Until when it waits after that.' },
    vetoUntil: { description: 'Until when guardians may veto it.' },
    vetoes: { type: 'array', items: veto },
    vetoedCertificate: { ...certificate, description: 'Of the vote that guardians stopped.' },
  },
  {
    names: namesOf(NAMED),
    counts: {
      oneOf: [plainCounts, markedCounts, unreadCounts, { type: 'null' }],
      description: 'Ballots on record, and once the vote is certified what the certificate counts; null before the vote opens, and to who is no member until it is certified.',
    },
    certificateHash: { type: ['string', 'null'], pattern: '^[0-9a-f]{64}$', description: 'SHA-256 of the canonical JSON of the certificate: what a recount gives as well.' },
  },
);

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
    'Its measure says what is done when it passes: a protocol adopted or repealed, rules changed, a role granted or recalled, a party registered, made an ally or expelled, nothing but words, or one of several options.',
  )
  @Rejects('CommunityNotInForce', 'MembersOnly', 'CharterRevisionRequired', 'NoSuchCharterRevision', 'NeedsRebase', ...TEXT_FAULTS)
  draft(@Command(DraftProposal) command: DraftProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':proposal/submission')
  @ForLinkedPersons()
  @Describes('Submit one’s draft')
  @Rejects('NoSuchProposal', 'WrongPhase', 'NotTheProposer', 'MembersOnly')
  submit(@Command(SubmitProposal) command: SubmitProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':proposal/admission')
  @ForLinkedPersons()
  @Describes('Admit a proposal', 'By a steward who is not its proposer, and has read the text as it is.')
  @Rejects('NoSuchProposal', 'WrongPhase', 'StewardRequired', 'OwnProposal', 'OwnCase', 'TextChanged')
  admit(@Command(AdmitProposal) command: AdmitProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':proposal/withdrawal')
  @ForLinkedPersons()
  @Describes('Withdraw one’s proposal', 'Until it is frozen, and when it needs a rebase.')
  @Rejects('NoSuchProposal', 'NotTheProposer', 'WrongPhase', 'NoLongerWithdrawable', 'NotOnesOwn')
  withdrawProposal(@Command(WithdrawProposal) command: WithdrawProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':proposal/freeze')
  @ForLinkedPersons()
  @Describes('Freeze a proposal and set its vote', 'By a steward; by its proposer, too, when its text has stood for 30 days. Fixes text, charter revision, roll, decision rule and deadlines. The rest follows by itself.')
  @Rejects('NoSuchProposal', 'WrongPhase', 'StewardRequired', 'OwnCase', 'TextChanged', 'CommunityNotInForce', 'NeedsRebase', 'CannotBeRequired', 'SunsetTooEarly', 'ReadingTooShort', 'VotingTooShort', 'VotingTooFar', 'PrivacyNotAllowed', 'InvalidTrustees', 'RegisterBeingEntered', 'RollNotLaidOpen', 'ObjectionsOpen')
  freeze(@Command(FreezeProposal) command: FreezeProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':proposal/rebase')
  @ForLinkedPersons()
  @Describes('Write one’s text anew against the charter as it is now', 'When what it changes has moved since it was written. It goes back to deliberation.')
  @Rejects('NoSuchProposal', 'NotTheProposer', 'MembersOnly', 'CommunityNotInForce', 'WrongPhase', 'NoRebaseNeeded', 'AnotherMatter', 'CharterRevisionRequired', 'NoSuchCharterRevision', 'NeedsRebase', ...TEXT_FAULTS)
  rebase(@Command(RebaseProposal) command: RebaseProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes('The proposal board: proposals in motion and decided', 'Newest first, also as of any past position. Every filter that is given must fit. Who is no member finds those that were admitted.')
  @Answers(proposalPage, 'counted page')
  async list(@Reading() at: Reading, @Listing(ProposalFilter) filter: ProposalFilter, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(protocolStatus, at);
    const asked = listing(filter);
    const page = withTotal(proposalsFor(tables, viewer, asked), filter.cursor, () => proposalCount(tables, viewer, asked));
    return this.names.answerPage(position, viewer, NAMED, page);
  }

  @Get(':proposal')
  @Public()
  @Describes('One proposal with its counts and, once certified, its certificate')
  @Answers(withProperties(proposalPage, { may: PROPOSAL_MAY }))
  async one(@PathId('proposal') proposal: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(protocolStatus, at);
    const row = proposalFor(tables, viewer, proposal) ?? notFound('proposal', proposal);
    const { tables: people } = await this.views.read(communityView, { asOf: position, waitFor: position });
    const admissions = viewer.person === undefined ? [] : admissionsOf(people, viewer.person);
    const { ballot: _ballot, ...may } = possibleWithProposal(tables, viewer, row, admissions, momentOf(at, this.log, this.clock));
    const named = await this.names.adding(position, viewer, NAMED);
    // Visitors can do nothing, whatever the time.
    return (viewer.person === undefined ? answer : timedAnswer)(position, { ...named(shownTo(viewer, row)), may });
  }
}
