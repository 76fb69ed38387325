// Nobody is offered what she may not do. Follows the links and sends the forms that two people from outside get in the
// example town.
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { readExample } from '#cli/story/example.ts';
import { logFileIn, openLogReader } from '#event-log';
import { after, instantOf, RunningClock } from '#kernel';
import { followLinks, kindOf } from '../support/crawler.ts';
import { copyExample } from '../support/example.ts';
import { fillFormsIn, type Answers, type FilledForm } from '../support/filled-forms.ts';
import { browserOf, textOf, type PageSeen } from '../support/plain-browser.ts';
import { dataOf, done, headOf } from '../support/requests.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { join as accept, type Invitation } from '../support/town.ts';
import { makeAuditor } from '../tours/outside-auditor.ts';

const files = temporaryDirectory();
let here: ServiceHere;
let answers: Answers;
let auditor: string;
let outsider: string;

beforeAll(async () => {
  await copyExample(files.path);
  const data = join(files.path, 'example');
  const reader = openLogReader(logFileIn(data));
  const clock = new RunningClock(reader.head().time);
  reader.close();
  here = await startTestService({ data, clock });
  const now = instantOf(here.service.stores.clock.now());
  const playing = (part: string) => readExample(data)!.cast.find(({ key }) => key === part)!.person;
  const post = (path: string, token: string, body: object) => done(here.url, 'POST', path, { token, body });
  const issued = await post('/tokens', await here.operatorToken(), { person: playing('steward') });
  const steward = issued.body['token'] as string;
  const firstOf = async (path: string) =>
    ((await done(here.url, 'GET', path, { token: steward })).body['rows'] as [{ key: string }])[0].key;
  answers = { day: now.slice(0, 10), byName: { newPlace: 'The shed', label: await firstOf('/lots') } };
  const until = after(now, { days: 30 });
  const fund = dataOf(await post('/parties', steward, { kind: 'external', name: 'City Fund' }))['party'] as string;
  const invited = await post(`/parties/${fund}/invitations`, steward, { until });
  auditor = (await accept(here.url, invited.body as Invitation, 'Runa')).id;
  outsider = playing('outsider');
  // Her page links to the vote that elected her, so that must exist.
  await makeAuditor(here, auditor, until, await firstOf('/proposals'));
  await post('/incidents', steward, { kind: 'leak' });
  await done(here.url, 'GET', `/incidents?waitFor=${await headOf(here.url)}`, { token: steward });
}, 900_000);
afterAll(async () => {
  await here.close();
  files.remove();
});

/** A workbook has the same readers as its CSV, and takes much longer. */
const asCsv = (url: URL): URL => new URL(url.href.replace('.xlsx', '.csv'));

/** Of the forms that have the same name, a reader sends one. */
const nameOf = ({ method, action, fields }: FilledForm): string =>
  [method, kindOf(action), ...new Set(fields.map(([name]) => name.replace(/:.*/, '')))].join(' ');

/** Sent last and in this order, because each takes away what other forms need. */
const FINAL = ['/refusal', '/loan', '/handover', '/containers', '/resignation', '/erasure-request'];
const turnOf = ({ action }: FilledForm): number => FINAL.findIndex((end) => action.endsWith(end));

/**
 * Refusals that have nothing to do with the reader's role. Any other one fails the test, even one for a field, since
 * it could hide the refusal that would come next.
 */
const EXCUSED = [
  /^post \/verify: 422 .*This is not a case file/,
  /^post \/requests: 422 .*Protocol: Waste Sovereignty/,
  // Earlier forms have accepted that offer, and offered the lot to somebody else.
  /^post \/lots\/:\/offers\/:\/refusal: 409 .*This offer is not open/,
  /^post \/containers: 409 .*This lot is already on offer/,
];

const mainOf = (html: string): string => html.slice(html.indexOf('<main'));

/** Such a page opens, only to say that the reader may not do it. */
const lacksItsForm = (path: string, html: string): boolean =>
  !mainOf(html).includes('<form') && (path.endsWith('/new') || /(<h1[^>]*|class="big")>Only members/.test(html));

async function tryEverything(person: string) {
  const reader = await browserOf(here, person);
  const faults: string[] = [];
  const forms = new Map<string, FilledForm & { readonly from: string }>();
  function collectForms(html: string, path: string): void {
    for (const form of fillFormsIn(html, path, answers))
      if (!forms.has(nameOf(form))) forms.set(nameOf(form), { ...form, from: kindOf(path) });
  }
  function check({ method, action, from }: FilledForm & { readonly from: string }, { status, html }: PageSeen): void {
    const why = textOf(/<[^<]*id="mend".*/s.exec(html)?.[0] ?? mainOf(html)).slice(0, 120);
    if (status >= 400) faults.push(`${method} ${kindOf(action)}: ${status} (from ${from}) ${why}`);
  }

  for await (const { address, from, url, seen } of followLinks(here.url, reader.cookie, asCsv)) {
    const fault = seen.fault ?? (lacksItsForm(url.pathname, seen.html) && 'has no form');
    if (fault) faults.push(`${seen.kind}: ${fault} (${address}, from ${from})`);
    if (seen.is === 'page' && !seen.kind.includes('asOf')) collectForms(seen.html, url.pathname);
  }
  // A search, or the first step of a form, can lead to more forms.
  for (const form of forms.values()) {
    if (form.method === 'post') continue;
    const path = form.action.replace(/\?.*/, '');
    const page = await reader.open(`${path}?${new URLSearchParams(form.fields)}`);
    if (lacksItsForm(path, page.html)) faults.push(`${path}: has no form (from ${form.from})`);
    check(form, page);
    collectForms(page.html, path);
  }
  const posts = [...forms.values()].filter(({ method }) => method === 'post').toSorted((a, b) => turnOf(a) - turnOf(b));
  // Each gets its own sign-in, because some forms end it.
  for (const form of posts) check(form, await (await browserOf(here, person)).send(form.action, form.fields));
  return {
    faults: faults.filter((fault) => !EXCUSED.some((excuse) => excuse.test(fault))),
    sent: posts.map(({ action }) => kindOf(action)),
  };
}

test('an outside auditor is asked for nothing, and is refused no link and no form that she is offered', async () => {
  const today = await (await browserOf(here, auditor)).open('/');
  const { faults, sent } = await tryEverything(auditor);
  expect(faults).toEqual([]);
  expect(today.text).toContain('Runa, nothing is waiting for you');
  expect(sent).toContain('/roles/auditor/resignation');
}, 600_000);

test('an outsider is refused no link and no form that he is offered', async () => {
  const { faults, sent } = await tryEverything(outsider);
  expect(faults).toEqual([]);
  expect(sent).toEqual(expect.arrayContaining(['/requests', '/containers']));
}, 600_000);
