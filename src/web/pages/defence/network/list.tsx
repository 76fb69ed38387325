// The map as a list: for screen readers, and for towns with more places than fit on the map.
import type { NetworkPlace } from '#defence/network';
import { LedgerPager } from '#web/pages/custody/ledger/links.tsx';
import { materialInSentence } from '#web/pages/custody/lots/naming.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { barrierCoverage, isPlaceSelected, toggleSelectionUrl, type NetworkPageData } from './page-data.ts';

const MAX_NAMED = 3;
const MAX_UNFOLDED = 6;

function PlaceListItem({ seen, place }: { readonly seen: NetworkPageData; readonly place: NetworkPlace }) {
  const { visit, custody, all } = seen;
  const { say, words } = visit;
  const { list, map } = words.network;
  const { key, name, gate, stored, routes } = place;
  const formatShortList = (names: readonly string[]): string =>
    say.list(
      names.length > MAX_NAMED + 1
        ? [...names.slice(0, MAX_NAMED), list.more({ count: say.number(names.length - MAX_NAMED) })]
        : names,
    );
  const materials = stored.map(({ material }) => materialInSentence(visit, custody, material));
  const others = routes.map(({ other, loads }) => `${all.get(other)?.name} (${say.number(loads)})`);
  const chosen = isPlaceSelected(seen, key);
  const cover = barrierCoverage(place);
  return (
    <li id={`place-${key}`}>
      <div>
        <a href={visit.to(`/places/${key}`)}>{name}</a>
        {gate && <small>{list.gate}</small>}
        {cover && <small class="covered">{list.covered[cover]}</small>}
      </div>
      <ButtonLink
        variant={chosen ? 'primary' : 'secondary'}
        href={`${toggleSelectionUrl(seen, key)}#place-${key}`}
        aria-label={chosen ? map.leaveOut({ place: name }) : map.choose({ place: name })}
      >
        {chosen ? list.leaveOut : list.choose}
      </ButtonLink>
      <p>
        <span>{stored.length > 0 ? list.stores({ materials: formatShortList(materials) }) : list.empty}</span>
        {routes.length > 0 && <span>{list.routes({ places: formatShortList(others) })}</span>}
      </p>
    </li>
  );
}

export function PlaceList({ seen }: { readonly seen: NetworkPageData }) {
  const { visit, listed, chosen } = seen;
  const { list } = visit.words.network;
  return (
    <section id="list" class="fold">
      <details open={seen.all.size <= MAX_UNFOLDED || chosen.length > 0 || 'cursor' in visit.query}>
        <summary>{list.title}</summary>
        <ul class="news net-list">
          {listed.rows.map((place) => (
            <PlaceListItem seen={seen} place={place} />
          ))}
        </ul>
        <LedgerPager visit={visit} page={listed} />
        <p class="foot">
          {chosen.length > 0 && <a href="#protect">{list.toBarrier}</a>}
          {!visit.isPast && <a href="/places#add">{visit.words.custody.heaps.places.add}</a>}
        </p>
      </details>
    </section>
  );
}
