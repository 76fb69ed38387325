// Decides on adding materials to the catalogue.
import { holdsRole, material, type Material, type MaterialEvent, type Membership } from '#community';
import { accept, decider, defineRejections, refuse, type Act } from '#kernel';
import type { RegisterMaterial } from './material.commands.ts';

export { materialStream, type Material, type MaterialEvent } from '#community';

const materialRejections = defineRejections({
  MaterialAlreadyRegistered: [
    409,
    'the catalogue already has a material with this code',
    'Use that material, or choose another code.',
  ],
  NotClassified: [
    400,
    'a material needs either a waste code or a product class, but not both',
    'Enter the six-digit code for waste, or a product class for anything else.',
  ],
  NotACataloguer: [403, 'only keepers and stewards can add to the catalogue', 'Ask one of them to add the material.'],
});

interface CatalogueContext extends Act {
  /** The actor's membership. */
  readonly membership: Membership;
}

export const catalogueDecider = decider<MaterialEvent, Material>()({
  ...material,
  decide: {
    RegisterMaterial(command: RegisterMaterial, state: Material, { membership }: CatalogueContext) {
      if (!holdsRole(membership, 'keeper') && !holdsRole(membership, 'steward'))
        return refuse(materialRejections.NotACataloguer());
      const { material, name, wasteCode, productClass } = command;
      if ((wasteCode === undefined) === (productClass === undefined)) return refuse(materialRejections.NotClassified());
      if (state.status === 'registered') return refuse(materialRejections.MaterialAlreadyRegistered({ material }));
      const named = { material, name };
      return accept({
        type: 'MaterialRegistered',
        data: wasteCode === undefined ? { ...named, productClass: productClass as string } : { ...named, wasteCode },
      });
    },
  },
});
