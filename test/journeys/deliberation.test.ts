// Deliberation: members comment, one steward hides a comment and another restores it, and an amendment becomes the
// text.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../support/journey.ts';
import { told, type Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

const DRAFT = { title: 'Quiet nights', prose: 'No shredder runs at night.', measure: { kind: 'resolution' } };

let town: TestTown;
let mara: Person;
let nils: Person;
let path: string;

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  [mara, nils] = [await town.member('Mara'), await town.member('Nils')];
  path = `/proposals/${(await mara.posts('/proposals', DRAFT)).body.id}`;
  await mara.posts(`${path}/submission`);
});
afterAll(() => town.close());

const comments = async (who: Person, as = '') =>
  (await who.reads(`${path}/comments${as}`, ...(as === '' ? [await town.head()] : []))).body.rows as Record<
    string,
    unknown
  >[];

describe('given a submitted proposal', () => {
  test('when Nils comments, then members read it and the public does not, before and after the admission', async () => {
    const { anybody } = town;
    expect(told(await nils.posts(`${path}/comments`, { text: 'Who runs it at night?' }))).toBe('200 CommentMade');
    expect(await comments(mara)).toMatchObject([
      { author: nils.id, text: 'Who runs it at night?', shown: 'community' },
    ]);
    expect(await comments(anybody)).toEqual([]);
    await town.zara.posts(`${path}/admission`);
    expect(await comments(anybody)).toEqual([]);
  });
});

describe('given a proposal in deliberation', () => {
  let comment: string;
  let before: number;

  test('when Nils comments publicly and edits the comment, then everybody can read both versions', async () => {
    const { anybody } = town;
    const made = await nils.posts(`${path}/comments`, { text: 'The baker does, and he is deaf.' });
    comment = `${path}/comments/${made.body.id}`;
    expect(told(await mara.posts(`${path}/comments`, { text: 'He is not.', replyTo: made.body.id }))).toBe(
      '200 CommentMade',
    );
    expect(told(await mara.puts(comment, { text: 'He hears well.' }))).toBe('403 NotTheAuthor');
    const edited = await nils.puts(comment, { text: 'The baker does.' });
    expect((await anybody.reads(comment, edited)).body).toMatchObject({
      text: 'The baker does.',
      texts: 2,
      history: { rows: [{ text: null }, { text: 'The baker does.' }] },
    });
    expect(await comments(anybody)).toMatchObject([
      { text: 'The baker does.', replyTo: null },
      { text: 'He is not.', replyTo: made.body.id },
    ]);
    before = await town.head();
  });

  test('when Zara hides it, then everybody sees that she did and why, but only Nils and stewards see its text, even as of the past', async () => {
    const { zara, oren } = town;
    const { anybody } = town;
    expect(told(await mara.posts(`${comment}/hiding`, { reason: 'About me.' }))).toBe('403 StewardRequired');
    expect(told(await zara.posts(`${comment}/hiding`, { reason: 'Names a neighbour.' }))).toBe('200 CommentHidden');
    expect((await comments(anybody))[0]).toMatchObject({
      state: 'hidden',
      hiddenBy: zara.id,
      reason: 'Names a neighbour.',
      text: null,
    });
    for (const reader of [mara, anybody]) {
      const { body } = await reader.reads(`${comment}?asOf=${before}`);
      expect([body.state, body.text, body.history.rows.map((row: { text: unknown }) => row.text)]).toEqual([
        'shown',
        null,
        [null, null],
      ]);
    }
    for (const reader of [nils, oren])
      expect((await reader.reads(comment, await town.head())).body.text).toBe('The baker does.');
    expect(told(await nils.puts(comment, { text: 'Somebody does.' }))).toBe('409 CommentIsHidden');
  });

  test('when Nils appeals, then another steward restores it, and it cannot be hidden again unless it changes', async () => {
    const { zara, oren, iva } = town;
    expect(told(await mara.posts(`${comment}/appeal`, { statement: 'Let him.' }))).toBe('403 NotTheAuthor');
    const appealed = await nils.posts(`${comment}/appeal`, { statement: 'He told me to say so.' });
    expect(told(appealed)).toBe('200 HidingAppealed');
    expect(told(await nils.posts(`${comment}/appeal`, { statement: 'Again.' }))).toBe('409 AppealedAlready');
    const waits = async (who: Person) => (await who.reads('/my-page', appealed)).body.waiting.appeals.length as number;
    expect(await Promise.all([oren, iva, zara, mara].map(waits))).toEqual([1, 1, 0, 0]);
    expect((await oren.reads(comment, appealed)).body.appeal).toBe('He told me to say so.');
    expect((await mara.reads(comment, appealed)).body.appeal).toBeNull();
    const decision = { restore: true, reason: 'With his leave.' };
    expect(told(await zara.posts(`${comment}/appeal-decision`, decision))).toBe('403 NotImpartial');
    const restored = await oren.posts(`${comment}/appeal-decision`, decision);
    expect(told(restored)).toBe('200 CommentRestored');
    expect((await town.anybody.reads(comment, restored)).body).toMatchObject({
      state: 'restored',
      text: 'The baker does.',
      decidedBy: oren.id,
      decisionReason: 'With his leave.',
    });
    expect(told(await iva.posts(`${comment}/appeal-decision`, decision))).toBe('409 NoAppeal');
    expect(told(await zara.posts(`${comment}/hiding`, { reason: 'Still.' }))).toBe('409 RestoredOnAppeal');
  });

  test('when Nils withdraws it, then nobody can read it any more', async () => {
    expect(told(await nils.deletes(comment))).toBe('200 CommentWithdrawn');
    expect((await comments(mara))[1]).toMatchObject({ state: 'withdrawn', text: null });
    expect((await mara.reads(`${comment}?asOf=${before}`)).body.text).toBeNull();
    expect(told(await nils.puts(comment, { text: 'I was right.' }))).toBe('409 CommentIsWithdrawn');
  });
});

describe('given a text that others want to change', () => {
  const amended = (title: string, against = 1) => ({ ...DRAFT, title, against });
  let first = '';
  let second = '';

  test('when Nils and Iva amend it, then everybody sees what would change, and it waits for Mara', async () => {
    const { iva } = town;
    expect(told(await mara.posts(`${path}/amendments`, amended('Mine')))).toBe('403 OwnProposal');
    expect(told(await nils.posts(`${path}/amendments`, amended('Too early', 2)))).toBe('409 AmendmentOutdated');
    expect(told(await nils.posts(`${path}/amendments`, amended(DRAFT.title)))).toBe('409 TextUnchanged');
    expect(
      told(
        await nils.posts(`${path}/amendments`, {
          ...amended('Other'),
          measure: { kind: 'adopt-protocol', protocol: 'nights', clauses: [] },
        }),
      ),
    ).toBe('422 AnotherMatter');
    const one = await nils.posts(`${path}/amendments`, amended('Quiet nights and Sundays'));
    const two = await iva.posts(`${path}/amendments`, amended('Loud nights'));
    [first, second] = [`${path}/amendments/${one.body.id}`, `${path}/amendments/${two.body.id}`];
    const { body } = await town.anybody.reads(first, two);
    expect(body).toMatchObject({ state: 'open', author: nils.id, added: 1, removed: 1 });
    expect(body.diff.split('\n')).toEqual(expect.arrayContaining(['-Quiet nights', '+Quiet nights and Sundays']));
    const waits = async (who: Person) =>
      ((await who.reads('/my-page', two)).body.waiting.amendments as { title: string }[]).map(({ title }) => title);
    expect(await waits(mara)).toEqual(['Quiet nights and Sundays', 'Loud nights']);
    expect(await waits(nils)).toEqual([]);
  });

  test('when Mara accepts Nils’s amendment, then it becomes the text, credited to him, and the other one lapses', async () => {
    const { iva } = town;
    expect(told(await nils.posts(`${first}/acceptance`))).toBe('403 NotTheProposer');
    const accepted = await mara.posts(`${first}/acceptance`);
    expect(told(accepted)).toBe('200 ProposalRevised');
    expect((await town.anybody.reads(path, accepted)).body).toMatchObject({
      title: 'Quiet nights and Sundays',
      textRevision: 2,
    });
    expect((await town.anybody.reads(`${path}/revisions/2`, accepted)).body).toMatchObject({
      amendment: { author: nils.id },
    });
    const rows = (await town.anybody.reads(`${path}/amendments`, accepted)).body.rows as {
      state: string;
      into: number | null;
    }[];
    expect(rows.map(({ state, into }) => [state, into])).toEqual([
      ['accepted', 2],
      ['lapsed', null],
    ]);
    expect(told(await mara.posts(`${second}/acceptance`))).toBe('409 AmendmentOutdated');
    expect(told(await iva.deletes(second))).toBe('409 AmendmentOutdated');
    expect((await mara.reads('/my-page', accepted)).body.waiting.amendments).toEqual([]);
  });

  test('when Zara sends twelve amendments at once, then ten are accepted, and everybody else can still amend', async () => {
    const { zara } = town;
    const { id: needed } = (await nils.posts('/proposals', { ...DRAFT, title: 'Earplugs' })).body;
    const sent = await Promise.all(
      Array.from({ length: 12 }, (_, n) =>
        zara.posts(`${path}/amendments`, { ...amended(`Quiet nights, ${n}`, 2), requires: [needed] }),
      ),
    );
    expect(sent.map(told).toSorted()).toEqual([
      ...Array.from({ length: 10 }, () => '200 AmendmentProposed'),
      '409 TooManyAmendments',
      '409 TooManyAmendments',
    ]);
    const taken = sent.find(({ status }) => status === 200);
    const { body } = await zara.reads(`${path}/amendments/${taken?.body.id}`, await town.head());
    expect([body.requires, body.diff]).toEqual([[needed], expect.stringContaining(`+requires: ${needed}`)]);
    for (const one of sent) if (one.status === 200) await zara.deletes(`${path}/amendments/${one.body.id}`);
    expect(told(await zara.posts(`${path}/amendments`, amended('Once more', 2)))).toBe('409 TooManyAmendments');
  });

  test('when an amendment is rejected, withdrawn or too late, then its state says so', async () => {
    const { iva, zara } = town;
    const amend = async (title: string) =>
      `${path}/amendments/${(await iva.posts(`${path}/amendments`, amended(title, 2))).body.id}`;
    const rejected = await amend('Loud nights');
    const withdrawn = await amend('Louder nights');
    const late = await amend('Loudest nights');
    expect(told(await nils.posts(`${rejected}/rejection`, { reason: 'No.' }))).toBe('403 NotTheProposer');
    await mara.posts(`${rejected}/rejection`, { reason: 'We sleep.' });
    expect(told(await mara.posts(`${rejected}/acceptance`))).toBe('409 AmendmentSettled');
    expect(told(await nils.deletes(withdrawn))).toBe('403 NotTheAmender');
    expect(told(await iva.deletes(withdrawn))).toBe('200 AmendmentWithdrawn');
    const frozen = await zara.posts(`${path}/freeze`, { textRevision: 2 });
    expect(frozen.body.events[0].data).toMatchObject({ textRevision: 2 });
    const rows = (await town.anybody.reads(`${path}/amendments`, frozen)).body.rows as {
      state: string;
      reason: string | null;
    }[];
    expect(rows.slice(12).map(({ state, reason }) => [state, reason])).toEqual([
      ['rejected', 'We sleep.'],
      ['withdrawn', null],
      ['lapsed', null],
    ]);
    expect(told(await mara.posts(`${late}/acceptance`))).toBe('409 WrongPhase');
    expect(told(await iva.posts(`${path}/amendments`, amended('Too late', 2)))).toBe('409 WrongPhase');
  });
});

describe('given a text that no steward freezes', () => {
  test('when it is 30 days old, then Nils freezes it himself, from the date that his page showed him', async () => {
    const { zara } = town;
    const title = 'Lamps';
    const proposal = (await nils.posts('/proposals', { ...DRAFT, title })).body.id as string;
    await nils.posts(`/proposals/${proposal}/submission`);
    await town.passes({ days: 1 });
    const admitted = await zara.posts(`/proposals/${proposal}/admission`);
    expect(await nils.awaits('ownFreezes', admitted)).toEqual([{ proposal, title, from: town.in({ days: 30 }) }]);
    expect(told(await nils.posts(`/proposals/${proposal}/freeze`))).toBe('403 StewardRequired');
    await town.passes({ days: 30 });
    const frozen = await nils.posts(`/proposals/${proposal}/freeze`);
    expect(told(frozen)).toBe('200 ProposalFrozen');
    expect(await nils.awaits('ownFreezes', frozen)).toEqual([]);
  });
});

describe('given a proposal whose proposer leaves', () => {
  test('when Ada and Iva both want to take it over, then one succeeds and revises it, and nobody can withdraw it', async () => {
    const ben = await town.member('Ben');
    const ada = await town.member('Ada');
    const words = { title: 'Benches', prose: 'Along the quay.', measure: { kind: 'resolution' } };
    const path = `/proposals/${(await ben.posts('/proposals', words)).body.id as string}`;
    await ben.posts(`${path}/submission`);
    expect(told(await town.zara.posts(`${path}/admission`))).toBe('200 ProposalAdmitted');
    expect(told(await ada.posts(`${path}/takeover`))).toBe('409 ProposerIsMember');
    const gone = await ben.posts('/membership/resignation', {});
    expect(await ada.awaits('orphans', gone)).toMatchObject([{ title: 'Benches' }]);
    expect(told(await ben.posts(`${path}/takeover`))).toBe('403 MembersOnly');
    expect(told(await ada.posts(`${path}/revisions`, { ...words, prose: 'And on the hill.' }))).toBe(
      '403 NotTheProposer',
    );
    const answers = await Promise.all([ada, town.iva].map((who) => who.posts(`${path}/takeover`)));
    expect(answers.map(told).toSorted()).toEqual(['200 ProposalTakenOver', '409 ProposerIsMember']);
    const hers = answers[0]?.status === 200 ? ada : town.iva;
    expect(told(await hers.posts(`${path}/revisions`, { ...words, prose: 'And on the hill.' }))).toBe(
      '200 ProposalRevised',
    );
    expect(told(await hers.posts(`${path}/withdrawal`))).toBe('409 NotOnesOwn');
    expect((await town.anybody.reads(path, await town.head())).body).toMatchObject({
      state: 'deliberation',
      proposer: hers.id,
    });
  });
});
