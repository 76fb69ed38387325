// Decides on a material's CO₂e factors. Only stewards enter and remove them.
import { communityRejections, holdsRole, type Material, type Membership } from '#community';
import {
  accept,
  decider,
  defined,
  defineRejections,
  ignoreUnknown,
  quantity,
  refuse,
  type Act,
  type Decision,
} from '#kernel';
import type { RemoveCo2eFactor, SetCo2eFactor } from './factor.commands.ts';
import type { FactorEvent, FactorId } from './factor.events.ts';

const factorRejections = defineRejections({
  NoSuchFactor: [404, 'this material has no such CO₂e factor', 'Somebody may have removed it already.'],
});

type Factors = readonly FactorId[];

interface FactorContext extends Act {
  readonly membership: Membership;
  readonly material: Material;
}

const toRemoval = (data: FactorId): FactorEvent => ({ type: 'Co2eFactorRemoved', data });

/** A command without a day is about all periods. */
const selectFactors = (factors: Factors, { unit, from }: RemoveCo2eFactor): Factors =>
  factors.filter((one) => one.unit === unit && (from === undefined || one.from === from));

export const factorDecider = decider<FactorEvent, Factors>()({
  name: 'carbon-factors',
  initial: [],
  evolve(factors, { type, data: { material, unit, from } }) {
    const others = factors.filter((one) => one.unit !== unit || one.from !== from);
    if (type === 'Co2eFactorSet') return [...others, { material, unit, ...defined({ from }) }];
    return type === 'Co2eFactorRemoved' ? others : ignoreUnknown(factors, type);
  },
  decide: {
    SetCo2eFactor(command: SetCo2eFactor, factors: Factors, context: FactorContext): Decision<FactorEvent> {
      const { material, unit, amount, source, from } = command;
      if (!holdsRole(context.membership, 'steward')) return refuse(communityRejections.StewardRequired());
      if (context.material.status === 'absent')
        return refuse(communityRejections.NotInTheCatalogue({ materials: [material] }));
      const replaced = command.keepsLater ? [] : selectFactors(factors, command).filter((one) => one.from !== from);
      const data = { material, unit, ...defined({ from }), avoided: quantity(amount, 'KGM'), source: source.trim() };
      return accept(...replaced.map(toRemoval), { type: 'Co2eFactorSet', data });
    },

    RemoveCo2eFactor(command: RemoveCo2eFactor, factors: Factors, context: FactorContext): Decision<FactorEvent> {
      if (!holdsRole(context.membership, 'steward')) return refuse(communityRejections.StewardRequired());
      const removed = selectFactors(factors, command);
      return removed.length > 0 ? accept(...removed.map(toRemoval)) : refuse(factorRejections.NoSuchFactor());
    },
  },
});
