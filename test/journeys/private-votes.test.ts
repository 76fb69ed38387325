// Votes that not everybody can read: a secret ballot on a person, and ballots sealed until the close.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { newPrivateKey, openSealedBallot, publicKeyOf, sealBallot, type Sealing } from '#governance/voting/sealing.ts';
import { roundsChecked } from '../support/case-file.ts';
import { journey } from '../support/journey.ts';
import { told, type Known, type Person } from '../support/person.ts';
import { browserOf } from '../support/plain-browser.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';

journey();

let town: TestTown;
let mara: Person;
let nils: Person;

const WORDS = { title: 'Who keeps the yard', prose: 'One of us.' };

/** Proposed by Nils, and admitted. */
async function deliberated(text: object): Promise<string> {
  const drafted = await nils.posts('/proposals', { ...WORDS, ...text });
  const proposal = drafted.body.id as string;
  await nils.posts(`/proposals/${proposal}/submission`);
  expect(told(await town.zara.posts(`/proposals/${proposal}/admission`))).toMatch(/^200/);
  return proposal;
}

/** Frozen, and open for voting. */
async function opened(proposal: string, how: object = {}): Promise<string> {
  expect(told(await town.zara.posts(`/proposals/${proposal}/freeze`, how))).toMatch(/^200/);
  await town.passes({ days: 3 });
  return proposal;
}

const voting = async (text: object, how?: object): Promise<string> => opened(await deliberated(text), how);

interface Shown {
  readonly vote: string;
  readonly sealing: Sealing;
}

/** Seals a choice using only what the sealing route returns. */
async function sealedBy(who: Person, proposal: string, choice: string): Promise<string> {
  const { body } = await town.anybody.reads(`/proposals/${proposal}/sealing`);
  const { vote, sealing } = body as Shown;
  return sealBallot(sealing, { vote, voter: who.id }, choice);
}

const choices = async (proposal: string, ...known: number[]) =>
  Object.fromEntries(
    (
      (await town.oren.reads(`/proposals/${proposal}/ballots`, ...known)).body.rows as {
        voter: string;
        choice: string | null;
      }[]
    ).map(({ voter, choice }) => [voter, choice]),
  );

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  [mara, nils] = [await town.member('Mara'), await town.member('Nils')];
});
afterAll(() => town.close());

describe('given a vote on a person', () => {
  let proposal: string;
  const vote = (who: Person, choice: string) => who.puts(`/proposals/${proposal}/ballot`, { choice });

  test('when no privacy level is chosen, then the vote is secret: it shows who voted, but not how', async () => {
    const { zara, oren, iva } = town;
    proposal = await voting({ measure: { kind: 'grant-role', person: mara.id, role: 'keeper' } });
    for (const [who, choice] of [
      [zara, 'yes'],
      [oren, 'no'],
      [iva, 'abstain'],
      [mara, 'yes'],
    ] as const)
      expect(told(await vote(who, choice))).toBe('200 BallotCast');
    const last = await vote(nils, 'yes');
    const { body: page } = await oren.reads(`/proposals/${proposal}`, last);
    expect(page).toMatchObject({ privacy: 'secret', counts: { cast: 5 }, swingFrom: null });
    const { body: ballots } = await oren.reads(`/proposals/${proposal}/ballots`, last);
    expect((ballots.rows as { voter: string }[]).map(({ voter }) => voter).toSorted()).toEqual(
      [zara, oren, iva, mara, nils].map(({ id }) => id).toSorted(),
    );
    expect((ballots.rows as { choice: unknown }[]).every(({ choice }) => choice === null)).toBe(true);
    expect((await nils.reads(`/proposals/${proposal}/ballot`, last)).body).toMatchObject({
      choice: null,
      standing: 'counts',
    });
  });

  test('when Nils changes his ballot or repeats it, then both look the same to everybody', async () => {
    const answers = [await vote(nils, 'no'), await vote(nils, 'no'), await vote(nils, 'abstain')];
    expect(answers.map(told)).toEqual(['200 BallotCast', '200 BallotCast', '200 BallotCast']);
    const said = answers.map(({ body }) => (body.events as { data: { choice: string } }[])[0]?.data.choice ?? '');
    expect(new Set(said).size).toBe(3);
    expect(new Set(said.map((choice) => choice.length)).size).toBe(1);
    expect(told(await vote(nils, 'perhaps'))).toBe('422 InvalidChoice');
  });

  test('when somebody asks for the running count, then it is refused, now and later', async () => {
    for (const ask of ['outlook', 'tally-over-time'])
      expect(told(await town.zara.reads(`/proposals/${proposal}/${ask}`))).toBe('409 CountsNotTold');
    const closed = await town.passes({ days: 7 });
    expect((await town.anybody.reads(`/proposals/${proposal}`, closed)).body).toMatchObject({
      state: 'enacted',
      certificate: { yes: 2, no: 1, abstain: 2 },
      counts: { yes: 2, no: 1, abstain: 2 },
    });
    expect(told(await town.zara.reads(`/proposals/${proposal}/tally-over-time`))).toBe('409 CountsNotTold');
    const { body } = await town.zara.reads(`/proposals/${proposal}/ballots`, closed);
    expect((body.rows as { choice: unknown }[]).every(({ choice }) => choice === null)).toBe(true);
  });

  test('when the losers want a recount, then the service recounts from the log, using its key', async () => {
    expect((await town.oren.reads(`/proposals/${proposal}/recount?threshold=3/4`)).body).toMatchObject({
      agrees: true,
      recounted: { yes: 2, no: 1 },
      otherwise: { outcome: 'NotApproved' },
    });
  });
});

describe('given secret ballots that somebody wants proved', () => {
  const key = randomUUID();
  const SECRET = { measure: { kind: 'resolution' }, privacy: 'secret' };
  let page: string;

  /** The answers to Mara’s request, sent again with each choice, for real and as a dry run. */
  async function resends(): Promise<object[]> {
    const answers = [];
    for (const choice of ['yes', 'no', 'abstain'])
      for (const isDry of ['true', 'false']) {
        const { status, body } = await mara.puts(
          `${page}/ballot`,
          { choice },
          { key, headers: { 'biolithic-dry-run': isDry } },
        );
        answers.push({ ...body, status, instance: undefined });
      }
    return answers;
  }

  test('when a ballot is resent, then every choice gets one answer, which says that it arrived', async () => {
    page = `/proposals/${await voting(SECRET)}`;
    const { position } = (await mara.puts(`${page}/ballot`, { choice: 'no' }, { key })).body;
    const [first, ...others] = await resends();
    expect(first).toMatchObject({ status: 409, name: 'BallotAlreadyReceived', details: { position } });
    for (const other of others) expect(other).toEqual(first);
    expect(await town.head()).toBe(position);
  });

  test('when its key is used for another vote, then nothing claims that this ballot arrived', async () => {
    const answer = await mara.puts(`/proposals/${randomUUID()}/ballot`, { choice: 'no' }, { key });
    expect(told(answer)).toBe('422 IdempotencyKeyReused');
  });

  test('when a form is tapped three times, and sent again with another choice, then the last choice counts', async () => {
    const browser = await browserOf(town.service, nils.id);
    const send = (choice: string) => browser.send(`${page}/ballot`, { 'idempotency-key': key, choice });
    const answers = [...(await Promise.all(['no', 'no', 'no'].map(send))), await send('yes    ')];
    expect(answers.map(({ location }) => location)).toEqual(answers.map(() => `${page}/receipt`));
    await town.passes({ days: 7 });
    expect(await town.reads(nils, page)).toMatchObject({ certificate: { yes: 1, no: 1 } });
  });

  test('when it is resent after the close, then every choice still gets one answer', async () => {
    const [first, ...others] = await resends();
    expect(first).toMatchObject({ name: 'BallotAlreadyReceived' });
    for (const other of others) expect(other).toEqual(first);
  });

  test('when choices and ranks are sent, then each is as long as any other, and so is a refusal', async () => {
    const options = Array.from({ length: 10 }, (_, n) => ({
      option: `site-${n}`,
      title: `Site ${n}`,
      prose: 'We meet there.',
      measure: { kind: 'resolution' },
    }));
    const ranked = await deliberated({ ...SECRET, measure: { kind: 'choose-one', method: 'ranked', options } });
    await town.zara.posts(`/proposals/${ranked}/freeze`);
    page = `/proposals/${await voting(SECRET)}`;
    const browser = await browserOf(town.service, nils.id);
    const widthsIn = async (path: string, field: RegExp) =>
      new Set(Array.from((await browser.open(path)).html.matchAll(field), ([, value = '']) => value.length));
    expect(await widthsIn(page, /name="choice" value="([^"]*)"/g)).toEqual(new Set([7]));
    expect(await widthsIn(`/proposals/${ranked}`, /<option value="([^"]*)"/g)).toEqual(new Set([2]));

    const rank = (first: string) =>
      browser.send(`/proposals/${ranked}/ballot`, { method: 'ranked', 'rank.site-0': first, 'rank.site-1': '  ' });
    expect([(await rank('  ')).status, (await rank('1 ')).status]).toEqual([400, 303]);

    const lengths = new Set<string | null>();
    for (const choice of ['yes    ', 'no     ', 'abstain']) {
      const { status, headers, body } = await fetch(`${town.url}${page}/ballot`, {
        method: 'POST',
        headers: { cookie: browser.cookie, accept: 'text/html', 'sec-fetch-site': 'same-origin' },
        body: new URLSearchParams({ 'idempotency-key': randomUUID(), choice, hall: 'empty' }),
      });
      await body?.cancel();
      expect([status, headers.get('content-encoding')]).toEqual([400, null]);
      lengths.add(headers.get('content-length'));
    }
    expect([...lengths]).toEqual([expect.stringMatching(/^\d+$/)]);
    await town.passes({ days: 7 });
  });
});

describe('given a vote that is sealed for trustees', () => {
  const RANKED = {
    kind: 'choose-one',
    method: 'ranked',
    options: ['barn', 'mill'].map((option) => ({
      option,
      title: option,
      prose: 'We meet there.',
      measure: { kind: 'resolution' },
    })),
  };
  const keys = new Map<Person, string>();
  let proposal: string;
  const brings = (who: Person, key: string) => who.posts(`/proposals/${proposal}/trustee-keys`, { key });
  const releases = (who: Person, privateKey: string) =>
    who.posts(`/proposals/${proposal}/trustee-keys/release`, { privateKey });
  const casts = (who: Person, choice: string) => who.puts(`/proposals/${proposal}/ballot`, { choice });

  test('when trustees have submitted keys, then the freeze fixes whose keys are used, and how many are needed to open the vote', async () => {
    const { zara, oren, iva } = town;
    proposal = await deliberated({ measure: RANKED, privacy: 'sealed' });
    for (const who of [oren, iva, mara]) {
      keys.set(who, newPrivateKey());
      expect(told(await brings(who, publicKeyOf(keys.get(who) ?? '')))).toBe('200 TrusteeKeyBrought');
    }
    const trusteeKeys = [...keys.values()].map(publicKeyOf);
    expect(told(await brings(nils, trusteeKeys[0] ?? ''))).toBe('409 KeyUsedBefore');
    expect(told(await brings(nils, 'A'.repeat(43)))).toBe('422 KeyNotUsable');
    expect(told(await brings(town.anybody, trusteeKeys[0] ?? ''))).toBe('401 TokenRequired');
    const freezes = (how: object) => zara.posts(`/proposals/${proposal}/freeze`, how);
    expect(told(await freezes({ trusteeKeys: [...trusteeKeys, publicKeyOf(newPrivateKey())] }))).toBe(
      '422 InvalidTrustees',
    );
    expect(told(await freezes({ trusteeKeys, threshold: 3 }))).toBe('422 InvalidTrustees');
    expect(told(await freezes({ trusteeKeys: trusteeKeys.slice(1) }))).toBe('422 InvalidTrustees');
    expect(told(await freezes({}))).toBe('422 InvalidTrustees');
    await opened(proposal, { trusteeKeys });
    expect((await town.anybody.reads(`/proposals/${proposal}`)).body).toMatchObject({
      privacy: 'sealed',
      sealing: { threshold: 2, trustees: [oren, iva, mara].map(({ id }) => ({ trustee: id })) },
    });
  });

  test('when people vote, then nobody can read the ballots before the close, not even the trustees or the operator', async () => {
    const { zara, oren, iva } = town;
    expect(told(await casts(zara, 'barn>mill'))).toBe('422 NotSealed');
    for (const [who, choice] of [
      [zara, 'barn>mill'],
      [oren, 'mill'],
      [iva, 'barn'],
      [mara, 'the barn, please'],
      [nils, 'mill'],
    ] as const) {
      expect(told(await casts(who, await sealedBy(who, proposal, choice)))).toBe('200 BallotCast');
    }
    const last = (await casts(nils, await sealedBy(nils, proposal, 'barn>status-quo'))).body.position as number;
    expect(new Set(Object.values(await choices(proposal, last)))).toEqual(new Set([null]));
    expect((await oren.reads(`/proposals/${proposal}`, last)).body.counts).toEqual({ cast: 5 });
    expect(told(await oren.reads(`/proposals/${proposal}/tally-over-time`))).toBe('409 CountsNotTold');
    expect(told(await releases(oren, keys.get(oren) ?? ''))).toBe('409 WrongPhase');
  });

  test('when enough trustees have released their keys, then ballots are opened, counted and named, and unreadable ones are spoiled', async () => {
    const { zara, oren, iva } = town;
    const polled = await town.passes({ days: 7 });
    expect((await oren.reads(`/proposals/${proposal}`, polled)).body).toMatchObject({
      state: 'unsealing',
      unsealingUntil: expect.any(String),
      certificate: null,
    });
    const waiting = async (who: Person, ...known: Known[]) =>
      ((await who.reads('/my-page', ...known)).body.waiting.keys as { proposal: string }[]).map((one) => one.proposal);
    expect([await waiting(oren, polled), await waiting(zara, polled)]).toEqual([[proposal], []]);
    expect(told(await releases(oren, keys.get(iva) ?? ''))).toBe('403 NotTheTrustee');
    expect(told(await releases(oren, newPrivateKey()))).toBe('403 NotTheTrustee');
    const released = await releases(oren, keys.get(oren) ?? '');
    expect(told(released)).toBe('200 TrusteeKeyReleased');
    expect(await waiting(oren, released)).toEqual([]);
    expect(told(await releases(oren, keys.get(oren) ?? ''))).toBe('409 KeyReleasedAlready');
    expect(told(await releases(mara, keys.get(mara) ?? ''))).toBe('200 TrusteeKeyReleased');
    const counted = await town.passes({ seconds: 1 });
    const { body: page } = await town.anybody.reads(`/proposals/${proposal}`, counted);
    expect(page).toMatchObject({
      state: 'enacted',
      elected: 'barn',
      certificate: { ballots: 4, abstain: 0, spoiled: 1 },
    });
    expect(await choices(proposal, counted)).toEqual({
      [zara.id]: 'barn>mill',
      [oren.id]: 'mill',
      [iva.id]: 'barn',
      [mara.id]: null,
      [nils.id]: 'barn>status-quo',
    });
    expect((await mara.reads(`/proposals/${proposal}/ballot`, counted)).body).toMatchObject({
      choice: null,
      standing: 'spoiled',
    });
    expect(told(await releases(iva, keys.get(iva) ?? ''))).toBe('409 WrongPhase');
    expect((await nils.reads(`/proposals/${proposal}/recount?method=approval`, counted)).body).toMatchObject({
      agrees: true,
      otherwise: { election: { elected: 'barn' } },
    });
  });

  test('when too few release their keys, then the vote is reported as unopened, not as having no ballots', async () => {
    proposal = await deliberated({ measure: { kind: 'resolution' }, privacy: 'sealed' });
    const one = newPrivateKey();
    const other = newPrivateKey();
    const third = newPrivateKey();
    const gone = newPrivateKey();
    const late = await town.member('Late');
    for (const [who, key] of [
      [town.oren, one],
      [town.iva, other],
      [mara, third],
      [late, gone],
    ] as const)
      await brings(who, publicKeyOf(key));
    // The key of a trustee who has left is refused.
    expect(told(await late.posts('/membership/resignation', {}))).toContain('MemberLeft');
    expect(
      told(
        await town.zara.posts(`/proposals/${proposal}/freeze`, { trusteeKeys: [one, other, gone].map(publicKeyOf) }),
      ),
    ).toBe('422 InvalidTrustees');
    await opened(proposal, { trusteeKeys: [one, other, third].map(publicKeyOf) });
    for (const who of [town.zara, mara]) await casts(who, await sealedBy(who, proposal, 'yes'));
    await town.passes({ days: 7 });
    await releases(town.oren, one);
    const over = await town.passes({ days: 7 });
    expect((await nils.reads(`/proposals/${proposal}`, over)).body).toMatchObject({
      state: 'failed',
      outcome: 'Unopened',
      certificate: { unopened: 2 },
    });
    expect((await nils.reads(`/proposals/${proposal}/recount`, over)).body).toMatchObject({
      agrees: true,
      recounted: { unopened: 2 },
    });
    expect(await roundsChecked(nils, proposal)).toEqual(['turnout']);
    expect(told(await releases(town.iva, other))).toBe('409 WrongPhase');
  });
});

describe('given a sealed vote in which nobody has voted', () => {
  test('when it closes, then it fails for lack of a quorum, without waiting for trustees', async () => {
    const proposal = await deliberated({ measure: { kind: 'resolution' }, privacy: 'sealed' });
    const keys = [town.oren, town.iva, mara].map((who) => [who, newPrivateKey()] as const);
    for (const [who, key] of keys) await who.posts(`/proposals/${proposal}/trustee-keys`, { key: publicKeyOf(key) });
    await opened(proposal, { trusteeKeys: keys.map(([, key]) => publicKeyOf(key)) });
    const closed = await town.passes({ days: 7 });
    expect((await nils.reads(`/proposals/${proposal}`, closed)).body).toMatchObject({
      outcome: 'NoQuorum',
      certificate: { yes: 0, no: 0, spoiled: 0 },
    });
    expect((await nils.reads(`/proposals/${proposal}/recount`, closed)).body).toMatchObject({ agrees: true });
  });
});

describe('given a vote that is sealed for the service', () => {
  test('when it closes, then the service opens it by itself; a ballot that somebody copied is spoiled', async () => {
    const proposal = await voting({ measure: { kind: 'resolution' }, privacy: 'sealed' }, { trusteeKeys: [] });
    const hers = await sealedBy(town.zara, proposal, 'yes');
    const { body } = await mara.reads(`/proposals/${proposal}/sealing`);
    expect(
      await openSealedBallot(
        (body as Shown).sealing,
        { vote: proposal, voter: town.zara.id },
        hers,
        new Map([[0, newPrivateKey()]]),
      ),
    ).toBeUndefined();
    for (const [who, ballot] of [
      [town.zara, hers],
      [mara, hers],
      [town.oren, await sealedBy(town.oren, proposal, 'yes')],
      [nils, await sealedBy(nils, proposal, 'no')],
    ] as const) {
      expect(told(await who.puts(`/proposals/${proposal}/ballot`, { choice: ballot }))).toBe('200 BallotCast');
    }
    const closed = await town.passes({ days: 7 });
    expect((await nils.reads(`/proposals/${proposal}`, closed)).body).toMatchObject({
      outcome: 'passed',
      certificate: { yes: 2, no: 1, abstain: 0, spoiled: 1 },
    });
    expect((await nils.reads(`/proposals/${proposal}/recount`, closed)).body).toMatchObject({ agrees: true });
  });
});

describe('given a charter that allows only open votes', () => {
  test('when somebody asks for a secret vote, then it is refused, as is a rule that combines secrecy by default with delegation', async () => {
    const ruled = (rules: object) => nils.posts('/proposals', { ...WORDS, measure: { kind: 'change-rules', rules } });
    expect(told(await ruled({ privacy: { usual: 'secret' } }))).toBe('422 InvalidRules');
    expect(
      told(await ruled({ privacy: { usual: 'secret' }, lateSwing: { n: 0, d: 1 }, delegation: { allowed: true } })),
    ).toBe('422 InvalidRules');
    const proposal = await voting({
      measure: { kind: 'change-rules', rules: { privacy: { persons: 'open', allowed: [] } } },
      writtenAgainst: 1,
    });
    for (const who of [town.zara, town.oren, town.iva, mara])
      await who.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' });
    await town.passes({ days: 7 });
    expect(told(await nils.posts('/proposals', { ...WORDS, measure: { kind: 'resolution' }, privacy: 'secret' }))).toBe(
      '422 PrivacyNotAllowed',
    );
    expect(told(await nils.posts('/proposals', { ...WORDS, measure: { kind: 'resolution' }, privacy: 'hidden' }))).toBe(
      '400 MalformedRequest',
    );
  });
});
