// Texts for the ledger: traces, accounts, movements and labels.
import { message, sentence } from '#messages';

export const ledger = {
  next: 'Next page',
  heldBy: message<{ name: string }>('Held by {name}'),
  ownedBy: message<{ name: string }>('Owned by {name}'),
  kinds: {
    intake: 'Taken in',
    found: 'Found',
    received: 'From other owners',
    made: 'Made',
    held: 'In stock',
    used: 'Used',
    disposed: 'Disposed of',
    given: 'To other owners',
    lost: 'Lost',
    taken: 'Taken without permission',
    'run-loss': 'Lost in processing',
    corrected: 'Corrected',
    'handed-over': 'Handed over',
    entrusted: 'Taken into trust',
    returned: 'Returned from trust',
    'given-up': 'Given to the community',
    moved: 'Moved',
    packed: 'Packed',
    unpacked: 'Unpacked',
  },
  steps: {
    up: {
      split: message<{ lot: string }>('Split from lot {lot}'),
      merged: message<{ lot: string }>('Added from lot {lot}'),
      used: message<{ lot: string }>('From lot {lot}'),
      made: message('Made in a run'),
    },
    down: {
      split: message<{ lot: string }>('Split off as lot {lot}'),
      merged: message<{ lot: string }>('Merged into lot {lot}'),
      used: message('Used in a run'),
      made: message<{ lot: string }>('Made into lot {lot}'),
    },
  },
  trace: {
    title: 'Where it came from and went',
    heading: sentence<{ material: string }>('Where this <b>lot of {material}</b> came from, and where it went'),
    how:
      'This covers everything that was ever in the lot, including corrections. What leaves a heap comes from all the loads in it at ' +
      'that moment, in proportion. Runs are shared out by weight. So these shares are calculated, not weighed.',
    own: 'You see only what happened while you owned or held it.',
    up: 'Where it came from',
    down: 'Where it went',
    nothing: 'There is nothing to trace: the entry was struck out.',
    stepByStep: 'Step by step',
    run: 'Run',
    firstLoad: message<{ source: string }>('First load: {source}'),
    received: message<{ name: string }>('Received from {name}'),
    given: message<{ name: string }>('Passed on to {name}'),
    outOf: message<{ amount: string }>('out of {amount}'),
    more: message<{ count: string; sums: string }>('{count} more: {sums}'),
    back: 'Back to the overview',
  },
  books: {
    title: 'Books',
    yes: sentence('<b>The books add up:</b> everything that came in is accounted for.'),
    no: sentence('<b>The books do not add up,</b> so please tell whoever runs this service.'),
    none: sentence('<b>There is nothing to add up yet.</b>'),
    how: 'What came in must equal what is in stock plus what went out. Only a count shows what is really in the yard.',
    movements: 'See the movements',
    own: 'You see only what you own or have owned.',
    incoming: 'Came in',
    accounted: 'Accounted for',
    out: 'This does not add up.',
    owners: message<{ count: string }>('{count} owners'),
  },
  movements: {
    title: 'Movements',
    ofLot: 'Entries',
    order: 'The latest entry comes first.',
    byDay: 'The latest day comes first.',
    none: 'There are no entries here.',
    noneYet: 'No entries have been found yet. Try the next page.',
    list: sentence<{ what: string; when: string | undefined }>(
      '<b>{what}</b>{hasWhen, select, true { {when}} other {}}',
    ),
    figure: sentence<{
      what: string;
      material: string | undefined;
      party: string | undefined;
      when: string | undefined;
      sum: string | undefined;
    }>(
      '{what}{hasParty, select, true { ({party})} other {}}{hasMaterial, select, true { ({material})} other {}}{hasWhen, select, true { {when}} other {}}{hasSum, select, true {: <b>{sum}</b>} other {}}',
    ),
    stockOn: message<{ day: string }>('In stock on {day}'),
    stockChanges: 'This is everything that changed the stock.',
    exactly: message<{ sum: string }>('The entries add up to exactly {sum}.'),
    wentTo: message<{ name: string }>('Went to {name}'),
    cameFrom: message<{ name: string }>('Came from {name}'),
    passedOn: message<{ name: string; day: string }>('Changes what went to {name} on {day}'),
    passedBack: message<{ name: string; day: string }>('Changes what came from {name} on {day}'),
    party: 'Owned or held by',
    outsideParty: 'Outside party',
    corrected: message<{ kind: string }>('{kind} (correction)'),
    reweighed: 'Amount on arrival corrected',
    counted: { found: 'Found in a count', lost: 'Missing in a count' },
    offeredTo: message<{ name: string }>('Offered to {name}'),
    balance: message<{ amount: string }>('{amount} in lot'),
    all: 'All entries and downloads',
    download: 'Downloads',
    epcis: 'Download the whole history for other software (EPCIS 2.0)',
  },
  labels: {
    print: 'Print',
    title: 'Print labels',
    how: 'Print this page at 100% on A4. A sheet has 21 labels of 63.5 × 38.1 mm. The newest lots come first.',
    none: 'There are no lots to label.',
    choose: 'Filter the stock to choose other lots',
  },
};
