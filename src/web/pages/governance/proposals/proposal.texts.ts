// Texts for a proposal's state and timeline, bringing it to a vote, its roll, and the resulting protocols.
import { message } from '#messages';

export const proposal = {
  /** What happened to a proposal after it was enacted. */
  fate: {
    inForce: 'In force',
    adopted: 'Adopted as a resolution',
    replaced: 'Replaced by a newer text',
    repealed: 'Repealed',
    ended: 'No longer in force',
    done: 'Done',
  },
  /** Explains why a proposal is in its current state. */
  why: {
    draft: message<{ name: string }>('Nobody votes on this unless {name} makes it a proposal.'),
    declined: message<{ name: string; reason: string }>('{name} declined it: “{reason}”'),
    opens: message<{ when: string }>('The text is final. The vote opens {when}.'),
    hands: message<{ when: string }>(
      'The text is final. A show of hands decides it at the meeting that begins {when}.',
    ),
    narrow: message<{ count: number }>(
      '{count, plural, =1 {One ballot} other {As few as # ballots}} might have changed the result, so there is a waiting period.',
    ),
    justMajorityOfAll: message<{ yes: number; needed: number; roll: number }>(
      'It needed {needed, number} yes votes, the majority of all {roll, number} members, and got {yes, number}.',
    ),
    justQuorum: 'Only just enough members voted.',
    byDelegates: 'Delegates cast several votes each.',
    tellers: 'Only the tellers vouch for a show of hands, so even a clear result waits before it takes effect.',
    attested:
      'Only those who ran the vote vouch for some of its votes, such as entered ballots or papers. With a few other ballots, these might have changed the result, so there is a waiting period.',
    contest: 'The charter requires a waiting period, in case somebody disputes the vote.',
    disputable: message<{ until: string }>('The vote can be disputed until {until}.'),
    disputed: 'The vote is disputed, and the judges have yet to rule.',
    timelock: message<{ until: string }>('Under the charter, it cannot take effect before {until}.'),
    requires: 'It is waiting for the proposals that it depends on to take effect.',
    override: 'It passed, but guardians stopped it. Voting yes now means overriding their veto.',
    upheld: 'It passed, but guardians stopped it, and the vote to override their veto failed.',
    rebase:
      'Another decision has changed the same protocol or part of the charter. This proposal must be rewritten before it is voted on.',
    annulled: 'The vote was annulled after a dispute.',
    superseded: 'Another decision has already done this, or made it impossible.',
    firstDay: message<{ day: string }>('It takes effect on {day}, the first day of the term.'),
    reasons: {
      NotPursued: 'Nobody took it further.',
      NotEnactedInTime: 'It passed, but a proposal that it depended on did not take effect in time.',
      EmptyRoll: 'Nobody was entitled to vote on it.',
      NotOpenedInTime: 'Its vote could not be opened in time.',
      NotRebasedInTime: 'It was not rewritten in time.',
    },
  },
  wouldChange: 'What would change',
  effect: {
    waiting: 'What will change',
    done: 'What it changes',
    over: 'What it did',
    dropped: 'What it would have changed',
  },
  ruleNow: 'Now:',
  ruleThen: 'If this passes:',
  chosen: 'Chosen',
  seeProtocol: 'See the protocol',
  outage: {
    down: message<{ from: string; to: string }>(
      'Nobody could vote from about {from} to {to}, because the service was down.',
    ),
    restored: message<{ from: string; to: string }>(
      'The record was restored from a backup on {to}. Any ballot cast after {from} was lost, and must be cast again.',
    ),
    extended: 'The vote was extended to make up for that.',
    notAgain: 'That cut the vote short, because a vote is extended only once.',
    atTheEnd: message<{ back: string }>(
      'The service was down at the deadline, and came back on {back}. The vote was not extended for that, so some people may have been unable to vote.',
    ),
    step: 'The vote was extended, because the service had been down or was restored.',
  },
  /** A step has no `name` if the reader may not know who took it. */
  step: {
    proposed: message<{ name?: string | undefined }>('Proposed{hasName, select, true { by {name}} other {}}'),
    admitted: message<{ name?: string | undefined }>('Admitted{hasName, select, true { by {name}} other {}}'),
    sponsored: 'Enough members supported it, so it was admitted.',
    declined: message<{ name?: string | undefined }>('Declined{hasName, select, true { by {name}} other {}}'),
    revised: message<{ name?: string | undefined }>(
      'Text or files changed{hasName, select, true { by {name}} other {}}',
    ),
    takenOver: message<{ name?: string | undefined }>('Taken over{hasName, select, true { by {name}} other {}}'),
    called: message<{ name?: string | undefined }>('Vote called{hasName, select, true { by {name}} other {}}'),
    admittedAndCalled: message<{ name: string }>('Admitted and called by {name}'),
    opened: message<{ roll: string }>('The vote opened for {roll} members.'),
    past: {
      VotingOpened: 'The vote opened.',
      VotingExtended: 'The vote was extended.',
      VotingClosed: 'The vote closed.',
      ProposalReturned: 'It went back to discussion.',
      ProposalRebased: 'It was rewritten.',
      ProposalVetoed: 'Guardians stopped it.',
      OverrideVotingOpened: 'The vote on their veto opened.',
      ProposalEnacted: 'It took effect.',
      ProposalAnnulled: 'The vote was annulled.',
      ProposalWithdrawn: 'It was withdrawn.',
      ProposalExpired: 'It expired.',
      ProposalLapsed: 'It lapsed.',
    },
    adopted: 'It was adopted.',
    talked: 'Members can discuss it and suggest changes until a steward brings it to a vote.',
    admission: 'Next, a steward checks it and admits it for discussion.',
    support: message<{ count: number }>(
      'Next, it needs the support of {count, plural, =1 {one member} other {<spelled>{count}</spelled> members}}.',
    ),
    opens: 'The vote opens.',
    hands: 'The meeting begins, and decides it by a show of hands.',
    handsCounted: 'The hands were counted.',
    swing: 'From this time on, a ballot that turns the result extends the vote.',
    closes: 'The vote closes.',
    force: 'If it passes, it takes effect as soon as it is counted.',
    forceLater: 'If it passes, this is the earliest that it can take effect.',
    ifClose: message<{ time: string }>('If the result is close, it waits {time} first, in case somebody disputes it.'),
    canvass: 'Deadline for counting paper and provisional ballots.',
    unsealing: 'Deadline for the trustees to open the ballots.',
    dispute: 'Deadline for disputing the vote.',
    guardians: 'Deadline for a veto by the guardians.',
    waits: 'It takes effect.',
  },

  calling: {
    opensNow: message<{ closes: string }>('The vote opens at once and runs until {closes}.'),
    opensLater: message<{ reading: string; opens: string; closes: string }>(
      'Everybody has {reading} to read it. The vote then runs from {opens} until {closes}.',
    ),
    final: 'After this, the text cannot be changed.',
    admitAndOpen: 'Admit and open the vote',
    withoutTrustees:
      'Biolithic will then open the sealed ballots by itself. To have trustees, admit it for discussion.',
    admitOnly: 'Admit it for discussion',
    notOpened: 'The proposal is admitted, but its vote did not open.',
    rivals: {
      title: 'This conflicts with a vote under way',
      admitted: 'This conflicts with another proposal',
      note: message<{ titles: string }>(
        'It conflicts with {titles}. If both pass, only the first takes effect. To have both, put them into one proposal.',
      ),
      comesSecond: message<{ title: string }>(
        'It will not take effect if “{title}” does, which comes first and changes the same thing. It must then be rewritten and voted on again.',
      ),
      overtaken:
        'It cannot take effect, because another decision has changed the same thing since. It must be rewritten and voted on again.',
      consequence:
        'The proposals change the same thing, or do not fit together. If both pass, only the first takes effect, and the other must be rewritten and voted on again. You may want to wait for the result.',
    },
    longer: 'Keep the vote open longer',
    lastDay: 'Last day of voting',
    lastDayHint: message<{ earliest: string }>('{earliest} or later. The vote closes at the end of that day.'),
    trustees: 'Who opens the sealed ballots?',
    trusteesHint: message<{ minimum: number }>(
      'Choose at least <spelled>{minimum}</spelled> trustees. Most of them must release their keys.',
    ),
    noKeys: 'Nobody has offered a key yet.',
    serviceOpens: 'If you choose nobody, Biolithic opens the ballots automatically.',
  },
  whoCan: {
    admit: message<{ names: string }>('{names} can admit it.'),
    notOwn: 'Stewards cannot admit their own proposals.',
    nobody: 'Every steward is involved in it, so it needs the support of members instead.',
    call: message<{ names: string }>('{names} can bring it to a vote.'),
    yourself: message<{ from: string }>('From {from} you can do so yourself.'),
    orphaned: 'Its proposer is no longer a member.',
  },
  forms: {
    decline: {
      title: 'Decline this proposal',
      fields: { reason: { label: 'Why can it not go to a vote?', hint: 'Your reason stays on record.' } },
      consequence: 'The proposer is told. If enough members support the proposal, it is admitted anyway.',
      submit: 'Decline it',
    },
    withdraw: {
      title: 'Withdraw this proposal',
      fields: {},
      consequence: 'It will not go to a vote, and you cannot undo this.',
      submit: 'Withdraw it',
    },
    unsponsor: {
      title: 'Withdraw your support',
      fields: {},
      consequence: 'You no longer count as a supporter. You can support it again later.',
      submit: 'Withdraw my support',
    },
    takeOver: {
      title: 'Take over this proposal',
      fields: {},
      consequence: 'You become its proposer: you can change the text and answer suggestions, but not withdraw it.',
      submit: 'Take it over',
    },
    unvote: {
      title: 'Withdraw your vote',
      fields: {},
      consequence: 'It will be as if you had not voted. You can vote again until the vote closes.',
      submit: 'Withdraw my vote',
    },
    renew: {
      title: 'Propose to renew it',
      fields: { until: { label: 'New end date', hint: 'Leave this empty if it should have no end date.' } },
      consequence: 'You will see the text before you submit it. Until then, members see it as an idea.',
      submit: 'See what it would do',
    },
  },

  voters: {
    roll: 'Who may vote',
    ballots: 'How people voted',
    size: message<{ count: number; formatted: string }>(
      '{formatted} {count, plural, =1 {member is} other {members are}} entitled to vote.',
    ),
    fixed: 'The roll was fixed when the vote was called. Only members can see it.',
    named: 'Members can see these ballots. Visitors cannot.',
    others: 'Votes on paper, by a show of hands or through a delegate are not listed here.',
    voted: 'Voted',
    onPaper: 'Voted on paper',
    entered: message<{ choice: string; first: string; second: string }>(
      '{choice} (entered by {first}, confirmed by {second})',
    ),
    unreadable: 'Could not be read',
    approvedNone: 'None of them',
    noBallots: 'There are no ballots.',
    search: 'Find a name',
    nobody: 'Nobody has that name.',
    more: 'More names',
  },

  protocols: {
    title: 'Rules in force',
    about: 'A protocol is a rule that Biolithic enforces on every movement of material.',
    since: message<{ day: string }>('In force since {day}'),
    amended: message<{ start: string; day: string }>('{start}, amended {day}'),
    until: message<{ day: string }>('until {day}'),
    ends: message<{ day: string }>('It ends on {day}.'),
    suspendedCount: message<{ count: number }>(
      '<capital><spelled>{count}</spelled></capital> {count, plural, =1 {clause is} other {clauses are}} suspended.',
    ),
    suspended: message<{ until: string }>('Suspended until {until}, and not enforced:'),
    repealed: message<{ day: string }>('Repealed on {day}'),
    ended: message<{ day: string }>('Ended on {day}'),
    annulled: message<{ day: string }>('Its vote was annulled, and it ended on {day}'),
    gone: 'This is no longer in force.',
    says: 'What it says',
    load: message<{ goods: string; party: string }>('{goods} for {party}'),
    vote: 'The vote that adopted it',
    voteBack: 'The vote that brought it back',
    how: 'How the vote went',
    history: 'Versions',
    inForce: 'in force',
    former: 'No longer in force',
  },
};
