// Command handlers for corrections.
import { charter, CHARTER_STREAM, loadEligibleConfirmers, viewerOf } from '#community';
import type { Act } from '#kernel';
import { handles, type CommandBinding, type Load } from '#runtime';
import { accountFold, accountStream } from '../limits/account.events.ts';
import { loadHolder } from '../lots/holder.ts';
import { loadIntake } from '../lots/intake.ts';
import { lotStream } from '../lots/lot.events.ts';
import { lotFold } from '../lots/lot.ts';
import { custodyRejections } from '../rejections.ts';
import { affectedTakings } from './correction-effects.ts';
import { AcknowledgeCorrection, ConfirmCorrection, CorrectEntry, DropCorrection } from './correction.commands.ts';
import { correctionStream } from './correction.events.ts';
import {
  correctionAcknowledgementDecider,
  correctionDecider,
  requireWaitingCorrection,
  type CorrectionContext,
  type TrailContext,
} from './correction.ts';
import { loadTrail, entryPartyOf } from './history.ts';
import { correctionRejections } from './rejections.ts';
import { ReviseYields, yieldRevisionDecider } from './shares.ts';

type EntryToCorrect = { readonly lot: string; readonly entry?: number | undefined; readonly proposedBy?: string };

export function loadTrailContext(target: EntryToCorrect, load: Load, act: Act): TrailContext {
  const { proposedBy = act.actor } = target;
  const trail = loadTrail(target.lot, target.entry, load);
  const lot = load(lotFold, lotStream(trail?.end ?? target.lot));
  if (lot.status === 'absent') throw custodyRejections.NoSuchLot();
  if (!trail) throw correctionRejections.NoEntryToCorrect();
  // The correction changes these accounts. Loading them makes the append fail if one changes concurrently.
  for (const { party } of affectedTakings(trail)) load(accountFold, accountStream(party));
  return { ...act, ...loadIntake(lot, load, { ...act, actor: proposedBy }), trail, lot };
}

function loadCorrectionContext(target: EntryToCorrect, load: Load, act: Act): CorrectionContext {
  const context = loadTrailContext(target, load, act);
  const heldBy = loadHolder(entryPartyOf(context.trail), context.charter, load);
  return { ...context, heldBy, seconds: loadEligibleConfirmers(target.proposedBy ?? act.actor, load) };
}

export const correctionBindings: readonly CommandBinding[] = [
  handles(correctionDecider, [CorrectEntry, ConfirmCorrection, DropCorrection], {
    stream: (command, act) => correctionStream('correction' in command ? command.correction : act.newId()),
    context: (command, load, act, state) =>
      loadCorrectionContext('correction' in command ? requireWaitingCorrection(state) : command, load, act),
  }),
  handles(correctionAcknowledgementDecider, [AcknowledgeCorrection], {
    stream: ({ correction }) => correctionStream(correction),
    context: (_, load, { actor, now }) => ({ parties: [actor, ...viewerOf(actor, load, now).parties] }),
  }),
  handles(yieldRevisionDecider, [ReviseYields], {
    stream: ({ booking }) => `revision-${booking}`,
    context: ({ lot, entry }, load) => ({ charter: load(charter, CHARTER_STREAM), trail: loadTrail(lot, entry, load) }),
  }),
];
