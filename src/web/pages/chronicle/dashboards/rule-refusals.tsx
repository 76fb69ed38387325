// What a protocol or a barrier has refused: requests, and the community's own offers.
import type { VNode } from 'preact';
import { materialCustodyView } from '#custody';
import { describeWeighedAmount } from '#web/kit/amount.tsx';
import {
  clearanceOf,
  countDeniedOffers,
  countRefusedRequests,
  defenceLogView,
  listDeniedOffers,
  listRefusedRequests,
  type DefenceTables,
} from '#defence/defence-log';
import { RECENT_DAYS, recentPeriod } from '#web/pages/defence/defence-log/kept.tsx';
import { maySee, type Day, type Instant, type Period } from '#kernel';
import { nameInSentence } from '#web/kit/clause.ts';
import { List, ListItem } from '#web/kit/list.tsx';
import { Tile } from '#web/kit/tile.tsx';
import type { Visit } from '#web/visit.ts';
import { countKeptUnder } from '#chronicle/dashboards/refusals.queries.ts';
import { Linked, linkEntries } from './chart-parts.tsx';
import { entryLinks } from './links.ts';

const MAX_LISTED = 5;

/** Those of outsiders are the dashboard's "Refused". The rest were among ourselves, as over a ration, and are for members. */
function countRefusals({ viewer }: Visit, defence: DefenceTables, protocol: string, period: Period) {
  const filter = { protocol, period };
  const { count: outside, ...parts } = countKeptUnder(defence, protocol, period);
  const all = countRefusedRequests(defence, viewer, filter) + countDeniedOffers(defence, viewer, filter);
  return { ...parts, outside, inside: maySee(viewer, ['community']) ? all - outside : 0 };
}

/** A rule that was brought back counts from that day. */
function findRecentDays(visit: Visit, since: Day): Period {
  const { from, to } = recentPeriod(visit);
  return { from: from < since ? since : from, to };
}

type Counts = ReturnType<typeof countRefusals>;

interface Refusals {
  readonly protocol: string;
  readonly period: Period;
  readonly all: Counts;
  readonly recent: Counts;
  /** Newest first. `what` is like `40 kg of copper for Harbour Metals`. */
  readonly latest: readonly { readonly at: Instant; readonly href: string; readonly what: string }[];
}

/** Undefined if the reader may not see the figures. */
export async function loadRefusals(visit: Visit, protocol: string, days: Period): Promise<Refusals | undefined> {
  const { viewer, words } = visit;
  if (!clearanceOf(viewer).totals) return undefined;
  const [defence, custody] = await Promise.all([visit.read(defenceLogView), visit.read(materialCustodyView)]);
  const period = { from: days.from, to: days.to };
  const asked = { period, protocol, limit: MAX_LISTED };
  const requests = listRefusedRequests(defence, viewer, asked).rows;
  const offers = listDeniedOffers(defence, viewer, asked).rows;
  const latest = [
    ...requests.map((row) => ({ ...row, href: `/refused-requests/${row.key}` })),
    ...offers.map((row) => ({ ...row, party: row.intendedReceiver, href: `/denied-offers/${row.key}` })),
  ]
    .toSorted((a, b) => b.since - a.since)
    .slice(0, maySee(viewer, ['community']) ? MAX_LISTED : 0)
    .map(({ at, href, amount, unit, material, party }) => {
      const name = nameInSentence(words, custody.material.get(material)?.name ?? material);
      const goods = describeWeighedAmount(visit, { amount, unit }, name);
      return { at, href, what: words.decisions.protocols.load({ goods, party: visit.name(party) }) };
    });
  const count = (span: Period) => countRefusals(visit, defence, protocol, span);
  return { protocol, period, latest, all: count(period), recent: count(findRecentDays(visit, period.from)) };
}

const listLinks = (visit: Visit, { protocol, period, all }: Refusals) =>
  (['siphonAttempts', 'blockedOffers'] as const)
    .filter((kind) => all[kind] > 0)
    .map((kind) => ({
      href: linkEntries({ visit }, entryLinks[kind](period, { protocol, outsiders: 'true' })),
      text: visit.words.dashboards.kept[kind]({ count: all[kind], formatted: visit.say.number(all[kind]) }),
    }));

/** @param showsZero whether there are other figures, beside which no refusal is worth saying too */
export function renderRefusalTiles(visit: Visit, refusals: Refusals, showsZero: boolean): (VNode | false)[] {
  const { kept, since } = visit.words.dashboards;
  const { period, all, recent } = refusals;
  const [only, second] = listLinks(visit, refusals);
  function renderTile(who: 'outside' | 'inside', title: string, to: string | undefined) {
    const lately = since.lately({ count: visit.say.number(recent[who]), days: RECENT_DAYS });
    return (
      <Tile title={title} notes={[period.to >= recentPeriod(visit).from && recent[who] < all[who] && lately]}>
        <Linked to={to}>{visit.say.number(all[who])}</Linked>
        <small> {kept.times({ count: all[who] })}</small>
      </Tile>
    );
  }
  return [
    (showsZero || all.outside > 0) && renderTile('outside', kept.title, second?.href ? '#refusals' : only?.href),
    all.inside > 0 && renderTile('inside', since.refusedInside, '#refusals'),
  ];
}

export function renderLatestRefusals(visit: Visit, refusals: Refusals): VNode | undefined {
  if (refusals.latest.length === 0) return undefined;
  const links = listLinks(visit, refusals);
  return (
    <>
      <List>
        {refusals.latest.map(({ at, href, what }) => (
          <ListItem title={what} href={visit.to(href)} detail={visit.say.dayAndTime(at)} />
        ))}
      </List>
      {links.length > 0 && (
        <p class="foot">
          {links.map(({ href, text }) => (
            <Linked to={href}>{text}</Linked>
          ))}
        </p>
      )}
    </>
  );
}

/** For the rule book: `Refused in 30 days: 13`. Nothing for a zero, or a reader who may not see the defence log. */
export async function renderRecentRefusals(visit: Visit, protocol: string, start: Day): Promise<VNode[]> {
  if (!maySee(visit.viewer, ['community'])) return [];
  const { since } = visit.words.dashboards;
  const counts = countRefusals(visit, await visit.read(defenceLogView), protocol, findRecentDays(visit, start));
  return (['outside', 'inside'] as const)
    .filter((who) => counts[who] > 0)
    .map((who) => (
      <p class="no-print">
        {since.refusedLately({ days: RECENT_DAYS, who })}{' '}
        <a href={`${visit.to(`/protocols/${protocol}`)}#refusals`}>
          <b>{visit.say.number(counts[who])}</b>
        </a>
      </p>
    ));
}
