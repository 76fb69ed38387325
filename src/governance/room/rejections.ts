// Rejections for votes in the room, motions from the floor and second rounds.
import { defineRejections } from '#kernel';

export const roomRejections = defineRejections({
  NoRoomVotes: [
    409,
    'the charter does not let this meeting vote in the room',
    'Put the proposal to an ordinary vote, or propose changing the charter.',
  ],
  CalledTooLate: [
    409,
    'this meeting was called or moved too late to vote',
    'Members need three days’ notice, and the charter’s reading time. Use an ordinary vote, or call another meeting.',
  ],
  TimeToVoteOver: [
    409,
    'a meeting can start votes only in its first four hours',
    'Use an ordinary vote, or call another meeting.',
  ],
  NotFromTheFloor: [
    422,
    'a meeting can decide this only if it was announced in time',
    'A motion from the floor is answered with yes or no, leaves the charter as it is, and is about no person. Use an ordinary vote, or a later meeting.',
  ],
  ChoicesChanged: [
    422,
    'this election or choice was changed after it was announced',
    'Only candidates can be added then. Use an ordinary vote, or a later meeting.',
  ],
  NotSealedInRoom: [
    422,
    'a vote in the room is open or secret, never sealed',
    'The proposer can ask for another kind of ballot. Otherwise, use an ordinary vote.',
  ],
  ProposerNotPresent: [
    409,
    'a proposal that was not announced can be decided only while its proposer is present',
    'Wait for them, or move a motion of your own.',
  ],
  MoverNotPresent: [403, 'only a member who is present can move a motion', 'Check in first.'],
  NotAFloorMotion: [
    409,
    'only a motion from the floor can be withdrawn during its ballot',
    'This vote runs to its end. Tell the meeting about the mistake, and vote against it.',
  ],
  TooLateToWithdraw: [
    409,
    'a motion can be withdrawn only in the first two minutes of its ballot',
    'This vote runs to its end. Tell the meeting about the mistake, and vote against it.',
  ],
  NoSeatToFill: [
    409,
    'there is no empty seat that a second round could fill',
    'It follows a meeting’s election, once, if a tie or too few votes left a seat empty. Otherwise, propose a new election.',
  ],
  NoCandidateLeft: [409, 'every candidate is elected or has withdrawn', 'Propose a new election for the empty seats.'],
  NotACandidate: [403, 'you would not stand in the second round', 'You do not need to do anything.'],
});
