import { Matches, ValidateBy } from 'class-validator';
import { Doc, IsText, Optional, WithoutSpaces, PublicText } from '#validation';
import { HAZARDOUS_WASTE } from './hazardous-waste.ts';
import { MATERIAL_CODE } from '../lot-state/material-code.commands.ts';

const WASTE_CODE = /^\s*(0[1-9]|1[0-9]|20) ?[0-9]{2} ?[0-9]{2} ?\*?\s*$/;

const hazardIsMarked = {
  validate: (code: string) => !HAZARDOUS_WASTE.has(code),
  defaultMessage: () =>
    'the list of waste marks $value as hazardous: write $value*, or choose the code for the non-hazardous kind',
};

/** Accepts a code as the European List of Waste prints it (`17 05 03*`), and stores it without spaces. */
export const IsWasteCode = (): PropertyDecorator => (target, property) => {
  WithoutSpaces()(target, property);
  Matches(WASTE_CODE, {
    message: '$property must be a six-digit code from the European List of Waste, followed by * if it is hazardous',
  })(target, property);
  ValidateBy({ name: 'hazardIsMarked', validator: hazardIsMarked })(target, property);
};

export class RegisterMaterial {
  @Doc('The material’s code in the catalogue, such as `pet-flakes`.')
  @Matches(MATERIAL_CODE, { message: 'material must be up to 64 lower-case letters, digits and hyphens' })
  readonly material!: string;

  @Doc('The material’s name.')
  @IsText(200)
  @PublicText()
  readonly name!: string;

  @Doc('Its code in the European List of Waste: six digits, with or without spaces, and `*` if it is hazardous.')
  @Optional()
  @IsWasteCode()
  readonly wasteCode?: string;

  @Doc('The product class, for a material that is not waste.')
  @Optional()
  @IsText(200)
  @PublicText()
  readonly productClass?: string;
}
