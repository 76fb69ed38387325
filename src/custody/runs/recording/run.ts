// In a run, a facility turns input lots into products and losses. These events record the mass balance, while the lots'
// own events move the material.
import type { PartyId } from '#community';
import { describeEvents, type Event, type Fold, type Instant, type Recorded } from '#kernel';
import type { CorrectionEvent } from '../../corrections/correction.events.ts';
import type { Operation } from '../../heaps/operations.ts';
import type { AccountEvent } from '../../limits/account.events.ts';
import { membersAnd, type LotId } from '../../lot-state/lot.events.ts';
import type { AnyLotEvent } from '../../lot-state/lot.ts';
import { isWithinTolerance, type Batch, type WeighedLine, type Recipe } from '../balance.ts';

export const runStream = (run: string): string => `run-${run}`;

/** An `unusual` run is outside its tolerance and is waiting for a review. */
export const RUN_STATES = ['balanced', 'unusual', 'reviewed', 'struck-out'] as const;
type RunState = (typeof RUN_STATES)[number];

export interface LotLine extends WeighedLine {
  readonly lot: LotId;
  /** For an input, the materials that it was made from at the time of the run. */
  readonly madeOf?: readonly string[];
  /** Set on an output that is rejects: the recovery or disposal code with which it was written off. */
  readonly operation?: Operation;
}

export const withoutRejects = (outputs: readonly LotLine[]): LotLine[] => outputs.filter(({ operation }) => !operation);

/** A recipe says nothing about rejects, so they are held against it like a loss. */
export function judgeBalance({ inputs, outputs, losses }: Batch<LotLine>, recipe: Recipe | undefined): RunState {
  const rejects = outputs.flatMap(({ material: name, mass, operation }) => (operation ? { name, mass } : []));
  const batch = { inputs, outputs: withoutRejects(outputs), losses: [...losses, ...rejects] };
  return isWithinTolerance(batch, recipe) ? 'balanced' : 'unusual';
}

export interface RunFields {
  readonly run: string;
  readonly facility: PartyId;
  /** The owner of all the inputs, who also owns the products. */
  readonly owner: PartyId;
}

export interface Figures extends Batch<LotLine> {
  readonly state: RunState;
}

export interface RunCorrection extends Figures {
  readonly correction: string;
  readonly reason: string;
  /** The person who entered the correction. */
  readonly by: string;
}

export type RunEvent =
  | Event<'RunRecorded', RunFields & Figures & { readonly recipe?: Recipe; readonly occurredAt?: Instant }>
  | Event<'RunReviewed', RunFields & { readonly note: string }>
  | Event<'RunCorrectionProposed', RunFields & RunCorrection>
  | Event<'RunCorrectionDropped', RunFields & { readonly correction: string }>
  | Event<'RunCorrected', RunFields & RunCorrection>;

/** Every event that can be appended to a run's stream. */
export type RunStreamEvent = RunEvent | AnyLotEvent | CorrectionEvent | AccountEvent;

export const whoMaySeeRun = ({ facility, owner }: Omit<RunFields, 'run'>) => membersAnd(facility, owner);

export const runEvents = describeEvents<RunEvent>({
  RunRecorded: { wire: 'custody.run-recorded.v1', visibility: whoMaySeeRun },
  RunReviewed: { wire: 'custody.run-reviewed.v1', visibility: whoMaySeeRun, internal: ['note'] },
  RunCorrectionProposed: { wire: 'custody.run-correction-proposed.v1', visibility: whoMaySeeRun, internal: ['reason'] },
  RunCorrectionDropped: { wire: 'custody.run-correction-dropped.v1', visibility: whoMaySeeRun },
  RunCorrected: { wire: 'custody.run-corrected.v1', visibility: whoMaySeeRun, internal: ['reason'] },
});

export interface Run extends RunFields, Figures {
  readonly recipe?: Recipe;
  /** The person who entered the current figures. */
  readonly by: string;
  /**
   * The figures as first recorded or last confirmed. A correction's size is measured against these, so that many small
   * corrections cannot add up to a large one unnoticed.
   */
  readonly agreed: Figures;
  readonly waiting?: RunCorrection | undefined;
  /** The log position of each lot's original entry in this run. */
  readonly entries: Readonly<Record<LotId, number>>;
}

export const pickRunFigures = ({ inputs, outputs, losses, state }: Figures): Figures => ({
  inputs,
  outputs,
  losses,
  state,
});

function evolve(run: Run | null, { type, data, actor, position }: Recorded<RunStreamEvent>): Run | null {
  if (type === 'RunRecorded') return { ...data, by: actor, agreed: data, entries: {} };
  if (!run) return run;
  switch (type) {
    case 'LotRegistered':
      return { ...run, entries: { ...run.entries, [data.lot]: position } };
    case 'QuantityBooked':
      return (data.corrects ?? data.settles) === undefined && data.cause !== 'disposed'
        ? { ...run, entries: { ...run.entries, [data.lot]: position } }
        : run;
    case 'RunReviewed':
      return { ...run, state: 'reviewed' };
    case 'RunCorrectionProposed':
      return { ...run, waiting: data };
    case 'RunCorrectionDropped':
      return { ...run, waiting: undefined };
    case 'RunCorrected':
      return { ...run, ...pickRunFigures(data), by: data.by, agreed: run.waiting ?? run.agreed, waiting: undefined };
    default:
      return run;
  }
}

export const runFold: Fold<RunStreamEvent, Run | null> = { name: 'run', initial: null, evolve };
