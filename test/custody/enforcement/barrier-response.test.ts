// Clauses that respond to refused requests and to barriers.
import { beforeEach, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { CHARTER_STREAM, evaluateClauses, type CharterEvent, type Clause } from '#community';
import { accountFold, attemptCountingProcess, type AccountEvent } from '#custody';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { RequestMaterial } from '#custody/lots/request.commands.ts';
import { after, instantOf, type Duration } from '#kernel';
import { folded } from '../../support/given.ts';
import { InMemoryTown, idOf, MIDSUMMER, refusal, silkStays } from '../in-memory-town.ts';

const closing: Clause = {
  kind: 'barrier-response',
  id: 'enough',
  materials: ['biosilk', 'pet-flakes'],
  closes: { attempts: 2, within: { hours: 1 }, lasting: { days: 7 } },
};
const [meridian, aurelia] = ['meridian', 'aurelia'].map(idOf) as [string, string];

let town: InMemoryTown;
beforeEach(async () => {
  town = await InMemoryTown.found();
  for (const name of ['meridian', 'aurelia']) await town.party(name, 'external');
  await town.member('mo');
});

async function passes(time: Duration): Promise<void> {
  town.clock.advanceTo(after(instantOf(town.clock.now()), time));
  await town.settle(attemptCountingProcess);
}
async function asks(material: string, party = 'meridian'): Promise<string> {
  const lot = await town.lot({ material });
  const asked = town.does(`${party}-agent`, RequestMaterial, {
    party: idOf(party),
    lot,
    purpose: 'To bale and ship',
  });
  const answer = await asked.then(
    () => 'asked',
    async () =>
      ((await refusal(asked)).details['clauses'] as { clause: string; words: string }[])
        .map(({ clause, words }) => `${clause}: ${words}`)
        .join(' '),
  );
  await passes({});
  return answer;
}

test('a repeatedly refused party is shut out of further materials for a time, and other parties are not', async () => {
  await town.enact('defence', silkStays(), closing);
  expect(await asks('pet-flakes')).toBe('asked');
  for (const _ of [1, 2]) expect(await asks('biosilk')).toMatch(/^silk: [^:]*$/);
  expect(await asks('pet-flakes')).toContain(
    `enough: After 2 refused requests within 1 hour, biosilk, pet-flakes is closed to a party for 7 days (“defence”, clause enough). It is closed to the party until ${after(MIDSUMMER, { days: 7 })}.`,
  );
  expect(await asks('pet-flakes', 'aurelia')).toBe('asked');
  const lot = await town.lot({ material: 'pet-flakes' });
  expect((await refusal(town.makes('kaito', OfferCustody, { lot, to: meridian, passes: 'custody' }))).name).toBe(
    'DeniedByProtocol',
  );
  await town.makes('kaito', OfferCustody, { lot, to: aurelia, passes: 'custody' });
  await passes({ days: 7 });
  expect(await asks('pet-flakes')).toBe('asked');
});

test('an account keeps only the attempts a clause can still count, with the same result as keeping them all', async () => {
  const closures = [
    { attempts: 3, within: { minutes: 2 }, lasting: { days: 7 } },
    { attempts: 5, within: { hours: 1 }, lasting: { hours: 2 } },
  ];
  const protocols = closures.map((closes, i) => ({
    protocol: `p${i}`,
    title: '',
    clauses: [{ ...closing, closes }],
  }));
  await fc.assert(
    fc.property(
      fc.array(fc.nat({ max: 40 }), { minLength: 1, maxLength: 60 }),
      fc.nat({ max: 20_000 }),
      (minutes, later) => {
        let at = MIDSUMMER;
        const all = minutes.map((gap) => (at = after(at, { minutes: gap })));
        const { attempts } = folded(
          accountFold,
          ...all.map((one): AccountEvent => ({
            type: 'AttemptNoted',
            data: { party: meridian, attempt: one, at: one, counted: closures },
          })),
        );
        const verdict = (counted: readonly string[]) =>
          evaluateClauses(protocols, {
            act: 'request',
            material: 'biosilk',
            party: meridian,
            external: true,
            gets: 'custody',
            roles: [],
            seconded: [],
            attempts: counted,
            at: after(at, { minutes: later }),
          });
        expect(verdict(attempts)).toEqual(verdict(all));
        expect(attempts.length).toBeLessThanOrEqual(2 * (3 + 5));
      },
    ),
  );
});

test('attempts that no clause counts are not added to any account', async () => {
  await town.enact('defence', silkStays());
  await asks('biosilk');
  expect([town.events('SiphonAttempted').length, town.events('AttemptNoted').length]).toEqual([1, 0]);
});

test('while a barrier covers a material, only people the clause names can accept it, even inside the community', async () => {
  await town.enact('defence', { kind: 'barrier-response', id: 'hands', materials: ['biosilk'], hands: ['keeper'] });
  const lot = await town.lot();
  const other = await town.lot();
  const offers = (one: string) => town.makes('kaito', OfferCustody, { lot: one, to: idOf('mo'), passes: 'custody' });
  await town.does('mo', AcceptOffer, { lot: other, transfer: await offers(other) });
  await town.tell<CharterEvent>(CHARTER_STREAM, {
    type: 'BarrierRaised',
    data: {
      proposal: idOf('the barrier'),
      title: 'The blockade',
      scope: { materials: ['biosilk'], parties: 'all-external', exceptions: [] },
      transit: 'return',
      reasons: 'The gate is blocked.',
      until: after(MIDSUMMER, { days: 1 }),
      charterRevision: 3,
    },
  });
  const transfer = await offers(lot);
  expect((await refusal(town.does('mo', AcceptOffer, { lot, transfer }))).details['clauses']).toMatchObject([
    { clause: 'hands' },
  ]);
  expect(town.events('SiphonAttempted')).toEqual([]);
  await passes({ days: 1 });
  await town.does('mo', AcceptOffer, { lot, transfer });
});
