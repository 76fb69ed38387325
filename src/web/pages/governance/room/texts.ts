// Texts for deciding in the room.
import { message, sentence, type Link } from '#messages';
import { roomEvents } from './event.texts.ts';

export const room = {
  ...roomEvents,
  off: 'The charter does not let a meeting vote in the room.',
  allow: 'Propose allowing it',
  calledTooLate: message<{ notice: string }>(
    'This meeting cannot vote, because it was called or moved less than {notice} before it begins.',
  ),
  timeOver: 'This meeting can start no more votes, because it began over four hours ago.',
  needsNotice: message<{ notice: string }>(
    'A meeting can vote in the room only if it is called, and last moved, at least {notice} before it begins.',
  ),
  proposalsHint: message<{ notice: string }>(
    'The meeting can decide those that are admitted and on its agenda {notice} before it begins.',
  ),
  present: message<{ count: number; members: number }>(
    '{count} of {members, plural, =1 {1 member} other {{members} members}} {count, plural, =1 {is} other {are}} present.',
  ),
  countedAt: message<{ time: string }>('(Counted at {time}.)'),
  onlyInMinutes: message<{ names: string }>(
    'Only the minutes list {names}. To be counted here, they check in, or a steward ticks them off.',
  ),
  enough: {
    both: 'That is enough for an ordinary vote, and for a change of the charter.',
    ordinary: message<{ charter: number }>(
      'That is enough for an ordinary vote. A change of the charter takes {charter}.',
    ),
    neither: message<{ ordinary: number; charter: number }>(
      'That is too few: an ordinary vote takes {ordinary}, and a change of the charter {charter}.',
    ),
  },
  proxy: {
    form: {
      title: 'Name a proxy',
      fields: { to: { label: 'Who votes for you at this meeting?', hint: 'Ask them first whether they will come.' } },
      consequence:
        'Members see whom you named, and that you cannot come. If you vote yourself, your own vote counts. It ends with the meeting, and you can take it back before.',
      submit: 'Let them vote for me',
    },
    limits: 'Proxies do not count in a secret vote or a show of hands, or on a text that was not announced.',
    yours: message<{ name: string }>('Your proxy is {name}. If you vote yourself, your own vote counts.'),
    change: 'Change your proxy',
    takeBack: 'Take back the proxy',
    held: message<{ names: string }>('Your ballot also counts for {names}, unless they vote themselves.'),
    holds: message<{ name: string; names: string }>('{name} is the proxy for {names}.'),
    absent: message<{ name: string }>('{name} is not present.'),
    cannotCome: message<{ name: string }>('{name} cannot come either, so these votes may be lost.'),
    excused: message<{ name: string }>('{name} (cannot come)'),
    task: message<{ title: string; names: string }>('You are the proxy for {names} at “{title}”'),
    lostTask: message<{ title: string; name: string }>('Your proxy, {name}, cannot come to “{title}” either'),
    overCap: message<{ cap: number }>(
      'The charter’s limit is {cap} for each holder, so the other votes would be lost.',
    ),
    represented: message<{ count: number }>('{count} more {count, plural, =1 {is} other {are}} represented by proxy.'),
    othersCount: message<{ represented: number }>(
      'But {represented, plural, =0 {delegated votes} other {other delegated votes}} count too, and may make up the difference.',
    ),
  },
  item: {
    announced: 'This meeting can decide it.',
    admitBy: message<{ when: string }>('To count as announced, it must be admitted by {when}.'),
    amended: 'Its text was changed after the notice.',
    floor: 'It was not announced.',
    undecidable: 'For discussion only: it was not announced in time as it now stands.',
    noProposer: 'For discussion only: it was not announced, and its proposer is not present.',
    sealed: 'For discussion only: its ballots would be sealed.',
    plain: sentence<{ link: Link; when: string }>(
      'For discussion. <link>Make it a proposal</link> by {when} if the meeting is to decide it.',
    ),
    plainNow: 'For discussion. To decide something, move a motion.',
  },
  ofAll: message<{ needed: number; roll: number }>(
    'It needs {needed, plural, =1 {1 yes vote} other {{needed} yes votes}}, the majority of all {roll} members.',
  ),
  closesSooner:
    'The vote closes sooner once everybody present has cast their own ballot: after at least two minutes, and 30 seconds after the last change.',
  closedSooner: 'The vote closed before its time was up, because everybody present had voted.',
  starters: message<{ names: string }>('{names} can start the vote.'),
  voteNow: {
    title: 'Vote now',
    fields: { byHands: { label: 'How do people vote?' }, minutes: { label: 'How many minutes at most?' } },
    consequence:
      'The vote opens at once, for everybody on its roll. Nobody can then change the text, or lengthen or shorten the vote.',
    submit: 'Open the vote',
  },
  anotherIsOpen: message<{ title: string }>(
    'The vote on “{title}” is still open. If both run at once, people may vote on the wrong one.',
  ),
  amendmentWaits: 'A suggested change has not been answered yet. If you open the vote, it lapses.',
  withdraw: {
    title: 'Withdraw the motion',
    fields: {},
    consequence: 'The ballot stops, and no vote is counted. The minutes say so, and anybody can move it again.',
    submit: 'Yes, withdraw it',
  },
  mistyped: 'Mistyped? Time left to withdraw it',
  inPlace: {
    label: 'Is it for an item on an agenda?',
    hint: 'The proposal takes that item’s place, so that the meeting can decide it.',
    choose: 'Choose the item',
    item: message<{ words: string; meeting: string; day: string }>('{words} ({meeting}, {day})'),
    submit: 'Admit it in the item’s place',
  },
  onPhones: 'On their phones',
  byHands: 'By a show of hands. Two tellers must sign in to count, and usually two other stewards to name them.',
  minutesHint:
    'From 2 to 60. A vote on phones closes sooner once everybody present has voted. It also waits for anybody who was unticked.',
  privacy: { open: 'Members can see each ballot that is cast on a phone.', secret: 'The ballot is secret.' },
  unable: {
    noSignIn: message<{ names: string }>('{names} cannot vote without a sign-in.'),
    entered: message<{ names: string }>(
      '{names} cannot vote on a phone. Two stewards can enter their ballots if they are present, and the vote then runs its full time.',
    ),
    tooNew: message<{ names: string }>('{names} joined too recently to vote.'),
  },
  open: 'The vote is open',
  counting: 'The votes are being counted.',
  turnout: message<{ cast: number; present: number }>(
    '{cast, plural, =0 {Nobody has} =1 {1 member has} other {{cast} members have}} voted. {present} {present, plural, =1 {is} other {are}} present.',
  ),
  timeLeft: 'Time left',
  voted: 'You have voted.',
  result: {
    carried: 'Carried',
    notCarried: 'Not carried',
    undecided: 'Not decided',
    elected: 'The result',
    returned: 'It goes back to discussion, and can be put to the vote again.',
    interrupted: 'The service was down during this vote, so no ballot was counted.',
    withdrawn: 'Its proposer withdrew it during the ballot. No vote was counted, and anybody can move it again.',
    runoffReturned: 'It goes back to discussion, and now takes an ordinary vote or a later meeting.',
    takesEffect: message<{ when: string; isDisputable: boolean }>(
      'It takes effect {when}{isDisputable, select, true {, unless the vote is disputed} other {}}.',
    ),
    withFirstRound: 'It takes effect together with the first round.',
  },
  motion: {
    title: 'Move a motion',
    label: 'I move that…',
    act: 'Move it',
    again: 'Move it again',
    kinds: 'Or start from a kind of proposal',
    atMeeting: message<{ title: string }>('“{title}” is under way, and can decide this at once.'),
    move: 'Move it at the meeting',
  },
  runAgain: {
    title: 'Run it again',
    fields: { minutes: { label: 'How many minutes at most?' } },
    consequence: 'There is only one second round. Those who were elected in the first stay elected.',
    submit: 'Open the second round',
  },
  runoff: message<{ seats: number; names: string }>(
    'A second round can fill {seats, plural, =1 {the empty seat} other {the {seats} empty seats}}. Standing: {names}.',
  ),
  firstRoundStands: 'Those who were elected in the first round stay elected.',
  bySteward: 'Any steward can start it.',
  standDown: {
    title: 'Withdraw from the second round',
    fields: {},
    consequence: 'Your name will not be on its ballot. You cannot undo this.',
    submit: 'Yes, I withdraw',
  },
  screen: {
    link: 'Show on a screen',
    scan: 'Scan this to vote',
    join: 'Scan this to check in and vote',
    over: 'The meeting is over. Scan this for its minutes.',
    lost: 'This screen has lost the connection, so it may be out of date. It keeps trying.',
    readOn: 'Read the whole text on your phone.',
    signIn: 'A member must sign in on this screen for it to show names and turnout.',
  },
  toDecide: message<{ title: string; when: string }>('To be decided at “{title}”, {when}'),
  onAgenda: 'On a meeting’s agenda',
  leavesMeeting: 'The meeting can then no longer decide it.',
  canDecide: message<{ when: string }>('A meeting can decide it in the room, if it begins after {when}.'),
};
