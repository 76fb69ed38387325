// Sponsors: enough members admit a proposal, whatever a steward found of it; a proposer never judges the own one.
import { describe, expect, test } from '@jest/globals';
import { charter, findRulesFault, FOUNDING_RULES, areRulesEquivalent, type CharterEvent } from '#community';
import { inadmissibilityDecider, sponsoredAdmissionDecider } from '#governance/deliberation/admissibility.ts';
import { sponsoredAdmissionProcess } from '#governance/deliberation/sponsoring.process.ts';
import { sponsorshipDecider, sponsors, type SponsorEvent } from '#governance/deliberation/sponsoring.ts';
import { sponsorsView } from '#governance/deliberation/sponsors.view.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { SYSTEM_ACTOR } from '#kernel';
import { folded, given } from '../../support/given.ts';
import {
  admittedBy,
  drafted,
  ILMARI,
  inDeliberation,
  inForce,
  living,
  member,
  NOOR,
  outsider,
  P,
  steward,
  submitted,
  text,
  ZARA,
} from '../village.ts';

const asking = (sponsors: number): CharterEvent => ({
  type: 'RulesChanged',
  data: { proposal: 'r', rules: { ...FOUNDING_RULES, sponsors }, charterRevision: 2 },
});
const around = (...events: readonly ProposalEvent[]) => ({
  charter: folded(charter, ...inForce, asking(2)),
  membership: member,
  proposal: folded(proposalFold, ...events),
});
const waiting = around(drafted(), submitted);
const found: ProposalEvent = {
  type: 'ProposalFoundInadmissible',
  data: { proposal: P, by: ZARA, reason: 'Not ours to decide.' },
};
const revised: ProposalEvent = {
  type: 'ProposalRevised',
  data: { proposal: P, textRevision: 2, writtenAgainst: 1, admitted: false, ...text, title: 'Otherwise' },
};
const sponsored = (sponsor: string, textRevision = 1): SponsorEvent => ({
  type: 'ProposalSponsored',
  data: { proposal: P, sponsor, textRevision },
});
const takenBack = (sponsor: string): SponsorEvent => ({
  type: 'SponsorshipWithdrawn',
  data: { proposal: P, sponsor, textRevision: 1 },
});
const reached = (count: number, textRevision = 1): SponsorEvent => ({
  type: 'SponsorsReached',
  data: { proposal: P, textRevision, sponsors: count },
});
const sponsor = { proposal: P, textRevision: 1 };

describe('a sponsor', () => {
  test('is a member other than the proposer, and supports a proposal awaiting admission', () => {
    given(sponsorshipDecider, waiting).when('SponsorProposal', sponsor, { actor: NOOR }).then(sponsored(NOOR));
    given(sponsorshipDecider, waiting).when('SponsorProposal', sponsor, { actor: ILMARI }).thenRefused('OwnProposal');
    given(sponsorshipDecider, { ...waiting, membership: outsider })
      .when('SponsorProposal', sponsor, { actor: NOOR })
      .thenRefused('MembersOnly');
    const ofBefore = { ...waiting, charter: folded(charter, ...inForce, asking(0)) };
    given(sponsorshipDecider, sponsored(ZARA), ofBefore)
      .when('SponsorProposal', sponsor, { actor: NOOR })
      .then(sponsored(NOOR), reached(2));
    given(sponsorshipDecider, around()).when('SponsorProposal', sponsor, { actor: NOOR }).thenRefused('NoSuchProposal');
    given(sponsorshipDecider, around(drafted()))
      .when('SponsorProposal', sponsor, { actor: NOOR })
      .thenRefused('WrongPhase', { phase: 'draft' });
    given(sponsorshipDecider, around(...inDeliberation))
      .when('SponsorProposal', sponsor, { actor: NOOR })
      .thenRefused('WrongPhase', { phase: 'deliberation' });
  });

  test('sponsors a text once, and may take it back', () => {
    given(sponsorshipDecider, sponsored(NOOR), waiting)
      .when('SponsorProposal', sponsor, { actor: NOOR })
      .thenRefused('SponsoredAlready');
    given(sponsorshipDecider, sponsored(NOOR), waiting)
      .when('WithdrawSponsorship', sponsor, { actor: NOOR })
      .then(takenBack(NOOR));
    given(sponsorshipDecider, waiting)
      .when('WithdrawSponsorship', sponsor, { actor: NOOR })
      .thenRefused('NoSponsorship');
    given(sponsorshipDecider, sponsored(NOOR), takenBack(NOOR), waiting)
      .when('SponsorProposal', sponsor, { actor: NOOR })
      .then(sponsored(NOOR));
  });

  test('supports only the current text, so a revision needs new support', () => {
    const anew = around(drafted(), submitted, revised);
    const other = { ...sponsor, textRevision: 2 };
    given(sponsorshipDecider, sponsored(NOOR), anew)
      .when('SponsorProposal', sponsor, { actor: ZARA })
      .thenRefused('TextChanged', { textRevision: 2 });
    given(sponsorshipDecider, sponsored(NOOR), anew)
      .when('SponsorProposal', other, { actor: ZARA })
      .then(sponsored(ZARA, 2));
    given(sponsorshipDecider, sponsored(NOOR), anew)
      .when('SponsorProposal', other, { actor: NOOR })
      .then(sponsored(NOOR, 2));
    given(sponsorshipDecider, sponsored(NOOR), anew)
      .when('WithdrawSponsorship', sponsor, { actor: NOOR })
      .thenRefused('NoSponsorship');
    given(sponsorshipDecider, sponsored(NOOR), sponsored(ZARA, 2), anew)
      .when('SponsorProposal', other, { actor: NOOR })
      .then(sponsored(NOOR, 2), reached(2, 2));
  });

  test('completes the support, recorded once, when the charter’s number of distinct members is reached', () => {
    given(sponsorshipDecider, sponsored(ZARA), waiting)
      .when('SponsorProposal', sponsor, { actor: NOOR })
      .then(sponsored(NOOR), reached(2));
    given(sponsorshipDecider, sponsored(ZARA), takenBack(ZARA), waiting)
      .when('SponsorProposal', sponsor, { actor: NOOR })
      .then(sponsored(NOOR));
    given(sponsorshipDecider, sponsored(ZARA), sponsored(NOOR), reached(2), waiting)
      .when('SponsorProposal', sponsor, { actor: 'another' })
      .then(sponsored('another'));
  });
});

describe('a steward', () => {
  const bySteward = { representatives: [], membership: steward };
  const find = { ...sponsor, reason: 'Not ours to decide.' };

  test('can rule a submitted proposal inadmissible, with a reason, unless it is their own', () => {
    given(inadmissibilityDecider, drafted(), submitted, bySteward)
      .when('FindInadmissible', find, { actor: ZARA })
      .then(found);
    given(inadmissibilityDecider, drafted(ZARA), submitted, bySteward)
      .when('FindInadmissible', find, { actor: ZARA })
      .thenRefused('OwnProposal');
    given(inadmissibilityDecider, drafted(), submitted, { membership: member })
      .when('FindInadmissible', find, { actor: NOOR })
      .thenRefused('StewardRequired');
    given(inadmissibilityDecider, drafted(), bySteward)
      .when('FindInadmissible', find, { actor: ZARA })
      .thenRefused('WrongPhase');
    given(inadmissibilityDecider, inDeliberation, bySteward)
      .when('FindInadmissible', find, { actor: ZARA })
      .thenRefused('WrongPhase');
  });

  test('rules only on the text that they read', () => {
    given(inadmissibilityDecider, drafted(), submitted, revised, bySteward)
      .when('FindInadmissible', find, { actor: ZARA })
      .thenRefused('TextChanged', { textRevision: 2 });
  });

  test('can be overruled only by sponsors, and the proposer may withdraw the proposal', () => {
    const context = { charter: living, membership: steward, unregistered: [], uncatalogued: [] };
    given(proposalDecider, drafted(), submitted, found, context)
      .when('AdmitProposal', { proposal: P, textRevision: 1 }, { actor: ZARA })
      .thenRefused('WrongPhase', { phase: 'inadmissible' });
    given(sponsorshipDecider, sponsored(ZARA), around(drafted(), submitted, found))
      .when('SponsorProposal', sponsor, { actor: NOOR })
      .then(sponsored(NOOR), reached(2));
    given(proposalDecider, drafted(), submitted, found, { ...context, membership: member })
      .when('WithdrawProposal', { proposal: P }, { actor: ILMARI })
      .then({ type: 'ProposalWithdrawn', data: { proposal: P, admitted: false } });
  });
});

describe('an admission by sponsors', () => {
  const admission: ProposalEvent = { type: 'ProposalAdmitted', data: { proposal: P, by: SYSTEM_ACTOR, sponsors: 2 } };
  const enough = folded(sponsors, sponsored(ZARA), sponsored(NOOR), reached(2));

  test('is scheduled once there are enough sponsors, and dropped if it becomes unnecessary', () => {
    const past = [drafted(), submitted, sponsored(ZARA), sponsored(NOOR)];
    given(sponsoredAdmissionProcess, past).thenOwed();
    given(sponsoredAdmissionProcess, past, reached(2))
      .thenOwed(P)
      .thenRuns(P, { command: 'AdmitSponsored', body: { proposal: P } });
    given(sponsoredAdmissionProcess, past, reached(2), found).thenOwed(P);
    for (const settled of [
      admission,
      admittedBy(),
      revised,
      { type: 'ProposalWithdrawn', data: { proposal: P, admitted: false } } as ProposalEvent,
    ]) {
      given(sponsoredAdmissionProcess, past, reached(2), settled).thenOwed();
    }
  });

  test('happens once, even if a steward ruled against it or a sponsor has left since', () => {
    given(sponsoredAdmissionDecider, drafted(), submitted, { sponsors: enough })
      .when('AdmitSponsored', sponsor)
      .then(admission);
    given(sponsoredAdmissionDecider, drafted(), submitted, found, { sponsors: enough })
      .when('AdmitSponsored', sponsor)
      .then(admission);
    given(sponsoredAdmissionDecider, drafted(), submitted, {
      sponsors: folded(sponsors, sponsored(ZARA), sponsored(NOOR), reached(2), takenBack(NOOR)),
    })
      .when('AdmitSponsored', sponsor)
      .then(admission);
    given(sponsoredAdmissionDecider, drafted(), submitted, admittedBy(), { sponsors: enough })
      .when('AdmitSponsored', sponsor)
      .thenRefused('WrongPhase');
  });

  test('applies only to the text that was sponsored', () => {
    given(sponsoredAdmissionDecider, drafted(), submitted, revised, { sponsors: enough })
      .when('AdmitSponsored', sponsor)
      .thenRefused('NotYetDue');
    given(sponsoredAdmissionDecider, drafted(), submitted, { sponsors: folded(sponsors, sponsored(ZARA)) })
      .when('AdmitSponsored', sponsor)
      .thenRefused('NotYetDue');
  });
});

test('sponsors are shown, with the number supporting the current text', () => {
  given(protocolStatusView, drafted(), submitted, sponsored(ZARA), sponsored(NOOR), takenBack(ZARA)).thenRow(
    'proposal',
    P,
    { sponsors: 1 },
  );
  given(protocolStatusView, drafted(), submitted, sponsored(ZARA), revised).thenRow('proposal', P, { sponsors: 0 });
  given(protocolStatusView, drafted(), submitted, found).thenRow('proposal', P, {
    state: 'inadmissible',
    inadmissible: { by: ZARA, reason: 'Not ours to decide.' },
  });
  given(sponsorsView, sponsored(ZARA), sponsored(NOOR), takenBack(NOOR), sponsored(ZARA, 2)).thenRow(
    'sponsor',
    `${P}/${ZARA}`,
    { textRevision: 2 },
  );
  expect(Object.keys(given(sponsorsView, sponsored(ZARA), sponsored(NOOR), takenBack(NOOR)).rows('sponsor'))).toEqual([
    `${P}/${ZARA}`,
  ]);
});

test('a charter requires at most ten thousand sponsors, and zero means the default, so the last steward can always be recalled', () => {
  for (const asked of [0, 1, 10_000]) expect(findRulesFault({ ...FOUNDING_RULES, sponsors: asked })).toBeUndefined();
  for (const asked of [-1, 1.5, 10_001]) expect(findRulesFault({ ...FOUNDING_RULES, sponsors: asked })).toBeDefined();
  const { sponsors: _, ...silent } = FOUNDING_RULES;
  for (const before of [silent, { ...silent, sponsors: 0 }])
    expect(areRulesEquivalent(FOUNDING_RULES, before)).toBe(true);
  expect(areRulesEquivalent(FOUNDING_RULES, { ...FOUNDING_RULES, sponsors: 1 })).toBe(false);
});
