// A proposal that would expel or recall somebody is for members, and for that person.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { openHall, RESOLUTION, type Hall } from '../governance/council/hall.ts';
import { Browser, browserOf } from '../support/plain-browser.ts';
import { call } from '../support/requests.ts';

let h: Hall;
beforeAll(async () => void (h = await openHall()));
afterAll(() => h.close());

async function accuse(measure: object) {
  const text = { ...(await h.text('members', measure)), title: 'Quince took it', prose: 'Quince was seen.' };
  const proposal = await h.makes(h.mara, 'POST /proposals', text);
  await h.does(h.mara, `POST /proposals/${proposal}/submission`);
  await h.does(h.zara, `POST /proposals/${proposal}/admission`);
  return proposal;
}

/** The places where a visitor, or an outside party, finds the accusation's word. */
async function findLeaks(proposal: string, session: string): Promise<string[]> {
  await h.passes({});
  const own = ['', '/comments', '/revisions', '/recount'].map((part) => `/proposals/${proposal}${part}`);
  const meeting = ['', '/agenda', '/minutes', '/screen'].map((part) => `/sessions/${session}${part}`);
  const files = [`/case-files/vote/${proposal}`, `/case-files/meeting/${session}`];
  const lists = ['/', '/proposals', '/proposals.csv', '/record?limit=100', '/search?q=took', '/events?limit=1000'];
  const agreed = ['/agreements', '/sessions.csv', '/proposals?show=decided'];
  const leaks = [];
  for (const path of [...own, ...meeting, ...files, ...lists, ...agreed]) {
    const headers = [{}, { authorization: `Bearer ${h.rana.token}` }];
    const data = await Promise.all(headers.map(async (one) => (await fetch(h.url + path, { headers: one })).text()));
    if ([(await new Browser(h.url).open(path)).html, ...data].some((body) => body.includes('Quince'))) leaks.push(path);
  }
  return leaks;
}

test.each(['recall-role', 'expel-member'])(
  'no outsider reads a proposal to %s, or the minutes on it, before or after its vote',
  async (kind) => {
    const proposal = await accuse({ kind, person: h.paz.id, ...(kind === 'recall-role' && { role: 'steward' }) });
    const called = { title: 'Meeting', place: 'Hall', beginsAt: h.in({ days: 8 }), proposals: [proposal] };
    const session = await h.makes(h.zara, 'POST /sessions', called);
    expect(await findLeaks(proposal, session)).toEqual([]);
    await h.passes({ days: 8 });
    await h.does(h.zara, `POST /sessions/${session}/opening`);
    await h.does(h.zara, `POST /sessions/${session}/notes`, { item: 1, note: 'Quince denies that he took it.' });
    const agreed = { item: 1, text: 'Quince brings back what he took.' };
    const agreement = await h.makes(h.zara, `POST /sessions/${session}/agreements`, agreed);
    await h.does(h.zara, `PUT /sessions/${session}/agreements/${agreement}`, { text: 'Quince pays for what he took.' });
    await h.refuses('NotFound', h.anybody, `GET /agreements/${agreement}?waitFor=${await h.head()}`);
    expect(await h.sees(h.rui, `/sessions/${session}/minutes`)).toMatch(/Quince denies.*Quince pays/);
    await h.votes(await h.opens(proposal), h.members);
    await h.does(h.zara, `POST /sessions/${session}/close`);
    for (const days of [1, 5]) await h.passes({ days });
    expect(await h.shown(proposal)).toMatchObject({ state: 'enacted', shown: 'involved' });
    expect(await findLeaks(proposal, session)).toEqual([]);
    for (const { token } of [h.rui, h.paz])
      expect((await call(h.url, 'GET', `/proposals/${proposal}`, { token })).body).toMatchObject({
        title: 'Quince took it',
      });
  },
);

test('nor when it is voted on in the room, nor in the chat message with the minutes', async () => {
  const hall = h;
  h = await openHall({ roomVotes: true });
  try {
    const proposal = await accuse({ kind: 'expel-member', person: h.lee.id });
    const called = { title: 'Meeting', place: 'Hall', beginsAt: h.in({ days: 8 }), proposals: [proposal] };
    const session = await h.makes(h.zara, 'POST /sessions', called);
    await h.passes({ days: 8 });
    await h.does(h.zara, `POST /sessions/${session}/opening`);
    for (const one of h.members) await h.does(one, `PUT /sessions/${session}/presence`);
    await h.does(h.oren, `POST /proposals/${proposal}/room-vote`, { session, textRevision: 1 });
    await h.passes({});
    expect(await h.sees(h.rui, `/sessions/${session}`)).toContain('Quince');
    expect(await findLeaks(proposal, session)).toEqual([]);
    await h.votes(proposal, h.members);
    await h.passes({ hours: 1 });
    await h.does(h.zara, `POST /sessions/${session}/close`);
    expect(await findLeaks(proposal, session)).toEqual([]);
    const { html, text } = await (await browserOf(h.service, h.rui.id)).open(`/sessions/${session}/minutes`);
    expect(text).toContain('Decided: Quince took it');
    expect(/data-text="([^"]*)"/s.exec(html)?.[1]).toMatch(/^(?!.*Quince).*not public/s);
  } finally {
    await h.close();
    h = hall;
  }
});

test('no revision makes it public once it is admitted', async () => {
  const choice = (measure: object) => ({
    kind: 'choose-one',
    method: 'approval',
    options: [measure, RESOLUTION].map((one, n) => ({
      option: `way-${n}`,
      title: `Way ${n}`,
      prose: 'So.',
      measure: one,
    })),
  });
  const proposal = await accuse(choice({ kind: 'expel-member', person: h.lee.id }));
  await h.does(h.mara, `POST /proposals/${proposal}/revisions`, await h.text('members', choice(RESOLUTION)));
  expect(await findLeaks(proposal, await h.metOnPaper())).toEqual([]);
});
