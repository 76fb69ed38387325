import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, loadViewer } from '#community';
import { DeciderHandler } from '#http';
import { handles, type StreamsOf } from '#runtime';
import { AcknowledgeCorrection, ConfirmCorrection, CorrectEntry, DropCorrection } from './correction.commands.ts';
import { correctionStream } from './correction.events.ts';
import { correctionAcknowledgementDecider, correctionDecider, requireWaitingCorrection } from './correction.ts';
import { loadCorrectionContext } from './corrections.context.ts';
import { loadTrail } from './history.ts';
import { loadMarkedLines } from './marked-lines.ts';
import { ReviseYields, yieldRevisionDecider } from './shares.ts';

const correctionStreams: StreamsOf<typeof correctionDecider> = {
  stream: (command, act) => correctionStream('correction' in command ? command.correction : act.newId()),
  async context(command, load, act, state) {
    const context = loadCorrectionContext(
      'correction' in command ? requireWaitingCorrection(state) : command,
      load,
      act,
    );
    return { ...context, marked: await loadMarkedLines([context.trail], load, act) };
  },
};

@CommandHandler(CorrectEntry)
export class CorrectEntryHandler extends DeciderHandler(correctionDecider, CorrectEntry, correctionStreams) {}

@CommandHandler(ConfirmCorrection)
export class ConfirmCorrectionHandler extends DeciderHandler(correctionDecider, ConfirmCorrection, correctionStreams) {}

@CommandHandler(DropCorrection)
export class DropCorrectionHandler extends DeciderHandler(correctionDecider, DropCorrection, correctionStreams) {}

@CommandHandler(AcknowledgeCorrection)
export class AcknowledgeCorrectionHandler extends DeciderHandler(
  correctionAcknowledgementDecider,
  AcknowledgeCorrection,
  {
    stream: ({ correction }) => correctionStream(correction),
    context: (_, load, { actor, now }) => ({ parties: [actor, ...loadViewer(actor, load, now).parties] }),
  },
) {}

export const serviceCommands = [
  handles(yieldRevisionDecider, [ReviseYields], {
    stream: ({ booking }) => `revision-${booking}`,
    context: ({ lot, entry }, load) => ({ charter: load(charter, CHARTER_STREAM), trail: loadTrail(lot, entry, load) }),
  }),
];
