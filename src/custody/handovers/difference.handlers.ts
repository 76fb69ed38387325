// The command handler for explaining a difference found on arrival.
import { CommandHandler } from '@nestjs/cqrs';
import { loadCharterAndMembership } from '#community';
import { DeciderHandler } from '#http';
import { loadShortfallEnd } from '../limits/freeing.ts';
import { loadHolder } from '../lot-state/holder.ts';
import { lotStream } from '../lot-state/lot.events.ts';
import { ExplainDifference } from './difference.commands.ts';
import { differenceDecider } from './difference.ts';

@CommandHandler(ExplainDifference)
export class ExplainDifferenceHandler extends DeciderHandler(differenceDecider, ExplainDifference, {
  stream: ({ lot }) => lotStream(lot),
  context: ({ transfer }, load, act, open) => {
    const { charter, membership } = loadCharterAndMembership(load, act);
    const difference = open.find((one) => one.transfer === transfer);
    return {
      membership,
      giver: difference && loadHolder(difference.from, charter, load),
      shortfallEnd: difference ? loadShortfallEnd(difference.to, transfer, load) : [],
    };
  },
}) {}
