// The list of places, the form for adding one, and the page with one place's stock.
import { isActiveParty } from '#community';
import { lotsAt } from '../../counts/index.ts';
import type { PlaceRow } from '../index.ts';
import { viewerActsFor, type CustodyTables } from '#custody';
import { AlarmLinks } from '#defence/incidents/pages/links.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import { MaterialPatterns } from '#web/kit/material.tsx';
import { sortByName } from '#web/kit/order.ts';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { mayEditCatalogue } from '../../lots/pages/inline-registration.ts';
import { partyRelativeToReader } from '../../lots/pages/naming.ts';
import { LotTable, StockTotals, type StockPageProps } from '../../lots/pages/stock.page.tsx';
import { visiblePlaces } from './possible-changes.ts';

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

function AddPlaceForm({ visit }: { readonly visit: Visit }) {
  const { places } = visit.words.custody.heaps;
  const hosts = placeOwnerOptions(visit);
  return visit.isPast || hosts.length === 0 ? null : (
    <Section id="add" title={places.add}>
      <PostForm action="/places">
        <Field visit={visit} name="name" label={places.name} hint={places.nameHint} required autocomplete="off" />
        <Select visit={visit} name="party" label={places.party} options={hosts} />
        <div class="acts">
          <button class="btn">{places.act}</button>
        </div>
      </PostForm>
    </Section>
  );
}

/**
 * The list of places counts at most this many lots per place, to stay fast. A place's own page shows the exact number.
 */
const MOST_COUNTED = 200;

function formatLotCount({ words: { materials }, say }: Visit, lots: Iterator<unknown>): string {
  let count = 0;
  while (count <= MOST_COUNTED && !lots.next().done) count += 1;
  return materials.lots({
    count,
    formatted: count > MOST_COUNTED ? `${say.number(MOST_COUNTED)}+` : say.number(count),
  });
}

export function PlacesPage({ visit, tables }: { readonly visit: Visit; readonly tables: CustodyTables }) {
  const {
    words: {
      custody: {
        heaps: { places },
      },
    },
    viewer,
  } = visit;
  const rows = visiblePlaces(visit, tables);
  return (
    <>
      <h1>
        <b>{places.heading}</b>
      </h1>
      <ErrorSummary visit={visit} labels={{ name: places.name, party: places.party }} />
      <div class="two">
        <Section title={places.title}>
          {rows.length === 0 && <p class="soft">{places.none}</p>}
          <ul class="news">
            {rows.map(({ key, name, party }) => (
              <li>
                <a href={visit.to(`/places/${key}`)}>{name}</a>
                <span>
                  {visit.name(party)}
                  {viewer.member && ` · ${formatLotCount(visit, lotsAt(tables, { key, name }))}`}
                </span>
              </li>
            ))}
          </ul>
          {viewer.member && (
            <p class="foot">
              <a href={visit.to('/network')}>{visit.words.network.onTheMap}</a>
            </p>
          )}
        </Section>
        <AddPlaceForm visit={visit} />
      </div>
    </>
  );
}

export function PlacePage(
  seen: Pick<StockPageProps, 'visit' | 'tables' | 'asked' | 'stock' | 'rows' | 'next'> & { readonly place: PlaceRow },
) {
  const { visit, place, stock } = seen;
  const { places } = visit.words.custody.heaps;
  const mayCount =
    !visit.isPast &&
    [place.party, ...seen.rows.map(({ custodian }) => custodian)].some((id) => viewerActsFor(visit, id, 'transfers'));
  const codes = [...stock.weighed, ...stock.unweighed].map(({ material }) => material);
  return (
    <>
      <MaterialPatterns codes={codes} />
      <p class="when">
        <a href={visit.to('/places')}>{places.title}</a> · {visit.name(place.party)}
      </p>
      <h1>
        <b>{place.name}</b>
      </h1>
      <p class="big">{codes.length === 0 ? places.empty : <Phrase of={stock.heading} />}</p>
      {mayCount && (
        <p class="acts">
          <ButtonLink variant="secondary" href={`/counts/new?place=${place.key}`}>
            {visit.words.custody.counts.start.act}
          </ButtonLink>
        </p>
      )}
      <AlarmLinks visit={visit} site={place.key} />
      {!visit.isPast && (mayEditCatalogue(visit) || viewerActsFor(visit, place.party, 'transfers')) && (
        <p class="foot">
          <a href={`/places/${place.key}/name`}>{visit.words.custody.names.place.title}</a>
        </p>
      )}
      {codes.length > 0 && (
        <div class="lead">
          <StockTotals {...seen} />
          <LotTable {...seen} />
        </div>
      )}
    </>
  );
}
