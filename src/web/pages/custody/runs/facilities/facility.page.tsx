import { NO_MASS, sumLinesByMaterial, totalMass, type Batch } from '#custody/runs/balance.ts';
import type { FacilityShown, RunShown } from '#custody/runs';
import { compare, inBaseUnit, massOf, quantityOf, readsCommunity } from '#kernel';
import type { Page } from '#runtime';
import { AlarmLinks } from '#web/pages/defence/incidents/links.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { MaterialPatterns, patternFillOf } from '#web/kit/material.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { materialInSentence } from '#web/pages/custody/lots/naming.ts';
import { inLargeUnits, stockListHref } from '#web/pages/custody/lots/stock.ts';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { mayEditRecipes, mayManageFacility, mayMoveMaterialFor } from '../permissions.ts';
import { describeAmounts, MassBar, materialName, type ProductionPageProps } from '../shared.tsx';
import { findSupplyLots, WaitingLoads } from './supply.page.tsx';

export interface FacilityPageProps extends ProductionPageProps {
  readonly facility: FacilityShown;
}

const listFacilityStock = ({ custody, facility }: FacilityPageProps) =>
  [...custody.holding.scan({ custodian: facility.facility })].map((row) => ({
    material: row.material,
    quantity: quantityOf(row),
    mass: massOf(quantityOf(row)) ?? NO_MASS,
  }));

const canRecordRun = ({ visit, facility }: FacilityPageProps): boolean =>
  mayMoveMaterialFor(visit, facility.facility) && (facility.description?.state ?? 'in-use') === 'in-use';

function summariseFacility({ visit, custody, facility: { description, name } }: FacilityPageProps): string {
  const { types, states } = visit.words.custody.runs;
  if (!description) return '';
  const location = custody.place.get(description.place)?.name ?? description.location;
  return [types[description.type], states[description.state], ...(location === name ? [] : [location])].join(' · ');
}

function batchInWords(seen: ProductionPageProps, { inputs, outputs, losses }: Batch): string {
  const made =
    describeAmounts(seen, sumLinesByMaterial(outputs)) || seen.visit.say.list(losses.map(({ name }) => name));
  return seen.visit.words.custody.runs.madeFrom({
    products: made,
    inputs: describeAmounts(seen, sumLinesByMaterial(inputs)),
  });
}

function CapacityBar(seen: FacilityPageProps) {
  const {
    visit,
    facility: { description },
  } = seen;
  const words = visit.words.custody.runs.facilities;
  const stock = listFacilityStock(seen);
  const held = totalMass(stock);
  const capacity = description?.capacity;
  const hasRoom = capacity && compare(held, capacity) <= 0;
  return (
    <>
      <MassBar
        whole={hasRoom ? inBaseUnit(capacity) : held}
        segments={stock.map(({ material, mass }) => ({ mass, fill: patternFillOf(material) }))}
      />
      <p>
        {words.holds({ mass: visit.formatQuantity(held) })}{' '}
        {capacity &&
          (hasRoom ? (
            words.fits({ mass: visit.formatQuantity(capacity) })
          ) : (
            <b>{words.overfull({ mass: visit.formatQuantity(capacity) })}</b>
          ))}
      </p>
    </>
  );
}

export function FacilitiesPage({
  facilities,
  ...seen
}: ProductionPageProps & { readonly facilities: readonly FacilityShown[] }) {
  const { visit } = seen;
  const { facilities: words, yields, membersOnly } = visit.words.custody.runs;
  const member = readsCommunity(visit.viewer);
  if (!member && facilities.length === 0) return <Headline>{membersOnly}</Headline>;
  const stock = facilities.flatMap((facility) => listFacilityStock({ ...seen, facility }));
  const adds = visit.actsAs('steward');
  const actions = (
    <>
      {adds && <ButtonLink href="/parties/new-facility">{words.add}</ButtonLink>}
      <More visit={visit}>{member && <a href={visit.to('/yields')}>{yields.title}</a>}</More>
    </>
  );
  return (
    <>
      <MaterialPatterns codes={stock.map(({ material }) => material)} />
      <Headline detail={facilities.length === 0 && !adds && words.stewardsAdd} actions={actions}>
        <Phrase of={words.heading({ count: facilities.length, mass: visit.formatQuantity(totalMass(stock)) })} />
      </Headline>
      <div class="facility-cards">
        {facilities.map((facility) => (
          <section>
            <h2>
              <a href={visit.to(`/facilities/${facility.facility}`)}>{facility.name}</a>
            </h2>
            {facility.description && <p class="soft">{summariseFacility({ ...seen, facility })}</p>}
            <CapacityBar {...seen} facility={facility} />
          </section>
        ))}
      </div>
    </>
  );
}

/**
 * The button for taking in a load at this facility. Shown only to members, because only they can use the yard. If the
 * facility has no place yet, the link passes its party id, and the first intake creates the place.
 */
export function TakeInAtFacilityButton({ visit, custody, facility: { facility } }: FacilityPageProps) {
  const [place] = custody.place.scan({ party: facility });
  const query = new URLSearchParams({ place: place?.key ?? facility, custodian: facility, into: '' });
  return visit.viewer.member ? (
    <ButtonLink variant="secondary" href={`/yard/take-in?${query}`}>
      {visit.words.custody.runs.facilities.takeIn}
    </ButtonLink>
  ) : null;
}

function RecipeList(seen: FacilityPageProps) {
  const {
    visit,
    facility: { facility, recipes },
  } = seen;
  const words = visit.words.custody.runs.recipes;
  return recipes.length === 0 ? null : (
    <Section title={words.title}>
      <ul class="news">
        {recipes.map((recipe) => (
          <li>
            <h3>{recipe.name}</h3>
            <span>
              {batchInWords(seen, recipe)}. {words.allows({ percent: recipe.tolerance })}
            </span>
            {mayEditRecipes(visit, facility) && (
              <PostForm action={`/facilities/${facility}/recipes/${recipe.recipe}/retirement`} class="acts">
                {canRecordRun(seen) && (
                  <ButtonLink variant="secondary" href={`/facilities/${facility}/runs/new?recipe=${recipe.recipe}`}>
                    {words.use}
                  </ButtonLink>
                )}
                <button class="as-link">{words.retire}</button>
              </PostForm>
            )}
          </li>
        ))}
      </ul>
    </Section>
  );
}

function RunList({ runs, ...seen }: ProductionPageProps & { readonly runs: Page<RunShown> }) {
  const { visit } = seen;
  const { facilities: words, runStates } = visit.words.custody.runs;
  return runs.rows.length === 0 ? null : (
    <Section title={words.runs}>
      <List>
        {runs.rows.map((run) => (
          <ListItem
            href={visit.to(`/runs/${run.run}`)}
            title={run.state === 'struck-out' ? runStates[run.state] : batchInWords(seen, run)}
            detail={
              <>
                {visit.say.dayAndTime(run.at)}
                {run.state === 'unusual' && <div class="wait">{runStates.unusual}</div>}
              </>
            }
          />
        ))}
      </List>
      <Pager visit={visit} next={runs.next} label={visit.words.custody.runs.older} />
    </Section>
  );
}

export function FacilityPage(seen: FacilityPageProps & { readonly runs: Page<RunShown> }) {
  const {
    visit,
    custody,
    facility: { facility, name, description },
  } = seen;
  const { facilities: words, form, supply, yields } = visit.words.custody.runs;
  const takes = description?.takes?.map((code) => materialInSentence(visit, custody, code));
  const stock = listFacilityStock(seen).toSorted((a, b) => compare(b.mass, a.mass));
  const runs = canRecordRun(seen);
  const actions = (
    <>
      {runs && <ButtonLink href={`/facilities/${facility}/runs/new`}>{form.title}</ButtonLink>}
      <More visit={visit}>
        {runs && findSupplyLots(seen).length > 0 && (
          <a href={`/facilities/${facility}/runs/new?bring=yes`}>{supply.title}</a>
        )}
        {runs && visit.viewer.member && <TakeInAtFacilityButton {...seen} />}
        {description?.type === 'district' && <a href={visit.to(`/yields/${facility}`)}>{yields.title}</a>}
        {mayManageFacility(visit, facility) && <a href={`/facilities/${facility}/description`}>{words.edit}</a>}
        {visit.actsAs('steward') && <a href={`/parties/${facility}/name`}>{visit.words.parties.rename.title}</a>}
        {visit.viewer.member && <AlarmLinks visit={visit} site={facility} />}
      </More>
    </>
  );
  const intake = takes ? words.takesOnly({ materials: visit.say.list(takes) }) : words.takesAny;
  return (
    <>
      <MaterialPatterns codes={stock.map(({ material }) => material)} />
      <Headline detail={description ? `${summariseFacility(seen)}. ${intake}` : intake} actions={actions}>
        <b>{name}</b>
      </Headline>
      <ErrorSummary visit={visit} />
      <WaitingLoads {...seen} />
      <div class="halves">
        {stock.length > 0 && (
          <Section title={words.stock}>
            <CapacityBar {...seen} />
            <ul class="stocked">
              {stock.map(({ material, quantity }) => (
                <li>
                  <a href={stockListHref(visit, { custodian: facility, material })}>{materialName(seen, material)}</a>{' '}
                  <b>{visit.formatQuantity(inLargeUnits(quantity))}</b>
                </li>
              ))}
            </ul>
          </Section>
        )}
        <div>
          <RunList {...seen} />
          <RecipeList {...seen} />
        </div>
      </div>
    </>
  );
}
