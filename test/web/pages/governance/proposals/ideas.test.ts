// An idea's pages: it is shared, discussed, and then made a proposal or withdrawn.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Task } from '#personal/my-page';
import type { Person } from '../../../../support/person.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { fieldsOn } from '../../../form-fields.ts';

let town: TestTown;
let supporter: Person;
let mara: Browser;
let nils: Browser;
let zara: Browser;
let visitor: Browser;

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  await town.addsMaterial('glass');
  supporter = await town.member('Nils');
  mara = await browserOf(town.service, (await town.member('Mara')).id);
  nils = await browserOf(town.service, supporter.id);
  zara = await browserOf(town.service, town.zara.id);
  visitor = new Browser(town.service.url);
});
afterAll(() => town.close());

describe('an idea', () => {
  const share = async (title: string) =>
    (await mara.send('/proposals/idea', { title, prose: 'Ours is worn out.' })).location as string;

  test('is listed for members with its comments, and appears in their news and its author’s', async () => {
    const at = await share('A pallet truck');
    await nils.send(`${at}/comments`, { text: 'An electric one?' });
    expect((await zara.open('/proposals')).text).toMatch(/Ideas A pallet truck Idea from Mara, [^.]+\. 1 comment\./);
    expect((await zara.open('/')).text).toContain('A pallet truck New idea from Mara');
    expect((await mara.open('/')).text).toContain('A pallet truck 1 recent comment on your idea');
    const { text } = await nils.open(at);
    expect(text).toMatch(/Ours is worn out\..* An electric one\?/);
    expect(text).not.toMatch(/Timeline|What would change|Make it a proposal|will be public/);
    expect((await nils.open(`${at}/submission`)).location).toBe(at);
    for (const path of [at, '/proposals', '/proposals?all=1', '/'])
      expect((await visitor.open(path)).html).not.toContain('pallet truck');
  });

  test('is refused without a text, and the form keeps its title', async () => {
    const { status, html } = await mara.send('/proposals/idea', { title: 'A kettle', prose: ' ' });
    expect([status, fieldsOn(html, '/proposals/idea')]).toMatchObject([400, { title: 'A kettle' }]);
  });

  test('becomes a protocol with its title, text and comments, and visitors never see those comments', async () => {
    const at = await share('Our own glass');
    await nils.send(`${at}/comments`, { text: 'Between ourselves.' });
    const form = `${at}/measure`;
    expect((await mara.open(`${at}/submission`)).html).toContain(`href="${form}?rule=untouchable"`);
    const offered = fieldsOn((await mara.open(`${form}?rule=untouchable`)).html, form);
    const fields = { ...offered, 'clauses.0.materials.glass': 'true' };
    for (const _tap of [1, 2]) expect((await mara.send(form, fields)).location).toBe(`${at}/preview`);
    await mara.send(`${at}/submission`);
    await zara.send(`${at}/admission`, { 'textRevision:number': '2' });
    expect((await nils.open(at)).text).toMatch(/Our own glass.* gets our glass.*Ours is worn out.*Between ourselves/);
    const { text } = await visitor.open(at);
    expect([text.includes('Ours is worn out.'), text.includes('Between ourselves.')]).toEqual([true, false]);
    expect((await town.anybody.reads(`${at}/comments`)).body.rows).toEqual([]);
  });

  test('fills its title and text into the form for every kind of decision', async () => {
    const at = await share('Anything');
    const links = [...(await mara.open(`${at}/submission`)).html.matchAll(/href="([^"]+\/measure\?[^"]+)"/g)];
    expect(links.map(([, link]) => link)).toContain(`${at}/measure?kind=quota`);
    for (const [, link = ''] of links)
      expect([link, fieldsOn((await mara.open(link)).html, `${at}/measure`)]).toMatchObject([
        link,
        { title: 'Anything', prose: 'Ours is worn out.' },
      ]);
  });

  test('once submitted, gives a steward the task to admit it, and members the task to support it', async () => {
    const at = await share('A new roof');
    const tasksOf = async (reader: Person) =>
      ((await reader.reads('/my-page', await town.head())).body.tasks as Task[])
        .filter(({ href }) => href === at)
        .map(({ kind }) => kind);
    expect(await tasksOf(supporter)).toEqual([]);
    await mara.send(`${at}/submission`);
    expect([await tasksOf(supporter), await tasksOf(town.zara)]).toEqual([['sponsorships'], ['proposals']]);
    expect((await mara.open('/')).text).not.toContain('A new roof');
    await nils.send(`${at}/sponsorship`, { 'textRevision:number': '1' });
    expect(await tasksOf(supporter)).toEqual([]);
    await mara.send(`${at}/revisions`, { kind: 'resolution', title: 'A new roof', prose: 'Of slate.' });
    expect((await nils.open('/')).text).toContain('“A new roof” needs support');
  });

  test('that a steward has declined asks members and other stewards for support, for a week', async () => {
    const at = await share('A sauna');
    await mara.send(`${at}/submission`);
    await town.does(town.zara, `POST ${at}/inadmissibility`, { reason: 'Too dear.' });
    const urgencies = async () =>
      Promise.all(
        [supporter, town.oren, town.zara].map(async (reader) =>
          ((await reader.reads('/my-page', await town.head())).body.tasks as Task[])
            .filter(({ href }) => href === at)
            .map(({ urgency }) => urgency),
        ),
      );
    expect(await urgencies()).toEqual([['normal'], ['normal'], []]);
    expect((await nils.open('/')).text).toContain('“A sauna” was declined, and needs support');
    await town.passes({ days: 8 });
    expect(await urgencies()).toEqual([[], [], []]);
  });

  test('is not announced while it is only a trial draft, which its author can withdraw from the preview', async () => {
    const trial = { kind: 'expel-member', person: supporter.id, title: 'Only trying', prose: 'What if?' };
    const preview = (await mara.send('/proposals', trial)).location as string;
    const at = preview.replace('/preview', '');
    expect((await mara.open(preview)).html).toContain(`href="${at}/idea/withdrawal"`);
    expect((await mara.open('/proposals')).html).toContain(at);
    for (const reader of [nils, zara])
      for (const path of ['/', '/proposals']) expect((await reader.open(path)).html).not.toContain(at);
    await zara.send(`${at}/comments`, { text: 'Surely not.' });
    for (const path of ['/', '/proposals']) expect((await zara.open(path)).html).toContain(at);
  });

  test('does not count a withdrawn comment, or label an edited comment as public', async () => {
    const at = await share('A radio');
    const comment = `${at}/comments/${await town.makes(supporter, `POST ${at}/comments`, { text: 'Too loud.' })}`;
    const { text } = await nils.open(`${comment}/edit`);
    expect(text).toContain('Edit your comment');
    expect(text).not.toMatch(/public/i);
    await nils.send(`${comment}/withdrawal`);
    expect((await zara.open('/proposals')).text).toMatch(/A radio Idea from Mara, [^.]+\. No comments yet\./);
  });

  test('becomes a change of the charter’s text, or of a setting, and keeps its discussion', async () => {
    const at = await share('More support');
    const id = at.replace('/proposals/', '');
    await nils.send(`${at}/comments`, { text: 'About time.' });
    expect((await mara.open(`${at}/submission`)).html).toContain(`href="/charter?idea=${id}"`);
    const measure = `${at}/measure`;
    const setting = '/charter/rules/sponsors';
    const ofText = `${measure}?kind=change-charter-text`;
    const ofSetting = `${setting}?idea=${id}`;
    const charter = await mara.open(`/charter?idea=${id}`);
    for (const link of [ofText, ofSetting]) expect(charter.html).toContain(`href="${link}"`);

    const wording = fieldsOn((await mara.open(ofText)).html, measure);
    expect(wording['text']).toBe((await town.reads(town.zara, '/community')).charterText);
    await mara.send(measure, { ...wording, text: 'We help each other.' });
    expect(await town.reads(town.zara, at)).toMatchObject({ measure: { text: 'We help each other.' } });

    const form = { ...fieldsOn((await mara.open(ofSetting)).html, setting), 'rules.sponsors': '3' };
    expect((await nils.send(setting, form)).status).toBe(403);
    expect(fieldsOn((await mara.send(setting, { ...form, prose: '' })).html, setting)).toMatchObject({ idea: id });
    for (const _tap of [1, 2]) expect((await mara.send(setting, form)).location).toBe(at);
    expect(await town.reads(town.zara, at)).toMatchObject({ textRevision: 3, measure: { rules: { sponsors: 3 } } });
    expect((await nils.open(at)).text).toMatch(/More support.*Ours is worn out.*About time/);
  });

  test('leaves the list when its author withdraws it', async () => {
    const at = await share('A hammock');
    expect((await mara.open(at)).html).toContain(`href="${at}/idea/withdrawal"`);
    await mara.send(`${at}/idea/withdrawal`);
    expect((await mara.open(at)).text).toContain('A hammock Withdrawn Idea from Mara');
    expect((await mara.open('/proposals')).text).not.toContain('A hammock');
  });
});
