// Objections to a roll before it is fixed: who makes them, who decides, and that the freeze waits for them, but not for ever.
import { describe, expect, test } from '@jest/globals';
import { charter, FOUNDING_RULES, membership, type MembershipEvent } from '#community';
import {
  rollCorrectionsOf,
  objectionDecider,
  objections,
  type ObjectionEvent,
  type ObjectionFinding,
  type ObjectionKind,
} from '#governance/paper-votes/objections.ts';
import { applyRollCorrections, hasVote } from '#governance/proposal-state/on-roll.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { after, derivedId } from '#kernel';
import { catalogue } from '#registry.ts';
import { at, COMMAND, folded, given, NOON, type Past } from '../../support/given.ts';
import {
  admitted,
  ILMARI,
  inDeliberation,
  inForce,
  inVoting,
  member,
  NOOR,
  P,
  steward,
  STRANGER,
  ZARA,
} from '../village.ts';

const OREN = '0000000c-0000-5000-8000-000000000000';
const O = derivedId(COMMAND);
const TIME = { days: 2 };
const [UNTIL, DECIDED, HOLDS] = [1, 2, 3].map((times) => after(NOON, { days: 2 * times })) as [string, string, string];
const careful = folded(charter, ...inForce, {
  type: 'RulesChanged',
  data: { proposal: 'r', rules: { ...FOUNDING_RULES, objections: TIME }, charterRevision: 1 },
});

const laid: ObjectionEvent = {
  type: 'RollLaidOpen',
  data: { proposal: P, by: ZARA, until: UNTIL, decideBy: DECIDED, holds: HOLDS },
};
const made = (person = NOOR, says: ObjectionKind = 'missing', objection = O, by = STRANGER): ObjectionEvent => ({
  type: 'ObjectionMade',
  data: { proposal: P, objection, by, person, says, grounds: 'sealed' },
});
const judged = (by: string, finding: ObjectionFinding = 'upheld'): ObjectionEvent => ({
  type: 'ObjectionJudged',
  data: { proposal: P, objection: O, steward: by, finding, reasons: 'sealed' },
});
const settled = (
  finding: ObjectionFinding = 'upheld',
  person = NOOR,
  says: ObjectionKind = 'missing',
  objection = O,
): ObjectionEvent => ({
  type: 'ObjectionSettled',
  data: { proposal: P, objection, person, says, finding, stewards: [ZARA, OREN] },
});
const context = (more: object = {}) => ({
  proposal: folded(proposalFold, ...inDeliberation),
  representatives: [],
  charter: careful,
  membership: steward,
  isKnown: true,
  ...more,
});

describe('a roll', () => {
  test('is opened for objections by a steward during deliberation, for as long as the charter says', () => {
    const lay = (more: object = {}) =>
      given(objectionDecider, context(more)).when('LayOpenRoll', { proposal: P }, { actor: ZARA });
    lay().then(laid);
    lay({ membership: member }).thenRefused('StewardRequired');
    lay({ charter: folded(charter, ...inForce) }).thenRefused('NoObjections');
    lay({ proposal: folded(proposalFold, ...inVoting) }).thenRefused('WrongPhase');
  });

  test('cannot be opened to objections again while the rulings on earlier ones still count', () => {
    const again = (now: string) =>
      given(objectionDecider, laid, made(), settled(), context()).when(
        'LayOpenRoll',
        { proposal: P },
        { actor: ZARA, now },
      );
    for (const now of [NOON, UNTIL, DECIDED]) again(now).thenRefused('RollLiesOpen', { until: HOLDS });
    expect(again(HOLDS).decision.accepted).toBe(true);
  });

  test('is fixed after the objection period, and before its findings expire', () => {
    const freeze = (past: readonly ObjectionEvent[], now: string) =>
      given(proposalDecider, inDeliberation, {
        charter: careful,
        membership: steward,
        objections: folded(objections, ...past),
        unregistered: [],
        uncatalogued: [],
        concerned: { persons: {}, parties: {} },
      }).when('FreezeProposal', { proposal: P, textRevision: 1 }, { actor: ZARA, now });
    freeze([], NOON).thenRefused('RollNotLaidOpen');
    freeze([laid], NOON).thenRefused('ObjectionsOpen', { until: UNTIL });
    freeze([laid, made()], UNTIL).thenRefused('ObjectionsOpen', { undecided: 1, until: DECIDED });
    freeze([laid], HOLDS).thenRefused('RollNotLaidOpen');
    const { decision } = freeze([laid, made(), settled()], UNTIL);
    // Who was admitted since it was laid open is not on it.
    expect(decision).toMatchObject({
      accepted: true,
      events: [
        { type: 'RollCorrected', data: { added: [NOOR], struck: [] } },
        { type: 'ProposalFrozen', data: { membershipBeforeFreeze: { seconds: 2 * 86_400 + 1 } } },
      ],
    });
    if (!decision.accepted) throw decision.rejection;
    // Everybody reads what is frozen, and members who was struck off.
    expect(decision.events.map((event) => catalogue.audienceOf(event))).toEqual([['community'], [{ decision: P }]]);
    expect(folded(proposalFold, ...inDeliberation, ...decision.events)).toMatchObject({
      status: 'frozen',
      frozen: { corrections: { added: [NOOR], struck: [] } },
    });
    expect(freeze([laid, made()], DECIDED).decision).toMatchObject({
      accepted: true,
      events: [{ type: 'ProposalFrozen' }],
    });
  });

  test('reflects the rulings on objections', () => {
    const other = derivedId(COMMAND, 'other');
    const corrections = rollCorrectionsOf(
      folded(
        objections,
        laid,
        made(),
        settled(),
        made(ILMARI, 'not-entitled', other),
        settled('upheld', ILMARI, 'not-entitled', other),
      ),
    );
    expect(corrections).toEqual({ added: [NOOR], struck: [ILMARI] });
    expect(applyRollCorrections([ZARA, ILMARI], corrections)).toEqual([ZARA, NOOR]);
    const fixed = {
      at: { position: 9, time: Date.parse(NOON) },
      membershipBeforeFreeze: {},
      ...(corrections ? { corrections } : {}),
    };
    const standing = folded(membership, at(admitted(ILMARI), { position: 4 }));
    expect([hasVote(fixed, NOOR, {}), hasVote(fixed, ILMARI, standing), hasVote(fixed, ZARA, standing)]).toEqual([
      true,
      false,
      true,
    ]);
  });

  test('drops a person who leaves, even one who was added by an objection', () => {
    const fixed = {
      at: { position: 9, time: Date.parse(NOON) },
      membershipBeforeFreeze: { days: 9 },
      corrections: { added: [NOOR], struck: [] },
    };
    const late = at(admitted(NOOR), { position: 4, time: Date.parse(NOON) - 1 });
    const later = { position: 12, time: Date.parse(NOON) + 1 };
    const left = (because?: 'moved-away') =>
      at(
        { type: 'MemberLeft', data: { person: NOOR, roles: ['member'], ...(because ? { because } : {}) } },
        later,
      ) as Past<MembershipEvent>;
    const votes = (...past: readonly Past<MembershipEvent>[]) => hasVote(fixed, NOOR, folded(membership, ...past));
    expect([
      votes(late),
      votes(late, left()),
      votes(late, left(), at(admitted(NOOR), { ...later, position: 13 })),
    ]).toEqual([true, false, false]);
    // Nobody else takes it away; and who had left before the freeze was added all the same.
    expect([
      votes(late, left('moved-away')),
      votes(late, at(left(), { position: 5, time: Date.parse(NOON) - 1 })),
    ]).toEqual([true, true]);
  });
});

describe('an objection', () => {
  const objects = (past: readonly ObjectionEvent[], more: object = {}, by = STRANGER, now = NOON) =>
    given(objectionDecider, past, context({ membership: member, ...more })).when(
      'ObjectToRoll',
      { proposal: P, person: NOOR, says: 'missing', grounds: 'sealed' },
      { actor: by, now },
    );

  test('can be made once while the roll is open, by a member, or by any known person about themselves', () => {
    objects([laid]).then(made());
    objects([laid], { membership: membership.initial }).thenRefused('MembersOnly');
    expect(objects([laid], { membership: membership.initial }, NOOR).decision.accepted).toBe(true);
    objects([]).thenRefused('RollNotLaidOpen');
    objects([laid], {}, STRANGER, UNTIL).thenRefused('RollNotLaidOpen');
    objects([laid, made()]).thenRefused('ObjectedAlready');
    // Who objects without grounds shuts out nobody who has some, least of all whom it is about.
    const rejected = [laid, made(), settled('rejected')];
    objects(rejected).thenRefused('ObjectedAlready');
    expect(objects(rejected, {}, NOOR).decision.accepted).toBe(true);
    objects([laid, made(), settled('upheld')], {}, NOOR).thenRefused('ObjectedAlready');
    objects([laid], { isKnown: false }).thenRefused('PersonNotLinked');
  });

  test('is limited to twenty per member whatever the outcome, so nobody can crowd out others or strike off opponents with two stewards’ help', () => {
    const many = (length: number, by: (n: number) => string = () => STRANGER) =>
      Array.from({ length }, (_, n) => made(`p${n}`, 'not-entitled', `o${n}`, by(n)));
    objects([laid, ...many(20)]).thenRefused('TooManyObjections', { most: 20 });
    expect(objects([laid, ...many(20)], {}, ZARA).decision.accepted).toBe(true);
    for (const finding of ['upheld', 'rejected'] as const)
      objects([laid, ...many(20), settled(finding, 'p3', 'not-entitled', 'o3')]).thenRefused('TooManyObjections');
    // A roll can have been filled by hundreds, who object to everybody else.
    expect(objects([laid, ...many(4_999, (n) => `by ${n}`)]).decision.accepted).toBe(true);
    objects([laid, ...many(5_000, (n) => `by ${n}`)]).thenRefused('TooManyObjections', { most: 5_000 });
  });

  test('is decided by two stewards who are not involved', () => {
    const finds = (
      past: readonly ObjectionEvent[],
      by: string,
      finding: ObjectionFinding = 'upheld',
      more: object = {},
    ) =>
      given(objectionDecider, past, context(more)).when(
        'FindOnObjection',
        { proposal: P, objection: O, finding, reason: 'sealed' },
        { actor: by },
      );
    finds([laid, made()], ZARA).then(judged(ZARA));
    finds([laid, made(), judged(ZARA)], OREN).then(judged(OREN), settled());
    finds([laid, made(), judged(ZARA)], OREN, 'rejected').then(judged(OREN, 'rejected'));
    finds([laid, made(), judged(ZARA)], ZARA).thenRefused('ObjectionIsSettled');
    finds([laid, made(), settled()], ZARA, 'rejected').thenRefused('ObjectionIsSettled');
    // Who has made it, whom it is about, and whose proposal it is.
    for (const party of [STRANGER, NOOR, ILMARI]) finds([laid, made()], party).thenRefused('OwnCase');
    finds([laid, made()], ZARA, 'upheld', { membership: member }).thenRefused('StewardRequired');
    finds([laid], ZARA).thenRefused('NoSuchObjection');
  });
});
