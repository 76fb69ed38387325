// A program can vote sooner than the service notices that the vote is due to open.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { openTown } from '../../support/town-builders.ts';
import type { TestTown } from '../../support/town.ts';

let town: TestTown;
beforeAll(async () => {
  town = await openTown({ rules: { reading: { seconds: 0 } } });
});
afterAll(() => town.close());

test('a ballot is accepted from opensAt, even straight after the vote is called', async () => {
  for (let n = 1; n <= 10; n += 1) {
    const proposal = await town.callsVote({ title: `Bench ${n}`, measure: { kind: 'resolution' } });
    const { body } = await town.tries(town.zara, `PUT /proposals/${proposal}/ballot`, { choice: 'yes' });
    expect(body).toMatchObject({ events: [{ type: 'BallotCast' }] });
  }
});
