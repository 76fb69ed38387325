// What a new device is told from others by: short enough to be read out.
import { numberShown } from '#custody/lots/pages/naming.ts';

export const numberOf = (identity: string): string => numberShown(identity.slice(0, 8));
