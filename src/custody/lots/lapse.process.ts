// The process that lapses an offer when its deadline passes.
import { commandToRun, process } from '#runtime';
import type { LapseOffer } from './lot.commands.ts';
import type { LotEvent } from '../lot-state/lot.events.ts';

export const offerExpiryProcess = process<LotEvent, Pick<LapseOffer, 'lot'>>()({
  name: 'lapsing-offers',
  version: 1,
  opens: {
    CustodyOffered: ({ data: { lot, transfer, expiresAt } }) =>
      expiresAt === undefined ? undefined : { key: transfer, due: expiresAt, data: { lot } },
  },
  discharges: {
    OfferAccepted: ({ data }) => data.transfer,
    OfferDeclined: ({ data }) => data.transfer,
    OfferWithdrawn: ({ data }) => data.transfer,
    OfferLapsed: ({ data }) => data.transfer,
  },
  run: ({ key, data }) => commandToRun<LapseOffer>('LapseOffer', { lot: data.lot, transfer: key }),
});
