// Texts about the council.
import { message } from '#messages';
import { told } from './writing.texts.ts';

export const council = {
  who: 'Who decides?',
  bodies: {
    council: told(
      'The council',
      'The stewards vote openly, and more than half must say yes. The members can end what they decide.',
    ),
    members: told('All members', 'Everybody votes. The council cannot change or end what the members put in force.'),
  },
  matters: {
    resolutions: 'Resolutions, such as a fee or a purchase',
    protocols: 'Protocols, such as keeping a material here',
    barriers: 'Barriers, for up to 90 days',
  },
  notHandedOver: 'All members decide this, because the charter does not hand it to the council.',
  membersOnly: 'All members decide this. The council can change or end only what it decided itself.',
  toMembers: 'Put it to the members',
  askMembers: 'Ask the members to end it',
  lastWord: message<{ needed: number }>(
    'The members have the last word. Your proposal is admitted by a steward, or by the support of {needed, plural, =1 {one member} other {<spelled>{needed}</spelled> members}}. You can then call their vote yourself.',
  ),
  decides: 'The council decides.',
  voted: 'Voted on by the council.',
  isVoting: 'The council is voting',
  yourVote: 'Your vote as a councillor',
  watch: 'See the ballots, or comment',
  membersPrevail: 'If the council’s resolutions contradict the members’, the members’ apply.',
  votes: {
    yes: 'Yes',
    no: 'No',
    abstain: 'Abstained',
    'stepped-out': 'Stepped out',
    absent: 'Absent',
    'not-yet': 'Has not voted yet',
    'did-not-vote': 'Did not vote',
    'left-office': 'Left office without voting',
  },
  leaversCouldHaveCarried: 'Councillors who left office without voting could have carried it.',
  tooFew: 'The council cannot decide, because it has fewer than three stewards.',
  termsOver: message<{ names: string; count: number }>(
    'The council cannot decide, because {count, plural, =1 {a steward’s term has} other {the terms of {count} stewards have}} run out{hasNames, select, true { ({names})} other {}}. They stay on for everyday duties, but cannot vote. Elect a council, or let the members decide.',
  ),
  repeats: {
    ended: message<{ day: string }>('The members ended a decision with this title or text on {day}.'),
    rejected: message<{ day: string }>('The members rejected a proposal with this title or text on {day}.'),
  },
  councillors: 'Councillors in office',
  entitled: message<{ count: number }>('{count} councillors were in office when the vote was called.'),
  needs: message<{ needed: number; size: number }>('{needed} of the {size} councillors must say yes.'),
  needed: message<{ needed: number; size: number }>('{needed} of the {size} councillors had to say yes.'),
  onRoll: message<{ size: number }>(
    'The council voted: the {size} stewards who were in office when the vote was called.',
  ),
  waits: 'A decision of the council waits, so that any member can dispute it.',
  vetoed:
    'It passed, but guardians stopped it. The council cannot override a veto, but anybody can propose it to the members.',
  judges: 'No arbiter is available, so the judges are drawn at random from the members who are not on the council.',
  share: message<{ title: string; until: string }>('The council votes on “{title}” until {until}.'),
  meeting: {
    name: 'Council meeting',
    who: 'Who meets?',
    bodies: {
      council: told(
        'The council',
        'The stewards are invited, and vote on the council’s proposals. Any member can listen.',
      ),
      members: told('All members', 'Everybody is invited.'),
    },
    needsNotice: message<{ notice: string }>(
      'The council can vote in the room only if its meeting is called, and last moved, at least {notice} before it begins.',
    ),
    proposalsHint: 'The council can decide its own proposals in the room.',
    present: message<{ count: number; size: number; needed: number; isEnough: boolean }>(
      '{count} of {size} councillors {count, plural, =1 {is} other {are}} present. {isEnough, select, true {A decision} other {That is too few: a decision}} takes {needed} yes votes.',
    ),
    forDiscussion: {
      council: 'For discussion only: the council decides it.',
      members: 'For discussion only: all members decide it.',
    },
    powerless: 'This meeting cannot vote, because the members have taken their decisions back from the council.',
  },
};
