// Taking over: a proposal that was admitted outlives the membership of its proposer.
import { describe, expect, test } from '@jest/globals';
import { membership, type MembershipEvent } from '#community';
import { takeoverDecider } from '#governance/deliberation/takeover.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { revisionDecider } from '#governance/proposals/revising.ts';
import { proposalsAwaitingTakeover } from '#governance/protocol-status/awaiting.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { after } from '#kernel';
import { folded, given, NOON, recorded, type Past } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import {
  admitted,
  drafted,
  ILMARI,
  inDeliberation,
  living,
  member,
  needsRebase,
  NOOR,
  outsider,
  P,
  passed,
  STRANGER,
  submitted,
  text,
  ZARA,
} from '../village.ts';

const left: MembershipEvent = { type: 'MemberLeft', data: { person: ILMARI, roles: ['member'] } };
const suspended: MembershipEvent = {
  type: 'MemberSuspended',
  data: { person: ILMARI, roles: ['member'], by: [ZARA, NOOR], ground: 'disruption', until: NOON, appealUntil: NOON },
};
const takenOver = (proposer = NOOR): ProposalEvent => ({
  type: 'ProposalTakenOver',
  data: { proposal: P, proposer, before: ILMARI },
});

const around = {
  representatives: [],
  membership: member,
  proposer: folded(membership, admitted(ILMARI), left),
  sponsors: { textRevision: 1, persons: [ZARA] },
  isSponsored: false,
};
const takes = (past: readonly Past<ProposalEvent>[], more: Partial<typeof around> = {}, actor = NOOR, now = NOON) =>
  given(takeoverDecider, ...past, { ...around, ...more }).when('TakeOverProposal', { proposal: P }, { actor, now });

describe('a proposal whose proposer is gone', () => {
  test('can be taken over by a member while it is in deliberation or needs a new text', () => {
    takes(inDeliberation).then(takenOver());
    takes([...passed, needsRebase(2)]).then(takenOver());
    takes([drafted()]).thenRefused('WrongPhase', { phase: 'draft' });
    takes(passed).thenRefused('WrongPhase', { phase: 'passed' });
    takes([]).thenRefused('NoSuchProposal');
    takes(inDeliberation, { membership: outsider }, STRANGER).thenRefused('MembersOnly');
  });

  test('is reserved for its sponsors for a week, if one of them is still a member', () => {
    const week = after(NOON, { days: 7 });
    takes(inDeliberation, { isSponsored: true }).thenRefused('SponsorsFirst', { until: week });
    takes(inDeliberation, { isSponsored: true }, ZARA).then(takenOver(ZARA));
    takes(inDeliberation, { isSponsored: true }, NOOR, week).then(takenOver());
  });

  test('cannot be taken over by the person it concerns, or from a proposer who is only suspended', () => {
    const about: ProposalEvent = drafted(ILMARI, 1, { ...text, measure: { kind: 'expel-member', person: NOOR } });
    takes([about, ...inDeliberation.slice(1)]).thenRefused('OwnCase');
    for (const proposer of [folded(membership, admitted(ILMARI)), folded(membership, admitted(ILMARI), suspended)])
      takes(inDeliberation, { proposer }).thenRefused('ProposerIsMember');
  });

  test('cannot be withdrawn by the person who took it over, only by its original author', () => {
    given(proposalDecider, ...inDeliberation, takenOver())
      .when('WithdrawProposal', { proposal: P }, { actor: NOOR })
      .thenRefused('NotOnesOwn');
    given(proposalDecider, ...inDeliberation)
      .when('WithdrawProposal', { proposal: P }, { actor: ILMARI })
      .then({ type: 'ProposalWithdrawn', data: { proposal: P, admitted: true } });
  });

  test('can be revised by its new proposer once taken over, and is no longer offered to others', () => {
    const anew = { ...text, prose: 'Nobody outside gets it.' };
    const context = {
      charter: living,
      membership: member,
      unregistered: [],
      uncatalogued: [],
      concerned: { persons: {}, parties: {} },
      required: {},
    };
    const revises = (actor: string) =>
      given(revisionDecider, ...inDeliberation, takenOver(), context).when(
        'ReviseProposal',
        { proposal: P, ...anew },
        { actor },
      );
    revises(ILMARI).thenRefused('NotTheProposer');
    expect(revises(NOOR).decision).toMatchObject({ accepted: true });
    const waiting = (...events: readonly ProposalEvent[]) =>
      proposalsAwaitingTakeover(
        tablesAfter(protocolStatusView, recorded<ProposalEvent>(events)),
        { person: ZARA, parties: [] },
        (person) => person !== ILMARI,
        9,
      ).map(({ key }) => key);
    expect([
      waiting(drafted(), submitted),
      waiting(...inDeliberation),
      waiting(...inDeliberation, takenOver()),
    ]).toEqual([[], [P], []]);
  });
});
