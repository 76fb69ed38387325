// The columns of a register.
import { describe, expect, test } from '@jest/globals';
import { readRegister } from '#community/register/register-file.ts';
import { openRegister } from '#community/register/register-table.ts';
import type { ColumnAnswers, ColumnReport } from '#community/sheets';
import type { Rejection } from '#kernel';
import { workbook } from '../../support/workbook.ts';
import { classifyDate } from '#community/sheets';

describe('the columns of a register', () => {
  const names = async (file: string | Buffer, answers?: ColumnAnswers): Promise<string[]> =>
    (await readRegister(await openRegister(Buffer.from(file), answers), Buffer.alloc(32))).rows.map(({ name }) => name);
  const asked = (csv: string): Promise<string[]> =>
    names(csv).catch(({ details }: Rejection) =>
      (details['question'] as ColumnReport).columns
        .filter(({ question }) => question)
        .map(({ heading, column, meaning }) => `${heading || column}: ${meaning ?? '?'}`),
    );

  test.each([
    ['Contact ID;Display name\n7;Pia Lind\n', ['Contact ID: number', 'Display name: name']],
    ['Number;Name;Rufname\n7;Lind;Pia\n', ['Rufname: firstName']],
    ['Name;Straße;Nr.;Mitgl.-Nr.\nPia Lind;Kai;3;701\n', ['Nr.: ?', 'Mitgl.-Nr.: ?']],
    ['701;Pia Lind\n702;Nils Berg\n', ['1: number', '2: name']],
    ['Number;Name;Standing\n7;Pia Lind;good\n8;Nils Berg;Resigned\n', ['Standing: filter']],
    ['Number;Name;Code;Until\n7;Pia Lind;A;\n8;Nils Berg;D;1.2.2024\n', ['Code: filter', 'Until: filter']],
    ['Number;Name;Sterbedatum\n7;Pia Lind;\n8;Nils Berg;1.2.2024\n', ['Sterbedatum: filter']],
    ['Number;Name;Deceased since\n7;Pia Lind;\n8;Nils Berg;1.2.2024\n', ['Deceased since: filter']],
    ['Number;Name;Entitled to vote\n7;Pia Lind;yes\n8;Nils Berg;no\n', ['Entitled to vote: filter']],
  ])('need clarifying in %j', async (csv, questions) => expect(await asked(csv)).toEqual(questions));

  test.each([
    'Number;Name;Status;Marital status;Phone number\n7;Pia Lind;active;single;123\n8;Nils Berg;active;married;456\n',
    'Number;Name\n7;Pia Lind\nNUMBER;NAME\n8;Nils Berg\n',
    'Number\tStreet\tName\n7\t\tPia Lind\n8\tQuay\tNils Berg\n',
  ])('are clear in %j', async (csv) => expect(await names(csv)).toEqual(['Pia Lind', 'Nils Berg']));

  test('are read from a workbook', async () => {
    const rows = [
      ['Number', 'Street', 'Name'],
      [7, null, 'Pia Lind'],
    ];
    expect(await names(await workbook({ People: rows }))).toEqual(['Pia Lind']);
  });

  test('can exclude people, who then need no number', async () => {
    const csv = 'Number;Name;Left on\n7;Pia Lind;\n;Nils Berg;1.2.2024\n';
    expect(await names(csv, { lines: ['Left on==take', 'Left on=(other)=skip'] })).toEqual(['Pia Lind']);
  });

  test('separate past dates from future ones, and ask about each ambiguous date', async () => {
    const dates = ['31.12.2023', '2024-06-10', '31.12.26', '1 Jan 2025', '12/25/2024', '03/08/2024', ''];
    const csv = Buffer.from(`Number;Name;Left on\n${dates.map((date, n) => `${n};Person ${n};${date}`).join('\n')}`);
    const open = (...lines: string[]) => openRegister(csv, { lines }, { today: '2024-06-10' });
    const answers = ['3=(past)=skip', '3=(future)=take', '3==take'];
    await expect(open(...answers)).rejects.toMatchObject({ name: 'InvalidRegister' });
    const { rows, skipped } = await readRegister(await open(...answers, '3=03/08/2024=take'), Buffer.alloc(32));
    expect([rows.map(({ line }) => line), skipped]).toEqual([[4, 5, 6, 7, 8], 2]);
  });

  test.each([
    '14 Aug 2024',
    '14. 8. 2024',
    '14.8.2024',
    'Aug 14, 2024',
    '14-08-24',
    'left 14.8.1988',
    '2024-08-14 00:00:00+00',
    '14.08.2024 (§ 5)',
    '14.08.2024 00.00.00',
  ])('are asked about if only somebody has the date %s', async (date) => {
    const csv = Buffer.from(`Number;Name;Until\n1;Pia Lind;\n2;Teo Berg;${date}\n3;Uma Roth;`);
    const open = (...lines: string[]) => openRegister(csv, { lines }, { today: '2025-06-10' });
    await expect(open()).rejects.toMatchObject({ name: 'InvalidRegister' });
    expect((await readRegister(await open('3=(past)=skip', '3==take'), Buffer.alloc(32))).skipped).toBe(1);
  });

  test.each([
    ['Until', '31.06.2024', ''],
    ['Data wystąpienia', '14 sierpnia 2024', ''],
    ['Notes', 'Aug 2024', ''],
    ['Notes', '08/2024', '-'],
    ['Until', '14.08.2024', '0000-00-00'],
    ['Valid to', '14 Aug 2024', '31 Dec 9999'],
  ])('are asked about if under “%s” somebody has %s, and the others “%s”', async (heading, date, others) => {
    const csv = Buffer.from(`Number;Name;${heading}\n1;Pia Lind;${others}\n2;Teo Berg;${date}\n3;Uma Roth;${others}`);
    await expect(openRegister(csv, {})).rejects.toMatchObject({ details: { faults: [{ fault: 'unclear-column' }] } });
  });

  test('take the year 9999 for the future', () => {
    expect(classifyDate('31.12.9999', '2025-06-10')).toBe('(future)');
  });

  test.each(['45123', '20240814', '45123.5'])('do not take the bare number %s for a date', (cell) => {
    expect(classifyDate(cell, '2025-06-10')).toBeUndefined();
  });

  test('are remembered without storing any text from the file', async () => {
    const csv = Buffer.from('Number;Name;Carer\n7;Pia Lind;Uma\n');
    const { layout } = (await openRegister(csv, { lines: ['Carer=Uma=take'] })).step;
    expect(layout?.meanings).toEqual(['number', 'name', 'filter']);
    expect(JSON.stringify(layout)).not.toMatch(/carer|\buma\b/i);
  });
});

describe('a register is refused before it fills the memory', () => {
  const open = (rest: string) => openRegister(Buffer.from(`Number;Name\n7;Pia Lind\n${rest}`));

  test('if it has more lines than a spreadsheet can hold', async () => {
    await expect(open('\n'.repeat(1_200_000))).rejects.toMatchObject({ name: 'RegisterTooLarge' });
  });

  test('if a line is an endless row of separators', async () => {
    await expect(
      readRegister(await open(`8;Nils Berg${';'.repeat(1_200_000)}`), Buffer.alloc(32)),
    ).rejects.toMatchObject({
      details: { faults: [{ line: 3, fault: 'malformed' }] },
    });
  });
});
