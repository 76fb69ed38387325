// The view of the CO₂e factors that the community has entered.
import { oneOf, temporal, view } from '#runtime';
import type { FactorEvent, FactorUnit } from './factor.events.ts';

export const factorKey = (material: string, unit: string): string => `${material} ${unit}`;

export const factorsView = view<FactorEvent>()({
  name: 'co2e-factors',
  version: 1,
  tables: {
    /** Keyed by `factorKey`. `amount` is the kilograms of CO₂e avoided by one `unit` of the material. */
    factor: temporal({ material: 'text', unit: oneOf<FactorUnit>(), amount: 'text', source: 'text' }),
  },
  project: {
    Co2eFactorSet({ data: { material, unit, avoided, source } }, { factor }) {
      const [key, row] = [factorKey(material, unit), { material, unit, amount: avoided.amount, source }];
      if (factor.current(key)) factor.change(key, row);
      else factor.open(key, row);
    },
    Co2eFactorRemoved: ({ data: { material, unit } }, { factor }) => factor.close(factorKey(material, unit)),
  },
});
