// Texts for proposals, votes and protocols.
import { message, pair } from '#messages';
import { moderation, takingBack } from '../deliberation/texts.ts';
import { elections } from './election.texts.ts';
import { ideas } from './idea.texts.ts';
import { proposal } from './proposal.texts.ts';
import { writing } from './writing.texts.ts';

export { clauses } from '#community/charter/clause.texts.ts';
import { decisionsEvents } from './event.texts.ts';

/** Labels for the bar that shows a vote's tally. */
export const roll = {
  yes: 'Yes',
  no: 'No',
  abstain: 'Abstain',
  notVoted: 'Not voted',
  uncounted: 'Not counted',
  together: message<{ cast: string; quorum: string }>('Yes and no together: {cast}. The quorum is {quorum}.'),
  /** What the figures are made of. */
  sources: {
    delegated: message<{ count: number; total: number }>(
      '{count, number} of the {total, number} votes {count, plural, =1 {was} other {were}} delegated.',
    ),
    entered: message<{ count: number }>(
      'Stewards entered {count, plural, =1 {one vote, for a member} other {# votes, for members}} without a sign-in.',
    ),
    paper: message<{ count: number }>('{count, plural, =1 {One member} other {# members}} voted on paper.'),
    unconfirmed: message<{ count: number }>(
      '{count, plural, =1 {One ballot that a steward entered is} other {# ballots that a steward entered are}} not counted, because no second steward has confirmed {count, plural, =1 {it} other {them}}.',
    ),
    spoiled: message<{ count: number }>(
      '{count, plural, =1 {One sealed vote} other {# sealed votes}} could not be read, and {count, plural, =1 {is} other {are}} not counted.',
    ),
    papersLater: 'Papers are counted after the close.',
    invalid: message<{ count: number }>(
      '{count, plural, =1 {One paper was} other {# papers were}} invalid or missing, and {count, plural, =1 {is} other {are}} not counted.',
    ),
    provisional: message<{ count: number }>(
      '{count, plural, =1 {One provisional ballot is} other {# provisional ballots are}} not counted, because the claim to a vote was not upheld.',
    ),
  },
};

/** Sentences about what could still change the outcome of an open vote. */
export const turning = {
  settled: 'It will pass, unless people change their votes.',
  passes: message<{ count: number; formatted: string }>(
    'As it stands, it passes. {formatted} more {count, plural, =1 {vote} other {votes}} against would defeat it.',
  ),
  fails: message<{ count: number; formatted: string }>(
    'As it stands, it fails. {formatted} more {count, plural, =1 {vote} other {votes}} in favour would carry it.',
  ),
  tooFew: message<{ count: number; formatted: string }>(
    'Too few people have voted so far. It would pass with {formatted} more {count, plural, =1 {vote} other {votes}} in favour.',
  ),
  lost: 'It can no longer pass, unless people change their votes.',
};

export const decisions = {
  ...writing,
  ...proposal,
  takingBack,
  moderation,
  ideas,
  elections,
  title: 'Decisions',
  headline: {
    open: message<{ count: number }>(
      '{count, plural, =0 {No vote is} =1 {One vote is} other {<capital><spelled>{count}</spelled></capital> votes are}} open.',
    ),
    discussed: message<{ count: number }>(
      '{count, plural, =1 {One proposal is} other {<capital><spelled>{count}</spelled></capital> proposals are}} being discussed.',
    ),
    decided: pair<{ count: number; formatted: string }>(
      '{count, plural, =0 {No vote} =1 {One vote} other {{formatted} votes}}',
      '{count, plural, =0 {has been held yet.} =1 {has been held so far.} other {have been held so far.}}',
    ),
  },
  turnout: {
    headline: pair<{ days: string; count: number; formatted: string; turnout: string }>(
      '{count, plural, =1 {One vote} other {{formatted} votes}}',
      '{count, plural, =1 {was} other {were}} decided {days}, with a turnout of {turnout}.',
    ),
    none: pair<{ days: string }>('No vote', 'was decided {days}.'),
    cast: message<{ voted: string; eligible: string }>('Votes cast: {voted} of a possible {eligible}.'),
    voted: message<{ voted: string; eligible: string }>('{voted} of {eligible} voted.'),
  },
  propose: 'Make a proposal',
  amendments: {
    title: 'Suggested changes',
    by: message<{ name: string; day: string }>('{name}, {day}'),
    suggest: 'Suggest a change',
    headline: pair<{ name: string }>('{name} suggests', 'a change.'),
    open: message<{ proposer: string }>('{proposer} has not answered yet.'),
    accepted: message<{ proposer: string; day: string }>('{proposer} accepted it on {day}.'),
    rejected: message<{ proposer: string; day: string; reason: string | null }>(
      '{proposer} declined it on {day}{hasReason, select, true {: “{reason}”} other {.}}',
    ),
    withdrawn: message<{ day: string }>('It was withdrawn on {day}.'),
    lapsed: 'It is out of date: the text has changed since, or the discussion has ended.',
    yours: 'Waiting for your answer',
    accept: 'Accept the change',
    acceptHint: 'If you accept it, it becomes your proposal’s text. Other suggestions are then out of date.',
    decline: 'Decline it',
    reason: 'Why not?',
    takeBack: 'Withdraw it',
    changes: 'What would change',
    does: 'What it does',
    more: 'It would also change how this is voted on.',
    lost: 'Removed',
    gained: 'New',
    topic: 'Topic',
    privacy: { open: 'Open ballot', secret: 'Secret ballot', sealed: 'Sealed ballot' },
  },
  delegating: {
    title: 'Who votes for you',
    headline: ['Who', 'votes for you'],
    link: 'Let somebody vote for you',
    nobody: 'Nobody. You vote yourself.',
    membersOnly: 'Members can let somebody vote for them. Sign in first, if you are one.',
    off: 'The charter does not allow this.',
    give: 'Let somebody vote for you',
    search: 'Find a member',
    to: 'Who?',
    choose: 'Choose a member',
    about: 'On what?',
    onProposal: message<{ title: string }>('Only on “{title}”'),
    onAll: 'On everything except secret votes',
    onTopic: message<{ topic: string }>('On everything about {topic}'),
    act: 'Let them vote for me',
    note: 'If you vote yourself, your own vote counts. You can take this back at any time.',
    notInSecret: message<{ areElectionsSecret: boolean }>(
      'Nobody can vote for you in a secret vote.{areElectionsSecret, select, true { Under the charter, elections and other votes about people are secret.} other {}}',
    ),
    isSecret: 'This vote is secret, so delegations do not count. If you usually vote for somebody, tell them to vote.',
    voteYourself: message<{ title: string; name: string }>('{title} (secret, so {name} cannot vote for you)'),
    takeBack: 'Take it back',
    takeBackFrom: message<{ name: string; about: string }>('Take it back: {name}, {about}'),
  },
  sponsors: message<{ names: string }>('Supported by {names}.'),
  formerSponsors: message<{ names: string }>(
    'The text or its files changed after {names} supported it. That support must be given again.',
  ),
  ownAdmission: 'Next, another steward must admit it: you cannot admit your own. Members’ support can admit it too.',
  sponsor: 'Support it',
  sponsorHint: message<{ needed: number }>(
    'If <spelled>{needed}</spelled> {needed, plural, =1 {member supports} other {members support}} it, it is admitted without a steward.',
  ),
  needsSupport: {
    title: message<{ title: string }>('“{title}” needs support'),
    declined: message<{ title: string }>('“{title}” was declined, and needs support to go on'),
    act: 'Read it',
  },
  search: 'Find a decision',
  find: 'Find',
  all: 'All proposals',
  open: 'Open votes',
  talked: 'Being discussed',
  called: 'Votes about to open',
  counting: 'Being counted',
  drafts: 'Ideas',
  awaitsSupport: 'Waiting for support',
  toAdmit: 'Waiting for a steward or for support',
  none: 'No proposals yet. Any member can make one.',
  arePrivate: 'Only members can read this community’s proposals, votes and minutes.',
  more: 'Show older ones',
  by: message<{ name: string }>('Proposed by {name}'),
  until: message<{ when: string }>('Open until {when}'),
  vote: 'Vote',
  youVoted: 'You voted',
  state: {
    draft: 'Idea',
    submitted: 'Waiting for a steward',
    inadmissible: 'Declined by a steward',
    deliberation: 'Being discussed',
    frozen: 'Vote called',
    voting: 'Vote open',
    'polls-closed': 'Being counted',
    canvass: 'Being counted',
    'voting-closed': 'Being counted',
    unsealing: 'Ballots are being opened',
    passed: 'Passed',
    failed: 'Failed',
    contestable: 'Passed, but can still be disputed',
    timelocked: 'Passed, but not in effect yet',
    vetoed: 'Stopped by guardians',
    'override-voting': 'Vote on a veto',
    'needs-rebase': 'Needs rewriting',
    enacted: 'Passed and carried out',
    'enactment-failed': 'Passed, but could not be carried out',
    'veto-upheld': 'Stopped for good',
    annulled: 'Annulled',
    expired: 'Expired',
    superseded: 'Superseded',
    lapsed: 'Lapsed',
    withdrawn: 'Withdrawn',
  },
  outcome: {
    passed: 'It passed.',
    NoQuorum: 'Too few people voted.',
    NotApproved: 'It failed.',
    Tied: 'It was a tie, so nothing changes.',
    Unopened: 'The ballots could not be opened.',
    NoMajorityOfAll: 'It lacked the majority of all members.',
  },
  elected: {
    ranked: message<{ title: string }>('“{title}” won: voters preferred it to each of the other options.'),
    approval: message<{ title: string }>('“{title}” won: it got the most ticks.'),
  },
  winner: message<{ title: string }>('Chosen: {title}.'),
  figures: {
    approval: message<{ votes: string; total: string }>('Ticked by {votes} of {total}'),
    ranked: message<{ first: string; votes: string; against: string }>(
      '{votes} ranked it above “{first}”, and {against} below',
    ),
  },
  order: message<{ titles: string }>('From first to last: {titles}'),
  approved: message<{ titles: string }>('You voted for: {titles}'),
  approvedNone: 'You voted for none of them.',
  marked: message<{ count: string }>('Ballots counted: {count}.'),
  counted: message<{ yes: string; no: string }>('{yes} yes, {no} no'),
  back: 'Back to all decisions',

  yourVote: 'Your vote',
  change: 'Change your vote',
  choice: { yes: 'Yes', no: 'No', abstain: 'Abstain' },
  seen: {
    open: message<{ until: string }>('Members can see how you voted. You can change it until {until}.'),
    secret: message<{ until: string }>('Nobody can see how you voted. You can change it until {until}.'),
    sealed: message<{ until: string }>(
      'Nobody can see how anybody voted before the vote closes. You can change yours until {until}.',
    ),
  },
  signInToVote: 'Sign in to vote',
  cast: 'Cast my vote',
  approveHint: 'Tick every option that you would accept. If you tick none, you say no to all of them.',
  rankHint: 'Give your favourite a 1. Options can share a number, and those without one come last.',
  statusQuo: 'Everything stays as it is',
  needsScript:
    'Nothing is sent until your browser has encrypted this ballot. That takes JavaScript and HTTPS. Reload the page, or vote from the command line: biolithic ballot.',
  fixed:
    'A ballot was cast from your old device. That ballot stands, and cannot be changed or withdrawn. If it was not you, tell a steward, and dispute the result if the charter allows it.',
  fixedReceipt: 'See your receipt',
  whyNot: {
    'no-member': 'Members vote on this.',
    'too-late-a-member': 'You joined after this vote was called. You can take part in later votes.',
    'struck-off': 'You were taken off the roll of this vote after an objection.',
    'no-vote-yet': '',
    'on-paper': 'You have voted on paper.',
    'not-present': 'Only members who are at the meeting can vote on this.',
    provisional: 'Your ballot is set aside until it is decided whether you may vote.',
    'claim-rejected': 'Your ballot did not count: you were not entitled to vote.',
    'claim-undecided': 'Your ballot did not count: nobody decided on your claim in time.',
    counts: '',
    spoiled: 'Your ballot could not be read.',
    'no-ballot': '',
  },

  stands: 'How it stands',
  sealedSoFar: message<{ count: string }>('Ballots so far: {count}. They are counted when the vote closes.'),
  manyDelegate: message<{ count: string }>(
    'Ballots so far: {count}. There are so many delegated votes that they are only counted when the vote closes.',
  ),
  markedNew: message<{ title: string }>('The marked words are new. The rest is already in force as “{title}”.'),
  ifPasses: 'If this passes,',
  nobodyGets: message<{ materials: string }>('nobody from outside gets our {materials}.'),
  nothingElse: 'The decision goes on record. Carrying it out is up to the members.',
  next: 'Timeline',
  marks: { proposed: 'Proposed', opened: 'Vote opened', closed: 'Vote closed' },
  comments: 'Comments',
  comment: 'Your comment',
  send: 'Comment',
  answer: 'Reply',
  hidden: 'This comment was hidden.',
  withdrawn: 'This comment was withdrawn.',
  moreComments: 'More comments',
  admit: 'Admit it',
  admitHint: 'Is it ready to be discussed and voted on? Admitting it does not mean that you support it.',
  freeze: 'Bring it to a vote',
  unanswered: 'A suggested change has not been answered yet.',
  submit: 'Submit it',
  later: 'Not yet',
  revise: 'Change the text',
  withdraw: 'Withdraw it',

  receipt: {
    title: 'Your vote counts',
    youSaid: message<{ choice: string }>('You voted {choice}.'),
    secret: 'Nobody else can see how you voted.',
    ballotOn: message<{ title: string }>('A ballot on “{title}”'),
    cast: 'Cast',
    entry: 'Entry',
    proof: 'Proof',
    entryOf: message<{ entry: string }>('{entry} in the record'),
    waiting: message<{ count: number }>(
      '{count, plural, =1 {One more vote is} other {<capital><spelled>{count}</spelled></capital> more votes are}} waiting for you.',
    ),
    nextVote: message<{ title: string }>('Next vote: {title}'),
    save: 'Save the receipt',
    proves: 'The saved receipt proves that you voted. It does not show your choice.',
    change: message<{ until: string }>('You can change your vote until {until}.'),
    changeLink: 'Change your vote',
    next: 'What happens next',
    none: 'You have not voted on this.',
    check: {
      title: 'Check a receipt',
      headline: ['Is this', 'receipt genuine?'],
      paste: 'Paste the receipt',
      pasteHint: 'Include everything from the first bracket to the last.',
      choose: 'Or choose the file that you saved',
      act: 'Check it',
      holds: ['This receipt', 'is genuine.'],
      isChanged: ['The record', 'has been altered.'],
      notOurs: ['This is', 'not our receipt.'],
      unsure: ['We cannot say', 'whether this is our receipt.'],
      unreadable: ['This is', 'not a receipt.'],
      tryAgain: 'Something may be missing. Copy all of it once more, or choose the file.',
      signature: 'Signature',
      ours: 'Our community signed it.',
      'not-valid': 'The signature does not match. Somebody has changed the receipt, or made it up.',
      'with-another-key':
        'It was signed with a different key from the one we use today. Compare it with somebody else’s receipt from that time: if the keys are the same, it was ours.',
      foreign: 'It was not signed with our key, and our record does not match it.',
      elsewhere: 'It is about another community’s record.',
      log: 'Entry',
      inLog: message<{ entry: string; when: string }>(
        'Entry {entry}, made on {when}, is unchanged in the record, and so is everything before it.',
      ),
      notInLog: message<{ entry: string }>(
        'The record up to entry {entry} has changed since this receipt was issued. Tell an auditor, and keep the receipt.',
      ),
      nobody: 'A receipt does not say how anybody voted, and neither does this page.',
    },
  },

  count: {
    title: 'Check the count',
    right: ['We have counted again:', 'the result is correct.'],
    wrong: ['We have counted again:', 'the result differs from the announced one.'],
    told: ['This is how', 'it was counted.'],
    how: 'Recounted just now from the original ballots in the record.',
    tellersWord: 'Hands cannot be counted again. The figures are those that the tellers entered.',
    notYet: ['It is counted', 'when the vote closes.'],
    membersOnly: 'Members can have it recounted here.',
    steps: 'Step by step',
    roll: 'Who could vote',
    cast: 'Votes cast',
    takes: 'What it needed to pass',
    result: 'The result',
    figures: 'The figures',
    what: 'Votes',
    announced: 'Announced',
    again: 'Recounted',
    members: 'On the roll',
    marked: 'Chose an option',
    onRoll: message<{ count: string }>('{count} members were on the roll when the vote was called.'),
    hands: message<{ present: string; tellers: string }>(
      'They were counted by a show of hands, with {present} members present. The tellers were {tellers}.',
    ),
    closedEarly: 'A steward closed the vote early, because everybody had voted.',
    extended: {
      LateSwing: 'The vote stayed open longer, because the result changed shortly before the deadline.',
      Outage: 'The vote stayed open longer, because people could not vote for a while.',
      Both: 'The vote stayed open longer twice: people could not vote for a while, and the result changed shortly before the deadline.',
    },
    votes: message<{ count: number; formatted: string }>(
      '{count, plural, =0 {Nobody voted.} =1 {{formatted} vote counts.} other {{formatted} votes count.}}',
    ),
    carried: message<{ count: number; formatted: string }>(
      '{formatted} of them {count, plural, =1 {was} other {were}} carried by delegates, for people who did not vote themselves.',
    ),
    paper: message<{ papers: string; marked: string; invalid: string }>(
      '{papers} of them are on paper. {marked} people voted that way; {invalid} papers were invalid.',
    ),
    entered: message<{ count: number; formatted: string }>(
      '{formatted} of them {count, plural, =1 {was entered by two stewards, for a member} other {were entered by two stewards each, for members}} without a sign-in.',
    ),
    provisional: message<{ claimed: string; upheld: string }>(
      '{claimed} people said that they were missing from the roll. {upheld} of them were right, and their votes count.',
    ),
    spoiled: message<{ count: number; formatted: string }>(
      '{formatted} more could not be read, and {count, plural, =1 {is} other {are}} not counted.',
    ),
    unopened: message<{ count: string }>(
      '{count} sealed ballots were not opened in time, so nobody knows what they say.',
    ),
    /** Fractions that are written as words. */
    shares: {
      '1/2': 'half',
      '2/3': 'two thirds',
      '3/4': 'three quarters',
      '3/5': 'three fifths',
    },
    quorum: message<{ minimum: string; actual: string; isPlain: boolean }>(
      '{isPlain, select, true {At least {minimum} had to say yes or no: {actual} did.} other {At least {minimum} had to choose between the options: {actual} did.}}',
    ),
    turnout: message<{ minimum: string; actual: string }>('At least {minimum} had to take part: {actual} did.'),
    threshold: message<{ share: string; isStrict: boolean; yes: string; total: string }>(
      '{isStrict, select, true {More than} other {At least}} {share} of them had to say yes: {yes} of {total} did.',
    ),
    each: message<{ share: string; isStrict: boolean }>(
      'An option can only be chosen if {isStrict, select, true {more than} other {at least}} {share} prefer it to leaving everything as it is.',
    ),
    floor: message<{ minimum: string; yes: string | undefined }>(
      '{hasYes, select, true {At least {minimum} members had to say yes: {yes} did.} other {At least {minimum} members had to support it.}}',
    ),
    pairs: 'Head to head',
    pairsHow: 'How many people ranked one above the other.',
    firstOnes: message<{ count: string }>('Only the first {count} are shown.'),
    circle: 'No option beats all the others, so the largest majorities decide (the Schulze method).',
    leftOut: message<{ count: number }>(
      '{count} {count, plural, =1 {ballot was left out as unreadable, although it} other {ballots were left out as unreadable, although they}} can be read.',
    ),
    elsewhere: 'Count it yourself',
    elsewhereHow:
      'Anybody with a copy of the record can count the votes independently, and will get the same fingerprints:',
    ballots: 'All ballots',
    certificate: 'What was announced',
  },
  ...decisionsEvents,
};
