// The command handler for adding photos to an accepted load.
import { CommandHandler } from '@nestjs/cqrs';
import { evidenceDecider, evidenceStream, loadCharterAndMembership } from '#community';
import { DeciderHandler } from '#http';
import { loadHolder } from '../lot-state/holder.ts';
import { lotStream } from '../lot-state/lot.events.ts';
import { AddArrivalPhotos } from './photos.commands.ts';
import { arrivalPhotosDecider } from './photos.ts';

@CommandHandler(AddArrivalPhotos)
export class AddArrivalPhotosHandler extends DeciderHandler(arrivalPhotosDecider, AddArrivalPhotos, {
  stream: ({ lot }) => lotStream(lot),
  context: (command, load, act, arrivals) => {
    const { charter, membership } = loadCharterAndMembership(load, act);
    const arrival = arrivals.find(({ transfer }) => transfer === command.transfer);
    return {
      membership,
      receiver: arrival && loadHolder(arrival.to, charter, load),
      unfiled: command.evidence.filter((hash) => load(evidenceDecider, evidenceStream(hash)).status === 'absent'),
    };
  },
}) {}
