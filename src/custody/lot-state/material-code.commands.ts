// Validates a material's code in a command or a query.
import { Matches } from 'class-validator';

/** Only lower-case letters, digits and hyphens, so that one material cannot be registered under two spellings. */
export const MATERIAL_CODE = /^[a-z0-9][a-z0-9-]{0,63}$/;

export const IsMaterialCode = (): PropertyDecorator =>
  Matches(MATERIAL_CODE, { message: '$property must be a material’s code in lower case, as listed by GET /materials' });
