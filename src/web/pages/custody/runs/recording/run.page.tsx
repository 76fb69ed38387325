import type { VNode } from 'preact';
import { isolate } from '#messages';
import {
  massExpectedByRecipe,
  sumLinesByMaterial,
  totalMass,
  USUAL_TOLERANCE,
  type WeighedLine,
  type Loss,
} from '#custody/runs/balance.ts';
import type { ProductionTables, RunShown } from '#custody/runs';
import { withoutRejects, type RunCorrection } from '#custody/runs/recording/run.ts';
import { isPositive, massOf } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, PostForm } from '#web/kit/form.tsx';
import { MaterialPatterns, patternFillOf } from '#web/kit/material.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { mayEditRecipes, mayMoveMaterialFor, mayConfirmRun } from '../permissions.ts';
import { describeAmounts, MassBar, materialName, type ProductionPageProps } from '../shared.tsx';
import { formatLotName } from '#web/pages/custody/lots/naming.ts';
import { Headline } from '#web/kit/headline.tsx';
import { InPublishedReport } from '#web/kit/published.tsx';
import { readsNotesOf } from '#custody/material-custody/redacting.ts';

export interface RunPageProps extends ProductionPageProps {
  readonly run: RunShown;
  readonly tables: ProductionTables;
  readonly refusal: VNode | null;
  /** The sales that a correction would reach. */
  readonly sales?: VNode | undefined;
}

const formatLineAmount = (visit: Visit, { quantity, mass }: WeighedLine): string =>
  massOf(quantity)
    ? formatExactQuantity(visit, mass)
    : `${formatExactQuantity(visit, quantity)}, ${formatExactQuantity(visit, mass)}`;

/** Links from a product's lot page to the run that made it. */
export function MadeInRunLink({ visit, run }: Pick<RunPageProps, 'visit' | 'run'>) {
  return (
    <p>
      <a href={visit.to(`/runs/${run.run}`)}>{visit.words.custody.runs.run.madeIn}</a>
    </p>
  );
}

function RunSide({ side, ...seen }: RunPageProps & { readonly side: 'inputs' | 'outputs' }) {
  const { visit, run } = seen;
  const { recipe } = run;
  const words = visit.words.custody.runs.run;
  const losses = side === 'outputs' ? run.losses : [];
  const unexplained =
    side === 'outputs' && isPositive(run.unexplained) ? [{ name: words.unexplained, mass: run.unexplained }] : [];
  const segments = [
    ...sumLinesByMaterial(run[side]).map(({ material, mass }) => ({ mass, fill: patternFillOf(material) })),
    ...losses.map(({ mass }) => ({ mass, class: 'f-marl' })),
    ...unexplained.map(({ mass }) => ({ mass, class: 'f-dulse' })),
  ];
  const proposed = recipe
    ? sumLinesByMaterial(recipe[side]).map(
        ({ material }) =>
          `${materialName(seen, material)} ${visit.formatQuantity(massExpectedByRecipe(recipe, run, side, material))}`,
      )
    : [];
  return (
    <Section title={words[side]}>
      <MassBar whole={totalMass(run.inputs)} segments={segments} />
      <table>
        <tbody>
          {run[side].map((line) => (
            <tr>
              <th scope="row">
                <b>{materialName(seen, line.material)}</b>{' '}
                <a href={visit.to(`/lots/${line.lot}`)}>{formatLotName(visit, line.lot)}</a>
                {line.operation && ` · ${visit.words.custody.heaps.operations[line.operation]}`}
              </th>
              <td class="n">{formatLineAmount(visit, line)}</td>
            </tr>
          ))}
          {[...losses, ...unexplained].map(({ name, mass }) => (
            <tr>
              <th scope="row">{name}</th>
              <td class="n">{formatExactQuantity(visit, mass)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {proposed.length > 0 && <p class="quiet">{words.proposed({ amounts: visit.say.list(proposed) })}</p>}
    </Section>
  );
}

function WaitingCorrection({ waiting, ...seen }: RunPageProps & { readonly waiting: RunCorrection }) {
  const { visit, run } = seen;
  const words = visit.words.custody.runs.correction;
  const { losses } = visit.words.custody.runs.run;
  const corrected = [...waiting.inputs, ...waiting.outputs];
  const formatLosses = (all: readonly Loss[]) =>
    all.map(({ name, mass }) => `${isolate(name)} ${formatExactQuantity(visit, mass)}`).join(', ') || '–';
  const changes = [
    ...[...run.inputs, ...run.outputs].map((line, n) => [
      materialName(seen, line.material),
      formatLineAmount(visit, line),
      formatLineAmount(visit, corrected[n] ?? line),
    ]),
    [losses, formatLosses(run.losses), formatLosses(waiting.losses)],
  ].filter(([, before, after]) => before !== after);
  const path = `/runs/${run.run}/corrections/${waiting.correction}`;
  const isSecond = mayConfirmRun(visit, run);
  const mayDrop = isSecond || (!visit.isPast && waiting.by === visit.viewer.person);
  return (
    <Section
      class={isSecond ? 'yours deed' : 'deed'}
      title={waiting.state === 'struck-out' ? words.strikeWaits : words.waits}
    >
      <p>
        {visit.name(waiting.by)}
        {waiting.reason && (
          <>
            : <q>{waiting.reason}</q>
          </>
        )}
      </p>
      {changes.map(([name, before, after]) => (
        <p>
          {name}: {before} → <b>{after}</b>
        </p>
      ))}
      <InPublishedReport visit={visit} at={[run.at]} />
      <div class="acts">
        {isSecond && <ActionButton action={`${path}/confirmation`}>{words.confirm}</ActionButton>}
        {mayDrop && (
          <ActionButton action={`${path}/refusal`} variant="secondary">
            {words.drop}
          </ActionButton>
        )}
      </div>
    </Section>
  );
}

function ReviewRunForm({ visit, run }: RunPageProps) {
  const { run: words, fields } = visit.words.custody.runs;
  return (
    <PostForm action={`/runs/${run.run}/review`} class="yours deed">
      <h2>{words.review}</h2>
      <Field visit={visit} name="note" label={fields.note} required />
      <div class="acts">
        <button class="btn">{words.reviewed}</button>
      </div>
    </PostForm>
  );
}

function SaveAsRecipeForm({ visit, run }: RunPageProps) {
  const { recipes: words, fields } = visit.words.custody.runs;
  return (
    <section class="fold">
      <details open={visit.refused?.typed.has('name')}>
        <summary>{words.keep}</summary>
        <PostForm action={`/runs/${run.run}/recipe`}>
          <input type="hidden" name="facility" value={run.facility} />
          <Field visit={visit} name="name" label={fields.name} required autocomplete="off" />
          <Field
            visit={visit}
            name="tolerance:number"
            label={fields.tolerance}
            hint={words.toleranceHint}
            value={String(USUAL_TOLERANCE)}
            type="number"
            min={0}
            max={100}
            required
          />
          <div class="acts">
            <button class="btn">{words.save}</button>
          </div>
        </PostForm>
      </details>
    </section>
  );
}

function RunHistory({ visit, run: { run }, tables }: RunPageProps) {
  const { acts, run: words } = visit.words.custody.runs;
  return (
    <Section title={words.history}>
      <ol class="steps">
        {[...tables.step.scan({ run })].map(({ type, by, at, note, since }) => (
          <li>
            <b>{acts[type]}</b>
            {visit.name(by)}, <a href={`/runs/${run}?asOf=${since}`}>{visit.say.dayAndTime(at)}</a>
            {note !== null && readsNotesOf(visit.viewer, by) && (
              <p>
                <q>{note}</q>
              </p>
            )}
          </li>
        ))}
      </ol>
    </Section>
  );
}

export function RunPage(seen: RunPageProps) {
  const { visit, run, refusal } = seen;
  const { run: words, runStates, recipes, correction } = visit.words.custody.runs;
  const { state, waiting, recipe, facility } = run;
  const stands = state !== 'struck-out';
  const made = describeAmounts(seen, sumLinesByMaterial(withoutRejects(run.outputs))) || words.noProduct;
  const balance = [
    `${runStates[state]}.`,
    ...(recipe ? [recipes.followed({ name: recipe.name })] : []),
    recipes.allows({ percent: recipe?.tolerance ?? USUAL_TOLERANCE }),
  ].join(' ');
  const actions = !waiting && stands && mayMoveMaterialFor(visit, facility) && (
    <ButtonLink variant="secondary" href={`/runs/${run.run}/corrections/new`}>
      {correction.title}
    </ButtonLink>
  );
  return (
    <>
      <MaterialPatterns codes={[...run.inputs, ...run.outputs].map(({ material }) => material)} />
      <p class="when">
        <a href={visit.to(`/facilities/${facility}`)}>{visit.name(facility)}</a> · {visit.say.dayAndTime(run.at)}
      </p>
      <Headline
        detail={stands && <span class={state === 'unusual' ? 'wait' : undefined}>{balance}</span>}
        actions={actions}
      >
        {stands ? (
          <>
            {words.made} <b>{made}</b>
          </>
        ) : (
          <b>{runStates[state]}</b>
        )}
      </Headline>
      {refusal}
      {seen.sales}
      {waiting && <WaitingCorrection {...seen} waiting={waiting} />}
      {!waiting && state === 'unusual' && mayConfirmRun(visit, run) && <ReviewRunForm {...seen} />}
      <div class="two">
        {stands && (
          <div class="run-sides">
            <RunSide {...seen} side="inputs" />
            <RunSide {...seen} side="outputs" />
          </div>
        )}
        <div>
          <RunHistory {...seen} />
          {stands && mayEditRecipes(visit, facility) && <SaveAsRecipeForm {...seen} />}
        </div>
      </div>
    </>
  );
}
