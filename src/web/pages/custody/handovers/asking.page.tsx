// The form for requesting an amount of a material, and the list from which a keeper picks a lot to meet a request.
import {
  type CustodyTables,
  listMaterials as catalogueOf,
  materialCustodyView,
  partiesViewerRequestsFor,
  type RequestRow,
  searchLots,
  viewerActsFor,
} from '#custody';
import { UNITS } from '#kernel';
import { unitName } from '#web/kit/amount.tsx';
import { isOutsider } from '#web/kit/members.ts';
import { Section } from '#web/kit/section.tsx';
import { listMaterialsFor, MaterialList } from '../enforcement/open-materials.tsx';
import { loadKeepingRules, quoteTitles } from '../enforcement/warnings.ts';
import { partiesReaderActsFor } from '../lots/handled-parties.ts';
import { Field, PostForm, Select } from '#web/kit/form.tsx';
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';
import { RequestForm } from '../lots/actions.page.tsx';
import { formatLotName, describeMaterialAmount } from '../lots/naming.ts';
import type { RefusalExplained } from '../enforcement/refusal.ts';
import { RefusalNotice, RefusedByRulePage } from '../enforcement/refusal.page.tsx';
import { hasLoads } from '../lots/requests.ts';
import { isCommunityOrFacility } from '../recorded-handovers/handover-options.ts';
import { sellPathFor } from './requested-loads.tsx';

interface RequestPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
}

const MAX_MATERIALS = 500;
const MAX_LOTS = 50;

/** The catalogue by name, with what the reader can ask for, and the rules that keep the rest here. Rules are public. */
export async function loadMaterialChoices(visit: Visit) {
  const findRules = await loadKeepingRules(visit);
  const parties = partiesViewerRequestsFor(visit).filter((party) => isOutsider(visit, party));
  const answers = (await Promise.all(parties.map((party) => listMaterialsFor(visit, party)))).flat();
  const catalogue = sortByName(catalogueOf(await visit.read(materialCustodyView), { limit: MAX_MATERIALS }).rows);
  return catalogue.map(({ key: code, name }) => {
    const hers = answers.filter((one) => one.code === code);
    const allowed = hers.find(({ refusedBy }) => refusedBy.length === 0);
    const refusing = allowed ? [] : hers.flatMap(({ refusedBy }) => refusedBy);
    const keptBy = findRules(code).filter(({ id }) => refusing.includes(id));
    return { code, name, keptBy, isOpen: allowed !== undefined };
  });
}

interface AskingProps {
  readonly visit: Visit;
  readonly choices: Awaited<ReturnType<typeof loadMaterialChoices>>;
  readonly refusal: RefusalExplained | undefined;
}

function KeptMaterials({ visit, choices }: Omit<AskingProps, 'refusal'>) {
  const words = visit.words.custody.handovers.asking;
  const kept = choices.filter(({ keptBy }) => keptBy.length > 0);
  const sentences = Array.from(
    Map.groupBy(kept, ({ keptBy }) => quoteTitles(visit, keptBy) ?? ''),
    ([rules, some]) => words.kept({ rules, materials: visit.say.list(some.map(({ name }) => name)) }),
  );
  return kept.length === 0 ? null : <p class="wait">{[...sentences, words.onRecord].join(' ')}</p>;
}

export function RequestMaterialPage({ visit, choices, refusal }: AskingProps) {
  const { intake } = visit.words.materials;
  const words = visit.words.custody.handovers.asking;
  const parties = visit.isPast ? [] : partiesViewerRequestsFor(visit);
  const open = choices.filter(({ isOpen }) => isOpen);
  const options = choices.map(({ code, name, keptBy }): [string, string] => {
    return [code, keptBy.length > 0 ? words.keptOption({ material: name }) : name];
  });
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
      <RefusedByRulePage
        visit={visit}
        refusal={refusal}
        lead={
          refusal.quotable && (
            <p>
              <a href={`/refused-requests/${refusal.quotable.subject}`}>{words.seeRecord}</a>
            </p>
          )
        }
      >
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
      <KeptMaterials visit={visit} choices={choices} />
      {form}
      {open.length > 0 && (
        <Section title={words.open}>
          <MaterialList materials={open} />
        </Section>
      )}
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
        {free.map((lot) => {
          const offerPath = `/lots/${lot.key}/handover?request=${key}`;
          const isOurs = isCommunityOrFacility(visit, lot.owner);
          return (
            <li>
              <a href={isOurs ? sellPathFor({ visit, tables, request }, lot) : offerPath}>
                {describeMaterialAmount(visit, tables, lot)}
                <span>
                  {lot.location}, {formatLotName(visit, lot.key)}
                </span>
              </a>
              {isOurs && (
                <a href={offerPath} class="unpriced">
                  {visit.words.custody.trade.sell.unpriced}
                </a>
              )}
            </li>
          );
        })}
      </ul>
      <PostForm action={`/requests/${key}/refusal`} onBehalfOf={holder}>
        <div class="acts">
          <button class="btn line">{hasLoads(request) ? loads.end : materials.requested.decline}</button>
        </div>
      </PostForm>
    </div>
  );
}
