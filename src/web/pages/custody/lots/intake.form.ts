// The fields of the form for a new material, and the command that they become.
import { IsWasteCode, RegisterMaterial } from '#custody/lots/material.commands.ts';
import { IsText, Optional } from '#validation';
import { materialCodeOf, type Named } from '../intake/screens/index.ts';

export class FilledMaterial {
  @IsText(200)
  readonly name!: string;

  @Optional()
  @IsWasteCode()
  readonly wasteCode?: string;
}

/**
 * The product class given to a new material that has no waste code, because the catalogue requires one or the other.
 * Pages hide it, since nobody chose it.
 */
export const UNCLASSIFIED = 'product';

export function toRegisterMaterialCommand(
  { name, wasteCode }: FilledMaterial,
  catalogue: readonly Named[] = [],
): RegisterMaterial {
  const is = wasteCode === undefined ? { productClass: UNCLASSIFIED } : { wasteCode };
  return Object.assign(new RegisterMaterial(), {
    material: materialCodeOf(name, catalogue),
    name,
    ...is,
  });
}

export class FilledNewMaterial extends FilledMaterial {
  /** The page that the person came from. */
  @Optional()
  @IsText(500)
  readonly to?: string;
}
