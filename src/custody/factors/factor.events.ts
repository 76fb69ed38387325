// The events that enter and remove a material's CO₂e factors.
import { describeEvents, type Day, type Event, type Quantity } from '#kernel';
import type { FigureUnit } from '../ledger/figures.ts';
import { membersAnd } from '../lot-state/lot.events.ts';

export const factorStream = (material: string): string => `co2e-factors-${material}`;

/** A material can have one factor for each unit and first day. */
export interface FactorId {
  readonly material: string;
  readonly unit: FigureUnit;
  /** The first day on which the factor holds. If left out, it holds from the beginning. */
  readonly from?: Day;
}

type Co2eFactorSet = Event<
  'Co2eFactorSet',
  FactorId & {
    /** The kilograms of CO₂e avoided by one `unit` of the material. Replaces the factor for that unit and first day. */
    readonly avoided: Quantity;
    /** Where the figure comes from. */
    readonly source: string;
  }
>;

export type FactorEvent = Co2eFactorSet | Event<'Co2eFactorRemoved', FactorId>;

export const factorEvents = describeEvents<FactorEvent>({
  Co2eFactorSet: { wire: 'custody.carbon-factor-set.v1', visibility: () => membersAnd() },
  Co2eFactorRemoved: { wire: 'custody.carbon-factor-removed.v1', visibility: () => membersAnd() },
});
