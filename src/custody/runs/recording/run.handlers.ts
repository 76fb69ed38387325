// Command handlers for runs.
import { loadEligibleConfirmers } from '#community';
import type { Act } from '#kernel';
import { handles, type Load } from '#runtime';
import { correctionFold, correctionStream } from '../../corrections/correction.events.ts';
import { loadTrailContext } from '../../corrections/corrections.handlers.ts';
import { loadHolder } from '../../lots/holder.ts';
import { loadIntake } from '../../lots/intake.ts';
import { loadMovementContext } from '../../movements/in-hand.ts';
import { facilityFold, facilityStream } from '../facilities/facility.ts';
import { runCorrectionDecider, hasChangedHands, lineCorrectionId } from './correcting.ts';
import { productId, runRecordingDecider, type RunContext } from './recording.ts';
import {
  ConfirmRunCorrection,
  CorrectRun,
  DropRunCorrection,
  RecordRun,
  ReviewRun,
  StrikeOutRun,
} from './run.commands.ts';
import { runStream } from './run.ts';

interface RunScope {
  readonly facility: string;
  readonly lots: readonly string[];
  /** The lines whose amount may increase, and so must be checked against the protocols. */
  readonly growing: readonly { readonly material: string }[];
}

function loadRunContext({ facility, lots, growing }: RunScope, load: Load, act: Act): Omit<RunContext, keyof Act> {
  const movement = loadMovementContext(lots, load, act);
  const holders = { custodian: facility, owner: movement.lots.find((lot) => lot.status === 'held')?.owner ?? facility };
  const materials = [...new Set(growing.map(({ material }) => material))];
  return {
    ...movement,
    operator: loadHolder(facility, movement.charter, load),
    facility: load(facilityFold, facilityStream(facility)),
    intakes: new Map(materials.map((material) => [material, loadIntake({ material, ...holders }, load, act)])),
  };
}

export const runBindings = [
  handles(runRecordingDecider, [RecordRun], {
    stream: (_, act) => runStream(act.newId()),
    context({ facility, inputs, outputs }, load, act) {
      const lots = [...inputs.map(({ lot }) => lot), ...outputs.map((_, n) => productId(act, n))];
      return loadRunContext({ facility, lots, growing: outputs }, load, act);
    },
  }),
  handles(runCorrectionDecider, [ReviewRun, CorrectRun, StrikeOutRun, ConfirmRunCorrection, DropRunCorrection], {
    stream: ({ run }) => runStream(run),
    context(command, load, act, run) {
      const { facility = 'none', inputs = [], outputs = [], entries = {} } = run ?? {};
      const proposedBy = run && !('reason' in command) ? (run.waiting ?? run).by : act.actor;
      const lines = [...inputs, ...outputs].map(({ lot }) =>
        loadTrailContext({ lot, entry: entries[lot], proposedBy }, load, act),
      );
      // The append also writes to these corrections' streams, so load them to guard against concurrent changes.
      for (const { trail } of lines.filter(hasChangedHands))
        load(correctionFold, correctionStream(lineCorrectionId(act, trail.entry.lot)));
      const lots = [...new Set(lines.flatMap(({ trail }) => [trail.entry.lot, trail.end]))];
      return {
        ...loadRunContext({ facility, lots, growing: [] }, load, act),
        seconds: loadEligibleConfirmers(proposedBy, load),
        lines,
      };
    },
  }),
];
