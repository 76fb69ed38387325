// Words for tracing and adding up.
import { strong, type Sentence } from '../../../kit/phrase.tsx';

export const ledger = {
  acts: {},
  next: 'Next page',
  heldBy: (name: string) => `Held by ${name}`,
  ownedBy: (name: string) => `Owned by ${name}`,
  kinds: {
    intake: 'Taken in', found: 'Found', received: 'From other owners', made: 'Made', held: 'In stock', used: 'Used',
    disposed: 'Disposed of', given: 'To other owners', lost: 'Lost', taken: 'Taken without right',
    'run-loss': 'Lost in processing', corrected: 'Corrected', 'handed-over': 'Handed over', entrusted: 'Taken into trust',
    returned: 'Returned from trust', 'given-up': 'Given to the community', moved: 'Moved', packed: 'Packed', unpacked: 'Unpacked',
  },
  steps: {
    up: {
      split: (lot: string) => `Split from lot ${lot}`,
      merged: (lot: string) => `Added from lot ${lot}`,
      used: (lot: string) => `From lot ${lot}`,
      made: () => 'Made in a run',
    },
    down: {
      split: (lot: string) => `Split off as lot ${lot}`,
      merged: (lot: string) => `Merged into lot ${lot}`,
      used: () => 'Used in a run',
      made: (lot: string) => `Made into lot ${lot}`,
    },
  },
  trace: {
    title: 'Where it came from and went',
    heading: (stuff: string): Sentence => ['Where this ', strong(`lot of ${stuff}`), ' came from, and where it went'],
    how: 'This covers everything that was ever in the lot, including corrections. What leaves a heap comes from all the loads in it at '
      + 'that moment, in proportion. Runs are shared out by weight. So these shares are calculated, not weighed.',
    own: 'You see only what happened while you owned or held it.',
    up: 'Where it came from',
    down: 'Where it went',
    nothing: 'There is nothing to trace: the entry was struck out.',
    stepByStep: 'Step by step',
    run: 'Run',
    received: (name: string) => `Received from ${name}`,
    given: (name: string) => `Passed on to ${name}`,
    outOf: (amount: string) => `out of ${amount}`,
    more: (n: string, sums: string) => `${n} more: ${sums}`,
    back: 'Back to the overview',
  },
  books: {
    title: 'Does it add up?',
    yes: (): Sentence => [strong('Yes.'), ' Everything that came in is accounted for.'],
    no: (): Sentence => [strong('No.'), ' The entries and the stock disagree. Tell whoever runs this service.'],
    none: (): Sentence => [strong('There is nothing to add up yet.')],
    how: 'For each material and owner, what came in must equal what is in stock plus what went out, including corrections. '
      + 'This checks the books. Only a count shows what is really in the yard.',
    own: 'You see only what you own or have owned.',
    incoming: 'Came in',
    accounted: 'Accounted for',
    out: 'This does not add up.',
    owners: (n: string) => `${n} owners`,
  },
  movements: {
    title: 'Movements',
    ofLot: 'Entries',
    order: 'The latest entry comes first.',
    none: 'There are no entries here.',
    party: 'Owned or held by',
    corrected: (kind: string) => `${kind} (correction)`,
    balance: (amount: string) => `${amount} in lot`,
    all: 'All entries and downloads',
    download: 'Downloads',
    epcis: 'Download the whole history for other software (EPCIS 2.0)',
  },
  labels: {
    title: 'Print labels',
    how: 'Print this page at 100% on A4. A sheet has 21 labels of 63.5 × 38.1 mm. The newest lots come first.',
    none: 'There are no lots to label.',
    choose: 'Filter the stock to choose other lots',
  },
};
