// A record is told as decided, and its task is somebody's, only once it has carried.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { documentaryStream } from '#chronicle/documentaries/documentary.events.ts';
import { minutesStream } from '#governance/sessions/minutes/minutes.events.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { differingViews } from '../../support/rebuilt.ts';
import { append } from '../../support/log-of.ts';
import { openHall, RESOLUTION, type Hall } from './hall.ts';

let h: Hall;
beforeAll(async () => void (h = await openHall()));
afterAll(() => h.close());

/** Zara records a proposal as three to two, at a meeting of its own. */
async function records(title: string, prose = title, proposer = h.zara) {
  const session = await h.metOnPaper();
  const proposal = await h.makes(proposer, 'POST /proposals', {
    ...(await h.text('council', RESOLUTION)),
    title,
    prose,
  });
  await h.does(proposer, `POST /proposals/${proposal}/submission`);
  const at = `/proposals/${proposal}/council-vote`;
  const record = await h.makes(h.zara, `POST ${at}`, h.marked(session, 'yes yes yes no no'));
  return {
    session,
    proposal,
    async confirm() {
      for (const one of [h.oren, h.iva]) await h.does(one, `POST ${at}/confirmation`, { record });
    },
    disown: () => h.does(h.iva, `POST ${at}/disowning`, { record }),
    givesTask: (text: string, more: object = { decision: proposal }) =>
      h.makes(h.zara, `POST /sessions/${session}/agreements`, { text, who: h.kim.id, ...more }),
    standing: async () => (await h.reads<{ standing: string }>(h.zara, at)).standing,
    minutes: () => h.sees(h.rui, `/sessions/${session}/minutes`),
  };
}

const taskOf = (agreement: string) => h.reads(h.zara, `/agreements/${agreement}`);

/** Appends what an earlier version would have. */
const stores = (session: string, type: string, data: object) =>
  append(h.service.service.stores.log, minutesStream(session), { type, data: { session, by: h.zara.id, ...data } });

test('minutes give a resolution’s title as what was decided, and then its text', async () => {
  const vote = await records('Buy a scale', 'Up to 200 euros.');
  await vote.confirm();
  expect(await vote.minutes()).toContain('Decided: Buy a scale Up to 200 euros.');
  expect(await vote.standing()).toBe('carried');
});

test('a disowned Yes is printed apart, and whoever confirms another vote was present', async () => {
  const vote = await records('Paint the gate');
  const other = await h.makes(h.zara, 'POST /proposals', { ...(await h.text('council', RESOLUTION)), title: 'Oil it' });
  await h.does(h.zara, `POST /proposals/${other}/submission`);
  const at = `/proposals/${other}/council-vote`;
  const record = await h.makes(h.zara, `POST ${at}`, h.marked(vote.session, 'yes yes yes no no'));
  await vote.disown();
  expect(await vote.minutes()).toMatch(/present: Noor, Oren.*Yes: Oren, Zara\..*Yes \(disowned\): Iva\./);
  await h.does(h.iva, `POST ${at}/confirmation`, { record });
  expect(await vote.minutes()).toContain('present: Iva, Noor, Oren');
});

describe('a task', () => {
  test('stays its own when the record is corrected to name somebody for the decision itself', async () => {
    const vote = await records('Sell the van');
    const task = await vote.givesTask('Clean it first');
    const marks = h.councillors.map(({ id }, n) => [`votes.${id}`, n < 3 ? 'yes' : 'no']);
    const typed = { question: `${vote.proposal}/1`, who: h.lee.id, ...Object.fromEntries(marks) };
    await (await browserOf(h.service, h.zara.id)).send(`/sessions/${vote.session}/council-votes`, typed);
    const at = `/proposals/${vote.proposal}/council-vote`;
    const { record } = await h.reads(h.zara, at);
    for (const one of [h.oren, h.iva]) await h.does(one, `POST ${at}/confirmation`, { record });
    expect(await taskOf(task)).toMatchObject({ who: h.kim.id });
    expect(await vote.minutes()).toMatch(/Decided: Sell the van.{0,30}Lee/);
  });

  test('belongs to its decision by id, whatever its words are or become', async () => {
    const vote = await records('Sell the truck');
    const task = await vote.givesTask('Find a buyer');
    await h.does(h.zara, `PUT /sessions/${vote.session}/agreements/${task}`, {
      text: 'Ring the dealer',
      who: h.lee.id,
    });
    expect(await taskOf(task)).toMatchObject({ decision: vote.proposal, vote: 'unconfirmed', who: null });
    expect(await vote.minutes()).toMatch(/^(?!.*(responsible|We agreed)).*Not confirmed yet: Ring the dealer/s);
    await vote.confirm();
    expect(await taskOf(task)).toMatchObject({ vote: 'carried', who: h.lee.id });
    expect(await vote.minutes()).toMatch(/Decided: Sell the truck Task: Ring the dealer responsible: Lee/);
  });

  test('is not made of an agreement that only has the same words', async () => {
    const vote = await records('Sweep the yard');
    expect(await taskOf(await vote.givesTask('Sweep the yard', {}))).toMatchObject({ decision: null, state: 'to-do' });
  });

  test('that is given later is offered the vote under its item', async () => {
    const { session, proposal } = await records('Paint the gate');
    const zara = await browserOf(h.service, h.zara.id);
    const path = `/sessions/${session}/agreements`;
    expect((await zara.open(path)).html).toMatch(new RegExp(`name="decision" value="${proposal}" checked`));
    await zara.send(path, { text: 'Buy the paint', decision: proposal });
    expect(await h.sees(h.rui, '/agreements')).toContain('Buy the paint Recorded, but not confirmed');
  });

  test('is refused for a vote that its meeting has not recorded', async () => {
    const [{ proposal: decision }, session] = [await records('Oil the hinges'), await h.metOnPaper()];
    await h.refuses('NoSuchRecordedVote', h.zara, `POST /sessions/${session}/agreements`, { text: 'Oil', decision });
  });

  test('of a record that fell is not revived by a later ballot', async () => {
    const vote = await records('Sell the cart');
    const task = await vote.givesTask('Sell the cart');
    await vote.disown();
    await h.does(h.oren, `POST /proposals/${vote.proposal}/admission`);
    await h.votes(await h.opens(vote.proposal), h.councillors);
    await h.passes({ days: 1 });
    await h.passes({ days: 3 });
    expect(await h.shown(vote.proposal)).toMatchObject({ state: 'enacted' });
    expect(await taskOf(task)).toMatchObject({ state: 'not-in-force', vote: 'disowned', who: null });
  });

  test('from before 3.0 is known by its words, even after they were corrected', async () => {
    const [vote, agreement] = [await records('Sell the boat'), crypto.randomUUID()];
    await stores(vote.session, 'AgreementRecorded', { agreement, text: 'Sell the boat', who: h.kim.id });
    await stores(vote.session, 'AgreementCorrected', { agreement, text: 'Sell our boat', who: h.kim.id });
    expect(await vote.minutes()).not.toMatch(/responsible|We agreed/);
    expect(await taskOf(agreement)).toMatchObject({ decision: vote.proposal, vote: 'unconfirmed' });
  });
});

describe('once a record has fallen', () => {
  test('nobody is asked to support or admit what was typed for it', async () => {
    const vote = await records('Sell the crane');
    await vote.disown();
    for (const reader of [h.rui, h.noor])
      for (const path of ['/', '/proposals']) expect(await h.sees(reader, path)).not.toContain('Sell the crane');
    expect(JSON.stringify(await h.reads(h.noor, '/my-page'))).not.toContain('Sell the crane');
    const page = await h.sees(h.noor, `/proposals/${vote.proposal}`);
    expect(page).toContain('Recorded, but does not count');
    expect(page).not.toMatch(/Admit|Support it/);
  });

  test('a member’s own proposal waits for admission again', async () => {
    const vote = await records('Plant a hedge', 'By the gate.', h.mara);
    expect(await h.sees(h.noor, '/')).not.toContain('Plant a hedge');
    await vote.disown();
    expect(await h.sees(h.noor, '/')).toContain('Plant a hedge');
  });
});

test('minutes that 2.0 approved keep their words', async () => {
  const vote = await records('Buy a van', 'Up to 900 euros.');
  await stores(vote.session, 'AgreementRecorded', { agreement: crypto.randomUUID(), text: 'Buy a van', who: h.kim.id });
  await vote.disown();
  const approvedIn = await h.makes(h.zara, 'POST /sessions', { council: true, title: 'Council', place: 'Kitchen' });
  await h.does(h.zara, `POST /sessions/${approvedIn}/opening`);
  await stores(vote.session, 'MinutesApproved', { approvedIn, edition: 5 });
  expect(await vote.minutes()).toContain('Buy a van Put to the vote: Up to 900 euros. responsible: Kim');
});

test('a proposal to expel somebody says that he is expelled only once he is', async () => {
  const measure = { kind: 'expel-member', person: h.lee.id };
  const text = { ...(await h.text('members', measure)), title: 'A member is expelled' };
  const proposal = await h.makes(h.mara, 'POST /proposals', text);
  await h.does(h.mara, `POST /proposals/${proposal}/submission`);
  await h.does(h.zara, `POST /proposals/${proposal}/admission`);
  await h.opens(proposal);
  expect(await h.shown(proposal)).toMatchObject({ title: 'Lee – proposed expulsion' });
  await h.votes(
    proposal,
    h.members.filter((one) => one !== h.lee),
  );
  await h.passes({ days: 1 });
  await h.passes({ days: 3 });
  expect(await h.shown(proposal)).toMatchObject({ state: 'enacted', title: 'Lee is expelled' });
  expect(await differingViews(h.service.data)).toEqual([]);
});

test('a report that 2.0 published keeps the title of a vote that failed, and a new one says that it was proposed', async () => {
  const text = await h.text('members', { kind: 'grant-role', person: h.rui.id, role: 'guardian' });
  const proposal = await h.makes(h.mara, 'POST /proposals', { ...text, title: 'A member becomes a guardian' });
  await h.does(h.mara, `POST /proposals/${proposal}/submission`);
  await h.does(h.zara, `POST /proposals/${proposal}/admission`);
  const from = h.in({ days: -1 }).slice(0, 10);
  await h.votes(await h.opens(proposal), h.councillors, 'no');
  await h.passes({ days: 10 });
  async function publish(since3: object) {
    const documentary = randomUUID();
    const period = { from, to: h.in({ days: -1 }).slice(0, 10) };
    const data = { documentary, title: 'Our year', stories: [], period, countsByDay: true, isGross: true, ...since3 };
    await append(h.service.service.stores.log, documentaryStream(documentary), { type: 'DocumentaryPublished', data });
    return h.sees(h.mara, `/documentaries/${documentary}/report`);
  }
  expect(await publish({})).toContain('becomes a guardian');
  expect(await publish({ saysProposed: true })).toMatch(/^(?!.*becomes a guardian).*proposed as a guardian/);
});
