// Texts for cases about a handover, a lot or a refusal.
import { message } from '#messages';
import { casesEvents } from './event.texts.ts';

export const cases = {
  title: 'Cases',
  subjects: {
    handover: message<{ goods: string; receiver: string }>('Handover of {goods} to {receiver}'),
    lot: message<{ number: string; material: string }>('Lot {number} ({material})'),
    refusal: message<{ goods: string }>('Refusal of {goods}'),
  },
  see: { handover: 'See the handover', lot: 'See the lot', refusal: 'See the refusal' },
  states: {
    open: 'Waiting for a ruling',
    upheld: 'Complaint upheld',
    rejected: 'Complaint rejected',
    withdrawn: 'Complaint withdrawn',
    lapsed: 'Closed without a ruling',
  },
  broughtBy: message<{ party: string; day: string }>('Brought by {party} on {day}.'),
  seeCase: 'See the case',
  openOnLot: 'A case about this lot is waiting for a ruling.',
  dispute: {
    question: 'Is something wrong?',
    handover: 'Dispute this handover',
    latest: 'Dispute the latest handover',
    lot: 'Open a case about this lot',
    refusal: 'Dispute this refusal',
    whoCan: 'The parties involved can open a case. Keepers and stewards can open one for the community.',
  },
  invite: {
    absent: message<{ party: string }>('{party} has no account here.'),
    gives: 'With an invitation, they can see their handovers, open a case, be heard and ask for material.',
    shared:
      'Private buyers cannot be invited here, because each would see the others’ purchases. A keeper or steward can open a case and pass on what the buyer says.',
    stewardsOnly: 'A steward can invite them from this page, so that they can be heard.',
    act: message<{ party: string }>('Invite {party}'),
  },
  opening: {
    title: 'Open a case',
    complaint: 'What is wrong, and what do you ask for?',
    judges: {
      arbiter: message<{ count: number; day: string }>(
        '{count, plural, =1 {An arbiter} other {{count} arbiters}} will be drawn by lot to rule by {day}. Nobody who was involved can be drawn.',
      ),
      steward: message<{ count: number; day: string }>(
        'No arbiter is available, so {count, plural, =1 {a steward} other {{count} stewards}} will be drawn by lot to rule by {day}. Nobody who was involved can be drawn.',
      ),
    },
    keptNames: message<{ names: string }>('This case was open before, so it still names {names}, and nobody else.'),
    keptNoNames: 'This case was open before and named nobody, so it cannot name anybody now.',
    anyway: 'You can still open it. Both sides can then give statements, and you can take the case file to a mediator.',
    consequence:
      'The other side is asked to answer. The case stays on record, but you can withdraw it until there is a ruling.',
    submit: 'Open the case',
  },
  statement: {
    title: 'What each side says',
    names: message<{ names: string }>('The complaint names {names}.'),
    speaksFor: message<{ name: string; party: string }>('{name}, for {party}'),
    awaited: message<{ party: string }>('{party} has not answered yet.'),
    none: message<{ party: string }>('{party} gave no statement.'),
    erased: 'This text has been erased.',
    yours: 'Give your side',
    more: 'Add to your statement',
    label: 'Your statement',
    hint: 'All members and the other side can read it.',
    file: 'A photo or document, such as a weighbridge ticket (optional)',
    submit: 'Send my statement',
    whoCan:
      'Only the parties, the people named and those who acted in the matter can give statements. Keepers and stewards speak for the community.',
  },
  bench: {
    title: 'Who rules',
    drawing: 'The judges are being drawn. Reload in a moment.',
    drawn: {
      arbiter: message<{ count: number; names: string }>(
        '{count, plural, =1 {One arbiter was} other {{count} arbiters were}} drawn by lot{hasNames, select, true {: {names}} other {}}.',
      ),
      steward: message<{ count: number; names: string }>(
        'No arbiter was available, so {count, plural, =1 {one steward was} other {{count} stewards were}} drawn by lot{hasNames, select, true {: {names}} other {}}.',
      ),
    },
    deadline: message<{ deadline: string }>(
      'Deadline: {deadline}. Without a ruling by then, the case closes and can be opened again.',
    ),
    waits: message<{ parties: string; deadline: string }>(
      'The judges must first wait for an answer from {parties}. Without one, they can rule after this deadline: {deadline}.',
    ),
    nobody: 'Nobody can judge this case: every arbiter and steward is involved.',
    mediator: message<{ deadline: string }>(
      'Both sides can give statements and take the case file to a mediator. The case closes: {deadline}.',
    ),
    elect: 'Propose an arbiter first',
    askToElect: 'You can also ask the community to elect an arbiter first.',
  },
  opinion: {
    title: 'You were drawn to judge this case',
    change: 'Change your opinion',
    unheard: message<{ parties: string; deadline: string }>(
      'There is no answer from {parties} yet. You can wait for one. Your deadline: {deadline}.',
    ),
    finding: 'Is the complaint justified?',
    findings: { upheld: 'Yes, uphold it', rejected: 'No, reject it' },
    reasons: 'Your reasons',
    hint: 'Say what should happen now. All members and both sides can read this.',
    alone: 'You are the only judge, so your opinion is the ruling. It is final.',
    together: 'The ruling is final once a majority of the judges agree. Until then you can change your opinion.',
    submit: 'Give my opinion',
    unnamed: message<{ number: number }>('Judge {number}'),
    gave: {
      upheld: message<{ judge: string }>('{judge} upholds the complaint'),
      rejected: message<{ judge: string }>('{judge} rejects the complaint'),
    },
  },
  outcome: {
    title: 'The outcome',
    upheld: message<{ day: string }>('The complaint was upheld on {day}.'),
    rejected: message<{ day: string }>('The complaint was rejected on {day}. Nothing changes.'),
    withdrawn: message<{ day: string }>('The complaint was withdrawn on {day}.'),
    lapsed: message<{ day: string }>('The case closed on {day} without a ruling. Either side can open it again.'),
  },
  remedy: {
    books:
      'A ruling does not change the books by itself. A keeper can correct the amount, and any member can propose another remedy.',
    rules: 'A ruling does not override a rule. Any member can propose to change the rule, or propose another remedy.',
    correct: 'Correct the amount',
    made: 'Corrected:',
    waiting: 'Waiting for a second person:',
    rule: message<{ title: string }>('Go to “{title}”'),
    propose: 'Propose a resolution',
  },
  withdraw: {
    title: 'Withdraw the case',
    fields: {},
    consequence: 'The case closes without a ruling. Its statements stay on record.',
    submit: 'Withdraw the case',
  },
  list: {
    material: 'Handovers, lots and refusals',
    noCases: 'There are no cases.',
    votes: 'Disputed votes',
    noVotes: 'No vote has been disputed.',
    open: 'Open a case',
    how: 'Go to the page of the handover, lot, refusal or vote that you want to dispute.',
    handovers: 'Your latest handovers',
  },
  tasks: {
    drawn: message<{ subject: string }>('You were drawn to judge a case: {subject}.'),
    judge: 'Judge the case',
    opened: message<{ party: string; subject: string }>('{party} opened a case: {subject}.'),
    named: message<{ party: string; subject: string }>('{party} opened a case that names you: {subject}.'),
    answer: 'Give your side',
    read: 'Read the outcome',
    recorded: message<{ subject: string }>('Recorded for you: {subject}.'),
    check: 'Check the handover',
  },
  ...casesEvents,
};
