// Tells the metrics where to read the service's state.
import { Injectable, Optional } from '@nestjs/common';
import { FeedReaders, Metrics } from '#engine/http/opening';
import { ObligationsRunner } from '#runtime';
import { BackupRunner } from '../backups/backup-runner.ts';
import { SendingParts } from '../mail-runner.ts';
import { ServiceReadiness } from '../service-readiness.ts';

@Injectable()
export class Gauges {
  constructor(
    metrics: Metrics,
    { log, executor }: SendingParts,
    readiness: ServiceReadiness,
    readers: FeedReaders,
    obligations: ObligationsRunner,
    @Optional() backups?: BackupRunner,
  ) {
    metrics.registerGauges({
      logPosition: () => log.head().position,
      logLagSeconds: () => log.status().lag / 1000,
      viewLag: () => readiness.viewLag(),
      cachedBytes: () => executor.folds.size,
      feedReaders: () => readers.count,
      overdueObligations: () => obligations.status().overdue,
      ready: () => readiness.report().ready,
      backupAgeSeconds: backups && (() => backups.ageInSeconds()),
    });
  }
}
