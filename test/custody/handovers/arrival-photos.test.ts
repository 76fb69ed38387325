// The receiver of a load adds photos after accepting it.
import { beforeEach, expect, test } from '@jest/globals';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { AddArrivalPhotos } from '#custody/handovers/photos.commands.ts';
import { materialCustodyView } from '#custody';
import { FileEvidence } from '#community/evidence/evidence.commands.ts';
import { InMemoryTown, refusal } from '../in-memory-town.ts';

const PHOTOS = Array.from({ length: 11 }, (_, n) => String(n).padStart(64, '0'));
const [FIRST, SECOND] = PHOTOS as [string, string];

let town: InMemoryTown;
let offer: { lot: string; transfer: string };

beforeEach(async () => {
  town = await InMemoryTown.found();
  const zara = await town.member('zara');
  const mo = await town.member('mo');
  const lot = await town.lot({ owner: zara, custodian: zara });
  offer = { lot, transfer: await town.makes('zara', OfferCustody, { lot, to: mo, passes: 'custody' }) };
  for (const hash of PHOTOS) await town.does('mo', FileEvidence, { hash, size: 1, mediaType: 'image/jpeg' });
});

const accept = () => town.does('mo', AcceptOffer, { ...offer, evidence: [FIRST] });
const add = (by: string, evidence: readonly string[]) => town.does(by, AddArrivalPhotos, { ...offer, evidence });

test('only the receiver can add a photo, and only after accepting', async () => {
  expect((await refusal(add('mo', [SECOND]))).name).toBe('NotYourArrival');
  await accept();
  expect((await refusal(add('zara', [SECOND]))).name).toBe('NotYourArrival');
  await add('mo', [FIRST, SECOND]);
  expect(town.tables(materialCustodyView).transfer.get(offer.transfer)).toMatchObject({ evidence: [FIRST, SECOND] });
});

test('a photo must be on file and new, and a handover has at most ten', async () => {
  await accept();
  expect((await refusal(add('mo', ['f'.repeat(64)]))).name).toBe('EvidenceNotFiled');
  expect((await refusal(add('mo', [FIRST]))).name).toBe('PhotoAttachedAlready');
  expect((await refusal(add('mo', PHOTOS.slice(1)))).name).toBe('TooManyPhotos');
});
