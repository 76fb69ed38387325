// The main path on EventStoreDB's stand-in: a vote, a refusal on record, and views that are rebuilt from the log.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { materialCustodyView } from '#custody';
import { defenceLogView } from '#defence/defence-log';
import { protocolStatusView } from '#governance';
import { TestServer } from '../support/eventstoredb-server/index.ts';
import { journey } from '../support/journey.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

journey();

let server: TestServer;
let town: TownWithYard;
let copper: string;
let lot: string;

beforeAll(async () => {
  server = await TestServer.start();
  town = await openTownWithYard({ argv: ['--event-log', server.connectionString, '--shared'] });
  copper = await town.material('Copper');
  lot = await town.lot(copper, 120);
});
afterAll(async () => {
  await town?.close();
  await server?.stop();
});

const read = (path: string) => town.reads(town.zara, path);

test('the council votes that copper stays here', async () => {
  await town.enacts('copper-stays', [
    { kind: 'untouchable', id: 'copper', materials: [copper], parties: 'all-external' },
  ]);
  expect(await read('/protocols')).toMatchObject({ rows: [{ title: 'copper-stays' }] });
});

test('an outsider who asks for it is refused, and put on record', async () => {
  await town.refuses('DeniedByProtocol', town.rana, 'POST /requests', { party: town.meridian, lot, purpose: 'Cables' });
  expect(await read('/siphon-attempts')).toMatchObject({ rows: [{ party: town.meridian, lot }] });
  expect(await read(`/lots/${lot}`)).toMatchObject({ owner: town.community, custodian: town.community });
  expect(server.store.records.map(({ type }) => type)).toContain('defence.siphon-attempted.v1');
});

test('rebuilt views say the same', async () => {
  const readAll = () => Promise.all(['/protocols', '/lots', '/siphon-attempts'].map(read));
  const before = await readAll();
  const operator = await town.operator();
  const views = [protocolStatusView, materialCustodyView, defenceLogView].map(({ name }) => name);
  await town.does(operator, 'POST /views/rebuild', { views });
  const { body } = await town.until(
    '/views',
    operator.token,
    ({ rebuild }) => !(rebuild as { running: boolean }).running,
  );
  expect(body['rebuild']).toEqual({ running: false, views });
  expect(await readAll()).toEqual(before);
});
