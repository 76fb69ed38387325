// Pages for disputing a vote, and for showing what happened as opposed to what was known at the time.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { FOUNDING_RULES } from '#community';
import { timingOf } from '#custody/ledger';
import type { Recorded } from '#kernel';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import type { Somebody } from '../../../../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

let town: TownWithYard;
const as = ({ id }: Somebody) => browserOf(town.service, id);

beforeAll(async () => {
  const veto = { guardians: 1, grounds: ['unlawful'], window: { days: 1 }, override: FOUNDING_RULES.decision.charter };
  town = await openTownWithYard({ rules: { contest: { ordinary: { days: 2 } }, veto } });
  await town.elects({ guardian: [town.lee.id], arbiter: [town.kim.id] });
});
afterAll(() => town.close());

describe('a dispute', () => {
  const COMPLAINT = { irregularity: 'miscount', affected: '1', remedy: 'recount', reasons: 'It went too fast.' };
  let proposal: string;
  let dispute: string;

  test('is sent, corrected and joined, and a refused form keeps what was typed', async () => {
    const { page } = await town.decides({ kind: 'resolution' }, ['yes', 'yes', 'no']);
    proposal = `/proposals/${page.key}`;
    const form = `${proposal}/dispute`;
    const mara = await as(town.mara);
    const iva = await as(town.iva);
    expect((await mara.open(proposal)).html).toContain(`href="${form}"`);
    const refused = await iva.send(form, { ...COMPLAINT, affected: 'many' });
    expect([refused.status, refused.text]).toEqual([400, expect.stringContaining(COMPLAINT.reasons)]);
    dispute = (await iva.send(form, COMPLAINT)).location ?? '';
    expect((await iva.open(form)).text).toContain('already disputed this vote');

    const correction = `${dispute}/correction`;
    expect((await iva.open(dispute)).html).toContain(`href="${correction}"`);
    expect((await mara.open(correction)).status).toBe(403);
    expect((await iva.send(correction, { affected: '1', reasons: COMPLAINT.reasons })).location).toBe(dispute);
    expect((await iva.open(dispute)).text).not.toContain('Corrected by');
    await iva.send(correction, { affected: '2', reasons: 'Two <b>tellers</b> were cousins.' });

    const joining = fieldsOn((await mara.open(`${form}?join=${dispute.split('/').at(-1)}`)).html, form);
    const { location } = await mara.send(form, { ...joining, reasons: 'I saw it too.' });
    expect((await mara.open(location ?? '')).location).toBe(dispute);
    const { text } = await mara.open(dispute);
    expect(text).toMatch(/Iva .* Two <b>tellers<\/b> were cousins\. .* Mara .* I saw it too\./);
    expect(text).toMatch(/^(?!.*It went too fast).*Corrected by Iva/);
    expect((await iva.open(dispute)).text).toMatch(
      /Earlier wording, by Iva .* It went too fast\. Says that at least one/,
    );
    expect(text).toContain('Kim has not given an opinion yet.');
    expect(text).not.toMatch(/Join this dispute|Give my opinion/);
  });

  test('asks a visitor to sign in, and shows an outsider neither complaints nor names', async () => {
    expect((await new Browser(town.service.url).open(dispute)).location).toMatch(/^\/sign-in/);
    const rana = await as(town.rana);
    const { text } = await rana.open(dispute);
    expect(text).toContain('waiting for a ruling');
    expect(text).not.toMatch(/cousins|Mara|Iva|Zara|Counted again/);
    expect((await rana.open(`${dispute}/correction`)).status).toBe(404);
  });

  test('is ruled on from the arbiter’s task, and a late opinion is refused without losing its text', async () => {
    const kim = await as(town.kim);
    const rules = (finding: string, reasons: string) => kim.send(`${dispute}/opinions`, { finding, reasons });
    expect((await kim.open('/')).html).toContain(`href="${dispute}"`);
    expect((await rules('upheld', 'It costs nothing to look.')).location).toBe(dispute);
    expect((await kim.open(dispute)).text).toMatch(
      /was upheld.*The recount gave the same figures.*Kim upholds the complaint .* It costs nothing to look\./,
    );
    expect((await kim.open('/cases')).html).toContain(`href="${dispute}"`);
    expect((await (await as(town.rana)).open('/cases')).html).not.toContain(dispute);
    for (const complainant of [town.iva, town.mara])
      expect((await (await as(complainant)).open('/?waits=all')).text).toContain('the complaint was upheld.');
    expect((await kim.open('/?waits=all')).text).not.toContain('the complaint was upheld.');
    const late = await rules('rejected', 'On second thoughts.');
    expect([late.status, late.text]).toEqual([409, expect.stringContaining('On second thoughts.')]);
  });

  test('has a case file that shows the corrected complaint and who joined it, but not the first wording', async () => {
    const { text, html } = await (
      await as(town.mara)
    ).open(`${proposal.replace('/proposals', '/case-files/vote')}?with=names`);
    expect(text).toMatch(
      /Iva disputed .* 2 ballots .* corrected their text .* were cousins\. Mara joined .* I saw it too\..*The recount gave the same/,
    );
    expect(html).not.toContain(COMPLAINT.reasons);
  });

  test('still shows the disputed count after a later vote on the proposal', async () => {
    const { zara, oren, iva } = town;
    await town.passes({ days: 2, hours: 1 });
    await town.does(town.lee, `POST ${proposal}/veto`, { ground: 'unlawful', reasons: 'The county forbids it.' });
    await town.passes({ days: 1 });
    for (const voter of [zara, oren, iva]) await voter.puts(`${proposal}/ballot`, { choice: 'no' });
    const { body } = await zara.reads(proposal, await town.passes({ days: 7 }));
    expect(body.certificate).toMatchObject({ yes: 0, no: 3 });
    const { text } = await (await as(iva)).open(dispute);
    expect(text).toContain('This dispute is about vote 1 on the proposal.');
    expect(text).toContain('Announced Recounted Yes 2 2 No 1 1');
  });

  test('that names a steward asks for her side, and a judge who steps aside is replaced', async () => {
    const { page } = await town.decides({ kind: 'resolution' }, ['yes', 'yes', 'no']);
    const mara = await as(town.mara);
    const zara = await as(town.zara);
    const kim = await as(town.kim);
    const sent = await mara.send(`/proposals/${page.key}/dispute`, { ...COMPLAINT, 'named[]:second': town.zara.id });
    const path = sent.location ?? '';
    await town.passes({});
    const waiting = (await kim.open(path)).text;
    expect(waiting).toMatch(/Step aside.*Zara has not answered yet\..*Kim has not given an opinion yet\./);
    expect(waiting).not.toContain('Give my opinion');
    await kim.send(`${path}/recusal`);

    expect((await zara.open('/?waits=all')).html).toContain(`href="${path}/answers"`);
    expect((await zara.open(`${path}/answers`)).text).toContain(COMPLAINT.reasons);
    await zara.send(`${path}/answers`, { statement: 'I counted once.' });
    const correction = `${path}/answers/correction`;
    expect((await zara.open(path)).html).toContain(`href="${correction}"`);
    expect((await mara.open(path)).html).not.toContain(`href="${correction}"`);
    const form = fieldsOn((await zara.open(correction)).html, correction);
    expect(form).toMatchObject({ statement: 'I counted once.' });
    await zara.send(correction, { ...form, statement: 'I counted twice.' });
    expect((await zara.open('/?waits=all')).html).not.toContain(`href="${path}/answers"`);
    expect((await (await as(town.rana)).open(path)).text).not.toMatch(/I counted|Zara/);

    const { lot } = await town.reads<{ lot: { arbiters: string[] } }>(town.mara, path);
    expect(lot.arbiters).toEqual([town.iva.id]);
    const judge = await browserOf(town.service, lot.arbiters.join());
    expect((await judge.open(path)).text).toMatch(
      /I counted twice\. Corrected by Zara .* I counted once\..*Give my opinion.*Kim stepped aside\./,
    );
    await judge.send(`${path}/opinions`, { finding: 'rejected', reasons: 'She did.' });
    expect((await mara.open(`/case-files/vote/${page.key}`)).text).toMatch(
      /The complainant disputed this vote .* names person B\..*Judge 2 rejected the complaint: She did\..*draw gives the same judges/,
    );
    expect((await zara.open(`/case-files/vote/${page.key}?with=names`)).text).toMatch(
      /Mara disputed this vote .* It went too fast\..*Zara answered .* corrected their text .* I counted twice\./,
    );
    for (const reader of [kim, new Browser(town.service.url)])
      expect((await reader.open(`/case-files/vote/${page.key}?with=names`)).status).toBe(403);
  });

  test('is offered to those whom the vote concerns, who are told who could be drawn', async () => {
    const { page } = await town.decides({ kind: 'grant-role', person: town.iva.id, role: 'keeper' });
    const seenBy = async (who: Somebody) => (await (await as(who)).open(`/proposals/${page.key}`)).text;
    expect(await seenBy(town.mara)).toContain('Dispute this vote');
    expect((await (await as(town.mara)).open(`/proposals/${page.key}/dispute`)).text).toContain(
      'The draw is among Kim.',
    );
    expect(await seenBy(await town.member('Noa'))).not.toContain('Dispute this vote');

    const file = await (await as(town.mara)).open(`/case-files/vote/${page.key}`);
    expect(file.text).toContain('What it would do Person B ');
    expect(file.html).not.toMatch(/\bIva\b/);
    await town.passes({ days: 3 });
    const { html } = await (await as(town.mara)).open(`/proposals/${page.key}`);
    const [more] = /<details class="more.*?<\/details>/s.exec(html.slice(html.indexOf('<main'))) ?? [];
    expect(more).toContain('The time to dispute this vote is over.');
  });
});

test('an outside party’s case file has its own complaint about a vote, and nothing that members said', async () => {
  const { page } = await town.decides({ kind: 'expel-party', party: town.meridian }, ['no', 'no', 'yes']);
  const rana = await as(town.rana);
  const mara = await as(town.mara);
  const claim = { irregularity: 'procedure', affected: '1', remedy: 'annul' };
  await mara.send(`/proposals/${page.key}/dispute`, { ...claim, reasons: 'The hall was locked.' });
  const { location } = await rana.send(`/proposals/${page.key}/dispute`, { ...claim, reasons: 'We came late.' });
  await rana.send(`${location}/correction`, { affected: '1', reasons: 'We were not invited.' });
  const { text, html } = await rana.open(`/case-files/vote/${page.key}?with=names`);
  expect(text).toMatch(
    /Rana disputed this vote .* corrected their text .* We were not invited\..*still waiting for a ruling/,
  );
  expect(html).not.toMatch(/Mara|hall was locked/);
});

test('disputes about votes and material share one list, newest first, with no repeats across pages', async () => {
  const mara = await as(town.mara);
  const listedOn = (html: string) => [...html.matchAll(/<li><div><a href="([^"]+)"/g)].map(([, href]) => href);
  const votes = listedOn((await mara.open('/cases')).html);
  await town.passes({ minutes: 1 });
  const material = await town.material('Slate');
  const cases = [] as string[];
  while (cases.length < 14) {
    const complaint = { lot: await town.lot(material, 5), statement: 'It is wet.' };
    cases.unshift(`/cases/${await town.makes(town.kim, 'POST /cases', complaint)}`);
  }
  const first = (await mara.open('/cases')).html;
  const [, next = ''] = /rel="next" href="([^"]+)"/.exec(first) ?? [];
  const second = (await mara.open(next.replace('&amp;', '&'))).html;
  expect(listedOn(first)).toEqual([...cases, votes[0]]);
  expect(listedOn(second)).toEqual(votes.slice(1));
  expect(second).not.toContain('rel="next"');
});

describe('what was known at the time', () => {
  const NOTICE = 'Later entries change this picture';
  const LATE = 'Late entry: happened on 26 January, 14:00, recorded on 1 February, 09:00';
  let glass = '';
  let copper = '';
  let lot = '';
  let mara: Browser;

  const shown = async (path: string) => (await mara.open(path)).text;
  const at = (path: string, day: string) => `${path}${path.includes('?') ? '&' : '?'}at=${day}T12:00`;

  beforeAll(async () => {
    [glass, copper] = [await town.material(), await town.material('Copper')];
    lot = await town.lot(glass, 100);
    mara = await as(town.mara);
  });

  test('a correction shows both dates, and changes the figures for every day since the corrected entry', async () => {
    await town.service.passTime('2147-05-11T09:00:00.000Z');
    const mistyped = await town.lot(copper, 100);
    await town.service.passTime('2147-05-13T09:00:00.000Z');
    await town.does(town.kim, `POST /lots/${mistyped}/corrections`, { quantity: kg(98), reason: 'Mistyped.' });
    const dates = 'Correction to the entry of 11 May, 10:00, recorded on 13 May, 10:00';
    mara = await as(town.mara);
    expect(await shown(`/lots/${mistyped}`)).toContain(dates);
    expect(await shown(at(`/lots/${mistyped}`, '2147-05-12'))).toMatch(new RegExp(`${NOTICE}.*−2 kg ${dates}`));
    expect(await shown(at('/lots', '2147-05-10'))).not.toContain(NOTICE);
  });

  test('a lot offered on 25 January and accepted on 1 February as “arrived on the 26th” shows both dates', async () => {
    await town.service.passTime('2148-01-25T09:00:00.000Z');
    await (await as(town.kim)).send(`/lots/${lot}/offers`, { to: town.mara.id, passes: 'custody' });
    await town.service.passTime('2148-02-01T09:00:00.000Z');
    mara = await as(town.mara);
    const [, arrival = ''] = /href="([^"]+\/arrival)"/.exec((await mara.open(`/lots/${lot}`)).html) ?? [];
    await mara.send(arrival, { ...fieldsOn((await mara.open(arrival)).html, arrival), when: '2148-01-26T14:00' });
    for (const path of [`/lots/${lot}`, '/movements', `/record?about=${lot}`]) {
      const text = await shown(path);
      expect(text).toContain(LATE);
      expect(text.match(/Late entry/g)).toHaveLength(1);
      expect(text).not.toContain(NOTICE);
    }
    expect(await shown(`/case-files/lot/${lot}`)).toMatch(
      /happened on \w+ 26 January 2148, 14:00, recorded on \w+ 1 Feb/,
    );
  });

  test('the lot’s page as of the 28th shows what was known then, and links to the late entry', async () => {
    const { text, html } = await mara.open(at(`/lots/${lot}`, '2148-01-28'));
    const headingIn = (page: string) => /<h1>.*<\/h1>/.exec(page)?.[0];
    expect(headingIn(html)).toMatch(/held and owned by all\sof\sus/);
    expect(headingIn((await mara.open(`/lots/${lot}`)).html)).toContain('held by you');
    expect(text).toMatch(new RegExp(`${NOTICE}.*Mara ${LATE}`));
    const [, link = ''] = /href="(\/movements\?lot=[^"]+)"/.exec(html) ?? [];
    expect(await shown(link.replace('&amp;', '&'))).toContain(LATE);
  });

  test('the stock, the accounts and the movements as of that day also mention the late entry', async () => {
    for (const path of ['/lots', '/ledger', `/movements?material=${glass}`])
      expect(await shown(at(path, '2148-01-28'))).toContain(NOTICE);
  });

  test('pages for an earlier day or another material do not mention the late entry', async () => {
    expect(await shown(at(`/lots/${lot}`, '2148-01-25'))).not.toContain(NOTICE);
    expect(await shown(at(`/movements?material=${copper}`, '2148-01-28'))).not.toContain(NOTICE);
  });

  test('an outsider is not told about an entry that they may not see', async () => {
    const rana = await as(town.rana);
    for (const path of ['/lots', '/movements']) {
      const { status, text } = await rana.open(at(path, '2148-01-28'));
      expect([status, text.includes(NOTICE)]).toEqual([200, false]);
    }
  });

  test('an event counts as late if it is recorded over an hour afterwards, and a correction is dated like the entry it corrects', () => {
    const earlier = '2148-01-20T09:00:00.000Z';
    const recordedAt = '2148-02-01T09:00:00.000Z';
    const timing = (type: string, data: object) =>
      timingOf({ type, data, time: Date.parse(recordedAt) } as Recorded, () => earlier);
    expect(timing('OfferAccepted', {})).toBeUndefined();
    expect(timing('OfferAccepted', { occurredAt: '2148-02-01T08:00:00.000Z' })).toBeUndefined();
    const happenedAt = '2148-02-01T07:59:00.000Z';
    expect(timing('OfferAccepted', { occurredAt: happenedAt })).toEqual({ kind: 'late', happenedAt, recordedAt });
    expect(timing('CorrectionMade', { entry: 7 })).toEqual({ kind: 'correction', happenedAt: earlier, recordedAt });
  });
});
