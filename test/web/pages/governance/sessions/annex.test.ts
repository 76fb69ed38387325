// Every copy of the minutes has the annex, and nothing that happens later changes its words.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import readWorkbook from 'read-excel-file/node';
import { verifyCaseFile } from '#history/case-files';
import { buildCaseFileReport } from '#web/pages/history/case-files';
import { catalogue } from '#registry.ts';
import { keyShownTo } from '../../../../support/case-file.ts';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { openTown } from '../../../../support/town-builders.ts';
import type { TestTown } from '../../../../support/town.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

let town: TestTown;
let zara: Browser;
let path: string;

const fetchAsMember = (to: string) => fetch(town.url + to, { headers: { authorization: `Bearer ${town.oren.token}` } });
const readAnnex = async (): Promise<string> =>
  (await (await fetchAsMember(`${path}/minutes`)).text()).split('## Texts and counts')[1] ?? '';

/** Calls the vote on a measure, casts the founders' ballots, and waits for its result. */
async function voteOn(title: string, measure: object, choice = 'yes'): Promise<void> {
  const { charterRevision: writtenAgainst } = await town.reads(town.iva, '/community');
  const text = { title, prose: 'As discussed.', measure, writtenAgainst };
  const at = `/proposals/${await town.makes(town.iva, 'POST /proposals', text)}`;
  await town.does(town.iva, `POST ${at}/submission`);
  await town.does(town.zara, `POST ${at}/admission`);
  await town.does(town.zara, `POST ${at}/freeze`);
  await town.passes({});
  for (const voter of [town.zara, town.oren, town.iva]) await town.does(voter, `PUT ${at}/ballot`, { choice });
  await town.passes({ hours: 1 });
}

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 }, reading: {}, voting: { hours: 1 } } });
  zara = await browserOf(town.service, town.zara.id);
  await town.addsMaterial('linen');
  path = `/sessions/${await town.makes(town.zara, 'POST /sessions', { title: 'Asembly', place: 'Hall' })}`;
  await town.does(town.zara, `POST ${path}/opening`);
  const clauses = [{ id: 'stays', kind: 'untouchable', materials: ['linen'], parties: 'all-external', exceptions: [] }];
  await voteOn('Linen stays', {
    kind: 'adopt-protocol',
    protocol: 'linen-stays',
    clauses,
    until: town.in({ days: 30 }),
  });
  await voteOn('New statutes', {
    kind: 'change-charter-text',
    text: 'We share.\nWe meet in spring.',
    replaces: 'What we reclaim is ours.',
  });
  await town.does(town.oren, `PUT ${path}/presence`);
  await voteOn('Slower', { kind: 'change-rules', rules: { timelock: { ordinary: { seconds: 1 } } } });
  const options = [town.oren, town.iva].map(({ id: person }, index) => ({
    option: `c${index}`,
    title: `${['Oren', 'Iva'][index]} becomes a keeper`,
    prose: 'Knows the yard.',
    measure: { kind: 'grant-role', person, role: 'keeper' },
  }));
  await voteOn('A keeper', { kind: 'choose-one', method: 'approval', options }, 'c1');
  await town.does(town.zara, `POST ${path}/close`);
  await town.passes({});
});
afterAll(() => town.close());

test('the page, Markdown, the workbook and the case file have every wording and count', async () => {
  const file = await zara.open(`/case-files/meeting/${path.slice(-36)}?with=names`);
  const { summary } = verifyCaseFile(Buffer.from(file.html), await keyShownTo(zara), catalogue);
  const sheets = await readWorkbook(Buffer.from(await (await fetchAsMember('/sessions.xlsx')).arrayBuffer()));
  const copies = [
    (await zara.open(`${path}/minutes`)).text,
    await readAnnex(),
    sheets[1]!.data.flat().join(' '),
    buildCaseFileReport(summary, 'en').outcome.join(' '),
  ];
  for (const copy of copies)
    expect(copy.replaceAll(/\s+/g, ' ')).toMatch(
      /may take linen.*ends by itself on 31 March 2147\..*It needed more than 50%.*becomes: “We share\. We meet in spring\.”.*1 second.*Oren: 0 votes\..*Iva: 3 votes\. Elected\..*Present from then on: Oren\./,
    );
});

test('a visitor reads the annex without names', async () => {
  const { text } = await new Browser(town.url).open(`${path}/minutes`);
  expect(text).toContain('Candidate 2: 3 votes. Elected.');
  for (const copy of [text, (await town.anybody.reads(`${path}/minutes`)).text])
    expect(copy).not.toMatch(/Oren|Iva|Zara/);
});

test('a later change of the charter leaves the annex as it was', async () => {
  const before = await readAnnex();
  await voteOn('Slower still', { kind: 'change-rules', rules: { timelock: { charter: { days: 2 } } } });
  await town.passes({ days: 2 });
  expect((await zara.open('/charter')).text).toContain('2 days');
  expect(await readAnnex()).toBe(before);
});

test('a corrected title is marked, as is a corrected name', async () => {
  const fields = fieldsOn((await zara.open(`${path}/title`)).html, `${path}/title`);
  await zara.send(`${path}/title`, { ...fields, title: 'Assembly' });
  await town.does(town.oren, `PUT /persons/${town.oren.id}/name`, { name: 'Oren Voss' });
  await town.passes({});
  expect((await zara.open(`${path}/minutes`)).text).toMatch(
    /Minutes: Assembly .*The title was changed by Zara on .*Hidden from other readers: “Asembly”.*Since then .*It now reads: Oren Voss\./,
  );
});
