import { CommandHandler } from '@nestjs/cqrs';
import { loadEligibleConfirmers } from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import type { Load, StreamsOf } from '#runtime';
import { correctionFold, correctionStream } from '../../corrections/correction.events.ts';
import { loadMarkedLines } from '../../corrections/marked-lines.ts';
import { loadTrailContext } from '../../corrections/corrections.context.ts';
import { loadHolder } from '../../lot-state/holder.ts';
import { loadIntakeContext } from '../../lots/intake.ts';
import { loadMovementContext } from '../../movements/in-hand.ts';
import { facilityFold, facilityStream } from '../../lot-state/facility.ts';
import { hasChangedHands, lineCorrectionId, runCorrectionDecider } from './correcting.ts';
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
  readonly occurredAt?: string | undefined;
}

function loadRunContext(
  { facility, lots, growing, occurredAt }: RunScope,
  load: Load,
  act: Act,
): Omit<RunContext, keyof Act> {
  const movement = loadMovementContext(lots, load, act, occurredAt);
  const holders = { custodian: facility, owner: movement.lots.find((lot) => lot.status === 'held')?.owner ?? facility };
  const materials = [...new Set(growing.map(({ material }) => material))];
  return {
    ...movement,
    operator: loadHolder(facility, movement.charter, load),
    facility: load(facilityFold, facilityStream(facility)),
    intakes: new Map(materials.map((material) => [material, loadIntakeContext({ material, ...holders }, load, act)])),
  };
}

@CommandHandler(RecordRun)
export class RecordRunHandler extends DeciderHandler(runRecordingDecider, RecordRun, {
  stream: (_, act) => runStream(act.newId()),
  context({ facility, inputs, outputs, occurredAt }, load, act) {
    const lots = [...inputs.map(({ lot }) => lot), ...outputs.map((_, n) => productId(act, n))];
    return loadRunContext({ facility, lots, growing: outputs, occurredAt }, load, act);
  },
}) {}

const runCorrectionStreams: StreamsOf<typeof runCorrectionDecider> = {
  stream: ({ run }) => runStream(run),
  async context(command, load, act, run) {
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
      marked: await loadMarkedLines(
        lines.map(({ trail }) => trail),
        load,
        act,
      ),
    };
  },
};

@CommandHandler(ReviewRun)
export class ReviewRunHandler extends DeciderHandler(runCorrectionDecider, ReviewRun, runCorrectionStreams) {}

@CommandHandler(CorrectRun)
export class CorrectRunHandler extends DeciderHandler(runCorrectionDecider, CorrectRun, runCorrectionStreams) {}

@CommandHandler(StrikeOutRun)
export class StrikeOutRunHandler extends DeciderHandler(runCorrectionDecider, StrikeOutRun, runCorrectionStreams) {}

@CommandHandler(ConfirmRunCorrection)
export class ConfirmRunCorrectionHandler extends DeciderHandler(
  runCorrectionDecider,
  ConfirmRunCorrection,
  runCorrectionStreams,
) {}

@CommandHandler(DropRunCorrection)
export class DropRunCorrectionHandler extends DeciderHandler(
  runCorrectionDecider,
  DropRunCorrection,
  runCorrectionStreams,
) {}
