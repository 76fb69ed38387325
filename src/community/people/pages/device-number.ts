// The number that identifies a new device. It is short enough to read aloud.
import { numberShown } from '#custody/lots/pages/naming.ts';

export const numberOf = (identity: string): string => numberShown(identity.slice(0, 8));
