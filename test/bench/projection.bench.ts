// A projection of one's own in the product as shipped: its rebuild against a built-in view that also has a row for each
// load, its memory, and the votes beside it.
import { loadsProjection, writeProjections } from '../support/own-projection.ts';
import { compared, interleaved, type Bench } from './harness.ts';
import { copyOf, newDirectory, operatorToken, rebuildBy, residentMB, startProduct } from './product.ts';
import { prepareStore } from './stores.ts';
import { startVoting } from './votes.bench.ts';

/** It also handles every ballot, so that it has work while people vote. */
const WITH_BALLOTS = loadsProjection().replace(
  'on: {',
  `on: { 'governance.ballot-cast.v2'({ actor: by }, { loads }) {
    loads.put(by, { material: '', unit: '', amount: (loads.get(by)?.amount ?? 0) + 1, heavy: false, by });
  },`,
);

export const bench: Bench = {
  name: 'projection',
  async run({ quick, keep }, emit) {
    const [events, rounds] = quick ? [20_000, 2] : [100_000, 5];
    const more = writeProjections(newDirectory(), { 'loads.mts': loadsProjection() });
    const store = await prepareStore('town', events, keep);
    const plain = await startProduct(copyOf(store));
    const server = await startProduct(store, { more });
    const operator = await operatorToken(store);
    const rebuild = (view: string) => async () => {
      const began = performance.now();
      await rebuildBy(server.port, operator, [view], 20);
      return events / ((performance.now() - began) / 1000);
    };
    await rebuild('own-loads')();
    const memory = { ours: [residentMB(server.pid)], theirs: [residentMB(plain.pid)] };
    await plain.stop();
    const rates = await interleaved(rounds, { ours: rebuild('own-loads'), theirs: rebuild('brought') });
    await server.stop();
    const against = 'the view brought';
    emit(
      compared({ name: 'projection/rebuild', unit: 'events/s', ...rates, against, bound: ['at least', 0.5] }),
      'Rebuilding it, against a built-in view',
    );
    const without = 'the service without it';
    emit(compared({ name: 'projection/memory', unit: 'MB', ...memory, against: without }), 'The service’s memory');

    const town = await prepareStore('town', 0);
    const votes = quick ? 2_000 : 6_000;
    const theirs = await startVoting(copyOf(town), votes);
    const ours = await startVoting(town, votes, {
      more: writeProjections(newDirectory(), { 'ballots.mts': WITH_BALLOTS }),
    });
    const voting = await interleaved(quick ? 2 : 11, { ours: ours.play, theirs: theirs.play });
    emit(
      compared({ name: 'projection/votes', unit: 'requests/s', ...voting, against: without, bound: ['at least', 0.9] }),
      'Durable votes beside it',
    );
    for (const one of [ours, theirs]) await one.server.stop();
  },
};
