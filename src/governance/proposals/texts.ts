// Texts for proposals, votes and protocols.
import { count, first, spelled } from '#web/words/en/grammar.ts';
import { moderation } from '../deliberation/texts.ts';
import { proposal } from './proposal.texts.ts';
import { writing } from './writing.texts.ts';

export { clauses } from '#community/charter/clause.texts.ts';

/** Labels for the bar that shows a vote's tally. */
export const roll = {
  yes: 'Yes',
  no: 'No',
  abstain: 'Abstain',
  notVoted: 'Not voted',
  voted: 'Voted',
  quorum: (votes: string) => `quorum, ${votes}`,
  carried: (n: number, votes: string) => `${votes} of these ${count(n, 'vote is', 'votes are')} carried by a delegate.`,
  told: (all: string, yes: string, no: string, abstain: string, left: string) =>
    `Of ${all} on the roll: ${yes} yes, ${no} no, ${abstain} abstained, ${left} have not voted.`,
  needs: (votes: string) => `It takes ${votes} yes or no votes for the result to count.`,
  secret: 'The count is shown when the vote closes.',
  turnout: (voted: string, all: string) => `${voted} of ${all} on the roll have voted.`,
};

/** Sentences about what could still change the outcome of an open vote. */
export const turning = {
  settled: 'It will pass, unless people change their votes.',
  passes: (n: number, votes: string) =>
    `As it stands, it passes. ${votes} more ${count(n, 'vote', 'votes')} against would defeat it.`,
  fails: (n: number, votes: string) =>
    `As it stands, it fails. ${votes} more ${count(n, 'vote', 'votes')} in favour would carry it.`,
  tooFew: (n: number, votes: string) =>
    `Too few have voted for it to count. It passes with ${votes} more ${count(n, 'vote', 'votes')} in favour.`,
  lost: 'It cannot pass any more, however the rest vote. That only changes if people change their votes.',
};

/** Fractions that are written as words. */
const SHARES: Readonly<Record<string, string>> = {
  '1/2': 'half',
  '2/3': 'two thirds',
  '3/4': 'three quarters',
  '3/5': 'three fifths',
};

export const decisions = {
  ...writing,
  ...proposal,
  moderation,
  title: 'Decisions',
  headline: (open: number, talked: number) =>
    [
      `${first(spelled(open))} ${count(open, 'vote is', open === 0 ? 'vote is' : 'votes are')} open.`,
      talked === 0 ? '' : `${first(spelled(talked))} ${count(talked, 'text is', 'texts are')} being discussed.`,
    ].filter((one) => one !== ''),
  propose: 'Make a proposal',
  amendments: {
    title: 'Suggested changes',
    by: (name: string, day: string) => `${name}, ${day}`,
    suggest: 'Suggest a change',
    headline: (name: string) => [`${name} suggests`, 'a change.'],
    open: (proposer: string) => `${proposer} has not answered yet.`,
    accepted: (proposer: string, day: string) => `${proposer} accepted it on ${day}.`,
    rejected: (proposer: string, day: string, reason: string | null) =>
      `${proposer} declined it on ${day}${reason === null ? '.' : `: “${reason}”`}`,
    withdrawn: (day: string) => `It was taken back on ${day}.`,
    lapsed: 'It is out of date: the text has changed since, or the discussion has ended.',
    yours: 'Waiting for your answer',
    accept: 'Accept the change',
    acceptHint: 'If you accept it, it becomes your proposal’s text. Other suggestions are then out of date.',
    decline: 'Decline it',
    reason: 'Why not?',
    reasonHint: 'Everybody can read this.',
    takeBack: 'Take it back',
    changes: 'What would change',
    does: 'What it does',
    more: 'It would also change how this is voted on.',
    lost: 'Taken out',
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
    off: 'The community’s rules do not allow it.',
    give: 'Let somebody vote for you',
    search: 'Find a member',
    to: 'Who?',
    choose: 'Choose a member',
    about: 'On what?',
    onProposal: (title: string) => `On “${title}” alone`,
    onAll: 'On everything',
    onTopic: (topic: string) => `On everything about ${topic}`,
    act: 'Let them vote for me',
    note: 'If you vote yourself, your own vote counts. You can take this back at any time.',
    takeBack: 'Take it back',
    takeBackFrom: (name: string, about: string) => `Take it back: ${name}, ${about}`,
  },
  sponsors: (names: string) => `Supported by ${names}.`,
  sponsor: 'Support it',
  sponsorHint: (needed: number) =>
    `If ${spelled(needed)} ${count(needed, 'member supports', 'members support')} it, it needs no steward.`,
  search: 'Find a proposal',
  find: 'Find',
  all: 'All proposals',
  found: (n: number, words: string) => (n === 0 ? `Nothing found for “${words}”.` : `Found for “${words}”`),
  open: 'Open votes',
  talked: 'Being discussed',
  called: 'Votes about to open',
  counting: 'Being counted',
  drafts: 'Your drafts',
  charter: 'The charter',
  toAdmit: 'Waiting for a steward',
  waiting: 'Passed, but not in effect yet',
  decided: 'Decided',
  none: 'No proposals yet. Any member can make one.',
  inForce: 'What is in force',
  more: 'Older ones',
  by: (name: string) => `Proposed by ${name}`,
  until: (when: string) => `Open until ${when}`,
  yourVoteMissing: 'Waiting for your vote',
  voted: 'You have voted',
  state: {
    draft: 'Draft',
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
    'needs-rebase': 'Needs a new text',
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
  },
  elected: {
    ranked: (title: string) => `“${title}” was chosen: more people prefer it to each of the others.`,
    approval: (title: string) => `“${title}” was chosen: most people can live with it.`,
  },
  order: (titles: string) => `From first to last: ${titles}`,
  approved: (titles: string) => `You said yes to: ${titles}`,
  approvedNone: 'You said no to all of them.',
  marked: (n: string) => `${n} people took part.`,
  counted: (yes: string, no: string, abstain: string) => `${yes} yes, ${no} no, ${abstain} abstained`,
  back: 'Back to all decisions',

  yourVote: 'Your vote',
  change: 'Change your vote',
  choice: { yes: 'Yes', no: 'No', abstain: 'Abstain' },
  seen: {
    open: (until: string) => `Members can see how you voted. You can change it until ${until}.`,
    secret: (until: string) => `Nobody can see how you voted. You can change it until ${until}.`,
    sealed: (until: string) =>
      `Nobody can see how anybody voted before the vote closes. You can change yours until ${until}.`,
  },
  signInToVote: 'Sign in to vote',
  cast: 'Cast my vote',
  approveHint: 'Tick all that you could live with. If you tick none, you say no to all of them.',
  rankHint: 'Give your favourite a 1. Options can share a number, and those without one come last.',
  statusQuo: 'Everything stays as it is',
  needsScript:
    'This ballot is encrypted in your browser before it is sent. That takes scripts, HTTPS and a browser from the last two years. Without them, vote from the command line: biolithic ballot.',
  whyNot: {
    'no-member': 'Members vote on this.',
    'too-late-a-member': 'You joined after this vote was called. You can vote on everything that comes next.',
    'struck-off': 'You were taken off the roll of this vote after an objection.',
    'no-vote-yet': '',
    'on-paper': 'You have voted on paper.',
    'not-present': 'Only those who are present vote on this.',
    provisional: 'Your ballot is set aside until it is decided whether you may vote.',
    'claim-rejected': 'Your ballot did not count: you were not entitled to vote.',
    'claim-undecided': 'Your ballot did not count: nobody decided on your claim in time.',
    counts: '',
    spoiled: 'Your ballot could not be read.',
    'no-ballot': '',
  },

  stands: 'How it stands',
  sealedSoFar: (n: string) => `${n} have voted. What they said is counted when the vote closes.`,
  manyDelegate: (n: string) =>
    `So far ${n} voted themselves. So many let somebody else vote for them that the rest is only counted when the vote closes.`,
  markedNew: (title: string) => `The marked words are new. The rest is “${title}”, in force already.`,
  ifPasses: 'If this passes,',
  nobodyGets: (materials: string) => `nobody from outside gets our ${materials}.`,
  nothingElse: 'This is only a statement. Nothing will be enforced.',
  next: 'Timeline',
  marks: { proposed: 'Proposed', opened: 'Vote opened', closed: 'Vote closed' },
  comments: 'Comments',
  noComments: 'Nobody has said anything yet.',
  comment: 'Your comment',
  send: 'Comment',
  answer: 'Answer',
  hidden: 'This comment was hidden.',
  withdrawn: 'This comment was withdrawn.',
  moreComments: 'More comments',
  admit: 'Admit it',
  admitHint:
    'This confirms that you have read the text and that it can be discussed and voted on. It does not mean that you support it.',
  freeze: 'Bring it to a vote',
  unanswered: 'A suggested change has not been answered yet.',
  submit: 'Hand it in',
  later: 'Not yet',
  revise: 'Change the text',
  withdraw: 'Withdraw it',

  receipt: {
    title: 'Your vote counts',
    youSaid: (choice: string) => `You said ${choice}.`,
    secret: 'Nobody else can see what you said.',
    ballotOn: (title: string) => `A ballot on “${title}”`,
    cast: 'Cast',
    entry: 'Entry',
    proof: 'Proof',
    entryOf: (n: string) => `${n} of the log`,
    save: 'Save the receipt',
    proves: 'It proves that you voted, without revealing how.',
    change: (until: string) => `You can change your vote until ${until}.`,
    changeLink: 'Change your vote',
    next: 'What happens next',
    none: 'You have not voted on this.',
    check: {
      title: 'Check a receipt',
      headline: ['Is this', 'receipt genuine?'],
      paste: 'Paste the receipt',
      pasteHint: 'All of it, from the first bracket to the last.',
      choose: 'Or choose the file that you saved',
      act: 'Check it',
      holds: ['This receipt', 'is genuine.'],
      isChanged: ['The log', 'is not what it was.'],
      notOurs: ['This is', 'not our receipt.'],
      unsure: ['We cannot say', 'whether this is our receipt.'],
      unreadable: ['This is', 'not a receipt.'],
      tryAgain: 'Something may be missing. Copy all of it once more, or choose the file.',
      signature: 'Signature',
      ours: 'Our community signed it.',
      'not-valid': 'The signature does not match. Somebody has changed the receipt, or made it up.',
      'with-another-key':
        'It was signed with a different key from the one we use today. Compare it with somebody else’s receipt from that time: if the keys are the same, it was ours.',
      foreign: 'It was not signed with our key, and our log does not match it.',
      elsewhere: 'It is about another community’s log.',
      log: 'Entry',
      inLog: (n: string, at: string) =>
        `Entry ${n}, made on ${at}, is in the log as it was, and so is everything before it.`,
      notInLog: (n: string) =>
        `Up to entry ${n}, the log is not what it was when this receipt was made. Tell an auditor, and keep the receipt.`,
      nobody: 'A receipt does not say how anybody voted, and neither does this page.',
    },
  },

  count: {
    title: 'Check the count',
    right: ['We have counted again:', 'it is right.'],
    wrong: ['We have counted again:', 'it is not what was announced.'],
    told: ['This is how', 'it was counted.'],
    how: 'Recounted just now from the original ballots in the log.',
    notYet: ['It is counted', 'when the vote closes.'],
    membersOnly: 'Members can have it counted again here.',
    steps: 'Step by step',
    roll: 'Who could vote',
    cast: 'What was cast',
    takes: 'What it takes',
    result: 'What came of it',
    figures: 'The figures',
    what: 'Votes',
    announced: 'Announced',
    again: 'Now',
    members: 'On the roll',
    marked: 'Chose an option',
    onRoll: (n: string) => `${n} members were on the roll when the vote was called.`,
    hands: (present: string, tellers: string) =>
      `They were counted by a show of hands, with ${present} members present. The tellers were ${tellers}.`,
    closedEarly: 'A steward closed the vote early, because everybody had voted.',
    extended: {
      LateSwing: 'The vote stayed open longer, because the result changed shortly before the deadline.',
      Outage: 'The vote stayed open longer, because people could not vote for a while.',
      Both: 'The vote stayed open longer twice: people could not vote for a while, and the result changed shortly before the deadline.',
    },
    votes: (n: number, shown: string) =>
      n === 0 ? 'Nobody voted.' : `${shown} ${count(n, 'vote counts', 'votes count')}.`,
    carried: (n: number, shown: string) =>
      `${shown} of them ${count(n, 'was', 'were')} carried by delegates, for people who did not vote themselves.`,
    paper: (papers: string, marked: string, invalid: string) =>
      `${papers} of them are on paper. ${marked} people voted that way; ${invalid} papers were invalid.`,
    provisional: (claimed: string, upheld: string) =>
      `${claimed} people said that they were missing from the roll. ${upheld} of them were right, and their votes count.`,
    spoiled: (n: number, shown: string) =>
      `${shown} more could not be read, and ${count(n, 'counts', 'count')} for nothing.`,
    unopened: (n: string) => `${n} sealed ballots were not opened in time, so nobody knows what they say.`,
    share: (n: number, d: number) => SHARES[`${n}/${d}`] ?? `${n}/${d}`,
    quorum: (least: string, n: string, isPlain: boolean) =>
      isPlain
        ? `At least ${least} had to say yes or no: ${n} did.`
        : `At least ${least} had to choose between the options: ${n} did.`,
    turnout: (least: string, n: string) => `At least ${least} had to vote at all: ${n} did.`,
    threshold: (share: string, isStrict: boolean, yes: string, of: string) =>
      `${isStrict ? 'More than' : 'At least'} ${share} of them had to say yes: ${yes} of ${of} did.`,
    each: (share: string, isStrict: boolean) =>
      `An option can only be chosen if ${isStrict ? 'more than' : 'at least'} ${share} prefer it to leaving everything as it is.`,
    floor: (least: string, yes: string | undefined) =>
      yes === undefined
        ? `At least ${least} members have to be for it.`
        : `At least ${least} members had to say yes: ${yes} did.`,
    pairs: 'Head to head',
    pairsHow: 'How many people ranked one above the other.',
    firstOnes: (n: string) => `Only the first ${n} are shown.`,
    circle:
      'People’s preferences go round in a circle here. Then the preferences that most people share decide (Schulze’s method).',
    leftOut: (n: number) =>
      `${n} ${count(n, 'ballot was', 'ballots were')} left out as unreadable, although ${count(n, 'it', 'they')} can be read.`,
    elsewhere: 'Count it yourself',
    elsewhereHow: 'Whoever has a copy of the log can count independently, and will get the same fingerprints:',
    ballots: 'All ballots',
    certificate: 'What was announced',
  },
};
