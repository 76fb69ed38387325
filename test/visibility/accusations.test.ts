// A proposal that would expel or recall somebody is for members, and for that person.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { openHall, RESOLUTION, type Hall } from '../governance/council/hall.ts';
import { Browser } from '../support/plain-browser.ts';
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
  const meeting = ['', '/minutes'].map((part) => `/sessions/${session}${part}`);
  const files = [`/case-files/vote/${proposal}`, `/case-files/meeting/${session}`];
  const lists = ['/', '/proposals', '/proposals.csv', '/record?limit=100', '/search?q=took', '/events?limit=1000'];
  const leaks = [];
  for (const path of [...own, ...meeting, ...files, ...lists]) {
    const headers = [{}, { authorization: `Bearer ${h.rana.token}` }];
    const data = await Promise.all(headers.map(async (one) => (await fetch(h.url + path, { headers: one })).text()));
    if ([(await new Browser(h.url).open(path)).html, ...data].some((body) => body.includes('Quince'))) leaks.push(path);
  }
  return leaks;
}

test.each(['recall-role', 'expel-member'])(
  'no outsider reads a proposal to %s, before or after its vote',
  async (kind) => {
    const proposal = await accuse({ kind, person: h.paz.id, ...(kind === 'recall-role' && { role: 'steward' }) });
    const called = { title: 'Meeting', place: 'Hall', beginsAt: h.in({ days: 8 }), proposals: [proposal] };
    const session = await h.makes(h.zara, 'POST /sessions', called);
    expect(await findLeaks(proposal, session)).toEqual([]);
    await h.passes({ days: 8 });
    await h.does(h.zara, `POST /sessions/${session}/opening`);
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
