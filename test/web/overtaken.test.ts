// Two people send the same form. The slower one reads that it is done, and by whom.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { declaredRejections } from '#kernel';
import { MOVED_ON } from '#web/pages/history/record/overtaken.ts';
import type { Somebody } from '../support/person.ts';
import { browserOf, type PageSeen } from '../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

const DONE = 'Somebody else has already dealt with this.';
type Fields = Readonly<Record<string, string>>;

let town: TownWithYard;

beforeAll(async () => {
  town = await openTownWithYard({ rules: { reading: { seconds: 0 }, token: { days: 365 } } });
});
afterAll(() => town.close());

const sends = async ({ id }: Somebody, path: string, fields: Fields = {}): Promise<PageSeen> =>
  (await browserOf(town.service, id)).send(path, fields);

async function submitted(): Promise<string> {
  const text = { title: 'A roof', prose: 'In May.', measure: { kind: 'resolution' } };
  const at = `/proposals/${await town.makes(town.mara, 'POST /proposals', text)}`;
  await town.does(town.mara, `POST ${at}/submission`);
  return at;
}

async function admitted(): Promise<string> {
  const at = await submitted();
  await town.does(town.iva, `POST ${at}/admission`);
  return at;
}

async function meeting(): Promise<string> {
  const times = { beginsAt: town.in({ minutes: 1 }), endsAt: town.in({ hours: 2 }) };
  const id = await town.makes(town.iva, 'POST /sessions', {
    title: 'Spring',
    place: 'Hall',
    items: [{ words: 'Soup' }],
    ...times,
  });
  await town.passes({ minutes: 1 });
  return `/sessions/${id}`;
}

async function incident(): Promise<string> {
  const site = await town.makes(town.kim, 'POST /places', { name: `Shed ${await town.head()}`, party: town.community });
  return `/incidents/${await town.makes(town.kim, 'POST /incidents', { site, kind: 'break-in' })}`;
}

async function offer(): Promise<string> {
  const lot = await town.ownLot(await town.material(), town.mara);
  const transfer = await town.makes(town.mara, `POST /lots/${lot}/offers`, { to: town.community, passes: 'custody' });
  return `/lots/${lot}/offers/${transfer}`;
}

const ADMIT = { 'textRevision:number': '1' };
const ADMIT_AND_OPEN = { ...ADMIT, 'opensVote:boolean': 'true' };

const FORMS: Readonly<Record<string, readonly [path: () => Promise<string>, fields?: Fields]>> = {
  'admits a proposal': [async () => `${await submitted()}/admission`, ADMIT],
  'admits a proposal and opens its vote': [async () => `${await submitted()}/admission`, ADMIT_AND_OPEN],
  'declines a proposal': [
    async () => `${await submitted()}/inadmissibility`,
    { 'hidden.textRevision:number': '1', reason: 'Not ours.' },
  ],
  'calls a vote': [async () => `${await admitted()}/freeze`, ADMIT],
  'hides a comment': [
    async () => {
      const at = `${await admitted()}/comments`;
      return `${at}/${await town.makes(town.mara, `POST ${at}`, { text: 'Fools.' })}/hiding`;
    },
    { reason: 'Rude.' },
  ],
  'admits an applicant': [async () => `/members/${(await town.applicant('Noa')).id}/admission`],
  'refuses an applicant': [
    async () => `/members/${(await town.applicant('Pia')).id}/refusal`,
    { reasons: 'Lives abroad.' },
  ],
  'cancels an invitation': [
    async () => `/invitations/${(await town.zara.posts('/invitations', {})).body.invitation}/revocation`,
  ],
  'opens a meeting': [async () => `${await meeting()}/opening`],
  'calls off a meeting': [async () => `${await meeting()}/cancellation`, { reason: 'Snow.' }],
  'closes an incident': [async () => `${await incident()}/closure`, { cause: 'A fox.' }],
  'lifts a hold': [
    async () => {
      const at = await incident();
      await sends(town.kim, `${at}/hold`, { hours: '2' });
      const { html } = await (await browserOf(town.service, town.zara.id)).open(at);
      return /\/holds\/[^/]+\/lift/.exec(html)?.[0] ?? '';
    },
  ],
  'closes a meeting': [
    async () => {
      const at = await meeting();
      await town.does(town.iva, `POST ${at}/opening`);
      return `${at}/close`;
    },
  ],
  'cancels a gathering': [
    async () => {
      const plan = { title: 'Fair', where: 'Hall', startsAt: town.in({ days: 1 }), endsAt: town.in({ days: 2 }) };
      return `/gatherings/${await town.makes(town.mara, 'POST /gatherings', plan)}/cancellation`;
    },
    { reason: 'Rain.' },
  ],
};

test.each(Object.entries(FORMS))('the second steward who %s reads what the first did', async (_, [pathOf, fields]) => {
  const path = await pathOf();
  const first = await sends(town.zara, path, fields);
  expect(first.location ?? first.text).toMatch(/^\//);
  const { status, text } = await sends(town.oren, path, fields);
  expect([status, text]).toEqual([409, expect.stringMatching(/already dealt with this\. [^.]*(\. Entered by )?Zara/)]);
});

test('the keeper who declines an offer reads that another has accepted it', async () => {
  const path = await offer();
  await sends(town.kim, `${path}/acceptance`);
  expect((await sends(town.lee, `${path}/refusal`)).text).toMatch(
    /already dealt with this\. Rivermouth accepted [^.]*\. Ownership did not change\. Entered by Kim/,
  );
});

test('the second keeper who puts a place on hold reads that it is on hold', async () => {
  const path = `${await incident()}/hold`;
  await sends(town.kim, path, { hours: '2' });
  expect((await sends(town.lee, path, { hours: '3' })).text).toContain(`${DONE} Kim put`);
});

test('of two stewards who press “Admit and open the vote” at the same moment, neither reads that it did not open', async () => {
  const at = await submitted();
  const browsers = [await browserOf(town.service, town.zara.id), await browserOf(town.service, town.oren.id)];
  const pages = await Promise.all(browsers.map((one) => one.send(`${at}/admission`, ADMIT_AND_OPEN)));
  expect(pages.map(({ location, text }) => location === at || text.includes(DONE))).toEqual([true, true]);
  expect(pages.map(({ text }) => text).join()).not.toContain('did not open');
  await town.passes({});
  expect(await town.reads(town.mara, at)).toMatchObject({ state: 'voting' });
});

test('a proposal that was only admitted is left for the slower steward to put to the vote', async () => {
  const at = await admitted();
  const { text, html } = await sends(town.oren, `${at}/admission`, ADMIT_AND_OPEN);
  expect(text).toContain(`${DONE} “A roof” was admitted for discussion. Entered by Iva.`);
  expect(html).toContain(`action="${at}/freeze"`);
});

test('nobody is named for one’s own act, an old one, or one that the reader may not see', async () => {
  const at = await admitted();
  const path = await offer();
  await sends(town.kim, `${path}/acceptance`);
  const refusals = [await sends(town.iva, `${at}/admission`, ADMIT), await sends(town.rana, `${path}/acceptance`)];
  await town.passes({ hours: 2 });
  refusals.push(await sends(town.oren, `${at}/admission`, ADMIT));
  for (const { status, text } of refusals) expect([status >= 400, text.includes(DONE)]).toEqual([true, false]);
});

test('an act on another meeting is not given as the reason', async () => {
  const at = await meeting();
  await town.does(town.iva, `POST ${at}/opening`);
  await meeting();
  const { status, text } = await sends(town.oren, `${at}/opening`);
  expect([status, text.includes(DONE)]).toEqual([409, false]);
  await town.does(town.iva, `POST ${at}/close`);
});

test('the API’s refusal keeps its name and status, and does not tell the stream', async () => {
  const { status, body } = await town.tries(town.oren, `POST ${await admitted()}/admission`);
  expect([status, body['name']]).toEqual([409, 'WrongPhase']);
  expect(JSON.stringify(body)).not.toContain('stream');
});

test('every refusal that is listed exists', () => {
  expect([...MOVED_ON].filter((name) => !declaredRejections().has(name))).toEqual([]);
});
