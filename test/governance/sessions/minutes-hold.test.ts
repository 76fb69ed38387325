// Minutes are written and approved among random edits of agendas, proposals and memberships.
// Every text is a word of its own, such as `Note12`, so that it can be found in each rendering.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import readWorkbook from 'read-excel-file/node';
import { verifyCaseFile } from '#history/case-files';
import { buildCaseFileReport } from '#web/pages/history/case-files';
import { catalogue } from '#registry.ts';
import { keyShownTo } from '../../support/case-file.ts';
import type { Townsperson } from '../../support/person.ts';
import { Browser } from '../../support/plain-browser.ts';
import type { Reply } from '../../support/requests.ts';
import { SEED } from '../../support/seed.ts';
import { THOROUGH } from '../../support/thorough.ts';
import { openTown } from '../../support/town-builders.ts';
import type { TestTown } from '../../support/town.ts';

let town: TestTown;
let member: Browser;
let key: string;
let words = 0;

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  member = new Browser(town.url, { authorization: `Bearer ${town.oren.token}` });
  key = await keyShownTo(member);
});
afterAll(() => town.close());

const fresh = (kind: 'Item' | 'Note' | 'Deal' | 'Later' | 'Doubt'): string => `${kind}${++words}`;
const wordsIn = (text: string): string[] => text.match(/\b(Item|Note|Deal|Later|Doubt)\d+\b/g) ?? [];
const pick = <T>(all: readonly T[], n: number): T | undefined => all[n % all.length];
const resolution = (title: string) => ({ title, prose: 'For tea.', measure: { kind: 'resolution' } });

const REFUSALS = { closed: 'NoSuchSession', approved: 'MinutesAreApproved' };

const expectAccepted = ({ status, body }: Reply, ...unless: string[]) =>
  expect([undefined, ...unless]).toContain(status < 400 ? undefined : body['name']);

/** What the minutes should say about an item. */
interface Item {
  id: string;
  title: string;
  proposal?: string;
  isListed: boolean;
  note?: string;
  deals: { id: string; text: string }[];
  wasWrittenIn?: true;
}

class Meeting {
  path = '';
  items: Item[] = [];
  phase: 'open' | keyof typeof REFUSALS = 'open';
  guests: Townsperson[] = [];
  objections: string[] = [];
  /** Every note and agreement that was ever saved. */
  written: string[] = [];

  get agenda(): Item[] {
    const listed = this.items.filter(({ isListed }) => isListed);
    return [...listed.filter(({ proposal }) => proposal), ...listed.filter(({ proposal }) => !proposal)];
  }

  async open(): Promise<void> {
    const { zara, iva, makes, does, reads } = town;
    const [title, ...subjects] = [fresh('Item'), fresh('Item'), fresh('Item')];
    const proposal = await makes(iva, 'POST /proposals', resolution(title));
    await does(iva, `POST /proposals/${proposal}/submission`);
    await does(zara, `POST /proposals/${proposal}/admission`);
    const agenda = { proposals: [proposal], items: subjects.map((one) => ({ words: one })) };
    this.path = `/sessions/${await makes(zara, 'POST /sessions', { title: 'Round', place: 'Hall', ...agenda })}`;
    await does(zara, `POST ${this.path}/opening`);
    const listed = (await reads<{ agenda: { id: string; words?: string }[] }>(zara, this.path)).agenda;
    this.items = listed.map((one) => ({ title: one.words ?? title, ...one, isListed: true, deals: [] }));
  }

  /** Sends a request that must be refused from `phase` on, and otherwise accepted. Returns its reply if it was. */
  async send(request: string, body: object | undefined, refusedFrom: keyof typeof REFUSALS) {
    const reply = await town.tries(town.zara, request, body);
    const isRefused = this.phase === refusedFrom || this.phase === 'approved';
    if (isRefused) expect(reply.body['name']).toBe(REFUSALS[refusedFrom]);
    else expectAccepted(reply, 'AgendaUnchanged', 'NothingToDo');
    return isRefused ? undefined : reply;
  }

  async revise(items: Item[]): Promise<void> {
    const listed = items.filter(({ isListed }) => isListed);
    const agenda = {
      proposals: listed.flatMap(({ proposal }) => proposal ?? []),
      items: listed.filter(({ proposal }) => !proposal).map(({ id, title }) => ({ id, words: title })),
    };
    if (await this.send(`PUT ${this.path}/agenda`, agenda, 'closed')) this.items = items;
  }

  /** Runs `remember` if the request was accepted. */
  async write(request: string, text: string, body: object, remember: (id: string) => void): Promise<void> {
    const reply = await this.send(request, body, 'approved');
    if (!reply) return;
    this.written.push(text);
    remember(reply.body['id'] as string);
  }

  /** An item is named by its number if it has one and `n` is even, and otherwise by its id. */
  name(item: Item, n: number) {
    return item.isListed && n % 2 === 0 ? { item: this.agenda.indexOf(item) + 1 } : { itemId: item.id };
  }

  change = (item: Item, patch: Partial<Item>) => this.items.map((one) => (one === item ? { ...one, ...patch } : one));
}

const STEPS: Record<string, (meeting: Meeting, item: Item, n: number) => Promise<unknown>> = {
  note(meeting, item, n) {
    const note = fresh('Note');
    return meeting.write(
      `POST ${meeting.path}/notes`,
      note,
      { ...meeting.name(item, n), note },
      () => (item.note = note),
    );
  },
  agree(meeting, item, n) {
    const terms = { text: fresh('Deal'), who: town.oren.id, ...meeting.name(item, n) };
    return meeting.write(`POST ${meeting.path}/agreements`, terms.text, terms, (id) =>
      item.deals.push({ id, text: terms.text }),
    );
  },
  async correct(meeting, item, n) {
    const deal = pick(item.deals, n);
    const text = fresh('Deal');
    if (deal)
      await meeting.write(`PUT ${meeting.path}/agreements/${deal.id}`, text, { text }, () => (deal.text = text));
  },
  async strike(meeting, item, n) {
    const deal = pick(item.deals, n);
    if (!deal || !(await meeting.send(`DELETE ${meeting.path}/agreements/${deal.id}`, undefined, 'approved'))) return;
    item.deals.splice(item.deals.indexOf(deal), 1);
    item.wasWrittenIn = true;
  },
  async tick(meeting, item, n) {
    const deal = pick(item.deals, n);
    const request = `PUT ${meeting.path}/agreements/${deal?.id}/done`;
    if (deal) expectAccepted(await town.tries(town.zara, request, { done: true }), 'NothingToTick', 'NothingToDo');
  },
  async object({ path, objections }, item, n) {
    const objection = { agreement: pick(item.deals, n)?.id, statement: fresh('Doubt') };
    const reply = await town.tries(town.iva, `POST ${path}/objections`, objection);
    expectAccepted(reply, 'ObjectionStands');
    if (reply.status < 400) objections.push(reply.body['id'] as string);
  },
  async withdraw({ path, objections }) {
    if (objections.length > 0) await town.does(town.iva, `DELETE ${path}/objections/${objections.shift()}`);
  },
  correctAttendance: (meeting, _, n) =>
    meeting.send(`PUT ${meeting.path}/attendees/${town.iva.id}`, { present: n % 2 === 0 }, 'approved'),
  reword: (meeting, item) =>
    meeting.revise(meeting.change(item, item.proposal || !item.isListed ? {} : { title: fresh('Item') })),
  reorder: (meeting, item) => meeting.revise([item, ...meeting.items.filter((one) => one !== item)]),
  takeOffOrPutBack: (meeting, item) => meeting.revise(meeting.change(item, { isListed: !item.isListed })),
  retitle: (meeting) =>
    town.does(
      town.iva,
      `POST /proposals/${meeting.items.find((one) => one.proposal)?.proposal}/revisions`,
      resolution(fresh('Later')),
    ),
  async join(meeting) {
    const guest = await town.member(`Guest ${++words}`);
    meeting.guests.push(guest);
    if (meeting.phase === 'open') await town.does(guest, `PUT ${meeting.path}/presence`);
  },
  async leave({ guests }) {
    const guest = guests.pop();
    if (guest) await town.does(guest, 'POST /membership/resignation');
  },
};

const steps = fc.array(
  fc.tuple(fc.constantFrom('note', 'agree', 'agree', ...Object.keys(STEPS)), fc.nat(99), fc.nat(99)),
  {
    minLength: 12,
    maxLength: 20,
  },
);

async function play(meeting: Meeting, script: readonly [string, number, number][]): Promise<void> {
  for (const [step, which, n] of script) await STEPS[step]!(meeting, pick(meeting.items, which)!, n);
  await town.passes({});
}

async function readEveryCopy({ path }: Meeting) {
  const fetchAs = (to: string) => fetch(town.url + to, { headers: { authorization: `Bearer ${town.oren.token}` } });
  const { html } = await member.open(`${path}/minutes`);
  const file = await member.open(`/case-files/meeting/${path.slice(-36)}?with=names`);
  const sheets = await readWorkbook(Buffer.from(await (await fetchAs('/sessions.xlsx')).arrayBuffer()));
  const begins = sheets[0]!.data.slice(1).find((row) => row[1] === 'Round')![0];
  return {
    ofVisitor: (await town.anybody.reads(`${path}/minutes`)).text,
    ofMeeting: (await new Browser(town.url).open(path)).text.split(' Agenda ').at(-1)!,
    markdown: await (await fetchAs(`${path}/minutes`)).text(),
    page: html.slice(html.indexOf('<main'), html.indexOf('<section class="fold share')),
    file: buildCaseFileReport(verifyCaseFile(Buffer.from(file.html), key, catalogue).summary, 'en').outcome.join('\n'),
    rows: sheets[1]!.data.filter((row) => row[1] === 'Round' && Number(row[0]) === Number(begins)),
  };
}

async function expectFaithfulCopies(meeting: Meeting): Promise<string> {
  const { markdown, ofVisitor, ofMeeting, page, file, rows } = await readEveryCopy(meeting);
  const passages = markdown
    .split(/^## /m)
    .find((part) => part.startsWith('Agenda'))!
    .split(/^### /m)
    .slice(1);
  const kept = meeting.items.filter(
    ({ isListed, note, deals, wasWrittenIn }) => !isListed && (note ?? deals[0] ?? wasWrittenIn),
  );
  const found = passages.map((passage) => [
    wordsIn(passage)[0],
    ...[...passage.matchAll(/^- (?:We agreed: )?((?:Note|Deal)\d+)/gm)].map(([, word]) => word),
  ]);
  const expected = [...meeting.agenda, ...kept].map(({ title, note, deals }) => [
    title,
    ...(note ? [note] : []),
    ...deals.map(({ text }) => text),
  ]);
  const listed = meeting.agenda.length;
  expect(found.slice(0, listed)).toEqual(expected.slice(0, listed));
  expect(new Set(found.slice(listed))).toEqual(new Set(expected.slice(listed)));
  const standing = expected.flat();
  expect(wordsIn(markdown).filter((word) => meeting.written.includes(word) && !standing.includes(word))).toEqual([]);

  expect(wordsIn(page)).toEqual(wordsIn(markdown));
  // Only the case file keeps objections that were withdrawn, and only members read any.
  expect(wordsIn(file.replaceAll(/^Objections: Struck out.*/gm, ''))).toEqual(
    wordsIn(markdown.replaceAll(/^### Struck out.*/gm, '')),
  );
  const publicWordsIn = (text: string) => wordsIn(text).filter((word) => !word.startsWith('Doubt'));
  expect(wordsIn(ofVisitor)).toEqual(publicWordsIn(markdown));
  expect(wordsIn(ofMeeting).filter((word) => !word.startsWith('Later'))).toEqual(publicWordsIn(passages.join()));
  const lines = markdown.match(/^- .*/gm)!.map((line) =>
    line
      .slice(2)
      .replace(/ \(position \d+\)$/, '')
      .replaceAll('\\', ''),
  );
  expect(rows.map((row) => row[4])).toEqual(lines);
  return markdown;
}

/** Without what stands apart: objections, what happened since, and the annex. */
const approvedTextOf = (markdown: string): string =>
  markdown
    .split(/^## (Objections|Since then|Texts and counts)$/m)[0]!
    .replaceAll(/^- Iva objected .*\n/gm, '')
    .trim();

test(
  'no note is lost or moved, all copies agree, and nothing after the approval changes the approved text',
  () =>
    fc.assert(
      fc.property(steps, steps, steps, async (during, afterwards, onceApproved) => {
        const { zara, oren, iva, does, makes, reads } = town;
        const meeting = new Meeting();
        await meeting.open();
        await play(meeting, during);
        await expectFaithfulCopies(meeting);
        await does(zara, `POST ${meeting.path}/close`);
        meeting.phase = 'closed';
        await play(meeting, afterwards);

        await town.passes({ days: 1 });
        const approvedIn = await makes(zara, 'POST /sessions', { title: 'Next', place: 'Hall' });
        await does(zara, `POST /sessions/${approvedIn}/opening`);
        for (const one of [oren, iva]) await does(one, `PUT /sessions/${approvedIn}/presence`);
        const { revision } = await reads(oren, `${meeting.path}/approval`);
        await does(oren, `POST ${meeting.path}/approval`, { approvedIn, revision });
        meeting.phase = 'approved';
        await town.passes({});
        const approved = approvedTextOf(await expectFaithfulCopies(meeting));
        expect(approved).toContain('Approved at “Next”');

        await does(zara, `DELETE /sessions/${approvedIn}/attendance/${iva.id}`);
        await town.passes({ days: 1 });
        await play(meeting, onceApproved);
        expect(approvedTextOf(await expectFaithfulCopies(meeting))).toBe(approved);
      }),
      { seed: SEED, numRuns: THOROUGH ? 30 : 6, endOnFailure: true },
    ),
  300_000,
);
