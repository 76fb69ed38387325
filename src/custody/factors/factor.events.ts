// The events that enter and remove a material's CO₂e factors.
import { describeEvents, type Event, type Quantity } from '#kernel';
import type { FigureUnit } from '../ledger/figures.ts';
import { membersAnd } from '../lot-state/lot.events.ts';

/** The base units, in which the books are summed. A material can have one factor for each. */
export const factorStream = (material: string): string => `co2e-factors-${material}`;

type Co2eFactorSet = Event<
  'Co2eFactorSet',
  {
    readonly material: string;
    readonly unit: FigureUnit;
    /** The kilograms of CO₂e avoided by one `unit` of the material. Replaces any earlier factor for that unit. */
    readonly avoided: Quantity;
    /** Where the figure comes from. */
    readonly source: string;
  }
>;

export type FactorEvent =
  | Co2eFactorSet
  | Event<'Co2eFactorRemoved', { readonly material: string; readonly unit: FigureUnit }>;

export const factorEvents = describeEvents<FactorEvent>({
  Co2eFactorSet: { wire: 'custody.carbon-factor-set.v1', visibility: () => membersAnd() },
  Co2eFactorRemoved: { wire: 'custody.carbon-factor-removed.v1', visibility: () => membersAnd() },
});
