// The form for requesting an amount of a material, and the list from which a keeper picks a lot to meet a request.
import {
  viewerActsFor,
  partiesViewerRequestsFor,
  searchLots,
  listMaterials as catalogueOf,
  type CustodyTables,
  type RequestRow,
} from '#custody';
import { UNITS } from '#kernel';
import { unitName } from '#web/kit/amount.tsx';
import { partiesReaderActsFor } from '../../lots/pages/handled-parties.ts';
import { Field, PostForm, Select } from '#web/kit/form.tsx';
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';
import { RequestForm } from '../../lots/pages/actions.page.tsx';
import { formatLotName, describeMaterialAmount } from '../../lots/pages/naming.ts';
import type { RefusalExplained } from '../../enforcement/pages/refusal.ts';
import { RefusalNotice, RefusedByRulePage } from '../../enforcement/pages/refusal.page.tsx';
import { hasLoads } from '../../lots/pages/requests.ts';

interface RequestPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
}

const MAX_MATERIALS = 500;
const MAX_LOTS = 50;

export function RequestMaterialPage({
  visit,
  tables,
  refusal,
}: RequestPageProps & { readonly refusal: RefusalExplained | undefined }) {
  const { intake } = visit.words.materials;
  const words = visit.words.custody.handovers.asking;
  const parties = visit.isPast ? [] : partiesViewerRequestsFor(visit);
  const catalogue = sortByName(catalogueOf(tables, { limit: MAX_MATERIALS }).rows);
  const options = catalogue.map(({ key, name }) => [key, name] as const);
  const form = parties.length > 0 && (
    <RequestForm visit={visit} action="/requests" as={parties}>
      <Select visit={visit} name="material" label={intake.material} options={[['', intake.choose], ...options]} />
      <div class="seek">
        <Field visit={visit} name="amount" label={intake.amount} inputMode="decimal" autocomplete="off" required />
        <Select
          visit={visit}
          name="unit"
          label={intake.unit}
          options={UNITS.map((unit) => [unit, unitName(visit, unit)])}
        />
      </div>
    </RequestForm>
  );
  if (refusal)
    return (
      <RefusedByRulePage visit={visit} refusal={refusal}>
        {form}
      </RefusedByRulePage>
    );
  return (
    <div class="handover near">
      <h1>
        <b>{words.title}</b>
      </h1>
      <p class="big">{parties.length > 0 ? words.lead : words.representativesOnly}</p>
      <RefusalNotice visit={visit} refusal={refusal} labels={{ material: intake.material, amount: intake.amount }} />
      {form}
    </div>
  );
}

/** Lists the newest available lots of the requested material that a keeper can hand over. */
export function ChooseLotForRequest({ visit, tables, request }: RequestPageProps & { readonly request: RequestRow }) {
  const { key, material, holder } = request;
  const { materials } = visit.words;
  const { asking: words, loads } = visit.words.custody.handovers;
  if (visit.isPast || !viewerActsFor(visit, holder, 'transfers')) return null;
  const free = partiesReaderActsFor(visit)
    .flatMap((custodian) => searchLots(tables, visit.viewer, { material, custodian, limit: MAX_LOTS }).rows)
    .filter(({ transfer, container, inTrustFor }) => transfer === null && container === null && inTrustFor === null);
  return (
    <div class="yours deed">
      <h2>{materials.requested.answer}</h2>
      <p>{free.length > 0 ? words.choose : words.noLot}</p>
      <ul class="news load-sources">
        {free.map((lot) => (
          <li>
            <a href={`/lots/${lot.key}/handover?request=${key}`}>
              {describeMaterialAmount(visit, tables, lot)}
              <span>
                {lot.location}, {formatLotName(visit, lot.key)}
              </span>
            </a>
          </li>
        ))}
      </ul>
      <PostForm action={`/requests/${key}/refusal`} onBehalfOf={holder}>
        <div class="acts">
          <button class="btn line">{hasLoads(request) ? loads.end : materials.requested.decline}</button>
        </div>
      </PostForm>
    </div>
  );
}
