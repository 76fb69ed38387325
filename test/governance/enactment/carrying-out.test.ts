// Decisions about people and parties: each is carried out on its subject's stream, or fails with a cause.
import { describe, expect, test } from '@jest/globals';
import {
  charter,
  FOUNDING_RULES,
  isExternal,
  isRegistered,
  isRepresentedBy,
  membership,
  party,
  USUAL_PRIVACY,
  findEnactmentResult,
  type CharterEvent,
  type MembershipEvent,
  type Office,
  type Order,
  type OrderOnParty,
  type OrderOnPerson,
  type PartyEvent,
} from '#community';
import { inadmissibilityDecider } from '#governance/deliberation/admissibility.ts';
import { preEnactmentDecider } from '#governance/enactment/contest.ts';
import {
  enactmentConclusionDecider,
  enactMeasureDecider,
  enactmentResultOf,
} from '#governance/enactment/enact-measure.ts';
import { orderOutcomeOf, partyOrderDecider, personOrderDecider } from '#governance/enactment/orders.ts';
import {
  decisionClassOf,
  measureSubjectOf,
  personsConcernedBy,
  type Measure,
  type Option,
} from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import {
  carryOutOrderProcess,
  concludeEnactmentProcess,
  enactMeasureProcess,
} from '#governance/proposals/proposal.process.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { canHold, classifyHolder } from '#custody/lot-state/holder.ts';
import { after, derivedId } from '#kernel';
import { at, folded, given, NOON, type Past } from '../../support/given.ts';
import {
  admitted,
  admittedBy,
  AT_ONCE,
  certified,
  CLOSES,
  drafted,
  EXTENDED_TO,
  frozen,
  ILMARI,
  inForce,
  living,
  member,
  NOOR,
  opened,
  outsider,
  P,
  pollsClosed,
  sealed,
  steward,
  submitted,
  text,
  votingClosed,
  ZARA,
} from '../village.ts';

const SUMMER = after(NOON, { days: 100 });
const grant = { kind: 'grant-role', person: NOOR, role: 'keeper', until: SUMMER } as const satisfies Measure;
const recall = { kind: 'recall-role', person: NOOR, role: 'keeper' } as const satisfies Measure;
const about = (measure: Measure) => ({ ...text, measure });
const passedWith = (measure: Measure): Past<ProposalEvent>[] => [
  drafted(ILMARI, 1, about(measure)),
  submitted,
  admittedBy(),
  at(frozen(), { position: 4 }),
  sealed(),
  opened,
  pollsClosed,
  votingClosed(7),
  certified(5, 1, 'passed'),
];
const ordered = (order: Order): CharterEvent => ({ type: 'MeasureOrdered', data: { proposal: P, order } });
const granted = (proposal = P): MembershipEvent => ({
  type: 'RoleGranted',
  data: { person: NOOR, role: 'keeper', until: SUMMER, proposal },
});
const recalled: MembershipEvent = { type: 'RoleRecalled', data: { person: NOOR, role: 'keeper', proposal: P } };
const noor = (...events: readonly MembershipEvent[]) => folded(membership, admitted(NOOR), ...events);
const failed = (cause: string): ProposalEvent => ({ type: 'EnactmentFailed', data: { proposal: P, cause } });

describe('a measure about a person', () => {
  const context = { charter: living, membership: member, unregistered: [], uncatalogued: [] };
  const asIlmari = { actor: ILMARI };

  test('is decided by the ordinary rule, leaves the charter unchanged, and cannot switch person or role', () => {
    expect([grant, recall].map(decisionClassOf)).toEqual(['ordinary', 'ordinary']);
    expect(measureSubjectOf(recall)).toBe(`recall-role, keeper, ${NOOR}`);
    expect([grant, recall, { kind: 'resolution' } as const].map(personsConcernedBy)).toEqual([[NOOR], [NOOR], []]);
    const [first, second] = [NOOR, ZARA].map((person): Option => ({
      option: person,
      title: '',
      prose: '',
      measure: { ...grant, person },
    })) as [Option, Option];
    const election = { kind: 'choose-one', method: 'ranked', tie: 'lot', options: [first, second] } as const;
    expect([decisionClassOf(election), measureSubjectOf(election), personsConcernedBy(election)]).toEqual([
      'ordinary',
      'choose-one, keeper',
      [NOOR, ZARA],
    ]);
  });

  test('cannot be vetoed if it recalls a guardian', () => {
    const veto = {
      guardians: 2,
      grounds: ['unlawful'],
      window: { days: 1 },
      override: FOUNDING_RULES.decision.charter,
      voting: { days: 1 },
    } as const;
    const vetoed = (measure: Measure) => {
      const held: ProposalEvent = {
        type: 'ProposalTimelocked',
        data: { proposal: P, reason: 'Certified', until: SUMMER, vetoUntil: SUMMER },
      };
      const past = passedWith(measure).map((event) =>
        event.type === 'ProposalFrozen' ? { ...event, data: { ...event.data, aftermath: { veto } } } : event,
      );
      return given(preEnactmentDecider, past, held, {
        membership: folded(membership, admitted(ZARA, ['member', 'guardian'])),
        representatives: [],
      }).when('VetoProposal', { proposal: P, ground: 'unlawful', reasons: 'No.' }, { actor: ZARA });
    };
    vetoed({ ...recall, role: 'guardian' }).thenRefused('NoVeto');
    vetoed({ ...recall, person: ZARA }).thenRefused('OwnCase');
    expect(vetoed(recall).decision.accepted).toBe(true);
  });

  test('can be proposed only if it would change something for a member', () => {
    const draft = (measure: Measure, concerned = noor()) =>
      given(proposalDecider, { ...context, concerned: { persons: { [NOOR]: concerned }, parties: {} } }).when(
        'DraftProposal',
        about(measure),
        asIlmari,
      );
    expect(draft(grant).decision.accepted).toBe(true);
    draft(grant, outsider).thenRefused('NotAMember');
    draft(grant, noor(granted())).thenRefused('RoleHeldAlready', { role: 'keeper' });
    expect(draft({ ...grant, until: after(SUMMER, { days: 1 }) }, noor(granted())).decision.accepted).toBe(true);
    draft({ ...grant, until: NOON }).thenRefused('SunsetTooEarly');
    draft(recall).thenRefused('RoleNotHeld', { role: 'keeper' });
    expect(draft(recall, noor(granted())).decision.accepted).toBe(true);
  });

  test('cannot be admitted, frozen or ruled inadmissible by the person it concerns, even a steward', () => {
    const own = about({ ...recall, person: ZARA, role: 'steward' });
    const bySteward = { ...context, membership: steward, concerned: { persons: {}, parties: {} }, representatives: [] };
    given(proposalDecider, drafted(ILMARI, 1, own), submitted, bySteward)
      .when('AdmitProposal', { proposal: P, textRevision: 1 }, { actor: ZARA })
      .thenRefused('OwnCase');
    given(inadmissibilityDecider, drafted(ILMARI, 1, own), submitted, bySteward)
      .when('FindInadmissible', { proposal: P, textRevision: 1, reason: 'No.' }, { actor: ZARA })
      .thenRefused('OwnCase');
    given(proposalDecider, drafted(ILMARI, 1, own), submitted, admittedBy('another'), bySteward)
      .when('FreezeProposal', { proposal: P, textRevision: 1 }, { actor: ZARA })
      .thenRefused('OwnCase');
    given(proposalDecider, drafted(ILMARI, 1, about(recall)), submitted, bySteward)
      .when('AdmitProposal', { proposal: P, textRevision: 1 }, { actor: ZARA })
      .then(admittedBy(ZARA));
  });

  test('still expels a person who leaves and rejoins before it is carried out', () => {
    const expel = { kind: 'expel-member', person: NOOR } as const;
    const left: MembershipEvent = { type: 'MemberLeft', data: { person: NOOR, roles: ['member'] } };
    const expels = (...events: readonly MembershipEvent[]) =>
      given(personOrderDecider, admitted(NOOR), ...events, {
        concerned: { order: expel, membership: noor(...events), indispensable: [] },
        proposal: folded(proposalFold, ...passedWith(expel)),
      }).when('CarryOutOnPerson', { proposal: P, person: NOOR });
    const expelled: MembershipEvent = { type: 'MemberExpelled', data: { person: NOOR, roles: [], proposal: P } };
    expect(expels(left).then(expelled).state.status).toBe('expelled');
    expels(left, { type: 'MembershipApplied', data: { person: NOOR } }).then(expelled);
    expels({ ...expelled, data: { ...expelled.data, proposal: 'another' } }).thenRefused('NotAMember');
    expect(
      orderOutcomeOf({ order: expel, membership: noor(left), indispensable: [] }, P, { now: NOON, since: NOON }),
    ).toBe('pending');
  });

  test('must end after its vote does, allowing for any extension', () => {
    const openly = folded(charter, ...inForce, {
      type: 'RulesChanged',
      data: {
        proposal: 'q',
        charterRevision: 1,
        rules: { ...AT_ONCE, privacy: { ...USUAL_PRIVACY, persons: 'open' } },
      },
    });
    const freeze = (until: string) =>
      given(proposalDecider, drafted(ILMARI, 1, about({ ...grant, until })), submitted, admittedBy(), {
        ...context,
        charter: openly,
        membership: steward,
        concerned: { persons: {}, parties: {} },
      }).when('FreezeProposal', { proposal: P, textRevision: 1 }, { actor: ZARA });
    freeze(CLOSES).thenRefused('SunsetTooEarly', { earliest: EXTENDED_TO });
    expect(freeze(after(EXTENDED_TO, { seconds: 1 })).decision.accepted).toBe(true);
  });
});

describe('a decision about a person', () => {
  test('is ordered on the charter’s stream without changing the charter', () => {
    given(enactMeasureDecider, inForce, { proposal: folded(proposalFold, ...passedWith(grant)) })
      .when('EnactMeasure', { proposal: P })
      .then(ordered(grant));
    const state = folded(charter, ...inForce, ordered(grant));
    expect(state).toMatchObject({ revision: 1 });
    expect(state.status !== 'absent' && findEnactmentResult(state, P)).toEqual({ charterRevision: 1, ordered: grant });
    given(enactMeasureDecider, inForce, ordered(grant), { proposal: folded(proposalFold, ...passedWith(grant)) })
      .when('EnactMeasure', { proposal: P })
      .thenRefused('AlreadyConcluded');
  });

  test('is carried out on the person’s stream, once, while the proposal waits for it', () => {
    const carryOut = (
      order: OrderOnPerson | undefined,
      past: readonly Past<MembershipEvent>[],
      more: { readonly indispensable?: readonly Office[]; readonly failed?: boolean } = {},
    ) =>
      given(personOrderDecider, past, {
        concerned: order && { order, membership: folded(membership, ...past), indispensable: more.indispensable ?? [] },
        proposal: folded(proposalFold, ...passedWith(grant), ...(more.failed ? [failed('NotAMember')] : [])),
      }).when('CarryOutOnPerson', { proposal: P, person: NOOR });
    carryOut(grant, [admitted(NOOR)]).then(granted());
    carryOut(recall, [admitted(NOOR), granted('older')]).then(recalled);
    carryOut(grant, [admitted(NOOR), granted()]).thenRefused('NothingToCarryOut');
    carryOut(undefined, [admitted(NOOR)]).thenRefused('NothingToCarryOut');
    carryOut(grant, [admitted(NOOR)], { failed: true }).thenRefused('NothingToCarryOut');
    carryOut(grant, []).thenRefused('NotAMember');
    carryOut(recall, [admitted(NOOR), granted('older')], { indispensable: ['keeper'] }).thenRefused('RoleMinimum');
  });

  test('is reported back to the proposal: enacted if it is done, or failed with the cause', () => {
    const conclude = (order: OrderOnPerson, standing = noor(), indispensable: readonly Office[] = [], now = NOON) =>
      given(enactmentConclusionDecider, passedWith(grant), {
        found: enactmentResultOf(folded(charter, ...inForce, ordered(order)), P, () =>
          orderOutcomeOf({ order, membership: standing, indispensable }, P, { now, since: NOON }),
        ),
      }).when('ConcludeEnactment', { proposal: P });
    const enacted: ProposalEvent = { type: 'ProposalEnacted', data: { proposal: P, charterRevision: 1 } };
    conclude(grant, noor(granted())).then(enacted);
    conclude(recall, noor(granted('older'), recalled)).then(enacted);
    conclude(grant).thenRefused('NotYetDue');
    conclude(grant, outsider).then(failed('NotAMember'));
    conclude(grant, noor(granted('another'))).then(failed('RoleHeldAlready'));
    conclude(grant, noor(), [], SUMMER).then(failed('SunsetTooEarly'));
    conclude(recall).then(failed('RoleNotHeld'));
    // Somebody else may yet get the role, so the recall is retried for 30 days.
    conclude(recall, noor(granted('older')), ['keeper'], after(NOON, { days: 29 })).thenRefused('NotYetDue');
    conclude(recall, noor(granted('older')), ['keeper'], after(NOON, { days: 30 })).then(failed('RoleMinimum'));
  });

  test('stays enacted, whatever has happened to the role meanwhile', () => {
    const since = noor(granted(), { type: 'RoleLaidDown', data: { person: NOOR, role: 'keeper' } });
    expect(orderOutcomeOf({ order: grant, membership: since, indispensable: [] }, P, { now: NOON, since: NOON })).toBe(
      'carried-out',
    );
  });

  test('is scheduled to be ordered, carried out and reported back', () => {
    given(enactMeasureProcess, passedWith(grant), ordered(grant)).thenOwed();
    given(carryOutOrderProcess, ordered(grant))
      .thenOwed(P)
      .thenRuns(P, { command: 'CarryOutOnPerson', body: { proposal: P, person: NOOR } });
    for (const over of [granted(), recalled, failed('NotAMember')])
      given(carryOutOrderProcess, ordered(grant), over).thenOwed();
    given(concludeEnactmentProcess, ordered(grant)).thenOwed(P);
    given(concludeEnactmentProcess, ordered(grant), granted()).thenOwed(P);
    given(concludeEnactmentProcess, ordered(grant), failed('NotAMember')).thenOwed();
  });

  test('is shown with its cause when it could not be carried out', () => {
    given(protocolStatusView, passedWith(grant), failed('NotAMember')).thenRow('proposal', P, {
      state: 'enactment-failed',
      outcome: 'passed',
      failure: 'NotAMember',
    });
  });
});

describe('a decision about a party', () => {
  const M = '0000000b-0000-5000-8000-000000000000';
  const registered = (proposal?: string): PartyEvent => ({
    type: 'PartyRegistered',
    data: { party: M, kind: 'external', name: 'Meridian', ...(proposal === undefined ? {} : { proposal }) },
  });
  const allied: PartyEvent = { type: 'PartyAllied', data: { party: M, proposal: P } };
  const expelled: PartyEvent = { type: 'PartyExpelled', data: { party: M, proposal: P } };
  const register = { kind: 'register-party', party: M, partyKind: 'external', name: 'Meridian' } as const;
  const ally = { kind: 'ally-party', party: M } as const;
  const expel = { kind: 'expel-party', party: M } as const;

  test('names the party that it registers when it is ordered', () => {
    const { party: _, ...measure } = register;
    const commandId = '70000000-0000-5000-8000-000000000000';
    given(enactMeasureDecider, inForce, { proposal: folded(proposalFold, ...passedWith(measure)) })
      .when('EnactMeasure', { proposal: P }, { commandId })
      .then(ordered({ ...register, party: derivedId(commandId, 'party') }));
    expect([decisionClassOf(measure), measureSubjectOf(measure), measureSubjectOf(ally)]).toEqual([
      'ordinary',
      'register-party',
      `ally-party, ${M}`,
    ]);
  });

  test('can be proposed only if it would change something for a registered party', () => {
    const draft = (measure: Measure, ...past: readonly PartyEvent[]) =>
      given(proposalDecider, {
        charter: living,
        membership: member,
        unregistered: [],
        uncatalogued: [],
        concerned: { persons: {}, parties: { [M]: folded(party, ...past) } },
      }).when('DraftProposal', about(measure), { actor: ILMARI });
    for (const measure of [ally, expel]) {
      draft(measure).thenRefused('PartyNotRegistered');
      draft(measure, registered(), expelled).thenRefused('PartyNotRegistered');
      expect(draft(measure, registered()).decision.accepted).toBe(true);
    }
    draft(ally, registered(), allied).thenRefused('AlliedAlready');
    expect(draft(expel, registered(), allied).decision.accepted).toBe(true);
  });

  test('is carried out on the party’s stream, once', () => {
    const carryOut = (order: OrderOnParty, ...past: readonly PartyEvent[]) =>
      given(partyOrderDecider, past, {
        concerned: { order, party: folded(party, ...past) },
        proposal: folded(proposalFold, ...passedWith(ally)),
      }).when('CarryOutOnParty', { proposal: P, party: M });
    carryOut(register).then(registered(P));
    carryOut(register, registered(P)).thenRefused('NothingToCarryOut');
    carryOut(ally, registered()).then(allied);
    carryOut(expel, registered()).then(expelled);
    carryOut(ally, registered(), { ...expelled, data: { party: M, proposal: 'other' } }).thenRefused(
      'PartyNotRegistered',
    );
    expect(
      orderOutcomeOf({ order: ally, party: folded(party, registered(), allied) }, P, { now: NOON, since: NOON }),
    ).toBe('carried-out');
    expect(orderOutcomeOf({ order: ally, party: folded(party, registered()) }, P, { now: NOON, since: NOON })).toBe(
      'pending',
    );
    expect(orderOutcomeOf({ order: expel, party: party.initial }, P, { now: NOON, since: NOON })).toMatchObject({
      name: 'PartyNotRegistered',
    });
  });

  test('is scheduled to be carried out and reported back, except when a steward registers the party', () => {
    given(carryOutOrderProcess, ordered(ally)).thenRuns(P, {
      command: 'CarryOutOnParty',
      body: { proposal: P, party: M },
    });
    given(concludeEnactmentProcess, registered()).thenOwed();
    for (const done of [registered(P), allied, expelled]) {
      given(carryOutOrderProcess, ordered(ally), done).thenOwed();
      given(concludeEnactmentProcess, done).thenOwed(P);
    }
  });

  test('lets an expelled party keep its lots, and its representatives hand them over', () => {
    const state = folded(
      party,
      registered(),
      {
        type: 'RepresentativeAppointed',
        data: { party: M, person: NOOR, scope: ['transfers'], until: SUMMER, invitation: 'i' },
      },
      expelled,
    );
    expect([isRegistered(state), isExternal(state), isRepresentedBy(state, NOOR, NOON, 'transfers')]).toEqual([
      false,
      true,
      true,
    ]);
    const holder = classifyHolder(M, living, { party: state, membership: membership.initial });
    expect([holder.kind, canHold(holder)]).toEqual(['expelled', false]);
  });
});
