// Reads the views that a gathering's material report needs, as of its start and its end.
import { Injectable } from '@nestjs/common';
import { materialCustody } from '#custody';
import { ledgerView } from '#custody/ledger';
import { defenceLog } from '../defence-log/index.ts';
import { inTurns, LogReader, Views } from '#http';
import { msOf } from '#kernel';
import type { GatheringSeen } from './gatherings.queries.ts';
import { materialAt, type MaterialReport } from './material.ts';

@Injectable()
export class MaterialReports {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
  ) {}

  /** Reports on the material recorded during the gathering, reading the log no further than `position`. */
  async of({ site, startsAt, endsAt }: GatheringSeen, position: number): Promise<MaterialReport> {
    const before = (at: string): number => Math.min(position, this.log.positionAt(msOf(at) - 1));
    const [start, end] = [before(startsAt), before(endsAt)];
    const atEnd = { asOf: end, waitFor: end };
    const [atStart, custody, ledger, defence] = await Promise.all([
      this.views.read(materialCustody, { asOf: start, waitFor: start }),
      this.views.read(materialCustody, atEnd),
      this.views.read(ledgerView, atEnd),
      this.views.read(defenceLog, atEnd),
    ]);
    const tables = { custody: custody.tables, ledger: ledger.tables, defence: defence.tables };
    return inTurns(materialAt(site, { start, lotsAtStart: atStart.tables.lot, ...tables }));
  }
}
