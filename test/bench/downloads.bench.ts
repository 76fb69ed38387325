// Every kind of download, at its limit, alone and ten at once: the peak memory of the service, and the longest that
// another request waits meanwhile.
import { randomUUID } from 'node:crypto';
import { text } from 'node:stream/consumers';
import { MAX_LETTERS } from '#web/pages/community/register/letters.ts';
import { type Bench, sized } from './harness.ts';
import { AS_PAGE, prepareHeavyTown } from './heavy-town.ts';
import { COMMUNITY } from './history.ts';
import { filledStore, startProduct, Voters } from './product.ts';
import { prepareStore } from './stores.ts';
import { asBody, chooseScenarios, listKinds, send, Strain, type Sending, type Store } from './strain.ts';
import { csv, LONG_LOT, registerRows } from './upload-files.ts';

/** Lists that are longer in this history are read as of when they had just under 100,000 rows. */
const EVENTS = 210_000;
const PEOPLE = 10 * MAX_LETTERS;
const LETTERS = '/register/letters?since=0';

const once = <T>(make: () => Promise<T>): (() => Promise<T>) => {
  let made: Promise<T> | undefined;
  return () => (made ??= make());
};

/** Has more open votes than a calendar shows, and ten batches of letters to print. */
async function prepareBusyTown(): Promise<Store> {
  const data = await filledStore({ members: 10, open: 500, events: 20_000 });
  const voters = await Voters.of(data, 10);
  const service = await startProduct(data);
  async function post(path: string, body: Buffer | string, headers: object, steward = 0): Promise<string> {
    const response = await send(service.port, voters, asBody(path, Buffer.from(body), headers), steward);
    const answer = await text(response);
    if (Number(response.statusCode) >= 400) throw new Error(`${path} was refused: ${answer}`);
    return answer;
  }
  const staged = JSON.parse(await post('/register/imports', csv(registerRows(PEOPLE)), {})) as {
    import: string;
  };
  for (const steward of [1, 2])
    await post(
      `/register/imports/${staged.import}/confirmation`,
      '{}',
      { 'content-type': 'application/json' },
      steward,
    );
  const form = { ...AS_PAGE, 'content-type': 'application/x-www-form-urlencoded' };
  const countLetters = async () =>
    (await text(await send(service.port, voters, { path: LETTERS, headers: AS_PAGE }))).split('class="letter"').length -
    1;
  // The people become members in the background, so the first tries may make no letters.
  for (let tries = 0; (await countLetters()) < PEOPLE; tries += 1) {
    if (tries === 100) throw new Error('the letters were not made');
    await post('/register/letters', `contact=Zara&idempotency-key=${randomUUID()}`, form);
  }
  await service.stop();
  return { data, voters };
}

function listScenarios(keep?: string): Readonly<Record<string, () => Promise<readonly [Store, Sending]>>> {
  const year = once(async () => {
    const data = await prepareStore('year', EVENTS, keep);
    return { data, voters: await Voters.of(data, 4) };
  });
  const heavyTown = once(prepareHeavyTown);
  const busyTown = once(prepareBusyTown);
  const download =
    (store: () => Promise<Store>, path: string, more: Partial<Sending> = {}) =>
    async () =>
      [await store(), { path, headers: {}, isReadLate: true, from: [0, 1, 2, 3], ...more }] as const;
  // The first member has done everything, and made every letter.
  const first = { from: [0], isReadLate: false };
  return {
    'csv-lots': download(year, `/lots.csv?asOf=${sized(207_000, 1_000)}`),
    'csv-movements': download(year, `/movements.csv?asOf=${sized(153_000, 1_000)}`),
    'csv-measure': download(year, `/movements.csv?measure=takenIn&asOf=${sized(207_000, 1_000)}`),
    'csv-refusals': download(year, '/refused-requests.csv'),
    'workbook-lots': download(year, `/lots.xlsx?asOf=${sized(207_000, 1_000)}`),
    'workbook-movements': download(year, `/movements.xlsx?asOf=${sized(153_000, 1_000)}`),
    'record-csv': download(year, `/record.csv?asOf=${sized(100_000, 1_000)}`),
    'record-workbook': download(year, `/record.xlsx?asOf=${sized(100_000, 1_000)}`),
    'record-events': download(year, '/events?limit=10000'),
    'record-epcis': download(year, `/parties/${COMMUNITY}/epcis?asOf=30000`),
    'own-data': download(year, '/my-page/data', first),
    'calendar-public': download(busyTown, '/calendar'),
    'calendar-own': download(busyTown, '/my-page/calendar'),
    'print-labels': download(year, '/labels', { headers: AS_PAGE }),
    'print-letters': download(busyTown, LETTERS, { headers: AS_PAGE, ...first }),
    'case-entries': download(heavyTown, `/case-files/lot/${LONG_LOT}`, { headers: AS_PAGE }),
    'case-evidence': async () => download(heavyTown, (await heavyTown()).withEvidence.path, { headers: AS_PAGE })(),
  };
}

export const bench: Bench = {
  name: 'downloads',
  parts: listKinds(listScenarios()),
  async run({ quick, parts, keep }, emit) {
    const strain = new Strain('downloads', quick, emit);
    for (const [name, prepare] of chooseScenarios(listScenarios(keep), parts))
      await strain.measure(name, ...(await prepare()));
    strain.emitWorst();
  },
};
