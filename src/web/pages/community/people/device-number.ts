// A short number that identifies a new device, so that a member can read it aloud to a steward.
import { formatLotNumber } from '#web/pages/custody/lots/naming.ts';

export const deviceNumberOf = (identity: string): string => formatLotNumber(identity.slice(0, 8));
