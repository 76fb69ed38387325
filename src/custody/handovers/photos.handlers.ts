// The command handler for adding photos to an accepted load.
import { CommandHandler } from '@nestjs/cqrs';
import { evidence, evidenceStream } from '#community';
import { DeciderHandler } from '#http';
import { loadHolder } from '../lots/holder.ts';
import { lotStream } from '../lots/lot.events.ts';
import { loadStanding } from '../lots/transfer.context.ts';
import { AddArrivalPhotos } from './photos.commands.ts';
import { addingPhotos } from './photos.ts';

@CommandHandler(AddArrivalPhotos)
export class AddArrivalPhotosHandler extends DeciderHandler(addingPhotos, AddArrivalPhotos, {
  stream: ({ lot }) => lotStream(lot),
  context: (command, load, act, arrivals) => {
    const { charter, membership } = loadStanding(load, act);
    const arrival = arrivals.find(({ transfer }) => transfer === command.transfer);
    return {
      membership,
      receiver: arrival && loadHolder(arrival.to, charter, load),
      unfiled: command.evidence.filter((hash) => load(evidence, evidenceStream(hash)).status === 'absent'),
    };
  },
}) {}
