// Which column of a ticket file is read as what, which lines count, and when the keeper is asked.
import { describe, expect, test } from '@jest/globals';
import { NO_MEMORY, type ColumnAnswers, type ColumnLayout } from '#community/sheets';
import { groupByReason, Findings, type Notation } from '#custody/tickets/reading/findings.ts';
import { readTickets } from '#custody/tickets/reading/read-tickets.ts';
import { runInSteps } from '#runtime';

async function read(lines: readonly string[], answers: Notation & ColumnAnswers = {}, earlier?: ColumnLayout) {
  const findings = new Findings();
  const tickets = await runInSteps(
    readTickets(Buffer.from(lines.join('\n')), answers, findings, {
      layouts: { ...NO_MEMORY, recall: (key) => (key === earlier?.key ? earlier : undefined) },
      isMaterial: (name) => ['Reed', 'Clay'].includes(name),
      supplied: [],
    }),
  );
  const open = findings.columns?.columns.filter(({ question }) => question) ?? [];
  return {
    ...findings,
    tickets,
    loads: tickets
      .filter(({ state }) => state === 'incoming')
      .map(({ material, quantity }) => `${material} ${quantity.amount} ${quantity.unit}`.trim()),
    skipped: Object.fromEntries(groupByReason(findings.skipped).map(({ reason, lines: some }) => [reason, some])),
    asked: open.map(({ heading, column, meaning }) => `${heading || column}: ${meaning ?? '?'}`),
  };
}

const HEAD = 'Ticket;Date;Source;Material;Net kg';

describe('the keeper is asked, and nothing is read,', () => {
  test.each([
    [
      'about headings that are only similar to known ones',
      'Slip No;Arrival date;Vendor;Grade;Nett Wt (kg)',
      '71;4.3.24;Ott;Reed;5',
      ['Slip No: ticket', 'Arrival date: date', 'Vendor: source', 'Grade: material', 'Nett Wt (kg): net'],
    ],
    [
      'about headings in another language',
      'Päivä;Laatu;Paino kg',
      '4.3.24;Reed;5',
      ['Päivä: date', 'Laatu: material', 'Paino kg: net'],
    ],
    [
      'if there are no headings',
      '7101;4.3.24;Ott;Reed;5',
      '7102;4.3.24;Roe;Clay;6',
      ['1: ?', '2: date', '3: ?', '4: material', '5: ?'],
    ],
    ['if an unknown column may hold the material', 'Date;Source;What;Net kg', '4.3.24;Ott;Moss;5', ['What: ?']],
    [
      'if a more telling heading stands beside a vague one',
      'Date;Description;Waste stream;Net kg',
      '4.3.24;Skip;Reed;5',
      ['Waste stream: material'],
    ],
    ['if the net may be money', 'Date;Qty;Unit;Price;Net', '4.3.24;300;kg;0.1;30', ['Qty: ?', 'Net: ?']],
    ['if two net columns disagree', 'Date;Net kg;Net t', '4.3.24;1500;1.4', ['Net kg: ?', 'Net t: ?']],
    ['if a weight beside a tare may be gross', 'Date;Weight kg;Tare kg', '4.3.24;9000;7000', ['Weight kg: ?']],
    ['if a status is unknown', `${HEAD};Status`, '1;4.3.24;Ott;Reed;5;disputed', ['Status: filter']],
    ['if any column says "void"', `${HEAD};Flag`, '1;4.3.24;Ott;Reed;5;** VOID **', ['Flag: filter']],
    ['if a line is a sale', `${HEAD};Type`, '1;4.3.24;Ott;Reed;5;Sale', ['Type: filter']],
    [
      'if a line has a date of cancellation',
      `${HEAD};Cancelled on`,
      '1;4.3.24;Ott;Reed;5;5.3.24',
      ['Cancelled on: filter'],
    ],
    ['if a line has a void date', `${HEAD};Void date`, '1;4.3.24;Ott;Reed;5;5.3.24', ['Void date: filter']],
    ['if somebody cancelled a line', `${HEAD};Storno-Bediener`, '1;4.3.24;Ott;Reed;5;Al', ['Storno-Bediener: filter']],
    [
      'if each material has a column',
      'Date;Source;Reed;Clay',
      '4.3.24;Ott;5;6',
      ['Reed: perMaterial', 'Clay: perMaterial'],
    ],
  ])('%s', async (_, first, second, asked) => {
    expect(await read([first, second])).toMatchObject({ asked, loads: [], questions: [{ about: 'column' }] });
  });

  test.each([
    ['letters', 'Source;Code', 'Ott;P', 'Roe;S', 'Code'],
    ['yes and no', 'Source;Inward', 'Ott;TRUE', 'Roe;FALSE', 'Inward'],
    ['import and export', 'Source;Direction', 'Ott;I', 'Roe;E', 'Direction'],
    ['where they went', 'Source;Destination', 'Ott;Yard', 'Yard;Mill', 'Destination'],
    ['a supplier or a customer', 'Supplier;Customer', 'Ott;', ';Mill', 'Customer'],
  ])('if the lines differ by %s', async (_, head, one, other, heading) => {
    const { asked } = await read([`Date;Material;Net kg;${head}`, `4.3.24;Reed;5;${one}`, `4.3.24;Reed;6;${other}`]);
    expect(asked).toEqual([`${heading}: filter`]);
  });

  test.each([[['207/03/26']], [['W-9', 'W-8']], [['7']], [['310', '144', '144', '902']]])(
    'if no ticket column is known, and another holds %j',
    async (cells) => {
      const { asked } = await read(['Kz;Date;Material;Net kg', ...cells.map((cell) => `${cell};4.3.24;Reed;5`)]);
      expect(asked).toEqual(['Kz: ?']);
    },
  );

  test('if no column can be the amount', async () => {
    for (const head of ['Date;Gross kg', 'Date;Net (€)'])
      expect((await read([head, '4.3.24;9000'])).questions).toMatchObject([{ about: 'column', missing: ['net'] }]);
  });

  test('if an answer names no column, or gives two columns one meaning', async () => {
    const lines = [HEAD, '1;4.3.24;Ott;Reed;5'];
    expect((await read(lines, { column: ['Mass=net'] })).questions).toMatchObject([{ unmatched: ['Mass=net'] }]);
    expect((await read(lines, { column: ['1=net', '5=net'] })).asked).toEqual(['Ticket: net', 'Net kg: net']);
  });
});

test.each([
  [
    'prices, drivers and vehicles',
    `${HEAD};Price;Amount;Net value;Driver;Vehicle type`,
    '1;4.3.24;Ott;Reed;1500;2;30;30;Al;Van',
  ],
  ['figures that are no ticket numbers', 'Date;Material;Net kg;Damp;Left;Km', '4.3.24;Reed;1500;12%;14:05;7.5'],
  ['the net in two units', 'Date;Material;Net t;Net kg', '4.3.24;Reed;1.5;1500'],
  ['a status that is always fine', `${HEAD};Ticket status`, '1;4.3.24;Ott;Reed;1500;Complete'],
  ['a weekday beside the date', 'Day;Date;Material;Net kg', 'Monday;4.3.24;Reed;1500'],
  ['headings on two lines', 'Date;Material;Gross;Tare\n;Name;kg;kg', '4.3.24;Reed;9000;7500'],
])('the keeper is not asked about %s', async (_, head, line) => {
  expect((await read([head, line])).loads).toEqual(['Reed 1500 KGM']);
});

test('an answer for one column rules out the competing columns, and the rest are shown as left out', async () => {
  const { loads, columns } = await read(['Date;Qty;Unit;Price;Net', '4.3.24;300;kg;0.1;30'], { column: ['qty=net'] });
  expect(loads).toEqual(['300 KGM']);
  expect(columns?.columns.filter(({ meaning }) => meaning === '-')).toMatchObject([
    { heading: 'Price', samples: ['0.1'] },
    { heading: 'Net', samples: ['30'] },
  ]);
});

test('a column for each material gives a load for each amount', async () => {
  const lines = [
    'Date;Source;Reed (kg);Clay (t);Total kg',
    '4.3.24;Ott;5;2;2005',
    '5.3.24;Ott;;3;3000',
    'Total;;5;5;5005',
  ];
  expect(await read(lines, { column: ['3=perMaterial', '4=perMaterial'] })).toMatchObject({
    loads: ['Reed 5 KGM', 'Clay 2 TNE', 'Clay 3 TNE'],
    skipped: { sum: [4] },
    wrongSums: [],
  });
});

describe('a column of amounts is not left out unasked', () => {
  test.each(['Mixed waste', 'Nets', 'Phones', 'Zeitungen', 'Weight'])('if it is headed “%s”', async (heading) => {
    const lines = [`Date;Source;Reed;${heading};Total`, '4.3.24;Ott;5;30;35'];
    expect((await read(lines, { column: ['Reed=perMaterial'] })).asked).toEqual([`${heading}: ?`]);
    const answers = { column: ['Reed=perMaterial', `${heading}=perMaterial`], unit: 'KGM' } as const;
    expect((await read(lines, answers)).loads).toEqual(['Reed 5 KGM', `${heading} 30 KGM`]);
  });

  test.each(['Mixed waste', 'Zeitungen', 'Phones'])(
    'if it is headed “%s” and the catalogue has no such material',
    async (heading) => {
      const lines = [`Date;Source;Moss kg;${heading}`, '4.3.24;Ott;5;30'];
      expect((await read(lines, { column: ['Moss kg=perMaterial'] })).asked).toEqual([`${heading}: ?`]);
    },
  );

  test('but one that marks void lines still filters them', async () => {
    const lines = ['Date;Source;Reed;Void', '4.3.24;Ott;5;0', '4.3.24;Ott;7;1'];
    expect((await read(lines, { column: ['Reed=perMaterial'], unit: 'KGM' })).loads).toEqual(['Reed 5 KGM']);
  });
});

test('a material’s column that was empty in the last file is asked about once it has amounts', async () => {
  const head = 'Date;Source;Reed;Clay';
  const { layout } = await read([head, '4.3.24;Ott;5;'], { column: ['3=perMaterial', '4=-'] });
  expect((await read([head, '4.4.24;Ott;5;6'], {}, layout)).asked).toEqual(['Clay: perMaterial']);
});

describe('a stray word does not get a column overlooked', () => {
  const file = (head: string, ...lines: string[]) => [`Date;${head}`, ...lines.map((line) => `4.3.24;${line}`)];

  test.each([
    ['a material’s amounts', file('Reed;Clay', '5;2', 'wet;3', '6;4'), ['Reed: perMaterial', 'Clay: perMaterial']],
    [
      'a material’s one amount',
      file('Reed;Clay', 'wet;2', 'none;3', '6;4'),
      ['Reed: perMaterial', 'Clay: perMaterial'],
    ],
    ['an unknown material’s amounts', file('Moss;Clay', '5;2', '5;3', 'wet;4'), ['Moss: ?', 'Clay: perMaterial']],
    ['the amount beside a price', file('Qty;Net', '300;30', '300;30', 'some;9'), ['Qty: ?', 'Net: ?']],
    ['amounts with their units', file('Load;Qty', '300 kg;1', 'some;2'), ['Load: ?', 'Qty: ?']],
    ['ticket numbers', file('Kz;Net kg', '7;5', 'lost;5', '8;5'), ['Kz: ?']],
  ])('that holds %s', async (_, lines, asked) => {
    expect((await read(lines)).asked).toEqual(asked);
  });

  test('and its line has to be corrected', async () => {
    const { faults } = await read(file('Reed kg;Clay kg', '5;2', 'wet;3'), {
      column: ['2=perMaterial', '3=perMaterial'],
    });
    expect(faults).toMatchObject([{ line: 3, fault: 'amount', text: 'wet' }]);
  });
});

describe('a log with one thing on each line', () => {
  const log = ['Date;Item;From', '4.3.24;Kettle;Ott', '4.3.24;Kettle;Ott', '5.3.24;Lamp;', '6.3.24;;', 'Total;3;'];
  const answers = { column: ['Item=piece'] };

  test('is counted in pieces once the keeper agrees', async () => {
    expect(await read(log)).toMatchObject({ asked: ['Item: piece'], loads: [] });
    expect(await read(log, answers)).toMatchObject({
      loads: ['Kettle 1 H87', 'Kettle 1 H87', 'Lamp 1 H87'],
      skipped: { title: [5], sum: [6] },
      wrongSums: [],
    });
  });

  test('is not asked about the next time', async () => {
    const { layout } = await read(log, answers);
    expect((await read(['Date;Item;From', '4.4.24;Lamp;Roe'], {}, layout)).loads).toEqual(['Lamp 1 H87']);
  });

  test('needs only dates and things', async () => {
    const { loads } = await read(['Date;Item', '4.3.24;Kettle', '5.3.24;Lamp'], answers);
    expect(loads).toEqual(['Kettle 1 H87', 'Lamp 1 H87']);
  });

  test('needs a date for each thing', async () => {
    expect((await read([...log, ';Lamp;'], answers)).faults).toMatchObject([{ line: 7, fault: 'date' }]);
  });

  test('keeps the amount of a line that states one', async () => {
    const { loads } = await read(['Date;Item;Qty pcs', '4.3.24;Kettle;', '5.3.24;Lamp;4'], answers);
    expect(loads).toEqual(['Kettle 1 H87', 'Lamp 4 H87']);
  });

  test.each(['Gross kg', 'Paino'])('is not suggested beside figures headed “%s”', async (heading) => {
    const { asked, columns } = await read([`Ticket;Date;Item;${heading}`, '1;4.3.24;Reed;900']);
    expect([asked, columns?.missing]).toEqual([[], ['net']]);
  });
});

test('a second table with the title "Outgoing" is not taken for intake', async () => {
  const sales = ['Outgoing', 'Ticket;Date;Customer;Material;Net kg', '2;4.3.24;Roe;Reed;6'];
  expect(await read([HEAD, '1;4.3.24;Ott;Reed;5', ...sales])).toMatchObject({
    loads: [],
    faults: [{ line: 4, fault: 'headings' }],
  });
});

test('the subheadings of a grouped report are a column like any other', async () => {
  const lines = [
    'Ticket;Date;Source;Net kg',
    'Product: Reed',
    '1;4.3.24;Ott;5',
    'Subtotal;;;5',
    'Product: Clay',
    '2;4.3.24;Ott;6',
  ];
  expect((await read(lines)).asked).toEqual(['(subheadings): material']);
  expect((await read(lines, { column: ['5=material'] })).loads).toEqual(['Reed 5 KGM', 'Clay 6 KGM']);
});

describe('which lines count', () => {
  const file = (...kinds: string[]) => [
    `${HEAD};Deal`,
    ...kinds.map((kind, n) => `${n + 1};4.3.24;Ott;Reed;${n + 1};${kind}`),
  ];
  const answers = { lines: ['Deal=Buy=take', 'Deal=Sale=skip', 'Deal=Void=skip'] };

  test('is answered value by value, and skipped lines are listed', async () => {
    expect(await read(file('Buy', 'Sale', 'void', 'BUY'), answers)).toMatchObject({
      outgoing: [{ lines: [3], quantity: { amount: '2' } }],
      loads: ['Reed 1 KGM', 'Reed 4 KGM'],
      tickets: { length: 3 },
      skipped: { filtered: [3] },
    });
  });

  test('can depend on a numeric code', async () => {
    const { loads } = await read(file('101', '601'), { lines: ['Deal=101=take', 'Deal=601=skip'] });
    expect(loads).toEqual(['Reed 1 KGM']);
  });

  test('is asked again if a value to skip cannot be told apart from the others', async () => {
    const { questions } = await read(file('1.3.24', '2.3.24'), { lines: ['Deal=(other)=take', 'Deal=2.3.24=skip'] });
    expect(questions).toMatchObject([{ unmatched: ['Deal=2.3.24=skip'] }]);
  });

  test('is remembered, and only a new value is asked about', async () => {
    const { layout } = await read(file('Buy', 'Sale'), answers);
    expect((await read(file('Sale', 'Buy'), {}, layout)).loads).toEqual(['Reed 2 KGM']);
    expect((await read(file('Buy', 'Swap'), {}, layout)).columns?.columns.at(-1)?.values).toEqual([
      { value: 'Buy', lines: 1, counts: true },
      { value: 'Swap', lines: 1, counts: null },
    ]);
  });

  test('is asked again when a column that was left out gets a new warning', async () => {
    const { layout } = await read(file('Sale'), { column: ['Deal=-'] });
    expect((await read(file('Sale'), {}, layout)).loads).toEqual(['Reed 1 KGM']);
    expect((await read(file('Sale', 'Void'), {}, layout)).asked).toEqual(['Deal: filter']);
  });
});

test('a summary below the tickets is skipped', async () => {
  const lines = [HEAD, '1;4.3.24;Ott;Reed;5', 'Material;Loads;Net kg', 'Reed;1;5'];
  expect(await read(lines)).toMatchObject({ loads: ['Reed 5 KGM'], skipped: { sum: [4] } });
});

test('cells are read in the formats that programs write', async () => {
  const cells = [
    '45355;0.1',
    '45355.75;70.30000000000001',
    '#2024-03-04#;2.5E+03',
    'Mon 04.03.2024;1,25e2',
    '04MAR2024;9',
  ];
  const { tickets } = await read(['Date;Net kg', ...cells]);
  expect(tickets.map(({ day, time, quantity }) => `${day} ${time} ${quantity.amount}`)).toEqual(
    [' 0.1', '18:00 70.3', ' 2500', ' 125', ' 9'].map((rest) => `2024-03-04 ${rest}`),
  );
});

test('pounds become kilograms, and the keeper says which ton is meant', async () => {
  expect((await read(['Date;Net (lbs)', '4.3.24;1000'])).loads).toEqual(['453.59237 KGM']);
  const tons = ['Date;Net tons', '4.3.24;2'];
  expect((await read(tons)).questions).toMatchObject([{ about: 'ton', text: '2 tons' }]);
  expect((await read(tons, { ton: 'STN' })).loads).toEqual(['1814.36948 KGM']);
});

test('a sum that disagrees with its lines is pointed out, and subtotals that agree are not', async () => {
  const lines = [HEAD, '1;4.3.24;Ott;Reed;50', 'Subtotal;;;;50', '2;4.3.24;Ott;Clay;7', 'Subtotal;;;;7'];
  expect((await read([...lines, 'Total;;;;57'])).wrongSums).toEqual([]);
  expect(await read([...lines, 'Total;;;;75'])).toMatchObject({
    loads: { length: 2 },
    wrongSums: [{ line: 6, stated: { amount: '75' }, added: { amount: '57' } }],
  });
});
