// Recusal: somebody who acts for a party has a conflict of interest, and cannot judge anything about that party.
import { expect, test } from '@jest/globals';
import { ServiceModule } from '#service.module.ts';
import { CHARTER_STREAM, memberStream, partyStream, personStream, type Clause } from '#community';
import { commentStream } from '#governance/deliberation/comment.ts';
import { disputesStream } from '#governance/disputes/dispute.events.ts';
import { claimsStream } from '#governance/paper-votes/claim.ts';
import { objectionsStream } from '#governance/paper-votes/objections.ts';
import { pollingStream } from '#governance/paper-votes/paper-votes.events.ts';
import { listClaimsToRuleOn } from '#governance/paper-votes/paper-votes.queries.ts';
import { pollingView } from '#governance/paper-votes/paper-votes.view.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalStream } from '#governance/proposal-state/proposal.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { bindingsOf } from '#http';
import { after, commandIdOfRequest, SimulatedClock, type Event, type Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { CommandExecutor, toRecordedEvent, type Views } from '#runtime';
import { secrets } from '../../engine/runtime/service.ts';
import { NOON, recorded } from '../../support/given.ts';
import { inquireIn } from '../../support/inquire.ts';
import { append } from '../../support/log-of.ts';
import { MemoryLog } from '../../support/memory-log.ts';
import { RememberedView, tablesAfter } from '../../support/memory-tables.ts';
import {
  admitted,
  admittedBy,
  certified,
  drafted,
  enacted,
  frozen,
  ILMARI,
  inForce,
  NOOR,
  opened,
  ORDINARY,
  P,
  pollsClosed,
  sealed,
  STRANGER,
  submitted,
  text,
  votingClosed,
  ZARA,
} from '../village.ts';

const FERRY = '0000000f-0000-5000-8000-000000000000';
const CARTS = '0000000e-0000-5000-8000-000000000000';
const AGENT = '0000000a-0000-5000-8000-000000000000';
const BELA = '0000000b-0000-5000-8000-000000000000';
const ID = '0000000d-0000-5000-8000-000000000000';
const LATER = after(NOON, { days: 90 });
const bindings = bindingsOf(ServiceModule);

const freeze = frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
const veto = {
  guardians: 2,
  grounds: ['unlawful'],
  window: { days: 3 },
  override: ORDINARY,
  voting: { days: 7 },
} as const;
const upToSubmission = [drafted(ILMARI, 1, { ...text, measure: { kind: 'expel-party', party: FERRY } }), submitted];
const upToAdmission = [...upToSubmission, admittedBy()];
const upToFreeze: ProposalEvent[] = [
  ...upToAdmission,
  {
    ...freeze,
    data: {
      ...freeze.data,
      canvass: { days: 2 },
      aftermath: { contest: { days: 2 }, disputes: { arbiters: 3, ruling: { days: 5 } }, veto },
    },
  },
  sealed(),
];
const upToCanvass: ProposalEvent[] = [
  ...upToFreeze,
  opened,
  pollsClosed,
  { type: 'VotingClosed', data: { proposal: P, pollsClosedAt: 7, canvassUntil: LATER } },
];
const upToCertificate: ProposalEvent[] = [
  ...upToFreeze,
  opened,
  pollsClosed,
  votingClosed(7),
  certified(5, 1, 'passed'),
];
const upToContest: ProposalEvent[] = [
  ...upToCertificate,
  { type: 'ProposalContestable', data: { proposal: P, until: LATER, outcome: 'passed' } },
];
const upToTimelock: ProposalEvent[] = [
  ...upToCertificate,
  { type: 'ProposalTimelocked', data: { proposal: P, reason: 'Certified', until: LATER, vetoUntil: LATER } },
];

/** NOOR and ZARA hold every office. NOOR and AGENT, who is not a member, act for the ferry. ZARA did until noon. */
async function village(...past: readonly (readonly [stream: string, ...events: Event[]])[]) {
  const clock = new SimulatedClock(NOON);
  const log = new MemoryLog({ clock });
  const history = (): Recorded[] => log.readAll(0).flatMap((stored) => toRecordedEvent(catalogue, stored) ?? []);
  const views: Views = {
    read: (view, { asOf = log.head().position } = {}) =>
      Promise.resolve({ position: asOf, tables: new RememberedView(view, history()).at(asOf) }) as never,
  };
  const executor = new CommandExecutor({
    log,
    catalogue,
    bindings,
    views,
    secrets,
    inquire: inquireIn(log, catalogue),
    clock,
  });
  await append(log, CHARTER_STREAM, ...inForce);
  for (const person of [NOOR, ZARA, ILMARI, BELA])
    await append(log, memberStream(person), admitted(person, ['member', 'steward', 'guardian', 'arbiter']));
  for (const party of [FERRY, CARTS])
    await append(log, partyStream(party), {
      type: 'PartyRegistered',
      data: { party, kind: 'external', name: 'someone' },
    });
  for (const [person, until] of [
    [NOOR, LATER],
    [ZARA, NOON],
    [AGENT, LATER],
  ] as const) {
    await append(log, personStream(person), {
      type: 'PersonLinked',
      data: { person, purpose: 'representative', party: FERRY, name: 'sealed', again: false },
    });
    await append(log, partyStream(FERRY), {
      type: 'RepresentativeAppointed',
      data: { party: FERRY, person, scope: ['transfers'], until, invitation: ID },
    });
  }
  for (const [stream, ...events] of past) await append(log, stream, ...events);
  let commands = 0;
  /** @returns 'done', or the name of the rejection */
  const does = async (actor: string, command: string, body: object): Promise<string> => {
    try {
      await executor.execute({
        command: executor.commandNamed(command, { proposal: P, ...body }),
        actor,
        commandId: commandIdOfRequest(actor, `${(commands += 1)}`),
      });
      return 'done';
    } catch (error) {
      if ('status' in (error as object)) return (error as Error).name;
      throw error;
    }
  };
  return { does, history };
}

const proposalOn = (events: readonly Event[]) => [proposalStream(P), ...events] as const;
const objected = {
  type: 'ObjectionMade',
  data: { proposal: P, objection: ID, by: STRANGER, person: STRANGER, says: 'missing', grounds: 'sealed' },
};
const comment = {
  type: 'CommentMade',
  data: { comment: ID, proposal: P, author: STRANGER, shown: 'public', text: 'sealed' },
};
const claimed = {
  type: 'ProvisionalBallotCast',
  data: { proposal: P, round: 1, voter: STRANGER, choice: 'hidden', grounds: 'sealed' },
};

test.each([
  ['admits a proposal about it', 'AdmitProposal', { textRevision: 1 }, [proposalOn(upToSubmission)]],
  ['finds one inadmissible', 'FindInadmissible', { textRevision: 1, reason: 'r' }, [proposalOn(upToSubmission)]],
  ['freezes one', 'FreezeProposal', { textRevision: 1 }, [proposalOn(upToAdmission)]],
  [
    'takes one over',
    'TakeOverProposal',
    {},
    [
      proposalOn(upToAdmission),
      [memberStream(ILMARI), { type: 'MemberLeft', data: { person: ILMARI, roles: ['member'] } }],
    ],
  ],
  [
    'decides on its roll',
    'FindOnObjection',
    { objection: ID, finding: 'upheld', reason: 'r' },
    [proposalOn(upToAdmission), [objectionsStream(P), objected]],
  ],
  [
    'decides who had a vote on it',
    'FindOnClaim',
    { voter: STRANGER, finding: 'rejected', reason: 'r' },
    [proposalOn(upToCanvass), [`ballot-${P}-${STRANGER}`, claimed]],
  ],
  ['ends the count of one', 'CloseCanvass', {}, [proposalOn(upToCanvass)]],
  ['vetoes one', 'VetoProposal', { ground: 'unlawful', reasons: 'r' }, [proposalOn(upToTimelock)]],
  [
    'hides what is said of one',
    'HideComment',
    { comment: ID, reason: 'r' },
    [proposalOn(upToAdmission), [commentStream(ID), comment]],
    'NotImpartial',
  ],
] as const)('nobody who acts for a party %s', async (_, command, body, past, refused: string = 'OwnCase') => {
  const { does } = await village(...(past as readonly (readonly [string, ...Event[]])[]));
  expect([await does(NOOR, command, body), await does(ZARA, command, body)]).toEqual([refused, 'done']);
});

test('nobody who acts for a party counts paper ballots in a vote about it', async () => {
  const laidDown = (person: string) =>
    [memberStream(person), { type: 'RoleLaidDown', data: { person, role: 'arbiter' } }] as const;
  const { does } = await village(proposalOn(upToFreeze), ...[NOOR, ZARA, ILMARI].map(laidDown));
  const opens = (...officers: readonly string[]) =>
    does(BELA, 'OpenStation', { station: 'hall', name: 'Town hall', officers });
  expect([await opens(NOOR, ZARA), await opens(ILMARI, ZARA), await opens(ZARA, STRANGER)]).toEqual([
    'OfficerIsParty',
    'OfficerIsParty',
    'OfficerIsParty',
  ]);
});

const dispute = {
  type: 'DisputeOpened',
  data: {
    proposal: P,
    dispute: ID,
    round: 1,
    by: STRANGER,
    irregularity: 'miscount',
    affected: 1,
    remedy: 'recount',
    reasons: 'sealed',
    arbiters: 3,
    until: LATER,
  },
};

test('a party’s representative can dispute a vote about it, but is not drawn to judge the dispute', async () => {
  const { does, history } = await village(proposalOn(upToContest), [disputesStream(P), dispute]);
  expect(await does('system', 'DrawArbiters', { dispute: ID })).toBe('done');
  expect(history().at(-1)).toMatchObject({ type: 'ArbitersDrawn', data: { candidates: [ZARA, BELA] } });
  const disputes = (actor: string) =>
    does(actor, 'OpenDispute', { irregularity: 'miscount', affected: 1, remedy: 'recount', reasons: 'r' });
  expect([await disputes(AGENT), await disputes(STRANGER)]).toEqual(['done', 'NoStanding']);
});

const hall = (...officers: readonly string[]) => ({
  proposal: P,
  round: 1,
  station: 'hall',
  name: 'Town hall',
  officers,
});
test.each([
  ['has counted papers', pollingStream(P), [{ type: 'StationOpened', data: hall(ZARA, STRANGER) }]],
  [
    'has named who counts them',
    pollingStream(P),
    [
      { type: 'StationProposed', data: { ...hall(STRANGER, AGENT), steward: ZARA } },
      { type: 'StationOpened', data: hall(STRANGER, AGENT) },
    ],
  ],
  [
    'has found on a claim',
    claimsStream(P),
    [
      {
        type: 'ClaimJudged',
        data: { proposal: P, round: 1, voter: STRANGER, finding: 'rejected', steward: ZARA, reason: 'sealed' },
      },
    ],
  ],
  [
    'has found on an objection',
    objectionsStream(P),
    [
      objected,
      {
        type: 'ObjectionJudged',
        data: { proposal: P, objection: ID, steward: ZARA, finding: 'rejected', reasons: 'sealed' },
      },
    ],
  ],
] as const)('a person who %s is not drawn to judge the dispute', async (_, stream, events) => {
  const { does, history } = await village(proposalOn(upToContest), [stream, ...events], [disputesStream(P), dispute]);
  expect(await does('system', 'DrawArbiters', { dispute: ID })).toBe('done');
  expect(history().at(-1)).toMatchObject({ type: 'ArbitersDrawn', data: { candidates: [BELA] } });
});

test('a guardian cannot suspend a clause about a party they act for, but can suspend one that binds everybody', async () => {
  const clauses: readonly Clause[] = [
    { kind: 'untouchable', id: 'outside', materials: ['moss'], parties: 'all-external', exceptions: [] },
    { kind: 'untouchable', id: 'carts', materials: ['moss'], parties: [CARTS], exceptions: [] },
    { kind: 'dwell', id: 'stay', materials: ['moss'], longest: { days: 9 }, exceptions: [FERRY] },
    { kind: 'two-person', id: 'pairs', materials: ['moss'], second: 'keeper' },
  ];
  const protocol = enacted(P, 2);
  const { does } = await village([CHARTER_STREAM, { ...protocol, data: { ...protocol.data, clauses } }]);
  const suspends = async (actor: string) => {
    const all: string[] = [];
    for (const { id } of clauses)
      all.push(await does(actor, 'SuspendClause', { protocol: 'moss-stays', clause: id, ground: 'endangers-people' }));
    return all;
  };
  expect(await suspends(NOOR)).toEqual(['OwnCase', 'done', 'OwnCase', 'done']);
  expect(await suspends(ZARA)).toEqual(['done', 'SuspendedBefore', 'done', 'SuspendedBefore']);
});

test('none of these tasks appear on the page of the party’s representative', () => {
  const votes = tablesAfter(protocolStatusView, recorded(upToCanvass));
  const polling = tablesAfter(pollingView, recorded([...upToCanvass, claimed as Event]));
  const waits = (...parties: readonly string[]) =>
    listClaimsToRuleOn(polling, votes, { person: NOOR, linked: true, member: true, roles: ['steward'], parties }, 9)
      .length;
  expect([waits(), waits(CARTS), waits(FERRY)]).toEqual([1, 1, 0]);
});
