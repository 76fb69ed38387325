// Relinking: a person who has lost the own identity is known by another one, and nobody else is.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import {
  invitationAcceptanceDecider,
  admissionDecider,
  applyEventToAdmissions,
  hashSecretCode,
  identityReplacementProcess,
  invitation,
  isLinked,
  membership,
  tokenDecider,
  person,
  resolvePersonOfIdentity,
  personStream,
  importedMemberAdmissionProcess,
  relinkingDecider,
  type MembershipEvent,
  type Person,
  type PersonEvent,
  type RelinkingContext,
} from '#community';
import { after, derivedId, SYSTEM_ACTOR, type Recorded } from '#kernel';
import { living } from '../../governance/village.ts';
import { at, COMMAND, folded, given, NOON, recorded } from '../../support/given.ts';

const [MARA, ZARA, OREN, NEW, OTHER] = [1, 2, 3, 4, 5].map((n) => `0000000${n}-0000-5000-8000-000000000000`) as [
  string,
  string,
  string,
  string,
  string,
];
const R = derivedId(COMMAND);
const CODE = 'a'.repeat(43);
const WEEK = after(NOON, { days: 7 });

const linked: PersonEvent = {
  type: 'PersonLinked',
  data: { person: MARA, purpose: 'member', invitation: 'i', name: 'sealed', again: false },
};
const moved: PersonEvent = {
  type: 'RelinkingMoved',
  data: { person: MARA, relinking: R, by: ZARA, codeHash: hashSecretCode(CODE), expiresAt: WEEK },
};
const claimed = (identity = NEW, relinkingId = R): PersonEvent => ({
  type: 'PersonClaimed',
  data: { identity, person: MARA, relinking: relinkingId },
});
const confirmed: PersonEvent = {
  type: 'RelinkingConfirmed',
  data: { person: MARA, identity: NEW, by: [ZARA, OREN], effectiveAt: WEEK },
};
const stopped = (by: string): PersonEvent => ({ type: 'RelinkingStopped', data: { person: MARA, by } });
const replaced = (identity = NEW): PersonEvent => ({ type: 'IdentityReplaced', data: { person: MARA, identity } });

const standing = (roles: readonly ('member' | 'steward')[]) =>
  folded(membership, {
    type: 'MemberAdmitted',
    data: { person: 'x', roles, as: 'admitted' },
  } satisfies MembershipEvent);
const context: RelinkingContext = {
  rules: {},
  stewards: [ZARA, OREN],
  officer: standing(['member', 'steward']),
  standing: standing(['member']),
  other: person.initial,
  claimed: undefined,
  entered: undefined,
  codeHashOf: () => hashSecretCode(CODE),
  letterHashOf: () => hashSecretCode('K7QF2MXR9TPAH3WD'),
};
const withOther = (...past: readonly PersonEvent[]): RelinkingContext => ({
  ...context,
  other: folded(person, ...past),
});

describe('a relinking', () => {
  test('is proposed by a steward, for a known person other than themselves, one at a time', () => {
    given(relinkingDecider, linked, context).when('MoveRelinking', { person: MARA }, { actor: ZARA }).then(moved);
    given(relinkingDecider, linked, moved, context)
      .when('MoveRelinking', { person: MARA }, { actor: ZARA })
      .then(moved);
    given(relinkingDecider, linked, context)
      .when('MoveRelinking', { person: MARA }, { actor: MARA })
      .thenRefused('StewardRequired');
    given(relinkingDecider, linked, { ...context, officer: standing(['member']) })
      .when('MoveRelinking', { person: MARA }, { actor: ZARA })
      .thenRefused('StewardRequired');
    given(relinkingDecider, context)
      .when('MoveRelinking', { person: MARA }, { actor: ZARA })
      .thenRefused('PersonNotLinked');
    given(relinkingDecider, linked, moved, confirmed, context)
      .when('MoveRelinking', { person: MARA }, { actor: ZARA })
      .thenRefused('RelinkingUnderWay');
  });

  test('is claimed with its code, in time, by an identity that belongs to nobody yet', () => {
    const claims = (past: readonly PersonEvent[], own: readonly PersonEvent[] = [], act: object = {}, code = CODE) =>
      given(relinkingDecider, ...own, withOther(...past)).when(
        'ClaimPerson',
        { person: MARA, code },
        { actor: NEW, ...act },
      );
    claims([linked, moved]).then(claimed());
    claims([linked, moved], [], {}, 'b'.repeat(43)).thenRefused('RelinkingNotValid');
    claims([linked, moved], [], { now: WEEK }).thenRefused('RelinkingNotValid');
    claims([linked]).thenRefused('RelinkingNotValid');
    claims([linked, moved, confirmed]).thenRefused('RelinkingNotValid');
    claims([linked, moved], [linked]).thenRefused('AlreadyLinked');
    claims([linked, moved], [claimed()]).thenRefused('AlreadyLinked');
    claims([linked, moved], [], { actor: MARA }).thenRefused('AlreadyLinked');
    claims([linked, moved], [], { actor: 'operator' }).thenRefused('PersonRequired');
  });

  test('cannot be claimed by an identity that two stewards have confirmed as somebody else, unless that is stopped', () => {
    const nils = OTHER;
    const another = 'another relinking';
    const nilsMoved: PersonEvent = {
      type: 'RelinkingMoved',
      data: { person: nils, relinking: another, by: ZARA, codeHash: hashSecretCode(CODE), expiresAt: WEEK },
    };
    const claimsNils = (...ofMara: readonly PersonEvent[]) =>
      given(relinkingDecider, claimed(), {
        ...withOther(nilsMoved),
        claimed: folded(person, linked, moved, ...ofMara),
      }).when('ClaimPerson', { person: nils, code: CODE }, { actor: NEW });
    for (const free of [[], [confirmed, stopped(MARA)]])
      claimsNils(...free).then({ type: 'PersonClaimed', data: { identity: NEW, person: nils, relinking: another } });
    for (const known of [[confirmed], [confirmed, replaced()], [replaced(), replaced(OREN)]])
      claimsNils(...known).thenRefused('AlreadyLinked');
  });

  test('is confirmed by another steward, for an identity that has claimed it', () => {
    const confirm = (other: readonly PersonEvent[], actor = OREN, now = NOON) =>
      given(relinkingDecider, linked, moved, withOther(...other)).when(
        'ConfirmRelinking',
        { person: MARA, identity: NEW },
        { actor, now },
      );
    confirm([claimed()]).then(confirmed);
    confirm([]).thenRefused('NoRelinking');
    confirm([claimed(NEW, 'an earlier one')]).thenRefused('NoRelinking');
    confirm([claimed()], ZARA).thenRefused('AnotherSteward');
    confirm([claimed()], OREN, WEEK).thenRefused('NoRelinking');
  });

  test('can be stopped by the person or a steward, and takes effect after a week if nobody stops it', () => {
    const pending = (more: object = {}) => given(relinkingDecider, linked, moved, confirmed, { ...context, ...more });
    const nobody = { officer: standing(['member']) };
    pending(nobody).when('StopRelinking', { person: MARA }, { actor: MARA }).then(stopped(MARA));
    pending().when('StopRelinking', { person: MARA }, { actor: OREN }).then(stopped(OREN));
    pending(nobody).when('StopRelinking', { person: MARA }, { actor: OTHER }).thenRefused('StewardRequired');
    const suspension: MembershipEvent = {
      type: 'MemberSuspended',
      data: {
        person: MARA,
        roles: ['member'],
        by: [ZARA, OREN],
        ground: 'impersonation',
        until: WEEK,
        appealUntil: WEEK,
      },
    };
    pending({ ...nobody, standing: folded(membership, suspension) })
      .when('StopRelinking', { person: MARA }, { actor: MARA })
      .thenRefused('StewardRequired');
    pending().when('ReplaceIdentity', { person: MARA }, { actor: SYSTEM_ACTOR, now: WEEK }).then(replaced());
    pending().when('ReplaceIdentity', { person: MARA }, { actor: SYSTEM_ACTOR }).thenRefused('NoRelinking');
    pending().when('ReplaceIdentity', { person: MARA }, { actor: ZARA, now: WEEK }).thenRefused('NoRelinking');
    given(relinkingDecider, linked, moved, confirmed, stopped(MARA), context)
      .when('ReplaceIdentity', { person: MARA }, { actor: SYSTEM_ACTOR, now: WEEK })
      .thenRefused('NoRelinking');
    given(identityReplacementProcess, confirmed).thenRuns(
      MARA,
      { command: 'ReplaceIdentity', body: { person: MARA } },
      WEEK,
    );
    for (const over of [stopped(MARA), replaced()]) given(identityReplacementProcess, confirmed, over).thenOwed();
  });
});

describe('a person on a register who has no identity', () => {
  const entered = { position: 4, time: 77 };
  const unlinked = (...past: readonly PersonEvent[]) =>
    given(relinkingDecider, ...past, { ...withOther(claimed()), entered });

  test('gets their first identity the same way, but at once, since there is nobody to warn', () => {
    unlinked().when('MoveRelinking', { person: MARA }, { actor: ZARA }).then(moved);
    const now: PersonEvent = {
      type: 'RelinkingConfirmed',
      data: { person: MARA, identity: NEW, by: [ZARA, OREN], effectiveAt: NOON },
    };
    unlinked(moved).when('ConfirmRelinking', { person: MARA, identity: NEW }, { actor: OREN }).then(now);
    const first: PersonEvent = { type: 'IdentityReplaced', data: { person: MARA, identity: NEW, entered } };
    unlinked(moved, now).when('ReplaceIdentity', { person: MARA }, { actor: SYSTEM_ACTOR }).then(first);
    expect(isLinked(folded(person, moved, now, first))).toBe(true);
    given(importedMemberAdmissionProcess, first).thenRuns(MARA, {
      command: 'AdmitRegistered',
      body: { person: MARA, entered },
    });
    given(importedMemberAdmissionProcess, replaced()).thenOwed();
  });

  test('is a member once, from the register’s entry, on every roll since, and votes online once they have an identity', () => {
    const admitted: MembershipEvent = {
      type: 'MemberAdmitted',
      data: { person: MARA, roles: ['member'], as: 'admitted', entered, onPaper: true },
    };
    given(admissionDecider, { charter: living, admitter: membership.initial, invitation: invitation.initial })
      .when('AdmitRegistered', { person: MARA, entered }, { actor: SYSTEM_ACTOR })
      .then(admitted);
    const own = folded(membership, at(admitted, { position: 99 }));
    expect(own.admissions).toEqual([{ ...entered, as: 'admitted', onScreenSince: 99 }]);
    expect(
      applyEventToAdmissions(own.admissions ?? [], {
        ...recorded([admitted])[0],
        position: 99,
      } as Recorded<MembershipEvent>),
    ).toEqual(own.admissions);
  });
});

describe('an identity', () => {
  test('that claims to be one person cannot become another, and that person is told about its token', () => {
    const invited = { terms: { purpose: 'member' }, codeHash: hashSecretCode(CODE), expiresAt: WEEK } as const;
    const accepts = given(
      invitationAcceptanceDecider,
      {
        type: 'InvitationIssued',
        data: { invitation: 'i', purpose: 'member', codeHash: invited.codeHash, expiresAt: WEEK },
      },
      {
        charter: living,
        person: folded(person, claimed()),
        membership: membership.initial,
      },
    );
    accepts
      .when('AcceptInvitation', { invitation: 'i', code: CODE, name: 'sealed' }, { actor: NEW })
      .thenRefused('AlreadyLinked');
    const minted = (past: readonly PersonEvent[], of: string) => {
      const { decision } = given(tokenDecider, ...past, { charter: living }).when(
        'MintToken',
        { person: of },
        { actor: of },
      );
      return decision.accepted ? decision.events[0]?.data : decision.rejection.name;
    };
    expect(minted([claimed()], NEW)).toMatchObject({ person: MARA, identity: NEW, by: NEW });
    expect(minted([linked, moved, confirmed, replaced()], MARA)).toMatchObject({ person: MARA, identity: NEW });
    expect(minted([], NEW)).toBe('PersonNotLinked');
  });

  test('proves one person at a time, and each person has one identity', async () => {
    const relinks = fc.array(fc.constantFrom(NEW, OTHER, OREN), { maxLength: 6 });
    await fc.assert(
      fc.property(relinks, (identities) => {
        const own = new Map<string, PersonEvent[]>([[MARA, [linked]]]);
        for (const identity of identities) {
          own.set(identity, [...(own.get(identity) ?? []), claimed(identity)]);
          own.get(MARA)?.push(replaced(identity));
        }
        const load = ((fold: typeof person, stream: string): Person =>
          recorded([...own].find(([id]) => personStream(id) === stream)?.[1] ?? []).reduce(
            (state, event) => fold.evolve(state, event as Recorded<PersonEvent>),
            fold.initial,
          )) as Parameters<typeof resolvePersonOfIdentity>[1];
        const proving = [MARA, NEW, OTHER, OREN].filter((identity) => resolvePersonOfIdentity(identity, load) === MARA);
        expect(proving).toEqual([identities.at(-1) ?? MARA]);
        // Whoever holds a token of an identity from before is refused, and no stranger either.
        for (const former of new Set([MARA, ...identities]))
          if (former !== proving[0]) expect(resolvePersonOfIdentity(former, load)).toBeUndefined();
        expect(isLinked(load(person, personStream(MARA)))).toBe(true);
      }),
    );
  });
});
