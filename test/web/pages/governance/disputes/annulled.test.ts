// What pages say of a barrier whose emergency vote was annulled, with and without a ratification.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Hall } from '../../../../governance/council/hall.ts';
import { decidesInEmergency, openHallForEmergencies } from '../../../../governance/disputes/emergency.ts';

let h: Hall;
beforeEach(async () => void (h = await openHallForEmergencies()));
afterEach(() => h.close());

/** Raises a barrier, which refuses Rana, and disputes its vote. */
async function raisesAndDisputes() {
  const brass = await h.material('Brass');
  const lot = await h.lot(brass, 100);
  const scope = { materials: [brass], parties: 'all-external' };
  const proposal = await decidesInEmergency(h, 'No brass leaves', {
    kind: 'raise-barrier',
    scope,
    reasons: 'Thieves.',
  });
  await h.tries(h.rana, 'POST /requests', { party: h.meridian, lot, purpose: 'Taps' });
  const claim = { irregularity: 'procedure', remedy: 'annul', affected: 1, reasons: 'Nobody was told.' };
  const dispute = `/proposals/${proposal}/disputes/${await h.makes(h.paz, `POST /proposals/${proposal}/disputes`, claim)}`;
  async function annuls() {
    await h.passes({ days: 1 });
    const { arbiters } = (await h.reads<{ lot: { arbiters: string[] } }>(h.paz, dispute)).lot;
    const judge = h.members.find(({ id }) => id === arbiters[0])!;
    await h.does(judge, `POST ${dispute}/opinions`, { finding: 'upheld', reasons: 'That is so.' });
    await h.passes({ minutes: 1 });
    expect(await h.shown(proposal)).toMatchObject({ state: 'annulled' });
  }
  return { lot, proposal, annuls };
}

test('an annulled barrier says so to the dealer, beside a breach of it, and after its own last day', async () => {
  const { lot, proposal, annuls } = await raisesAndDisputes();
  const occurredAt = h.in({ minutes: 1 });
  await annuls();
  const to = await h.party('external', 'Alder Metals');
  const sale = await h.makes(h.kim, 'POST /sales', { to, lines: [{ lot }], occurredAt });
  const marked = /“No brass leaves” \(its vote was annulled\)/;
  for (const path of ['/', '/requests']) expect(await h.sees(h.rana, path)).toMatch(marked);
  for (const path of ['/', `/sales/${sale}`]) expect(await h.sees(h.rui, path)).toMatch(marked);
  await h.passes({ days: 70 });
  expect(await h.sees(h.rui, `/barriers/${proposal}`)).toContain('because its vote was annulled');
});

test('a barrier that was ratified outlives its annulled vote, and later only expires', async () => {
  const { proposal, annuls } = await raisesAndDisputes();
  await h.carries('members', { kind: 'ratify-emergency', decision: proposal });
  await annuls();
  expect(await h.sees(h.rui, `/proposals/${proposal}`)).not.toContain('Propose it again');
  expect(await h.sees(h.rana, '/requests')).not.toContain('annulled');
  await h.passes({ days: 70 });
  expect(await h.sees(h.rui, `/barriers/${proposal}`)).not.toContain('Ended early');
  expect(await h.sees(h.rui, '/dashboard')).toMatch(/No brass leaves.{0,40}Expired/);
});
