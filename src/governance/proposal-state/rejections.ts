// Rejections for commands on proposals, and for their enactment.
import { defineRejections, refuse, type Decision } from '#kernel';
import type { ProposalEvent } from './proposal.events.ts';
import type { ExistingProposal, Proposal } from './proposal.ts';
import type { ProposalState } from './machine.ts';

export const proposalRejections = defineRejections({
  DecisionsArePrivate: [403, 'only members can read this', 'If you are a member, sign in.'],
  GuardianRequired: [403, 'only a guardian, acting in their own name, can do this', 'Take your concern to a guardian.'],
  NotTheProposer: [403, 'only the proposer can do this', 'Get in touch with them.'],
  OwnProposal: [
    403,
    'you cannot do this on your own proposal',
    'Leave it to someone else. To change the text, revise it directly.',
  ],
  OwnCase: [403, 'this matter involves you or a party you represent', 'Ask someone who is not involved to handle it.'],
  ProposalExists: [409, 'this proposal already exists', 'Open it from the list of proposals.'],
  NoSuchProposal: [404, 'this proposal could not be found', 'Check the link, or look for it in the list.'],
  WrongPhase: [
    409,
    'this cannot be done at the proposal’s current stage',
    'Open the proposal again to see what you can do now.',
  ],
  ClauseIdTwice: [422, 'two clauses have the same id', 'Give each clause its own.'],
  TooManyNamed: [
    422,
    'the proposal names more than 1,000 parties and materials',
    'Name fewer, or write a clause that applies to all.',
  ],
  OptionTwice: [422, 'two options have the same code', 'Give each its own, so that ballots can tell them apart.'],
  OptionNameTwice: [
    422,
    'two options have the same name',
    'Voters could not tell them apart. Rename one, or remove it.',
  ],
  SeatsNeedOneRole: [
    422,
    'only an election to one role can have several seats or replace the present holders',
    'Each option must name a different member, for the same role and term.',
  ],
  FirstDayTooFar: [
    422,
    'a term can begin at most 92 days from now',
    'Choose an earlier first day, or hold the election later.',
  ],
  FirstDaysDiffer: [
    422,
    'only an election to one role can have a first day',
    'Give every candidate the same role and term, or leave the first day out.',
  ],
  TermEndsBeforeStart: [422, 'the term would end before it begins', 'Check its first and its last day.'],
  TooFewCandidates: [422, 'there are more seats than candidates', 'Add candidates, or elect fewer people.'],
  TooFewSeats: [
    422,
    'the charter requires more people in this role than the election has seats',
    'Elect more people, or let the present holders stay.',
  ],
  NeedsRebase: [
    409,
    'another decision has changed the same protocol or part of the charter',
    'The proposer needs to rewrite this proposal first.',
  ],
  NoSuchCharterRevision: [422, 'this revision of the charter does not exist yet', 'Base your text on the current one.'],
  CharterRevisionRequired: [
    428,
    'the proposal does not say which revision of the charter it is based on',
    'It could overwrite newer changes. Read `charterRevision` from `GET /community`, and send it as ' +
      '`writtenAgainst`.',
  ],
  AnotherMatter: [
    422,
    'a proposal cannot change its subject once it has been admitted',
    'Keep to the same subject, or start a new proposal.',
  ],
  TextChanged: [409, 'the text has changed since you read it', 'Read the current version, then try again.'],
  TextUnchanged: [409, 'you have not changed anything yet', 'Edit the text before sending it.'],
  NoRebaseNeeded: [
    409,
    'this proposal is already up to date with the charter',
    'To change its text, revise it instead.',
  ],
  ProtocolNotInForce: [
    422,
    'this protocol is not in force, or has no term to renew',
    'Check the list of protocols in force.',
  ],
  BarrierNotRaised: [422, 'there is no such barrier to lift', 'It may already have ended. Check the list of barriers.'],
  ClauseNotSuspended: [
    422,
    'this clause is not suspended, so there is nothing to ratify',
    'Propose a change to the protocol instead.',
  ],
  SunsetTooEarly: [422, 'the measure would end before it could take effect', 'The proposal needs a later end date.'],
  NothingToCarryOut: [
    409,
    'there is nothing left to carry out',
    'The service handles this automatically, so you do not need to do anything.',
  ],
  RulesUnchanged: [422, 'these settings are the same as the current ones', 'Change at least one of them.'],
  CharterTextUnchanged: [422, 'this text is the same as the charter’s', 'Change at least one word.'],
  CharterTextOutdated: [
    409,
    'the text that this would replace is not the charter’s current text',
    'Read the charter, and start again from what it says now.',
  ],
  NoLongerWithdrawable: [
    409,
    'this proposal can no longer be withdrawn',
    'The vote has been called, or the proposal is already closed. Open it to see where it stands.',
  ],
  NotOnesOwn: [
    409,
    'you cannot withdraw a proposal that you took over from someone else',
    'You can revise it, or let the members vote on it.',
  ],
  ReadingTooShort: [
    422,
    'the vote would open before members have had the reading time the charter requires',
    'Choose a later start.',
  ],
  VotingTooShort: [422, 'the vote would be shorter than the charter allows', 'Choose a later closing time.'],
  VotingTooFar: [
    422,
    'the vote would open or close too late',
    'Reading and voting can each last up to 30 days longer than the charter’s minimum. Choose earlier dates.',
  ],
  NotYetDue: [
    409,
    'it is too early for this',
    'A waiting period or an earlier step has to finish first. Try again after that.',
  ],
  RollNotSealed: [409, 'the roll for this vote is not final yet', 'Try again shortly after the vote is called.'],
});

/** Runs `decide` if the proposal exists and is in one of the given phases; otherwise refuses. */
export function withProposalInPhase(
  state: Proposal,
  phase: ProposalState | readonly ProposalState[],
  decide: (present: ExistingProposal) => Decision<ProposalEvent>,
): Decision<ProposalEvent> {
  if (state.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
  if (![phase].flat().includes(state.status))
    return refuse(proposalRejections.WrongPhase({ phase: state.status, needed: phase }));
  return decide(state);
}

export const enactmentRejections = defineRejections({
  NotPassed: [
    409,
    'this proposal is not ready to be enacted',
    'It must first be certified as passed. Reload to see where things stand.',
  ],
  AwaitsAnother: [
    409,
    'this proposal depends on another that has not been enacted yet',
    'Wait for the outcome of that one.',
  ],
  SeatsFilledSince: [409, 'an election that was called later has filled these seats', 'Its winners keep them.'],
  AlreadyConcluded: [409, 'this proposal has already been dealt with', 'Reload to see where things stand.'],
});
