// Texts for disputes about a handover, a lot or a refusal.
import { message } from '#messages';
import { casesEvents } from './event.texts.ts';

export const cases = {
  subjects: {
    handover: message<{ goods: string; receiver: string }>('Handover of {goods} to {receiver}'),
    lot: message<{ number: string; material: string }>('Lot {number} ({material})'),
    load: message<{ number: string; material: string }>('Load of {material} (lot {number})'),
    refusal: message<{ goods: string }>('Refusal of {goods}'),
  },
  see: { handover: 'See the handover', lot: 'See the lot', refusal: 'See the refusal' },
  rulesThen: message<{ material: string }>('See the rules for {material} at that moment'),
  seeCase: 'See the dispute',
  openOnLot: 'A dispute about this lot is waiting for a ruling.',
  dispute: {
    handover: 'Dispute this handover',
    latest: 'Dispute the latest handover',
    lot: 'Open a dispute about this lot',
    load: 'Dispute this load',
    refusal: 'Dispute this refusal',
  },
  invite: {
    absent: message<{ party: string }>('{party} has no account here'),
    gives: 'With an invitation, they can see their handovers, dispute them and ask for material.',
    shared:
      'Private buyers cannot be invited, because each would see the others’ purchases. A keeper or steward can pass on what the buyer says.',
    stewardsOnly: 'A steward can invite them from this page, so that they can give their side.',
    act: message<{ party: string }>('Invite {party}'),
  },
  opening: {
    title: 'Open a dispute',
    complaint: 'What is wrong, and what are you asking for?',
    judges: {
      arbiter: message<{ count: number; day: string }>(
        '{count, plural, =1 {An arbiter} other {{count} arbiters}} will be drawn at random to rule by {day}. Nobody who was involved can be drawn.',
      ),
      steward: message<{ count: number; day: string }>(
        'No arbiter is available, so {count, plural, =1 {one judge} other {{count} judges}} will be drawn at random to rule by {day}. Nobody who was involved can be drawn. Stewards come before other members, unless a steward is involved.',
      ),
    },
    keptNames: message<{ names: string }>('This dispute was open before, so it still names {names}, and nobody else.'),
    keptNoNames: 'This dispute was open before and named nobody, so it cannot name anybody now.',
    anyway: 'You can still open it. Both sides can then give statements, and you can take the case file to a mediator.',
    consequence:
      'The other side is asked to answer. The dispute stays on record, but you can withdraw it until there is a ruling.',
    submit: 'Open the dispute',
  },
  statement: {
    speaksFor: message<{ name: string; party: string }>('{name}, for {party}'),
    youSpeakFor: message<{ party: string }>('You speak for {party}.'),
    add: 'Add a statement',
    more: 'Add to your statement',
    label: 'Your statement',
    hint: 'All members can read it.',
    alsoReadBy: message<{ parties: string }>('All members can read it, and so can {parties}.'),
    file: 'A photo or document, such as a weighbridge ticket (optional)',
    submit: 'Send my statement',
  },
  bench: {
    lapses: 'Without a ruling by then, the dispute closes and can be opened again.',
    mediator: message<{ deadline: string }>(
      'Both sides can give statements until {deadline}, and take the case file to a mediator.',
    ),
    elect: 'Propose an arbiter first',
    askToElect: 'You can also ask the community to elect an arbiter first.',
  },
  opinion: {
    unheard: message<{ parties: string }>('There is no answer from {parties} yet. You can wait for one.'),
    hint: 'Say what should happen now. All members and both sides can read this.',
  },
  outcome: {
    upheld: message<{ day: string }>('The complaint was upheld on {day}.'),
    rejected: message<{ day: string }>('The complaint was rejected on {day}. Nothing changes.'),
    withdrawn: message<{ day: string }>('The complaint was withdrawn on {day}.'),
    lapsed: message<{ day: string }>('The dispute closed on {day} without a ruling. Either side can open it again.'),
  },
  disputedOn: message<{ day: string; standing: string }>('Disputed on {day}: {standing}'),
  remedy: {
    books:
      'A ruling does not change the books by itself. A keeper can correct the amount, and any member can propose another remedy.',
    rules:
      'A ruling does not override a protocol or a barrier. Any member can propose to change it, or propose another remedy.',
    open: 'The ruling is still to be carried out. A keeper, an uninvolved steward or a judge can correct the books, and those who were involved cannot decline that. A judge then closes the dispute.',
    closed: message<{ name: string; day: string; note: string | undefined }>(
      '{name} closed the dispute on {day}{hasNote, select, true {: “{note}”} other {.}}',
    ),
    toClose: 'The dispute stays open until a judge closes it.',
    returnOrCancel:
      'Cancel a sale only if the material never left. If it really left, the buyer has to bring it back. Then record the return.',
    cancellationWaits: 'The sale’s cancellation is waiting for a second person.',
    correctionWaits: 'A correction of the sale is waiting for a second person.',
    declined: message<{ name: string }>('{name} declined a correction of the sale.'),
    repriced: 'The price has been corrected.',
    returned: message<{ amount: string }>('{amount} came back.'),
    close: {
      title: 'Close the dispute',
      fields: {
        note: {
          label: 'What was done?',
          hint: 'Or say why nothing is left to do. Outside parties cannot read this.',
        },
      },
      consequence:
        'The keepers’ task ends, and the usual rules for corrections apply again. So first answer any correction that is still waiting. You cannot undo this.',
      submit: 'Close the dispute',
    },
    correct: 'Correct the amount',
    cancelled: 'The sale has been cancelled.',
    made: 'Corrected:',
    waiting: 'Waiting for a second person:',
    rule: message<{ title: string }>('Go to “{title}”'),
    propose: 'Propose a resolution',
  },
  withdraw: {
    title: 'Withdraw the complaint',
    fields: {},
    consequence: 'The dispute closes without a ruling. Its statements stay on record.',
    submit: 'Withdraw the complaint',
  },
  list: {
    none: 'There are no disputes.',
    waiting: message<{ count: number }>(
      '{count, plural, =0 {No dispute is} =1 {One dispute is} other {{count} disputes are}} waiting for a ruling.',
    ),
    newestFirst: 'All disputes, newest first.',
    how: 'To dispute a vote, a handover, a lot or a refusal that concerns you, go to its page.',
    handovers: 'Your latest handovers',
  },
  tasks: {
    drawn: message<{ subject: string }>('You were drawn to judge a dispute: {subject}.'),
    judge: 'Judge the dispute',
    overdue: message<{ subject: string }>('A ruling has waited for over a month to be carried out: {subject}.'),
    toCarryOut: message<{ subject: string }>('A ruling is to be carried out: {subject}.'),
    toClose: message<{ subject: string }>('Close the dispute once its ruling is carried out: {subject}.'),
    standing: 'See how it stands',
    opened: message<{ party: string; subject: string }>('{party} opened a dispute: {subject}.'),
    named: message<{ party: string; subject: string }>('{party} opened a dispute that names you: {subject}.'),
    corrected: message<{ name: string; subject: string }>('{name} corrected their statement: {subject}.'),
    reread: 'Read it',
    read: 'Read the outcome',
    recorded: message<{ subject: string }>('Recorded for you: {subject}.'),
    check: 'Check the handover',
  },
  ...casesEvents,
};
