// Two replicas race on one vote. Each has its own clock and commands, so only the rules keep them consistent.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { ServiceModule } from '#service.module.ts';
import { CHARTER_STREAM, FOUNDING_RULES, memberStream, type Rules } from '#community';
import { disputeProcesses } from '#governance/disputes/dispute.process.ts';
import { undoEmergencyProcess } from '#governance/disputes/undo-emergency.ts';
import { enactmentProcesses } from '#governance/enactment/enactment.process.ts';
import { canvassEndProcess } from '#governance/paper-votes/canvass.process.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold, proposalStream, type Proposal } from '#governance/proposal-state/proposal.ts';
import { proposalProcesses } from '#governance/proposals/proposal.process.ts';
import { bindingsOf } from '#http';
import { commandIdOfRequest, msOf, SimulatedClock, SYSTEM_ACTOR, type Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { CommandExecutor, toRecordedEvent, readLogAsOf, type Process, type Views } from '#runtime';
import { owedIn } from '../../engine/runtime/owed.ts';
import { secrets } from '../../engine/runtime/service.ts';
import { NOON } from '../../support/given.ts';
import { inquireIn } from '../../support/inquire.ts';
import { expectLawful, isAnew } from '../../support/laws.ts';
import { append } from '../../support/log-of.ts';
import { MemoryLog } from '../../support/memory-log.ts';
import { RememberedView } from '../../support/memory-tables.ts';
import { admitted, inForce, ORDINARY } from '../village.ts';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;
const PEOPLE = ['ada', 'bo', 'cato', 'dora', 'emil', 'fia'] as const;
const RULES: Rules = {
  ...FOUNDING_RULES,
  reading: { seconds: 0 },
  canvass: { days: 2 },
  contest: { ordinary: { days: 2 } },
  disputes: { arbiters: 1, ruling: { days: 1 } },
  timelock: { ordinary: { days: 2 } },
  veto: { guardians: 2, grounds: ['unlawful'], window: { days: 2 }, override: ORDINARY },
};
/** The processes that move a proposal forward. */
const processes = [
  ...proposalProcesses,
  canvassEndProcess,
  ...enactmentProcesses,
  ...disputeProcesses,
  undoEmergencyProcess,
];
const TEXT = {
  title: 'Moss stays',
  prose: 'Nobody outside gets our moss.',
  measure: { kind: 'adopt-protocol', protocol: 'moss-stays', clauses: [] },
};
const bindings = bindingsOf(ServiceModule);

class Village {
  readonly log: MemoryLog;
  readonly clocks: readonly SimulatedClock[];
  readonly executors: readonly CommandExecutor[];
  private commands = 0;
  id = '';

  constructor() {
    this.clocks = Array.from({ length: 3 }, () => new SimulatedClock(NOON));
    // Broken guards are detected after events are numbered, as on a cluster.
    this.log = new MemoryLog({ clock: this.clocks[2] as SimulatedClock, voids: true });
    const views: Views = {
      read: (view, { asOf = this.log.head().position } = {}) =>
        Promise.resolve({ position: asOf, tables: new RememberedView(view, this.history).at(asOf) }) as never,
    };
    const inquire = inquireIn(this.log, catalogue);
    this.executors = this.clocks
      .slice(0, 2)
      .map((clock) => new CommandExecutor({ log: this.log, catalogue, bindings, views, secrets, inquire, clock }));
  }

  get now(): number {
    return (this.clocks[0] as SimulatedClock).now();
  }

  get history(): Recorded[] {
    return this.log.readAll(0).flatMap((stored) => toRecordedEvent(catalogue, stored) ?? []);
  }

  get state(): Exclude<Proposal, { status: 'absent' }> {
    return readLogAsOf(this.log, catalogue, Infinity).fold(proposalFold, proposalStream(this.id)) as Exclude<
      Proposal,
      { status: 'absent' }
    >;
  }

  /** @returns the command's log position, or the name of its rejection */
  async does(replica: number, actor: string, command: string, body: object = {}): Promise<number | string> {
    const executor = this.executors[replica] as CommandExecutor;
    const commandId = commandIdOfRequest(actor, `${(this.commands += 1)}`);
    try {
      return (
        await executor.execute({
          command: executor.commandNamed(command, this.id === '' ? body : { proposal: this.id, ...body }),
          actor,
          commandId,
        })
      ).position;
    } catch (error) {
      if ('status' in (error as object)) return (error as Error).name;
      throw error;
    }
  }

  /** Moves the log's clock and both replicas' clocks to this time. The second replica's is one second slow. */
  comes(time: number): void {
    for (const [n, clock] of this.clocks.entries())
      clock.advanceTo(Math.max(clock.now(), time - (n === 1 ? 1_000 : 0)));
  }

  /** Lets time pass, and both replicas run what falls due. */
  async lives(ms: number): Promise<void> {
    this.comes(this.now + ms);
    await Promise.all([this.serves(0), this.serves(1)]);
  }

  /** Runs every obligation that is due by this replica's clock, until none is left. */
  async serves(replica: number): Promise<void> {
    for (let done = true; done;) {
      done = false;
      const now = (this.clocks[replica] as SimulatedClock).now();
      for (const one of (await owedIn(this.log, { catalogue, processes })(0)).owed) {
        if (msOf(one.due) > now) continue;
        const { command, body } = (processes.find(({ name }) => name === one.process) as Process).run(one);
        if (typeof (await this.does(replica, SYSTEM_ACTOR, command, body)) === 'number') done = true;
      }
    }
  }

  /** Both replicas stay up until the next thing falls due. Returns false if there is none. */
  async goesOn(): Promise<boolean> {
    const due = [...(await owedIn(this.log, { catalogue, processes })(0)).owed]
      .map((one) => msOf(one.due))
      .filter((one) => one > this.now);
    if (due.length === 0) return false;
    await this.lives(Math.min(...due) - this.now);
    return true;
  }

  /** Every drawn arbiter sends this finding to both replicas at once. */
  async rules(finding: string): Promise<void> {
    for (const { type, data } of this.history) {
      if (type !== 'ArbitersDrawn') continue;
      const { dispute, arbiters } = data as { readonly dispute: string; readonly arbiters: readonly string[] };
      for (const one of arbiters)
        await Promise.all(
          [0, 1].map((replica) =>
            this.does(replica, one, 'GiveOpinion', { dispute, finding, reasons: 'As the books say.' }),
          ),
        );
    }
  }

  /** Opens voting on a proposal of Ada's. */
  async opens(rules: Partial<Rules>): Promise<void> {
    await append(this.log, CHARTER_STREAM, ...inForce, {
      type: 'RulesChanged',
      data: { proposal: 'r', rules: { ...RULES, ...rules }, charterRevision: 2 },
    });
    for (const person of PEOPLE)
      await append(this.log, memberStream(person), admitted(person, ['member', 'steward', 'guardian', 'arbiter']));
    const steps = [
      ['ada', 'DraftProposal', TEXT],
      ['ada', 'SubmitProposal'],
      ['bo', 'AdmitProposal', { textRevision: 1 }],
      ['bo', 'FreezeProposal', { textRevision: 1 }],
    ] as const;
    for (const [who, step, body] of steps) {
      expect([step, await this.does(0, who, step, body)]).toEqual([step, expect.any(Number)]);
      this.id ||= (this.history.at(-1) as Recorded<ProposalEvent>).data.proposal;
    }
    await this.serves(0);
  }
}

interface Act {
  /** How many turns of the event loop to wait first. */
  readonly after: number;
  readonly replica: number;
  readonly who: (typeof PEOPLE)[number];
  readonly choice: string;
}
const acts = fc.array(
  fc.record<Act>({
    after: fc.nat(12),
    replica: fc.nat(1),
    who: fc.constantFrom(...PEOPLE),
    choice: fc.constantFrom('yes', 'yes', 'no'),
  }),
  { minLength: 4, maxLength: 16 },
);

/** Runs people's actions, each after its delay, while both replicas run their due obligations. */
async function mixed(
  village: Village,
  all: readonly Act[],
  does: (act: Act) => Promise<number | string>,
): Promise<(number | string)[]> {
  const turns = async (count: number): Promise<void> => {
    for (let turn = 0; turn < count * 3; turn += 1) await new Promise((done) => setImmediate(done));
  };
  const people = all.map((act) => turns(act.after).then(() => does(act)));
  // The replicas get to their obligations sometimes early, and sometimes late.
  await Promise.all([0, 1].map((replica) => turns(all[replica]?.after ?? 0).then(() => village.serves(replica))));
  return Promise.all(people);
}

test('commands that race the end of a vote, contest or timelock take effect once, and no acknowledged one is lost', async () => {
  const outcomes = new Set<string>();
  await fc.assert(
    fc.property(acts, acts, acts, fc.constantFrom('upheld', 'rejected'), async (ballots, disputes, vetoes, finding) => {
      const village = new Village();
      // Its clocks jump from deadline to deadline, which would otherwise count as outages.
      await village.opens({ outage: {} });
      expect(village.state.status).toBe('voting');
      for (const who of PEOPLE.slice(0, 4))
        expect(await village.does(0, who, 'CastBallot', { choice: 'yes' })).toEqual(expect.any(Number));

      // The vote is over by one replica's clock, but not by the other's.
      village.comes(msOf(village.state.frozen?.closesAt ?? ''));
      const cast = await mixed(village, ballots, ({ replica, who, choice }) =>
        village.does(replica, who, 'CastBallot', { choice }),
      );
      const closed = village.state.pollsClosedAt ?? Infinity;
      for (const answer of cast)
        expect(typeof answer === 'number' ? answer < closed : ['VotingNotOpen', 'SameChoice'].includes(answer)).toBe(
          true,
        );
      // A late swing may have extended the vote.
      while (village.state.contestableUntil === undefined) await village.lives(DAY);

      village.comes(msOf(village.state.contestableUntil));
      const claim = { irregularity: 'miscount', affected: 3, reasons: 'It was dark.' };
      await mixed(village, disputes, ({ replica, who, choice }) =>
        village.does(replica, who, 'OpenDispute', { ...claim, remedy: choice === 'yes' ? 'recount' : 'annul' }),
      );
      await village.rules(finding);
      for (let days = 0; days < 3 && village.state.status === 'contestable'; days += 1) await village.lives(DAY);

      if (village.state.timelock) {
        village.comes(msOf(village.state.timelock.until));
        await mixed(village, vetoes, ({ replica, who }) =>
          village.does(replica, who, 'VetoProposal', { ground: 'unlawful', reasons: 'It is not allowed.' }),
        );
      }
      for (let days = 0; days < 20; days += 2) await village.lives(2 * DAY);
      outcomes.add(village.state.status);
      expectLawful(village.history);
      await village.log.shutdown();
    }),
    { numRuns: 60 },
  );
  expect([...outcomes]).toEqual(expect.arrayContaining(['annulled', 'enacted', 'veto-upheld']));
});

test('however long both replicas are down, they make up each outage once between them, and each period ends', async () => {
  const found = new Set<string>();
  await fc.assert(
    fc.property(
      fc.integer({ min: 13, max: 80 }),
      fc.constantFrom('yes', 'no'),
      fc.boolean(),
      async (hours, choice, isDisputed) => {
        const village = new Village();
        await village.opens({ voting: { days: 1 } });
        for (const who of PEOPLE) await village.does(0, who, 'CastBallot', { choice });
        expect(
          await village.does(1, 'gast', 'CastProvisionalBallot', {
            choice: 'no',
            grounds: 'I have lived here for years.',
          }),
        ).toEqual(expect.any(Number));
        let disputes = isDisputed ? 1 : 0;
        const interrupted = new Set(['voting']);
        do {
          // Nobody rules on it.
          if (village.state.certificate && disputes-- > 0)
            expect(
              await village.does(0, 'bo', 'OpenDispute', {
                irregularity: 'miscount',
                affected: 1,
                remedy: 'recount',
                reasons: 'It was dark.',
              }),
            ).toEqual(expect.any(Number));
          const { status } = village.state;
          if (!interrupted.has(status)) await village.lives(hours * HOUR);
          interrupted.add(status);
        } while (await village.goesOn());
        for (const event of village.history) if (isAnew(event)) found.add(event.type);
        expect(village.state.status).toBe(choice === 'yes' ? 'enacted' : 'failed');
        expectLawful(village.history);
        await village.log.shutdown();
      },
    ),
    { numRuns: 4, examples: [[60, 'yes', true]] },
  );
  expect([...found].toSorted()).toEqual([
    'CanvassExtended',
    'ProposalContestable',
    'ProposalTimelocked',
    'RulingExtended',
  ]);
});
