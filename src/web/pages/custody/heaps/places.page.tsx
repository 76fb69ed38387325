// The list of places, the form for adding one, and the page with one place's stock.
import { isActiveParty } from '#community';
import { NameQuestion } from '#web/kit/name-question.tsx';
import { lotsAt } from '#custody/counts';
import type { EmptiedHeap, PlaceRow } from '#custody/heaps';
import { viewerActsFor, type CustodyTables } from '#custody';
import { AlarmLinks } from '#web/pages/defence/incidents/links.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { sortByName } from '#web/kit/order.ts';
import { Pager, paginate } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { mayEditCatalogue } from '../lots/inline-registration.ts';
import { partyRelativeToReader } from '../lots/naming.ts';
import { hasStock, StockAndLots, type StockPageProps } from '../lots/stock.page.tsx';
import { EmptiedHeaps } from './emptied.page.tsx';
import { visiblePlaces } from './possible-changes.ts';
import { isKeeper } from '../recorded-handovers/handover-options.ts';
import { readsCommunity } from '#kernel';

/** The parties that the reader can add a place for. */
function placeOwnerOptions(visit: Visit): readonly (readonly [id: string, name: string])[] {
  const { viewer, community, people, words } = visit;
  const isOfficer = viewer.roles.includes('keeper') || viewer.roles.includes('steward');
  const parties = [
    community?.community,
    ...sortByName(people.party.scan())
      .filter(isActiveParty)
      .map(({ key }) => key),
    viewer.member ? viewer.person : undefined,
  ];
  return parties.flatMap((id) =>
    id && (isOfficer || viewerActsFor(visit, id, 'transfers'))
      ? [[id, words.materials.who(partyRelativeToReader(visit, id))] as const]
      : [],
  );
}

function AddPlaceForm({ visit, isFirst }: { readonly visit: Visit; readonly isFirst: boolean }) {
  const { places } = visit.words.custody.heaps;
  const hosts = placeOwnerOptions(visit);
  return visit.isPast || hosts.length === 0 ? null : (
    <section class="fold">
      <details open={isFirst || visit.refused !== undefined}>
        <summary>{places.add}</summary>
        <PostForm id="add" action="/places">
          <Field visit={visit} name="name" label={places.name} hint={places.nameHint} required autocomplete="off" />
          <Select visit={visit} name="party" label={places.party} options={hosts} />
          <NameQuestion visit={visit} />
          <div class="acts">
            <button class="btn">{places.act}</button>
          </div>
        </PostForm>
      </details>
    </section>
  );
}

const PLACES_PER_PAGE = 20;

/**
 * The list of places counts at most this many lots per place, to stay fast. A place's own page shows the exact number.
 */
const MAX_COUNTED = 200;

function formatLotCount({ words: { materials }, say }: Visit, lots: Iterator<unknown>): string {
  let count = 0;
  while (count <= MAX_COUNTED && !lots.next().done) count += 1;
  return materials.lots({
    count,
    formatted: count > MAX_COUNTED ? `${say.number(MAX_COUNTED)}+` : say.number(count),
  });
}

export function PlacesPage({ visit, tables }: { readonly visit: Visit; readonly tables: CustodyTables }) {
  const { viewer, words } = visit;
  const { places } = words.custody.heaps;
  const all = visiblePlaces(visit, tables);
  const { rows, next } = paginate(visit, all, PLACES_PER_PAGE);
  const counts = !visit.isPast && isKeeper(visit);
  const describePlace = ({ key, name, party }: PlaceRow): string =>
    [
      readsCommunity(viewer) && formatLotCount(visit, lotsAt(tables, { key, name })),
      visit.name(party) !== name && visit.name(party),
    ]
      .filter(Boolean)
      .join(' · ');
  const actions = all.length > 0 && (
    <>
      {counts && <ButtonLink href="/counts">{words.custody.counts.start.title}</ButtonLink>}
      <More visit={visit}>
        {!counts && <a href={visit.to('/counts')}>{words.custody.counts.title}</a>}
        {readsCommunity(viewer) && <a href={visit.to('/network')}>{words.network.onTheMap}</a>}
      </More>
    </>
  );
  return (
    <>
      <Headline actions={actions}>
        <Phrase of={places.heading({ count: all.length })} />
      </Headline>
      <ErrorSummary visit={visit} labels={{ name: places.name, party: places.party }} />
      <div class="two">
        {rows.length > 0 && (
          <section>
            <List>
              {rows.map((row) => (
                <ListItem href={visit.to(`/places/${row.key}`)} title={row.name} detail={describePlace(row)} />
              ))}
            </List>
            <Pager visit={visit} next={next} label={places.more} />
          </section>
        )}
        <AddPlaceForm visit={visit} isFirst={all.length === 0} />
      </div>
    </>
  );
}

export function PlacePage(
  seen: StockPageProps & { readonly place: PlaceRow; readonly emptied: readonly EmptiedHeap[] },
) {
  const { visit, place, stock } = seen;
  const { heaps, counts, names } = visit.words.custody;
  const actsFor = (party: string): boolean => !visit.isPast && viewerActsFor(visit, party, 'transfers');
  const isStocked = hasStock(seen);
  const mayCount = isStocked && [place.party, ...seen.rows.map(({ custodian }) => custodian)].some(actsFor);
  const actions = (
    <>
      {mayCount && <ButtonLink href={`/counts/new?place=${place.key}`}>{counts.start.act}</ButtonLink>}
      <More visit={visit}>
        {visit.viewer.member && <AlarmLinks visit={visit} site={place.key} />}
        {((!visit.isPast && mayEditCatalogue(visit)) || actsFor(place.party)) && (
          <a href={`/places/${place.key}/name`}>{names.place.title}</a>
        )}
      </More>
    </>
  );
  return (
    <>
      {visit.name(place.party) !== place.name && <p class="when">{visit.name(place.party)}</p>}
      <Headline detail={isStocked ? <Phrase of={stock.heading} /> : heaps.places.empty} actions={actions}>
        <b>{place.name}</b>
      </Headline>
      {isStocked && <StockAndLots {...seen} />}
      <EmptiedHeaps {...seen} />
    </>
  );
}
