// Loads the transfers that protocols refused recently: outsiders' requests and the community's own offers.
import { materialCustodyView } from '#custody';
import { defenceLogView, type DefenceTables } from '#defence/defence-log';
import { after, maySee, type Instant } from '#kernel';
import { nameInSentence } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';

export const RECENT_DAYS = 30;
/**
 * The maximum number of refused requests to read, and likewise of refused offers. This keeps pages fast during
 * a flood of refusals.
 */
const MAX_ROWS_PER_KIND = 100;

export interface Refusal {
  readonly at: Instant;
  readonly href: string;
  readonly protocols: readonly string[];
  /**
   * For example: `40 kg of copper for Harbour Metals`. Lazy, so that names are looked up only for the refusals shown.
   */
  readonly inWords: () => string;
}

export interface RecentRefusals {
  /** The refusals, newest first. */
  readonly rows: readonly Refusal[];
  /** True if the limit was reached, so there may be more recent refusals than these. */
  readonly isCut: boolean;
}

/** The latest refused requests and offers, however old, newest first. */
function latestRefusals({ attempt, deniedOffer }: DefenceTables) {
  const newest = { order: 'newest', limit: MAX_ROWS_PER_KIND } as const;
  const requests = attempt.list(newest).rows.map((row) => ({ ...row, href: `/refused-requests/${row.key}` }));
  const offers = deniedOffer
    .list(newest)
    .rows.map((row) => ({ ...row, party: row.intendedReceiver, href: `/lots/${row.lot}` }));
  return {
    rows: [...requests, ...offers].toSorted((a, b) => b.since - a.since),
    /** The oldest row of each list that reached the limit. */
    cuts: [requests[MAX_ROWS_PER_KIND - 1], offers[MAX_ROWS_PER_KIND - 1]].filter((row) => row !== undefined),
  };
}

/** Loads the refusals of the last `RECENT_DAYS` days. Returns undefined if the reader may not see the defence log. */
export async function loadRecentRefusals(visit: Visit): Promise<RecentRefusals | undefined> {
  if (!maySee(visit.viewer, ['community'])) return undefined;
  const [defence, custody] = await Promise.all([visit.read(defenceLogView), visit.read(materialCustodyView)]);
  const { rows, cuts } = latestRefusals(defence);
  const since = after(visit.now, { days: -RECENT_DAYS });
  const isRecent = ({ at }: { readonly at: Instant }): boolean => at > since;
  return {
    rows: rows.filter(isRecent).map(({ at, href, clauses, amount, unit, material, party }) => ({
      at,
      href,
      protocols: clauses.map(({ protocol }) => protocol),
      inWords: () =>
        visit.words.decisions.protocols.load({
          amount: visit.formatQuantity({ amount, unit }),
          material: nameInSentence(visit.words, custody.material.get(material)?.name ?? material),
          party: visit.name(party),
        }),
    })),
    isCut: cuts.some(isRecent),
  };
}
