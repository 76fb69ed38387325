// The forms that enter and remove a material's CO₂e factor.
import { assertMembersOnly } from '#community';
import { materialCustodyView } from '#custody';
import { notFound } from '#http';
import { dayOf, defined, stepAround, type Day } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import { dayKind, decimalKind, lineKind } from '#web/command-form/fields.tsx';
import type { Visit } from '#web/visit.ts';
import { FIGURE_UNITS } from '#custody/ledger/figures.ts';
import { RemoveCo2eFactor, SetCo2eFactor } from '#custody/factors/factor.commands.ts';
import type { Factor } from '#custody/factors/factors.view.ts';
import {
  describeFactor,
  FIRST_FACTOR,
  formatFactor,
  loadFactorsOf,
  nameInLink,
  NEW_FACTOR,
  unitsOf,
  withFirstDay,
} from './factors.ts';

/** The factor that the form was opened for. It is sent back, so that a concurrent change to it is noticed. */
const OPENED_FOR = { unit: 'opened-for', factor: 'opened-factor' };

async function loadMaterial(visit: Visit) {
  assertMembersOnly(visit.viewer);
  const code = visit.params['material'] ?? '';
  const tables = await visit.read(materialCustodyView);
  const { name } = tables.material.get(code) ?? notFound('material', code);
  const factors = await loadFactorsOf(visit, code);
  const list = { title: visit.words.custody.factors.title, href: '/carbon-factors' };
  return { list, name, factors, units: unitsOf(tables, code, factors) };
}

/** Removing a factor without a first day removes the later ones too. */
function RemovalLink({ visit, of, among }: { visit: Visit; of: Factor; among: readonly Factor[] }) {
  const { title, all } = visit.words.custody.factors.removal;
  const path = `/materials/${of.material}/carbon-factor/${of.unit}/removal`;
  if (of.from !== null) return <a href={`${path}?from=${of.from}`}>{title}</a>;
  return <a href={path}>{among.some(({ unit, from }) => unit === of.unit && from !== null) ? all : title}</a>;
}

/** A new table most likely begins with this year or, if this year has one, with the next. */
function suggestFirstDay({ say }: Visit, latest: Factor | undefined): Day {
  const { from } = stepAround(dayOf(say.now, say.timeZone), 'year');
  return latest?.from && latest.from >= from ? stepAround(latest.from, 'year', 1).from : from;
}

export const factorForm = commandForm(SetCo2eFactor, {
  path: 'materials/:material/carbon-factor',
  async subject(visit) {
    const { list, name, factors, units } = await loadMaterial(visit);
    const [asked, which = ''] = (['unit', 'factor'] as const).map(
      (part) => visit.submittedField(OPENED_FOR[part]) ?? visit.query[part],
    );
    const unit = FIGURE_UNITS.find((one) => one === asked) ?? units[0] ?? 'KGM';
    const own = factors.filter((one) => one.unit === unit);
    const changed = which === '' ? own.at(-1) : own.find((one) => nameInLink(one) === which);
    const keepsLater = which === FIRST_FACTOR;
    const details = (
      <>
        <input type="hidden" name={OPENED_FOR.unit} value={unit} />
        <input type="hidden" name={OPENED_FOR.factor} value={which} />
        <h2>{name}</h2>
        {factors.map((one) => (
          <p>
            {withFirstDay(visit, one, formatFactor(visit, one))} ·{' '}
            <RemovalLink visit={visit} of={one} among={factors} />
          </p>
        ))}
        {!keepsLater && own.length > 0 && <p class="hint">{visit.words.custody.factors.replacesAll}</p>}
      </>
    );
    const from = which === NEW_FACTOR ? suggestFirstDay(visit, own.at(-1)) : (changed?.from ?? undefined);
    const saved = { unit, ...defined({ amount: changed?.amount, source: changed?.source, from }) };
    return { ...list, details, saved, keepsLater };
  },
  hidden: ({ keepsLater }) => ({ keepsLater }),
  text: (words) => words.custody.factors.form,
  pickers: {
    unit: ({ words }) => FIGURE_UNITS.map((id) => ({ id, name: words.custody.factors.form.fields.unit.options[id] })),
  },
  lists: { amount: decimalKind, source: lineKind, from: dayKind },
  saved: ({ saved }) => saved,
  skipsUnchanged: true,
  sample: ({ saved }) => ({ unit: saved.unit, amount: '0', source: '?' }),
});

export const removalForm = commandForm(RemoveCo2eFactor, {
  path: 'materials/:material/carbon-factor/:unit/removal',
  async subject(visit) {
    const { list, name, factors } = await loadMaterial(visit);
    const from = visit.submittedField('hidden.from:string') ?? visit.query['from'];
    const removed = factors.filter((one) => one.unit === visit.params['unit'] && (from ?? one.from) === one.from);
    const details = (
      <>
        <h2>{name}</h2>
        {removed.map((one) => (
          <p>{describeFactor(visit, one)}</p>
        ))}
      </>
    );
    return { ...list, details, from };
  },
  hidden: ({ from }) => defined({ from }),
  text: (words) => words.custody.factors.removal,
});
