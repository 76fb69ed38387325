// Votes on paper over two replicas: whichever of them an officer or a voter asks, and however close to the end, each person has one vote and each paper is counted once.
import { createHash } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { differingViews } from '../support/rebuilt.ts';
import { BOTH, Replicas } from '../support/replicas.ts';
import type { ServiceHere } from '../support/service.ts';
import type { Townsperson } from '../support/person.ts';
import { call, done, type Reply } from '../support/requests.ts';
import { TestTown } from '../support/town.ts';

const RULES = { reading: { seconds: 0 }, voting: { minutes: 10 }, lateSwing: { n: 0, d: 1 }, canvass: { hours: 1 } };

let replicas: Replicas;
let town: TestTown;
let voters: Townsperson[];
let officers: readonly [Townsperson, Townsperson];

beforeAll(async () => {
  replicas = await Replicas.start(1_500);
  town = await TestTown.found(replicas.services[0] as ServiceHere, RULES);
  officers = [await town.member('Asta'), await town.member('Bela')];
  voters = [
    town.zara,
    town.oren,
    town.iva,
    await town.member('Mara'),
    await town.member('Nils'),
    await town.member('Pia'),
  ];
});
afterAll(() => replicas?.close());

const send = (to: number, by: Townsperson, method: string, path: string, body: object = {}): Promise<Reply> =>
  call(replicas.urls[to] as string, method, path, { token: by.token, body });
const names = (replies: readonly Reply[]): unknown[] =>
  replies.map(({ status, body }) => (status === 200 ? 'done' : body['name']));

/** What somebody does at some moment of the vote, at a replica. */
interface Act {
  readonly voter: number;
  readonly to: number;
  readonly what: 'cast' | 'mark' | 'strike';
}
const acts = fc.array(
  fc.record<Act>({
    voter: fc.nat(5),
    to: fc.constantFrom(...BOTH),
    what: fc.constantFrom('cast', 'cast', 'mark', 'mark', 'strike'),
  }),
  { minLength: 8, maxLength: 20 },
);

test('marks, ballots and papers add up, even when sent concurrently and during the close', async () => {
  let votes = 0;
  await fc.assert(
    fc.property(acts, acts, fc.constantFrom(...BOTH, undefined), async (early, late, deaf) => {
      const proposal = await town.proposal(`ferry-${(votes += 1)}`, []);
      await replicas.settle();
      const on = (path: string): string => `/proposals/${proposal}/${path}`;
      for (const { token } of [town.zara, town.oren])
        await done(replicas.urls[0] as string, 'PUT', on('stations/hall'), {
          token,
          body: { name: 'Hall', officers: officers.map(({ id: person }) => person) },
        });
      const does = ({ voter: n, to, what }: Act): Promise<Reply>[] => {
        const voter = voters[n] as Townsperson;
        if (what === 'cast') return [send(to, voter, 'PUT', on('ballot'), { choice: 'yes' })];
        // One officer here, the other there.
        return officers.map((officer, which) =>
          send((to + which) % 2, officer, what === 'mark' ? 'PUT' : 'DELETE', on(`stations/hall/voters/${voter.id}`)),
        );
      };
      await Promise.all(early.flatMap(does));
      await replicas.whileDeaf(deaf, async () => {
        const under = late.flatMap(does);
        replicas.leap({ minutes: 10 });
        await Promise.all(under);
      });
      await replicas.settle();

      // By the log: who has voted where.
      const ballots = new Set<string>();
      const marks = new Set<string>();
      for (const { type, data } of replicas.history()) {
        const { proposal: of, voter } = data as { readonly proposal?: string; readonly voter: string };
        if (of !== proposal) continue;
        if (type === 'BallotCast') ballots.add(voter);
        else if (type === 'BallotWithdrawn') ballots.delete(voter);
        else if (type === 'VoterMarked') marks.add(voter);
        else if (type === 'VoterMarkStruck') marks.delete(voter);
      }
      expect([...ballots].filter((voter) => marks.has(voter))).toEqual([]);

      if (marks.size > 0) {
        const scan = `papers of vote ${votes}`;
        const filed = await fetch(`${replicas.urls[0]}/evidence`, {
          method: 'POST',
          body: scan,
          headers: {
            authorization: `Bearer ${officers[0].token}`,
            'idempotency-key': `scan-${votes}`,
            'content-type': 'text/plain',
          },
        });
        expect(filed.status).toBe(200);
        await replicas.settle();
        // Each officer enters the same papers in two batches, at both replicas at once: one of them is agreed on.
        const figures = {
          papers: [{ choice: 'no', papers: marks.size }],
          scan: createHash('sha256').update(scan).digest('hex'),
        };
        const entered = ['b1', 'b2'].flatMap((batch) =>
          officers.flatMap((officer) =>
            BOTH.map((to) => send(to, officer, 'PUT', on(`stations/hall/batches/${batch}`), figures)),
          ),
        );
        expect(names(await Promise.all(entered))).not.toContain('InternalError');
        await replicas.settle();
        expect(
          replicas
            .history()
            .filter(
              ({ type, data }) =>
                type === 'BatchAgreed' && (data as { readonly proposal: string }).proposal === proposal,
            ),
        ).toHaveLength(1);
      }
      await Promise.all(BOTH.map((to) => send(to, town.zara, 'POST', on('canvass/closure'))));
      await replicas.passes({ hours: 1 });
      for (const url of replicas.urls) {
        const { certificate } = (await done(url, 'GET', `/proposals/${proposal}?waitFor=${replicas.head}`)).body as {
          readonly certificate: object;
        };
        expect(certificate).toMatchObject({
          yes: ballots.size,
          no: marks.size,
          paper: { marked: marks.size, papers: marks.size, differences: [] },
        });
      }
    }),
    { numRuns: 3, endOnFailure: true },
  );
  for (const replica of BOTH) expect(await differingViews(replicas.data(replica))).toEqual([]);
});
