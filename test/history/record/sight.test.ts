// With random logs and readers, a page of the record reveals nothing that its reader may not see.
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { PUBLIC } from '#community';
import { derivedId, EventCatalogue, maySee, type Audience, type Viewer } from '#kernel';
import {
  findBallotRuns,
  findNextEntryPosition,
  findPositions,
  type RecordQuery,
} from '#history/record/record.queries.ts';
import { recordView } from '#history/record/record.view.ts';
import { catalogue as real } from '#registry.ts';
import { layoutOf } from '#engine/runtime/views/layout.ts';
import { ViewFileBuild } from '#engine/runtime/views/view-file.ts';
import { tablesAt, ViewReader } from '#engine/runtime/views/view-reader.ts';
import { recorded } from '../../support/given.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { SEED } from '../../support/seed.ts';
import { VISITOR } from '../../support/visitor.ts';

const ids = (...names: string[]) => names.map((name) => derivedId('6a7e73b0-f1af-5f62-92bd-0fa25ffdaf2f', name));
const PERSONS = ids('ana', 'bo', 'cy');
const PARTIES = ids('loom', 'buyer');
const THINGS = ids('first', 'second');

interface Happening {
  readonly type: 'Happened' | 'BallotCast';
  readonly actor: string;
  readonly data: { readonly proposal: string; readonly audiences: readonly Audience[] };
}

const catalogue = new EventCatalogue([
  {
    Happened: { wire: 'test.happened.v1', visibility: ({ audiences }: Happening['data']) => audiences },
    BallotCast: real.describe('BallotCast'),
  },
]);

const person = fc.constantFrom(...PERSONS);
const thing = fc.constantFrom(...THINGS);
const audience = fc.oneof(
  fc.constantFrom<Audience>('public', 'community', { role: 'steward' }, { role: 'guardian' }, { decision: 'any' }),
  fc.record({ party: fc.constantFrom(...PARTIES, ...PERSONS) }),
  fc.record({ person }),
);
const happening: fc.Arbitrary<Happening> = fc.record({
  type: fc.constantFrom('Happened', 'Happened', 'BallotCast'),
  actor: person,
  data: fc.record({ proposal: thing, audiences: fc.array(audience, { maxLength: 3 }) }),
});
const viewers: fc.Arbitrary<Viewer> = fc.oneof(
  { weight: 1, arbitrary: fc.constantFrom(PUBLIC, VISITOR) },
  {
    weight: 5,
    arbitrary: fc.record({
      person,
      linked: fc.constant(true),
      member: fc.boolean(),
      decisionsArePublic: fc.boolean(),
      roles: fc.subarray(['steward', 'guardian', 'keeper', 'auditor'] as const, { maxLength: 1 }),
      parties: fc.subarray(PARTIES),
    }),
  },
);
const questions = fc.record({
  about: fc.option(thing, { nil: undefined }),
  by: fc.option(person, { nil: undefined, freq: 2 }),
  after: fc.nat(10),
  limit: fc.integer({ min: 1, max: 6 }),
  eachBallot: fc.boolean(),
});

const place = temporaryDirectory();
let files = 0;
afterAll(() => place.remove());

function indexOf(happenings: readonly Happening[]) {
  const path = join(place.path, `${files++}.sqlite`);
  const file = new ViewFileBuild(path, recordView, layoutOf(recordView));
  const events = recorded<Happening>(happenings);
  for (const event of events) file.writer.apply(event, catalogue);
  file.finish({ position: events.length, chain: 'chain' });
  const reader = new ViewReader(path, recordView, { chainAt: () => 'chain' });
  return { events, reader, at: (position: number) => tablesAt(recordView, position, () => reader) };
}

type Index = ReturnType<typeof indexOf>;

async function pagesOf({ at }: Index, viewer: Viewer, first: RecordQuery) {
  const pages = [];
  for (let asked = first; ;) {
    const found = findPositions(at(asked.upTo), viewer, asked);
    pages.push({ ...found, runs: await findBallotRuns(async (position) => at(position), viewer, asked, found) });
    if (found.before === undefined) return pages;
    asked = { ...asked, upTo: (found.positions.at(-1) as number) - 1 };
  }
}

async function checkPages(index: Index, viewer: Viewer, asked: RecordQuery): Promise<void> {
  const { about, by, after = 0, limit, eachBallot } = asked;
  const visible = index.events.filter((event) => maySee(viewer, catalogue.audienceOf(event)));
  const fitting = visible
    .filter(({ position, actor }) => position > after && (by ?? actor) === actor)
    .filter(({ data: { proposal } }) => (about ?? proposal) === proposal)
    .toReversed();
  const isSummed = ({ type }: Happening): boolean => type === 'BallotCast' && !eachBallot;
  const entries = fitting.filter((event) => !isSummed(event)).map(({ position }) => position);
  const pages = await pagesOf(index, viewer, asked);

  // Full pages and no empty last one: neither their size nor a cursor depends on hidden entries.
  const full = Array.from({ length: Math.ceil(entries.length / limit) || 1 }, (_, i) =>
    entries.slice(i * limit, (i + 1) * limit),
  );
  expect(pages.map(({ positions }) => positions)).toEqual(full);

  // Nor does a hidden entry cut a run of ballots in two.
  const runs = Map.groupBy(fitting.filter(isSummed), ({ position }) => entries.find((one) => one < position) ?? after);
  expect(pages.flatMap((page) => page.runs)).toMatchObject(
    [...runs].map(([below, cast]) => ({ position: cast[0]?.position, after: below, count: cast.length })),
  );

  if (about === undefined) return;
  const next = visible.find(
    ({ type, position, data }) => type === 'Happened' && position > after && data.proposal === about,
  );
  expect(findNextEntryPosition(index.at(asked.upTo), viewer, about, after)).toBe(next?.position);
}

test('entries, counts, cursors and steps depend only on what the reader may see', async () => {
  const readings = fc.array(fc.tuple(viewers, questions), { minLength: 15, maxLength: 15 });
  const property = fc.property(
    fc.array(happening, { minLength: 1, maxLength: 60, size: 'max' }),
    readings,
    async (log, some) => {
      const index = indexOf(log);
      try {
        for (const [viewer, asked] of some) await checkPages(index, viewer, { ...asked, upTo: log.length });
      } finally {
        index.reader.close();
      }
    },
  );
  await fc.assert(property, { seed: SEED, numRuns: 60 });
});

test('a large vote is shown as one line, without counting all its ballots', async () => {
  const ballot = { type: 'BallotCast', actor: PERSONS[0], data: { proposal: THINGS[0], audiences: [] } } as Happening;
  const index = indexOf(Array.from({ length: 500 }, () => ballot));
  const pages = await pagesOf(index, { ...PUBLIC, member: true }, { upTo: 500, limit: 40 });
  index.reader.close();
  expect(pages).toMatchObject([{ positions: [], runs: [{ count: 100, isCut: true }] }]);
});
