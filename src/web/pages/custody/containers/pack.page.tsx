// The page for choosing lots to pack into a new or existing container. It lists nearby lots; a search finds others.
import type { ContainerRow } from '#custody/containers/containers.queries.ts';
import { viewerActsFor, lotById, searchLots, type CustodyTables, type LotRow } from '#custody';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { MaterialPatterns, MaterialSwatch } from '#web/kit/material.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { formatLotName, describeMaterialAmount } from '../lots/naming.ts';
import { PlaceField } from '../lots/place-field.tsx';
import { placeOptions } from '../lots/place-options.ts';
import { RefusedLotNotice } from '../enforcement/refused-lot.tsx';

interface PackPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly container: ContainerRow | undefined;
}

const MAX_READ = 500;
const MAX_SHOWN = 15;

/**
 * Each checkbox is named with this prefix plus the lot's id, because a rejected form remembers only one value per name.
 */
const CHECKBOX_PREFIX = 'lots[]:';

export const mayPack = (visit: Visit, { custodian, container, transfer, amount }: LotRow): boolean =>
  viewerActsFor(visit, custodian, 'transfers') && container === null && transfer === null && amount !== '0';

function findPackableLots({ visit, tables, container }: PackPageProps) {
  const { refused, query, viewer } = visit;
  const ids = refused
    ? [...refused.typed].flatMap(([name, id]) => (name.startsWith(CHECKBOX_PREFIX) ? id : []))
    : [query['lot'] ?? ''];
  const chosen = ids.flatMap((id) => lotById(tables, viewer, id) ?? []);
  const near = container ?? chosen[0];
  const search = (query['search'] ?? near?.location)?.trim().slice(0, 200) || undefined;
  const { rows } = searchLots(tables, viewer, { custodian: near?.custodian, search, limit: MAX_READ });
  return { chosen, search, others: rows.filter((lot) => mayPack(visit, lot) && !ids.includes(lot.key)) };
}

function NewContainerFields({
  visit,
  tables,
  lot,
}: Omit<PackPageProps, 'container'> & { readonly lot: LotRow | undefined }) {
  const { materials } = visit.words;
  const words = visit.words.custody.containers.pack;
  const places = placeOptions(visit, tables, lot?.custodian);
  const place = lot?.place ?? places.find(([, name]) => name === lot?.location)?.[0];
  return (
    <>
      <Field visit={visit} name="name" label={words.name} hint={words.nameHint} required />
      <PlaceField visit={visit} label={words.place} value={place} options={[['', materials.offer.choose], ...places]} />
    </>
  );
}

export function PackPage(packing: PackPageProps) {
  const { visit, tables, container } = packing;
  const { pack: words, title } = visit.words.custody.containers;
  const { chosen, search, others } = findPackableLots(packing);
  const lots = [...chosen, ...others.slice(0, MAX_SHOWN)];
  const back = container ? `/containers/${container.key}` : '/containers';
  return (
    <div class="slim">
      <MaterialPatterns codes={lots.map(({ material }) => material)} />
      <h1>
        <Phrase of={words.heading({ name: container?.name })} />
      </h1>
      <ErrorSummary
        visit={visit}
        labels={{ name: words.name, place: words.place, newPlace: words.place, lots: words.lots }}
      />
      <RefusedLotNotice visit={visit} />
      <form class="seek" action={visit.path}>
        {chosen[0] && <input type="hidden" name="lot" value={chosen[0].key} />}
        <Field visit={visit} name="search" type="search" label={words.search} value={search} />
        <button class="btn line">{visit.words.materials.offer.find}</button>
      </form>
      <PostForm action={container ? `${back}/packings` : back}>
        <fieldset class="field packable" id="lots">
          <legend>{words.lots}</legend>
          {lots.length === 0 && <span class="hint">{words.none}</span>}
          {others.length > MAX_SHOWN && <span class="hint">{words.many}</span>}
          {lots.map((lot) => (
            <label class="tick-box">
              <MaterialSwatch code={lot.material} />
              <span>
                {describeMaterialAmount(visit, tables, lot)}
                <span class="hint">
                  {formatLotName(visit, lot.key)}, {lot.location}
                </span>
              </span>
              <input
                type="checkbox"
                name={`${CHECKBOX_PREFIX}${lot.key}`}
                value={lot.key}
                checked={chosen.includes(lot)}
              />
            </label>
          ))}
        </fieldset>
        {!container && <NewContainerFields visit={visit} tables={tables} lot={chosen[0]} />}
        {(!container || lots.length > 0) && (
          <div class="acts">
            <button class="btn wide tall">{words.act}</button>
          </div>
        )}
      </PostForm>
      <p class="foot">
        <a href={back}>{container?.name ?? title}</a>
      </p>
    </div>
  );
}
