// A term of office that is won but has not begun: declining it, recalling its winner, and a second election.
import { afterEach, describe, expect, test } from '@jest/globals';
import { after } from '#kernel';
import type { Townsperson } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';
import type { TestTown } from '../../support/town.ts';
import { openHall } from '../council/hall.ts';

const opened: TestTown[] = [];
afterEach(() => Promise.all(opened.splice(0).map((town) => town.close())));

/** Zara, Oren, Iva, Noor and Paz are the stewards. Every term begins at the same midnight, in about ten days. */
async function openBeforeElection() {
  const hall = await openHall();
  opened.push(hall);
  const from = `${hall.in({ days: 10 }).slice(0, 10)}T00:00:00.000Z`;
  const grant = ({ id: person }: Townsperson, role = 'steward') => ({ kind: 'grant-role', person, role, from });
  const election = (winners: readonly Townsperson[]) => ({
    kind: 'choose-one',
    method: 'approval',
    seats: winners.length,
    replacesHolders: true,
    options: winners.map((one, n) => ({ option: `c${n}`, title: `C${n}`, prose: 'Stands.', measure: grant(one) })),
  });
  async function elects(...winners: readonly Townsperson[]) {
    const proposal = await hall.voting('members', election(winners));
    await hall.votes(proposal, hall.members, winners.map((_, n) => `c${n}`).join());
    await hall.passes({ days: 1 });
    return proposal;
  }
  async function recalls({ id: person }: Townsperson, role = 'steward') {
    const proposal = await hall.admitted('members', { kind: 'recall-role', person, role });
    await hall.votes(await hall.opens(proposal), hall.members);
    return proposal;
  }
  async function holders(role = 'steward') {
    const { rows } = await hall.reads<{ rows: { name: string }[] }>(hall.mara, `/roles?role=${role}`);
    return rows.map(({ name }) => name).toSorted();
  }
  async function submits(person: Townsperson, path: string, fields: Record<string, string> = {}) {
    const browser = await browserOf(hall.service, person.id);
    expect(await browser.send(path, fields)).toMatchObject({ status: 303 });
  }
  const firstDayComes = () => hall.passes({ seconds: Math.ceil((Date.parse(from) - Date.parse(hall.in({}))) / 1000) });
  return Object.assign(hall, { from, grant, election, elects, recalls, holders, submits, firstDayComes });
}

describe('a recall', () => {
  test('ends the coming term of a steward who was re-elected, and says so beforehand', async () => {
    const hall = await openBeforeElection();
    const { oren, iva, mara, rui } = hall;
    const election = await hall.elects(oren, iva, rui);
    const recall = await hall.recalls(oren);
    expect(await hall.sees(mara, `/proposals/${recall}`)).toContain('Oren also loses the coming term');
    await hall.passes({ days: 1 });
    expect(await hall.sees(mara, `/members/${oren.id}`)).not.toContain('coming term');
    expect(await hall.sees(mara, '/record')).toContain('also for the coming term');
    await hall.firstDayComes();
    expect(await hall.holders()).toEqual(['Iva', 'Rui']);
    const page = await hall.sees(mara, `/proposals/${election}`);
    expect(page).toContain('Oren won a seat, but was recalled before the term began.');
    expect(page).toContain('Elected: Iva and Rui.');
    expect(hall.service.service.obligations.status().aside).toEqual([]);
  });

  test('can be proposed from the page of a winner who is not in office yet, whatever the role', async () => {
    const hall = await openBeforeElection();
    const { mara, rui } = hall;
    const vote = await hall.carries('members', hall.grant(rui, 'auditor'));
    for (const path of [`/members/${rui.id}`, `/proposals/${vote}`])
      expect(await hall.sees(mara, path)).toContain('Propose recalling Rui');
    const form = await (await browserOf(hall.service, mara.id)).open('/proposals/new?kind=recall-role');
    expect(form.html).toContain(`${rui.id}/auditor`);
    const recall = await hall.recalls(rui, 'auditor');
    await hall.passes({ days: 1 });
    expect(await hall.shown(recall)).toMatchObject({ state: 'enacted' });
    expect(await hall.sees(mara, '/record')).toMatch(/^(?!.*Rui left office).*recalled Rui before they took office/);
    expect(await hall.sees(mara, `/proposals/${vote}`)).toMatch(/^(?!.*first day).*could not be carried out/);
    await hall.firstDayComes();
    expect(await hall.holders('auditor')).toEqual([]);
    expect(await hall.shown(vote)).toMatchObject({ state: 'enactment-failed', failure: 'TermForgone' });
  });

  test('does not keep its subject from winning a later election', async () => {
    const hall = await openBeforeElection();
    await hall.recalls(hall.oren);
    await hall.passes({ days: 1 });
    await hall.elects(hall.oren, hall.rui);
    await hall.firstDayComes();
    expect(await hall.holders()).toEqual(['Oren', 'Rui']);
  });
});

describe('a winner', () => {
  test('declines from her own page, once, and the others take office', async () => {
    const hall = await openBeforeElection();
    const { iva, mara, rui } = hall;
    const election = await hall.elects(iva, rui);
    for (const path of ['/my-page', `/proposals/${election}`])
      expect(await hall.sees(rui, path)).toContain('Decline the coming term');
    await hall.submits(rui, '/roles/steward/declining');
    await hall.refuses('NoTermWon', rui, 'POST /roles/steward/declining');
    expect(await hall.shown(election)).toMatchObject({ forgone: [{ person: rui.id, how: 'declined' }] });
    expect(await hall.sees(mara, `/proposals/${election}`)).toContain('Elected: Iva. Rui won a seat, but declined it.');
    expect(await hall.sees(undefined, `/proposals/${election}`)).not.toContain('Rui');
    await hall.firstDayComes();
    expect(await hall.holders()).toEqual(['Iva']);
    await hall.refuses('NoTermWon', iva, 'POST /roles/steward/declining');
  });

  test('who declines with all the others leaves the sitting council in place', async () => {
    const hall = await openBeforeElection();
    const election = await hall.elects(hall.iva, hall.rui);
    for (const one of [hall.iva, hall.rui]) await hall.submits(one, '/roles/steward/declining');
    await hall.firstDayComes();
    expect(await hall.holders()).toEqual(['Iva', 'Noor', 'Oren', 'Paz', 'Zara']);
    expect(await hall.shown(election)).toMatchObject({ state: 'enactment-failed' });
    expect(await hall.sees(hall.mara, `/proposals/${election}`)).not.toContain('no longer a steward');
  });

  test('who is in office and declines serves until the first day, and is then replaced', async () => {
    const hall = await openBeforeElection();
    await hall.elects(hall.iva, hall.rui);
    await hall.does(hall.iva, 'POST /roles/steward/declining');
    expect(await hall.holders()).toContain('Iva');
    await hall.firstDayComes();
    expect(await hall.holders()).toEqual(['Rui']);
  });

  test('who steps down is asked whether she gives up the coming term too', async () => {
    const hall = await openBeforeElection();
    const { oren, iva, noor, paz, rui } = hall;
    const path = '/roles/steward/resignation';
    await hall.elects(oren, iva, noor, rui);
    expect(await hall.sees(paz, path)).not.toContain('coming term');
    expect(await hall.sees(oren, path)).toContain('Do you give that up too?');
    await hall.submits(oren, path, { declines: 'true' });
    await hall.submits(iva, path);
    await hall.resigns(noor);
    expect(await hall.holders()).toEqual(['Paz', 'Zara']);
    await hall.firstDayComes();
    expect(await hall.holders()).toEqual(['Iva', 'Noor', 'Rui']);
  });
});

describe('a second election for the same seats', () => {
  test('warns that it replaces the winners of the first, and then it does', async () => {
    const hall = await openBeforeElection();
    const { zara, kim, lee, mara, rui } = hall;
    const first = await hall.elects(kim, lee);
    const second = await hall.admitted('members', hall.election([mara, rui]));
    expect(await hall.shown(second)).toMatchObject({ state: 'deliberation' });
    for (const reader of [zara, rui]) {
      const page = await (await browserOf(hall.service, reader.id)).open(`/proposals/${second}`);
      expect(page.text).toContain('only its winners keep the role');
      expect(page.html).toContain(`/proposals/${first}`);
    }
    await hall.votes(await hall.opens(second), hall.members, 'c0,c1');
    await hall.passes({ days: 1 });
    await hall.firstDayComes();
    expect(await hall.holders()).toEqual(['Mara', 'Rui']);
  });

  test('unseats a steward whom only the first has re-elected', async () => {
    const hall = await openBeforeElection();
    const elections = [await hall.elects(hall.oren, hall.kim), await hall.elects(hall.iva, hall.lee)];
    await hall.firstDayComes();
    const pages = await Promise.all(elections.map((id) => hall.sees(hall.mara, `/proposals/${id}`)));
    expect(pages.join().match(/Paz is no longer a steward/g)).not.toBeNull();
    expect(pages[0]).toMatch(/An election that was called later has filled these seats/);
    expect(pages[0]).not.toContain('the term was already over');
    expect(await hall.holders()).toEqual(['Iva', 'Lee']);
    expect(hall.service.service.obligations.status().aside).toEqual([]);
  });

  test('leaves no term that ends before it starts if somebody wins both', async () => {
    const hall = await openBeforeElection();
    await hall.elects(hall.kim, hall.lee);
    const aSecondLater = after(hall.from, { seconds: 1 });
    await hall.carries('members', { ...hall.grant(hall.kim), from: aSecondLater, until: hall.in({ days: 300 }) });
    await hall.firstDayComes();
    await hall.passes({ seconds: 1 });
    expect(await hall.sees(hall.mara, '/roles?terms=all')).toMatch(/Kim (\d+\s\w+\s\d{4}) to \1/);
  });

  test('that replaces a steward at once ends the term that she has won too', async () => {
    const hall = await openBeforeElection();
    await hall.elects(hall.oren, hall.rui);
    const atOnce = hall.election([hall.kim, hall.lee]);
    for (const { measure } of atOnce.options) Reflect.deleteProperty(measure, 'from');
    await hall.votes(await hall.voting('members', atOnce), hall.members, 'c0,c1');
    await hall.passes({ days: 1 });
    expect(await hall.holders()).toEqual(['Kim', 'Lee']);
    await hall.firstDayComes();
    expect(await hall.holders()).toEqual(['Kim', 'Lee']);
  });
});

test('Elect a council suggests as many seats as the council has', async () => {
  const hall = await openBeforeElection();
  const page = await (await browserOf(hall.service, hall.mara.id)).open('/proposals/new?steps=council');
  expect(page.html).toContain('seats=5');
});

test('whoever asks the members to end a decision of the council learns that two supporters can admit it', async () => {
  const hall = await openBeforeElection();
  const { mara } = hall;
  const ends = await hall.carries('council');
  await hall.passes({ days: 7 });
  const proposal = await hall.makes(mara, 'POST /proposals', await hall.text('members', { kind: 'resolution', ends }));
  const hint = 'If two members support it, it is admitted without a steward.';
  expect(await hall.sees(mara, `/proposals/${proposal}/preview`)).toContain(hint);
  await hall.does(mara, `POST /proposals/${proposal}/submission`);
  expect(await hall.sees(mara, `/proposals/${proposal}`)).toContain(hint);
});
