// A tour of the record of a restore. It has no route: only a starting service sends its command.
import { leaveRestoreMarker, readRestoreMarker, recordRestore } from '#app/backups/restore-marker.ts';
import { EVERYBODY } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const restores: CastTour = {
  sight: { BackupRestored: EVERYBODY },

  async walk(town) {
    const { service } = town.service;
    leaveRestoreMarker(service.config.data, await town.head(), town.in({}));
    await recordRestore(service, readRestoreMarker(service.config.data)!);
  },
};
