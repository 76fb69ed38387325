// Routes for deciding in the room.
import { Controller, Post, Put } from '@nestjs/common';
import { Acting, Command, Commands, Creates, Describes, ForLinkedPersons, Rejects } from '#http';
import { MoveMotion, NameProxy, RunAgain, VoteNow, WithdrawCandidacy, WithdrawMotion } from './room.commands.ts';
import { BEYOND_THE_COUNCIL } from '../proposal-state/council.ts';

const CANNOT_VOTE = ['NoSuchSession', 'NoRoomVotes', 'CalledTooLate', 'TimeToVoteOver'] as const;
const OF_THE_MEETING = [...CANNOT_VOTE, 'NoCouncil', 'SessionNotOpen'] as const;

const OF_A_FREEZE = [
  'NoSuchProposal',
  'CommunityNotInForce',
  'StewardRequired',
  'OwnCase',
  'NotSealedInRoom',
  'RegisterBeingEntered',
  'SunsetTooEarly',
  'ResolutionNotInForce',
  ...BEYOND_THE_COUNCIL,
  'CouncilTooSmall',
  'CannotBeRequired',
  'PrivacyNotAllowed',
  'RollNotLaidOpen',
  'ObjectionsOpen',
] as const;

@Controller()
export class RoomController {
  constructor(private readonly commands: Commands) {}

  @Post('proposals/:proposal/room-vote')
  @ForLinkedPersons()
  @Describes(
    'Start a vote in the room',
    'For stewards, if the charter has `roomVotes`, in the first four hours of a session that was called three days ' +
      'ahead. It admits the proposal if need be, and opens an ordinary vote that lasts minutes. A text that was ' +
      'not announced needs the majority of all members (`rule.ofAllMembers`). The vote closes sooner once everybody ' +
      'present has voted. Without a quorum or that majority, the proposal returns to deliberation.',
  )
  @Rejects(
    ...OF_THE_MEETING,
    ...OF_A_FREEZE,
    'WrongPhase',
    'OwnProposal',
    'TextChanged',
    'NeedsRebase',
    'NotOnSessionAgenda',
    'ForTheOtherBody',
    'NotFromTheFloor',
    'ChoicesChanged',
    'ProposerNotPresent',
    'NoShowOfHands',
    'NotForShowOfHands',
  )
  voteNow(@Command(VoteNow) command: VoteNow, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('sessions/:session/motions')
  @ForLinkedPersons()
  @Describes(
    'Move a motion from the floor',
    'For any member who is present, while the session can vote. The proposal joins the end of the agenda.',
  )
  @Rejects(
    ...OF_THE_MEETING,
    'CommunityNotInForce',
    'MembersOnly',
    'MoverNotPresent',
    'ForTheOtherBody',
    'NoSuchProposal',
    'WrongPhase',
    'AlreadyOnAgenda',
    'AgendaIsFull',
    'NotFromTheFloor',
  )
  move(@Command(MoveMotion) command: MoveMotion, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('sessions/:session/proxy')
  @ForLinkedPersons()
  @Describes(
    'Name a proxy for one session',
    'Gives a disclosed delegation with the scope `session.<id>`, for the votes in that session’s room. It ranks ' +
      'between a proposal’s and a topic’s. Revoke it like any delegation.',
  )
  @Rejects(
    ...CANNOT_VOTE,
    'NoProxyInCouncil',
    'DelegationOff',
    'MembersOnly',
    'OwnDelegate',
    'DelegateNoMember',
    'SameDelegation',
  )
  nameProxy(@Command(NameProxy) command: NameProxy, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('proposals/:proposal/room-vote/withdrawal')
  @ForLinkedPersons()
  @Describes(
    'Withdraw a motion during its ballot',
    'For the proposer of a motion from the floor, in the first two minutes of its ballot. No ballot is counted, and ' +
      'anybody can move the same words again.',
  )
  @Rejects('NoSuchProposal', 'WrongPhase', 'NotTheProposer', 'NotOnesOwn', 'NotAFloorMotion', 'TooLateToWithdraw')
  withdrawMotion(@Command(WithdrawMotion) command: WithdrawMotion, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('proposals/:proposal/runoff')
  @ForLinkedPersons()
  @Describes(
    'Run a meeting’s election again',
    'For any steward, once, while that session can vote. The second round is a new proposal, for the seats that ' +
      'stayed empty, among all the unelected who have not withdrawn.',
  )
  @Creates()
  @Rejects(...OF_THE_MEETING, ...OF_A_FREEZE, 'NoSeatToFill', 'NoCandidateLeft')
  runAgain(@Command(RunAgain) command: RunAgain, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('proposals/:proposal/candidacy/withdrawal')
  @ForLinkedPersons()
  @Describes('Withdraw from the second round of an election', 'For a candidate who was not elected, until it starts.')
  @Rejects('NoSuchProposal', 'NoSeatToFill', 'NoCandidateLeft', 'NotACandidate')
  withdrawCandidacy(@Command(WithdrawCandidacy) command: WithdrawCandidacy, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
