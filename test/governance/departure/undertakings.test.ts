// What becomes of delegations and proposals when a membership ends.
import { describe, expect, test } from '@jest/globals';
import { memberStream, type MembershipEvent, type Office, type OfficeEvent } from '#community';
import { delegationStream, type DelegationEvent, type DelegationScope } from '#governance/delegation/delegation.ts';
import { delegationsView } from '#governance/delegation/delegation.view.ts';
import {
  withdrawAbandonedProcess,
  replaceArbitersProcess,
  endDelegationsProcess,
  departureProcesses,
  listHearingsProcess,
  listUndertakingsProcess,
} from '#governance/departure/undertakings.process.ts';
import {
  withdrawAbandonedDecider,
  nextDelegationsToEnd,
  endDelegationDecider,
  hearingsDecider,
  nextAbandonedProposals,
  undertakingsDecider,
  type Undertakings,
  type UndertakingsEvent,
} from '#governance/departure/undertakings.ts';
import type { DisputeEvent } from '#governance/disputes/dispute.events.ts';
import { disputesView, listUnruledDisputesOf } from '#governance/disputes/dispute.view.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import type { UndertakingEvent } from '#governance/proposal-state/undertaking.events.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { SYSTEM_ACTOR } from '#kernel';
import { InMemoryTown, idOf } from '../../custody/in-memory-town.ts';
import { at, given, NOON, recorded } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import { admittedBy, drafted, ILMARI, inDeliberation, NOOR, P, passed, submitted, ZARA } from '../village.ts';

const bySystem = { actor: SYSTEM_ACTOR };
const gives = (person: string, to: string): DelegationEvent => ({
  type: 'DelegationGiven',
  data: { person, to, scope: 'all', named: false },
});
const revoked: DelegationEvent = {
  type: 'DelegationRevoked',
  data: { person: NOOR, to: ILMARI, scope: 'all', named: false, because: 'membership-ended', keeps: true },
};
const withdrawn: ProposalEvent = {
  type: 'ProposalWithdrawn',
  data: { proposal: P, admitted: false, because: 'proposer-gone' },
};
const left: MembershipEvent = { type: 'MemberLeft', data: { person: ILMARI, roles: ['member'] } };
const listed = (more: object = {}): UndertakingsEvent => ({
  type: 'UndertakingsListed',
  data: {
    person: ILMARI,
    endedAt: 7,
    left: true,
    proposals: [P],
    delegations: [{ person: NOOR, scope: 'all', to: ILMARI, keeps: true }],
    ...more,
  },
});
const otherwise = (undertaking: string): UndertakingEvent => ({ type: 'UndertakingSettled', data: { undertaking } });

describe('when a membership ends', () => {
  test('the person’s unfinished business is listed once, in batches if there is a lot', () => {
    const key = `${ILMARI} 7`;
    given(listUndertakingsProcess, at(left, { position: 7 })).thenRuns(key, {
      command: 'ListUndertakings',
      body: { person: ILMARI, endedAt: 7, left: true },
    });
    given(listUndertakingsProcess, at(left, { position: 7 }), listed({ next: 'x' })).thenRuns(key, {
      command: 'ListUndertakings',
      body: { person: ILMARI, endedAt: 7, left: true, after: 'x' },
    });
    given(listUndertakingsProcess, at(left, { position: 7 }), listed()).thenOwed();
    const found = { proposals: [P], delegations: [{ person: NOOR, scope: 'all', to: ILMARI, keeps: true }] };
    const list = { person: ILMARI, endedAt: 7, left: true };
    given(undertakingsDecider, { found })
      .when('ListUndertakings', list, bySystem)
      .then(listed({ isLast: true }));
    given(undertakingsDecider, listed(), { found })
      .when('ListUndertakings', list, bySystem)
      .thenRefused('UndertakingsListedAlready');
    given(undertakingsDecider, listed({ next: 'x' }), { found })
      .when('ListUndertakings', { ...list, after: 'x' }, bySystem)
      .then(listed({ isLast: true }));
    // Ended once more before all of it was listed: the later list has the rest, and the earlier one its end.
    const nothing = { proposals: [], delegations: [] };
    const twice = given(undertakingsDecider, listed({ next: 'x' }), listed({ endedAt: 9, next: 'y' }), { found })
      .when('ListUndertakings', { ...list, after: 'x' }, bySystem)
      .then(listed(nothing));
    expect(twice.state).toEqual({ endedAt: 9, upTo: 'y' });
    given(undertakingsDecider, { found })
      .when('ListUndertakings', list, { actor: ZARA })
      .thenRefused('UndertakingsListedAlready');
  });

  test('delegations from and to the person end, unless their owners have already changed them', () => {
    const tables = tablesAfter(
      delegationsView,
      recorded<DelegationEvent>([gives(ILMARI, ZARA), gives(NOOR, ILMARI), gives(ZARA, NOOR)]),
    );
    const found = (left: boolean) => nextDelegationsToEnd(tables, { person: ILMARI, left }).delegations;
    expect(found(true)).toEqual([
      { person: ILMARI, scope: 'all', to: ZARA, keeps: false },
      { person: NOOR, scope: 'all', to: ILMARI, keeps: true },
    ]);
    expect(found(false)[0]).toMatchObject({ keeps: true });
    const ends = { person: NOOR, scope: 'all', to: ILMARI, keeps: true };
    given(endDelegationDecider, gives(NOOR, ILMARI)).when('EndDelegation', ends, bySystem).then(revoked);
    given(endDelegationsProcess, listed()).thenOwed(`${NOOR} all`);
    for (const event of [revoked, gives(NOOR, ZARA), otherwise(`${NOOR} all`)])
      given(endDelegationsProcess, listed(), event).thenOwed();
    // Before it was listed: what was given to somebody else since stands, and nothing is owed any more.
    for (const past of [[], [gives(NOOR, ZARA)]])
      given(endDelegationDecider, ...past)
        .when('EndDelegation', ends, bySystem)
        .thenRefused('NoDelegation')
        .leaving(otherwise(`${NOOR} all`));
    given(endDelegationDecider, gives(NOOR, ILMARI))
      .when('EndDelegation', ends, { actor: ZARA })
      .thenRefused('NoDelegation')
      .leaving();
  });

  test('proposals that are not public yet are withdrawn, and the others continue', () => {
    const leftWith = (...events: readonly ProposalEvent[]) =>
      nextAbandonedProposals(tablesAfter(protocolStatusView, recorded<ProposalEvent>(events)), { person: ILMARI })
        .proposals;
    expect([
      leftWith(drafted()),
      leftWith(drafted(), submitted),
      leftWith(...inDeliberation),
      leftWith(drafted(ZARA)),
    ]).toEqual([[P], [P], [], []]);
    given(withdrawAbandonedDecider, drafted(), submitted)
      .when('WithdrawAbandoned', { proposal: P }, bySystem)
      .then(withdrawn);
    given(withdrawAbandonedDecider, drafted())
      .when('WithdrawAbandoned', { proposal: P }, { actor: ZARA })
      .thenRefused('NoLongerWithdrawable');
    // Admitted before it was listed: nothing is owed any more.
    for (const past of [inDeliberation, passed])
      given(withdrawAbandonedDecider, ...past)
        .when('WithdrawAbandoned', { proposal: P }, bySystem)
        .thenRefused('NoLongerWithdrawable')
        .leaving(otherwise(P));
    given(withdrawAbandonedProcess, listed()).thenOwed(P);
    for (const event of [withdrawn, admittedBy(), otherwise(P)])
      given(withdrawAbandonedProcess, listed(), event).thenOwed();
  });
});

describe('when an arbiter’s office ends', () => {
  const vacated = (role: Office): OfficeEvent => ({ type: 'OfficeVacated', data: { role, person: ILMARI } });
  const hearings = [{ proposal: P, dispute: 'd' }];
  const heard: UndertakingsEvent = { type: 'HearingsListed', data: { person: ILMARI, vacatedAt: 7, hearings } };

  test('a replacement is scheduled for each dispute that awaits their opinion', () => {
    const key = `${ILMARI} 7`;
    given(listHearingsProcess, at(vacated('arbiter'), { position: 7 })).thenRuns(key, {
      command: 'ListHearings',
      body: { person: ILMARI, vacatedAt: 7 },
    });
    given(listHearingsProcess, at(vacated('keeper'), { position: 7 })).thenOwed();
    given(listHearingsProcess, at(vacated('arbiter'), { position: 7 }), heard).thenOwed();
    given(hearingsDecider, { hearings }).when('ListHearings', { person: ILMARI, vacatedAt: 7 }, bySystem).then(heard);
    given(replaceArbitersProcess, heard).thenRuns(`d ${ILMARI}`, {
      command: 'ReplaceArbiter',
      body: { proposal: P, dispute: 'd', arbiter: ILMARI },
    });
    for (const event of [
      { type: 'ArbiterReplaced', data: { proposal: P, dispute: 'd', before: ILMARI, arbiter: ZARA } } as DisputeEvent,
      otherwise(`d ${ILMARI}`),
    ])
      given(replaceArbitersProcess, heard, event).thenOwed();
  });

  test('no replacement is needed for a dispute that is decided or already has their opinion', () => {
    const opened = (dispute: string): DisputeEvent => ({
      type: 'DisputeOpened',
      data: {
        proposal: P,
        dispute,
        round: 1,
        by: NOOR,
        irregularity: 'miscount',
        affected: 1,
        remedy: 'recount',
        reasons: 'sealed',
        arbiters: 1,
        until: NOON,
      },
    });
    const drawn = (dispute: string, arbiter = ILMARI): DisputeEvent => ({
      type: 'ArbitersDrawn',
      data: { proposal: P, dispute, seed: 's', candidates: [arbiter], arbiters: [arbiter] },
    });
    const said: DisputeEvent = {
      type: 'OpinionGiven',
      data: { proposal: P, dispute: 'said', arbiter: ILMARI, finding: 'upheld', reasons: 'r' },
    };
    const lapsed: DisputeEvent = { type: 'DisputeLapsed', data: { proposal: P, dispute: 'over', reason: 'NoRuling' } };
    const tables = tablesAfter(
      disputesView,
      recorded<DisputeEvent>([
        ...['d', 'said', 'over', 'hers', 'undrawn'].map(opened),
        drawn('d'),
        drawn('said'),
        drawn('over'),
        drawn('hers', ZARA),
        said,
        lapsed,
      ]),
    );
    expect(listUnruledDisputesOf(tables, ILMARI)).toEqual(hearings);
  });
});

test('a delegation changed or revoked between the end of a membership and its clean-up stays that way, and no obligation is left open', async () => {
  const town = await InMemoryTown.found();
  const mo = await town.member('mo');
  const nils = await town.member('nils');
  const pia = await town.member('pia');
  const delegates = (person: string, to: string) =>
    town.tell<DelegationEvent>(delegationStream(person), gives(person, to));
  for (const person of [nils, pia]) await delegates(person, mo);
  await town.tell<MembershipEvent>(memberStream(mo), {
    type: 'MemberLeft',
    data: { person: mo, roles: ['member'] },
  });
  await delegates(nils, pia);
  await town.settle(...departureProcesses);
  expect(town.events('DelegationRevoked')).toMatchObject([{ data: { person: pia, to: mo } }]);
  expect(town.events('UndertakingSettled')).toHaveLength(1);
  for (const owing of departureProcesses) given(owing, ...town.events()).thenOwed();
});

test('a large amount of unfinished business is listed in batches, each item once', async () => {
  const town = await InMemoryTown.found();
  const mo = await town.member('mo');
  const ids = (of: string) => Array.from({ length: 2_001 }, (_, n) => idOf(`${of} ${n}`));
  const delegation = (person: string, to: string, scope: DelegationScope = 'all'): DelegationEvent => ({
    type: 'DelegationGiven',
    data: { person, to, scope, named: false },
  });
  const drafts = ids('draft').map(
    (proposal) => ({ ...drafted(mo), data: { ...drafted(mo).data, proposal } }) as ProposalEvent,
  );
  const delegations = [
    ...ids('draft').map((draft) => delegation(mo, NOOR, `proposal.${draft}`)),
    ...ids('voter').map((voter) => delegation(voter, mo)),
  ];
  while (drafts.length > 0) await town.tell('drafts', ...drafts.splice(0, 1_000));
  while (delegations.length > 0) await town.tell('delegations', ...delegations.splice(0, 1_000));
  await town.tell<MembershipEvent>(memberStream(mo), {
    type: 'MemberLeft',
    data: { person: mo, roles: ['member'] },
  });
  await town.settle(listUndertakingsProcess);
  const parts = town.events('UndertakingsListed').map(({ data }) => data as Undertakings);
  expect(parts.map(({ proposals, delegations }) => [proposals.length, delegations.length])).toEqual([
    [2_000, 0],
    [1, 2_000],
    [0, 2_000],
    [0, 2],
  ]);
  expect(new Set(parts.flatMap(({ proposals }) => proposals)).size).toBe(2_001);
  expect(
    new Set(parts.flatMap(({ delegations }) => delegations.map(({ person, scope }) => `${person} ${scope}`))).size,
  ).toBe(4_002);
});
