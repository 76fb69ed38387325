// What happens to a record, and to its proposal, after the council has met.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { smtpServer } from '../../support/smtp-server.ts';
import { openHall, RESOLUTION, type Hall } from './hall.ts';

let h: Hall;
let server: Awaited<ReturnType<typeof smtpServer>>;

async function letters() {
  await h.passes({ seconds: 1 });
  return server.taken.map(({ message }) => message.replaceAll(/=\r?\n/g, ''));
}

/** Zara records a vote of yesterday's meeting. */
async function recorded(title: string, marks = 'yes yes yes no no') {
  const text = { ...(await h.text('council', RESOLUTION)), title };
  const proposal = await h.makes(h.mara, 'POST /proposals', text);
  const at = `/proposals/${proposal}`;
  await h.does(h.mara, `POST ${at}/submission`);
  await h.does(h.zara, `POST ${at}/admission`);
  const record = await h.makes(h.zara, `POST ${at}/council-vote`, h.marked(await h.metOnPaper(), marks));
  return { at, record, text };
}
type Recorded = Awaited<ReturnType<typeof recorded>>;

const countLetters = async (subject: string) =>
  (await letters()).filter((one) => one.includes(`Subject: ${subject}`)).length;

describe('whoever recorded a vote', () => {
  beforeAll(async () => {
    server = await smtpServer();
    h = await openHall({}, ['--mail', `smtp://127.0.0.1:${server.port}?from=town@quay.example`]);
    await h.does(h.zara, 'PUT /my-page/contact', { address: 'zara@quay.example' });
    const [, code] = /: ([0-9a-f]{12})$/m.exec((await letters()).at(-1) ?? '') ?? [];
    await h.does(h.zara, 'POST /my-page/contact/confirmation', { code });
  });
  afterAll(async () => {
    await h.close();
    await server.close();
  });

  test('is told of each councillor who disowns it', async () => {
    const { at, record } = await recorded('Dogs');
    await h.does(h.paz, `POST ${at}/council-vote/disowning`, { record });
    expect(await countLetters('Your record was disowned: Dogs')).toBe(1);
    expect(await h.sees(h.zara, '/')).toContain('“Dogs” was disowned by a councillor');
    await h.does(h.iva, `POST ${at}/council-vote/disowning`, { record });
    expect(await countLetters('Your record was disowned: Dogs')).toBe(2);
    expect(await h.sees(h.zara, '/')).toContain('“Dogs” was disowned, and does not count');
  });

  test('hears of no lapse if it is counted, or if she takes it back', async () => {
    const [counted, withdrawn] = [await recorded('Cats'), await recorded('Mice')];
    await h.passes({ days: 2 });
    for (const one of [h.oren, h.iva])
      await h.does(one, `POST ${counted.at}/council-vote/confirmation`, { record: counted.record });
    await h.does(h.zara, `POST ${withdrawn.at}/council-vote/withdrawal`, { record: withdrawn.record });
    await h.passes({ days: 4 });
    expect(await countLetters('Your record has lapsed')).toBe(0);
    expect(await h.sees(h.zara, '/')).not.toContain('has lapsed');
  });

  test.each<[string, (vote: Recorded) => Promise<unknown>]>([
    ['its text is revised', ({ at, text }) => h.does(h.mara, `POST ${at}/revisions`, { ...text, prose: 'Other.' })],
    ['a vote by ballot is called', ({ at }) => h.does(h.oren, `POST ${at}/freeze`)],
    ['the proposal is withdrawn', ({ at }) => h.does(h.mara, `POST ${at}/withdrawal`)],
    ['30 days pass', () => h.passes({ days: 30 })],
    ['a councillor whose Yes it needs leaves', () => h.does(h.paz, 'POST /membership/resignation')],
  ])('is told once that it has lapsed when %s', async (title, lapses) => {
    const vote = await recorded(title, 'yes absent absent yes yes');
    await h.passes({ days: 2 });
    expect(await countLetters(`Your record has lapsed: ${title}`)).toBe(0);
    await lapses(vote);
    expect(await h.sees(h.zara, '/')).toContain(`“${title}” has lapsed, and does not count`);
    expect(await h.sees(h.oren, '/')).not.toContain('has lapsed');
    for (const _ of [1, 2]) {
      await h.passes({ days: 1 });
      expect(await countLetters(`Your record has lapsed: ${title}`)).toBe(1);
    }
  });
});

test('the recording form and the vouching page show how a proposal was revised after the meeting began', async () => {
  h = await openHall();
  try {
    const proposal = await h.admitted('council');
    const at = `/proposals/${proposal}`;
    const revises = async (prose: string) =>
      h.does(h.mara, `POST ${at}/revisions`, { ...(await h.text('council', RESOLUTION)), prose });
    await revises('The fee is twenty.');
    await h.passes({ days: 2 });
    const session = await h.metOnPaper();
    const form = `/sessions/${session}/council-votes?proposal=${proposal}`;
    expect(await h.sees(h.zara, form)).not.toContain('was revised');
    await revises('The fee is ninety.');
    const changes = /was revised after the meeting began.*Revised: .*\d\d:\d\d.*The fee is.*twenty.*ninety/s;
    expect(await h.sees(h.zara, form)).toMatch(changes);
    await h.does(h.zara, `POST ${at}/council-vote`, { ...h.marked(session, 'yes yes yes no no'), textRevision: 3 });
    expect(await h.sees(h.oren, `/sessions/${session}/council-votes/confirmation`)).toMatch(changes);
  } finally {
    await h.close();
  }
});
