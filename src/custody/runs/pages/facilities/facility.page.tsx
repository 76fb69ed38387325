import { NO_MASS, sumLinesByMaterial, totalMass, type Batch } from '../../balance.ts';
import type { FacilityShown, RunShown } from '../../index.ts';
import { compare, inBaseUnit, massOf, quantityOf } from '#kernel';
import type { Page } from '#runtime';
import { AlarmLinks } from '#defence/incidents/pages/links.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { MaterialPatterns, patternFillOf } from '#web/kit/material.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { materialInSentence } from '#custody/lots/pages/naming.ts';
import { mayEditRecipes, mayManageFacility, mayMoveMaterialFor } from '../permissions.ts';
import { describeAmounts, MassBar, EmptyListNotice, type ProductionPageProps } from '../shared.tsx';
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
  const { facilities, types, states } = visit.words.custody.runs;
  if (!description) return facilities.undescribed;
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
  const [held, capacity] = [totalMass(stock), description?.capacity];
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
  const words = visit.words.custody.runs.facilities;
  return (
    <>
      <MaterialPatterns
        codes={facilities
          .flatMap((facility) => listFacilityStock({ ...seen, facility }))
          .map(({ material }) => material)}
      />
      <h1>
        <b>{words.title}</b>
      </h1>
      {facilities.length === 0 && <EmptyListNotice visit={visit} text={words.none} />}
      {!visit.isPast && visit.viewer.roles.includes('steward') && (
        <p class="acts">
          <ButtonLink href="/parties/new-facility">{words.add}</ButtonLink>
        </p>
      )}
      {!visit.isPast && visit.viewer.member && !visit.viewer.roles.includes('steward') && (
        <p class="soft">{words.stewardsAdd}</p>
      )}
      <div class="lead facility-cards">
        {facilities.map((facility) => (
          <section>
            <h2>
              <a href={visit.to(`/facilities/${facility.facility}`)}>{facility.name}</a>
            </h2>
            <p class="soft">{summariseFacility({ ...seen, facility })}</p>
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
  return (
    <Section title={words.title}>
      {recipes.length === 0 && <p class="quote">{words.none}</p>}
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
  return (
    <Section title={words.runs}>
      {runs.rows.length === 0 && <p class="quote">{words.noRuns}</p>}
      <ul class="news">
        {runs.rows.map((run) => (
          <li>
            <a href={visit.to(`/runs/${run.run}`)}>
              {run.state === 'struck-out' ? runStates[run.state] : batchInWords(seen, run)}
            </a>
            <span>{visit.say.dayAndTime(run.at)}</span>
            {run.state === 'unusual' && <span class="wait">{runStates.unusual}</span>}
          </li>
        ))}
      </ul>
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
  const stock = listFacilityStock(seen);
  return (
    <>
      <MaterialPatterns codes={stock.map(({ material }) => material)} />
      <p class="when">
        <a href={visit.to('/facilities')}>{words.title}</a>
      </p>
      <h1>
        <b>{name}</b>
      </h1>
      <p class="quote">
        {summariseFacility(seen)}. {takes ? words.takesOnly({ materials: visit.say.list(takes) }) : words.takesAny}
      </p>
      <ErrorSummary visit={visit} />
      <p class="acts">
        {canRecordRun(seen) && <ButtonLink href={`/facilities/${facility}/runs/new`}>{form.title}</ButtonLink>}
        {canRecordRun(seen) && findSupplyLots(seen).length > 0 && (
          <ButtonLink variant="secondary" href={`/facilities/${facility}/runs/new?bring=yes`}>
            {supply.title}
          </ButtonLink>
        )}
        {canRecordRun(seen) && <TakeInAtFacilityButton {...seen} />}
        {mayManageFacility(visit, facility) && (
          <ButtonLink variant="secondary" href={`/facilities/${facility}/description`}>
            {words.edit}
          </ButtonLink>
        )}
        {!visit.isPast && visit.viewer.roles.includes('steward') && (
          <a href={`/parties/${facility}/name`}>{visit.words.parties.rename.title}</a>
        )}
        {description?.type === 'district' && (
          <ButtonLink variant="secondary" href={visit.to(`/yields/${facility}`)}>
            {yields.account}
          </ButtonLink>
        )}
      </p>
      <AlarmLinks visit={visit} site={facility} />
      <WaitingLoads {...seen} />
      <Section class="lead" title={words.stock}>
        <CapacityBar {...seen} />
        {stock.length > 0 && (
          <p>
            <a href={visit.to(`/lots?custodian=${facility}`)}>{describeAmounts(seen, stock)}</a>
          </p>
        )}
      </Section>
      <div class="two">
        <RunList {...seen} />
        <RecipeList {...seen} />
      </div>
    </>
  );
}
