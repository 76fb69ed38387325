// A small town that has the largest case files there can be, for the benches of uploads and downloads.
import { randomUUID } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { COMMUNITY, memberOf, openProposal } from './history.ts';
import { filledStore, startProduct, Voters } from './product.ts';
import { asBody, send, type Store } from './strain.ts';
import * as files from './upload-files.ts';
import { Line } from './wire.ts';

const { MIB } = files;
export const STATION = `/proposals/${openProposal(0)}/stations/hall`;
export const AS_PAGE = { accept: 'text/html' };

export interface HeavyTown extends Store {
  readonly place: string;
  readonly caseFile: Buffer;
  /** The hash of a photo that is filed as evidence. */
  readonly photo: string;
  /** A dispute's copy with names, and as much evidence as fits. The first four members may have it. */
  readonly withEvidence: { readonly path: string; readonly file: Buffer };
}

export async function prepareHeavyTown(): Promise<HeavyTown> {
  const rules = { publicity: { totals: true, names: true, pictures: true }, canvass: { days: 1 } };
  const data = await filledStore({ members: 10, open: 1, events: 0, rules }, files.longLotHistory());
  const voters = await Voters.of(data, 10);
  const service = await startProduct(data);
  const line = await Line.to(service.port);
  const as = (n: number) => ({ authorization: `Bearer ${voters.token(n)}`, 'idempotency-key': randomUUID() });
  for (const steward of [0, 1])
    await line.expect(200, ['PUT', STATION, as(steward), { name: 'Hall', officers: [memberOf(3), memberOf(4)] }]);
  const yard = await line.expect(200, ['POST', '/places', as(0), { name: 'Yard', party: COMMUNITY }]);
  const place = (yard.body as { id: string }).id;
  const download = async (path: string) => buffer(await send(service.port, voters, { path, headers: AS_PAGE }));
  async function file(content: Buffer, type: string): Promise<string> {
    const body = await buffer(await send(service.port, voters, asBody('/evidence', content, { 'content-type': type })));
    return (JSON.parse(String(body)) as { hash: string }).hash;
  }
  const caseFile = await download(`/case-files/lot/${files.LONG_LOT}`);
  const phonePhoto = await files.phonePhoto();
  const photo = await file(phonePhoto, 'image/jpeg');

  await line.expect(200, [
    'POST',
    '/materials',
    as(0),
    { material: 'slate', name: 'Slate', productClass: 'reclaimed' },
  ]);
  const held = { owner: memberOf(3), custodian: COMMUNITY, place, provenance: 'Kiln Road' };
  const load = { material: 'slate', quantity: { amount: '1', unit: 'KGM' }, ...held };
  const lot = ((await line.expect(200, ['POST', '/intakes', as(0), load])).body as { id: string }).id;
  const complaint = {
    lot,
    statement: 'It is wet.',
    evidence: [photo, await file(files.sound(23 * MIB - phonePhoto.length), 'audio/ogg')],
  };
  const opened = await line.expect(200, ['POST', '/cases', as(0), complaint]);
  const path = `/case-files/case/${(opened.body as { id: string }).id}?with=names`;
  const withEvidence = { path, file: await download(path) };
  if (withEvidence.file.length < 30 * MIB) throw new Error('the case file has no evidence');
  line.close();
  await service.stop();
  return { data, voters, place, caseFile, photo, withEvidence };
}
