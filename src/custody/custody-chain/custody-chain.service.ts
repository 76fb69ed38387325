// Reads a lot's chain of custody, for the API and for pages.
import { Injectable } from '@nestjs/common';
import { findFirstPositionInFormat } from '#event-log';
import { protocolStatusView } from '#governance';
import { LogReader, nextStep, Views } from '#http';
import { readsCommunity, type Viewer } from '#kernel';
import type { ReaderOf, Tables, View } from '#runtime';
import { breachesView } from '../breaches/breaches.view.ts';
import { correctionsView } from '../corrections/corrections.view.ts';
import { ledgerView } from '../ledger/ledger.view.ts';
import { findLotUnchecked } from '../material-custody/lots.queries.ts';
import type { CustodyTables } from '../material-custody/material-custody.queries.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { salesView } from '../trade/sales.view.ts';
import type { ChainTables } from './ancestry.ts';
import { listTenures, type DatedLink, type Span } from './custody-chain.ts';
import {
  findOutcomeOfEntry,
  listRules,
  readOutcomeOfReport,
  type HandoverJudged,
  type Outcome,
  type RuleInForce,
} from './finding.ts';
import { PastRules } from './past-rules.service.ts';
import { dateVersion, listVersionsCovering, overlaps } from './rule-times.ts';

/** Late sales have been judged on their own day since this event format. */
const JUDGING_FORMAT = 5;

/** How many spans to read before other requests get a turn. */
const SPANS_PER_TURN = 50;

@Injectable()
export class CustodyChains {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
  ) {}

  /** Oldest first. Non-members get only the spans that they had a part in, without rules and findings. */
  async read(lot: string, position: number, viewer: Viewer): Promise<Span[]> {
    const tables = await this.readTables(position);
    const tenures = listTenures(tables, viewer, lot);
    const [first] = tenures;
    const row = findLotUnchecked(tables.custody, lot);
    if (!first || !row || !readsCommunity(viewer))
      return tenures.map(({ tenure }) => ({ ...tenure, rules: [], handover: null }));

    const governance = await this.readAt(protocolStatusView, position);
    const past = new PastRules(this.views, this.log);
    const covered = { material: row.material, madeOf: row.madeOf ?? [] };
    const versions = await listVersionsCovering(governance, past, covered, first.tenure.from);
    const readHandover = await this.createHandoverReader(tables.custody, past, versions, position);
    const spans: Span[] = [];
    for (const [index, { tenure, link }] of tenures.entries()) {
      if (index % SPANS_PER_TURN === SPANS_PER_TURN - 1) await nextStep();
      const rules = versions.filter((one) => overlaps(one, tenure));
      spans.push({ ...tenure, rules, handover: link ? await readHandover(link) : null });
    }
    return spans;
  }

  async readTables(position: number): Promise<ChainTables> {
    return {
      custody: await this.readAt(materialCustodyView, position),
      ledger: await this.readAt(ledgerView, position),
      corrections: await this.readAt(correctionsView, position),
    };
  }

  /** Returns the function that tells what came of a link's handover, as known at a log position. */
  private async createHandoverReader(
    custody: CustodyTables,
    rules: PastRules,
    versions: readonly RuleInForce[],
    position: number,
  ) {
    const sales = await this.readAt(salesView, position);
    const breaches = await this.readAt(breachesView, position);
    const governance = await this.readAt(protocolStatusView, position);
    const judgingSince = findFirstPositionInFormat(this.log, JUDGING_FORMAT);

    return async ({ lot, since, transfer, statedAt, enteredAt }: DatedLink): Promise<HandoverJudged | null> => {
      if (transfer === null) return null;
      const { material, to, sentAt, enteredFor } = custody.transfer.require(transfer);
      const covered = { material, madeOf: custody.lot.getAt(lot, since)?.madeOf ?? [] };
      const then = await rules.covering(covered, statedAt, since);
      const toJudged = ({ finding, because }: Outcome): HandoverJudged => ({
        transfer,
        statedAt,
        inForce: listRules(then).map((one) => dateVersion(governance, versions, one, statedAt)),
        finding,
        because: because.map((one) => dateVersion(governance, versions, one, statedAt)),
      });

      const sold = sales.line.get(transfer);
      const report = sold && breaches.ofSale.get(sold.sale);
      const breach = report && breaches.breach.require(report.breach);
      const line = breach?.lines.find((one) => one.transfer === transfer);
      if (breach && line) {
        const { occurredAt, enteredAt: reportedAt } = breach;
        const broke = line.broke.map((rule) => [rule, occurredAt] as const);
        const predates = await Promise.all(
          line.predates.map(async (rule) => [rule, await rules.findStart(rule, occurredAt, reportedAt)] as const),
        );
        return toJudged(readOutcomeOfReport(governance, broke, predates));
      }

      const isKeepersLateSale = sold?.kind === 'outside' && sentAt !== null && enteredFor?.includes(to) === true;
      const whenEntered = statedAt === enteredAt ? then : await rules.covering(covered, enteredAt, since);
      const isJudgedOnItsDay = isKeepersLateSale && since > judgingSince;
      const isToOutsider = custody.outsider.get(to) !== undefined;
      return toJudged(findOutcomeOfEntry(then, whenEntered, { isJudgedOnItsDay, isToOutsider }));
    };
  }

  private async readAt<T extends Tables>(view: View<T>, position: number): Promise<ReaderOf<T>> {
    return (await this.views.read(view, { asOf: position, waitFor: position })).tables;
  }
}
