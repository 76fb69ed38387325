// What waits for whom, where it takes much to come about: my page as composed from views, without a service.
import { expect, test } from '@jest/globals';
import {
  actsView,
  communityView,
  FOUNDING_RULES,
  type CharterEvent,
  type InvitationEvent,
  type MembershipEvent,
  type PersonEvent,
} from '#community';
import { accountsView, materialCustodyView } from '#custody';
import { defenceLogView } from '#defence/defence-log';
import { delegationsView } from '#governance/delegation/delegation.view.ts';
import { amendmentsView } from '#governance/deliberation/amendments.view.ts';
import { commentsView } from '#governance/deliberation/comments.view.ts';
import { disputesView } from '#governance/disputes/dispute.view.ts';
import { pollingView } from '#governance/paper-votes/paper-votes.view.ts';
import { trusteesView } from '#governance/privacy/trustees.view.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import { after, type Event, type Viewer } from '#kernel';
import { buildMyPage, type MyPage } from '#personal/my-page';
import { NOON, recorded } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';

const [ZARA, OREN, IVA] = [1, 2, 3].map((n) => `0000000${n}-0000-5000-8000-000000000000`) as [string, string, string];
const seat = (invitation: string) => ({ invitation, codeHash: 'h', expiresAt: after(NOON, { days: 14 }) });
const founded: CharterEvent = {
  type: 'CommunityFounded',
  data: {
    community: 'mossgate',
    name: 'Mossgate',
    timeZone: 'UTC',
    language: 'en',
    charterText: 'Stays with us.',
    firstFounder: ZARA,
    firstFounderName: 'sealed',
    founderInvitations: [seat('second'), seat('third')],
    rules: FOUNDING_RULES,
  },
};
const linked = (person: string, invitation?: string): PersonEvent => ({
  type: 'PersonLinked',
  data: {
    person,
    purpose: 'founder',
    name: 'sealed',
    again: false,
    ...(invitation === undefined ? {} : { invitation }),
  },
});
const taken = (person: string, invitation: string): InvitationEvent => ({
  type: 'InvitationAccepted',
  data: { invitation, person, name: 'sealed', purpose: 'founder' },
});
const replaced = (replaces: string, invitation: string): CharterEvent => ({
  type: 'FounderInvitationReplaced',
  data: { replaces, ...seat(invitation) },
});
const accepted = (person: string, invitation?: string): CharterEvent => ({
  type: 'CharterAccepted',
  data: { person, certificate: 1, ...(invitation === undefined ? {} : { invitation }) },
});

/** What waits for each person after these events. */
function waitingAfter(
  events: readonly Event[],
): (viewer: Pick<Viewer, 'roles'> & { readonly person: string }) => MyPage['waiting'] {
  const past = recorded(events);
  const tables = {
    community: tablesAfter(communityView, past),
    acts: tablesAfter(actsView, past),
    governance: tablesAfter(protocolStatusView, past),
    comments: tablesAfter(commentsView, past),
    amendments: tablesAfter(amendmentsView, past),
    sessions: tablesAfter(sessionsView, past),
    trustees: tablesAfter(trusteesView, past),
    polling: tablesAfter(pollingView, past),
    delegations: tablesAfter(delegationsView, past),
    disputes: tablesAfter(disputesView, past),
    custody: tablesAfter(materialCustodyView, past),
    accounts: tablesAfter(accountsView, past),
    defence: tablesAfter(defenceLogView, past),
  };
  return (viewer) =>
    buildMyPage(tables, { linked: true, member: false, parties: [], ...viewer }, (sealed) => sealed, NOON).waiting;
}

/** Whom the charter waits for after these events. */
function charterFor(...events: readonly Event[]): string[] {
  const waiting = waitingAfter(events);
  return [ZARA, OREN, IVA].filter((person) => waiting({ person, roles: [] }).charter !== null);
}

test('the charter is a task for founders from when they are linked until they accept it', () => {
  const forming = [founded, linked(ZARA)];
  expect(charterFor(...forming)).toEqual([ZARA]);
  expect(charterFor(...forming, taken(OREN, 'second'))).toEqual([ZARA]);
  expect(charterFor(...forming, taken(OREN, 'second'), linked(OREN, 'second'))).toEqual([ZARA, OREN]);
  expect(charterFor(...forming, taken(OREN, 'second'), linked(OREN, 'second'), accepted(ZARA))).toEqual([OREN]);
  expect(
    charterFor(...forming, taken(OREN, 'second'), linked(OREN, 'second'), accepted(ZARA), accepted(OREN, 'second')),
  ).toEqual([]);
});

test('when a founder’s seat is offered again, the charter becomes a task for the new founder instead', () => {
  const given = [
    founded,
    linked(ZARA),
    accepted(ZARA),
    taken(OREN, 'second'),
    linked(OREN, 'second'),
    replaced('second', 'anew'),
  ];
  expect(charterFor(...given)).toEqual([]);
  expect(charterFor(...given, taken(IVA, 'anew'), linked(IVA, 'anew'))).toEqual([IVA]);
});

test('a steward sees the newest proposals first, however many older ones are waiting', () => {
  const proposals = Array.from({ length: 202 }, (_, n) => `proposal ${n + 1}`);
  const events = proposals.flatMap((proposal, n): ProposalEvent[] => [
    {
      type: 'ProposalDrafted',
      data: {
        proposal,
        proposer: OREN,
        writtenAgainst: 1,
        title: proposal,
        prose: '',
        measure: { kind: 'resolution' },
      },
    },
    { type: 'ProposalSubmitted', data: { proposal } },
    ...(n % 2 === 0 ? [{ type: 'ProposalAdmitted', data: { proposal, by: IVA } } as const] : []),
  ]);
  const { proposals: submitted, freezes } = waitingAfter(events)({ person: ZARA, roles: ['steward'] });
  expect([submitted.length, submitted[0]?.title, freezes.length, freezes[0]?.title]).toEqual([
    100,
    'proposal 202',
    100,
    'proposal 201',
  ]);
});

test('one person’s many proposals cannot hide other people’s from the stewards', () => {
  const submits = (proposer: string, ...proposals: readonly string[]) =>
    proposals.flatMap((proposal): ProposalEvent[] => [
      {
        type: 'ProposalDrafted',
        data: { proposal, proposer, writtenAgainst: 1, title: proposal, prose: '', measure: { kind: 'resolution' } },
      },
      { type: 'ProposalSubmitted', data: { proposal } },
    ]);
  const flood = (of: string) => submits(IVA, ...Array.from({ length: 105 }, (_, n) => `${of} ${n + 1}`));
  const waits = (...more: readonly ProposalEvent[]) =>
    waitingAfter([...submits(OREN, 'oldest', 'older', 'old', 'new'), ...flood('flood'), ...more])({
      person: ZARA,
      roles: ['steward'],
    }).proposals.map(({ title }) => title);
  expect(waits()).toHaveLength(100);
  expect(waits().slice(0, 8)).toEqual([
    'flood 105',
    'flood 104',
    'flood 103',
    'new',
    'old',
    'older',
    'flood 102',
    'flood 101',
  ]);
  // What is settled waits no more.
  const settled = waits(
    { type: 'ProposalAdmitted', data: { proposal: 'new', by: ZARA } },
    { type: 'ProposalWithdrawn', data: { proposal: 'flood 105', admitted: false } },
    ...submits(OREN, 'newest'),
  );
  expect(settled.slice(0, 6)).toEqual(['newest', 'flood 104', 'flood 103', 'old', 'older', 'flood 102']);
});

test('lapsed proposals, and those waiting for others, do not hide a steward’s tasks', () => {
  const mine = Array.from({ length: 100 }, (_, n) => `mine ${n}`);
  const later = after(NOON, { days: 7 });
  const strikes = (person: string, by: string): MembershipEvent => ({
    type: 'StrikingMoved',
    data: { person, by, because: 'died' },
  });
  const relinks = (person: string, by: string, expiresAt: string): PersonEvent[] => [
    { type: 'RelinkingMoved', data: { person, relinking: 'r', by, codeHash: 'h', expiresAt } },
    { type: 'PersonClaimed', data: { identity: 'i', person, relinking: 'r' } },
  ];
  const suspends = (person: string, lapsesAt: string): MembershipEvent => ({
    type: 'SuspensionMoved',
    data: { person, by: OREN, ground: 'disruption', reasons: 'sealed', until: later, lapsesAt },
  });
  const events = [
    ...mine.flatMap((person) => [strikes(person, ZARA), ...relinks(person, OREN, NOON), suspends(person, NOON)]),
    strikes(IVA, OREN),
    ...relinks(IVA, OREN, later),
    suspends(IVA, later),
  ];
  const { strikings, relinkings, suspensions } = waitingAfter(events)({ person: ZARA, roles: ['steward'] });
  expect([strikings, relinkings, suspensions.map(({ person }) => person)]).toEqual([[IVA], [IVA], [IVA]]);
});

test('recent applicants are not hidden by older ones who are still waiting', () => {
  const applied = Array.from({ length: 101 }, (_, n): MembershipEvent => ({
    type: 'MembershipApplied',
    data: { person: `applicant ${n}` },
  }));
  expect(waitingAfter(applied)({ person: ZARA, roles: ['steward'] }).applications[0]).toBe('applicant 100');
});
