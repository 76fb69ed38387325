import { objectOf, quantity, rowOf, text, uuid } from '#http';
import { namesSchema } from '#community/directory/names.service.ts';
import { ENTRY_KINDS } from './entries.ts';
import { FIGURE_UNITS, MATERIAL_MEASURES } from './figures.ts';
import { ledgerView } from './ledger.view.ts';
import { END_KINDS, STEP_KINDS, type Trace, type TraceEnd, type TraceSide, type TraceStep } from './trace.ts';

export const ENTRY_PARTIES = [
  'bookedTo',
  'owner',
  'custodian',
  'formerOwner',
  'formerCustodian',
  'by',
  'proposedBy',
  'outsideParty',
] as const;

const unit = {
  enum: FIGURE_UNITS,
  description: 'The unit of all amounts in this row: kilograms, litres or pieces.',
};

export const ENTRY = rowOf(
  ledgerView.tables.entry,
  {
    key: 'The log position of the event, a dot, and the entry’s index within it.',
    at: 'When it happened.',
    kind: { enum: ENTRY_KINDS, description: 'What happened. A correction has the kind of the entry it corrects.' },
    amount: 'How the lot’s quantity changed, as a signed exact decimal. Zero if it only changed hands or places.',
    balance: 'What was in the lot afterwards.',
    unit,
    bookedTo:
      'Id of the owner in whose account `amount` counts as `kind`. For a correction, that is the owner at the time ' +
      'of the corrected entry. Null if you may not see that account.',
    owner: 'Id of the lot’s owner afterwards.',
    custodian: 'Id of the lot’s holder afterwards.',
    formerOwner: 'Id of the previous owner, if ownership passed.',
    formerCustodian: 'Id of the previous holder, if custody passed.',
    location: 'Where the lot was afterwards.',
    place: 'Id of that place, if it is a registered one.',
    otherLot: 'Id of the other lot in a split or merge.',
    run: 'Id of the run that used or made the material, if any.',
    container: 'Id of the container that the lot was in, if any.',
    provenance: 'Where a new lot came from.',
    ticket: 'Number of a new lot’s weighbridge ticket or count sheet.',
    reason: 'The reason given, if any.',
    operation: 'The recovery or disposal code, if any.',
    count: 'Id of the stock count that found this difference, if any.',
    corrects: 'The log position of the entry that this one corrects, if any.',
    reweighed: 'The transfer whose amount on arrival this entry corrects, if any.',
    by: 'Who recorded it. A correction is recorded by whoever confirms it.',
    proposedBy: 'Who made the correction or cancelled the sale, and wrote its `reason`, if somebody else confirmed it.',
    recordedAt: 'When it was recorded.',
    day:
      'The day on which it counts, in the community’s time zone. A correction counts on the day of the entry that ' +
      'it corrects. With `measure`, any part of a correction that a later handover passed on has its own row, on ' +
      'that handover’s day. Null if you may not see the corrected entry.',
  },
  {
    measure: {
      enum: [...MATERIAL_MEASURES.filter((measure) => measure !== 'inStock'), null],
      description: 'The figure that this row counts towards. Null unless you ask for a `measure`.',
    },
    counted: {
      type: ['string', 'null'],
      description:
        'What this row adds to the `measure` that you asked for, as a signed exact decimal. Null without one.',
    },
    outsideParty: {
      type: ['string', 'null'],
      format: 'uuid',
      description: 'In the list of a measure, the outside party that the material went to or came from, if any.',
    },
    names: namesSchema(ENTRY_PARTIES),
  },
);

export const ACCOUNT = rowOf(
  ledgerView.tables.account,
  {
    key: 'A unique key for this row.',
    owner: 'The owner’s id.',
    unit,
    intake: 'Taken in. Like every amount in this row, it is an exact decimal and includes corrections.',
    found: 'Found, including opening stock, and surpluses at counts and handovers.',
    received: 'Received from other owners.',
    made: 'Made in runs.',
    held: 'In the owner’s lots, whoever holds them.',
    used: 'Used up, or put into runs.',
    disposed: 'Disposed of.',
    given: 'Given to other owners.',
    lost: 'Lost, including shortfalls at counts and handovers.',
    taken: 'Stolen.',
  },
  {
    difference: text('What came in, minus what is accounted for: `0` when it adds up.'),
    openingStock: text('The part of `found` that was already here when the books began.'),
    names: namesSchema(['owner']),
  },
);

const STEP = objectOf<TraceStep>({
  kind: { enum: STEP_KINDS, description: 'The kind of step.' },
  from: uuid('The lot that it left, or for `made` the run.'),
  to: uuid('The lot that it entered, or for `used` the run.'),
  material: text(),
  quantity: quantity('The whole amount that moved in this step, including later corrections.'),
  share: quantity('How much of that belongs to this trace, rounded down to nine decimal places.'),
  position: { type: 'integer', description: 'The log position of the step.' },
  at: { type: 'string', format: 'date-time', description: 'When it happened.' },
});

const END = objectOf<TraceEnd>({
  kind: {
    enum: END_KINDS,
    description: 'Why the trace ends here. Only an outsider’s trace ends in `received` or `given`.',
  },
  lot: text(),
  material: text(),
  share: quantity('How much of the traced material this accounts for.'),
  provenance: { type: ['string', 'null'], description: 'The source of a load.' },
  party: uuid('The lot’s holder, or for `received` its previous holder.'),
});

const traceSideSchema = (description: string) => ({
  description,
  ...objectOf<TraceSide>({
    steps: {
      type: 'array',
      items: STEP,
      description: 'Splits, merges and runs: newest first going up, oldest first going down.',
    },
    ends: { type: 'array', items: END, description: 'Where the material came onto the books, left them, or is now.' },
  }),
});

export const TRACE = objectOf<Trace>({
  lot: text(),
  material: text(),
  up: traceSideSchema('Where it came from.'),
  down: traceSideSchema('Where it went.'),
});

export const EPCIS = objectOf({
  '@context': { type: 'array', items: {}, description: 'The JSON-LD context.' },
  type: { enum: ['EPCISDocument'], description: 'The kind of document.' },
  schemaVersion: { enum: ['2.0'], description: 'The version of EPCIS.' },
  creationDate: { type: 'string', format: 'date-time', description: 'The time up to which the history is included.' },
  epcisBody: {
    type: 'object',
    description: 'Its `eventList` has the events, oldest first, as the standard defines them.',
  },
});
