// A proposal's pages: admission, calling the vote, the roll, comments, and the resulting protocol.
import { generateKeyPairSync } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { USUAL_PRIVACY } from '#community';
import { sealBallot } from '#governance/voting/sealing.ts';
import { journey } from '../../../../support/journey.ts';
import type { Person } from '../../../../support/person.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

let town: TestTown;
let mara: Person;
let visitor: Browser;
let browsers: Record<'zara' | 'oren' | 'iva' | 'mara', Browser>;

const READ = { 'textRevision:number': '1' };

beforeAll(async () => {
  town = await openTown({ rules: { reading: { seconds: 0 }, voting: { days: 3 } } });
  mara = await town.member('Mara');
  visitor = new Browser(town.service.url);
  const of = ({ id }: Person) => browserOf(town.service, id);
  const { zara, oren, iva } = town;
  browsers = { zara: await of(zara), oren: await of(oren), iva: await of(iva), mara: await of(mara) };
});
afterAll(() => town.close());

/** Submits a proposal, and returns its path. */
async function submitted(by: Person, text: object = {}): Promise<string> {
  const { body } = await by.posts('/proposals', {
    title: 'Tea',
    prose: 'At four.',
    measure: { kind: 'resolution' },
    ...text,
  });
  await by.posts(`/proposals/${body.id}/submission`);
  return `/proposals/${body.id}`;
}

async function admitted(text: object = {}, by = town.oren): Promise<string> {
  const at = await submitted(by, text);
  await town.zara.posts(`${at}/admission`);
  return at;
}

async function voting(text: object = {}): Promise<string> {
  const at = await admitted(text);
  expect((await browsers.zara.send(`${at}/freeze`, READ)).location).toBe(at);
  await town.passes({ minutes: 1 });
  return at;
}

async function decided(at: string, choice: string): Promise<void> {
  for (const one of [town.zara, town.oren, town.iva]) await one.puts(`${at}/ballot`, { choice });
  await town.passes({ days: 3 });
}

describe('before the vote', () => {
  test('a steward who proposed something is told who can admit it', async () => {
    const { text } = await browsers.oren.open(await submitted(town.oren));
    expect(text).toContain('Stewards cannot admit their own proposals. Iva or Zara can admit it.');
  });

  test('a steward declines a proposal, and its page says why', async () => {
    const at = await submitted(mara);
    const form = `${at}/inadmissibility`;
    expect((await browsers.zara.open(at)).html).toContain(`href="${form}"`);
    await browsers.zara.send(form, { 'hidden.textRevision:number': '1', reason: 'Not ours to decide.' });
    expect((await browsers.mara.open(at)).text).toMatch(/Zara.* declined it: “Not ours to decide\.”/);
  });

  test('a supporter withdraws their support', async () => {
    const at = await submitted(town.oren);
    const form = `${at}/sponsorship/withdrawal`;
    await browsers.mara.send(`${at}/sponsorship`, READ);
    expect((await browsers.mara.open(at)).html).toContain(`href="${form}"`);
    await browsers.mara.send(form);
    expect((await browsers.mara.open(at)).text).not.toContain('Supported by');
  });

  test('the proposer is asked before the proposal is withdrawn', async () => {
    const at = await submitted(mara);
    expect((await browsers.mara.open(at)).html).toContain(`href="${at}/withdrawal"`);
    expect((await browsers.mara.open(`${at}/withdrawal`)).text).toContain('you cannot undo this');
    await browsers.mara.send(`${at}/withdrawal`);
    expect((await browsers.mara.open(at)).text).toContain('Tea Withdrawn');
  });

  test('a member takes over a proposal whose proposer has left', async () => {
    const noor = await town.member('Noor');
    const at = await admitted({}, noor);
    expect((await browsers.mara.open(at)).html).not.toContain('/takeover');
    await noor.posts('/membership/resignation');
    expect((await browsers.mara.open(at)).html).toContain(`href="${at}/takeover"`);
    await browsers.mara.send(`${at}/takeover`);
    expect((await browsers.mara.open(at)).text).toContain('Taken over by Mara');
  });
});

describe('calling the vote', () => {
  test('the steward sees the dates, and can choose a later last day', async () => {
    const at = await admitted();
    expect((await browsers.zara.open(at)).text).toContain('The vote opens at once and runs until Saturday 4 March');
    for (const lastDay of ['2147-03-02', '2147-02-31', 'soon']) {
      const refused = await browsers.zara.send(`${at}/freeze`, { ...READ, lastDay });
      expect([400, 422]).toContain(refused.status);
      expect(refused.html).toContain(`value="${lastDay}"`);
    }
    await browsers.iva.send(`${at}/freeze`, { ...READ, lastDay: '2147-03-10' });
    const { text } = await browsers.mara.open(at);
    expect(text).toContain('10 March, 23:59 The vote closes.');
    expect(text).toMatch(/Admitted by Zara.* · Vote called by Iva/);
    expect((await visitor.open(at)).text).toContain('Proposed · Admitted · Vote called');
  });

  test('a steward who admits a proposal and calls its vote is named once', async () => {
    const at = await admitted();
    await browsers.zara.send(`${at}/freeze`, READ);
    expect((await browsers.mara.open(at)).text).toContain('Proposed by Oren · Admitted and called by Zara');
    expect((await visitor.open(at)).text).toContain('Proposed · Admitted · Vote called');
  });

  test('a sealed vote names the trustees who are ticked', async () => {
    const at = await admitted({ privacy: 'sealed' });
    const keys: string[] = [];
    for (const trustee of [town.oren, town.iva, mara]) {
      const { x: key = '' } = generateKeyPairSync('x25519').publicKey.export({ format: 'jwk' });
      await trustee.posts(`${at}/trustee-keys`, { key });
      keys.push(key);
    }
    const { html } = await browsers.zara.open(at);
    for (const key of keys) expect(html).toContain(`name="trustees.${key}" checked`);
    const ticked = Object.fromEntries(keys.map((key) => [`trustees.${key}`, 'on']));
    await browsers.zara.send(`${at}/freeze`, { ...READ, 'sealed:boolean': 'true', ...ticked });
    expect((await mara.reads(at, await town.head())).body.sealing).toMatchObject({
      threshold: 2,
      trustees: keys.map((key) => ({ key })),
    });
  });

  test('with no trustee ticked, the service holds the key to a sealed vote', async () => {
    const at = await admitted({ privacy: 'sealed' });
    await browsers.zara.send(`${at}/freeze`, { ...READ, 'sealed:boolean': 'true' });
    expect((await mara.reads(at, await town.head())).body.sealing.threshold).toBe(1);
  });
});

test('a change of the text is on the timeline, and its supporters are told to support it again', async () => {
  const at = await submitted(mara);
  await browsers.oren.send(`${at}/sponsorship`, READ);
  expect((await browsers.oren.open(at)).text).toMatch(/^(?!.*its files).*Supported by Oren/);
  const { title, measure } = (await mara.reads(at, await town.head())).body;
  await mara.posts(`${at}/revisions`, { title, prose: 'On second thoughts.', measure });
  expect((await browsers.oren.open(at)).text).toMatch(
    /changed after Oren.* supported it\. That support must be given again\. .* Text or files changed by Mara/,
  );
});

describe('admitting a proposal and opening its vote in one tap', () => {
  const BOTH = { ...READ, 'opensVote:boolean': 'true' };
  const stateOf = async (at: string) => (await mara.reads(at, await town.head())).body.state;

  test.each(['open', 'secret', 'sealed'])(
    'leads to the %s ballot, and counts once on a double tap',
    async (privacy) => {
      const at = await submitted(mara, { privacy });
      const { html, text } = await browsers.zara.open(at);
      expect(text).toMatch(/Admit and open the vote The vote opens at once .* Admit it for discussion/);
      expect(text.includes('To have trustees, admit it for discussion.')).toBe(privacy === 'sealed');
      const tap = () => browsers.zara.send(`${at}/admission`, { ...fieldsOn(html, `${at}/admission`), ...BOTH });
      expect(await Promise.all([tap(), tap()])).toMatchObject([{ location: at }, { location: at }]);
      expect((await browsers.zara.open(at)).text).toContain('Cast my vote');
    },
  );

  test('cannot leave a trustee out, since keys are refused before admission', async () => {
    const { x: key } = generateKeyPairSync('x25519').publicKey.export({ format: 'jwk' });
    const at = await submitted(mara, { privacy: 'sealed' });
    expect((await town.iva.posts(`${at}/trustee-keys`, { key })).body.name).toBe('WrongPhase');
  });

  test('is offered only after a warning about a conflicting vote', async () => {
    const writtenAgainst = (await mara.reads('/community')).body.charterRevision;
    const lasting = (days: number) => ({
      measure: { kind: 'change-rules', rules: { voting: { days } } },
      writtenAgainst,
    });
    await voting({ title: 'Slow votes', ...lasting(9) });
    const { text } = await browsers.zara.open(await submitted(mara, lasting(2)));
    expect(text).toMatch(/conflicts with a vote under way Slow votes .* Admit and open the vote/);
  });

  test('is refused as a whole for one’s own proposal, or for a text that has changed', async () => {
    const at = await submitted(town.oren);
    const own = await browsers.oren.send(`${at}/admission`, BOTH);
    const changed = await browsers.zara.send(`${at}/admission`, { ...BOTH, 'textRevision:number': '2' });
    expect([own.status, changed.status, await stateOf(at)]).toEqual([403, 409, 'submitted']);
    expect(changed.text).not.toContain('is admitted, but');
  });

  test('is not offered for a measure that would expire before its vote, and reports it if only the admission worked', async () => {
    const measure = { kind: 'mandate-rally', purpose: 'Sandbags', place: 'The dyke', until: town.in({ days: 1 }) };
    const at = await submitted(mara, { measure });
    expect((await browsers.zara.open(at)).text).not.toContain('Admit and open the vote');
    const { text } = await browsers.zara.send(`${at}/admission`, BOTH);
    expect(text).toMatch(/The proposal is admitted, but its vote did not open\. .*end/);
    expect(await stateOf(at)).toBe('deliberation');
  });
});

test('after each ballot, the voter is led to their open vote that closes soonest, until none is left', async () => {
  await town.passes({ days: 10 });
  const late = await admitted({ title: 'Late' });
  await browsers.zara.send(`${late}/freeze`, { ...READ, lastDay: town.in({ days: 5 }).slice(0, 10) });
  const first = await voting({ title: 'First' });
  const soon = await admitted({ title: 'Soon', privacy: 'sealed' });
  await browsers.zara.send(`${soon}/freeze`, { ...READ, 'sealed:boolean': 'true' });
  const vote = async (at: string, choice = 'yes') =>
    browsers.mara.open((await browsers.mara.send(`${at}/ballot`, { choice })).location ?? '');
  const { text, html } = await vote(first);
  expect(text).toContain('Your vote counts You voted yes. Two more votes are waiting for you. Next vote: Soon');
  expect(html).toContain(`href="${soon}">Next vote`);
  const [, parameters = ''] = /data-sealing="([^"]+)"/.exec((await browsers.mara.open(soon)).html) ?? [];
  const { sealing, whose } = JSON.parse(parameters.replaceAll('&quot;', '"'));
  expect((await vote(soon, await sealBallot(sealing, whose, 'no'))).text).toContain(
    'One more vote is waiting for you. Next vote: Late',
  );
  expect((await vote(late)).text).not.toMatch(/Next vote|waiting for you/);
});

test('a visitor to an open vote is invited to sign in, and is then brought back', async () => {
  const at = await voting();
  expect((await visitor.open(at)).html).toContain(`href="/sign-in?to=${encodeURIComponent(at)}">Sign in to vote`);
});

describe('the roll and the ballots', () => {
  test('an open vote links to both lists, and a withdrawn ballot is no longer listed', async () => {
    const at = await voting();
    await browsers.mara.send(`${at}/ballot`, { choice: 'no' });
    const { html } = await browsers.mara.open(at);
    for (const to of ['roll', 'ballots']) expect(html).toContain(`href="${at}/${to}"`);
    expect((await browsers.iva.open(`${at}/roll`)).text).toMatch(/4 members are entitled to vote\..* Mara Voted Oren/);
    expect((await browsers.iva.open(`${at}/ballots`)).text).toContain('Mara No');
    await browsers.mara.send(`${at}/ballot/withdrawal`);
    expect((await browsers.iva.open(`${at}/ballots`)).text).toContain('There are no ballots.');
  });

  test('a secret ballot can be withdrawn', async () => {
    const at = await voting({ privacy: 'secret' });
    const offer = `action="${at}/ballot/withdrawal"`;
    await browsers.mara.send(`${at}/ballot`, { choice: 'no' });
    expect((await browsers.mara.open(at)).html).toContain(offer);
    expect((await browsers.mara.send(`${at}/ballot/withdrawal`)).location).toBe(at);
    expect((await browsers.mara.open(at)).html).not.toContain(offer);
  });

  test.each([
    ['ranked', 'cocoa>tea', 'Mara 1. cocoa 2. tea'],
    ['approval', 'cocoa,tea', 'Mara cocoa and tea'],
    ['approval', 'none', 'Mara None of them'],
  ])('the list shows the %s ballot %s in words', async (method, choice, told) => {
    const options = ['tea', 'cocoa'].map((option) => ({
      option,
      title: option,
      prose: option,
      measure: { kind: 'resolution' },
    }));
    const at = await voting({ measure: { kind: 'choose-one', method, options } });
    await mara.puts(`${at}/ballot`, { choice });
    expect((await browsers.iva.open(`${at}/ballots`)).text).toContain(told);
  });

  test('a secret vote shows only its roll, and visitors see neither list', async () => {
    const at = await voting({ privacy: 'secret' });
    expect((await browsers.iva.open(at)).html).not.toContain(`${at}/ballots`);
    expect((await browsers.iva.open(`${at}/ballots`)).location).toBe(`${at}/roll`);
    expect((await visitor.open(at)).html).not.toContain(`${at}/roll`);
    expect((await visitor.open(`${at}/roll`)).location).toMatch(/^\/sign-in/);
  });

  test('a long list is paged in name order, and can be searched', async () => {
    const at = await voting();
    const namesOn = async (query: string) =>
      [...(await browsers.iva.open(`${at}/roll?${query}`)).html.matchAll(/href="\/members\/[^"]+">(\w+)/g)].map(
        ([, name]) => name,
      );
    const all = await namesOn('');
    expect(all).toEqual(all.toSorted());
    const later = await namesOn(`after=${mara.id}`);
    expect(later).toContain('Zara');
    expect(later).toEqual(all.slice(all.indexOf('Mara') + 1));
    expect(await namesOn('search=ARA')).toEqual(['Mara', 'Zara']);
    expect((await browsers.iva.open(`${at}/roll?after=nobody`)).status).toBe(404);
  });
});

describe('a comment', () => {
  async function commented(): Promise<{ at: string; comment: string }> {
    const at = await admitted();
    const { body } = await mara.posts(`${at}/comments`, { text: 'Coffee is better.' });
    return { at, comment: `${at}/comments/${body.id}` };
  }

  test('is read on the page of its proposal', async () => {
    const { at } = await commented();
    expect((await visitor.open(`${at}/comments`)).location).toBe(`${at}#comments`);
  });

  test('is edited, and then withdrawn, by its author', async () => {
    const { at, comment } = await commented();
    expect((await browsers.mara.open(at)).html).toContain(`href="${comment}/edit"`);
    expect((await browsers.mara.open(`${comment}/edit`)).text).toContain('Coffee is better.');
    expect((await browsers.iva.open(`${comment}/edit`)).status).toBe(403);
    await browsers.mara.send(`${comment}/edit`, { text: 'Cocoa is best.' });
    expect((await visitor.open(comment)).text).toMatch(/^(?!.*Coffee).*Cocoa is best/);
    expect((await browsers.mara.open(comment)).text).toMatch(
      /Cocoa is best\..* Earlier versions .* Coffee is better\./,
    );
    await browsers.mara.send(`${comment}/withdrawal`);
    expect((await visitor.open(comment)).text).not.toMatch(/Cocoa|Coffee/);
  });

  test.each([
    ['restore', 'restored it on appeal', true],
    ['uphold', 'decided that it stays hidden', false],
  ])('is hidden and appealed, and another steward decides to %s', async (decision, told, isShown) => {
    const { at, comment } = await commented();
    expect((await browsers.oren.open(at)).html).not.toContain(`${comment}/hiding`);
    expect((await browsers.zara.open(at)).html).toContain(`href="${comment}/hiding"`);
    await browsers.zara.send(`${comment}/hiding`, { reason: 'Off topic.' });
    expect((await visitor.open(at)).text).toContain('A member hid this comment: “Off topic.”');
    expect((await browsers.mara.open(at)).html).toContain(`href="${comment}/appeal"`);
    await browsers.mara.send(`${comment}/appeal`, { statement: 'It is a drink.' });

    const form = `${comment}/appeal-decision/${decision}`;
    expect((await browsers.zara.open(comment)).html).not.toContain(form);
    expect((await visitor.open(comment)).text).not.toMatch(/Coffee|a drink/);
    expect((await town.iva.reads('/my-page')).body.tasks).toContainEqual(expect.objectContaining({ href: comment }));
    expect((await browsers.iva.open(comment)).html).toContain(`href="${form}"`);
    expect((await browsers.iva.open(form)).html).toContain(`name="hidden.restore:boolean" value="${isShown}"`);
    await browsers.iva.send(form, { 'hidden.restore:boolean': String(isShown), reason: 'I have read it.' });
    const { text } = await visitor.open(comment);
    expect(text).toContain(`${told}: “I have read it.”`);
    expect(text.includes('Coffee is better.')).toBe(isShown);
  });
});

test('a generated title shows a member’s name only to members, even if the name was stored in it', async () => {
  // Today lists only the first few open votes.
  await town.passes({ days: 10 });
  const title = 'Mara – proposed as a keeper';
  const at = await voting({
    title: 'Mara becomes a keeper',
    measure: { kind: 'grant-role', person: mara.id, role: 'keeper' },
  });
  const results = (await browsers.iva.open('/proposals?search=mara')).location ?? '';
  expect(results).toBe('/search?q=mara&in=decisions');
  for (const path of [at, '/proposals', results, '/']) expect((await browsers.iva.open(path)).text).toContain(title);
  expect((await town.iva.reads(at)).body.title).toBe(title);

  await town.passes({ days: 3 });
  expect((await visitor.open(at)).text).toContain('A member – proposed as a keeper');
  for (const path of [at, '/proposals', '/']) expect((await visitor.open(path)).html).not.toContain('Mara');
  const { anybody } = town;
  for (const path of [at, '/proposals', `${at}/revisions`, `${at}/revisions/1`])
    expect((await anybody.reads(path)).text).not.toContain('Mara');
  expect((await anybody.reads('/proposals?search=mara')).text).not.toContain('keeper');
});

test('an election names its candidates to members, shows the figures, and lists only the winner as a change', async () => {
  const title = 'A member becomes a guardian';
  const options = Object.entries({ first: mara, second: town.iva }).map(([option, { id: person }]) => ({
    option,
    title,
    prose: title,
    measure: { kind: 'grant-role', person, role: 'guardian' },
  }));
  const at = await voting({ measure: { kind: 'choose-one', method: 'ranked', tie: 'lot', options } });
  expect((await browsers.mara.open(at)).text).toMatch(
    /^(?!.*becomes a guardian).*Members elect a guardian\..* Mara Iva/,
  );
  expect((await visitor.open(at)).text).toMatch(/^(?!.*becomes a guardian).*Candidate 1 Candidate 2/);
  await decided(at, 'first>second');
  const { text } = await browsers.mara.open(at);
  expect(text).toMatch(/Mara Chosen Iva 0 ranked it above “Mara”, and [1-9] below/);
  expect(text).toContain('What it changes Mara becomes a guardian Comments');
  expect((await visitor.open(at)).html).not.toMatch(/\b(Mara|Iva)\b/);
});

describe('a protocol', () => {
  const PROTOCOL = '/protocols/copper-stays';
  const clauses = [{ kind: 'untouchable', id: 'c1', materials: ['copper'], parties: 'all-external', exceptions: [] }];
  const title = 'Copper is ours';
  let adoption: string;

  beforeAll(async () => {
    await town.addsMaterial('copper');
    const measure = {
      kind: 'adopt-protocol',
      protocol: 'copper-stays',
      clauses,
      until: town.in({ days: 60 }),
    };
    adoption = await voting({ title, measure });
    await decided(adoption, 'yes');
  });

  test('shows members what it has refused recently', async () => {
    const before = town.service.service.stores.log.head().position;
    expect((await browsers.mara.open(PROTOCOL)).text).toContain('Refused 0 times');
    const party = await town.party('external', 'Harbour Metals');
    const buyer = await town.representative(party, 'Hugo');
    await buyer.posts('/requests', {
      party,
      material: 'copper',
      quantity: { amount: '40', unit: 'KGM' },
      purpose: 'To melt.',
    });
    expect((await browsers.mara.open(PROTOCOL)).text).toMatch(
      /Refused 1 time .*The latest refusals 40 kg of copper for Harbour Metals .* 1 siphon attempt/,
    );
    expect((await browsers.mara.open('/protocols')).text).toContain('Refused in 30 days: 1');
    expect((await browsers.mara.open(`/protocols?asOf=${before}`)).text).not.toContain('Harbour Metals');
    const { text } = await visitor.open(PROTOCOL);
    expect(text).toContain('In force since');
    expect(text).not.toContain('Harbour Metals');
  });

  test('that will end can be proposed for renewal', async () => {
    const form = `${PROTOCOL}/renewal`;
    expect((await browsers.mara.open(PROTOCOL)).html).toContain(`href="${form}"`);
    const { location } = await browsers.mara.send(form, { until: '2148-01-01T12:00' });
    expect((await browsers.mara.open(location ?? '')).text).toContain('It ends by itself on 1 January 2148.');
    expect((await browsers.mara.open('/proposals')).text).toContain(`Ideas ${title}`);
  });

  test('that was repealed is not shown as in force on any page', async () => {
    const writtenAgainst = (await mara.reads('/community')).body.charterRevision;
    const repeal = await voting({ measure: { kind: 'repeal-protocol', protocol: 'copper-stays' }, writtenAgainst });
    expect((await visitor.open(repeal)).text).toContain(`“${title}” is repealed`);
    await decided(repeal, 'yes');
    expect((await visitor.open(adoption)).text).toContain(`${title} Repealed`);
    const { text: list, html } = await visitor.open('/proposals?show=decided');
    expect(list).toMatch(new RegExp(`${title} \\d+ March\\. Repealed\\. \\d yes`));
    expect(html.indexOf(`href="${repeal}"`)).toBeLessThan(html.indexOf(`href="${adoption}"`));
    expect((await visitor.open('/proposals')).html).not.toContain(`href="${adoption}"`);
    expect((await visitor.open('/protocols')).text).toMatch(/No longer in force.* Copper is ours Repealed on/);
    expect((await visitor.open(PROTOCOL)).html).toContain(`href="${repeal}"`);
  });

  test('that has ended is listed only under its state, with its last text and what it refused', async () => {
    expect((await mara.reads('/protocols')).body.rows).toEqual([]);
    expect((await mara.reads(PROTOCOL)).status).toBe(404);
    expect((await mara.reads('/protocols?state=proposed')).status).toBe(400);
    const [row] = (await mara.reads('/protocols?state=repealed')).body.rows;
    expect(row).toMatchObject({ key: 'copper-stays', title, clauses, state: 'repealed', refusals: 1 });
    expect(Object.keys(row).slice(-2)).toEqual(['state', 'refusals']);
    expect((await mara.reads(`/protocols?state=repealed&asOf=${row.since - 1}`)).body.rows).toEqual([]);
    expect((await mara.reads(`${PROTOCOL}?asOf=${row.since - 1}`)).body).toMatchObject({
      state: 'in-force',
      refusals: 1,
    });
    expect((await browsers.mara.open(PROTOCOL)).text).toContain('Refused 1 time');
  });

  test('does not tell visitors how much it refused, unless totals are public', async () => {
    expect((await town.anybody.reads('/protocols?state=all')).body.rows).toMatchObject([{ refusals: null }]);
    expect((await visitor.open(PROTOCOL)).text).not.toContain('Refused');
  });
});

describe('the votes of a period', () => {
  test('are listed with the turnout of each, and add up to the dashboard’s figure', async () => {
    await decided(await voting({ title: 'Counted' }), 'no');
    const days = `from=${town.in({ days: -20 }).slice(0, 10)}&to=${town.in({ days: 1 }).slice(0, 10)}`;
    const { votes, voted, eligible, turnout } = (await mara.reads(`/dashboard?${days}`)).body.votes;
    const { total, rows } = (await mara.reads(`/proposals?${days}&limit=1`)).body;
    expect(votes).toBeGreaterThan(1);
    expect(total).toBe(votes);
    expect(rows).toMatchObject([{ title: 'Counted', decidedVote: { voted: 3, outcome: 'NotApproved' } }]);
    const { text } = await visitor.open(`/proposals?${days}`);
    expect(text).toMatch(
      new RegExp(`${votes} votes were decided between .*, with a turnout of ${Math.round(turnout * 100)}%\\.`),
    );
    expect(text).toContain(`Votes cast: ${voted} of a possible ${eligible}.`);
    expect(text).toMatch(/Counted [^.]+\. 3 of \d+ voted\. It failed\. \d+%/);
  });

  test('can be an empty list, and an invalid date is refused', async () => {
    expect((await visitor.open('/proposals?to=2000-01-31')).text).toContain(
      'No vote was decided on or before 31 January 2000.',
    );
    expect((await visitor.open('/proposals?from=March')).status).toBe(400);
  });
});

test('a vote does not open in one tap if its text is outdated, or it needs trustees or an inspection of the roll', async () => {
  const changeOf = async (rules: object) => ({
    measure: { kind: 'change-rules', rules },
    writtenAgainst: (await mara.reads('/community', await town.head())).body.charterRevision,
  });
  const enact = async (rules: object) => decided(await voting(await changeOf(rules)), 'yes');
  const offers = (...all: string[]) =>
    Promise.all(all.map(async (at) => /Admit (and open the vote|it)/.exec((await browsers.zara.open(at)).text)?.[0]));
  const privacy = { ...USUAL_PRIVACY, trustees: 2 };
  const outdated = await submitted(mara, await changeOf({ privacy: { ...privacy, trustees: 3 } }));
  const sealed = await submitted(mara, { privacy: 'sealed' });
  const plain = await submitted(mara);
  await enact({ privacy });
  expect(await offers(outdated, sealed, plain)).toEqual(['Admit it', 'Admit it', 'Admit and open the vote']);
  await enact({ objections: { days: 1 } });
  expect(await offers(plain)).toEqual(['Admit it']);
});
