// Says who ordered a hold and until when: on pages, and in the refusal that a lot on hold meets.
import { holdsView } from '#custody/holds';
import type { Measure } from '#governance';
import type { Instant } from '#kernel';
import type { Visit } from '#web/visit.ts';

interface Ordered {
  /** Absent if a vote repeated it. */
  readonly by?: string | null;
  readonly location: string;
  readonly until: Instant;
}

export function holdInWords(visit: Visit, { by, location, until }: Ordered): string {
  const { orderedBy, voted } = visit.words.holds;
  const end = visit.say.end.moment(until);
  return by ? orderedBy(visit.nameFirst(by), location, end) : voted(location, end);
}

/** @param details of the rejection `LotOnHold` */
export const holdRefusal = (visit: Visit, details: object): string =>
  `${holdInWords(visit, details as Ordered)} ${visit.words.holds.onlyMoved} ${visit.words.holds.askSteward}`;

/** Proposals are public, so only members are told where the lots of a repeated hold are. */
export async function placeOfHold(visit: Visit, measure: Measure): Promise<readonly string[]> {
  if (measure.kind !== 'repeat-hold' || !visit.viewer.member) return [];
  const hold = (await visit.read(holdsView)).hold.get(measure.hold);
  return hold ? [visit.words.holds.covers(hold.location)] : [];
}
