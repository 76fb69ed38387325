// A new material, as its page sends it.
import { IsWasteCode, RegisterMaterial } from '../../commands/index.ts';
import { IsText, Optional } from '#validation';
import { materialCodeOf, type Named } from '../../intake/pages/screens/index.ts';

export class FilledMaterial {
  @IsText(200)
  readonly name!: string;

  @Optional()
  @IsWasteCode()
  readonly wasteCode?: string;
}

/** The catalogue wants a class for whatever has no waste code. Nobody chose this one, so pages do not show it. */
export const UNCLASSIFIED = 'product';

export function materialOf({ name, wasteCode }: FilledMaterial, catalogue: readonly Named[] = []): RegisterMaterial {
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
