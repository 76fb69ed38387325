// What each protocol has refused lately: requests from outside, and the community's own offers.
import { materialCustody, type DecidingClause } from '#custody';
import { defenceLog, type DefenceTables } from '#defence/defence-log';
import { after, maySee, type Instant, type Unit } from '#kernel';
import type { Visit } from '#web/visit.ts';

export const RECENT_DAYS = 30;
/** Rows read of each kind, so that a siege does not slow down Today. */
const MOST = 100;

export interface Refusal {
  readonly at: Instant;
  readonly href: string;
  readonly protocols: readonly string[];
  /** `40 kg of copper for Harbour Metals`. Names are only looked up for refusals that are shown. */
  readonly inWords: () => string;
}

export interface RecentRefusals {
  /** Newest first. */
  readonly rows: readonly Refusal[];
  /** Whether there may have been more than were read. */
  readonly isCut: boolean;
}

/** The latest refusals, however old, newest first. They are the same for every member. */
export function latestRefusals({ attempt, deniedOffer }: DefenceTables) {
  const newest = { order: 'newest', limit: MOST } as const;
  const requests = attempt.list(newest).rows.map((row) => ({ ...row, href: `/refused-requests/${row.key}` }));
  const offers = deniedOffer
    .list(newest)
    .rows.map((row) => ({ ...row, party: row.intendedReceiver, href: `/lots/${row.lot}` }));
  return {
    rows: [...requests, ...offers].toSorted((a, b) => b.since - a.since),
    /** The last row of each kind that may have more. */
    cuts: [requests[MOST - 1], offers[MOST - 1]].filter((row) => row !== undefined),
  };
}

export type LatestRefusals = ReturnType<typeof latestRefusals>;

/** undefined for a reader who may not see the defence log. */
export async function recentRefusals(visit: Visit, latest = latestRefusals): Promise<RecentRefusals | undefined> {
  if (!maySee(visit.viewer, ['community'])) return undefined;
  const [defence, custody] = await Promise.all([visit.read(defenceLog), visit.read(materialCustody)]);
  const { rows, cuts } = latest(defence);
  const since = after(visit.now, { days: -RECENT_DAYS });
  const isRecent = ({ at }: { readonly at: Instant }): boolean => at > since;
  return {
    rows: rows.filter(isRecent).map(({ at, href, clauses, amount, unit, material, party }) => ({
      at,
      href,
      protocols: (clauses as readonly DecidingClause[]).map(({ protocol }) => protocol),
      inWords: () =>
        visit.words.decisions.protocols.load(
          visit.amount({ amount, unit: unit as Unit }),
          custody.material.get(material)?.name ?? material,
          visit.name(party),
        ),
    })),
    isCut: cuts.some(isRecent),
  };
}
