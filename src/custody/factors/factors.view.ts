// The view of the CO₂e factors that the community has entered.
import { oneOf, temporal, view } from '#runtime';
import { materialKey, type FigureUnit } from '../ledger/figures.ts';
import type { FactorEvent } from './factor.events.ts';

export const factorsView = view<FactorEvent>()({
  name: 'carbon-factors',
  version: 1,
  tables: {
    /** Keyed by `materialKey`. `amount` is the kilograms of CO₂e avoided by one `unit` of the material. */
    factor: temporal({ material: 'text', unit: oneOf<FigureUnit>(), amount: 'text', source: 'text' }),
  },
  project: {
    Co2eFactorSet({ data: { material, unit, avoided, source } }, { factor }) {
      factor.put(materialKey({ material, unit }), { material, unit, amount: avoided.amount, source });
    },
    Co2eFactorRemoved: ({ data: { material, unit } }, { factor }) => factor.close(materialKey({ material, unit })),
  },
});
