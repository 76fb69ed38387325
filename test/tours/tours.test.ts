// Every capability with a tour answers as the API reference says, and shows its events to nobody whom they do not concern.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { PUBLIC } from '#community';
import { maySee, type Viewer } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { Contract } from '../support/contract.ts';
import type { ApiDescription } from '../support/openapi.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import { TOURS } from './index.ts';

let town: TownWithYard;
let contract: Contract;
let stop: () => void;

beforeAll(async () => {
  town = await openTownWithYard();
  contract = new Contract((await (await fetch(`${town.service.url}/openapi.json`)).json()) as ApiDescription);
  stop = contract.listenIn();
});
afterAll(async () => {
  stop();
  await town.close();
});

const stranger: Viewer = { person: 'somebody', linked: true, member: false, roles: [], parties: [] };

test.each(Object.entries(TOURS))('%s', async (_, { sight, walk }) => {
  const { log } = town.service.service.stores;
  const { position } = log.head();
  contract.faults.clear();
  await walk(town);
  expect([...contract.faults]).toEqual([]);
  const events = log
    .readAll(position)
    .flatMap((stored) => toRecordedEvent(catalogue, stored) ?? [])
    .filter(({ type }) => type in sight);
  expect(new Set(events.map(({ type }) => type))).toEqual(new Set(Object.keys(sight)));
  for (const event of events) {
    const sees = (viewer: Viewer) => maySee(viewer, catalogue.audienceOf(event));
    expect([event.type, sees(PUBLIC), sees(stranger), sees({ ...stranger, member: true, roles: ['member'] })]).toEqual([
      event.type,
      false,
      false,
      true,
    ]);
    const ids = JSON.stringify(event.data).match(/[0-9a-f-]{36}/g) ?? [];
    const concerned = sight[event.type]?.flatMap((field) => (event.data as Record<string, unknown>)[field] ?? []);
    expect([event.type, new Set(ids.filter((id) => sees({ ...stranger, person: id, parties: [id] })))]).toEqual([
      event.type,
      new Set(concerned),
    ]);
  }
});
