// Spreadsheet columns for the lists of stock, movements, handovers and production.
import { ACCOUNTED, INCOMING, isMixed, type Balance, type Balances } from '#custody';
import { add, type Quantity, type Unit } from '#kernel';
import { formatExactQuantity, unitName } from '#web/kit/amount.tsx';
import { UNCLASSIFIED } from '#custody/lots/pages/intake.form.ts';
import { BROUGHT_LISTS } from './brought.lists.ts';
import type { Column, Columns, Row } from './columns.ts';
import type { ListSheets } from './list.ts';
import { lentLotColumns, loanDetailColumns, loanMovementColumns, loanTransferColumns } from './loan.columns.ts';

/**
 * The columns for a lot's source and weighing ticket. A heap mixes many deliveries, so it has no single source or
 * ticket.
 */
function lotSourceColumns({ text, visit, lookups: { heaps } }: Columns): Column[] {
  const isHeap = ({ key }: Row): boolean => isMixed(heaps, String(key));
  return [
    text('provenance', (row) => (isHeap(row) ? visit.words.custody.counts.sheet.heap : row['provenance'])),
    text('ticket', (row) => !isHeap(row) && row['ticket']),
  ];
}

function movementKindColumn({ text, visit: { words } }: Columns): Column {
  const { kinds, movements } = words.custody.ledger;
  const labels: Readonly<Record<string, string>> = { ...kinds, ...words.spreadsheets.happened };
  return text('happened', ({ kind, amount, corrects }) => {
    const label = labels[String(kind)] ?? '';
    if (corrects !== null) return movements.corrected({ kind: label });
    return kind === 'taken' && Number(amount) > 0 ? words.custody.heaps.forms.recovered.name : label;
  });
}

function ledgerAccountColumns(make: Columns): Column[] {
  const { kinds } = make.visit.words.custody.ledger;
  return [
    make.material(),
    make.wasteCode(),
    make.name('owner'),
    make.text('unit', (row) => unitName(make.visit, row['unit'] as Unit)),
    ...[...INCOMING, ...ACCOUNTED].map((term) => ({ ...make.column('number', term), heading: kinds[term] })),
    make.number('difference'),
  ];
}

const shareColumn = (make: Columns): Column =>
  make.column('share', 'share', (row) => {
    const { n, d } = row['share'] as { readonly n: number; readonly d: number };
    return Number((n / d).toFixed(6));
  });

interface RunLine {
  readonly mass: Quantity;
  readonly material?: string;
  readonly quantity?: Quantity;
  /** Set only for a loss, which has a name instead of a material. */
  readonly name?: string;
  /** Set only for rejects. */
  readonly operation?: string;
}

/** Two columns each for a production run's inputs, products, losses and rejects: their total mass, and a text that lists them. */
function runBalanceColumns(make: Columns): Column[] {
  const describeRunLine = ({ mass, material, quantity = mass, name }: RunLine): string =>
    `${name ?? make.materialName(material)}: ${formatExactQuantity(make.visit, quantity)}`;
  const NOTHING: Quantity = { amount: '0', unit: 'KGM' };
  return (['inputs', 'outputs', 'losses', 'rejects'] as const).flatMap((side) => {
    const isRejects = side === 'rejects';
    const linesOf = (row: Row) =>
      (row[isRejects ? 'outputs' : side] as readonly RunLine[]).filter(
        ({ operation }) => Boolean(operation) === isRejects,
      );
    return [
      ...make.quantity(side, (row) => linesOf(row).reduce((sum, { mass }) => add(sum, mass), NOTHING)),
      make.text(side, (row) => linesOf(row).map(describeRunLine).join('; ')),
    ];
  });
}

type Sums = readonly (Pick<Balance, 'material' | 'quantity'> & Row)[];

/**
 * Builds the rows of the flows spreadsheet. Amounts by source and amounts by holder go in separate columns. Each set
 * adds up to the whole stock, so one column would count it twice.
 */
function toFlowRows(body: unknown): Row[] {
  const { sources, holders, unweighed } = body as Readonly<Record<'sources' | 'holders' | 'unweighed', Sums>>;
  return [
    ...sources.map(({ quantity, ...sum }) => ({ ...sum, fromSource: quantity })),
    ...[...holders, ...unweighed].map(({ quantity, ...sum }) => ({ ...sum, held: quantity })),
  ];
}

function flowColumns(make: Columns): Column[] {
  const { otherSources, individuals } = make.visit.words.spreadsheets;
  const holder = make.name('custodian', 'holder');
  return [
    make.material(),
    make.text('provenance', ({ source }) => (source === null ? otherSources : source)),
    ...make.quantity('fromSource'),
    { ...holder, of: (row) => (row['holder'] === null ? individuals : holder.of(row)) },
    ...make.quantity('held'),
    make.materialCode(),
  ];
}

const lotColumns = (make: Columns): Column[] => [
  make.lot('lot', 'key'),
  make.material(),
  make.wasteCode(),
  ...make.amount(),
  make.choice('method', make.visit.words.spreadsheets.methods),
  make.name('owner'),
  make.name('custodian'),
  make.text('location'),
  make.date('heldFrom'),
  ...lotSourceColumns(make),
  make.name('offeredTo'),
  make.date('leaveBy'),
  make.materialCode(),
  ...lentLotColumns(make),
];

/** In the list of a measure, what each entry adds to it. An entry's own amount can differ: that of a sale is 0. */
const countedAmountColumns = (make: Columns): Column[] =>
  make.visit.query['measure'] === undefined ? [] : make.quantity('countedAmount', ({ counted }) => counted);

/** The day on which an entry counts and, in the list of a measure, what it counts as. */
function countingColumns(make: Columns): Column[] {
  const { query, words } = make.visit;
  const day = make.column('day', 'countsOn', (row) => row['day']);
  if (query['measure'] === undefined) return [day];
  return [day, make.choice('countsAs', words.spreadsheets.figures.names, 'measure'), make.name('outsideParty')];
}

const nestedMovementColumns = (make: Columns): Column[] => [...countingColumns(make), ...loanMovementColumns(make)];

const movementColumns = (make: Columns): Column[] => [
  make.date('at'),
  make.lot(),
  make.material(),
  make.wasteCode(),
  movementKindColumn(make),
  ...make.amount(),
  ...make.quantity('balance'),
  make.name('bookedTo'),
  make.name('owner'),
  make.name('custodian'),
  make.name('formerOwner'),
  make.name('formerCustodian'),
  make.text('location'),
  make.lot('otherLot'),
  make.text('provenance'),
  make.text('ticket'),
  make.text('operation'),
  make.text('reason'),
  make.name('by'),
  make.date('recordedAt'),
  ...nestedMovementColumns(make),
];

const arrivalColumns = (make: Columns): Column[] =>
  ['arrived', 'accepted', 'refused'].flatMap((name) => make.quantity(name));

const transferColumns = (make: Columns): Column[] => [
  make.date('offeredAt'),
  make.lot(),
  make.material(),
  make.wasteCode(),
  make.name('from'),
  make.name('to'),
  make.choice('passes', make.visit.words.spreadsheets.passes),
  make.choice('state', make.visit.words.spreadsheets.transfers),
  ...make.amount(),
  ...arrivalColumns(make),
  make.text('reason'),
  make.name('offeredBy'),
  make.date('settledAt'),
  make.date('occurredAt', ({ state, arrivedAt, settledAt }) => state === 'accepted' && (arrivedAt ?? settledAt)),
  ...loanTransferColumns(make),
];

const nestedTransferColumns = (make: Columns): Column[] => [...arrivalColumns(make), ...loanTransferColumns(make)];

/** A factor's `amount` and `unit` are no quantity, so they must not get the usual columns for kilograms and litres. */
function factorColumns(make: Columns): Column[] {
  const { amount, source, from } = make.words.custody.factors.form.fields;
  return [
    make.material(),
    { ...make.column('number', 'amount'), heading: amount.label },
    make.choice('unit', make.visit.words.custody.factors.form.fields.unit.options),
    { ...make.column('text', 'source'), heading: source.label },
    make.materialCode(),
    { ...make.column('day', 'from'), heading: from.label },
  ];
}

export const CUSTODY_LISTS: ListSheets = {
  '/lots': { title: 'lots', columns: lotColumns, nested: lentLotColumns },
  '/lots/overdue': { title: 'lots', columns: lotColumns, nested: lentLotColumns },
  '/loans': {
    title: 'loans',
    columns: (make) => [...loanDetailColumns(make), make.name('borrower'), make.name('lender'), make.name('owner')],
    nested: loanDetailColumns,
  },
  '/movements': {
    title: 'movements',
    leading: countedAmountColumns,
    columns: movementColumns,
    nested: nestedMovementColumns,
  },
  '/ledger': { title: 'ledger', columns: ledgerAccountColumns },
  '/transfers': { title: 'transfers', columns: transferColumns, nested: nestedTransferColumns },
  '/transfers/unexplained': { title: 'transfers', columns: transferColumns, nested: nestedTransferColumns },
  '/materials': {
    title: 'materials',
    columns: ({ text }) => [
      text('name'),
      text('wasteCode'),
      text('productClass', ({ productClass }) => productClass !== UNCLASSIFIED && productClass),
      text('materialCode', ({ key }) => key),
    ],
  },
  '/carbon-factors': {
    columns: factorColumns,
    workbook(make, { pages }) {
      const { title } = make.words.custody.factors;
      return { name: title, tables: [{ title, columns: factorColumns(make), rows: pages }] };
    },
  },
  '/requests': {
    title: 'requests',
    columns: (make) => [
      make.date('at', ({ requestedAt }) => requestedAt),
      make.name('party'),
      make.material(),
      make.lot(),
      ...make.amount(),
      make.text('purpose'),
      make.choice('state', make.visit.words.spreadsheets.requests),
      make.name('askedOf', 'holder'),
      make.name('requestedBy'),
    ],
  },
  '/balances': {
    title: 'balances',
    rowsIn(body) {
      const { balanced, unbalanced } = body as Balances;
      return [...balanced, ...unbalanced].map(({ quantity, ...sum }) => ({ ...sum, ...quantity }));
    },
    columns: (make) => [make.material(), make.wasteCode(), ...make.amount(), make.number('lots'), make.materialCode()],
  },
  '/flows': { title: 'flows', rowsIn: toFlowRows, columns: flowColumns },
  ...BROUGHT_LISTS,
  '/shares': { nested: (make) => [shareColumn(make)] },
  '/yields': {
    nested: (make) => [shareColumn(make), make.materials()],
  },
  '/facilities': {
    nested: (make) => [
      make.text('location', ({ description }) => (description as Row | null)?.['location']),
      make.joined<{ name: string }>('recipes', ({ name }) => name),
    ],
  },
  '/facilities/:facility/runs': { nested: runBalanceColumns },
};
