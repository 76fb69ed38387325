// The charter's `recovery` setting: the wait after a lost phone, and the two rules that come with it.
import { describe, expect, test } from '@jest/globals';
import {
  areRulesEquivalent,
  findRulesFault,
  FOUNDING_RULES,
  membership,
  person,
  relinkingDecider,
  type MembershipEvent,
  type PersonEvent,
  type RelinkingContext,
} from '#community';
import { after, SYSTEM_ACTOR, type Duration } from '#kernel';
import { folded, given, NOON } from '../../support/given.ts';

const MARA = 'mara';
const ZARA = 'zara';
const OREN = 'oren';
const NILS = 'nils';
const NEW = 'new';
const TOMORROW = after(NOON, { days: 1 });

const linked: PersonEvent = {
  type: 'PersonLinked',
  data: { person: MARA, purpose: 'member', name: 'sealed', again: false },
};
const moved: PersonEvent = {
  type: 'RelinkingMoved',
  data: { person: MARA, relinking: 'r', by: ZARA, codeHash: 'h', expiresAt: after(NOON, { days: 7 }) },
};
const claimed: PersonEvent = { type: 'PersonClaimed', data: { identity: NEW, person: MARA, relinking: 'r' } };
const confirmedBy = (second: string): PersonEvent => ({
  type: 'RelinkingConfirmed',
  data: { person: MARA, identity: NEW, by: [ZARA, second], effectiveAt: TOMORROW },
});
const admitted: MembershipEvent = { type: 'MemberAdmitted', data: { person: NILS, roles: ['member'], as: 'admitted' } };
const member = folded(membership, admitted);
const steward = { ...member, roles: ['member', 'steward'] } as const;

const context: RelinkingContext = {
  rules: { recovery: { days: 1 } },
  stewards: [ZARA],
  officer: member,
  standing: member,
  other: folded(person, claimed),
  claimed: undefined,
  entered: undefined,
  codeHashOf: String,
  letterHashOf: String,
};

const confirms = (actor: string, more: Partial<RelinkingContext> = {}, past = [linked, moved]) =>
  given(relinkingDecider, ...past, { ...context, ...more }).when(
    'ConfirmRelinking',
    { person: MARA, identity: NEW },
    { actor },
  );

describe('the wait', () => {
  const withWait = (recovery: Duration) => ({ ...FOUNDING_RULES, recovery });

  test('lasts between a day and 90 days', () => {
    for (const wait of [{ hours: 24 }, { days: 90 }]) expect(findRulesFault(withWait(wait))).toBeUndefined();
    for (const wait of [{}, { hours: 23 }, { days: 91 }])
      expect(findRulesFault(withWait(wait))).toBe('recovery lasts between 1 and 90 days');
  });

  test('can be set to the usual seven days, because that brings its rules into force', () => {
    expect(areRulesEquivalent(withWait({ days: 7 }), FOUNDING_RULES)).toBe(false);
    expect(areRulesEquivalent(withWait({ days: 7 }), withWait({ hours: 168 }))).toBe(true);
  });

  test('begins with the confirmation', () => {
    confirms(OREN, { officer: steward, stewards: [ZARA, OREN] }).then(confirmedBy(OREN));
  });
});

describe('a member', () => {
  test('confirms if the only stewards are the one who started it and the one who lost the phone', () => {
    confirms(NILS).then(confirmedBy(NILS));
    confirms(NILS, { stewards: [MARA, ZARA] }).then(confirmedBy(NILS));
  });

  test('cannot confirm while there is a second steward, or if the charter does not have the setting', () => {
    confirms(NILS, { stewards: [ZARA, OREN] }).thenRefused('StewardRequired');
    confirms(NILS, { rules: {} }).thenRefused('StewardRequired');
  });

  test('cannot confirm their own relinking, one that they started, or any while suspended', () => {
    confirms(MARA).thenRefused('StewardRequired');
    confirms(ZARA, { officer: steward }).thenRefused('AnotherMember');
    confirms(NILS, { officer: { ...member, status: 'suspended' } }).thenRefused('StewardRequired');
  });

  test('cannot confirm the first identity of somebody on the register, which has no wait', () => {
    confirms(NILS, { entered: { position: 1, time: 0 } }, [moved]).thenRefused('StewardRequired');
  });
});

test('a new sign-in fixes the earlier ballots only if the charter has the setting', () => {
  const replaces = (rules: RelinkingContext['rules']) =>
    given(relinkingDecider, linked, moved, confirmedBy(NILS), { ...context, rules }).when(
      'ReplaceIdentity',
      { person: MARA },
      { actor: SYSTEM_ACTOR, now: TOMORROW },
    );
  const data = { person: MARA, identity: NEW };
  replaces(context.rules).then({ type: 'IdentityReplaced', data: { ...data, fixesBallots: true } });
  replaces({}).then({ type: 'IdentityReplaced', data });
});
