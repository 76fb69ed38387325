// What commands on runs are decided with.
import { loadSeconds } from '../../../community/index.ts';
import type { Act } from '../../../kernel/index.ts';
import { handles, type Load } from '../../../runtime/index.ts';
import { loadTrail } from '../../corrections/history.ts';
import { loadHolder } from '../../lots/holder.ts';
import { loadIntake } from '../../lots/intake.ts';
import { loadMovement } from '../../movements/in-hand.ts';
import { facilityFold, facilityStream } from '../facilities/facility.ts';
import { correcting } from './correcting.ts';
import { productId, recording, type RunContext } from './recording.ts';
import { ConfirmRunCorrection, CorrectRun, DropRunCorrection, RecordRun, ReviewRun, StrikeOutRun } from './run.commands.ts';
import { runStream } from './run.ts';

interface Concerned {
  readonly facility: string;
  /** Default: the owner of the first lot. */
  readonly owner?: string | undefined;
  readonly lots: readonly string[];
  /** Lines of which there may be more afterwards. */
  readonly growing: readonly { readonly material: string }[];
}

function loadRun({ facility, owner, lots, growing }: Concerned, load: Load, act: Act): Omit<RunContext, keyof Act> {
  const movement = loadMovement(lots, load, act);
  const holders = { custodian: facility, owner: owner ?? movement.lots.find((lot) => lot.status === 'held')?.owner ?? facility };
  const materials = [...new Set(growing.map(({ material }) => material))];
  return {
    ...movement,
    operator: loadHolder(facility, movement.charter, load),
    facility: load(facilityFold, facilityStream(facility)),
    intakes: new Map(materials.map((material) => [material, loadIntake({ material, ...holders }, load, act)])),
  };
}

export const runHandlings = [
  handles(recording, [RecordRun], {
    stream: (_, act) => runStream(act.newId()),
    context({ facility, inputs, outputs }, load, act) {
      const lots = [...inputs.map(({ lot }) => lot), ...outputs.map((_, n) => productId(act, n))];
      return loadRun({ facility, lots, growing: outputs }, load, act);
    },
  }),
  handles(correcting, [ReviewRun, CorrectRun, StrikeOutRun, ConfirmRunCorrection, DropRunCorrection], {
    stream: ({ run }) => runStream(run),
    context(_, load, act, run) {
      const { facility = 'none', owner, inputs = [], outputs = [], entries = {} } = run ?? {};
      const lines = [...inputs, ...outputs];
      const seconds = run ? loadSeconds((run.waiting ?? run).by, load) : [];
      const trails = lines.flatMap(({ lot }) => loadTrail(lot, entries[lot], load) ?? []);
      const lots = [...new Set(trails.flatMap(({ entry, end }) => [entry.lot, end]))];
      return { ...loadRun({ facility, owner, lots, growing: lines }, load, act), seconds, trails };
    },
  }),
];
