// Which incident a theft belongs to. The theft itself is booked in custody, and the link changes no amount.
import { isMember } from '#community';
import type { AnyLotEvent } from '#custody';
import { accept, add, decider, describeEvents, ignoreUnknown, isNegative, refuse } from '#kernel';
import type { Decision, Event, Fold, Quantity } from '#kernel';
import { mayClose, type ClosingContext } from './follow-up.decider.ts';
import type { LinkTheft, UnlinkTheft } from './incident.commands.ts';
import type { Incident } from './incident.ts';
import { incidentRejections as rejections } from './rejections.ts';

/** One stream for each lot, so that a theft cannot count in two incidents. */
export const theftLinkStream = (lot: string): string => `theft-links-${lot}`;

interface TheftLink {
  readonly incident: string;
  /** Id of the stolen lot. */
  readonly lot: string;
  /** The log position of the theft's booking. A lot that came back can be stolen again. */
  readonly theft: number;
  readonly by: string;
}

export type TheftLinkEvent = Event<'TheftLinked', TheftLink> | Event<'TheftUnlinked', TheftLink>;

export const theftLinkEvents = describeEvents<TheftLinkEvent>({
  TheftLinked: { wire: 'incidents.theft-linked.v1', visibility: 'community' },
  TheftUnlinked: { wire: 'incidents.theft-unlinked.v1', visibility: 'community' },
});

type BookedThefts = readonly { readonly position: number; readonly change: Quantity }[];

/** A lot's thefts with their corrections, oldest first. */
export const bookedTheftsFold: Fold<AnyLotEvent, BookedThefts> = {
  name: 'booked-thefts',
  initial: [],
  evolve(thefts, event) {
    if (event.type !== 'QuantityBooked' || event.data.cause !== 'taken') return thefts;
    const { change, corrects } = event.data;
    if (corrects === undefined) return isNegative(change) ? [...thefts, { position: event.position, change }] : thefts;
    return thefts.map((one) => (one.position === corrects ? { ...one, change: add(one.change, change) } : one));
  },
};

interface Context extends ClosingContext {
  readonly incident: Incident;
  readonly thefts: BookedThefts;
}

/** Runs `decide` if the actor could close the incident, whether or not it is still open. */
function ifMayClose(context: Context, decide: () => Decision<TheftLinkEvent>): Decision<TheftLinkEvent> {
  const { membership, incident, parts } = context;
  if (!isMember(membership) || incident.status === 'absent') return refuse(rejections.NoSuchIncident());
  return mayClose([incident, ...parts], 'closed', context) ? decide() : refuse(rejections.MayNotLinkThefts());
}

export const theftLinkDecider = decider<TheftLinkEvent, readonly TheftLink[]>()({
  name: 'theft-links',
  initial: [],
  evolve(links, { type, data }) {
    if (type === 'TheftLinked') return [...links, data];
    if (type === 'TheftUnlinked') return links.filter(({ theft }) => theft !== data.theft);
    return ignoreUnknown(links, type);
  },
  decide: {
    /** Links the lot's latest theft that has no incident yet. */
    LinkTheft: ({ incident, lot }: LinkTheft, links: readonly TheftLink[], context: Context) =>
      ifMayClose(context, () => {
        const standing = context.thefts.filter(({ change }) => isNegative(change));
        if (standing.length === 0) return refuse(rejections.NothingStolen());
        const latest = standing.findLast(({ position }) => !links.some(({ theft }) => theft === position));
        if (!latest) return refuse(rejections.TheftLinkedAlready());
        return accept({ type: 'TheftLinked', data: { incident, lot, theft: latest.position, by: context.actor } });
      }),

    UnlinkTheft: ({ incident }: UnlinkTheft, links: readonly TheftLink[], context: Context) =>
      ifMayClose(context, () => {
        const own = links.filter((link) => link.incident === incident).map((link) => ({ ...link, by: context.actor }));
        if (own.length === 0) return refuse(rejections.TheftNotLinked());
        return accept(...own.map((data): TheftLinkEvent => ({ type: 'TheftUnlinked', data })));
      }),
  },
});
