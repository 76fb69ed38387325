// The receiver of a load can add photos after accepting it, for instance once the phone has a signal again.
import { evidenceRejections, type Membership, type PartyId } from '#community';
import { accept, decider, describeEvents, refuse, type Act, type Event } from '#kernel';
import { actsFor, isInNameOf, type Holder } from '../lot-state/holder.ts';
import { membersAnd, type LotEvent, type LotId, type TransferId } from '../lot-state/lot.events.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import type { AddArrivalPhotos } from './photos.commands.ts';
import { handoverRejections, MAX_PHOTOS } from './rejections.ts';

interface Photos {
  readonly lot: LotId;
  readonly transfer: TransferId;
  readonly from: PartyId;
  readonly owner: PartyId;
  readonly to: PartyId;
  readonly evidence: readonly string[];
}

export type PhotosEvent = Event<'ArrivalPhotosAdded', Photos>;

export const photosEvents = describeEvents<PhotosEvent>({
  ArrivalPhotosAdded: {
    wire: 'custody.arrival-photos-added.v1',
    visibility: ({ from, owner, to }) => membersAnd(from, owner, to),
  },
});

interface AddingContext extends Act {
  readonly membership: Membership;
  readonly receiver: Holder | undefined;
  /** The hashes in the command for which no evidence has been uploaded. */
  readonly unfiled: readonly string[];
}

/** The state is the list of a lot's accepted handovers, each with its photos. */
export const arrivalPhotosDecider = decider<LotEvent | PhotosEvent, readonly Photos[]>()({
  name: 'arrival-photos',
  initial: [],
  evolve(arrivals, event) {
    if (event.type === 'ArrivalPhotosAdded') {
      const { transfer, evidence } = event.data;
      return arrivals.map((one) =>
        one.transfer === transfer ? { ...one, evidence: [...one.evidence, ...evidence] } : one,
      );
    }
    if (event.type !== 'OfferAccepted') return arrivals;
    const { lot, transfer, from, owner, to, arrival } = event.data;
    return [...arrivals, { lot, transfer, from, owner, to, evidence: arrival?.evidence ?? [] }];
  },
  decide: {
    AddArrivalPhotos(command: AddArrivalPhotos, arrivals, context: AddingContext) {
      const { receiver, membership, unfiled } = context;
      const arrival = arrivals.find(({ lot, transfer }) => lot === command.lot && transfer === command.transfer);
      if (!arrival || !receiver || !actsFor(receiver, { act: context, membership }, 'transfers'))
        return refuse(handoverRejections.NotYourArrival());
      if (!isInNameOf(context, receiver)) return refuse(custodyRejections.InAnotherName());
      if (unfiled.length > 0) return refuse(evidenceRejections.EvidenceNotFiled({ missing: unfiled }));
      const evidence = command.evidence.filter((hash) => !arrival.evidence.includes(hash));
      if (evidence.length === 0) return refuse(handoverRejections.PhotoAttachedAlready());
      if (arrival.evidence.length + evidence.length > MAX_PHOTOS) return refuse(handoverRejections.TooManyPhotos());
      return accept({ type: 'ArrivalPhotosAdded', data: { ...arrival, evidence } });
    },
  },
});
