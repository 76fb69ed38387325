// Sealed ballots: what trustees bring and release, what of a ballot can be read when, and what becomes of those that nobody can open.
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { combine } from 'shamir-secret-sharing';
import { findRulesFault, FOUNDING_RULES, membership, USUAL_PRIVACY } from '#community';
import { votingDecider } from '#governance/counting/certifying.ts';
import { ballotCountInquiry } from '#governance/counting/counting.ts';
import { recountInquiry } from '#governance/counting/recount.ts';
import { preEnactmentDecider } from '#governance/enactment/contest.ts';
import { trusteeKeyDecider, type TrusteeEvent, type TrusteeKey } from '#governance/privacy/trustee.ts';
import { buildSealingSettings } from '#governance/privacy/trustees.ts';
import {
  unsealInquiry,
  unsealingDecider,
  type UnsealedBallot,
  type UnsealingEvent,
} from '#governance/privacy/unsealing.ts';
import type { Choice } from '#governance/proposal-state/choice.ts';
import type { Measure } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold, proposalStream } from '#governance/proposal-state/proposal.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { certificationProcess } from '#governance/proposals/proposal.process.ts';
import { ballotStream } from '#governance/voting/ballot.events.ts';
import {
  isWellFormedSealedBallot,
  isUsableKey,
  newPrivateKey,
  openSealedBallot,
  publicKeyOf,
  decryptSealedBallot,
  sealBallot,
  splitIntoShares,
  type Sealing,
} from '#governance/voting/sealing.ts';
import { loadReleasedKeys, serviceKeyFor } from '#governance/privacy/privacy.context.ts';
import { after, type Event, type Rejection } from '#kernel';
import { catalogue } from '#registry.ts';
import { readLogAsOf } from '#runtime';
import { at, folded, given, type Past } from '../../support/given.ts';
import { append } from '../../support/log-of.ts';
import { MemoryLog } from '../../support/memory-log.ts';
import {
  admitted,
  admittedBy,
  cast,
  certified,
  CLOSES,
  drafted,
  frozen,
  ILMARI,
  inDeliberation,
  living,
  measure,
  NOOR,
  opened,
  ORDINARY,
  outsider,
  P,
  pollsClosed,
  sealed,
  steward,
  STRANGER,
  submitted,
  text,
  votingClosed,
  withdrawn,
  ZARA,
} from '../village.ts';

const HERS = { vote: 'vote', voter: ZARA };
const privateKeys = [1, 2, 3, 4, 5].map((n) => Buffer.alloc(32, n).toString('base64url'));
const keyOf = (n: number): string => privateKeys[n] ?? '';
const sealingOf = (trustees: number, threshold: number, length = 12): Sealing => ({
  length,
  threshold,
  trustees: privateKeys.slice(0, trustees).map((key, n) => ({ trustee: `trustee ${n}`, key: publicKeyOf(key) })),
});

interface Vector extends Pick<Sealing, 'length' | 'threshold'> {
  readonly vote: string;
  readonly voter: string;
  readonly privateKeys: readonly string[];
  readonly keys: readonly string[];
  readonly ballot: string;
  readonly contentKey: string;
  readonly choice: string;
}

describe('a sealed ballot', () => {
  test('opens to the same choice with any sufficient set of trustees, and not with fewer', async () => {
    const vote = fc
      .integer({ min: 2, max: 5 })
      .chain((trustees) =>
        fc.record({ trustees: fc.constant(trustees), threshold: fc.integer({ min: 2, max: trustees }) }),
      );
    await fc.assert(
      fc.property(
        vote,
        fc.constantFrom('yes', 'no', 'abstain', 'b>a=c', 'none'),
        fc.iterator(fc.nat(), { minLength: Infinity }),
        async ({ trustees, threshold }, choice, random) => {
          const sealing = sealingOf(trustees, threshold);
          const text = await sealBallot(sealing, HERS, choice);
          const some = (many: number) =>
            new Map(
              [...Array(trustees).keys()]
                .toSorted(() => ((random.next().value as number) % 2 ? 1 : -1))
                .slice(0, many)
                .map((n) => [n, keyOf(n)]),
            );
          const one = await openSealedBallot(sealing, HERS, text, some(threshold));
          const other = await openSealedBallot(sealing, HERS, text, some(threshold));
          expect(one).toMatchObject({ choice });
          expect(other).toEqual(one);
          expect(decryptSealedBallot(sealing, HERS, text, one?.contentKey ?? '')).toBe(choice);
          expect(await openSealedBallot(sealing, HERS, text, some(threshold - 1))).toBeUndefined();
        },
      ),
      { numRuns: 20 },
    );
  });

  test('from a cheating voter is spoiled for every set of trustees or for none', async () => {
    const sealing = sealingOf(3, 2);
    const pairs = [
      [0, 1],
      [0, 2],
      [1, 2],
    ].map((pair) => new Map(pair.map((n) => [n, keyOf(n)])));
    const bytesOf = (text: string): Buffer => Buffer.from(text.slice('sealed.'.length), 'base64url');
    const honest = bytesOf(await sealBallot(sealing, HERS, 'yes'));
    const another = bytesOf(await sealBallot(sealing, HERS, 'no'));
    const begin = 32 + 12 + 16;
    const size = 32 + 33 + 16;
    await fc.assert(
      fc.property(
        fc.integer({ min: 0, max: 2 }),
        fc.option(fc.integer({ min: 0, max: size - 1 })),
        async (trustee, byte) => {
          const lie = Buffer.from(honest);
          const at = begin + trustee * size;
          // Nonsense for one of them; or a share that opens well, and is another ballot's.
          if (byte === null) another.copy(lie, at, at, at + size);
          else lie[at + byte] = (lie[at + byte] ?? 0) ^ 1;
          const found = await Promise.all(
            pairs.map((keys) => openSealedBallot(sealing, HERS, `sealed.${lie.toString('base64url')}`, keys)),
          );
          expect(found).toEqual([undefined, undefined, undefined]);
        },
      ),
      { numRuns: 25 },
    );
  });

  test('has the same length as every other in its vote, and is never identical to one', async () => {
    const sealing = sealingOf(3, 2);
    const texts = await Promise.all(
      ['no', 'no', 'abstain', 'a>b>c>d'].map((choice) => sealBallot(sealing, HERS, choice)),
    );
    expect(new Set(texts.map((text) => text.length)).size).toBe(1);
    expect(new Set(texts).size).toBe(4);
    expect(texts.every((text) => isWellFormedSealedBallot(sealing, text))).toBe(true);
    for (const not of [
      'yes',
      'sealed.',
      `${texts[0]}A`,
      texts[0]?.slice(0, -1),
      texts[0]?.replace('sealed.', 'secret.'),
    ])
      expect(isWellFormedSealedBallot(sealing, not ?? '')).toBe(false);
    await expect(sealBallot(sealing, HERS, 'x'.repeat(13))).rejects.toThrow(RangeError);
  });

  test('is valid for no other voter and in no other vote', async () => {
    const sealing = sealingOf(1, 1);
    const text = await sealBallot(sealing, HERS, 'yes');
    for (const whose of [
      { ...HERS, voter: NOOR },
      { ...HERS, vote: 'another' },
    ])
      expect(await openSealedBallot(sealing, whose, text, new Map([[0, keyOf(0)]]))).toBeUndefined();
  });

  test('opens as the documented test vector says', async () => {
    const vector = readFileSync(new URL('sealed-ballot.json', import.meta.url), 'utf8');
    const {
      vote,
      voter,
      length,
      threshold,
      privateKeys: secret,
      keys,
      ballot: text,
      contentKey,
      choice,
    } = JSON.parse(vector) as Vector;
    expect(secret.map(publicKeyOf)).toEqual(keys);
    const sealing = { length, threshold, trustees: keys.map((key) => ({ trustee: '', key })) };
    expect(
      await sealBallot(sealing, { vote, voter }, choice, Uint8Array.from(Buffer.from(contentKey, 'base64url'))),
    ).toBe(text);
    expect(isWellFormedSealedBallot(sealing, text)).toBe(true);
    for (const pair of [
      [0, 1],
      [2, 0],
      [1, 2],
    ])
      expect(
        await openSealedBallot(sealing, { vote, voter }, text, new Map(pair.map((n) => [n, secret[n] ?? '']))),
      ).toEqual({
        contentKey,
        choice,
      });
  });
});

test('the shares follow Shamir’s scheme, so another implementation can combine them', async () => {
  const sealing = sealingOf(5, 3);
  const contentKey = Uint8Array.from({ length: 32 }, (_, n) => n * 7);
  const shares = splitIntoShares(contentKey, sealing);
  for (const some of [
    [0, 1, 2],
    [4, 2, 0],
    [1, 3, 4],
  ])
    expect(await combine(some.map((n) => shares[n] ?? new Uint8Array()))).toEqual(contentKey);
  expect(await combine(shares.slice(0, 2))).not.toEqual(contentKey);
});

describe('a trustee’s key', () => {
  const brought = (trustee = ILMARI, key = publicKeyOf(keyOf(0)), round = 1): TrusteeEvent => ({
    type: 'TrusteeKeyBrought',
    data: { proposal: P, round, trustee, key },
  });
  const deliberated = {
    proposal: folded(proposalFold, ...inDeliberation),
    membership: folded(membership, admitted(ILMARI)),
    released: 0,
  };
  const brings = ['BringTrusteeKey', { proposal: P, key: publicKeyOf(keyOf(0)) }, { actor: ILMARI }] as const;

  test('is submitted by a member before the freeze, for a single vote', () => {
    given(trusteeKeyDecider, deliberated)
      .when(...brings)
      .then(brought());
    given(trusteeKeyDecider, brought(), deliberated)
      .when(...brings)
      .thenRefused('KeyUsedBefore');
    given(trusteeKeyDecider, brought(NOOR), deliberated)
      .when(...brings)
      .thenRefused('KeyUsedBefore');
    given(trusteeKeyDecider, { ...deliberated, membership: outsider })
      .when(...brings)
      .thenRefused('MembersOnly');
    given(trusteeKeyDecider, { ...deliberated, proposal: folded(proposalFold, ...inDeliberation, frozen()) })
      .when(...brings)
      .thenRefused('WrongPhase');
  });

  test('must be in canonical form, and not one of the few weak keys that would let anybody open the ballots', () => {
    // RFC 7748 leaves it to who uses it to refuse these; the last one is a good key with a bit set that counts for nothing.
    const small = [
      '00'.repeat(32),
      `01${'00'.repeat(31)}`,
      'e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800',
      '5f9c95bca3508c24b1d0b1559c83ef5b04445cc4581c8e86d8224eddd09f1157',
    ];
    const twin = Buffer.from(publicKeyOf(keyOf(0)), 'base64url');
    twin[31] = (twin[31] ?? 0) | 0x80;
    for (const key of [...small.map((hex) => Buffer.from(hex, 'hex')), twin])
      expect(isUsableKey(key.toString('base64url'))).toBe(false);
    expect(isUsableKey(publicKeyOf(newPrivateKey()))).toBe(true);
    given(trusteeKeyDecider, deliberated)
      .when('BringTrusteeKey', { proposal: P, key: 'A'.repeat(43) }, { actor: ILMARI })
      .thenRefused('KeyNotUsable');
  });

  test('is chosen at the freeze: for this round, one per person, and as many as the charter requires', () => {
    const one = publicKeyOf(keyOf(0));
    const other = publicKeyOf(keyOf(1));
    const third = publicKeyOf(keyOf(2));
    const again = publicKeyOf(keyOf(3));
    const held = (...events: TrusteeEvent[]): TrusteeKey => folded(trusteeKeyDecider, ...events);
    const sealers = {
      brought: {
        [one]: held(brought()),
        [other]: held(brought(NOOR, other)),
        [third]: held(brought(ZARA, third)),
        [again]: held(brought(NOOR, again)),
      },
      serviceKey: () => 'its own',
    };
    const state = folded(proposalFold, ...inDeliberation) as Exclude<
      ReturnType<typeof proposalFold.evolve>,
      { status: 'absent' }
    >;
    const rules = (trustees: number) => ({ ...FOUNDING_RULES, privacy: { ...USUAL_PRIVACY, trustees } });
    const three = [one, other, third];
    expect(buildSealingSettings(state, { trusteeKeys: three }, rules(2), sealers)).toMatchObject({
      threshold: 2,
      length: 7,
      trustees: [{ trustee: ILMARI }, { trustee: NOOR }, { trustee: ZARA }],
    });
    expect(buildSealingSettings(state, { trusteeKeys: [] }, rules(0), sealers)).toMatchObject({
      threshold: 1,
      trustees: [{ trustee: 'service', key: 'its own' }],
    });
    const faults = [
      // Nobody gives the ballots to the service by forgetting who has brought keys.
      buildSealingSettings(state, {}, rules(0), sealers),
      buildSealingSettings(state, { trusteeKeys: [one] }, rules(0), sealers),
      buildSealingSettings(state, { trusteeKeys: [] }, rules(2), sealers),
      buildSealingSettings(state, {}, rules(2), sealers),
      buildSealingSettings(state, { threshold: 2 }, rules(0), sealers),
      buildSealingSettings(state, { trusteeKeys: [], threshold: 2 }, rules(0), sealers),
      buildSealingSettings(state, { trusteeKeys: [one, other, again] }, rules(0), sealers),
      buildSealingSettings(state, { trusteeKeys: [one, other, keyOf(4)] }, rules(0), sealers),
      buildSealingSettings({ ...state, round: 1 }, { trusteeKeys: three }, rules(0), sealers),
      // No trustee alone makes a vote come to nothing by keeping the own key.
      buildSealingSettings(state, { trusteeKeys: [one, other] }, rules(2), sealers),
      buildSealingSettings(state, { trusteeKeys: three, threshold: 3 }, rules(0), sealers),
      buildSealingSettings(state, { trusteeKeys: three }, rules(3), sealers),
    ];
    expect(faults).toEqual(faults.map(() => expect.objectContaining({ name: 'InvalidTrustees' })));
  });

  test('needs time to be released, so a measure that would expire before then is not put to a vote', () => {
    const keys = [ILMARI, NOOR, ZARA].map(
      (who, n) => [publicKeyOf(keyOf(n)), folded(trusteeKeyDecider, brought(who, publicKeyOf(keyOf(n))))] as const,
    );
    const context = {
      charter: living,
      membership: steward,
      unregistered: [],
      uncatalogued: [],
      sealers: { brought: Object.fromEntries(keys), serviceKey: () => 'its own' },
    };
    const freeze = (until: string, trusteeKeys: readonly string[]) =>
      given(
        proposalDecider,
        drafted(ILMARI, 1, { ...text, privacy: 'sealed', measure: { ...measure, until } }),
        submitted,
        admittedBy(),
        context,
      ).when('FreezeProposal', { proposal: P, textRevision: 1, trusteeKeys }, { actor: ZARA });
    const { details } = (freeze(CLOSES, []).decision as { readonly rejection: Rejection }).rejection;
    const earliest = (details as { readonly earliest: string }).earliest;
    freeze(
      after(earliest, { days: 7 }),
      keys.map(([key]) => key),
    ).thenRefused('SunsetTooEarly', { earliest: after(earliest, { days: 7 }) });
  });

  test('is not needed for a vote on the rules, or a charter requiring more trustees than people could never be changed', () => {
    const rules = {
      ...FOUNDING_RULES,
      lateSwing: { n: 0, d: 1 },
      privacy: { usual: 'sealed', persons: 'sealed', allowed: ['sealed'], trustees: 14, release: { days: 7 } },
    } as const;
    expect(findRulesFault(rules)).toBeUndefined();
    const sealers = { brought: {}, serviceKey: () => 'its own' };
    const frozenFor = (measure: Measure) =>
      buildSealingSettings({ proposal: P, round: 0, text: { ...text, measure } }, { trusteeKeys: [] }, rules, sealers);
    expect(frozenFor({ kind: 'resolution' })).toMatchObject({ name: 'InvalidTrustees' });
    expect(frozenFor({ kind: 'change-rules', rules: { privacy: { ...rules.privacy, trustees: 2 } } })).toMatchObject({
      threshold: 1,
      trustees: [{ trustee: 'service' }],
    });
  });

  test('can be lost even under an older charter that requires all fifteen: fourteen open the vote', () => {
    const rules = { ...FOUNDING_RULES, privacy: { ...USUAL_PRIVACY, trustees: 15 } };
    const trusteeKeys = Array.from({ length: 15 }, (_, n) => `key ${n}`);
    const brought = Object.fromEntries(
      trusteeKeys.map((key) => [key, { status: 'brought', proposal: P, round: 1, trustee: `of ${key}`, key } as const]),
    );
    expect(
      buildSealingSettings(
        { proposal: P, round: 0, text: { ...text, measure: { kind: 'resolution' } } },
        { trusteeKeys },
        rules,
        { brought, serviceKey: () => '' },
      ),
    ).toMatchObject({ threshold: 14 });
  });

  const sealing = { ...sealingOf(3, 2, 7), release: { days: 7 } };
  const UNTIL = after(CLOSES, { days: 7 });
  const underSeal: Past<ProposalEvent>[] = [
    ...inDeliberation,
    at({ ...frozen(), data: { ...frozen().data, privacy: 'sealed', sealing } } as ProposalEvent, { position: 4 }),
    sealed(),
    opened,
    at(pollsClosed, { position: 7 }),
    votingClosed(7),
  ];
  const began: ProposalEvent = { type: 'UnsealingBegan', data: { proposal: P, round: 1, until: UNTIL } };

  test('is released by its owner after the close, until enough keys are in', () => {
    const waiting = { ...deliberated, proposal: folded(proposalFold, ...underSeal, began) };
    const release = ['ReleaseTrusteeKey', { proposal: P, privateKey: keyOf(0) }, { actor: ILMARI }] as const;
    const released = (complete: boolean): TrusteeEvent => ({
      type: 'TrusteeKeyReleased',
      data: { ...brought().data, privateKey: keyOf(0), complete },
    });
    given(trusteeKeyDecider, brought(), waiting)
      .when(...release)
      .then(released(false));
    given(trusteeKeyDecider, brought(), { ...waiting, released: 1 })
      .when(...release)
      .then(released(true));
    given(trusteeKeyDecider, brought(), { ...waiting, released: 2 })
      .when(...release)
      .thenRefused('WrongPhase');
    given(trusteeKeyDecider, brought(), released(false), waiting)
      .when(...release)
      .thenRefused('KeyReleasedAlready');
    given(trusteeKeyDecider, brought(NOOR), waiting)
      .when(...release)
      .thenRefused('NotTheTrustee');
    given(trusteeKeyDecider, brought(), { ...waiting, proposal: folded(proposalFold, ...underSeal) })
      .when(...release)
      .thenRefused('WrongPhase');
  });

  test('is awaited as long as the freeze says; without it the vote stays unopened, with no count', () => {
    const certifies = (now: string) => ['CertifyProposal', { proposal: P }, { now }] as const;
    const none = { roll: undefined, swing: undefined, tally: undefined };
    given(votingDecider, underSeal, none)
      .when(...certifies(CLOSES))
      .then(began);
    given(votingDecider, [...underSeal, began], none)
      .when(...certifies(CLOSES))
      .thenRefused('NotYetDue');
    given(votingDecider, [...underSeal, began], { ...none, tally: { unopened: 3, stampedLater: [] } })
      .when(...certifies(CLOSES))
      .thenRefused('NotYetDue', { due: UNTIL });
    const { decision } = given(votingDecider, [...underSeal, began], {
      ...none,
      tally: { unopened: 3, stampedLater: [] },
    }).when(...certifies(UNTIL));
    expect(decision).toMatchObject({
      accepted: true,
      events: [{ type: 'ProposalCertified', data: { unopened: 3, outcome: 'Unopened' } }],
    });
    expect(decision.accepted && decision.events[0]?.data).not.toHaveProperty('yes');
  });

  test('gets its full waiting time again if its deadline fell into an outage that no heartbeats measured', () => {
    const back = after(UNTIL, { hours: 13 });
    const again: ProposalEvent = {
      type: 'UnsealingBegan',
      data: { proposal: P, round: 1, until: after(back, { days: 7 }), again: true },
    };
    const tally = { unopened: 3, stampedLater: [] };
    const unopened = { roll: undefined, swing: undefined, tally, outage: { hours: 12 } };
    given(votingDecider, [...underSeal, began], unopened)
      .when('CertifyProposal', { proposal: P }, { now: back })
      .then(again);
    given(certificationProcess, underSeal, began, again)
      .thenOwed(P)
      .thenRuns(P, { command: 'CertifyProposal', body: { proposal: P } }, after(back, { days: 7 }));
    given(trusteeKeyDecider, brought(), { ...deliberated, proposal: folded(proposalFold, ...underSeal, began, again) })
      .when('ReleaseTrusteeKey', { proposal: P, privateKey: keyOf(0) }, { actor: ILMARI, now: back })
      .then({
        type: 'TrusteeKeyReleased',
        data: { ...brought().data, privateKey: keyOf(0), complete: false },
      });
    const { decision } = given(votingDecider, [...underSeal, began, again], unopened).when(
      'CertifyProposal',
      { proposal: P },
      { now: after(back, { days: 7 }) },
    );
    expect(decision).toMatchObject({
      accepted: true,
      events: [{ type: 'ProposalCertified', data: { outcome: 'Unopened' } }],
    });
  });
});

test('a released private key is shown to nobody, since enough keys would reveal replaced ballots', () => {
  const own = { trustee: 'service', key: publicKeyOf(keyOf(0)), privateKey: keyOf(0) };
  const proposalNow = folded(
    proposalFold,
    ...inDeliberation,
    {
      ...frozen(),
      data: { ...frozen().data, privacy: 'sealed', sealing: { ...sealingOf(1, 1, 7), release: { days: 7 } } },
    } as ProposalEvent,
    sealed(),
    opened,
    pollsClosed,
    votingClosed(7),
    { type: 'UnsealingBegan', data: { proposal: P, round: 1 } },
  );
  const unsealed = { ballots: [{ voter: ZARA, choice: 'yes', contentKey: 'k' }], through: 7, complete: true };
  const opening = { type: 'BallotsUnsealed', data: { proposal: P, round: 1, ...unsealed } } as const;
  const { decision } = given(unsealingDecider, { proposal: proposalNow, unsealed, own })
    .when('UnsealBallots', { proposal: P })
    .then({ type: 'TrusteeKeyReleased', data: { proposal: P, round: 1, ...own, complete: true } }, opening);
  if (!decision.accepted) throw decision.rejection;
  const { privateKey, ...known } = own;
  expect(decision.events.map((event) => catalogue.visibleDataOf(event))).toEqual([
    { proposal: P, round: 1, ...known, complete: true },
    opening.data,
  ]);
  given(unsealingDecider, { proposal: proposalNow, unsealed: { ...unsealed, complete: false }, own })
    .when('UnsealBallots', { proposal: P })
    .then({ ...opening, data: { ...opening.data, complete: false } });
  // So it was on record before.
  expect(catalogue.visibleDataOf({ ...opening, data: { ...opening.data, serviceKey: privateKey } })).toEqual(
    opening.data,
  );
});

describe('a vote on overriding a veto', () => {
  test('is sealed for a new key, since the previous vote’s keys are known by then', () => {
    const sealing = { ...sealingOf(3, 2, 7), release: { days: 7 } };
    const veto = {
      guardians: 1,
      grounds: ['unlawful'],
      window: { days: 3 },
      voting: { days: 7 },
      override: ORDINARY,
    } as const;
    const until = after(CLOSES, { days: 3 });
    const again = { ...sealing, threshold: 1, trustees: [{ trustee: 'service', key: 'another' }] };
    const past: Past<ProposalEvent>[] = [
      ...inDeliberation,
      { ...frozen(), data: { ...frozen().data, privacy: 'sealed', sealing, aftermath: { veto } } } as ProposalEvent,
      sealed(),
      opened,
      pollsClosed,
      votingClosed(7),
      { type: 'UnsealingBegan', data: { proposal: P, round: 1, until } },
      certified(5, 1, 'passed'),
      { type: 'ProposalTimelocked', data: { proposal: P, reason: 'Certified', until, vetoUntil: until } },
    ];
    const guardian = {
      membership: folded(membership, admitted(NOOR, ['member', 'guardian'])),
      disputes: [],
      representatives: [],
      sealedFor: () => again,
    };
    const { decision } = given(preEnactmentDecider, past, guardian).when(
      'VetoProposal',
      { proposal: P, ground: 'unlawful', reasons: 'So.' },
      { actor: NOOR, now: CLOSES },
    );
    if (!decision.accepted) throw decision.rejection;
    expect(folded(proposalFold, ...past, ...decision.events)).toMatchObject({
      status: 'override-voting',
      round: 2,
      frozen: { privacy: 'sealed', sealing: again },
    });
  });
});

describe('the opening', () => {
  let log: MemoryLog;
  afterEach(() => log.shutdown());
  const forTwo = { ...sealingOf(2, 2, 7), release: { days: 7 } };

  /** A sealed vote with these ballots, in this order, and its close. */
  async function voted(
    ballots: readonly (readonly [voter: string, choice: Choice | 'nonsense'])[],
    gone: readonly string[] = [],
    sealing = forTwo,
  ): Promise<number> {
    log = new MemoryLog();
    const happens = (stream: string, ...events: readonly Event[]): Promise<number> => append(log, stream, ...events);
    await happens(
      proposalStream(P),
      ...inDeliberation,
      { ...frozen(), data: { ...frozen().data, privacy: 'sealed', sealing } },
      sealed(),
      opened,
    );
    for (const [voter, choice] of ballots)
      await happens(
        ballotStream(P, voter),
        cast(voter, await sealBallot(sealing, { vote: P, voter }, choice === 'nonsense' ? 'maybe' : choice)),
      );
    for (const voter of gone) await happens(ballotStream(P, voter), withdrawn(voter, 'yes'));
    return happens(proposalStream(P), pollsClosed);
  }
  const keys = [
    [1, keyOf(1)],
    [0, keyOf(0)],
  ] as const;
  const openedNow = async (asOf: number) =>
    (await unsealInquiry.answer(readLogAsOf(log, catalogue, asOf), { proposal: P, after: 0, keys })).ballots;

  test('gives the same result whatever order the ballots were cast in', async () => {
    const said = [
      [ZARA, 'yes'],
      [ILMARI, 'no'],
      [NOOR, 'abstain'],
      [STRANGER, 'nonsense'],
    ] as const;
    const found = async (order: (typeof said)[number][]) => {
      const ballots = await openedNow(await voted(order));
      await log.shutdown();
      return Object.fromEntries(ballots.map(({ voter, choice }) => [voter, choice]));
    };
    await fc.assert(
      fc.property(fc.shuffledSubarray([...said], { minLength: 4 }), async (order) => {
        expect(await found(order)).toEqual({ [ZARA]: 'yes', [ILMARI]: 'no', [NOOR]: 'abstain', [STRANGER]: undefined });
      }),
      { numRuns: 5 },
    );
  });

  test('waits if the service’s key is not the one the ballots are sealed for, and treats none as spoiled', () => {
    const service = (byte: number) =>
      Object.assign(() => undefined, { key: () => new Uint8Array(32).fill(byte) }) as never;
    const own = { ...forTwo, threshold: 1, trustees: [{ trustee: 'service', key: serviceKeyFor(P, 1, service(1)) }] };
    const state = folded(proposalFold, ...inDeliberation, {
      ...frozen(),
      data: { ...frozen().data, privacy: 'sealed', sealing: own },
    } as ProposalEvent) as Parameters<typeof loadReleasedKeys>[0];
    expect(loadReleasedKeys(state, service(1))).toHaveLength(1);
    expect(() => loadReleasedKeys(state, service(2))).toThrow(expect.objectContaining({ name: 'BallotsKeyNeeded' }));
  });

  test('is checked against the recorded keys: a recount finds and counts a ballot wrongly left out as spoiled', async () => {
    const polled = await voted(
      [
        [ZARA, 'yes'],
        [ILMARI, 'nonsense'],
        [NOOR, 'no'],
        [STRANGER, 'yes'],
      ],
      [STRANGER],
    );
    const honest = await openedNow(polled);
    const recounted = async (ballots: readonly UnsealedBallot[]) => {
      const asSaid: UnsealingEvent = {
        type: 'BallotsUnsealed',
        data: { proposal: P, round: 1, ballots, through: polled, complete: true },
      };
      await append(log, `unsealing-${ballots.length}`, asSaid);
      return recountInquiry.answer(readLogAsOf(log, catalogue, log.head().position), { proposal: P, under: {} });
    };
    for (const n of [0, 1]) {
      const release: TrusteeEvent = {
        type: 'TrusteeKeyReleased',
        data: {
          proposal: P,
          round: 1,
          trustee: `trustee ${n}`,
          key: publicKeyOf(keyOf(n)),
          privateKey: keyOf(n),
          complete: n === 1,
        },
      };
      await append(log, `trusteekey-${n}`, release);
    }
    const certificate = certified(1, 0, 'passed');
    await append(
      log,
      proposalStream(P),
      votingClosed(polled),
      { type: 'UnsealingBegan', data: { proposal: P, round: 1 } },
      { ...certificate, data: { ...certificate.data, pollsClosedAt: polled } },
    );
    expect(await recounted(honest.filter(({ voter }) => voter !== NOOR))).toMatchObject({
      agrees: false,
      leftOut: [NOOR],
      recounted: { yes: 1, no: 1, spoiled: 1 },
    });
    const all = await recounted(honest);
    expect(all).toMatchObject({ recounted: { yes: 1, no: 1, spoiled: 1 } });
    expect(all).not.toHaveProperty('leftOut');
  });

  test('is counted as recorded, since an all-equal ranking was not an abstention in earlier versions', async () => {
    const options = ['a', 'b'].map((option) => ({ option, ...text, measure: { kind: 'resolution' } as const }));
    const ranked: Measure = { kind: 'choose-one', method: 'ranked', tie: 'status-quo', options };
    const said = [
      [ZARA, 'a>b', 'a>b'],
      [ILMARI, 'b=a=status-quo', 'a=b=status-quo'],
      [NOOR, 'status-quo=a=b', 'abstain'],
      [STRANGER, 'abstain', 'a=b=status-quo'],
    ] as const;
    const wide = { ...sealingOf(2, 2, 14), release: { days: 7 } };
    log = new MemoryLog();
    await append(
      log,
      proposalStream(P),
      drafted(ILMARI, 1, { ...text, measure: ranked }),
      ...inDeliberation.slice(1),
      { ...frozen(), data: { ...frozen().data, privacy: 'sealed', sealing: wide } },
      sealed(),
      opened,
    );
    for (const [voter, choice] of said)
      await append(log, ballotStream(P, voter), cast(voter, await sealBallot(wide, { vote: P, voter }, choice)));
    const polled = await append(log, proposalStream(P), pollsClosed);
    const ballots = (await openedNow(polled)).map((one, n) => ({ ...one, choice: said[n]?.[2] as string }));
    await append(log, `unsealing-${P}`, {
      type: 'BallotsUnsealed',
      data: { proposal: P, round: 1, ballots, through: polled, complete: true },
    });
    // Nobody makes a ballot of an abstention by saying so.
    expect(
      await ballotCountInquiry.answer(readLogAsOf(log, catalogue, log.head().position), { proposal: P }),
    ).toMatchObject({
      ballots: 2,
      abstain: 2,
    });
  });

  test('resumes where it stopped, a few ballots at a time', async () => {
    const many = Array.from({ length: 60 }, (_, n) => [`voter ${n}`, n % 2 === 0 ? 'yes' : 'no'] as const);
    const privateKey = keyOf(0);
    const fifteen = {
      ...forTwo,
      threshold: 15,
      trustees: Array.from({ length: 15 }, (_, n) => ({ trustee: `trustee ${n}`, key: publicKeyOf(privateKey) })),
    };
    const asOf = await voted(many, [], fifteen);
    const closed = readLogAsOf(log, catalogue, asOf);
    const all = { proposal: P, keys: fifteen.trustees.map((_, place) => [place, privateKey] as const) };
    const first = await unsealInquiry.answer(closed, { ...all, after: 0 });
    const rest = await unsealInquiry.answer(closed, { ...all, after: first.through });
    expect([first.complete, first.ballots.length, rest.complete]).toEqual([false, 50, true]);
    expect([...first.ballots, ...rest.ballots].map(({ voter, choice }) => [voter, choice])).toEqual(many);
  });

  test('handles each voter once, however often they changed their ballot', async () => {
    const asOf = await voted([
      ...Array.from({ length: 20 }, (_, n) => [ZARA, n % 2 === 0 ? 'yes' : 'no'] as const),
      [ILMARI, 'yes'],
    ]);
    const whole = readLogAsOf(log, catalogue, asOf);
    const looked: string[] = [];
    const watched: typeof whole = { ...whole, fold: (of, stream) => (looked.push(stream), whole.fold(of, stream)) };
    expect(
      (await unsealInquiry.answer(watched, { proposal: P, after: 0, keys })).ballots.map(({ voter }) => voter),
    ).toEqual([ZARA, ILMARI]);
    expect(looked).toEqual([proposalStream(P), ballotStream(P, ZARA), ballotStream(P, ILMARI)]);
  });

  test('leaves replaced and withdrawn ballots sealed', async () => {
    const closed = await voted(
      [
        [ZARA, 'yes'],
        [ILMARI, 'yes'],
        [ZARA, 'no'],
        [NOOR, 'no'],
      ],
      [NOOR],
    );
    expect((await openedNow(closed)).map(({ voter, choice }) => [voter, choice])).toEqual([
      [ILMARI, 'yes'],
      [ZARA, 'no'],
    ]);
    const state = folded(proposalFold, ...inDeliberation);
    given(unsealingDecider, { proposal: state, unsealed: undefined })
      .when('UnsealBallots', { proposal: P })
      .thenRefused('WrongPhase');
  });
});
