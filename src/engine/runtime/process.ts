// Process managers. Events open obligations (commands that the service must run by a due time), and later events
// discharge them.
import type { Event, Instant, NamedCommand, Recorded } from '#kernel';

export { commandToRun, type NamedCommand } from '#kernel';

export type NewObligation<D = unknown> = {
  /** Unique among the process's open obligations. */
  readonly key: string;
  /** If omitted, the obligation is due immediately. */
  readonly due?: Instant;
  /** Plain JSON that `run` needs in addition to the key. Required if the process names its type. */
  readonly data?: D;
} & (unknown extends D ? unknown : { readonly data: D });

export interface Obligation<D = unknown> {
  readonly key: string;
  /** Position of the event that opened the obligation. */
  readonly openedAt: number;
  readonly due: Instant;
  readonly data: D;
}

export interface Process {
  /** Unique in the service; part of the ids of the commands it runs. */
  readonly name: string;
  /** Increase this whenever the same log would give other obligations, so that the to-do list is rebuilt. */
  readonly version: number;
  readonly opens: Readonly<Record<string, (event: never) => NewObligation | readonly NewObligation[] | undefined>>;
  /** The keys of the obligations that an event completes. Keys that are not open are ignored. */
  readonly discharges: Readonly<Record<string, (event: never) => string | readonly string[]>>;
  readonly run: (owed: Obligation) => NamedCommand;
  /** The name of a rejection which means that the obligation waits for people. It is retried, but is not overdue. */
  readonly waitsAfter?: string;
}

type OnEvents<E extends Event, R> = {
  readonly [Type in E['type']]?: (event: Recorded<Extract<E, { type: Type }>>) => R;
};

/**
 * Defines a process: `process<ProposalEvent>()({ name, version, opens, discharges, run })`. `D` is the type of its
 * obligations' data.
 */
export function process<E extends Event, D = unknown>() {
  return (definition: {
    readonly name: string;
    readonly version: number;
    readonly opens: OnEvents<E, NewObligation<D> | readonly NewObligation<D>[] | undefined>;
    readonly discharges: OnEvents<E, string | readonly string[]>;
    readonly run: (owed: Obligation<D>) => NamedCommand;
    readonly waitsAfter?: string;
  }): Process => definition as Process;
}

export interface ObligationChanges {
  /** The keys of completed obligations. Keys that are not open are ignored. */
  readonly discharged: readonly string[];
  /** New obligations. Each replaces any open obligation with the same key. */
  readonly opened: readonly NewObligation[];
}

const NOTHING: readonly never[] = [];

/** The obligations that one event discharges and opens. Apply the discharges first. */
export function obligationChangesOf(of: Process, event: Recorded): ObligationChanges {
  const discharges = of.discharges[event.type]?.(event as never);
  const opens = of.opens[event.type]?.(event as never);
  return {
    discharged: discharges === undefined ? NOTHING : typeof discharges === 'string' ? [discharges] : discharges,
    opened: opens === undefined ? NOTHING : 'key' in opens ? [opens] : opens,
  };
}
