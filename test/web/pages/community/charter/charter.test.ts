// The charter's pages state each rule as a sentence, and let a member propose a change to it.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { findRulesFault, FOUNDING_RULES } from '#community';
import type { Duration } from '#kernel';
import { RULE_GROUPS } from '#web/pages/community/charter/charter.page.tsx';
import { InputError, type Input } from '#web/pages/community/charter/inputs.tsx';
import { describeCharterRule } from '#web/pages/community/charter/sentences.ts';
import { SETTINGS } from '#web/pages/community/charter/settings.tsx';
import { USUAL_EMERGENCY, withSuggestedRules } from '#web/pages/community/charter/suggested-rules.ts';
import { wordsIn } from '#web/site/words.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { fieldsOn } from '../../../form-fields.ts';
import { reader } from '../../../reader.ts';

const RULES = Object.keys(wordsIn('en').charter.rules);
const UNSET_BY_DEFAULT = ['council', 'emergency', 'veto', 'delegation', 'roleMinimum', 'recovery'];

let town: TestTown;
let iva: Browser;
beforeAll(async () => {
  town = await openTown();
  iva = await browserOf(town.service, town.iva.id);
});
afterAll(() => town.close());

async function proposes(rule: string, fields: Record<string, string> = {}) {
  const path = `/charter/rules/${rule}`;
  return iva.send(path, { ...fieldsOn((await iva.open(path)).html, path), prose: 'It suits us better.', ...fields });
}

async function proposed(rule: string, fields: Record<string, string> = {}) {
  const { location, text } = await proposes(rule, fields);
  if (location === null) throw new Error(text);
  return { ...(await iva.open(location)), rules: (await town.iva.reads(location)).body.measure.rules };
}

test('every rule is on the page once, and only members get the option to change it', async () => {
  expect(Object.values(RULE_GROUPS).flat().toSorted()).toEqual(RULES.toSorted());
  const { text, html } = await iva.open('/charter');
  expect(html.match(/href="\/charter\/rules\//g)).toHaveLength(RULES.length);
  expect(text).toContain('A proposal needs more than 50% of the yes and no votes, with at least 1/3 of the voters');
  const visitor = await new Browser(town.service.url).open('/charter');
  expect(visitor.text).toContain('There are no emergency meetings.');
  expect(visitor.html).not.toContain('/charter/rules/');
});

test('the charter explains what a protocol is, and lists unused settings separately', async () => {
  const [used, unused] = (await iva.open('/charter')).text.split('Not in use');
  expect(used).toContain('a protocol: a rule that Biolithic enforces');
  expect([used, unused].map((text) => text?.includes('Time to vote'))).toEqual([true, false]);
  for (const setting of ['Delegating a vote', 'Paper votes', 'Emergency meetings'])
    expect([used, unused].map((text) => text?.includes(setting))).toEqual([false, true]);
});

test.each(RULES.filter((rule) => !UNSET_BY_DEFAULT.includes(rule)))(
  'the form for %s starts with the rule’s current values',
  async (rule) => {
    expect((await proposes(rule)).text).toContain(wordsIn('en').refusals('RulesUnchanged'));
  },
);

test.each(UNSET_BY_DEFAULT)('%s can be switched on with the suggested settings', async (rule) => {
  expect(Object.keys((await proposed(rule)).rules)).toEqual([rule]);
});

test('emergency meetings are suggested with a roll call, which the draft names', async () => {
  const { text, rules } = await proposed('emergency');
  expect(rules.emergency.rollCall).toBe(true);
  expect(text).toContain('ratifies it. A steward can tick off who is present.');
});

test('the draft shows the rule as it is and as it would be', async () => {
  const { text, rules } = await proposed('voting', { 'rules.voting': '36', 'rules.voting-unit': 'hours' });
  expect(rules).toEqual({ voting: { hours: 36 } });
  expect(text).toMatch(/Members have at least 7 days to vote\..*Members have at least 36 hours to vote\./);
});

test('a charter without a publicity rule publishes nothing, until a vote changes that', async () => {
  const { text, rules } = await proposed('publicity', { 'rules.publicity.pictures': 'on' });
  expect(rules).toEqual({ publicity: { totals: false, outflows: false, names: false, pictures: true } });
  expect(text).toMatch(/Pictures, sound and film are not published\..*Pictures, sound and film may be published/);
});

test.each(['2/5', '40%', '40', ' 40,0 % '])('a quorum can be typed as “%s”', async (typed) => {
  const { rules } = await proposed('decision', { 'rules.decision.ordinary.quorum': typed });
  expect(rules.decision.ordinary.quorum).toEqual({ n: 2, d: 5 });
});

test('a form proposes only the settings that were changed', async () => {
  const decision = await proposed('decision', { 'rules.decision.charter.quorum': '3/5' });
  expect(Object.keys(decision.rules.decision)).toEqual(['charter']);
  const contest = await proposed('contest', { 'rules.contest.charter': '1', 'rules.contest.charter-unit': 'days' });
  expect(contest.rules).toEqual({ contest: { charter: { days: 1 } } });
});

test('a steward is warned before calling a vote that conflicts with one under way', async () => {
  const zara = await browserOf(town.service, town.zara.id);
  async function admitted(title: string, rules: object): Promise<string> {
    const draft = { title, prose: 'It suits us better.', measure: { kind: 'change-rules', rules }, writtenAgainst: 1 };
    const { id } = (await town.iva.posts('/proposals', draft)).body;
    await town.iva.posts(`/proposals/${id}/submission`);
    await town.zara.posts(`/proposals/${id}/admission`, { textRevision: 1 });
    return id;
  }
  const first = await admitted('Slow votes', { voting: { days: 40 } });
  await town.zara.posts(`/proposals/${first}/freeze`, { textRevision: 1 });
  for (const [rules, rivals] of [
    [{ voting: { days: 2 } }, [first]],
    // Emergency decisions would expire before a 40-day vote could ratify them.
    [{ emergency: USUAL_EMERGENCY }, [first]],
    [{ reading: { hours: 2 } }, []],
  ] as const) {
    const path = `/proposals/${await admitted('Another change', rules)}`;
    expect((await town.zara.reads(path)).body).toMatchObject({ may: { freeze: true }, rivals });
    expect((await zara.open(path)).text.includes('conflicts with a vote under way Slow votes')).toBe(rivals.length > 0);
  }
});

test.each([
  ['voting', { 'rules.voting': '91' }, 'Enter 90 or less.'],
  ['voting', { 'rules.voting': 'a week' }, 'Enter a whole number.'],
  ['recovery', { 'rules.recovery': '23', 'rules.recovery-unit': 'hours' }, 'Enter 24 or more.'],
  ['decision', { 'rules.decision.ordinary.threshold': '1/3' }, 'Enter 50% or more'],
  ['decision', { 'rules.decision.ordinary.quorum': '4/3' }, 'Enter a share, such as 1/3 or 40%.'],
  ['privacy', { 'rules.privacy.usual': 'secret' }, 'Turn those settings off first'],
  ['admission', { 'rules.admission': '0' }, 'Enter 1 or more.'],
  ['emergency', { 'rules.emergency.effect': '2' }, 'would end before an ordinary vote could ratify it'],
  ['emergency', { 'rules.emergency.decision.threshold': '50%' }, 'needs a higher majority'],
])('a mistake in %s is named, and what was typed stays: %j', async (rule, fields, fault) => {
  const { status, text, html } = await proposes(rule, fields);
  expect([status, text]).toEqual([400, expect.stringContaining(fault)]);
  expect(fieldsOn(html, `/charter/rules/${rule}`)).toMatchObject({ ...fields, prose: 'It suits us better.' });
});

test('a wait after narrow results is promised only if voting lasts at least as long', () => {
  const told = (voting: Duration) => describeCharterRule(reader(), { ...FOUNDING_RULES, voting }, 'contest');
  expect(told({ days: 2 })).toBe('A close result waits 2 days, so that it can be disputed.');
  expect(told({ minutes: 2 })).toMatch(/^No result waits, .* if voting lasts at least 2 days\.$/);
});

test('a proposal to shorten votes says so if that switches disputes off', async () => {
  const wary = await openTown({ rules: { contest: { close: { days: 2 } } } });
  try {
    const proposer = await browserOf(wary.service, wary.iva.id);
    const textFor = async (days: string) => {
      const path = '/charter/rules/voting';
      const fields = { ...fieldsOn((await proposer.open(path)).html, path), 'rules.voting': days, prose: 'Sooner.' };
      return (await proposer.open((await proposer.send(path, fields)).location as string)).text;
    };
    expect(await textFor('1')).toContain('If this passes: No result waits, and no vote can be disputed.');
    expect(await textFor('2')).not.toContain('Time to dispute a vote');
  } finally {
    await wary.close();
  }
});

describe('the charter’s text', () => {
  const FORM = '/proposals/new?kind=change-charter-text';
  const inForce = async (query = ''): Promise<string> => (await town.iva.reads(`/community${query}`)).body.charterText;
  const openForm = async () => ({ ...fieldsOn((await iva.open(FORM)).html, '/proposals'), prose: 'It is clearer.' });
  const changeTo = async (text: string) =>
    town.decides({ kind: 'change-charter-text', replaces: await inForce(), text });
  const marksOn = async (path: string) =>
    [...(await iva.open(path)).html.matchAll(/<\/span>([^<]*)<\/(del|ins)>/g)].map(([, words, how]) => [how, words]);

  test('is offered for editing to members only, and must be changed to be proposed', async () => {
    expect((await iva.open('/charter')).html).toContain(FORM);
    expect((await new Browser(town.service.url).open('/charter')).html).not.toContain(FORM);
    const { status, text } = await iva.send('/proposals', await openForm());
    expect([status, text]).toEqual([422, expect.stringContaining('This text is the same as the charter’s.')]);
  });

  test('is changed by a vote; past pages keep the old text, and the proposal still shows the difference', async () => {
    await changeTo('We mend things.');
    const before = await town.head();
    const { page } = await changeTo('We lend things.');
    expect([await inForce(), await inForce(`?asOf=${before}`)]).toEqual(['We lend things.', 'We mend things.']);
    expect((await new Browser(town.service.url).open('/')).text).toContain('We lend things.');
    expect((await iva.open('/record')).text).toContain('changed the charter’s text.');
    expect((await iva.open(`/case-files/vote/${page.key}`)).text).toMatch(
      /becomes: “We lend things\.”.*replaces: “We mend things\.”/,
    );
    expect(await marksOn(`/proposals/${page.key}`)).toEqual([
      ['del', 'mend'],
      ['ins', 'lend'],
    ]);
  });

  test('is previewed without its unchanged start and end, if it is long', async () => {
    const lines = ['First.', 'Second.', 'Third.', 'We mend.', 'Fifth.', 'Sixth.', 'Last.'];
    await changeTo(lines.join('\n'));
    const { location } = await iva.send('/proposals', {
      ...(await openForm()),
      text: lines.with(3, 'We lend.').join('\r\n'),
    });
    expect(await marksOn(location ?? '')).toEqual([
      ['del', 'mend'],
      ['ins', 'lend'],
    ]);
    expect((await iva.open(location ?? '')).text).toMatch(/\[…\] Second\..*Sixth\. \[…\]/);
  });

  test('is not overwritten from an outdated form, and an outdated proposal is rewritten against the new text', async () => {
    await changeTo('We sort glass.');
    const form = { ...(await openForm()), text: 'We sort metal.' };
    const path = (await iva.send('/proposals', form)).location?.replace('/preview', '') ?? '';
    await town.iva.posts(`${path}/submission`);
    await town.zara.posts(`${path}/admission`, { textRevision: 1 });
    await changeTo('We sort paper.');
    const late = await iva.send('/proposals', { ...form, 'idempotency-key': randomUUID() });
    expect([late.status, fieldsOn(late.html, '/proposals')['text']]).toEqual([409, 'We sort metal.']);
    expect(late.text).toMatch(/Here is how yours differs from it:.*paper.*metal/);
    const rebase = `${path}/rebase`;
    expect(await marksOn(rebase)).toEqual([
      ['del', 'paper'],
      ['ins', 'metal'],
    ]);
    await iva.send(rebase, fieldsOn((await iva.open(rebase)).html, rebase));
    expect(await marksOn(path)).toEqual([
      ['del', 'paper'],
      ['ins', 'metal'],
    ]);
  });
});

test('a rule that does not exist has no form', async () => {
  expect((await iva.open('/charter/rules/constructor')).status).toBe(404);
});

describe('a value that its field accepts is within the charter’s bounds', () => {
  const TYPED = ['0', '1', '2', '3', '7', '8', '9', '10', '15', '49', '90', '91', '101', '365', '366', '10001', '1/2'];
  const CLASHES = /^(emergency\.effect lasts for as long|an emergency asks|as many stewards|votes that are)/;

  test.each(Object.entries<Input<unknown>>(SETTINGS))('%s', (setting, input) => {
    const faults = TYPED.flatMap((text) =>
      ['days', 'hours', 'minutes'].flatMap((unit) => {
        const value = input.read((part) => (part === 'unit' ? unit : text), 'en', undefined);
        if (value instanceof InputError) return [];
        const rules = JSON.parse(JSON.stringify(withSuggestedRules(FOUNDING_RULES)));
        const path = setting.split('.');
        const last = path.pop() ?? '';
        path.reduce((tree, key) => (tree[key] ??= {}), rules)[last] = value;
        return findRulesFault(rules) ?? [];
      }),
    );
    expect(faults.filter((fault) => !CLASHES.test(fault))).toEqual([]);
  });
});
