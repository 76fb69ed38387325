// How a person comes to be known to the community.
import { describe, expect, test } from '@jest/globals';
import {
  invitationAcceptanceDecider,
  charter,
  hashSecretCode,
  FOUNDING_RULES,
  invitation,
  deriveInvitationCode,
  invitationDecider,
  personLinkingDecider,
  membership,
  tokenDecider,
  party,
  person,
  type CharterEvent,
  type InvitationEvent,
  type MembershipEvent,
  type PartyEvent,
  type PersonEvent,
  type InvitationTerms,
} from '#community';
import { after, derivedId } from '#kernel';
import { folded, given, NOON } from '../../support/given.ts';

const [ZARA, ILMARI, NOOR] = [1, 2, 3].map((n) => `0000000${n}-0000-5000-8000-000000000000`) as [
  string,
  string,
  string,
];
const INVITATION = '00000000-0000-5000-8000-00000000000a';
const CODE = 'a code that only its holder knows';
const codeHashOf = (id: string): string => hashSecretCode(`code of ${id}`);
const LATER = after(NOON, { days: 14 });
const NEXT_YEAR = after(NOON, { days: 365 });

const founded: CharterEvent = {
  type: 'CommunityFounded',
  data: {
    community: 'mossgate',
    name: 'Mossgate',
    timeZone: 'UTC',
    language: 'en',
    charterText: '',
    firstFounder: ZARA,
    firstFounderName: 'sealed.zara',
    founderInvitations: [{ invitation: INVITATION, codeHash: hashSecretCode(CODE), expiresAt: LATER }],
    rules: FOUNDING_RULES,
  },
};
const inForce: CharterEvent = { type: 'CommunityInForce', data: { community: 'mossgate', founders: [ZARA] } };
const forming = folded(charter, founded);
const living = folded(charter, founded, inForce);
const admitted = (roles: readonly ('member' | 'steward')[]): MembershipEvent => ({
  type: 'MemberAdmitted',
  data: { person: ZARA, roles, as: 'founder' },
});
const steward = folded(membership, admitted(['member', 'steward']));
const member = folded(membership, admitted(['member']));
const registered: PartyEvent = { type: 'PartyRegistered', data: { party: 'p', kind: 'external', name: 'Acme' } };

const MEMBER: InvitationTerms = { purpose: 'member' };
const REPRESENTATIVE: InvitationTerms = {
  purpose: 'representative',
  party: 'p',
  scope: ['requests'],
  until: NEXT_YEAR,
};
const issued = (terms: InvitationTerms): InvitationEvent => ({
  type: 'InvitationIssued',
  data: { invitation: INVITATION, codeHash: hashSecretCode(CODE), expiresAt: LATER, ...terms },
});
const issuedForPoster = (): InvitationEvent => ({
  type: 'InvitationIssued',
  data: { invitation: INVITATION, codeHash: hashSecretCode(CODE), expiresAt: LATER, purpose: 'member', several: true },
});
const acceptedBy = (by: string, terms: InvitationTerms): InvitationEvent => ({
  type: 'InvitationAccepted',
  data: { invitation: INVITATION, person: by, name: 'sealed.ilmari', ...terms },
});
const linked = (
  purpose: 'founder' | 'member' | 'representative',
  by: string | undefined,
  again = false,
  of = ILMARI,
): PersonEvent => ({
  type: 'PersonLinked',
  data: {
    person: of,
    purpose,
    ...(by === undefined ? {} : { invitation: by }),
    ...(purpose === 'representative' ? { party: 'p' } : {}),
    name: 'sealed.ilmari',
    again,
  },
});

describe('inviting', () => {
  const context = { charter: living, membership: steward, party: party.initial, codeHashOf };

  test('is done by a steward; the invitation expires as the charter says and stores no code', () => {
    const commandId = '30000000-0000-5000-8000-000000000000';
    const id = derivedId(commandId);
    given(invitationDecider, context)
      .when('InviteMember', {}, { actor: ZARA, commandId })
      .then({
        type: 'InvitationIssued',
        data: { invitation: id, codeHash: codeHashOf(id), expiresAt: LATER, purpose: 'member' },
      });
  });

  test('by poster lasts a year, whatever the charter says about other invitations', () => {
    const { decision } = given(invitationDecider, context).when('InviteMember', { several: true }, { actor: ZARA });
    expect(decision).toMatchObject({ events: [{ data: { several: true, expiresAt: NEXT_YEAR } }] });
  });

  test('is refused for non-stewards, and while the community is forming', () => {
    given(invitationDecider, { ...context, membership: member })
      .when('InviteMember', {})
      .thenRefused('StewardRequired');
    given(invitationDecider, { ...context, charter: forming })
      .when('InviteMember', {})
      .thenRefused('CommunityNotInForce');
  });

  test('a representative requires a registered party and a term with an end date', () => {
    const command = { party: 'p', scope: ['requests'] as const, until: NEXT_YEAR };
    const withParty = { ...context, party: folded(party, registered) };
    const { decision } = given(invitationDecider, withParty).when('InviteRepresentative', {
      ...command,
      until: '2027-01-01T00:00:00+02:00',
    });
    expect(decision).toMatchObject({
      events: [
        { data: { purpose: 'representative', party: 'p', scope: ['requests'], until: '2026-12-31T22:00:00.000Z' } },
      ],
    });
    given(invitationDecider, context).when('InviteRepresentative', command).thenRefused('PartyNotRegistered');
    given(invitationDecider, withParty)
      .when('InviteRepresentative', { ...command, until: NOON })
      .thenRefused('InvalidTerm');
    given(invitationDecider, withParty)
      .when('InviteRepresentative', { ...command, until: after(NOON, { days: 1096 }) })
      .thenRefused('InvalidTerm');
  });

  test('can be revoked until the invitation is accepted', () => {
    const revoke = { invitation: INVITATION };
    given(invitationDecider, issued(MEMBER), context)
      .when('RevokeInvitation', revoke)
      .then({ type: 'InvitationRevoked', data: revoke });
    given(invitationDecider, issued(MEMBER), acceptedBy(ILMARI, MEMBER), context)
      .when('RevokeInvitation', revoke)
      .thenRefused('InvitationNotOpen');
    given(invitationDecider, context).when('RevokeInvitation', revoke).thenRefused('InvitationNotOpen');
    given(invitationDecider, issued(MEMBER), { ...context, membership: member })
      .when('RevokeInvitation', revoke)
      .thenRefused('StewardRequired');
  });

  test('the code can be recovered, but only with the key', () => {
    const key = Buffer.alloc(32, 1);
    expect(deriveInvitationCode(key, INVITATION)).toBe(deriveInvitationCode(key, INVITATION));
    expect(deriveInvitationCode(key, INVITATION)).toMatch(/^[\w-]{43}$/);
    expect(deriveInvitationCode(Buffer.alloc(32, 2), INVITATION)).not.toBe(deriveInvitationCode(key, INVITATION));
  });
});

describe('accepting an invitation', () => {
  const context = { charter: living, person: person.initial, membership: membership.initial };
  const accept = { invitation: INVITATION, code: CODE, name: 'sealed.ilmari' };
  const asIlmari = { actor: ILMARI };

  test('names the person who accepts, and the terms', () => {
    for (const terms of [MEMBER, REPRESENTATIVE]) {
      given(invitationAcceptanceDecider, issued(terms), context)
        .when('AcceptInvitation', accept, asIlmari)
        .then(acceptedBy(ILMARI, terms));
    }
  });

  test('takes a founder’s seat using the invitation recorded in the charter', () => {
    given(invitationAcceptanceDecider, { ...context, charter: forming })
      .when('AcceptInvitation', accept, asIlmari)
      .then(acceptedBy(ILMARI, { purpose: 'founder' }));
  });

  test('needs the code', () => {
    given(invitationAcceptanceDecider, issued(MEMBER), context)
      .when('AcceptInvitation', { ...accept, code: 'guess' }, asIlmari)
      .thenRefused('InvitationNotValid');
    given(invitationAcceptanceDecider, { ...context, charter: folded(charter) })
      .when('AcceptInvitation', accept, asIlmari)
      .thenRefused('InvitationNotValid');
    given(invitationAcceptanceDecider, { ...context, charter: forming })
      .when('AcceptInvitation', { ...accept, code: 'guess' }, asIlmari)
      .thenRefused('InvitationNotValid');
  });

  test('works only once, whoever tries', () => {
    for (const actor of [ILMARI, NOOR]) {
      given(invitationAcceptanceDecider, issued(MEMBER), acceptedBy(ILMARI, MEMBER), context)
        .when('AcceptInvitation', accept, { actor })
        .thenRefused('InvitationSpent');
    }
  });

  test('is refused from the deadline on, to the millisecond', () => {
    given(invitationAcceptanceDecider, issued(MEMBER), context)
      .when('AcceptInvitation', accept, { ...asIlmari, now: LATER })
      .thenRefused('InvitationExpired');
    const justBefore = new Date(Date.parse(LATER) - 1).toISOString();
    given(invitationAcceptanceDecider, issued(MEMBER), context)
      .when('AcceptInvitation', accept, { ...asIlmari, now: justBefore })
      .then(acceptedBy(ILMARI, MEMBER));
    const over = issued({ ...REPRESENTATIVE, until: NOON });
    given(invitationAcceptanceDecider, over, context)
      .when('AcceptInvitation', accept, asIlmari)
      .thenRefused('InvitationExpired');
  });

  test('is refused once it was revoked', () => {
    given(
      invitationAcceptanceDecider,
      issued(MEMBER),
      { type: 'InvitationRevoked', data: { invitation: INVITATION } },
      context,
    )
      .when('AcceptInvitation', accept, asIlmari)
      .thenRefused('InvitationRevoked');
  });

  test('from a poster gives each person their own invitation, and leaves the poster open', () => {
    const hung = issuedForPoster();
    const poster = folded(invitation, hung);
    const answer = { ...accept, invitation: 'own', poster: INVITATION };
    const accepted = {
      invitation: 'own',
      person: ILMARI,
      name: 'sealed.ilmari',
      purpose: 'member',
      poster: INVITATION,
    } as const;
    given(invitationAcceptanceDecider, { ...context, poster })
      .when('AnswerPoster', answer, asIlmari)
      .then({ type: 'InvitationAccepted', data: accepted });
    given(invitationAcceptanceDecider, { ...context, poster })
      .when('AnswerPoster', { ...answer, code: 'guess' }, asIlmari)
      .thenRefused('InvitationNotValid');
    given(invitationAcceptanceDecider, { ...context, poster })
      .when('AnswerPoster', answer, { ...asIlmari, now: LATER })
      .thenRefused('InvitationExpired');
    const takenDown = folded(invitation, hung, { type: 'InvitationRevoked', data: { invitation: INVITATION } });
    given(invitationAcceptanceDecider, { ...context, poster: takenDown })
      .when('AnswerPoster', answer, asIlmari)
      .thenRefused('InvitationRevoked');
    // Nobody makes a poster of an invitation that is for one.
    given(invitationAcceptanceDecider, { ...context, poster: folded(invitation, issued(MEMBER)) })
      .when('AnswerPoster', answer, asIlmari)
      .thenRefused('InvitationNotValid');
  });

  test('makes nobody a founder or member twice', () => {
    const founder = { ...context, person: folded(person, linked('founder', 'other')) };
    given(invitationAcceptanceDecider, issued(MEMBER), founder)
      .when('AcceptInvitation', accept, asIlmari)
      .thenRefused('AlreadyLinked');
    given(invitationAcceptanceDecider, { ...founder, charter: forming })
      .when('AcceptInvitation', accept, asIlmari)
      .thenRefused('AlreadyLinked');
    given(invitationAcceptanceDecider, { ...context, charter: forming })
      .when('AcceptInvitation', accept, { actor: ZARA })
      .thenRefused('AlreadyLinked');
    const applicant = folded(membership, { type: 'MembershipApplied', data: { person: ILMARI, invitation: 'other' } });
    given(invitationAcceptanceDecider, issued(MEMBER), { ...context, membership: applicant })
      .when('AcceptInvitation', accept, asIlmari)
      .thenRefused('AlreadyLinked');
  });

  test('lets a person represent parties in addition to their existing roles', () => {
    given(invitationAcceptanceDecider, issued(REPRESENTATIVE), {
      ...context,
      membership: member,
      person: folded(person, linked('founder', 'other')),
    })
      .when('AcceptInvitation', accept, asIlmari)
      .then(acceptedBy(ILMARI, REPRESENTATIVE));
  });

  test('is done by a person', () => {
    for (const actor of ['nobody', 'operator', 'system'])
      given(invitationAcceptanceDecider, issued(MEMBER), context)
        .when('AcceptInvitation', accept, { actor })
        .thenRefused('PersonRequired');
  });
});

describe('linking a person', () => {
  const context = (terms: InvitationTerms) => ({
    charter: living,
    invitation: folded(invitation, issued(terms), acceptedBy(ILMARI, terms)),
  });
  const link = { person: ILMARI, invitation: INVITATION };

  test('requires the invitation that this person accepted', () => {
    given(personLinkingDecider, context(MEMBER)).when('LinkPerson', link).then(linked('member', INVITATION));
    given(personLinkingDecider, context(REPRESENTATIVE))
      .when('LinkPerson', link)
      .then(linked('representative', INVITATION));
    given(personLinkingDecider, context(MEMBER))
      .when('LinkPerson', { ...link, person: NOOR })
      .thenRefused('InvitationNotAccepted');
    given(personLinkingDecider, { charter: living, invitation: folded(invitation, issued(MEMBER)) })
      .when('LinkPerson', link)
      .thenRefused('InvitationNotAccepted');
  });

  test('needs no invitation for the first founder', () => {
    const none = { charter: forming, invitation: invitation.initial };
    given(personLinkingDecider, none)
      .when('LinkPerson', { person: ZARA })
      .then({ type: 'PersonLinked', data: { person: ZARA, purpose: 'founder', name: 'sealed.zara', again: false } });
    given(personLinkingDecider, none).when('LinkPerson', { person: ILMARI }).thenRefused('InvitationNotAccepted');
  });

  test('is done once per invitation', () => {
    given(personLinkingDecider, linked('member', INVITATION), context(MEMBER))
      .when('LinkPerson', link)
      .thenRefused('AlreadyLinked');
  });

  test('marks a second member invitation, accepted at the same moment, as a repeat', () => {
    given(personLinkingDecider, linked('member', 'other'), context(MEMBER))
      .when('LinkPerson', link)
      .then(linked('member', INVITATION, true));
  });
});

describe('a token', () => {
  const context = { charter: living };
  const mint = { person: ILMARI };
  const known = linked('member', INVITATION);

  test('is minted for a linked person by that person or the operator, and records who minted it', () => {
    for (const actor of [ILMARI, 'operator']) {
      const commandId = '40000000-0000-5000-8000-000000000000';
      given(tokenDecider, known, context)
        .when('MintToken', mint, { actor, commandId })
        .then({
          type: 'TokenMinted',
          data: { person: ILMARI, tokenId: derivedId(commandId), expiresAt: after(NOON, { days: 90 }), by: actor },
        });
    }
  });

  test('cannot be minted for another person, or for somebody who is not linked', () => {
    given(tokenDecider, known, context).when('MintToken', mint, { actor: NOOR }).thenRefused('NotOwnToken');
    given(tokenDecider, context).when('MintToken', mint, { actor: ILMARI }).thenRefused('PersonNotLinked');
    given(tokenDecider, context).when('MintToken', mint, { actor: 'operator' }).thenRefused('PersonNotLinked');
  });
});
