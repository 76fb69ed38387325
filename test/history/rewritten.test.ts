// Past acts keep the title and the text that a proposal or a protocol had at the time.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { checkBundle, filesInZip, type CheckedBundle } from '#chronicle/documentaries/bundle';
import { summariseBundle } from '#web/pages/chronicle/documentaries/proven.ts';
import { parsePublicKey } from '#history/proofs';
import { catalogue } from '#registry.ts';
import { keyShownTo } from '../support/case-file.ts';
import type { Somebody } from '../support/person.ts';
import { Browser, browserOf } from '../support/plain-browser.ts';
import { charterNow } from '../support/requests.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

let town: TownWithYard;

beforeAll(async () => {
  town = await openTownWithYard({ rules: { contest: { ordinary: { days: 2 } }, token: { days: 365 } } });
});
afterAll(() => town.close());

async function textFor(who: Somebody | undefined, path: string): Promise<string> {
  const browser = who ? await browserOf(town.service, who.id) : new Browser(town.url);
  const { status, text } = await browser.open(path);
  expect(status).toBe(200);
  return text;
}

const adopt = (protocol: string, material: string, id = 'stays') => ({
  kind: 'adopt-protocol',
  protocol,
  clauses: [{ kind: 'untouchable', id, materials: [material], parties: 'all-external' }],
});

const wording = async (title: string, measure: object) => ({
  title,
  prose: `Why: ${title}.`,
  measure,
  writtenAgainst: await charterNow(town.url),
});

/** Oren submits a proposal, and Zara admits it. */
async function admitted(text: object): Promise<string> {
  const id = await town.makes(town.oren, 'POST /proposals', text);
  await town.does(town.oren, `POST /proposals/${id}/submission`);
  await town.does(town.zara, `POST /proposals/${id}/admission`);
  return id;
}

/** The founders vote on each proposal, until the results are certified. */
async function holdVotes(choice: string, ...ids: readonly string[]): Promise<void> {
  for (const id of ids)
    await town.does(town.zara, `POST /proposals/${id}/freeze`, {
      textRevision: (await town.reads(town.zara, `/proposals/${id}`))['textRevision'],
    });
  await town.passes({ days: 3 });
  for (const id of ids)
    for (const voter of town.founders) await town.does(voter, `PUT /proposals/${id}/ballot`, { choice });
  await town.passes({ days: 7 });
}

async function enacts(title: string, measure: object): Promise<string> {
  const id = await admitted(await wording(title, measure));
  await holdVotes('yes', id);
  await town.passes({ days: 3 });
  await town.passes({ days: 3 });
  expect(await town.reads(town.zara, `/proposals/${id}`)).toMatchObject({ state: 'enacted' });
  return id;
}

describe('a proposal that passed, was disputed, and was then rewritten', () => {
  let id: string;
  let dispute: string;
  /** The log position at which it had its new text, and no second vote yet. */
  let rewritten: number;
  let wall: string;
  let outcome: string;

  beforeAll(async () => {
    const { zara, oren, iva, mara, does } = town;
    const wool = await town.material('Wool');
    const tin = await town.material('Tin');
    const lead = await town.material('Lead');
    const rival = await admitted(await wording('Wool stays', adopt('stock', wool)));
    id = await admitted(await wording('Tin stays', adopt('stock', tin)));
    await holdVotes('yes', rival, id);
    const complaint = { irregularity: 'miscount', affected: 3, remedy: 'recount', reasons: 'It went too fast.' };
    dispute = `/proposals/${id}/disputes/${await town.makes(mara, `POST /proposals/${id}/disputes`, complaint)}`;
    const { lot } = await town.reads<{ lot: { arbiters: string[] } }>(mara, dispute);
    for (const judge of [zara, iva, town.kim, town.lee].filter((one) => lot.arbiters.includes(one.id)))
      await town.tries(judge, `POST ${dispute}/opinions`, { finding: 'rejected', reasons: 'The count is right.' });
    await town.passes({ days: 2, hours: 1 });
    expect(await town.reads(zara, `/proposals/${id}`)).toMatchObject({ state: 'needs-rebase' });
    await does(oren, `POST /proposals/${id}/rebase`, await wording('Lead stays', adopt('stock', lead)));
    rewritten = await town.head();
    [wall, outcome] = [await textFor(town.kim, '/?wall'), await textFor(mara, '/?waits=all')];
    await holdVotes('no', id);
  });

  test('has each vote listed under the title that was voted on', async () => {
    const list = '/proposals?from=2000-01-01';
    expect(await textFor(undefined, list)).toMatch(/Lead stays [^%]*It failed.* Tin stays [^%]*It passed/);
    const { rows } = await town.reads<{ rows: { key: string }[] }>(town.anybody, list);
    expect(rows.filter(({ key }) => key === id)).toMatchObject([
      { title: 'Lead stays', decidedVote: { round: 2, title: 'Lead stays' } },
      { title: 'Lead stays', decidedVote: { round: 1, title: 'Tin stays' } },
    ]);
  });

  test('is not among the wall’s latest decisions under its new title', () => {
    expect(wall).toContain('Wool stays');
    expect(wall).not.toContain('Lead stays');
  });

  test('is named in the record by the title that it had at each entry', async () => {
    const text = await textFor(town.mara, `/record?about=${id}&limit=100`);
    expect(text).toMatch(/“Lead stays” was rejected.* 3 ballots were cast on “Lead stays”.* rewrote “Lead stays”/);
    const before = await textFor(town.mara, `/record?about=${id}&before=${rewritten}`);
    expect(before).toMatch(/“Tin stays” passed.* 3 ballots were cast on “Tin stays”/);
    expect(before).not.toContain('“Lead stays” passed');
  });

  test('has both titles in the record of what one voter did', async () => {
    expect(await textFor(town.mara, `/record?by=${town.iva.id}&about=${id}`)).toMatch(
      /voted no on “Lead stays”.* voted yes on “Tin stays”/,
    );
  });

  test('is named in a voter’s own acts by the title that she voted on', async () => {
    expect(await textFor(town.iva, '/my-page/acts')).toMatch(/Voted ?: Lead stays.* Voted ?: Tin stays/);
  });

  test('leaves the ruling with the title that was disputed', async () => {
    for (const text of [await textFor(town.mara, dispute), await textFor(town.mara, '/cases'), outcome])
      expect(text).toMatch(/vote on “Tin stays”/i);
    expect(await textFor(town.mara, '/search?q=stays')).toContain('Vote on “Tin stays');
    expect(await textFor(town.mara, dispute)).not.toContain('Lead stays');
  });

  test('has a case file about the text that was voted on, until the new one is', async () => {
    const text = await textFor(town.mara, `/case-files/vote/${id}?asOf=${rewritten}`);
    expect(text).toMatch(/The vote on “Tin stays”.* The proposal Why: Tin stays\. What it would do [^.]*tin/i);
    expect(text).not.toContain('Why: Lead stays');
  });

  test('has both texts in its case file after the second vote', async () => {
    expect(await textFor(town.mara, `/case-files/vote/${id}`)).toMatch(
      /The vote on “Lead stays”.* Why: Lead stays\..* was on an earlier text: “Tin stays” Why: Tin stays\. [^.]*tin/i,
    );
  });

  const scratch = temporaryDirectory();

  test('has each result under its own title when an annual report is verified', async () => {
    const day = (ago: number) => town.ago(ago * 86_400_000).slice(0, 10);
    const report = await town.makes(town.zara, 'POST /documentaries', { title: 'Year', from: day(60), to: day(-1) });
    const zip = join(scratch.path, 'year.zip');
    writeFileSync(zip, await (await fetch(`${town.url}/documentaries/${report}/zip`)).bytes());
    const key = parsePublicKey(await keyShownTo(new Browser(town.url)));
    const checked = (await checkBundle(await filesInZip(zip), key, catalogue)) as CheckedBundle;
    expect(summariseBundle(checked).lists[0]?.[1].join('\n')).toMatch(/“Tin stays”: 3 yes.*“Lead stays”: 0 yes/s);
  });
});

test('a title from before admission is shown to members, but not to its author once she has left', async () => {
  const { zara, does } = town;
  const nia = await town.member('Nia');
  const id = await town.makes(nia, 'POST /proposals', await wording('A rude title', { kind: 'resolution' }));
  await does(nia, `POST /proposals/${id}/revisions`, await wording('A polite title', { kind: 'resolution' }));
  await does(nia, `POST /proposals/${id}/submission`);
  await does(zara, `POST /proposals/${id}/admission`, { textRevision: 2 });
  await does(nia, 'POST /membership/resignation', {});
  expect(await textFor(zara, `/record?about=${id}`)).toContain('wrote “A rude title”');
  for (const text of [await textFor(undefined, `/record?about=${id}`), await textFor(nia, '/my-page/acts')]) {
    expect(text).toContain('A polite title');
    expect(text).not.toContain('rude');
  }
});

describe('a protocol that was repealed, and whose code now has another title', () => {
  let lot: string;
  let repeal: string;

  beforeAll(async () => {
    const { rana, kim, meridian, tries } = town;
    const copper = await town.material('Copper');
    lot = await town.lot(copper, 5);
    const request = { party: meridian, lot, purpose: 'Wire' };
    await town.does(rana, 'POST /requests', request);
    await enacts('Copper stays', adopt('metal', copper));
    await tries(rana, 'POST /requests', request);
    await tries(kim, `POST /lots/${lot}/offers`, { to: meridian, passes: 'custody' });
    repeal = await enacts('Let it go', { kind: 'repeal-protocol', protocol: 'metal' });
    await enacts('Zinc stays', adopt('metal', await town.material('Zinc')));
  });

  test.each([
    ['the siphon attempts', 'mara', '/refused-requests'],
    ['the blocked offers', 'mara', '/denied-offers'],
    ['the handovers', 'kim', '/transfers'],
    ['an outsider’s first page', 'rana', '/'],
    ['an outsider’s requests', 'rana', '/requests'],
  ] as const)('keeps its old title in %s', async (_, who, path) => {
    const text = await textFor(town[who], path);
    expect(text).toContain('Copper stays');
    expect(text).not.toContain('Zinc stays');
  });

  test('keeps its old title in the vote that repealed it, and in that vote’s case file', async () => {
    for (const path of [`/proposals/${repeal}`, `/case-files/vote/${repeal}`]) {
      const text = await textFor(town.mara, path);
      expect(text).toContain('Copper stays');
      expect(text).not.toContain('Zinc stays');
    }
  });
});

test('a filed report stays under the title of the protocol that asked for it', async () => {
  const { kim, loom } = town;
  const yarn = await town.material('Yarn');
  const duty = { kind: 'reporting', id: 'stock', materials: [yarn], report: 'What is left.', every: { days: 7 } };
  await enacts('Count the yarn', { kind: 'adopt-protocol', protocol: 'yarn', clauses: [duty] });
  await town.lot(yarn, 5, { custodian: loom });
  await town.passes({});
  await town.does(kim, 'POST /reports', { party: loom, protocol: 'yarn', clause: 'stock', statement: 'All of it.' });
  await enacts('Yarn stays', adopt('yarn', yarn));
  expect(await textFor(kim, '/reports')).toMatch(/Loom ?: Count the yarn/);
});

test('the case file of an election names the holders whom it replaced, and not its winner', async () => {
  const options = [town.mara, town.iva].map(({ id: person }, n) => ({
    option: `c${n}`,
    title: `Candidate ${n}`,
    prose: 'One of us.',
    measure: { kind: 'grant-role', person, role: 'keeper' },
  }));
  const measure = { kind: 'choose-one', method: 'approval', replacesHolders: true, options };
  const id = await admitted(await wording('A new keeper', measure));
  await holdVotes('c0', id);
  const holdersInFile = async () =>
    /The present holders \((.*?)\)/.exec(await textFor(town.mara, `/case-files/vote/${id}`))?.[1];
  const replaced = await holdersInFile();
  expect(replaced).toContain(' and ');
  await town.passes({ days: 3 });
  expect(await town.reads(town.zara, `/proposals/${id}`)).toMatchObject({ state: 'enacted' });
  expect(await holdersInFile()).toBe(replaced);
});
