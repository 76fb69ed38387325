// The arithmetic of the trace, and the check that the books add up.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { checkCustody, ledgerView } from '#custody/ledger';
import { listLedgerAccounts } from '#custody/ledger/ledger.queries.ts';
import { traceLot, type TraceSide } from '#custody/ledger/trace.ts';
import type { Viewer, Event } from '#kernel';
import { buildOutline, sumParts } from '#web/pages/custody/ledger/outline.ts';
import { runInSteps } from '#runtime';
import { recorded } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import { History, kg } from './history.ts';

const member: Viewer = { person: 'kim', linked: true, member: true, roles: ['member'], parties: [] };
const buyer: Viewer = { person: 'rana', linked: true, member: false, roles: [], parties: ['buyer'] };

async function traceOf({ events }: History, lot: string, viewer = member) {
  const trace = await runInSteps(traceLot(tablesAfter(ledgerView, recorded(events)), viewer, lot));
  if (!trace) throw new Error('no trace');
  return trace;
}

const endsOf = ({ ends }: TraceSide) => ends.map(({ kind, lot, share }) => `${kind} ${lot} ${share.amount}`).toSorted();
const total = (ends: TraceSide['ends']) => ends.reduce((sum, { share }) => sum + Number(share.amount), 0);

/** 60 kg and 40 kg make a heap, and half of it leaves as a part. The second load is taken in at position 2. */
function halved(): History {
  const history = new History();
  history.load('heap', 60);
  history.load('load', 40, 'heap');
  history.split('heap', 'part', kg(50));
  return history;
}

describe('the trace', () => {
  test('takes what leaves a heap from the loads that are in it at that moment', async () => {
    const history = halved();
    history.load('late', 50, 'heap');
    history.split('heap', 'second', kg(10));
    expect(endsOf((await traceOf(history, 'part')).up)).toEqual(['intake heap 30', 'intake load 20']);
    expect(endsOf((await traceOf(history, 'second')).up)).toEqual(['intake heap 3', 'intake late 5', 'intake load 2']);
    expect(endsOf((await traceOf(history, 'load')).down)).toEqual(['held heap 18', 'held part 20', 'held second 2']);
  });

  test('starts afresh when an emptied heap is filled again', async () => {
    const history = halved();
    history.change('heap', 'disposed', -50);
    history.load('late', 9, 'heap');
    history.split('heap', 'second', kg(3));
    expect(endsOf((await traceOf(history, 'second')).up)).toEqual(['intake late 3']);
  });

  test('counts a part that returns to its heap once', async () => {
    const history = halved();
    history.change('part', 'lost', -5);
    history.merge('part', 'heap');
    const { up, down } = await traceOf(history, 'heap');
    expect([endsOf(up), endsOf(down)]).toEqual([
      ['intake heap 60', 'intake load 40'],
      ['held heap 95', 'lost part 5'],
    ]);
  });

  test('applies a correction to what had already left', async () => {
    const history = halved();
    history.change('heap', 'intake', -20, { corrects: 2, load: 'load' });
    expect(endsOf((await traceOf(history, 'part')).up)).toEqual(['intake heap 37.5', 'intake load 12.5']);
    history.change('heap', 'intake', -20, { corrects: 2, load: 'load' });
    expect(endsOf((await traceOf(history, 'part')).up)).toEqual(['intake heap 50']);
  });

  test('shows a shortfall as a find once a correction has reversed it', async () => {
    const history = new History();
    history.load('lot', 100);
    const corrects = history.change('lot', 'lost', -88);
    history.change('lot', 'lost', 88, { corrects });
    history.change('lot', 'found', 2, { corrects });
    history.change('lot', 'intake', -90, { corrects: 1 });
    expect(endsOf((await traceOf(history, 'lot')).up)).toEqual(['found lot 2', 'intake lot 10']);
  });

  test('counts stolen material that came back as held, with its origin', async () => {
    const history = halved();
    history.change('part', 'taken', -50);
    const corrects = history.change('part', 'taken', 20);
    expect(endsOf((await traceOf(history, 'heap')).down)).toEqual(['held heap 50', 'held part 20', 'taken part 30']);
    expect(endsOf((await traceOf(history, 'part')).up)).toEqual(['intake heap 30', 'intake load 20']);
    history.change('part', 'taken', 30, { corrects });
    history.merge('part', 'heap');
    expect(endsOf((await traceOf(history, 'load')).down)).toEqual(['held heap 40']);
  });

  test('sets a recovery against several thefts', async () => {
    const history = new History();
    history.load('lot', 100);
    for (const change of [-100, 40, -40, 70]) history.change('lot', 'taken', change);
    const { up, down } = await traceOf(history, 'lot');
    expect([endsOf(up), endsOf(down)]).toEqual([['intake lot 100'], ['held lot 70', 'taken lot 30']]);
  });

  test('shows an outsider only the period in which the lot was theirs', async () => {
    const history = halved();
    history.give('part', 'buyer');
    history.change('part', 'used', -10);
    history.give('part', 'us');
    history.merge('part', 'heap');
    const trace = await traceOf(history, 'part', buyer);
    expect([endsOf(trace.up), endsOf(trace.down)]).toEqual([['received part 50'], ['given part 40', 'used part 10']]);
    expect(JSON.stringify(trace)).not.toMatch(/heap|load/);
    await expect(traceOf(history, 'heap', buyer)).rejects.toThrow('no trace');
  });

  test('summarises a thousand ancestors as the five largest and a total', async () => {
    const history = new History();
    history.load('heap', 1);
    for (let n = 1; n <= 1000; n += 1) history.load(`load ${n}`, n, 'heap');
    const { branches, rest } = buildOutline('heap', (await traceOf(history, 'heap')).up.steps, 'up');
    expect(branches.map(({ step }) => step.share.amount)).toEqual(['1000', '999', '998', '997', '996']);
    expect(sumParts(rest)).toMatchObject([{ share: kg((995 * 996) / 2) }]);
  });

  test('gives the same amounts forwards and backwards, whatever was split and merged', async () => {
    const acts = fc.array(fc.tuple(fc.constantFrom('load', 'split', 'merge', 'lose'), fc.nat(), fc.nat()), {
      minLength: 15,
    });
    await fc.assert(
      fc.property(acts, async (steps) => {
        const history = halved();
        const lots = ['heap', 'part'];
        for (const [n, [act, a, b]] of steps.entries()) {
          const open = lots.filter((id) => history.lot(id).mergedInto === undefined);
          const [lot = '', other = ''] = [open[a % open.length], open[b % open.length]];
          const some = b % Number(history.lot(lot).quantity.amount);
          if (act === 'load') history.load(`load ${n}`, some + 1, lot);
          if (act === 'merge' && lot !== other) history.merge(lot, other);
          if (act === 'lose' && some > 0) history.change(lot, 'lost', -some);
          if (act === 'split' && some > 0) {
            history.split(lot, `part ${n}`, kg(some));
            lots.push(`part ${n}`);
          }
        }
        for (const lot of ['load', ...lots]) {
          const { up, down } = await traceOf(history, lot);
          expect(total(up.ends)).toBeGreaterThan(0);
          expect(total(up.ends)).toBeCloseTo(total(down.ends), 5);
        }
      }),
      { seed: 11, numRuns: 40 },
    );
  });
});

describe('the check', () => {
  const altered = (position: number, patch: object) =>
    recorded<Event>(
      halved().events.map(({ type, data }, n) => ({ type, data: n + 1 === position ? { ...data, ...patch } : data })),
    );

  test('books corrections with their sign, and a change of owner on both sides', () => {
    const history = halved();
    history.change('heap', 'intake', -20, { corrects: 2, load: 'load' });
    history.give('part', 'buyer');
    history.book('part', { cause: 'taken', change: { amount: '-0.001', unit: 'TNE' } });
    const { fault, accounts } = checkCustody(recorded(history.events));
    expect(fault).toBeUndefined();
    expect(accounts).toMatchObject([
      { intake: '80', given: '50', held: '30' },
      { received: '50', taken: '1', held: '49' },
    ]);
  });

  test.each([
    [
      'a split that makes a gram',
      4,
      { left: kg(50.001) },
      'lot heap had 100 KGM and changed by -50 KGM, but now has 50.001 KGM',
    ],
    ['a lot below zero', 4, { quantity: kg(101), left: kg(-1) }, 'lot heap is below zero, at -1 KGM'],
    ['a second holder', 4, { custodian: 'them' }, 'lot heap is held by us, but the event names them'],
    ['a part of another material', 4, { material: 'gold' }, 'the glass owned by us is out by 50 KGM'],
    ['a merge into nowhere', 3, { into: 'ghost' }, 'lot ghost was never registered'],
    ['a lot registered twice', 2, { lot: 'heap' }, 'lot heap had 60 KGM and changed by 40 KGM, but now has 60 KGM'],
  ])('finds %s', (_, position, patch, problem) => {
    expect(checkCustody(altered(position, patch)).fault).toEqual({ position, problem });
  });

  test('matches the accounts that people read', () => {
    const tables = tablesAfter(ledgerView, altered(4, { left: kg(47) }));
    expect(listLedgerAccounts(tables, member, {}).rows).toMatchObject([{ intake: '100', held: '97', difference: '3' }]);
  });
});
