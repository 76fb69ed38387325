// The wording of a proposal's page: its effect, its vote, its next steps and its status.
import { describe, expect, test } from '@jest/globals';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { describeProposalStatus } from '#web/pages/governance/proposals/board.page.tsx';
import { describeProposalEffect, proposalHeadlineOf } from '#web/pages/governance/proposals/effect.ts';
import { describeVoteStanding } from '#web/pages/governance/proposals/proposal.ts';
import { explainProposalStatus, describeProposalState } from '#web/pages/governance/proposals/state.ts';
import { listUpcomingSteps } from '#web/pages/governance/proposals/timeline.ts';
import { loadBallotsPage } from '#web/pages/governance/voting/voters.ts';
import { whyCannotDispute } from '#web/pages/governance/disputes/dispute.ts';
import { after } from '#kernel';
import { markAsNew } from '#web/kit/clause.ts';
import {
  cast,
  certified,
  clause,
  CLOSES,
  drafted,
  enacted,
  frozen,
  inDeliberation,
  inVoting,
  measure,
  opened,
  OPENS,
  P,
  passed,
  pollsClosed,
  sealed,
  text,
  votingClosed,
} from '../../../../governance/village.ts';
import { at, recorded, type Past } from '../../../../support/given.ts';
import { tablesAfter } from '../../../../support/memory-tables.ts';
import { reader } from '../../../reader.ts';

const member = { person: 'm', linked: true, member: true, roles: ['member' as const], parties: [] };

const frozenWith = (aftermath: object) => {
  const { data, ...rest } = frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
  return [...inDeliberation, at({ ...rest, data: { ...data, aftermath } }, { position: 4 }), sealed(), opened];
};

const DISPUTABLE = { close: { days: 2 }, disputes: { arbiters: 3, ruling: { days: 7 } } };

function seen(...events: readonly object[]) {
  const tables = tablesAfter(protocolStatusView, recorded(events as Past[]) as never);
  return { tables, row: tables.proposal.get(P) as ProposalRow };
}

describe('a proposal’s effect', () => {
  test('is stated in the headline if there is only one', () => {
    const { tables, row } = seen(...inVoting);
    expect(proposalHeadlineOf(reader(), tables, row)).toBe('nobody from outside gets our moss.');
    expect(describeProposalEffect(reader(), tables, row).sentences).toEqual([
      'Nobody from outside may take moss, to own or to hold.',
    ]);
  });

  test('marks what is new compared with what is in force', () => {
    const wider: ProposalEvent = drafted(undefined, 2, {
      ...text,
      measure: { ...measure, clauses: [{ ...clause, materials: ['moss', 'glass-cullet'] }] },
    });
    const { tables, row } = seen(enacted('before', 2), wider);
    expect(proposalHeadlineOf(reader(), tables, row)).toBe('nobody from outside gets our glass cullet.');
    expect(describeProposalEffect(reader(), tables, row)).toMatchObject({
      changes: {
        title: 'Moss stays',
        changed: [
          {
            was: 'Nobody from outside may take moss, to own or to hold.',
            becomes: `Nobody from outside may take moss or ${markAsNew('glass cullet')}, to own or to hold.`,
          },
        ],
      },
    });
  });

  test('is shown side by side with the current rules', () => {
    const { tables, row } = seen(
      drafted(undefined, 1, {
        ...text,
        measure: { kind: 'change-rules', rules: { corroborations: 3, reading: { days: 1, hours: 12 } } },
      }),
    );
    expect(describeProposalEffect(reader(), tables, row).rules).toEqual([
      expect.objectContaining({
        rule: 'Witnesses who confirm sabotage',
        becomes: 'It takes three witnesses besides the reporter to confirm sabotage.',
      }),
      expect.objectContaining({
        rule: 'Time to read before a vote',
        becomes: 'Members have 1 day and 12 hours to read the final text before voting begins.',
      }),
    ]);
  });
});

describe('the state of the vote', () => {
  test('is shown to members while the vote is open, and to everybody afterwards', () => {
    const open = seen(...inVoting);
    const counted = { yes: 4, no: 1, abstain: 0, carried: 0 };
    expect(describeVoteStanding(reader({ viewer: member }), open.tables, open.row, counted)).toMatchObject({
      count: { yes: 4, no: 1, roll: 9, quorum: 3 },
      sentences: [expect.stringMatching(/^As it stands, it passes\./)],
    });
    expect(describeVoteStanding(reader(), open.tables, open.row, counted)).toBeUndefined();
    const over = seen(...passed);
    expect(describeVoteStanding(reader(), over.tables, over.row)).toMatchObject({
      count: { yes: 5, no: 1 },
      verdict: 'Passed',
      sentences: [],
    });
  });

  test('does not show as passed once the vote is annulled', () => {
    const { tables, row } = seen(...passed);
    expect(describeVoteStanding(reader(), tables, { ...row, state: 'annulled' })).toMatchObject({
      verdict: undefined,
      sentences: ['The vote was annulled, so this count no longer stands.'],
    });
  });

  test('comes with the reason why it cannot be disputed', () => {
    const { row } = seen(...passed);
    const aftermath = { close: { days: 2 }, disputes: { arbiters: 3, ruling: { days: 7 } } };
    expect(whyCannotDispute(reader(), row)).toBe('noTime');
    expect(whyCannotDispute(reader(), { ...row, aftermath })).toBe('notClose');
    expect(whyCannotDispute(reader(), seen(...inVoting).row)).toBeUndefined();
  });

  test('is shown as unknown if there are too many delegations to check', () => {
    const { data, ...rest } = frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
    const { tables, row } = seen(
      ...inDeliberation,
      at({ ...rest, data: { ...data, delegation: {} } }, { position: 4 }),
      sealed(),
      opened,
      cast('m', 'yes'),
    );
    expect(describeVoteStanding(reader({ viewer: member }), tables, row)).toEqual({
      count: undefined,
      sentences: [expect.stringMatching(/^Ballots so far: 1\. There are so many delegated votes/)],
    });
  });
});

describe('a proposal’s list of next steps', () => {
  const ahead = (events: readonly object[]) => listUpcomingSteps(reader({ now: OPENS }), seen(...events).row);

  test('shows when the vote closes, and when the late-swing period starts once that is less than a day away', () => {
    const { row } = seen(...inVoting);
    expect(ahead(inVoting)).toHaveLength(1);
    const steps = listUpcomingSteps(reader({ now: after(row.swingFrom ?? '', { hours: -23 }) }), row);
    expect(steps.map((step) => step.text)).toEqual([
      'From this time on, a ballot that turns the result extends the vote.',
      'The vote closes. If it passes, it takes effect as soon as it is counted.',
    ]);
  });

  test('includes the wait after a narrow result', () => {
    expect(ahead(frozenWith({ close: { days: 2 } })).at(-1)?.text).toContain('If the result is close, it waits 2 days');
  });

  test('includes a timelock', () => {
    expect(ahead(frozenWith({ timelock: { days: 5 } })).at(-1)).toMatchObject({
      at: after(CLOSES, { days: 5 }),
      text: 'If it passes, this is the earliest that it can take effect.',
    });
  });

  test('explains why a vote of 3 to 0 on a roll of 9 has to wait', () => {
    const until = after(CLOSES, { days: 2 });
    const { tables, row } = seen(...frozenWith(DISPUTABLE), pollsClosed, votingClosed(7), certified(3, 0, 'passed'), {
      type: 'ProposalContestable',
      data: { proposal: P, until, outcome: 'passed' },
    });
    expect(explainProposalStatus(reader({ now: CLOSES }), tables, row, [])).toMatch(
      /^Only just enough members voted\. One ballot might have changed the result, so there is a waiting period\. The vote can be disputed until /,
    );
  });
});

describe('a proposal’s status', () => {
  const concluded = { type: 'ProposalEnacted', data: { proposal: P, charterRevision: 2 } };
  const inForce = [...passed, enacted(P, 2), concluded];
  const end = { protocol: measure.protocol, proposal: 'later', charterRevision: 3 };

  test.each([
    ['In force', []],
    ['Repealed', [{ type: 'ProtocolRepealed', data: end }]],
    ['No longer in force', [{ type: 'ProtocolEnded', data: end }]],
    ['Replaced by a newer text', [enacted('later', 3)]],
  ])('follows its protocol: %s', (state, later) => {
    const { tables, row } = seen(...inForce, ...later);
    expect(describeProposalState(reader(), row, tables)).toBe(state);
    expect(describeProposalStatus(reader(), row, tables)).toBe(`${state}. 5 yes, 1 no.`);
    expect(proposalHeadlineOf(reader(), tables, row)).toBeUndefined();
  });

  test('is never "in force" for a statement', () => {
    const statement = drafted(undefined, 1, { ...text, measure: { kind: 'resolution' } });
    const { tables, row } = seen(statement, ...passed.slice(1), concluded);
    expect(describeProposalState(reader(), row, tables)).toBe('Adopted as a resolution');
    expect(describeProposalEffect(reader(), tables, row).sentences).toEqual([
      'The decision goes on record. Carrying it out is up to the members.',
    ]);
  });

  test('of a failed vote says why, and for how long it can be disputed', () => {
    const until = after(CLOSES, { days: 2 });
    const { tables, row } = seen(...frozenWith(DISPUTABLE), pollsClosed, votingClosed(7), certified(1, 0, 'NoQuorum'), {
      type: 'ProposalContestable',
      data: { proposal: P, until, outcome: 'NoQuorum' },
    });
    const counted = 'Failed. Too few people voted. 1 yes, 0 no.';
    expect(proposalHeadlineOf(reader(), tables, row)).toBeUndefined();
    expect(describeProposalStatus(reader({ now: CLOSES }), row, tables)).toContain(
      `${counted} The vote can be disputed until`,
    );
    expect(describeProposalStatus(reader({ now: until }), row, tables)).toBe(counted);
    // A charter without arbiters allows no disputes.
    expect(
      describeProposalStatus(reader({ now: CLOSES }), { ...row, aftermath: { contest: { days: 2 } } }, tables),
    ).toBe(counted);
  });
});

test('a large town’s ballots are listed thirty at a time', async () => {
  const members = Array.from({ length: 101 }, (_, n) => ({ person: `voter-${n + 1}`, name: `Voter ${n + 1}` }));
  const { tables, row } = seen(...inVoting, ...members.map(({ person }) => cast(person, 'yes')));
  const events = [{ type: 'MembersEntered', data: { members } }];
  const { rows, next } = await loadBallotsPage(reader({ viewer: member, events }), tables, row);
  expect(rows).toHaveLength(30);
  expect(next).toBe('voter-30');
});
