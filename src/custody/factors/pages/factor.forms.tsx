// The forms that enter and remove a material's CO₂e factor.
import { assertMembersOnly } from '#community';
import { materialCustodyView } from '#custody';
import { notFound } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import { decimalKind, lineKind } from '#web/command-form/fields.tsx';
import type { Visit } from '#web/visit.ts';
import { FIGURE_UNITS } from '../../ledger/figures.ts';
import { RemoveCo2eFactor, SetCo2eFactor } from '../factor.commands.ts';
import { describeFactor, formatFactor, loadFactorsOf, unitsOf } from './factors.ts';

/** The unit that the form was opened for. It is sent back, so that a concurrent change to that factor is noticed. */
const OPENED_FOR = 'opened-for';

async function loadMaterial(visit: Visit) {
  assertMembersOnly(visit.viewer);
  const code = visit.params['material'] ?? '';
  const tables = await visit.read(materialCustodyView);
  const { name } = tables.material.get(code) ?? notFound('material', code);
  const factors = await loadFactorsOf(visit, code);
  const list = { title: visit.words.custody.factors.title, href: '/carbon-factors' };
  return { list, name, factors, units: unitsOf(tables, code, factors) };
}

export const factorForm = commandForm(SetCo2eFactor, {
  path: 'materials/:material/carbon-factor',
  async subject(visit) {
    const { list, name, factors, units } = await loadMaterial(visit);
    const asked = visit.submittedField(OPENED_FOR) ?? visit.query['unit'];
    const unit = FIGURE_UNITS.find((one) => one === asked) ?? units[0] ?? 'KGM';
    const present = factors.find((one) => one.unit === unit);
    const details = (
      <>
        <input type="hidden" name={OPENED_FOR} value={unit} />
        <h2>{name}</h2>
        {factors.map((one) => (
          <p>
            {formatFactor(visit, one)} ·{' '}
            <a href={`/materials/${one.material}/carbon-factor/${one.unit}/removal`}>
              {visit.words.custody.factors.removal.title}
            </a>
          </p>
        ))}
      </>
    );
    return { ...list, details, saved: { unit, ...(present && { amount: present.amount, source: present.source }) } };
  },
  text: (words) => words.custody.factors.form,
  pickers: {
    unit: ({ words }) => FIGURE_UNITS.map((id) => ({ id, name: words.custody.factors.form.fields.unit.options[id] })),
  },
  lists: { amount: decimalKind, source: lineKind },
  saved: ({ saved }) => saved,
  skipsUnchanged: true,
  sample: ({ saved }) => ({ unit: saved.unit, amount: '0', source: '?' }),
});

export const removalForm = commandForm(RemoveCo2eFactor, {
  path: 'materials/:material/carbon-factor/:unit/removal',
  async subject(visit) {
    const { list, name, factors } = await loadMaterial(visit);
    const factor = factors.find(({ unit }) => unit === visit.params['unit']);
    const details = (
      <>
        <h2>{name}</h2>
        {factor && <p>{describeFactor(visit, factor)}</p>}
      </>
    );
    return { ...list, details };
  },
  text: (words) => words.custody.factors.removal,
});
