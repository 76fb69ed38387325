// The list of tares (empty weights of vehicles and containers). Each load stores its own tare, so editing the list
// changes no load.
import { accept, decider, ignoreUnknown, massOf, refuse, type Act } from '#kernel';
import { requireValidQuantity } from '../movements/movement.ts';
import type { RecordTare, RemoveTare } from './intake.commands.ts';
import type { TareEvent } from './intake.events.ts';
import { intakeRejections as rejections } from './rejections.ts';

export const TARES_STREAM = 'tares';

type Tares = readonly { readonly tare: string; readonly name: string }[];

const tareRemovedEvent = ({ tare }: RemoveTare): TareEvent => ({ type: 'TareRemoved', data: { tare } });

export const tareDecider = decider<TareEvent, Tares>()({
  name: 'tares',
  initial: [],
  evolve(listed, { type, data }) {
    if (type === 'TareRecorded') return [...listed, data];
    return type === 'TareRemoved' ? listed.filter(({ tare }) => tare !== data.tare) : ignoreUnknown(listed, type);
  },
  decide: {
    RecordTare(command: RecordTare, listed: Tares, act: Act) {
      const name = command.name.trim();
      const mass = massOf(requireValidQuantity(command.mass));
      if (!mass) return refuse(rejections.TareNeedsMass());
      const outdated = listed.filter((one) => one.name.toLowerCase() === name.toLowerCase());
      return accept<TareEvent>(
        { type: 'TareRecorded', data: { tare: act.newId(), name, mass } },
        ...outdated.map(tareRemovedEvent),
      );
    },

    RemoveTare: (command: RemoveTare, listed: Tares) =>
      listed.some(({ tare }) => tare === command.tare)
        ? accept(tareRemovedEvent(command))
        : refuse(rejections.NoSuchTare()),
  },
});
