// Loads what a protocol refused recently: requests, and the community's own offers.
import type { VNode } from 'preact';
import { materialCustodyView } from '#custody';
import { defenceLogView, listDeniedOffers, listRefusedRequests } from '#defence/defence-log';
import { RECENT_DAYS, recentPeriod, renderKeptLately, renderKeptSoFar } from '#defence/defence-log/pages/kept.tsx';
import { maySee, type Instant } from '#kernel';
import { describeWeighedAmount } from '#web/kit/amount.tsx';
import { nameInSentence } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';

interface Refusal {
  readonly at: Instant;
  readonly href: string;
  /** For example: `40 kg of copper for Harbour Metals`. */
  readonly what: string;
}

export interface RecentRefusals {
  readonly days: number;
  /** The latest few, newest first. */
  readonly rows: readonly Refusal[];
  /** The sentences that count them all. Undefined if there are none. */
  readonly summary: VNode | undefined;
}

/** Returns undefined if the reader may not see the defence log. */
export async function loadRecentRefusals(
  visit: Visit,
  protocol: string,
  limit: number,
): Promise<RecentRefusals | undefined> {
  const { viewer, words } = visit;
  if (!maySee(viewer, ['community'])) return undefined;
  const defence = await visit.read(defenceLogView);
  const custody = await visit.read(materialCustodyView);
  const asked = { period: recentPeriod(visit), protocol, limit };
  const requests = listRefusedRequests(defence, viewer, asked).rows.map((row) => ({
    ...row,
    href: `/refused-requests/${row.key}`,
  }));
  const offers = listDeniedOffers(defence, viewer, asked).rows.map((row) => ({
    ...row,
    party: row.intendedReceiver,
    href: `/lots/${row.lot}`,
  }));
  const rows = [...requests, ...offers]
    .toSorted((a, b) => b.since - a.since)
    .slice(0, limit)
    .map(({ at, href, amount, unit, material, party }) => ({
      at,
      href,
      what: words.decisions.protocols.load({
        goods: describeWeighedAmount(
          visit,
          { amount, unit },
          nameInSentence(words, custody.material.get(material)?.name ?? material),
        ),
        party: visit.name(party),
      }),
    }));
  const summary = rows.length > 0 ? renderKeptLately(visit, defence, protocol) : undefined;
  return { days: RECENT_DAYS, rows, summary };
}

export const renderRefusalsSoFar = async (visit: Visit, protocol: string): Promise<VNode | undefined> =>
  renderKeptSoFar(visit, await visit.read(defenceLogView), { protocol });
