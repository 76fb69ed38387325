// Who judges a disputed election, and what its case file tells.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { verifyCaseFile } from '#history/case-files';
import { buildCaseFileReport } from '#web/pages/history/case-files';
import { catalogue } from '#registry.ts';
import { election, openAssembly, type Assembly } from '../../governance/room/assembly.ts';
import { keyShownTo } from '../../support/case-file.ts';
import type { Somebody } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';

let a: Assembly;
beforeEach(async () => {
  a = await openAssembly({ privateDecisions: false });
});
afterEach(() => a.town.close());

async function decide(proposal: string, choices: readonly string[]): Promise<void> {
  await a.cast(proposal, choices);
  await a.town.passes({ minutes: 15 });
}

/** Rosa proposes it, and the first six members vote in the room. */
async function holds(measure: object, choices: readonly string[]): Promise<string> {
  const proposal = await a.admitted('Elect stewards', measure);
  await a.triesVote(await a.opens(await a.calls([proposal]), a.members.slice(0, 6)), proposal);
  await decide(proposal, choices);
  return proposal;
}

async function judgesOf(proposal: string, by: Somebody): Promise<string[]> {
  const complaint = { irregularity: 'miscount', affected: 1, remedy: 'recount', reasons: 'It went too fast.' };
  const dispute = await a.town.makes(by, `POST /proposals/${proposal}/disputes`, complaint);
  const { lot } = await a.town.reads<{ lot: { arbiters: string[] } }>(by, `/proposals/${proposal}/disputes/${dispute}`);
  return lot.arbiters.toSorted();
}

/** What the page says, and what a verifier says. */
async function versionsOf({ id }: Somebody, path: string): Promise<string[]> {
  const browser = await browserOf(a.town.service, id);
  const { html, text } = await browser.open(`/case-files/vote/${path}`);
  const { summary } = verifyCaseFile(Buffer.from(html), await keyShownTo(browser), catalogue);
  return [
    text,
    buildCaseFileReport(summary, 'en')
      .outcome.join(' ')
      .replaceAll(/\p{Cf}/gu, ''),
  ];
}

const TIED_FOR_THIRD = ['c0,c3,c2,c4', 'c0,c3,c2,c4', 'c0,c3,c2', 'c0,c3,c2', 'c0,c3,c4', 'c0,c1,c4'];

test('if the old board stands, other members judge, and the file gives the winners and every candidate’s votes', async () => {
  const { zara, oren, iva, rosa, joao, bea, caio, dina } = a;
  const proposal = await holds(election([zara, oren, iva, rosa, joao], 3), TIED_FOR_THIRD);
  expect(await judgesOf(proposal, joao)).toEqual([bea.id, caio.id, dina.id].toSorted());
  for (const version of await versionsOf(joao, `${proposal}?with=names`))
    expect(version).toContain(
      'Elected: Zara and Rosa. Iva and João were tied. Zara: 6 votes. Rosa: 5 votes. Iva: 4 votes. João: 4 votes. Oren: one vote.',
    );
  for (const version of await versionsOf(dina, proposal)) {
    expect(version).toMatch(/Elected: person (\w) and person (\w)\..* Person \1: 6 votes\. Person \2: 5 votes\./);
    expect(version).not.toMatch(/Zara|Rosa/);
  }
});

test('an outsider’s file of a ranked election gives the order, and each candidate’s votes against no change', async () => {
  const ranked = { ...election([a.joao, a.bea], 1), method: 'ranked', seats: undefined, replacesHolders: undefined };
  const proposal = await holds(ranked, ['c1>c0', 'c1>c0', 'c1', 'c1>status-quo', 'c0>c1', 'status-quo']);
  const rana = await a.town.representative(await a.town.party('external', 'Meridian'), 'Rana');
  for (const version of await versionsOf(rana, proposal))
    expect(version).toMatch(
      /Elected: person (\w)\..*best first: Person \1: 5 for and 1 against.* Person \w: 3 for and 2 against/,
    );
});

test('a runoff is judged by nobody who proposed its first round or stood in it', async () => {
  const { zara, oren, iva, joao, bea, caio, dina } = a;
  const first = await holds(election([zara, oren, iva, joao, bea], 3), TIED_FOR_THIRD);
  const second = await a.town.makes(iva, `POST /proposals/${first}/runoff`);
  await a.town.passes({});
  await decide(second, ['c4', 'c4', 'c4', 'c4', 'c2', 'c2']);
  expect(await judgesOf(second, caio)).toEqual([dina.id]);
  const { text } = await (await browserOf(a.town.service, dina.id)).open(`/proposals/${second}`);
  expect(text).toMatch(/Nobody could judge a dispute of yours.*Propose an arbiter/);
  expect(text).not.toContain('Dispute this vote');
});
