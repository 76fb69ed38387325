// Spreadsheet columns for the lists of stock, movements, handovers and production.
import { nameRule } from '#web/pages/custody/custody-chain/wording.ts';
import {
  ACCOUNTED,
  isAboutOurStock,
  INCOMING,
  isMixed,
  ledgerView,
  returnedOf,
  saleLineOf,
  type Balance,
  type RuleInForce,
  type Span,
  type MovementRow,
  isOfOpeningStock,
} from '#custody';
import type { PagedRows } from '#http';
import { add, type Quantity, type Unit } from '#kernel';
import { formatExactQuantity, unitName } from '#web/kit/amount.tsx';
import { UNCLASSIFIED } from '#web/pages/custody/lots/intake.form.ts';
import { describeLaterWeight, isWeightOfSale } from '#web/pages/custody/recorded-handovers/handover-options.ts';
import { findLaterSteps } from '#web/pages/custody/trade/later-steps.ts';
import { BROUGHT_LISTS } from './brought.lists.ts';
import { optional, summed, type Column, type Columns, type Row } from './columns.ts';
import type { ListSheet, ListSheets } from './list.ts';
import { lentLotColumns, loanDetailColumns, loanMovementColumns, loanTransferColumns } from './loan.columns.ts';
import { nameByToday } from './naming.ts';
import { sortRowsByName } from './order.ts';
import { isOutsider } from '#web/kit/members.ts';
import { breakDownLoad } from '#web/pages/custody/handovers/load.tsx';
import { PAYDAY_LISTS } from './payday.lists.ts';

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

async function movementKindColumn({ text, visit, lookups: { custody } }: Columns): Promise<Column> {
  const ledger = await visit.read(ledgerView);
  const { words } = visit;
  const { kinds, movements } = words.custody.ledger;
  const labels: Readonly<Record<string, string>> = { ...kinds, ...words.spreadsheets.happened };
  return text('happened', (row) => {
    const { key, lot, since, kind, amount, corrects, reweighed, formerOwner } = row as unknown as MovementRow;
    const isOfWeighing = (kind === 'lost' || kind === 'found') && ledger.arrival.get(key);
    if (isOfWeighing && isWeightOfSale(visit, custody, lot, since)) return words.custody.trade.difference;
    const laterWeight = reweighed && describeLaterWeight(visit, custody.transfer.get(reweighed));
    if (reweighed) return laterWeight || movements.reweighed;
    const isOpeningStock = isOfOpeningStock(ledger, { kind, since, corrects });
    const label = isOpeningStock ? words.dashboards.measures.openingStock : (labels[kind] ?? '');
    if (corrects !== null && kind === 'handed-over')
      return words.materials.signed.cancelled({ buyer: visit.name(formerOwner ?? '') });
    if (corrects !== null) return movements.corrected({ kind: label });
    return kind === 'taken' && Number(amount) > 0 ? words.custody.heaps.forms.recovered.name : label;
  });
}

function ledgerAccountColumns(make: Columns): Column[] {
  const { sales } = make.lookups;
  const { custody, dashboards, spreadsheets } = make.visit.words;
  const names = { ...custody.ledger.kinds, taken: dashboards.measures.stolen };
  const opening = make.column('number', 'found', ({ openingStock }) => openingStock !== '0' && openingStock);
  const shortfall = make.column('number', 'lost', (row) => sales.shortfall.get(String(row['key']))?.amount);
  return [
    make.material(),
    make.wasteCode(),
    make.name('owner'),
    make.text('unit', (row) => unitName(make.visit, row['unit'] as Unit)),
    ...[...INCOMING, ...ACCOUNTED].flatMap((term) => [
      { ...make.column('number', term), heading: names[term] },
      ...(term === 'found' ? [optional({ ...opening, heading: spreadsheets.ofWhichOpeningStock })] : []),
      ...(term === 'lost' ? [optional({ ...shortfall, heading: spreadsheets.lostAtScale })] : []),
    ]),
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
    ...make.quantity('fromSource').map(summed),
    { ...holder, of: (row) => (row['holder'] === null ? individuals : holder.of(row)) },
    ...make.quantity('held').map(summed),
    make.materialCode(),
  ];
}

const lotColumns = (make: Columns): Column[] => [
  make.lot('lot', 'key'),
  make.material(),
  make.wasteCode(),
  ...make.amount().map(summed),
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
  make.visit.query['measure'] === undefined ? [] : make.quantity('countedAmount', ({ counted }) => counted).map(summed);

/** The day on which an entry counts and, in the list of a measure, what it counts as. */
function countingColumns(make: Columns): Column[] {
  const { query, words } = make.visit;
  const day = make.column('day', 'countsOn', (row) => row['day']);
  if (query['measure'] === undefined) return [day];
  return [day, make.choice('countsAs', words.dashboards.measures, 'measure'), make.name('outsideParty')];
}

const nestedMovementColumns = (make: Columns): Column[] => [...countingColumns(make), ...loanMovementColumns(make)];

function movementAuthorColumn(make: Columns): Column {
  const by = make.name('by');
  const { confirmed } = make.visit.words.custody.ledger.movements;
  const nameBoth = (row: Row): string => {
    const author = typeof row['proposedBy'] === 'string' && make.visit.nameOf(row['proposedBy']);
    return author ? confirmed({ author, name: by.of(row) }) : by.of(row);
  };
  return { ...by, of: nameBoth };
}

const movementColumns = async (make: Columns): Promise<Column[]> => [
  make.date('at'),
  make.lot(),
  make.material(),
  make.wasteCode(),
  await movementKindColumn(make),
  ...make.amount(),
  ...make.quantity('balance'),
  make.name('bookedTo'),
  make.name('owner'),
  make.name('custodian'),
  ...[make.name('formerOwner'), make.name('formerCustodian')].map(optional),
  make.text('location'),
  optional(make.lot('otherLot')),
  ...(['provenance', 'ticket', 'operation', 'reason'] as const).map((name) => optional(make.text(name))),
  movementAuthorColumn(make),
  make.date('recordedAt'),
  ...nestedMovementColumns(make).map(optional),
];

/** @param accepted Another heading for that column. A CSV file must keep its own. */
const arrivalColumns = (make: Columns, accepted?: string): Column[] => [
  ...make.quantity('arrived'),
  ...make.quantity('accepted', undefined, accepted),
  ...make.quantity('refused'),
];

/** Left out if nothing of any sale came back. */
function returnColumns(make: Columns): Column[] {
  const { columns } = make.words.custody.trade;
  function amountOf({ key }: Row, part: 'returned' | 'kept'): Quantity | undefined {
    const line = saleLineOf(make.lookups.sales, make.visit.viewer, String(key));
    return line && returnedOf(line) && { amount: line[part], unit: line.unit };
  }
  return (['returned', 'kept'] as const)
    .flatMap((part) => make.quantity(part, (row) => amountOf(row, part), columns[part]))
    .map(optional);
}

/** What the receiver accepted, and who changed it. Left out if no row's amount was corrected. */
function correctedArrivalColumns(make: Columns): Column[] {
  const { custody, corrections, sales } = make.lookups;
  function findOriginallyAccepted({ key }: Row): Quantity | undefined {
    const { accepted, corrected } = breakDownLoad(custody.transfer.require(String(key)));
    return corrected && accepted;
  }
  function describeCorrections(row: Row): string {
    const steps = findOriginallyAccepted(row)
      ? findLaterSteps(make.visit, corrections, sales, String(row['key'])).steps
      : [];
    return steps.flatMap(({ text, isOfPrice }) => (isOfPrice ? [] : text)).join('; ');
  }
  return [
    ...make.quantity('originallyAccepted', findOriginallyAccepted),
    make.text('corrections', describeCorrections),
  ].map(optional);
}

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
  // The amount is the keepers' if they corrected it, so it is not headed as the receiver's.
  ...arrivalColumns(make, make.words.custody.trade.columns.changedHands),
  ...returnColumns(make),
  make.text('reason'),
  make.name('offeredBy'),
  make.date('settledAt'),
  make.date('occurredAt', ({ state, arrivedAt, settledAt }) => state === 'accepted' && (arrivedAt ?? settledAt)),
  ...loanTransferColumns(make),
  ...correctedArrivalColumns(make),
];

const nestedTransferColumns = (make: Columns): Column[] => [
  ...arrivalColumns(make),
  ...returnColumns(make),
  ...loanTransferColumns(make),
  ...correctedArrivalColumns(make),
];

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

function spanColumns(make: Columns): Column[] {
  const { beginnings, findings } = make.visit.words.spreadsheets;
  const titleOf = ({ title }: RuleInForce) => title;
  const onPaper = make.visit.withFullDates();
  return [
    make.date('from'),
    make.date('until', ({ to }) => to),
    make.name('custodian'),
    make.name('owner'),
    make.lot(),
    make.choice('happened', beginnings, 'how'),
    make.date('recordedAt', ({ enteredAt }) => enteredAt),
    make.choice('finding', findings),
    make.joined('rule', titleOf, 'because'),
    make.joined('inForce', titleOf),
    make.joined('during', (rule: RuleInForce) => nameRule(onPaper, rule), 'rules'),
  ];
}

const byMaterialName = (make: Columns, pages: PagedRows) =>
  sortRowsByName(pages, (row) => make.materialName(row['material']));

/** Like the page's, a member's total leaves out what we have sold, unless the reader asked for a party. */
const leaveOutSoldLots: ListSheet['table'] = ({ visit }) =>
  isAboutOurStock(visit.viewer, visit.query) && !visit.query['ours']
    ? { isInTotal: ({ owner }) => !isOutsider(visit, String(owner)), notes: [visit.words.spreadsheets.withoutSold] }
    : {};

export const CUSTODY_LISTS: ListSheets = {
  '/lots': {
    title: 'lots',
    columns: lotColumns,
    nested: lentLotColumns,
    // A search is newest first already.
    order: ({ visit }, pages) => (visit.query['search'] === undefined ? pages.reversed : pages),
    table: leaveOutSoldLots,
  },
  '/lots/:lot/custody': {
    title: 'chain',
    isHistory: true,
    rowsIn: (body) => (body as { rows: Span[] }).rows.map(({ handover, ...span }) => ({ ...span, ...handover })),
    columns: spanColumns,
  },
  '/lots/overdue': { title: 'lots', columns: lotColumns, nested: lentLotColumns },
  '/loans': {
    title: 'loans',
    columns: (make) => [...loanDetailColumns(make), make.name('borrower'), make.name('lender'), make.name('owner')],
    nested: loanDetailColumns,
  },
  '/movements': {
    title: 'movements',
    isHistory: true,
    leading: countedAmountColumns,
    columns: movementColumns,
    nested: nestedMovementColumns,
  },
  '/ledger': { title: 'ledger', columns: ledgerAccountColumns, order: byMaterialName },
  '/transfers': { title: 'transfers', columns: transferColumns, nested: nestedTransferColumns },
  '/transfers/unexplained': { title: 'transfers', columns: transferColumns, nested: nestedTransferColumns },
  '/materials': {
    title: 'materials',
    order: (_, pages) => sortRowsByName(pages, ({ name }) => name),
    columns: ({ text }) => [
      text('name'),
      text('wasteCode'),
      text('productClass', ({ productClass }) => productClass !== UNCLASSIFIED && productClass),
      text('materialCode', ({ key }) => key),
    ],
  },
  '/carbon-factors': {
    columns: factorColumns,
    async workbook(make, { pages }) {
      const { title } = make.words.custody.factors;
      const rows = await byMaterialName(make, pages);
      return nameByToday(make.visit, title, [{ title, columns: factorColumns(make), rows }]);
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
    rowsIn: (body) => (body as { rows: Sums }).rows.map(({ quantity, ...sum }) => ({ ...sum, ...quantity })),
    columns: (make) => [
      make.material(),
      make.wasteCode(),
      ...make.amount().map(summed),
      summed(make.number('lots')),
      make.materialCode(),
    ],
  },
  '/holdings': {
    title: 'lots',
    amountIn: 'quantity',
    columns: (make) => [
      make.lot(),
      make.material(),
      ...make.amount('quantity').map(summed),
      make.name('owner'),
      make.name('custodian'),
      make.date('heldFrom'),
      make.materialCode(),
    ],
  },
  '/flows': { title: 'flows', rowsIn: toFlowRows, columns: flowColumns },
  ...BROUGHT_LISTS,
  ...PAYDAY_LISTS,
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
