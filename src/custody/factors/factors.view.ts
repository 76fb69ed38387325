// The view of the CO₂e factors that the community has entered.
import { oneOf, temporal, view, type Read, type ReaderOf } from '#runtime';
import { FIGURE_UNITS, materialKey, type FigureUnit } from '../ledger/figures.ts';
import type { FactorEvent, FactorId } from './factor.events.ts';

const tables = {
  /** `amount` is the kilograms of CO₂e avoided by one `unit` of the material. */
  factor: temporal({ material: 'text', unit: oneOf<FigureUnit>(), amount: 'text', source: 'text', from: 'text?' }, [
    ['material'],
  ]),
};

export type FactorTables = ReaderOf<typeof tables>;
export type Factor = Read<typeof tables.factor.columns>;

const factorKey = (id: FactorId): string => (id.from ? `${materialKey(id)} ${id.from}` : materialKey(id));

/** A material's factors, by unit, and the earliest first. */
export const listFactorsOf = ({ factor }: FactorTables, material: string): Factor[] =>
  [...factor.scan({ material })].toSorted(
    (a, b) => FIGURE_UNITS.indexOf(a.unit) - FIGURE_UNITS.indexOf(b.unit) || (a.key < b.key ? -1 : 1),
  );

export const factorsView = view<FactorEvent>()({
  name: 'carbon-factors',
  version: 2,
  tables,
  project: {
    Co2eFactorSet({ data }, { factor }) {
      const { material, unit, avoided, source, from = null } = data;
      factor.put(factorKey(data), { material, unit, amount: avoided.amount, source, from });
    },
    Co2eFactorRemoved: ({ data }, { factor }) => factor.close(factorKey(data)),
  },
});
