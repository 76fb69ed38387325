// Founding a community: invitations, accepting the charter, and replacing a founder.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import {
  charter,
  hashSecretCode,
  founderInvitationIds,
  foundingDecider,
  FOUNDING_RULES,
  person,
  type CharterEvent,
  type PersonEvent,
} from '#community';
import { after, derivedId, type Recorded } from '#kernel';
import { folded, given, NOON, recorded } from '../../support/given.ts';

const [ZARA, ILMARI, NOOR, STRANGER] = [1, 2, 3, 4].map((n) => `0000000${n}-0000-5000-8000-000000000000`) as [
  string,
  string,
  string,
  string,
];
const codeHashOf = (invitation: string): string => hashSecretCode(`code of ${invitation}`);
const nobody = { codeHashOf, person: person.initial };

const founding3 = {
  name: 'Mossgate',
  timeZone: 'Europe/Tallinn',
  language: 'et',
  charterText: 'What we reclaim stays with us.',
  founderName: 'sealed.zara',
  founders: 3,
};

const seat = (invitation: string) => ({
  invitation,
  codeHash: codeHashOf(invitation),
  expiresAt: after(NOON, { days: 14 }),
});

const founded = (seats = [seat('second'), seat('third')]): CharterEvent => ({
  type: 'CommunityFounded',
  data: {
    community: 'mossgate',
    name: 'Mossgate',
    timeZone: 'Europe/Tallinn',
    language: 'et',
    charterText: 'What we reclaim stays with us.',
    firstFounder: ZARA,
    firstFounderName: 'sealed.zara',
    founderInvitations: seats,
    rules: FOUNDING_RULES,
  },
});
const accepted = (founder: string, invitation?: string): CharterEvent => ({
  type: 'CharterAccepted',
  data: { person: founder, certificate: 1, ...(invitation === undefined ? {} : { invitation }) },
});
const linkedBy = (invitation: string, as = ILMARI): PersonEvent => ({
  type: 'PersonLinked',
  data: { person: as, purpose: 'founder', invitation, name: 'sealed', again: false },
});
const invited = (invitation: string) => ({ codeHashOf, person: folded(person, linkedBy(invitation)) });

describe('founding a community', () => {
  test('invites each other founder with a code, and stores only its hash', () => {
    const commandId = '10000000-0000-5000-8000-000000000000';
    const newId = (label?: string) => derivedId(commandId, label);
    const seats = founderInvitationIds(3, newId);
    given(foundingDecider, nobody)
      .when('FoundCommunity', founding3, { actor: ZARA, commandId })
      .then({
        type: 'CommunityFounded',
        data: {
          community: newId(),
          name: 'Mossgate',
          timeZone: 'Europe/Tallinn',
          language: 'et',
          charterText: 'What we reclaim stays with us.',
          firstFounder: ZARA,
          firstFounderName: 'sealed.zara',
          founderInvitations: seats.map(seat),
          rules: FOUNDING_RULES,
        },
      });
    expect(new Set(seats).size).toBe(2);
  });

  test('happens once in a log', () => {
    given(foundingDecider, nobody, founded())
      .when('FoundCommunity', founding3, { actor: ZARA })
      .thenRefused('CommunityAlreadyFounded');
  });

  test('must be done by a person, not by the operator or anonymously', () => {
    for (const actor of ['operator', 'nobody', 'system'])
      given(foundingDecider, nobody).when('FoundCommunity', founding3, { actor }).thenRefused('PersonRequired');
  });

  test('uses the default rules unless the founders give their own', () => {
    const { state } = given(foundingDecider, nobody).when(
      'FoundCommunity',
      { ...founding3, rules: { reading: { hours: 1 }, corroborations: 3 } },
      { actor: ZARA },
    );
    expect(state).toMatchObject({
      status: 'forming',
      rules: { ...FOUNDING_RULES, reading: { hours: 1 }, corroborations: 3 },
    });
  });

  test('refuses rules under which a vote could end undecided or a minority would win', () => {
    const rule = FOUNDING_RULES.decision.ordinary;
    for (const threshold of [
      { n: 1, d: 2, strict: false },
      { n: 1, d: 3, strict: true },
      { n: 1, d: 1, strict: true },
    ]) {
      given(foundingDecider, nobody)
        .when(
          'FoundCommunity',
          { ...founding3, rules: { decision: { ordinary: { ...rule, threshold } } } },
          { actor: ZARA },
        )
        .thenRefused('InvalidRules');
    }
  });

  test('refuses time limits that would defeat their purpose', () => {
    for (const rules of [
      { voting: {} },
      { token: { days: 366 } },
      { invitation: { seconds: 1 } },
      { reading: { days: 91 } },
    ]) {
      given(foundingDecider, nobody)
        .when('FoundCommunity', { ...founding3, rules }, { actor: ZARA })
        .thenRefused('InvalidRules');
    }
  });
});

describe('accepting the charter', () => {
  test('is recorded for each founder, and the community keeps forming until all have accepted', () => {
    given(foundingDecider, founded(), nobody).when('AcceptCharter', {}, { actor: ZARA }).then(accepted(ZARA));
    given(foundingDecider, founded(), invited('second'))
      .when('AcceptCharter', {}, { actor: ILMARI })
      .then(accepted(ILMARI, 'second'));
  });

  test('by the last founder puts the community in force at once', () => {
    given(foundingDecider, founded(), accepted(ZARA), accepted(ILMARI, 'second'), invited('third'))
      .when('AcceptCharter', {}, { actor: NOOR })
      .then(accepted(NOOR, 'third'), {
        type: 'CommunityInForce',
        data: { community: 'mossgate', founders: [ZARA, ILMARI, NOOR] },
      });
  });

  test('by the first founder may come last', () => {
    given(foundingDecider, founded(), accepted(ILMARI, 'second'), accepted(NOOR, 'third'), nobody)
      .when('AcceptCharter', {}, { actor: ZARA })
      .then(accepted(ZARA), {
        type: 'CommunityInForce',
        data: { community: 'mossgate', founders: [ILMARI, NOOR, ZARA] },
      });
  });

  test('is refused for anybody not invited as a founder', () => {
    given(foundingDecider, founded(), nobody)
      .when('AcceptCharter', {}, { actor: STRANGER })
      .thenRefused('NoFoundersSeat');
    given(foundingDecider, nobody).when('AcceptCharter', {}, { actor: STRANGER }).thenRefused('CommunityNotFounded');
  });

  test('happens once per founder, and one identity takes one seat only', () => {
    given(foundingDecider, founded(), accepted(ZARA), nobody)
      .when('AcceptCharter', {}, { actor: ZARA })
      .thenRefused('CharterAlreadyAccepted');
    const both = { codeHashOf, person: folded(person, linkedBy('second'), linkedBy('third')) };
    given(foundingDecider, founded(), accepted(ILMARI, 'second'), both)
      .when('AcceptCharter', {}, { actor: ILMARI })
      .thenRefused('CharterAlreadyAccepted');
  });

  test('never puts a community in force until every founder has accepted, in any order', async () => {
    const founders = [ZARA, ILMARI, NOOR];
    const links: Record<string, string> = { [ILMARI]: 'second', [NOOR]: 'third' };
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...founders, STRANGER), { maxLength: 12 }), (order) => {
        let past: CharterEvent[] = [founded()];
        for (const actor of order) {
          const link = links[actor];
          const { decision } = given(
            foundingDecider,
            past,
            link ? { codeHashOf, person: folded(person, linkedBy(link, actor)) } : nobody,
          ).when('AcceptCharter', {}, { actor });
          if (decision.accepted) past = [...past, ...decision.events];
        }
        const state = folded(charter, ...past);
        const all = founders.every((founder) => order.includes(founder));
        expect(state.status).toBe(all ? 'in-force' : 'forming');
        expect(state.status !== 'absent' && state.founders.length).toBe(
          founders.filter((founder) => order.includes(founder)).length,
        );
      }),
    );
  });
});

describe('a founder’s seat', () => {
  const later = after(NOON, { days: 14 });

  test('can be offered again by the first founder once its invitation has expired', () => {
    const commandId = '20000000-0000-5000-8000-000000000000';
    const invitation = derivedId(commandId);
    given(foundingDecider, founded(), nobody)
      .when('ReplaceFounderInvitation', { invitation: 'third' }, { actor: ZARA, now: later, commandId })
      .then({
        type: 'FounderInvitationReplaced',
        data: {
          invitation,
          replaces: 'third',
          codeHash: codeHashOf(invitation),
          expiresAt: after(later, { days: 14 }),
        },
      });
  });

  test('cannot be offered again before the invitation expires, or by anybody else', () => {
    given(foundingDecider, founded(), nobody)
      .when('ReplaceFounderInvitation', { invitation: 'third' }, { actor: ZARA })
      .thenRefused('SeatStillOffered');
    given(foundingDecider, founded(), nobody)
      .when('ReplaceFounderInvitation', { invitation: 'third' }, { actor: ILMARI, now: later })
      .thenRefused('FirstFounderOnly');
  });

  test('can be offered again at once if the code was lost, unless somebody has used it', () => {
    const lost = { invitation: 'third', lost: true };
    expect(
      given(foundingDecider, founded(), nobody).when('ReplaceFounderInvitation', lost, { actor: ZARA }).decision
        .accepted,
    ).toBe(true);
    given(foundingDecider, founded(), nobody, { isTaken: true })
      .when('ReplaceFounderInvitation', lost, { actor: ZARA })
      .thenRefused('SeatStillOffered');
    expect(
      given(foundingDecider, founded(), nobody, { isTaken: true }).when('ReplaceFounderInvitation', lost, {
        actor: ZARA,
        now: later,
      }).decision.accepted,
    ).toBe(true);
  });

  test('once offered again cannot be taken by the person who let it lapse', () => {
    const replaced: CharterEvent = {
      type: 'FounderInvitationReplaced',
      data: { ...seat('fourth'), replaces: 'second' },
    };
    given(foundingDecider, founded(), replaced, invited('second'))
      .when('AcceptCharter', {}, { actor: ILMARI })
      .thenRefused('NoFoundersSeat');
    given(foundingDecider, founded(), replaced, invited('fourth'))
      .when('AcceptCharter', {}, { actor: ILMARI })
      .then(accepted(ILMARI, 'fourth'));
  });

  test('cannot be offered again once it is taken, or once the community is in force', () => {
    given(foundingDecider, founded(), accepted(ILMARI, 'second'), nobody)
      .when('ReplaceFounderInvitation', { invitation: 'second' }, { actor: ZARA, now: later })
      .thenRefused('SeatStillOffered');
    given(
      foundingDecider,
      founded(),
      { type: 'CommunityInForce', data: { community: 'mossgate', founders: [] } },
      nobody,
    )
      .when('ReplaceFounderInvitation', { invitation: 'third' }, { actor: ZARA, now: later })
      .thenRefused('CommunityInForceAlready');
  });
});

test('an enacted protocol replaces its older text and raises the charter’s revision', () => {
  const enacted = (proposal: string, charterRevision: number): CharterEvent => ({
    type: 'ProtocolEnacted',
    data: { proposal, protocol: 'moss', title: 'Moss stays', prose: '', clauses: [], charterRevision },
  });
  const events = recorded<CharterEvent>([
    founded(),
    enacted('first', 2),
    enacted('second', 3),
  ]) as Recorded<CharterEvent>[];
  const state = events.reduce(charter.evolve, charter.initial);
  expect(state).toMatchObject({
    revision: 3,
    protocols: [{ protocol: 'moss', proposal: 'second', charterRevision: 3, since: 3 }],
  });
});
