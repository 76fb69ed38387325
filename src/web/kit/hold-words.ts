// Describes who ordered a hold and until when, for pages and for the `LotOnHold` rejection.
import { holdsView } from '#custody';
import type { Measure } from '#governance';
import { readsCommunity, type Instant } from '#kernel';
import type { Visit } from '../visit.ts';

interface HoldDetails {
  /** The id of the person who ordered the hold. Not set if the hold was renewed by a vote. */
  readonly by?: string | null;
  readonly location: string;
  readonly until: Instant;
}

export function describeHold(visit: Visit, { by, location, until }: HoldDetails): string {
  const { orderedBy, voted, withoutDetails } = visit.words.holds;
  if (!readsCommunity(visit.viewer)) return withoutDetails;
  const end = visit.say.end.moment(until);
  return by
    ? orderedBy({ name: visit.capitalisedName(by), place: location, until: end })
    : voted({ place: location, until: end });
}

/** @param details the details of a `LotOnHold` rejection */
export const describeHoldRefusal = (visit: Visit, details: object): string =>
  `${describeHold(visit, details as HoldDetails)} ${visit.words.holds.onlyMoved} ${visit.words.holds.askSteward}`;

/**
 * For a proposal to renew a hold, says which location the hold covers. Proposals are public but the location is not, so
 * non-members get nothing.
 */
export async function describeHoldLocation(visit: Visit, measure: Measure): Promise<readonly string[]> {
  if (measure.kind !== 'repeat-hold' || !readsCommunity(visit.viewer)) return [];
  const hold = (await visit.read(holdsView)).hold.get(measure.hold);
  return hold ? [visit.words.holds.covers({ place: hold.location })] : [];
}
