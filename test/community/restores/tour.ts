// A tour of the record of a restore. It has no route: only a starting service sends its command.
import { leaveRestoreMarker, readRestoreMarker, recordRestore } from '#app/backups/restore-marker.ts';
import { EVERYBODY } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';
import { Standing } from '#community/people/standing.service.ts';

export const restores: CastTour = {
  sight: { BackupRestored: EVERYBODY },

  async walk(town) {
    const { service } = town.service;
    leaveRestoreMarker(service.config.data, await town.head(), town.in({}));
    const checks = { isInvolved: () => false, isKeptToMembers: () => false };
    const standing = new Standing(service.stores.log, service.executor.folds, service.stores.clock, checks);
    await recordRestore({ ...service, ...service.stores, standing }, readRestoreMarker(service.config.data)!);
  },
};
