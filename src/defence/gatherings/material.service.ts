// Reads the views that a gathering's material report needs, as of its start and its end.
import { Injectable } from '@nestjs/common';
import { ledgerView, materialCustodyView } from '#custody';
import { defenceLogView } from '../defence-log/index.ts';
import { runInSteps, LogReader, Views } from '#http';
import { msOf } from '#kernel';
import type { GatheringDetails } from './gatherings.queries.ts';
import { buildMaterialReport, type MaterialReport } from './material-report.ts';

@Injectable()
export class MaterialReports {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
  ) {}

  /** Reports on the material recorded during the gathering, reading the log no further than `position`. */
  async reportFor({ site, startsAt, endsAt }: GatheringDetails, position: number): Promise<MaterialReport> {
    const lastPositionBefore = (at: string): number => Math.min(position, this.log.positionAt(msOf(at) - 1));
    const start = lastPositionBefore(startsAt);
    const end = lastPositionBefore(endsAt);
    const atEnd = { asOf: end, waitFor: end };
    const [atStart, custody, ledger, defence] = await Promise.all([
      this.views.read(materialCustodyView, { asOf: start, waitFor: start }),
      this.views.read(materialCustodyView, atEnd),
      this.views.read(ledgerView, atEnd),
      this.views.read(defenceLogView, atEnd),
    ]);
    const tables = { custody: custody.tables, ledger: ledger.tables, defence: defence.tables };
    return runInSteps(buildMaterialReport(site, { start, lotsAtStart: atStart.tables.lot, ...tables }));
  }
}
