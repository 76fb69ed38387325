// Decides on a material's CO₂e factors. Only stewards enter and remove them.
import { communityRejections, holdsRole, type Material, type Membership } from '#community';
import { accept, decider, defineRejections, ignoreUnknown, quantity, refuse, type Act, type Decision } from '#kernel';
import type { FigureUnit } from '../ledger/figures.ts';
import type { RemoveCo2eFactor, SetCo2eFactor } from './factor.commands.ts';
import type { FactorEvent } from './factor.events.ts';

const factorRejections = defineRejections({
  NoSuchFactor: [404, 'this material has no CO₂e factor in that unit', 'Somebody may have removed it already.'],
});

/** The units in which the material has a factor. */
type Units = readonly FigureUnit[];

interface FactorContext extends Act {
  readonly membership: Membership;
  readonly material: Material;
}

export const factorDecider = decider<FactorEvent, Units>()({
  name: 'carbon-factors',
  initial: [],
  evolve(units, { type, data }) {
    const others = units.filter((unit) => unit !== data.unit);
    if (type === 'Co2eFactorSet') return [...others, data.unit];
    return type === 'Co2eFactorRemoved' ? others : ignoreUnknown(units, type);
  },
  decide: {
    SetCo2eFactor(command: SetCo2eFactor, _: Units, context: FactorContext): Decision<FactorEvent> {
      const { material, unit, amount, source } = command;
      if (!holdsRole(context.membership, 'steward')) return refuse(communityRejections.StewardRequired());
      if (context.material.status === 'absent')
        return refuse(communityRejections.NotInTheCatalogue({ materials: [material] }));
      const avoided = quantity(amount, 'KGM');
      return accept({ type: 'Co2eFactorSet', data: { material, unit, avoided, source: source.trim() } });
    },

    RemoveCo2eFactor(command: RemoveCo2eFactor, units: Units, context: FactorContext): Decision<FactorEvent> {
      const { material, unit } = command;
      if (!holdsRole(context.membership, 'steward')) return refuse(communityRejections.StewardRequired());
      if (!units.includes(unit)) return refuse(factorRejections.NoSuchFactor());
      return accept({ type: 'Co2eFactorRemoved', data: { material, unit } });
    },
  },
});
