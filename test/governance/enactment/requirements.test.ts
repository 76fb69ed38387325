// How proposals affect each other: requirements, rivals, outdated texts, and proposals that are abandoned.
import { describe, expect, test } from '@jest/globals';
import { charter, type CharterEvent } from '#community';
import { votingDecider } from '#governance/counting/certifying.ts';
import {
  enactmentConclusionDecider,
  enactMeasureDecider,
  enactmentResultOf,
} from '#governance/enactment/enact-measure.ts';
import {
  loadDirectRequirements,
  loadAllRequirements,
  requirementStatusOf,
  type RequiredProposals,
} from '#governance/enactment/requirements.ts';
import type { Measure } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold, type ExistingProposal, type Proposal } from '#governance/proposal-state/proposal.ts';
import { proposalDecider, toProposedText } from '#governance/proposals/proposal.decider.ts';
import { inactivityProcess, inactivityDecider } from '#governance/proposals/inactivity.ts';
import { concludeEnactmentProcess, enactMeasureProcess } from '#governance/proposals/proposal.process.ts';
import { revisionDecider } from '#governance/proposals/revising.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { after, msOf, SYSTEM_ACTOR } from '#kernel';
import type { Load } from '#runtime';
import { at, folded, given, NOON, type Past } from '../../support/given.ts';
import {
  admittedBy,
  certified,
  clause,
  drafted,
  enacted,
  frozen,
  ILMARI,
  inDeliberation,
  inForce,
  inVoting,
  living,
  measure,
  member,
  needsRebase,
  OPENS,
  opened,
  P,
  passed,
  pollsClosed,
  sealed,
  steward,
  submitted,
  text,
  votingClosed,
  ZARA,
} from '../village.ts';

const A = '0000000a-0000-5000-8000-000000000000';
const B = '0000000b-0000-5000-8000-000000000000';
const requiring = (...requires: string[]) => ({ ...text, requires });
const done: ProposalEvent = { type: 'ProposalEnacted', data: { proposal: P, charterRevision: 2 } };
const failed = folded(proposalFold, ...inVoting, pollsClosed, votingClosed(7), certified(1, 5, 'NotApproved'));
const isPassed = folded(proposalFold, ...passed);
const isEnacted = folded(proposalFold, ...passed, done);
const loading = (streams: Readonly<Record<string, Proposal>>): Load =>
  ((_: unknown, stream: string) => streams[stream]) as unknown as Load;

describe('a proposal that another one requires', () => {
  const context = (required: RequiredProposals) => ({
    charter: living,
    membership: member,
    unregistered: [],
    uncatalogued: [],
    concerned: { persons: {}, parties: {} },
    required,
  });
  const draft = (required: RequiredProposals, ...requires: string[]) =>
    given(proposalDecider, context(required)).when('DraftProposal', requiring(...requires), { actor: ILMARI });

  test('must be enacted already, or still have a chance to be', () => {
    for (const one of [isPassed, isEnacted, folded(proposalFold, drafted())])
      expect(draft({ [A]: one }, A).decision).toMatchObject({ accepted: true, events: [{ data: { requires: [A] } }] });
    for (const one of [proposalFold.initial, failed])
      draft({ [A]: one }, A).thenRefused('CannotBeRequired', { proposals: [A] });
  });

  test('can never form a cycle, however long the chain', () => {
    const own = folded(proposalFold, ...inDeliberation);
    const revise = (required: RequiredProposals) =>
      given(revisionDecider, inDeliberation, context(required)).when(
        'ReviseProposal',
        { ...requiring(A), proposal: P },
        { actor: ILMARI },
      );
    revise({ [A]: { ...(folded(proposalFold, drafted()) as ExistingProposal), proposal: A } }).then({
      type: 'ProposalRevised',
      data: { proposal: P, textRevision: 2, writtenAgainst: 1, admitted: true, ...requiring(A) },
    });
    const streams: Record<string, Proposal> = {
      [`proposal-${A}`]: folded(proposalFold, drafted(ILMARI, 1, requiring(B))),
      [`proposal-${B}`]: folded(proposalFold, drafted(ILMARI, 1, requiring(P))),
      [`proposal-${P}`]: own,
    };
    const required = loadAllRequirements(requiring(A), loading(streams));
    expect(Object.keys(required).toSorted()).toEqual([P, A, B].toSorted());
    revise(required).thenRefused('RequiredInACircle');
  });

  test('is judged by its own state, however many requirements it has itself', () => {
    const fillers = Array.from({ length: 210 }, (_, n) => `filler ${n}`);
    const streams = {
      ...Object.fromEntries(fillers.map((one) => [`proposal-${one}`, folded(proposalFold, drafted())])),
      [`proposal-${A}`]: isEnacted,
      [`proposal-${B}`]: folded(proposalFold, drafted(ILMARI, 1, requiring(...fillers))),
    };
    expect(draft(loadAllRequirements(requiring(A, B), loading(streams)), A, B).decision.accepted).toBe(true);
    expect(requirementStatusOf(requiring(A, B), loadDirectRequirements(requiring(A, B), loading(streams)), NOON)).toBe(
      'pending',
    );
  });

  test('has its own requirements ignored once it is enacted, since they are met', () => {
    const enactedOne = folded(proposalFold, drafted(ILMARI, 1, requiring(B)), ...passed.slice(1), done);
    expect(Object.keys(loadAllRequirements(requiring(A), loading({ [`proposal-${A}`]: enactedOne })))).toEqual([A]);
  });

  test('stops the other from being frozen once it has failed, since the vote would be pointless', () => {
    const waiting = [drafted(ILMARI, 1, requiring(A)), submitted, admittedBy()];
    const freeze = (one: Proposal) =>
      given(proposalDecider, waiting, { ...context({ [A]: one }), membership: steward }).when(
        'FreezeProposal',
        { proposal: P, textRevision: 1 },
        { actor: ZARA },
      );
    freeze(failed).thenRefused('CannotBeRequired', { proposals: [A] });
    expect(freeze(isPassed).decision.accepted).toBe(true);
  });

  test('is listed in the other’s text, in a fixed order', () => {
    expect(toProposedText({ ...requiring(B, A) })).toEqual({ ...text, requires: [A, B] });
    expect(toProposedText({ ...requiring() })).toEqual(text);
  });
});

describe('the enactment of a proposal with a requirement', () => {
  const waits = folded(proposalFold, drafted(ILMARI, 1, requiring(A)), ...passed.slice(1)) as Exclude<
    Proposal,
    { status: 'absent' }
  >;
  const enact = (required: Proposal, now = NOON) =>
    given(enactMeasureDecider, inForce, { proposal: waits, required: { [A]: required } }).when(
      'EnactMeasure',
      { proposal: P },
      { now },
    );
  const abandoned = (cause: string): CharterEvent => ({ type: 'MeasureRefused', data: { proposal: P, cause } });

  test('comes after the requirement’s enactment', () => {
    enact(isPassed).thenRefused('AwaitsAnother', { requires: [A] });
    enact(isEnacted).then(enacted(P, 2));
  });

  test('does not happen if the requirement fails, or is still not enacted after a year', () => {
    enact(failed).then(abandoned('CannotBeRequired'));
    enact(isPassed, after(NOON, { days: 365 })).then(abandoned('NotEnactedInTime'));
    const conclude = (cause: string) =>
      given(enactmentConclusionDecider, passed, {
        found: enactmentResultOf(folded(charter, ...inForce, abandoned(cause)), P, () => 'pending'),
      }).when('ConcludeEnactment', { proposal: P });
    conclude('CannotBeRequired').then({ type: 'EnactmentFailed', data: { proposal: P, cause: 'CannotBeRequired' } });
    const expired: ProposalEvent = {
      type: 'ProposalExpired',
      data: { proposal: P, reason: 'NotEnactedInTime', admitted: true },
    };
    conclude('NotEnactedInTime').then(expired);
    given(enactMeasureProcess, passed, abandoned('x')).thenOwed();
    given(concludeEnactmentProcess, abandoned('x')).thenOwed(P);
    given(concludeEnactmentProcess, abandoned('x'), expired).thenOwed();
  });

  test('keeps waiting while the required proposal’s vote can still be disputed', () => {
    const contested = { ...failed, contestableUntil: after(NOON, { days: 1 }) } as Proposal;
    expect(requirementStatusOf(requiring(A), { [A]: contested }, NOON)).toBe('pending');
    expect(requirementStatusOf(requiring(A), { [A]: contested }, after(NOON, { days: 1 }))).toBe('failed');
    // A dispute may be ruled on after the contest period, so an upheld veto may still be voted on again.
    const disputed = {
      ...contested,
      status: 'veto-upheld',
      frozen: {
        ...(failed as Exclude<Proposal, { status: 'absent' }>).frozen,
        aftermath: { contest: { days: 1 }, disputes: { arbiters: 1, ruling: { days: 5 } } },
      },
    } as Proposal;
    expect(
      [1, 5, 6].map((days) => requirementStatusOf(requiring(A), { [A]: disputed }, after(NOON, { days }))),
    ).toEqual(['pending', 'pending', 'failed']);
    // It waits as long as a dispute is open, however often the arbiters' time was extended.
    const dispute = { dispute: 'd', round: 1, status: 'open' };
    const standsAt = (status: string) =>
      requirementStatusOf(
        requiring(A),
        loadDirectRequirements(
          requiring(A),
          loading({ [`proposal-${A}`]: disputed, [`disputes-${A}`]: [{ ...dispute, status }] as never }),
        ),
        after(NOON, { days: 30 }),
      );
    expect([standsAt('open'), standsAt('settled')]).toEqual(['pending', 'failed']);
  });
});

describe('with rival proposals on the same part of the charter', () => {
  const enact = (of: Measure, ...before: readonly Past<CharterEvent>[]) =>
    given(enactMeasureDecider, inForce, before, {
      proposal: folded(proposalFold, drafted(ILMARI, 1, { ...text, measure: of }), ...passed.slice(1)),
    }).when('EnactMeasure', { proposal: P });
  const superseded = (touched: 'rules' | `protocol ${string}`, movedTo: number): CharterEvent => ({
    type: 'EnactmentRefused',
    data: { proposal: P, touched, movedTo, frozenAt: 1, reason: 'Superseded', by: 'rival' },
  });
  const repealed: CharterEvent = {
    type: 'ProtocolRepealed',
    data: { proposal: 'rival', protocol: 'other', charterRevision: 3 },
  };

  test('the second is superseded if it has nothing left to change', () => {
    enact(measure, enacted('rival', 2)).then(superseded('protocol moss-stays', 2));
    enact({ kind: 'repeal-protocol', protocol: 'other' }, enacted('x', 2, 'other'), repealed).then(
      superseded('protocol other', 3),
    );
    const found = enactmentResultOf(
      folded(charter, ...inForce, enacted('rival', 2), superseded('protocol moss-stays', 2)),
      P,
      () => 'pending',
    );
    const event: ProposalEvent = {
      type: 'ProposalSuperseded',
      data: { proposal: P, touched: 'protocol moss-stays', movedTo: 2, by: 'rival' },
    };
    given(enactmentConclusionDecider, passed, { found }).when('ConcludeEnactment', { proposal: P }).then(event);
    given(protocolStatusView, passed, event).thenRow('proposal', P, {
      state: 'superseded',
      supersededBy: 'rival',
      touched: 'protocol moss-stays',
    });
  });

  test('the second needs a new text if it differs, and is told which clauses have changed', () => {
    const other = { ...measure, clauses: [{ ...clause, materials: ['peat'] }] };
    const late = at(enacted('rival', 2), { time: msOf(NOON) + 1 });
    enact(other, late).then({
      type: 'EnactmentRefused',
      data: {
        proposal: P,
        touched: 'protocol moss-stays',
        movedTo: 2,
        frozenAt: 1,
        reason: 'NeedsRebase',
        clauses: ['c1'],
      },
    });
    const event: ProposalEvent = {
      type: 'ProposalNeedsRebase',
      data: { proposal: P, touched: 'protocol moss-stays', movedTo: 2, clauses: ['c1'] },
    };
    given(protocolStatusView, passed, event).thenRow('proposal', P, { state: 'needs-rebase', movedClauses: ['c1'] });
  });

  test('a frozen rival is no longer voted on, unless it offers several options', () => {
    const open = (...before: readonly Past<CharterEvent>[]) =>
      given(votingDecider, [...inDeliberation, at(frozen(), { position: 4 }), sealed()], {
        roll: undefined,
        tally: undefined,
        swing: undefined,
        charter: folded(charter, ...inForce, ...before),
      }).when('OpenVoting', { proposal: P }, { now: OPENS });
    open(enacted('rival', 2)).then({
      type: 'ProposalSuperseded',
      data: { proposal: P, touched: 'protocol moss-stays', movedTo: 2, by: 'rival' },
    });
    open({ ...enacted('rival', 2), data: { ...enacted('rival', 2).data, prose: 'Or not.' } } as CharterEvent).then({
      type: 'ProposalNeedsRebase',
      data: { proposal: P, touched: 'protocol moss-stays', movedTo: 2 },
    });
    open(enacted('x', 2, 'other')).then(opened);
  });

  test('a text has no conflict if its protocol has expired meanwhile', () => {
    const ended: CharterEvent = {
      type: 'ProtocolEnded',
      data: { proposal: 'x', protocol: measure.protocol, charterRevision: 3 },
    };
    enact(measure, enacted('x', 2), ended).then(enacted(P, 4));
  });
});

describe('an abandoned proposal', () => {
  const ending = (now: string, ...past: readonly Past<ProposalEvent>[]) =>
    given(inactivityDecider, past).when('EndUnpursued', { proposal: P }, { actor: SYSTEM_ACTOR, now });
  const end = (...past: readonly ProposalEvent[]) => ending(after(NOON, { days: 365 }), ...past);
  const expired: ProposalEvent = {
    type: 'ProposalExpired',
    data: { proposal: P, reason: 'NotPursued', admitted: false },
  };

  test('expires if it was never admitted, lapses if it needs a new text, and stays if it is in deliberation', () => {
    end(drafted()).then(expired);
    end(drafted(), submitted).then(expired);
    end(...(passed as readonly ProposalEvent[]), needsRebase(2)).then({
      type: 'ProposalLapsed',
      data: { proposal: P, reason: 'NotRebasedInTime' },
    });
    end(...inDeliberation).thenRefused('WrongPhase');
    given(inactivityDecider, drafted())
      .when('EndUnpursued', { proposal: P }, { actor: ILMARI })
      .thenRefused('NoSuchProposal');
  });

  test('is not ended by an outdated deadline after somebody has moved it forward', () => {
    const later = after(NOON, { days: 364 });
    const due = after(NOON, { days: 729 });
    ending(after(NOON, { days: 365 }), drafted(), at(submitted, { time: msOf(later) })).thenRefused('NotYetDue', {
      due,
    });
    ending(due, drafted(), at(submitted, { time: msOf(later) })).then(expired);
  });

  test('ends a year after its last step, or ninety days after it was found to need a new text', () => {
    const run = { command: 'EndUnpursued', body: { proposal: P } };
    const later = msOf(NOON) + 86_400_000;
    given(inactivityProcess, drafted(), at(submitted, { time: later })).thenRuns(P, run, after(NOON, { days: 366 }));
    given(inactivityProcess, needsRebase(2)).thenRuns(P, run, after(NOON, { days: 90 }));
    given(inactivityProcess, inDeliberation).thenOwed();
    given(inactivityProcess, drafted(), expired).thenOwed();
  });
});
