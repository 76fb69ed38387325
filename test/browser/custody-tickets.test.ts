// A keeper corrects a file of tickets, answers its questions, and records it.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { journey } from '../support/journey.ts';
import { uploadTickets } from '../support/ticket-file.ts';
import { hideRows, workbook } from '../support/workbook.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { inspect } from './shared-phone.ts';

journey();

const FILE = [
  'East gate',
  'Ticket;Date;Source;Material;Net kg',
  '1;3/4/24;Mill Ln.;Jars;1.800',
  '2;4/4/24;Harbour;Sand;41.000',
  'Total;;;;42.800',
];

inBrowser('a file of tickets', (browser) => {
  let town: TownWithYard;
  beforeAll(async () => {
    town = await openTownWithYard();
  });
  afterAll(() => town.close());

  test('is corrected, clarified and recorded once', async () => {
    const {
      service: { url },
      kim,
    } = town;
    const glass = await town.material('Glass');
    const page = await browser.page(PHONE);
    const press = (name: string) => page.getByRole('button', { name }).click();
    const sees = async (heading: string): Promise<void> => {
      await page.getByRole('heading', { name: heading }).waitFor();
      expect(await barriers(page)).toEqual([]);
    };
    const upload = async (lines: readonly string[]): Promise<void> => {
      await page
        .getByLabel('File of tickets')
        .setInputFiles({ name: 'gate.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) });
      await press('Check the file');
    };
    await signIn(page, town.service, kim.id);
    await page.goto(`${url}/ticket-files`);

    await upload([...FILE, '3;31/4/24;Harbour;Sand;5']);
    await sees('The file needs correcting');
    await upload(FILE);
    await sees('Some questions about this file');
    await page.getByLabel('3 April').check();
    await page.getByLabel('1800 (thousands)').check();
    await press('Continue');
    await page.getByLabel('Which material is “Jars”?').selectOption({ label: 'Glass' });
    await page.getByLabel('Which material is “Sand”?').selectOption({ label: 'Add it to the catalogue' });
    const name = page.getByRole('textbox', { name: 'called' });
    const wasteCode = page.getByRole('textbox', { name: 'Waste code' });
    expect(await name.inputValue()).toBe('Sand');
    await wasteCode.fill('17 05 03');
    await press('Continue');
    await sees('A question about this file');
    expect(await page.getByRole('alert').innerText()).toContain('Sand: This code stands for hazardous waste.');
    await wasteCode.fill('17 05 04');
    await name.fill('GLASS');
    await press('Continue');
    await page.getByRole('alert').getByText('already has this name').waitFor();
    await name.fill('Sand');
    await press('Continue');
    await sees('Are these amounts right?');
    await page.getByLabel('Yes, these amounts are right').check();
    await press('Continue');
    await page.getByText('Change materials and sources').click();
    await page.getByLabel('Record the source “Mill Ln.” as').fill('Mill Lane');
    await sees('2 loads are ready to record');
    await press('Record 2 loads');
    await sees('2 loads are on record');
    expect(await town.reads(kim, '/materials/sand')).toMatchObject({ name: 'Sand', wasteCode: '170504' });
    expect(await page.getByRole('listitem').filter({ hasText: 'ticket 1' }).innerText()).toMatch(
      /Glass\s+1,800\skg\s+3 April 2024, Mill Lane/,
    );

    expect(await town.reads(kim, '/series?measure=takenIn&step=quarter&from=2024-04-01&to=2024-06-30')).toMatchObject({
      rows: [{ start: '2024-04-01', amount: '42800' }],
    });

    await page.getByRole('link', { name: 'Take in a file' }).click();
    await sees('Latest files');
    await upload(['Ticket;Date;Net kg', '1;2024-04-03;1800']);
    await sees('This file has no new loads');

    await page.getByRole('link', { name: 'Choose another file' }).click();
    await upload([
      'No.;Date;Source;Material;Net kg',
      '1;2024-04-03;West gate;Glass;700',
      '2;2024-04-04;Harbour;Sand;4100',
    ]);
    await page.getByLabel('The number on the ticket').check();
    await press('Continue');
    await sees('Are these loads already on record?');
    await page.getByLabel('Different loads').check();
    await page.getByLabel('The other answer applies to line 3').check();
    await press('Continue');
    await sees('1 load is ready to record');
    await press('Record 1 load');
    await page.getByRole('heading', { name: '1 load is on record' }).waitFor();
    expect(await town.reads(kim, `/lots?material=${glass}`)).toMatchObject({ rows: [{ amount: '2500' }] });
  });

  test('from a Windows weighbridge costs one more tap from the second day on', async () => {
    await town.material('Paper');
    const page = await browser.page(PHONE);
    const press = (name: string) => page.getByRole('button', { name }).click();
    await signIn(page, town.service, town.kim.id);
    async function upload(day: number): Promise<void> {
      const lines = `Ticket;Date;Source;Material;Net kg\n6${day};2024-06-0${day};\xa3\xf3d\x9f;Paper;${day}5`;
      await page.goto(`${town.service.url}/ticket-files`);
      await page
        .getByLabel('File of tickets')
        .setInputFiles({ name: 'gate.csv', mimeType: 'text/csv', buffer: Buffer.from(lines, 'latin1') });
      await press('Check the file');
    }
    await upload(1);
    await page.getByLabel('Windows, Central Europe').check();
    await press('Continue');
    await press('Record 1 load');
    await page.getByRole('heading', { name: '1 load is on record' }).waitFor();

    await upload(2);
    expect(await page.getByLabel('Windows, Central Europe').isChecked()).toBe(true);
    await inspect(page, 'charset');
    await press('Continue');
    await page.getByText('1 load is ready to record').waitFor();
    expect(await page.locator('main').innerText()).toContain('Łódź');
  });

  test('names a protected material that went out, however the file says so, and leads to Sell', async () => {
    const tin = await town.material('Tin');
    await town.enacts('tin-stays', [{ kind: 'untouchable', id: 'tin', parties: 'all-external', materials: [tin] }]);
    const page = await browser.page(PHONE);
    await signIn(page, town.service, town.kim.id);
    const files = [
      [
        'Ticket;Date;Source;Material;Net kg;Direction',
        '71;2024-05-01;Ott;Tin;5;In',
        '72;2024-05-01;Ott;TIN;100,5;Out',
        '73;2024-05-02;Ott;tin;20;Out',
        '74;2024-05-02;Ott;Gravel;9;Out',
        '73;2024-05-02;Ott;tin;20;Out',
        '75;2024-05-02;Ott;Tin;400;Out',
        '75;2024-05-02;Ott;Tin;-400;Out',
      ],
      [
        'Ticket,Date,Source,Material,Gross kg,Tare kg',
        '81,2024-05-01,Ott,Gravel,900,1000',
        '82,2024-05-01,Ott,Tin,900,1000.5',
        '83,2024-05-01,Ott,Tin,900,920',
      ],
    ];
    for (const [at, lines] of files.entries()) {
      await page.goto(`${town.service.url}/ticket-files`);
      await page
        .getByLabel('File of tickets')
        .setInputFiles({ name: 'gate.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) });
      await page.getByRole('button', { name: 'Check the file' }).click();
      const warning = await page.locator('.wrong').innerText();
      expect(warning.replaceAll(/[\u2066-\u2069]/g, '')).toMatch(
        /3.4: 120.5\skg of tin went out. It is protected by “tin-stays”/,
      );
      expect(warning).not.toMatch(/gravel/i);
      await inspect(page, `outgoing-${at}`);
    }
    await page.getByRole('link', { name: 'Go to Sell' }).click();
    await page.getByRole('heading', { name: 'Sell or give away' }).waitFor();
  });

  test('in a workbook with unknown headings is read as the keeper says, and overrides no count', async () => {
    const { service, kim, place } = town;
    const cork = await town.material('Cork');
    await uploadTickets(service.url, kim.token, `place=${place}`, [
      'Date;Source;Material;Net kg',
      '1.4.24;Ott;Cork;1000',
    ]);
    const heap = (await town.reads<{ rows: { key: string }[] }>(kim, `/lots?material=${cork}`)).rows[0]?.key;
    await town.does(kim, 'POST /counts', { place, lots: [{ lot: heap, quantity: kg(1010) }] });
    const day = new Date('2024-04-05');
    const sheets = await workbook({
      April: [
        ['Slip No', 'Date', 'Vendor', 'Material', 'Qty', 'Unit', 'Price', 'Net', 'Type'],
        [31, day, 'Bark Lane', 'Cork', 30.125, 'kg', 2, 60.25, 'Purchase'],
        [32, day, 'Hat Works', 'Cork', 50, 'kg', 3, 150, 'Sale'],
        ['Total', null, null, null, 90],
        [33, day, 'Bark Lane', 'Cork', 7, 'kg', 2, 14, 'Purchase'],
      ],
      Notes: [['Printed at the gate']],
    });
    const buffer = hideRows(sheets, 5);
    const page = await browser.page(PHONE);
    const press = (name: string) => page.getByRole('button', { name }).click();
    const sees = async (heading: string): Promise<void> => {
      await page.getByRole('heading', { name: heading }).waitFor();
      expect(await barriers(page)).toEqual([]);
    };
    await signIn(page, town.service, kim.id);
    await page.goto(`${service.url}/ticket-files`);
    await page.getByLabel('File of tickets').setInputFiles({ name: 'gate.xlsx', mimeType: 'application/zip', buffer });
    await press('Check the file');
    await sees('This workbook has several sheets');
    await page.getByLabel('April').check();
    await press('Continue');
    await sees('1 row is hidden in this sheet');
    await page.getByLabel('Only the visible rows').check();
    await press('Continue');
    await sees('What is in each column?');
    await page.getByLabel('Qty', { exact: true }).selectOption('Net amount');
    await page.getByLabel('Net', { exact: true }).selectOption('Left out');
    await page.getByRole('combobox', { name: 'Purchase' }).selectOption('Include');
    await page.getByRole('combobox', { name: 'Sale' }).selectOption('Skip');
    await press('Continue');
    await sees('A sum in the file does not match its lines');
    await press('Change the columns');
    await page.getByRole('heading', { name: 'Columns that are left out' }).waitFor();
    await press('Continue');
    await press('Record 1 load');
    await sees('A question about this file');
    await page.getByLabel('No, add to the counted amount').check();
    await press('Record 1 load');
    await sees('1 load is on record');
    expect(await town.reads(kim, `/lots?material=${cork}`)).toMatchObject({ rows: [{ amount: '1040.125' }] });
  });

  test('with one thing on each line and no amounts is counted in pieces', async () => {
    const { service, kim } = town;
    const kettles = await town.material('Kettle');
    const buffer = Buffer.from('Date;Item;From\n2024-04-08;Kettle;Ott\n2024-04-08;Kettle;Ott\n2024-04-09;Kettle;Roe');
    const page = await browser.page(PHONE);
    await signIn(page, service, kim.id);
    await page.goto(`${service.url}/ticket-files`);
    await page.getByLabel('File of tickets').setInputFiles({ name: 'repairs.csv', mimeType: 'text/csv', buffer });
    await page.getByRole('button', { name: 'Check the file' }).click();
    expect(await page.getByLabel('Item').locator(':checked').innerText()).toBe('Each line is one piece');
    await page.getByRole('button', { name: 'Continue' }).click();
    await page.getByRole('button', { name: 'Record 3 loads' }).click();
    await page.getByRole('heading', { name: '3 loads are on record' }).waitFor();
    expect(await town.reads(kim, `/lots?material=${kettles}`)).toMatchObject({ rows: [{ amount: '3', unit: 'H87' }] });
  });
});
