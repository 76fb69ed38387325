// Large downloads from a running service: they are whole, they take turns, and a broken one does not look whole.
import { randomBytes } from 'node:crypto';
import { afterAll, afterEach, beforeAll, describe, expect, jest, test } from '@jest/globals';
import { parse } from 'csv-parse/sync';
import { readSheet } from 'read-excel-file/node';
import { Downloads, Inquiries, type Download } from '#http';
import { edgeRejections } from '#engine/http/problems/rejections.ts';
import { uploadTickets } from '../../support/ticket-file.ts';
import { openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';
import { withoutFoot } from '../../support/workbook.ts';

const LOADS = 8_000;
const PLACES = 250;
const AS_PAGE = { accept: 'text/html' };
let town: TownWithYard;
let oil: string;

beforeAll(async () => {
  town = await openTownWithYard();
  const { kim, service, place, community } = town;
  oil = await town.lot(await town.material('Oil'), 0, { quantity: { amount: '3', unit: 'LTR' }, method: 'estimated' });
  const lines = Array.from({ length: LOADS }, (_, n) => `${100 + n};2024-03-04;Mill Lane;Jars;100`);
  const query = `place=${place}&material=Jars=${await town.material()}`;
  await uploadTickets(service.url, kim.token, query, ['Ticket;Date;Source;Material;Net kg', ...lines]);
  await Promise.all(
    Array.from({ length: PLACES }, (_, n) => kim.posts('/places', { name: `Bay ${n}`, party: community })),
  );
});
afterEach(() => void jest.restoreAllMocks());
afterAll(() => town.close());

const get = (path: string, headers: object = {}, { token } = town.kim) =>
  fetch(town.service.url + path, { headers: { authorization: `Bearer ${token}`, ...headers } });

describe('a long list', () => {
  test.each(['br', 'identity'])('has every row, and the columns that only one row needs, as %s', async (encoding) => {
    const response = await get('/movements.csv', { 'accept-encoding': encoding });
    expect(response.headers.get('content-encoding') ?? 'identity').toBe(encoding);
    const rows = parse<Record<string, string>>(await response.text(), { columns: true, bom: true });
    expect(new Set(rows.map((row) => row['Ticket']).filter(Boolean)).size).toBe(LOADS);
    expect(rows.at(-1)).toMatchObject({ Material: 'Oil', Litres: '3' });
  });

  test('is whole as a workbook too', async () => {
    const sheet = await readSheet(Buffer.from(await (await get('/movements.xlsx')).arrayBuffer()));
    const [headings = [], ...rows] = withoutFoot(sheet);
    expect(new Set(rows.map((row) => row[headings.indexOf('Ticket')]).filter(Boolean)).size).toBe(LOADS);
    expect(rows.at(-1)?.[headings.indexOf('Litres')]).toBe(3);
  });
});

test('a page of raw data says that it shows only the first rows', async () => {
  const page = await (await get(`/parties/${town.community}/epcis`, AS_PAGE)).text();
  expect(page).toMatch(/These are the first 1,000 of 8,0\d\d rows/);
});

test('a case file with a long history is made in its turn', async () => {
  const { app } = town.service.service.edge;
  const inquiries = app.get(Inquiries);
  const downloads = app.get(Downloads);
  const answer = inquiries.answer.bind(inquiries);
  const make = downloads.make.bind(downloads);
  const steps: string[] = [];
  jest
    .spyOn(inquiries, 'answer')
    .mockImplementation((...asked: Parameters<typeof answer>) =>
      steps.push(asked[0].name) === 1 ? Promise.resolve('large') : answer(...asked),
    );
  jest
    .spyOn(downloads, 'make')
    .mockImplementation((...[reply, work]: Parameters<typeof make>) =>
      make(reply, ({ pause, takeTurn }) =>
        work({ pause, takeTurn: () => takeTurn().then(() => void steps.push('turn')) }),
      ),
    );
  expect(await (await get(`/case-files/lot/${oil}`, AS_PAGE)).text()).toContain('biolithic-case-file-1');
  expect(steps.slice(0, 3)).toEqual(['small-case-file-entries', 'turn', 'case-file-entries']);
});

describe('when no turn is to be had', () => {
  function refuseTurns(): void {
    const takeTurn = () => Promise.reject(edgeRejections.TooManyDownloads({ retryAfter: 60 }));
    const make = (_: unknown, work: (download: Download) => Promise<unknown>) =>
      work({ pause: async () => {}, takeTurn });
    jest.spyOn(town.service.service.edge.app.get(Downloads), 'make').mockImplementation(make);
  }

  test.each([
    ['a program', '*/*', 'application/problem+json'],
    ['a browser', 'text/html', 'text/html'],
  ])('%s is told when to ask for a long list again', async (_, accept, type) => {
    refuseTurns();
    const response = await get('/movements.csv', { accept });
    expect([response.status, response.headers.get('retry-after')]).toEqual([429, '60']);
    expect(response.headers.get('content-type')).toContain(type);
    expect(response.headers.has('content-disposition')).toBe(false);
    const text = await response.text();
    expect(text).toContain('busy with other large downloads');
    expect(text.includes('href="/movements.csv">Try again')).toBe(type === 'text/html');
  });

  test('so is the keeper who asks for her data or for EPCIS, which have every load', async () => {
    refuseTurns();
    expect((await get('/my-page/data')).status).toBe(429);
    expect((await get(`/parties/${town.community}/epcis`)).status).toBe(429);
  });

  test('so is a party who asks for a case file with much evidence', async () => {
    const { body } = await town.kim.brings(Buffer.concat([Buffer.from('OggS'), randomBytes(5_000_000)]), 'audio/ogg');
    const dispute = await town.makes(town.kim, 'POST /cases', { lot: oil, statement: 'Wet.', evidence: [body.hash] });
    refuseTurns();
    expect((await get(`/case-files/case/${dispute}?with=names`, AS_PAGE)).status).toBe(429);
    expect((await get(`/case-files/case/${dispute}`, AS_PAGE)).status).toBe(200);
  });

  test('small files are still served', async () => {
    refuseTurns();
    for (const path of [
      `/movements.csv?lot=${oil}`,
      '/places.xlsx',
      `/lots/${oil}/epcis`,
      '/my-page/data',
      `/case-files/lot/${oil}`,
    ])
      expect([path, (await get(path, AS_PAGE, town.mara)).status]).toEqual([path, 200]);
  });
});

describe('a person’s own data', () => {
  test('is indented JSON with each entry once, oldest first', async () => {
    const text = await (await get('/my-page/data')).text();
    const file = JSON.parse(text) as { entries: { position: number; type: string }[] };
    expect(text).toBe(`${JSON.stringify(file, undefined, 2)}\n`);
    const positions = file.entries.map(({ position }) => position);
    expect(positions).toEqual([...new Set(positions)].toSorted((a, b) => a - b));
    expect(file.entries.filter(({ type }) => type.startsWith('Place'))).toHaveLength(PLACES + 1);
  });

  test('breaks off the connection if it fails half way, and the operator is told', async () => {
    const {
      logger,
      stores: { log },
    } = town.service.service;
    const logged = jest.spyOn(logger, 'error').mockImplementation(() => {});
    const readAll = log.readAll.bind(log);
    let read = 0;
    jest.spyOn(log, 'readAll').mockImplementation((after: number, limit?: number) => {
      if (limit === 1 && ++read > PLACES) throw new Error('the disk is gone');
      return readAll(after, limit);
    });
    const download = async (encoding: string) => {
      read = 0;
      const response = await get('/my-page/data', { 'accept-encoding': encoding });
      await response.text();
      return response.status;
    };
    await expect(download('identity')).rejects.toThrow(/terminated|fetch failed/);
    // A compressor may not have sent anything yet, and then the answer can still say so.
    expect(await download('br').catch(String).then(String)).toMatch(/^500$|terminated|fetch failed/);
    expect(logged.mock.calls.map((call) => call[1])).toContain('download failed');
  });
});
