// Describes attempts to get our material as lines of a list: refusals, members' reports, thefts and breaches.
import { heapsView, listThefts, listBreaches } from '#custody';
import { quantityOf, type Instant, type Viewer } from '#kernel';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import type { Visit } from '#web/visit.ts';
import { loadBreachSources } from '#web/pages/custody/breaches/sources.ts';
import { describeBreach } from '#web/pages/custody/breaches/wording.ts';
import { listReportedAttempts, maySeeAllParties, siphoningView } from '#defence/siphoning';
import type { SummaryNames } from '../siphoning/summary-names.ts';
import {
  listDecidingRules,
  defenceLogView,
  listRefusedRequests,
  listDeniedOffers,
  type DeniedOfferRow,
  type RefusedRequest,
} from '#defence/defence-log';

export interface Line {
  readonly title: string;
  readonly href: string;
  readonly detail: string;
  readonly at: Instant;
}

const MAX_OF_A_KIND = 2;
const MAX_BREACHES = 200;

/** The titles of the protocols and barriers that refused a request or an offer, as they were then. */
function nameDecidingRules({ say }: Visit, names: SummaryNames, row: RefusedRequest | DeniedOfferRow): string {
  return say.list(listDecidingRules(row).map((rule) => names.quotedRule(rule, row.since)));
}

/** The party to filter by if a non-member represents just one. The rows that they may not see would leave gaps. */
export const findOnlyOwnParty = (viewer: Viewer): string | undefined =>
  maySeeAllParties(viewer) || viewer.parties.length > 1 ? undefined : viewer.parties[0];

/** Adds the ruling to what is said of a refused request, if its party won a dispute about it. */
const withRuling = ({ words }: Visit, { upheldIn }: Pick<RefusedRequest, 'upheldIn'>, detail: string): string =>
  upheldIn === null ? detail : `${detail} · ${words.defence.upheld.mark}`;

export function describeRefusedRequest(visit: Visit, names: SummaryNames, row: RefusedRequest): Line {
  const { attempts } = visit.words.defence;
  const { key, party, act, material, at } = row;
  const goods = names.what(quantityOf(row), material);
  return {
    title: attempts.asked({ party: visit.name(party), goods, isTaken: act === 'acceptance' }),
    href: `/refused-requests/${key}`,
    detail: withRuling(
      visit,
      row,
      attempts.refusedBy({ when: visit.formatDayAndTime(at), rules: nameDecidingRules(visit, names, row) }),
    ),
    at,
  };
}

export function describeBlockedOffer(visit: Visit, names: SummaryNames, row: DeniedOfferRow): Line {
  const { blocked } = visit.words.defence;
  return {
    title: blocked.offered({
      name: visit.capitalisedName(row.actor),
      goods: names.what(quantityOf(row), row.material),
      receiver: visit.name(row.intendedReceiver),
    }),
    href: `/denied-offers/${row.key}`,
    detail: blocked.by({ when: visit.formatDayAndTime(row.at), rules: nameDecidingRules(visit, names, row) }),
    at: row.at,
  };
}

/** With the reports that wait. Their blocked offers no longer count as refusals. */
export async function loadLatestBreaches(visit: Visit) {
  const sources = await loadBreachSources(visit);
  const { rows } = listBreaches(sources, { limit: MAX_BREACHES });
  const standing = rows.filter(({ state }) => state === 'waiting' || state === 'booked');
  return { sources, rows: standing.filter(({ lines }) => lines.some(({ broke }) => broke.length > 0)) };
}

/** The newest few of each kind, so that a flood of requests does not hide a theft. */
export async function listLatestAttempts(visit: Visit, names: SummaryNames): Promise<Line[]> {
  const { viewer, words } = visit;
  const { attempts } = words.defence;
  const newest = { limit: MAX_OF_A_KIND };
  const requests = listRefusedRequests(await visit.read(defenceLogView), viewer, {
    ...newest,
    party: findOnlyOwnParty(viewer),
  });
  const offers = maySeeAllParties(viewer)
    ? listDeniedOffers(await visit.read(defenceLogView), viewer, newest).rows
    : [];
  const breaches = await loadLatestBreaches(visit);
  const reports = listReportedAttempts(await visit.read(siphoningView), viewer, visit, newest);
  const thefts = listThefts(await visit.read(heapsView), viewer, newest);
  const credit = (by: string, at: Instant) => ({
    detail: attempts.reportedBy({ when: visit.formatDayAndTime(at), name: visit.name(by) }),
    at,
  });
  return [
    ...requests.rows.map((row) => ({
      ...describeRefusedRequest(visit, names, row),
      detail: withRuling(visit, row, attempts.refusedAt({ when: visit.formatDayAndTime(row.at) })),
    })),
    ...offers.map((row) => describeBlockedOffer(visit, names, row)),
    ...breaches.rows.slice(0, MAX_OF_A_KIND).map((breach) => ({
      title: describeBreach(breaches.sources, breach),
      href: `/breaches/${breach.key}`,
      detail: `${words.custody.breaches.labels[breach.outcome]} · ${visit.formatDayAndTime(breach.occurredAt)}`,
      at: breach.occurredAt,
    })),
    ...reports.rows.map(({ party, statement, reporter, occurredAt }) => ({
      title:
        (party === null ? '' : `${visit.name(party)}: `) +
        (statement === null ? words.response.erased : words.people.said({ text: shortenToExcerpt(statement, 60) })),
      href: '/reported-attempts',
      ...credit(reporter, occurredAt),
    })),
    ...thefts.rows.map(({ lot, taken, material, by, at }) => ({
      title: attempts.taken({ goods: names.what(taken, material) }),
      href: `/lots/${lot}`,
      ...credit(by, at),
    })),
  ].toSorted((a, b) => b.at.localeCompare(a.at));
}
