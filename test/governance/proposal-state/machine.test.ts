// The proposal's state machine: any sequence of commands uses only the states and transitions in its table.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { charter, FOUNDING_RULES, membership, type EmergencyRule, type Rules } from '#community';
import { votingDecider } from '#governance/counting/certifying.ts';
import { makingUpDecider } from '#governance/outages/making-up.ts';
import { acceptAmendmentDecider } from '#governance/deliberation/accept-amendment.ts';
import { inadmissibilityDecider, sponsoredAdmissionDecider } from '#governance/deliberation/admissibility.ts';
import { attachmentDecider } from '#governance/deliberation/attachment.ts';
import { takeoverDecider } from '#governance/deliberation/takeover.ts';
import { takingBackDecider } from '#governance/deliberation/taking-back.ts';
import { annulmentDecider } from '#governance/disputes/annulment.ts';
import type { Dispute } from '#governance/disputes/dispute.ts';
import { preEnactmentDecider } from '#governance/enactment/contest.ts';
import { enactmentConclusionDecider } from '#governance/enactment/enact-measure.ts';
import { canvassDecider } from '#governance/paper-votes/canvass.ts';
import type { Objections } from '#governance/paper-votes/objections.ts';
import { polling } from '#governance/paper-votes/paper-votes.ts';
import { PROPOSAL_MACHINE, nextStatesFor, PROPOSAL_STATES } from '#governance/proposal-state/machine.ts';
import { proposalEvents, type ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold, type Proposal } from '#governance/proposal-state/proposal.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { inactivityDecider } from '#governance/proposals/inactivity.ts';
import { revisionDecider } from '#governance/proposals/revising.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { emergencyVoteDecider } from '#governance/sessions/emergency-vote.ts';
import type { Session } from '#governance/sessions/session.events.ts';
import { concludeShowOfHandsDecider, showOfHandsDecider } from '#governance/show-of-hands/show-of-hands.ts';
import { after, derivedId, msOf, SYSTEM_ACTOR, type Act, type Decision, type Recorded } from '#kernel';
import { at, COMMAND, folded, NOON, recorded } from '../../support/given.ts';
import { RememberedView } from '../../support/memory-tables.ts';
import {
  admitted,
  drafted,
  enacted,
  frozen,
  ILMARI,
  inDeliberation,
  inForce,
  NOOR,
  P,
  text,
  ZARA,
} from '../village.ts';

const HELD: Partial<Rules> = {
  canvass: { days: 2 },
  objections: { days: 2 },
  timelock: { ordinary: { days: 2 } },
  veto: { guardians: 1, grounds: ['unlawful'], window: { days: 2 }, override: FOUNDING_RULES.decision.ordinary },
};
/** A text that a guardian may put to an emergency vote. */
const URGENT = {
  ...text,
  attachments: ['map'],
  measure: { kind: 'mandate-rally', purpose: 'Soup', place: 'The gate', until: after(NOON, { days: 3_000 }) },
} as const;
const FOR_COUNCIL = { ...text, decidedBy: 'council', measure: { kind: 'resolution' } } as const;
const COUNCIL = { decides: ['resolutions'], reading: {}, voting: { days: 2 } } as const;
const EMERGENCY: EmergencyRule = {
  conveners: ['guardian'],
  notice: {},
  voting: { days: 1 },
  decision: FOUNDING_RULES.decision.charter,
  presence: { n: 1, d: 9 },
  effect: { days: 14 },
  every: {},
};
const SESSION: Session = {
  session: 's',
  kind: 'emergency',
  by: 'goro',
  title: 'The gate',
  place: 'Main hall',
  beginsAt: NOON,
  endsAt: after(NOON, { days: 3_000 }),
  agenda: Array.from({ length: 60 }, (_, n) => ({ proposal: P, textRevision: n })),
  open: true,
};
/** A roll that stays open for objections, with one person struck off. */
const OBJECTED: Objections = {
  laid: { time: msOf(NOON), until: NOON, decideBy: NOON, holds: after(NOON, { days: 30_000 }) },
  made: [{ objection: 'o', by: ZARA, person: NOOR, says: 'not-entitled', findings: {}, settled: 'upheld' }],
};
/** Charters with different delays between certificate and enactment, from none to all of them. */
const CHARTERS = [
  {},
  { contest: { ordinary: { days: 2 } }, disputes: { arbiters: 1, ruling: { days: 2 } } },
  { contest: { ordinary: { days: 2 } }, disputes: { arbiters: 1, ruling: { days: 2 } }, ...HELD },
  HELD,
  { ...HELD, privacy: { usual: 'sealed', persons: 'sealed', allowed: [], trustees: 2, release: { days: 2 } } } as const,
].map((rules) =>
  folded(charter, ...inForce, {
    type: 'RulesChanged',
    data: {
      proposal: 'r',
      rules: { ...FOUNDING_RULES, sponsors: 1, emergency: EMERGENCY, showOfHands: true, council: COUNCIL, ...rules },
      charterRevision: 1,
    },
  }),
);
/** The trustees of the sealed votes under the last charter. */
const TRUSTEES = ['one', 'other', 'third'];
const trusteesFor = (chance: number): readonly string[] =>
  chance % CHARTERS.length === CHARTERS.length - 1 ? TRUSTEES : [];
const OUTAGE = { hours: 12 };
const MOVED = folded(charter, ...inForce, enacted('another', 1_000));

type Decides = (command: object, state: Proposal, context: object) => Decision<ProposalEvent>;
/** Taking a vote back is decided in the stream of the copy. This keeps what it does to the proposal itself. */
const takeBack: Decides = (_, vote, context) => {
  const found = { ...context, vote, origin: { isCopy: false, files: {} } };
  const decision = takingBackDecider.decide.TakeBackVote({ proposal: P }, proposalFold.initial, found as never);
  return decision.accepted
    ? { ...decision, events: decision.events.filter(({ data }) => data.proposal === P) }
    : decision;
};
/** The service has been down ever since the proposal was drafted. */
const makeUp: Decides = (_, vote, context) => {
  const gaps = [{ from: NOON, to: (context as Act).now }];
  return makingUpDecider.decide.MakeUpForOutage({ proposal: P }, vote, { ...context, outage: OUTAGE, gaps } as never);
};
const DECIDERS = [
  { decide: { TakeBackVote: takeBack, MakeUpForOutage: makeUp } },
  emergencyVoteDecider,
  proposalDecider,
  revisionDecider,
  attachmentDecider,
  inadmissibilityDecider,
  sponsoredAdmissionDecider,
  acceptAmendmentDecider,
  votingDecider,
  canvassDecider,
  preEnactmentDecider,
  annulmentDecider,
  enactmentConclusionDecider,
  inactivityDecider,
  takeoverDecider,
  showOfHandsDecider,
  concludeShowOfHandsDecider,
];
const COMMANDS = DECIDERS.flatMap(
  ({ decide }) => Object.entries(decide) as unknown as readonly (readonly [string, Decides])[],
).filter(([name]) => name !== 'DraftProposal');

/** A dispute about the current round. */
const dispute = (status: Dispute['status'], state: Proposal): Dispute => ({
  dispute: 'd',
  round: state.status === 'absent' ? 0 : state.round,
  countedFrom: NOON,
  by: [],
  claims: [],
  irregularity: 'miscount',
  remedy: 'annul',
  until: NOON,
  named: [],
  unheard: [],
  answers: {},
  corrected: {},
  answerBy: NOON,
  steppedAside: [],
  panel: 1,
  opinions: [],
  status,
  opened: { position: 1 },
});

interface Step {
  /** The command to try first. The following ones are tried until one is accepted. */
  readonly first: number;
  readonly actor: string;
  readonly days: number;
  readonly chance: number;
}

const step: fc.Arbitrary<Step> = fc.record({
  first: fc.nat(COMMANDS.length - 1),
  actor: fc.constantFrom(ZARA, ILMARI, NOOR, SYSTEM_ACTOR),
  days: fc.constantFrom(0, 1, 3, 4),
  chance: fc.nat(1_000),
});

const MEMBERS = new Map(
  [ZARA, ILMARI, NOOR, SYSTEM_ACTOR].map((person) => [
    person,
    folded(membership, admitted(person, ['member', 'steward', 'guardian'])),
  ]),
);

/** The rest of a command's context, varied by `chance`. */
function foundBy(chance: number, state: Proposal, actor: string, now: string) {
  const yes = chance % 4;
  const no = chance % 3;
  const tally = { yes: yes * 2, no, abstain: 0, stampedLater: [] };
  const textRevision = state.status === 'absent' ? 1 : state.textRevision;
  const other = { ...text, prose: `Told for the ${chance}th time.` };
  return {
    membership: MEMBERS.get(actor),
    proposer: chance % 4 === 0 ? membership.initial : MEMBERS.get(ILMARI),
    isSponsored: false,
    filing: { size: 1, mediaType: 'text/plain' },
    charter: chance % 11 === 0 ? MOVED : CHARTERS[chance % CHARTERS.length],
    unregistered: [],
    uncatalogued: [],
    concerned: { persons: {}, parties: {} },
    roll: { size: chance % 29 === 0 ? 0 : 9, root: 'root', eligible: 9 },
    tally:
      state.status === 'voting-closed' && state.frozen?.sealing
        ? undefined
        : state.status === 'unsealing' && no === 0
          ? { unopened: 3, stampedLater: [] }
          : tally,
    swing: chance % 2 === 0 ? { before: { ...tally, yes: 0 }, now: tally } : undefined,
    sessions: {
      present: [chance % 7 === 5 ? { ...SESSION, kind: 'ordinary', beginsAt: after(now, { days: 4 }) } : SESSION],
    },
    isCounted: chance % 2 === 0,
    objections: OBJECTED,
    representatives: [],
    councillors: [ZARA, ILMARI, NOOR],
    sponsors: { textRevision, persons: [NOOR], reached: 1 },
    disputes: chance % 5 === 0 ? [dispute('upheld', state)] : [],
    amendment: { status: 'open', amendment: 'a', proposal: P, author: NOOR, against: textRevision, text: other },
    sealers: {
      brought: Object.fromEntries(
        TRUSTEES.map((key) => [
          key,
          { status: 'brought', proposal: P, round: state.status === 'absent' ? 1 : state.round + 1, trustee: key, key },
        ]),
      ),
    },
    sealedFor: () => undefined,
    canvass: [undefined, 'open', 'complete'][chance % 3],
    polling: polling.initial,
    differences: [],
    undecided: no,
    found: [
      { enacted: { charterRevision: 2 } },
      { refused: { touched: 'rules', movedTo: 2 } },
      { failed: { cause: 'NotAMember' } },
      { superseded: { touched: 'rules', movedTo: 2 } },
      { failed: { cause: 'NotEnactedInTime' } },
    ][chance % 5],
  };
}

/** The events that a command records in this state, or undefined if it is refused. */
function eventsOf(
  decide: Decides,
  state: Proposal,
  { actor, chance }: Step,
  now: string,
  position: number,
): Recorded<ProposalEvent>[] | undefined {
  const found = foundBy(chance, state, actor, now);
  const writtenAgainst = found.charter === MOVED ? 1_000 : 1;
  const read = { textRevision: state.status === 'absent' ? 0 : state.textRevision, writtenAgainst };
  const body = {
    proposal: P,
    session: 's',
    dispute: 'd',
    ground: 'unlawful',
    reasons: 'So.',
    reason: 'So.',
    hash: 'quote',
    attachment: 'map',
    trusteeKeys: trusteesFor(chance),
    ...read,
    ...text,
    prose: `Told anew, ${chance}.`,
  };
  const act = { actor, now, commandId: COMMAND, newId: (label?: string) => derivedId(COMMAND, label) };
  const first = decide(body, state, { ...found, ...act });
  // A command that is not due yet is sometimes tried again a year later.
  const later =
    !first.accepted && first.rejection.name === 'NotYetDue' && chance % 2 === 0 ? after(now, { days: 365 }) : undefined;
  const decision = later ? decide(body, state, { ...found, ...act, now: later }) : first;
  if (decision.accepted)
    return recorded(decision.events.map((event, index) => at(event, { position: position + index })));
  return decision.rejection.name === 'WrongPhase' ? undefined : [];
}

/** A random history of a proposal. Each step runs the first command, starting at `first`, that is accepted. */
function historyOf(steps: readonly Step[]): Recorded<ProposalEvent>[] {
  const events = recorded([drafted()]);
  let state = folded(proposalFold, drafted());
  let now = NOON;
  for (const one of steps) {
    now = after(now, { days: one.days });
    for (const [name, decide] of [...COMMANDS.slice(one.first), ...COMMANDS.slice(0, one.first)]) {
      // Withdrawals are rare, so that most histories get far.
      const added =
        ['WithdrawProposal', 'TakeBackVote', 'EndUnpursued'].includes(name) && one.chance % 8 > 0
          ? []
          : (eventsOf(decide, state, one, now, events.length + 1) ?? []);
      if (added.length === 0) continue;
      events.push(...added);
      state = added.reduce(proposalFold.evolve, state);
      break;
    }
  }
  return events;
}

const histories = fc.array(step, { minLength: 1, maxLength: 50 }).map(historyOf);

/** The parts of a state that affect which commands are accepted next. */
const placeOf = (state: Proposal): string =>
  JSON.stringify(
    state.status === 'absent'
      ? []
      : [
          state.status,
          state.text.measure.kind,
          state.text.prose === text.prose,
          state.writtenAgainst,
          state.rollRound !== undefined,
          state.roll?.size,
          state.extended,
          state.frozen?.privacy,
          state.frozen?.meeting,
          state.frozen?.room,
          state.frozen?.council,
          Object.keys(state.frozen?.aftermath ?? {}),
        ],
  );

/** Explores every reachable state, and collects the transitions that commands make. */
function movesMade(): Set<string> {
  const made = new Set<string>();
  const seen = new Set<string>();
  const freeze = frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
  const open: { readonly state: Proposal; readonly now: string }[] = [
    [drafted()],
    [drafted(ILMARI, 1, URGENT)],
    [drafted(ILMARI, 1, FOR_COUNCIL)],
    [...inDeliberation, { ...freeze, data: { ...freeze.data, room: 's' } }],
  ].map((events) => ({ state: folded(proposalFold, ...events), now: NOON }));
  for (let from = open.pop(); from; from = open.pop()) {
    for (const [, decide] of COMMANDS) {
      for (let turn = 0; turn < 24; turn += 1) {
        const chance = turn >> 1;
        const days = (turn & 1) * 8;
        const now = after(from.now, { days });
        const added = eventsOf(
          decide,
          from.state,
          { first: 0, actor: [ILMARI, ZARA, SYSTEM_ACTOR][chance % 3] as string, days, chance },
          now,
          50,
        );
        if (!added) break;
        let { state } = from;
        for (const event of added) {
          made.add(`${state.status} ${event.type}`);
          state = proposalFold.evolve(state, event);
        }
        const place = placeOf(state);
        if (!seen.has(place)) open.push({ state, now });
        seen.add(place);
      }
    }
  }
  return made;
}

describe('the proposal’s state machine', () => {
  // Most commands are refused in most states, and their stack traces are not needed.
  const { stackTraceLimit } = Error;
  beforeAll(() => void (Error.stackTraceLimit = 0));
  afterAll(() => void (Error.stackTraceLimit = stackTraceLimit));

  test('has a transition for every event, because the fold skips any other', () => {
    const known = new Set(Object.values(PROPOSAL_MACHINE).flatMap((moves) => Object.keys(moves)));
    expect({ addToMachine: Object.keys(proposalEvents).filter((type) => !known.has(type)) }).toEqual({
      addToMachine: [],
    });
  });

  test('has exactly the transitions that some command makes', () => {
    const has = Object.entries(PROPOSAL_MACHINE).flatMap(([from, moves]) =>
      Object.keys(moves).map((type) => `${from} ${type}`),
    );
    // Logs from before 2.0 have council votes that were disowned after their count.
    expect([...movesMade(), 'absent ProposalDrafted', 'contestable ProposalReturned'].toSorted()).toEqual(
      has.toSorted(),
    );
    expect(new Set(Object.values(PROPOSAL_MACHINE).flatMap((moves) => Object.values(moves).flat()))).toEqual(
      new Set(PROPOSAL_STATES),
    );
  });

  test('allows every transition that any sequence of commands produces', async () => {
    await fc.assert(
      fc.property(histories, (events) => {
        let state: Proposal = proposalFold.initial;
        for (const event of events) {
          const before = state.status;
          state = proposalFold.evolve(state, event);
          expect(nextStatesFor(before, event.type)).toContain(state.status);
        }
      }),
      { numRuns: 150 },
    );
  });

  test('gives the same state on the board as a replay of the log, at every position', async () => {
    await fc.assert(
      fc.property(histories, (events) => {
        const board = new RememberedView(protocolStatusView, events);
        let replayed: Proposal = proposalFold.initial;
        for (const event of events) {
          replayed = proposalFold.evolve(replayed, event);
          expect(board.at(event.position).proposal.get(P)).toMatchObject(shownOf(replayed));
        }
      }),
      { numRuns: 100 },
    );
  });
});

/** The fields that a proposal's board row and its folded state have in common. */
const shownOf = (state: Proposal) => {
  if (state.status === 'absent') return {};
  const {
    status,
    text: { title, prose },
    textRevision,
    round,
    frozen,
    certificate,
  } = state;
  return {
    state: status,
    title,
    prose,
    textRevision,
    round,
    // The board shows when hands were counted, which in these histories is always noon.
    closesAt: frozen?.meeting && state.pollsClosedAt ? NOON : (frozen?.closesAt ?? null),
    outcome: certificate?.outcome ?? null,
  };
};
