// The command handler for explaining a difference found on arrival.
import { handles } from '#runtime';
import { loadHolder } from '../lots/holder.ts';
import { lotStream } from '../lots/lot.events.ts';
import { loadStanding } from '../lots/transfer.context.ts';
import { ExplainDifference } from './difference.commands.ts';
import { explaining } from './difference.ts';

export const differenceBinding = handles(explaining, [ExplainDifference], {
  stream: ({ lot }) => lotStream(lot),
  context: ({ transfer }, load, act, open) => {
    const { charter, membership } = loadStanding(load, act);
    const difference = open.find((one) => one.transfer === transfer);
    return { membership, giver: difference && loadHolder(difference.from, charter, load) };
  },
});
