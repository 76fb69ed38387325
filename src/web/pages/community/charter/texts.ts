import { message, pair } from '#messages';
import { charterEvents } from './event.texts.ts';

export const charter = {
  title: 'The charter',
  headline: pair<{ name: string }>('The charter says', 'how {name} decides.'),
  explained:
    'Members vote on proposals. A proposal can create a protocol: a rule that Biolithic enforces. The settings below say how votes work, and only a vote can change them.',
  forIdea: message<{ title: string }>('Choose what your idea “{title}” should change.'),
  changeIt: 'Change',
  propose: message<{ setting: string }>('Propose a change: {setting}'),
  text: {
    title: 'What we agree on',
    willRead: message<{ text: string }>('The charter’s text becomes: “{text}”'),
    replaces: message<{ text: string }>('It replaces: “{text}”'),
    difference: 'The charter’s text',
    overtaken: 'The charter’s text has changed. Here is how yours differs from it:',
  },
  name: {
    title: 'Our name',
    label: 'The new name',
    willBe: message<{ name: string }>(
      'The community will be called “{name}”. Earlier minutes and reports get the new heading too.',
    ),
  },
  off: 'Not in use',
  groups: {
    deciding: 'How we decide',
    ballots: 'Ballots',
    aftermath: 'After a vote',
    members: 'Members',
    yard: 'Materials and defence',
    chronicle: 'Stories and the public',
  },
  change: {
    now: 'Now:',
    instead: 'Your proposal',
    title: 'Title',
    titled: message<{ rule: string }>('Charter change: {rule}'),
    why: 'Why?',
    consequence: 'You will see the old and the new setting side by side before you submit the proposal.',
    submit: 'See what it would do',
    membersOnly: 'Only members can propose a change.',
  },
  unit: 'Unit',
  matters: { resolutions: 'resolutions', protocols: 'protocols', barriers: 'barriers' },
  units: { days: 'days', hours: 'hours', minutes: 'minutes', seconds: 'seconds' },
  zeroIsNone: 'Enter 0 for none.',
  noLimit: 'Leave empty for no limit.',
  shareHint: 'Such as 1/3 or 40%.',
  topicsHint: 'Separated by commas, or empty.',
  comparison: 'It takes',
  moreThan: message<{ share: string }>('more than {share}'),
  atLeast: message<{ share: string }>('at least {share}'),
  privacies: { open: 'open', sealed: 'sealed until the close', secret: 'secret' },
  needs: message<{
    majority: string;
    quorum: string | undefined;
    turnout: string | undefined;
    floor: string | undefined;
  }>(
    '{majority} of the yes and no votes{hasQuorum, select, true {, with at least {quorum} of the voters saying yes or no} other {}}{hasTurnout, select, true {, with at least {turnout} of them taking part} other {}}{hasFloor, select, true {, with at least {floor} of them saying yes} other {}}',
  ),
  /** Sentences that describe each rule. A duration or fraction argument is undefined if the rule is turned off. */
  says: {
    sponsors: message<{ count: number }>(
      'A proposal is admitted by one steward, or by <spelled>{count}</spelled> {count, plural, =1 {member} other {members}} besides its author.',
    ),
    reading: message<{ time: string | undefined }>(
      '{hasTime, select, true {Members have {time} to read the final text before voting begins.} other {Voting begins as soon as the vote is called.}}',
    ),
    voting: message<{ time: string }>('Members have at least {time} to vote.'),
    decision: message<{ ordinary: string; charter: string }>(
      'A proposal needs {ordinary}. A charter change or an expulsion needs {charter}.',
    ),
    earlyClose: message<{ isOn: boolean }>(
      '{isOn, select, true {Once everybody has voted, a steward can close the vote early: at once if it is open and unanimous, otherwise when the ballots have stopped changing.} other {Every vote stays open until its closing date.}}',
    ),
    showOfHands: message<{ isOn: boolean }>(
      '{isOn, select, true {A meeting can decide an ordinary proposal by a show of hands, if it was announced three days ahead.} other {Meetings do not decide by a show of hands.}}',
    ),
    roomVotes: message<{ isOn: boolean }>(
      '{isOn, select, true {A meeting can vote in the room, within minutes, if it was called at least three days ahead. What was not announced by then needs the majority of all members.} other {Meetings cannot start a vote in the room.}}',
    ),
    enteredBallots: message<{ isOn: boolean }>(
      '{isOn, select, true {In an open vote, a steward can enter the ballot of a member who has no sign-in. A second steward confirms having heard it.} other {Stewards cannot enter a ballot for anybody else.}}',
    ),
    canvass: message<{ time: string | undefined }>(
      '{hasTime, select, true {Members can vote on paper. After the close, officers have {time} to count the papers.} other {There are no paper votes.}}',
    ),
    privacy: message<{ usual: string; persons: string; allowed: string }>(
      'Ballots are usually {usual}. Ballots about people are {persons}.{hasAllowed, select, true { A proposal may ask for them to be {allowed}.} other {}}',
    ),
    trustees: message<{ count: number; time: string }>(
      'It takes <spelled>{count}</spelled> trustees to open sealed ballots, within {time}.',
    ),
    delegation: message<{ topics: string; cap: number }>(
      'Members can let somebody else vote for them.{hasTopics, select, true { They can choose by topic: {topics}.} other {}}{cap, plural, =0 {} =1 { Nobody carries more than one other vote.} other { Nobody carries more than <spelled>{cap}</spelled> other votes.}}',
    ),
    noDelegation: 'Nobody can vote for somebody else.',
    lateSwing: message<{ share: string | undefined }>(
      '{hasShare, select, true {If the outcome flips in the last {share} of the voting time, the vote is extended once by the same length of time.} other {A vote is not extended when its outcome flips late.}}',
    ),
    outage: message<{ time: string | undefined }>(
      '{hasTime, select, true {If the service is down for more than {time}, open votes and the time for a dispute or a veto are extended.} other {An outage does not extend a vote.}}',
    ),
    objections: message<{ time: string | undefined }>(
      '{hasTime, select, true {Members have {time} to object to a list of voters or an imported register.} other {There is no period for objecting to a list of voters.}}',
    ),
    contest: {
      close: message<{ time: string }>('A close result waits {time}, so that it can be disputed.'),
      ordinary: message<{ time: string }>('Every ordinary result can be disputed for {time}.'),
      charter: message<{ time: string }>('A charter change or an expulsion can be disputed for {time}.'),
      none: 'No result waits, and no vote can be disputed.',
    },
    disputes: message<{ count: number; time: string }>(
      'A dispute is heard by <spelled>{count}</spelled> {count, plural, =1 {judge} other {judges}}, drawn at random, with {time} to decide.',
    ),
    noDisputes: 'Votes cannot be disputed.',
    timelock: {
      ordinary: message<{ time: string }>('An ordinary decision waits {time} before it takes effect.'),
      charter: message<{ time: string }>('A charter change or an expulsion waits {time} before it takes effect.'),
      none: 'A decision takes effect as soon as it is final.',
    },
    veto: message<{ count: number; time: string; grounds: string; needs: string }>(
      '<capital><spelled>{count}</spelled></capital> {count, plural, =1 {guardian} other {guardians}} can stop a decision within {time}, on these grounds: {grounds}. Overriding a veto needs {needs}.',
    ),
    noVeto: 'Guardians have no veto.',
    emergency: message<{
      conveners: string;
      presence: string;
      voting: string;
      needs: string;
      effect: string;
      notice?: string | undefined;
      every?: string | undefined;
    }>(
      'Any {conveners} can call an emergency meeting{hasNotice, select, true { with a notice period of {notice}} other {}}{hasEvery, select, true {, at least {every} after the last one} other {}}. At least {presence} of the voters must attend. Those present have {voting} to vote, and a proposal needs {needs}. It lasts {effect}, unless an ordinary vote ratifies it.',
    ),
    rollCall: 'A steward can tick off who is present.',
    noEmergency: 'There are no emergency meetings.',
    admission: message<{ count: number }>(
      'It takes <spelled>{count}</spelled> {count, plural, =1 {steward} other {stewards}} to admit a new member.',
    ),
    membershipBeforeFreeze: message<{ time: string | undefined }>(
      '{hasTime, select, true {New members wait {time} before they can vote.} other {New members take part in every vote that is called after they join.}}',
    ),
    roleMinimum: message<{ roles: string }>('These roles must always have at least this many people: {roles}.'),
    invitation: message<{ time: string }>('An invitation is valid for {time}.'),
    token: message<{ time: string }>('An unused device stays signed in for up to {time}.'),
    recovery: message<{ time: string; isSet: boolean }>(
      'Two stewards let somebody who has lost every device back in, after a wait of {time}.{isSet, select, true { Every member sees it on Today. If there is no second steward, another member confirms. The new sign-in cannot change ballots cast before it.} other {}}',
    ),
    publicity: message<{ totals: boolean; outflows: boolean; names: boolean; pictures: boolean }>(
      '{totals, select, true {Totals of material may be published{outflows, select, true {, with where it went: losses, landfill and CO₂e avoided} other {}}.} other {Totals of material are not published.}} {names, select, true {Outside parties may be named.} other {Outside parties are named only where a protocol or a barrier is about them.}} {pictures, select, true {Pictures, sound and film may be published, if the people in them agree.} other {Pictures, sound and film are not published.}} Where material is stored is never published.',
    ),
    privateDecisions: message<{ isOn: boolean }>(
      '{isOn, select, true {Only members can read proposals, comments, results, resolutions, agendas and minutes. People can always read a proposal that they could vote on, or that is about them. The charter, protocols, barriers and anything quoted in a story are public.} other {Anybody can read admitted proposals, their comments and results, resolutions, agendas and minutes, including any names typed in them. Proposals and meetings that were begun in private stay private. So does a repeating meeting, until it is called anew.}}',
    ),
    council: message<{ matters: string; reading: string | undefined; voting: string }>(
      'The stewards are the council, and can decide {matters}. More than half of them must say yes. {hasReading, select, true {Their vote opens after {reading} of reading, and} other {Their vote}} lasts at least {voting}. The council cannot change or end what the members put in force, though a barrier stops even those whom they allow. The members can end what it decided.',
    ),
    noCouncil: 'All members vote on everything. The stewards decide nothing as a council.',
    holds: message<{ isOn: boolean }>(
      '{isOn, select, true {During an incident, a keeper or guardian can put the lots at its place on hold for up to 72 hours. Any steward can lift the hold. Repeating it within 30 days needs a vote.} other {Nobody can put lots on hold during an incident.}}',
    ),
    corroborations: message<{ count: number }>(
      'It takes <spelled>{count}</spelled> {count, plural, =1 {witness} other {witnesses}} besides the reporter to confirm sabotage.',
    ),
    largeDifference: message<{ amount: string }>(
      'A correction or count of more than {amount} kilograms, litres or pieces needs a second person.',
    ),
  },
  rules: {
    decision: 'What a vote needs',
    reading: 'Time to read before a vote',
    voting: 'Time to vote',
    lateSwing: 'Late swings',
    outage: 'Outages',
    admission: 'Admitting a member',
    largeDifference: 'Large corrections',
    membershipBeforeFreeze: 'Time as a member before voting',
    invitation: 'Time to accept an invitation',
    token: 'How long people stay signed in',
    recovery: 'Wait after a lost phone',
    holds: 'Putting lots on hold',
    council: 'What the council decides',
    privateDecisions: 'Who can read decisions',
    publicity: 'What may be public',
    corroborations: 'Witnesses who confirm sabotage',
    canvass: 'Paper votes',
    enteredBallots: 'Entering ballots for members without a sign-in',
    objections: 'Time to object to a roll',
    sponsors: 'Admitting a proposal',
    emergency: 'Emergency meetings',
    roleMinimum: 'Minimum number of people in each role',
    privacy: 'Who sees ballots',
    delegation: 'Delegating a vote',
    contest: 'Time to dispute a vote',
    timelock: 'Wait before a decision takes effect',
    veto: 'Guardians’ veto',
    disputes: 'Judges for disputes',
    earlyClose: 'Closing a vote early',
    showOfHands: 'Deciding by a show of hands',
    roomVotes: 'Voting in the room',
  },
  /** Field labels, where the name above will not do. */
  settings: {
    'council.decides': 'The council may decide',
    'council.reading': 'Reading time before the council’s vote',
    'council.voting': 'Shortest vote of the council',
    lateSwing: 'Final period in which a swing extends the vote',
    outage: 'Outage that extends a vote',
    largeDifference: 'Largest correction that one person can make alone (kg, litres or pieces)',
    canvass: 'Time to count paper votes',
    sponsors: 'Members needed to admit a proposal without a steward',
    admission: 'Stewards needed to admit a member',
    privateDecisions: 'Only members can read proposals and minutes',
    'decision.ordinary.quorum': 'Quorum: voters who must say yes or no',
    'decision.ordinary.threshold': 'Majority: votes that must be yes',
    'decision.ordinary.turnout': 'Turnout, counting abstentions',
    'decision.ordinary.floor': 'Share of all voters who must say yes',
    'decision.charter.quorum': 'Quorum for charter changes and expulsions',
    'decision.charter.threshold': 'Majority for charter changes and expulsions',
    'decision.charter.turnout': 'Turnout for charter changes and expulsions',
    'decision.charter.floor': 'Share of all voters who must say yes to those',
    'privacy.usual': 'Ballots are usually',
    'privacy.persons': 'Ballots about people are',
    'privacy.allowed': 'A proposal may ask for',
    'privacy.trustees': 'Trustees needed to open sealed ballots',
    'privacy.release': 'Time for trustees to open them',
    'delegation.allowed': 'Members can let somebody else vote for them',
    'delegation.topics': 'Topics',
    'delegation.cap': 'Most votes that one delegate carries',
    'contest.close': 'After a close result',
    'contest.ordinary': 'After every ordinary vote',
    'contest.charter': 'After a charter change or an expulsion',
    'disputes.arbiters': 'Judges for each dispute',
    'disputes.ruling': 'Time to decide',
    'timelock.ordinary': 'For ordinary decisions',
    'timelock.charter': 'For rule changes and expulsions',
    'veto.guardians': 'Guardians needed for a veto (0 for no veto)',
    'veto.window': 'Time to veto',
    'veto.grounds': 'Grounds for a veto',
    'veto.override.quorum': 'Quorum to override a veto',
    'veto.override.threshold': 'Majority to override a veto',
    'emergency.conveners': 'Who can call one? Tick none to have no emergency meetings.',
    'emergency.notice': 'Notice',
    'emergency.presence': 'Voters who must attend',
    'emergency.rollCall': 'A steward can tick off who is present',
    'emergency.voting': 'Time to vote',
    'emergency.decision.quorum': 'Quorum among those present',
    'emergency.decision.threshold': 'Majority',
    'emergency.effect': 'How long a decision lasts unless it is ratified',
    'emergency.every': 'Shortest gap between two meetings',
    'publicity.totals': 'Totals of material may be published',
    'publicity.outflows': 'The totals also show where material went: losses, landfill and CO₂e avoided',
    'publicity.names': 'Outside parties, such as companies, may be named',
    'publicity.pictures': 'Pictures, sound and film may be published',
    'roleMinimum.steward': 'Stewards',
    'roleMinimum.keeper': 'Keepers',
    'roleMinimum.guardian': 'Guardians',
    'roleMinimum.arbiter': 'Arbiters',
    'roleMinimum.auditor': 'Auditors',
  },
  ...charterEvents,
};
