// Reading files of tickets as weighbridges and spreadsheets write them.
import { expect, test } from '@jest/globals';
import { localTimeConverter } from '#custody/tickets/local-time.ts';
import { groupByReason, Findings, type Notation } from '#custody/tickets/reading/findings.ts';
import { readTickets } from '#custody/tickets/reading/read-tickets.ts';
import { runInSteps } from '#runtime';

async function read(lines: readonly string[], notation: Notation = {}) {
  const findings = new Findings();
  const all = await runInSteps(readTickets(Buffer.from(lines.join('\r\n')), notation, findings));
  const tickets = all.filter(({ state }) => state === 'incoming');
  return {
    tickets,
    amounts: tickets.map(({ quantity }) => `${quantity.amount} ${quantity.unit}`),
    skipped: Object.fromEntries(groupByReason(findings.skipped).map(({ reason, lines: skipped }) => [reason, skipped])),
    faults: findings.faults.map(({ line, fault }) => `${line} ${fault}`),
    questions: findings.questions,
  };
}

test.each([
  ['12’400 kg', '12400 KGM'],
  ['2\u00a0300kg', '2300 KGM'],
  ['0,750 t', '0.75 TNE'],
  ['1.200,50 kg', '1200.5 KGM'],
  ['1,200.5 l', '1200.5 LTR'],
  ['3 m³', '3 MTQ'],
  ['20 Stk.', '20 H87'],
  ['approx. 100 kg', '100 KGM'],
])('%s is %s', async (written, amount) => {
  expect((await read(['Date;Amount', `2024-03-04;${written}`])).amounts).toEqual([amount]);
});

test.each([
  '14.3.24',
  '14/03/2024',
  '3/14/24 2:30 PM',
  '14. März 2024',
  'March 14th, 2024',
  '14 de março de 2024',
  '14-Mar-24',
  '20240314',
  'Mar 14 2024',
  'Thursday 14 March 2024',
  'Thu Mar 14 2024',
  'Thursday the 14th of March 2024',
  'Donnerstag, den 14.03.2024',
  'quinta-feira 14 de março de 2024',
])('%s is 14 March 2024', async (written) =>
  expect((await read(['Date;Net kg', `${written};5`])).tickets).toMatchObject([{ day: '2024-03-14' }]),
);

test('times are local, summer time included, unless they have an offset', () => {
  const clock = localTimeConverter('Europe/Berlin');
  const times = ['01:30', '03:30', '', '08:00-05:00'].map((time) =>
    new Date(clock('2024-03-31', time)).toISOString().slice(11, 16),
  );
  expect(times).toEqual(['00:30', '01:30', '10:00', '13:00']);
});

test('an ambiguous date order, a missing unit and an ambiguous number format are each asked about once', async () => {
  const lines = ['Date;Net', '03/04/2024;4.500', '05/04/2024;7.100'];
  expect((await read(lines)).questions).toMatchObject([
    { about: 'dates', line: 2, readings: { 'day-first': '2024-04-03', 'month-first': '2024-03-04' } },
    { about: 'unit' },
    { about: 'decimal', text: '4.500', readings: { point: '4.5', comma: '4500' } },
  ]);
  const answered = await read(lines, { dates: 'month-first', unit: 'TNE', decimal: 'point' });
  expect(answered.tickets[0]).toMatchObject({ day: '2024-03-04', quantity: { amount: '4.5', unit: 'TNE' } });
});

test('other lines settle the notation, unless they disagree', async () => {
  const lines = ['Date;Net kg', '03/04/2024;4.500', '25/04/2024;7,5'];
  expect((await read(lines)).tickets[0]).toMatchObject({ day: '2024-04-03', quantity: { amount: '4500' } });
  expect((await read([...lines, '25/04/2024;8.5'])).questions).toMatchObject([{ about: 'decimal' }]);
});

test('titles, sums, and outgoing, open and repeated tickets are listed by line', async () => {
  const head = 'Nr;Datum;Kunde;Sorte;Brutto;Tara;Richtung';
  const glass = '1;4.3.24;Total Süd;Glas;9000;7000;E';
  const lines = [
    'Hofwaage',
    head,
    ';;;;kg;kg;',
    glass,
    '',
    head,
    '2;4.3.24;Ott;Glas;9000;7000;A',
    '3;4.3.24;Ott;Glas;9000;;E',
    glass,
    ';;;;27000;14000;',
  ];
  expect(await read(lines, { numbers: 'tickets' })).toMatchObject({
    tickets: [{ source: 'Total Süd', quantity: { amount: '2000' } }],
    skipped: { title: [1, 5, 6], outgoing: [7], open: [8], repeated: [9], sum: [10] },
  });
});

test('in a sheet kept by hand, days without a load and the sums of weeks and months are listed', async () => {
  const lines = [
    'Date;Material;Net kg;Note',
    'Mon 4 Mar 2024;Reed;70;',
    'Tue 5 Mar 2024;;;snow',
    'Wed 6 Mar 2024;;closed;',
    'Week 10;;70;',
    'Mon 11 Mar 2024;Reed;5;',
    'March;;75;',
  ];
  expect(await read(lines)).toMatchObject({
    amounts: ['70 KGM', '5 KGM'],
    skipped: { 'no-load': [3, 4], sum: [5, 7] },
  });
});

test('an amount in words is a fault, and not a day without a load', async () => {
  const lines = ['Date;Source;Net kg', '4.3.24;Kiln;70', '5.3.24;Quay;two bags'];
  expect((await read(lines)).faults).toEqual(['3 amount']);
});

test('loads under a dated subheading such as "Outgoing" are not taken as incoming', async () => {
  const lines = [
    'Date;Source;Material;Net kg',
    '04.03.2024;Incoming;;',
    '04.03.2024;Kiln;Slate;100',
    '04.03.2024;Outgoing;;',
    '04.03.2024;Dealer;Slate;70',
  ];
  expect((await read(lines)).amounts).not.toContain('70 KGM');
});

test('a column of addresses is not taken for ticket numbers', async () => {
  const head = 'Date;Source;Material;Net kg';
  const addresses = [`${head};Pickup`, '4.3.24;Ott;Reed;70;12 Kiln Road', '5.3.24;Ott;Reed;5;3 Quay'];
  expect(await read(addresses)).toMatchObject({ amounts: ['70 KGM', '5 KGM'], questions: [] });
});

test('a cancellation removes its ticket and keeps the replacement', async () => {
  const lines = [
    'Ticket;Date;Net kg;Status',
    '1;4.3.24;90;',
    '1;4.3.24;90-;',
    '1;4.3.24;60;',
    '2;4.3.24;70;',
    '2;4.3.24;;void',
    ';4.3.24;8;',
    ';5.3.24;-8;',
  ];
  expect((await read(lines)).amounts).toEqual(['60 KGM']);
});

test('a ticket number is the same however a spreadsheet formats it, and a placeholder is not a number', async () => {
  const lines = ['7204', '007204', '7 204', '7,204.00', 'n/a', 'n/a'].map((ticket) => `${ticket};4.3.24;5`);
  expect((await read(['Ticket;Date;Net kg', ...lines])).skipped).toEqual({ repeated: [3, 4, 5] });
});

test('two weighings make one load, and a lone one is never taken for a load', async () => {
  const head = 'Ticket,Time,Truck,Weight (kg),Material';
  const full = '5,2024-03-04 23:50,T1,9000,Sand';
  expect(await read([head, '5,2024-03-05 00:10,T1,6500,', full, '6,2024-03-05 08:00,T1,9100,Sand'])).toMatchObject({
    tickets: [{ day: '2024-03-04', material: 'Sand', quantity: { amount: '2500' } }],
    skipped: { open: [4] },
  });
  expect((await read([head, full])).questions).toMatchObject([{ about: 'weights' }]);
});

test.each([
  ['2 date', ['Date;Net kg', '30.02.2024;5']],
  ['2 amount', ['Date;Material;Net kg', '4.3.24;Sand;5-6']],
  ['2 amount', ['Date;Material;Net kg', '4.3.24;Sand;']],
  ['2 amount', ['Date;Source;Net kg', '4.3.24;Ott 50;']],
  ['2 date', ['Date;Source;Net kg', 'Week 10;Ott;50']],
  ['2 date', ['Date;Net kg', 'before 4 March 2024;5']],
  ['4 date', ['Date;Source;Net kg', '4.3.24;"Ott', 'Quay";5', 'soon;Ott;6']],
  ['2 unit', ['Date;Net (gal)', '4.3.24;5']],
  ['2 pieces', ['Date;Qty', '4.3.24;1.5 pcs']],
  ['2 net', ['Date;Gross kg;Tare kg;Net kg', '4.3.24;900;700;300']],
  ['2 cells', ['Date,Net kg', '4.3.24,12,5']],
  ['2 quotes', ['Date;Source;Net kg', '4.3.24;"Ott;5', '5.3.24;Ott;6']],
  ['3 conflict', ['Ticket;Date;Net kg', '1;4.3.24;5', '1;4.3.24;6']],
  ['1 no-date-column', []],
  ['1 not-csv', ['Date;Net kg\0']],
])('a fault names its line and cause: %s', async (fault, lines) => {
  expect((await read(lines)).faults).toEqual([fault]);
});
