// The number that identifies a new device. It is short enough to read aloud.
import { formatLotNumber } from '#custody/lots/pages/naming.ts';

export const deviceNumberOf = (identity: string): string => formatLotNumber(identity.slice(0, 8));
