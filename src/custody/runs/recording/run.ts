// A run: lots go into a facility, and products and losses come out. These events state the balance; the lots' own events move the material.
import type { PartyId } from '#community';
import { describeEvents, type Event, type Fold, type Instant, type Recorded } from '#kernel';
import type { CorrectionEvent } from '../../corrections/correction.events.ts';
import type { AccountEvent } from '../../limits/account.events.ts';
import { membersAnd, type LotId } from '../../lots/lot.events.ts';
import type { AnyLotEvent } from '../../lots/lot.ts';
import type { Batch, Line, Recipe } from '../balance.ts';

export const runStream = (run: string): string => `run-${run}`;

/** `unusual`: outside the tolerance, and waiting for a review. */
export const RUN_STATES = ['balanced', 'unusual', 'reviewed', 'struck-out'] as const;
export type RunState = (typeof RUN_STATES)[number];

export interface LotLine extends Line {
  readonly lot: LotId;
  /** What an input was made of when it went in. */
  readonly madeOf?: readonly string[];
}

export interface OfRun {
  readonly run: string;
  readonly facility: PartyId;
  /** Of all inputs, and so of the products. */
  readonly owner: PartyId;
}

export interface Figures extends Batch<LotLine> {
  readonly state: RunState;
}

export interface RunCorrection extends Figures {
  readonly correction: string;
  readonly reason: string;
  /** Who entered it. */
  readonly by: string;
}

export type RunEvent =
  | Event<'RunRecorded', OfRun & Figures & { readonly recipe?: Recipe; readonly occurredAt?: Instant }>
  | Event<'RunReviewed', OfRun & { readonly note: string }>
  | Event<'RunCorrectionProposed', OfRun & RunCorrection>
  | Event<'RunCorrectionDropped', OfRun & { readonly correction: string }>
  | Event<'RunCorrected', OfRun & RunCorrection>;

/** Everything that is appended to a run's stream. */
export type OnRunStream = RunEvent | AnyLotEvent | CorrectionEvent | AccountEvent;

export const audienceOfRun = ({ facility, owner }: Omit<OfRun, 'run'>) => membersAnd(facility, owner);

export const runEvents = describeEvents<RunEvent>({
  RunRecorded: { wire: 'custody.run-recorded.v1', visibility: audienceOfRun },
  RunReviewed: { wire: 'custody.run-reviewed.v1', visibility: audienceOfRun },
  RunCorrectionProposed: { wire: 'custody.run-correction-proposed.v1', visibility: audienceOfRun },
  RunCorrectionDropped: { wire: 'custody.run-correction-dropped.v1', visibility: audienceOfRun },
  RunCorrected: { wire: 'custody.run-corrected.v1', visibility: audienceOfRun },
});

export interface Run extends OfRun, Figures {
  readonly recipe?: Recipe;
  /** Who entered the present figures. */
  readonly by: string;
  /** The figures as first recorded or last confirmed. Small corrections add up against these. */
  readonly agreed: Figures;
  readonly waiting?: RunCorrection | undefined;
  /** The position at which each lot was first booked in the run. */
  readonly entries: Readonly<Record<LotId, number>>;
}

export const figuresOf = ({ inputs, outputs, losses, state }: Figures): Figures => ({ inputs, outputs, losses, state });

function evolve(run: Run | null, { type, data, actor, position }: Recorded<OnRunStream>): Run | null {
  if (type === 'RunRecorded') return { ...data, by: actor, agreed: data, entries: {} };
  if (!run) return run;
  switch (type) {
    case 'LotRegistered':
      return { ...run, entries: { ...run.entries, [data.lot]: position } };
    case 'QuantityBooked':
      return data.corrects === undefined ? { ...run, entries: { ...run.entries, [data.lot]: position } } : run;
    case 'RunReviewed':
      return { ...run, state: 'reviewed' };
    case 'RunCorrectionProposed':
      return { ...run, waiting: data };
    case 'RunCorrectionDropped':
      return { ...run, waiting: undefined };
    case 'RunCorrected':
      return { ...run, ...figuresOf(data), by: data.by, agreed: run.waiting ?? run.agreed, waiting: undefined };
    default:
      return run;
  }
}

export const runFold: Fold<OnRunStream, Run | null> = { name: 'run', initial: null, evolve };
