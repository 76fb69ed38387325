// A proposal's timeline: who moved it to each phase, when and why. Read from its stream, which is short because it
// holds only phase changes.
import type { LogReader } from '#event-log';
import { instantOf, type Instant, defined } from '#kernel';
import { proposalEvents, type ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalStream } from '../proposal-state/proposal.ts';
import { type MissedPeriod } from '../proposal-state/certificate.ts';

export interface PhaseChange {
  readonly type: ProposalEvent['type'];
  readonly at: Instant;
  readonly by: string;
  /** The event's own `reason`, if it has one. */
  readonly reason: string | undefined;
  /** Set on the freeze of a vote that was taken at the council's table. */
  readonly atTable?: true;
  /** The outages that an extension or the close of the vote names. */
  readonly missed?: readonly MissedPeriod[];
}

const TYPES = new Map(
  Object.entries(proposalEvents).flatMap(([type, { wire, upcasters = {} }]) =>
    [wire, ...Object.keys(upcasters)].map((name) => [name, type as PhaseChange['type']] as const),
  ),
);

/** Lists a proposal's phase changes up to a position, oldest first. */
export const readProposalTimeline = (
  log: Pick<LogReader, 'readStream'>,
  proposal: string,
  upTo: number,
): PhaseChange[] =>
  log.readStream(proposalStream(proposal), { upTo, touchedAfter: 0 }).flatMap((event) => {
    const type = event.void ? undefined : TYPES.get(event.type);
    const {
      reason,
      atTable,
      missed,
      proposal: about,
    } = event.data as Partial<PhaseChange> & { readonly proposal: string };
    if (!type || about !== proposal) return [];
    return [{ type, at: instantOf(event.time), by: event.metadata.actor, reason, ...defined({ atTable, missed }) }];
  });
