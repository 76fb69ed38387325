// Cases over HTTP: who finds them, who is told, and what a ruling leads to.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { verifyCaseFile } from '#history/case-files';
import { derivedId, type Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { keyShownTo } from '../../../../support/case-file.ts';
import { journey } from '../../../../support/journey.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { smtpServer, type SmtpServer } from '../../../../support/smtp-server.ts';
import type { Somebody } from '../../../../support/person.ts';
import { kg, openTown, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { until } from '../../../../support/until.ts';
import { fieldsOn } from '../../../form-fields.ts';
import { sellOnPage } from '../../../../support/sale-form.ts';

journey();

const SOLD = 'ownership-and-custody';
let town: TownWithYard;
let mail: SmtpServer;
let kim: Browser, mara: Browser, rana: Browser, zara: Browser, oren: Browser;
let material: string;

beforeAll(async () => {
  mail = await smtpServer();
  town = await openTownWithYard({ argv: ['--mail', `smtp://127.0.0.1:${mail.port}?from=town@quay.example`] });
  const signIn = ({ id }: Somebody) => browserOf(town.service, id);
  [kim, mara, rana] = [await signIn(town.kim), await signIn(town.mara), await signIn(town.rana)];
  [zara, oren] = [await signIn(town.zara), await signIn(town.oren)];
  material = await town.material();
});
afterAll(async () => {
  await town.close();
  await mail.close();
});

async function sale(): Promise<{ lot: string; transfer: string }> {
  const lot = await town.lot(material, 100);
  const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: town.meridian, passes: SOLD });
  await town.does(town.rana, `POST /lots/${lot}/offers/${transfer}/acceptance`);
  return { lot, transfer };
}

async function opens(browser: Browser, fields: Record<string, string>): Promise<string> {
  const { location, text } = await browser.send('/cases', {
    statement: 'It was <b>90</b> kg.',
    'evidence[]': '',
    ...fields,
  });
  if (location === null) throw new Error(text);
  return location;
}

const formFor = (named: Record<string, string>) => `/cases/new?${new URLSearchParams(named).toString()}`;
const logged = ({ service }: Pick<TownWithYard, 'service'> = town) =>
  service.service.stores.log.readAll(0, 10_000).flatMap((one) => toRecordedEvent(catalogue, one) ?? []);

test('both sides are heard, and an upheld complaint leads a keeper to the correction', async () => {
  const named = await sale();
  expect((await rana.open(`/transfers/${named.transfer}/arrival`)).text).toContain('Dispute this handover');
  expect((await rana.open(formFor(named))).text).toContain('3 judges will be drawn at random');
  const path = await opens(rana, named);
  expect((await kim.open('/')).text).toContain('Meridian opened a dispute: Handover of 100 kg of glass to Meridian.');
  expect((await zara.open('/')).text).toContain('You were drawn to judge a dispute');
  const early = (await zara.open(path)).text;
  expect(early).toContain('The judges will first wait for an answer');
  expect(early).not.toContain('Give my opinion');
  expect((await mara.open(path)).text).not.toContain('Give your side');

  expect((await kim.send(`${path}/statements`, { statement: '   ' })).text).toContain('Fill this in.');
  await kim.send(`${path}/statements`, { statement: 'Our scale is old.' });
  expect((await kim.open('/')).text).not.toContain('opened a dispute:');
  for (const judge of [zara, oren])
    await judge.send(`${path}/opinions`, { finding: 'upheld', reasons: 'The scale is off.' });

  const { text, html } = await rana.open(path);
  for (const said of ['the complaint was upheld', 'It was <b>90</b> kg.', 'Our scale is old.', 'upholds the complaint'])
    expect(text).toContain(said);
  expect(html).not.toMatch(/\b(Kim|Zara)\b|<b>90/);
  expect((await rana.open('/')).text).toContain('Read the outcome');
  const lot = await kim.open(`/lots/${named.lot}`);
  expect(lot.text).toMatch(/Disputed by Meridian on .* Upheld/);
  expect(lot.text).toContain('100 kg');
  const [, correction = ''] = /href="([^"]+)"[^>]*>Correct the amount/.exec((await kim.open(path)).html) ?? [];
  expect(correction).toMatch(new RegExp(`^/lots/${named.lot}/entries/\\d+$`));

  expect((await rana.open(`/transfers/${named.transfer}/arrival`)).text).not.toContain('Dispute this handover');
  expect(await rana.open(formFor(named))).toMatchObject({ status: 409, text: expect.stringContaining('it is final') });

  const entry = Number(correction.split('/').at(-1));
  const id = await town.makes(town.kim, `POST /lots/${named.lot}/corrections`, {
    entry,
    quantity: kg(90),
    isLost: true,
  });
  await town.does(town.lee, `POST /corrections/${id}/confirmation`);
  const history = (await kim.open(`/record?about=${named.lot}`)).text;
  expect(history).toMatch(
    /Kim corrected .* from 100 kg to 90 kg\. Confirmed by Lee\..* upheld the complaint .* 2 to 0/,
  );
  expect((await kim.open(`/lots/${named.lot}`)).text).toContain('Sale of glass: 90 kg instead of 100 kg');
  expect((await rana.open(`/transfers/${named.transfer}/arrival`)).text).toContain(
    'Accepted 100 kg Refused 0 kg Difference at the buyer’s scale 0 kg Keepers corrected the accepted amount to 90 kg',
  );

  const late = await kim.send(`${path}/statements`, { statement: 'One more thing.' });
  expect([late.status, late.text]).toEqual([409, expect.stringContaining('One more thing.')]);
});

test('a corrected complaint keeps its place, and both sides and the case file see that it was corrected', async () => {
  const path = await opens(rana, await sale());
  await kim.send(`${path}/statements`, { statement: 'Our scale is old.' });
  const before = await town.head();
  const [, form = ''] = /class="correct[^>]*href="([^"]+)"/.exec((await rana.open(path)).html) ?? [];
  expect((await kim.open(path)).html).not.toContain(form);
  expect((await kim.open(form)).status).toBe(403);
  const fields = fieldsOn((await rana.open(form)).html, form);
  expect((await rana.send(form, fields)).location).toBe(path);
  expect((await rana.open(path)).text).not.toContain('Corrected by');
  const told = 'Rana corrected their statement';
  expect((await kim.open('/?waits=all')).text).not.toContain(told);
  await rana.send(form, { ...fields, statement: 'It was 80 kg.' });
  expect((await kim.open('/?waits=all')).text).toContain(told);
  expect((await rana.open('/?waits=all')).text).not.toContain(told);

  const history = /It was 80 kg\. (Correct this )?Corrected by Rana .* It was <b>90<\/b> kg\..* Our scale is old/;
  expect((await rana.open(path)).text).toMatch(history);
  expect((await rana.open(`${path}?asOf=${before}`)).text).not.toMatch(/80 kg|Correct/);
  expect((await kim.open(path)).text).toMatch(/^(?!.*<b>90).*It was 80 kg\. Corrected by Rana/);
  expect((await kim.open(`${path}?asOf=${before}`)).text).toMatch(/^(?!.*<b>90).*It was 80 kg\./);
  const { text, html } = await kim.open(`${path.replace('/cases', '/case-files/case')}?with=names`);
  expect(text).toMatch(/Rana, speaking for Meridian, .* They corrected their text on .* It was 80 kg\./);
  const { disclosed } = verifyCaseFile(Buffer.from(html), await keyShownTo(kim), catalogue).summary;
  expect(Object.values(disclosed?.statements ?? {}).toSorted()).toEqual(['It was 80 kg.', 'Our scale is old.']);

  await zara.send(`${path}/opinions`, { finding: 'upheld', reasons: 'The scale is off.' });
  expect((await rana.open(path)).html).not.toContain(form);
  await rana.send(`${path}/withdrawal`);
});

describe('the case file of a disputed handover', () => {
  let file: string, lot: string;
  beforeAll(async () => {
    const named = await sale();
    ({ lot } = named);
    const path = await opens(rana, named);
    await kim.send(`${path}/statements`, { statement: 'Our scale is old.' });
    for (const judge of [zara, oren])
      await judge.send(`${path}/opinions`, { finding: 'upheld', reasons: 'The scale is off.' });
    const entry = Number(/\/entries\/(\d+)"[^>]*>Correct the amount/.exec((await kim.open(path)).html)?.[1]);
    const id = await town.makes(town.kim, `POST /lots/${named.lot}/corrections`, {
      entry,
      quantity: kg(90),
      isLost: true,
    });
    await town.does(town.lee, `POST /corrections/${id}/confirmation`);
    file = path.replace('/cases', '/case-files/case');
  });

  const disclosedTo = async (browser: Browser) => {
    const { html } = await browser.open(`${file}?with=names`);
    return verifyCaseFile(Buffer.from(html), await keyShownTo(browser), catalogue).summary.disclosed;
  };

  test('covers the case from complaint to outcome, and refers to people by role instead of name', async () => {
    const { text, html } = await mara.open(file);
    const told = [
      'The complaint The complainant, speaking for Meridian, disputed this handover',
      'What the other side said Person A, speaking for',
      'first recorded as 100 kg, and later corrected to 90 kg',
      'How each judge ruled .*Judge \\d upheld the complaint: The scale is off',
      'How it ended The complaint was upheld .* The amount was then corrected to 90 kg',
      'Person A ?: offered the material',
      'Not shown',
    ];
    expect(text).toMatch(new RegExp(told.join('.*')));
    expect(html).not.toMatch(/\b(Kim|Zara|Rana)\b|Our scale is old/);
    expect(html.slice(0, html.indexOf('<script'))).not.toContain(town.kim.id.slice(0, 8));
  });

  test('is offered on the lot’s page too, also to the outside party', async () => {
    expect((await rana.open(`/lots/${lot}`)).html).toContain(`/case-files/lot/${lot}/about`);
  });

  test('has a correction that the stock explains as a shortfall, and as less sold', async () => {
    expect((await mara.open(`/stock/changes?material=${material}`)).text).toMatch(
      /Changes what went to Meridian .* \+10 kg .* Short on arrival \(correction\) .* −10 kg/,
    );
  });

  test('includes names and statements only for a party or a judge, who is warned first', async () => {
    expect((await kim.open(`${file}/about`)).text).toMatch(/cannot be recalled.*Download with names and statements/);
    expect((await kim.open(`${file}?with=names`)).text).toMatch(
      /Rana, speaking for Meridian, .* It was <b>90<\/b> kg\..* Kim, .* Our scale is old\..*Zara upheld.*signed word People’s names/,
    );
    expect(Object.values((await disclosedTo(zara))?.people ?? {})).toContain('Rana');
    expect((await mara.open(`${file}/about`)).html).not.toContain('with=names');
    expect((await mara.open(`${file}?with=names`)).status).toBe(403);
  });

  test('gives an outside party both statements, but no member’s name', async () => {
    const disclosed = await disclosedTo(rana);
    expect(disclosed?.people).toEqual({ [town.rana.id]: 'Rana' });
    expect(Object.values(disclosed?.statements ?? {})).toEqual(['It was <b>90</b> kg.', 'Our scale is old.']);
  });
});

test('a case file leaves out the name and words of somebody who was erased, even as of an earlier moment', async () => {
  const edda = await town.member('Edda', ['keeper']);
  const complaint = { lot: await town.lot(material, 5), statement: 'The lid was cracked.' };
  const id = await town.makes(edda, 'POST /cases', complaint);
  const { statements } = await town.reads<{ statements: [{ key: string }] }>(edda, `/cases/${id}`);
  await town.does(edda, `PUT /cases/${id}/statements/${statements[0].key}`, { statement: 'The crate was cracked.' });
  const file = `/case-files/case/${id}?with=names&asOf=${logged().at(-1)?.position}`;
  expect((await kim.open(file)).text).toMatch(/Edda, .* The crate was cracked/);
  await town.does(edda, `POST /persons/${edda.id}/erasure-request`);
  await town.does(town.zara, `POST /persons/${edda.id}/erasure`);
  const [opened] = logged()
    .filter(({ type }) => type === 'CaseOpened')
    .slice(-1) as [Recorded];
  const { statement } = opened.data as { statement: string };
  await until(() => town.service.service.stores.secrets.open(statement) === undefined, 'her key to be destroyed');
  const { text, html } = await kim.open(file);
  expect(text).toMatch(/The complainant, .* What they wrote is not in this copy/);
  expect(html).not.toMatch(/Edda|cracked/);
  expect((await kim.open(`/cases/${id}`)).text).toMatch(/has been erased\. Corrected by a member/);
});

test('the other side, the judges and the complainant each get their letters', async () => {
  const readers = { kim: town.kim, zara: town.zara, rana: town.rana, mara: town.mara };
  const lettersTo = (name: string) => mail.taken.filter(({ to }) => to === `${name}@quay.example`);
  for (const [name, who] of Object.entries(readers)) {
    await town.does(who, 'PUT /my-page/contact', { address: `${name}@quay.example` });
    await town.passes({ seconds: 1 });
    const [, code] = /: ([0-9a-f]{12})$/m.exec(lettersTo(name).at(-1)?.message ?? '') ?? [];
    await town.does(who, 'POST /my-page/contact/confirmation', { code });
  }
  const path = await opens(rana, await sale());
  await town.passes({ seconds: 1 });
  await rana.send(`${path}/withdrawal`);
  await town.passes({ seconds: 1 });
  const kindsTo = (name: string) =>
    lettersTo(name).flatMap(({ message }) => /^Message-ID: <case-([a-z]+)-/m.exec(message)?.[1] ?? []);
  expect(Object.keys(readers).map(kindsTo)).toEqual([['opened', 'closed'], ['judge', 'closed'], ['closed'], []]);

  // Zara is named and Kim is a party, so Mara and Lee fill Zara's seat and the one that Oren gives up.
  const second = await opens(kim, { ...(await sale()), 'named[]:first': town.zara.id });
  await town.passes({ seconds: 1 });
  await oren.send(`${second}/recusal`);
  await town.passes({ seconds: 1 });
  expect([kindsTo('zara').at(-1), kindsTo('mara')]).toEqual(['opened', ['judge']]);
  await kim.send(`${second}/withdrawal`);
});

test('a former keeper is asked about a sale that they recorded, although they speak for no party', async () => {
  const lot = await town.lot(material, 5);
  const sam = await town.member('Sam', ['keeper']);
  const transfer = await town.makes(sam, `POST /lots/${lot}/offers`, { to: town.meridian, passes: SOLD });
  await town.does(town.rana, `POST /lots/${lot}/offers/${transfer}/acceptance`);
  await town.does(sam, 'POST /roles/keeper/resignation');
  const path = await opens(rana, { lot, transfer });
  const former = await browserOf(town.service, sam.id);
  expect((await former.open('/')).html).toContain(`href="${path}"`);
  await former.send(`${path}/statements`, { statement: 'I weighed it twice.' });
  expect((await former.open('/')).html).not.toContain(`href="${path}"`);
});

test('a private sale offers no invitation, and nothing says that its buyer accepted it', async () => {
  const lot = await town.lot(material, 5);
  const to = derivedId(derivedId(town.community, 'private buyers'));
  await sellOnPage(kim, lot, { to });
  const { html } = await zara.open(`/lots/${lot}`);
  expect(html).not.toContain(`/parties/${to}/invitations`);
  const [, transfer] = /transfer=([\w-]+)/.exec(html) ?? [];
  for (const path of [`/record?about=${lot}`, `/case-files/handover/${transfer}`, `/transfers/${transfer}/arrival`]) {
    const told = (await zara.open(path)).text;
    expect(told).toMatch(/without confirmation from Private buyers|not confirmed by Private buyers/);
    expect(told).not.toMatch(/(was|buyers) accepted/);
  }
});

test('a buyer who was invited from a sold lot’s page answers later sales themselves', async () => {
  const { does, makes } = town;
  const to = await makes(town.kim, 'POST /parties', { kind: 'external', name: 'Bottle Works' });
  const sold = await town.lot(material, 5);
  const next = await town.lot(material, 6);
  await does(town.kim, `POST /lots/${sold}/handovers`, { to, passes: SOLD });
  expect((await kim.open(`/lots/${sold}`)).text).not.toContain('Invite Bottle Works');
  const [, scope] = /name="scope\[\]" value="(\w+)"/.exec((await zara.open(`/lots/${sold}`)).html) ?? [];
  const { body } = await town.zara.posts(`/parties/${to}/invitations`, {
    scope: [scope],
    until: town.in({ days: 90 }),
  });
  await town.mara.accepts(body.invitation, body.code, 'Mara');
  await town.passes({});
  await town.refuses('AnswersForItself', town.kim, `POST /lots/${next}/handovers`, { to, passes: SOLD });
});

test('a subject has one open case at a time, and reopening it draws the same judges', async () => {
  const named = await sale();
  const first = await opens(rana, named);
  expect((await kim.open(formFor(named))).html).toContain(`href="${first}"`);
  expect((await rana.send(`${first}/withdrawal`)).location).toBe(first);
  const second = await opens(rana, named);
  const judges = async (path: string) => (await town.reads(town.rana, path))['judges'];
  expect(await judges(second)).toEqual(await judges(first));
});

test('a steward named in the complaint is heard, and is not drawn as a judge, even if the case is reopened', async () => {
  const subject = await sale();
  const named = { 'named[]:first': town.zara.id, 'named[]:second': '' };
  expect((await rana.open(formFor(subject))).html).not.toContain('named[]');
  const blank = await kim.send('/cases', { ...subject, ...named, statement: ' ' });
  expect(fieldsOn(blank.html, '/cases')).toMatchObject({ 'named[]:first': town.zara.id });
  await kim.send(`${await opens(kim, { ...subject, ...named })}/withdrawal`);

  expect((await kim.open(formFor(subject))).text).toContain('so it still names Zara, and nobody else');
  const renamed = await town.tries(town.kim, 'POST /cases', { ...subject, statement: 'Again.', named: [town.oren.id] });
  expect(renamed.body['name']).toBe('FirstNamesKept');
  const path = await opens(kim, subject);
  const judges = async () => (await town.reads<{ judges: string[] }>(town.kim, path)).judges;
  await town.passes({});
  expect(await judges()).toHaveLength(3);
  expect(await judges()).not.toContain(town.zara.id);

  expect((await mara.open(path)).html).toContain(`href="${path}/recusal"`);
  expect((await mara.send(`${path}/recusal`)).location).toBe(path);
  expect((await mara.open(path)).text).toMatch(/The complaint names Zara\..*Mara stepped aside\./);
  expect(await judges()).toHaveLength(3);

  await rana.send(`${path}/statements`, { statement: 'It was short.' });
  const opinion = { finding: 'rejected', reasons: 'It was right.' };
  expect((await town.tries(town.lee, `POST ${path}/opinions`, opinion)).body['name']).toBe('OtherSideNotHeard');
  expect((await zara.open('/?waits=all')).text).toContain('opened a dispute that names you');
  await zara.send(`${path}/statements`, { statement: 'I never touched the scale.' });
  for (const judge of (await judges()).slice(0, 2))
    await (await browserOf(town.service, judge)).send(`${path}/opinions`, opinion);
  const file = await kim.open(path.replace('/cases', '/case-files/case'));
  expect(file.text).toContain('Repeating the random draw gives the same judges.');
  expect((await rana.open(path)).html).not.toMatch(/\b(Zara|Oren)\b/);
});

test('a judge who stepped aside is not drawn when the case is opened again, and the panel keeps its size', async () => {
  const subject = await sale();
  const judgesOf = async (path: string) => (await town.reads<{ judges: string[] }>(town.kim, path)).judges.toSorted();
  const first = await opens(rana, subject);
  expect((await oren.send(`${first}/recusal`)).location).toBe(first);
  await rana.send(`${first}/withdrawal`);
  const second = await opens(rana, subject);
  expect(await judgesOf(second)).not.toContain(town.oren.id);
  expect(await judgesOf(second)).toEqual(await judgesOf(first));
  expect(await judgesOf(second)).toHaveLength(3);
  await kim.send(`${second}/statements`, { statement: 'Our scale is old.' });
  for (const judge of [zara, await browserOf(town.service, town.iva.id)])
    await judge.send(`${second}/opinions`, { finding: 'upheld', reasons: 'The scale is off.' });
  const file = await kim.open(second.replace('/cases', '/case-files/case'));
  expect(file.text).toContain('Repeating the random draw gives the same judges.');
});

test('an outsider sees neither the cases of others nor their files', async () => {
  const lot = await town.lot(material, 5);
  const { hash } = (await town.kim.brings('The tally', 'text/plain')).body as { hash: string };
  const path = await opens(kim, { lot, 'evidence[]': hash });
  expect((await mara.open(`${path}/evidence/${hash}`)).html).toBe('The tally');
  for (const hidden of [path, `${path}/evidence/${hash}`]) expect((await rana.open(hidden)).status).toBe(404);
  expect((await rana.open(formFor({ lot }))).status).toBe(403);
  expect((await rana.open('/cases')).html).not.toContain(path);

  const own = await opens(rana, await sale());
  expect((await rana.open(`${own}/evidence/${hash}`)).status).toBe(404);
});

test('if everybody is involved, the form says so beforehand, and the case lapses', async () => {
  const three = await openTown();
  const { zara: giver, oren: carrier, iva: holder, does, makes } = three;
  await three.addsMaterial('tin');
  const lot = await three.ownLot('tin', giver);
  for (const [from, to] of [
    [giver, carrier],
    [carrier, holder],
  ] as const) {
    const transfer = await makes(from, `POST /lots/${lot}/offers`, { to: to.id, passes: 'custody' });
    await does(to, `POST /lots/${lot}/offers/${transfer}/acceptance`);
  }
  const owner = await browserOf(three.service, giver.id);
  expect((await owner.open(formFor({ lot }))).text).toContain('Nobody can judge this dispute');
  const path = await opens(owner, { lot });
  await three.passes({ days: 8 });
  expect((await owner.open(path)).text).toContain('closed without a ruling');
  const lapsed = logged(three).findLast(({ type }) => type === 'CaseLapsed');
  expect(lapsed && catalogue.audienceOf(lapsed)).toEqual(['community', { party: giver.id }, { party: holder.id }]);
  await three.close();
});

test('an upheld complaint about a refusal leads to the rule, which stays in force', async () => {
  const clause = { kind: 'untouchable', id: 'stays', materials: [material], parties: 'all-external', exceptions: [] };
  await town.enacts('glass-stays', [clause]);
  const request = { party: town.meridian, lot: await town.lot(material, 5), purpose: 'Bottles' };
  await town.tries(town.rana, 'POST /requests', request);
  const [refusal = ''] = logged().flatMap(({ type, data }) =>
    type === 'SiphonAttempted' ? (data as { attempt: string }).attempt : [],
  );
  const path = await opens(rana, { refusal });
  for (const judge of [zara, oren])
    await judge.send(`${path}/opinions`, { finding: 'upheld', reasons: 'The rule is too wide.' });
  expect((await rana.open(`/refused-requests/${refusal}`)).text).toContain('Upheld');
  expect((await mara.open(path)).html).toContain('href="/protocols/glass-stays"');
  expect((await town.tries(town.rana, 'POST /requests', request)).body['name']).toBe('DeniedByProtocol');
});

test('a keeper disputes an offer that the rules denied', async () => {
  const stuff = await town.material('Copper');
  const clause = { kind: 'untouchable', id: 'stays', materials: [stuff], parties: 'all-external', exceptions: [] };
  await town.enacts('copper-stays', [clause]);
  await town.tries(town.kim, `POST /lots/${await town.lot(stuff, 5)}/offers`, { to: town.meridian, passes: SOLD });
  const [offer = ''] = /\/denied-offers\/[\w-]{36}/.exec((await kim.open('/denied-offers')).html) ?? [];
  expect((await mara.open(offer)).text).not.toContain('Dispute this refusal');
  const [, refusal = ''] = /cases\/new\?refusal=([\w-]+)/.exec((await kim.open(offer)).html) ?? [];
  const path = await opens(kim, { refusal });
  for (const judge of [zara, oren]) await judge.send(`${path}/opinions`, { finding: 'upheld', reasons: 'Too wide.' });
  const { text, html } = await kim.open(path);
  expect(text).toMatch(/Refusal of 5 kg of copper: the complaint was upheld/);
  expect(html).toContain('href="/protocols/copper-stays"');
  expect((await rana.open(path)).status).toBe(404);
});
