// The protocols and barriers that covered a material at earlier moments.
import { CHARTER_STREAM } from '#community';
import { readStreamHistory } from '#event-log';
import { barriersCovering, mandatesView, protocolsCovering, protocolStatusView } from '#governance';
import type { LogReader, Views } from '#http';
import { canonicalJson, msOf, type Instant } from '#kernel';
import type { ForbiddingRule } from '../lot-state/sold-lot.events.ts';
import type { Covering } from './finding.ts';

/** A lot's material, and what it was made of. */
export interface Covered {
  readonly material: string;
  readonly madeOf: readonly string[];
}

/** Reads the rules once for each state of the charter, since a long chain has far more handovers than that. */
export class PastRules {
  private changes: number[] | undefined;
  private readonly states = new Map<number, ReturnType<PastRules['readState']>>();

  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
  ) {}

  /** @param entry the log position of what happened then. Rules that came later in the same instant do not count. */
  async covering({ material, madeOf }: Covered, time: Instant, entry: number): Promise<Covering> {
    const state = await this.stateAt(Math.min(this.log.positionAt(msOf(time)), entry));
    return {
      // After an outage, a protocol's end is recorded later than it was due.
      protocols: protocolsCovering(state, material, time, madeOf).filter(({ until }) => until === null || time < until),
      barriers: barriersCovering(state, material, time, madeOf),
    };
  }

  /** When a rule that forbade a sale at `reportedAt` first did so after the sale. Later versions may keep its clause. */
  async findStart(rule: ForbiddingRule, soldAt: Instant, reportedAt: Instant): Promise<Instant> {
    if (!('protocol' in rule)) return reportedAt;
    const readVersion = async (position: number) => {
      const row = (await this.stateAt(position)).protocol.scan().find(({ key }) => key === rule.protocol);
      return {
        since: row?.enactedAt,
        clause: canonicalJson(row?.clauses.find(({ id }) => id === rule.clause) ?? null),
      };
    };
    const [sold, reported] = [this.log.positionAt(msOf(soldAt)), this.log.positionAt(msOf(reportedAt))];
    const latest = await readVersion(reported);
    for (const position of this.listChanges().filter((change) => change > sold && change <= reported)) {
      const { since, clause } = await readVersion(position);
      if (since && since > soldAt && clause === latest.clause) return since;
    }
    return reportedAt;
  }

  private listChanges(): readonly number[] {
    return (this.changes ??= Array.from(readStreamHistory(this.log, CHARTER_STREAM), ({ position }) => position));
  }

  private stateAt(position: number) {
    const changedAt = this.listChanges().findLast((change) => change <= position) ?? 0;
    const state = this.states.get(changedAt) ?? this.readState(changedAt);
    this.states.set(changedAt, state);
    return state;
  }

  private async readState(position: number) {
    const at = { asOf: position, waitFor: position };
    const protocols = [...(await this.views.read(protocolStatusView, at)).tables.protocol.scan()];
    const barriers = [...(await this.views.read(mandatesView, at)).tables.barrier.scan({ state: 'raised' })];
    return { protocol: { scan: () => protocols }, barrier: { scan: () => barriers } };
  }
}
