// Reads a lot's chain of custody, for the API and for pages.
import { Injectable } from '@nestjs/common';
import { findFirstPositionInFormat } from '#event-log';
import { protocolStatusView } from '#governance';
import { LogReader, nextStep, Views } from '#http';
import { readsCommunity, type Viewer } from '#kernel';
import type { ReaderOf, Tables, View } from '#runtime';
import { breachesView } from '../breaches/breaches.view.ts';
import { ledgerView } from '../ledger/ledger.view.ts';
import type { CustodyTables } from '../material-custody/material-custody.queries.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { salesView } from '../trade/sales.view.ts';
import {
  findEndOfLot,
  listLinksSinceIntake,
  toSpan,
  type ChainTables,
  type DatedLink,
  type Span,
} from './custody-chain.ts';
import { findOutcomeOfEntry, listRules, readOutcomeOfReport, type HandoverJudged } from './finding.ts';
import { PastRules } from './past-rules.service.ts';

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

  /** Oldest first. Non-members get only the spans that they had a part in, without findings. */
  async read(lot: string, position: number, viewer: Viewer): Promise<Span[]> {
    const tables = await this.readTables(position);
    const links = listLinksSinceIntake(tables, viewer, lot);
    const readHandover = readsCommunity(viewer) ? await this.createHandoverReader(tables.custody, position) : undefined;
    const spans: Span[] = [];
    for (const [index, link] of links.entries()) {
      if (index % SPANS_PER_TURN === SPANS_PER_TURN - 1) await nextStep();
      const handover = readHandover ? await readHandover(link) : null;
      spans.push(toSpan(link, links[index + 1]?.at ?? findEndOfLot(tables, lot), handover));
    }
    return spans;
  }

  async readTables(position: number): Promise<ChainTables> {
    return {
      custody: await this.readAt(materialCustodyView, position),
      ledger: await this.readAt(ledgerView, position),
    };
  }

  /** Returns the function that tells what came of a link's handover, as known at a log position. */
  private async createHandoverReader(custody: CustodyTables, position: number) {
    const sales = await this.readAt(salesView, position);
    const breaches = await this.readAt(breachesView, position);
    const governance = await this.readAt(protocolStatusView, position);
    const judgingSince = findFirstPositionInFormat(this.log, JUDGING_FORMAT);
    const rules = new PastRules(this.views, this.log);

    return async ({ lot, since, transfer, statedAt, enteredAt }: DatedLink): Promise<HandoverJudged | null> => {
      if (transfer === null) return null;
      const { material, to, sentAt, enteredFor } = custody.transfer.require(transfer);
      const covered = { material, madeOf: custody.lot.getAt(lot, since)?.madeOf ?? [] };
      const then = await rules.covering(covered, statedAt, since);
      const facts = { transfer, statedAt, inForce: listRules(then) };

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
        return { ...facts, ...readOutcomeOfReport(governance, broke, predates) };
      }

      const isKeepersLateSale = sold?.kind === 'outside' && sentAt !== null && enteredFor?.includes(to) === true;
      const whenEntered = statedAt === enteredAt ? then : await rules.covering(covered, enteredAt, since);
      const isJudgedOnItsDay = isKeepersLateSale && since > judgingSince;
      const isToOutsider = custody.outsider.get(to) !== undefined;
      return { ...facts, ...findOutcomeOfEntry(then, whenEntered, { isJudgedOnItsDay, isToOutsider }) };
    };
  }

  private async readAt<T extends Tables>(view: View<T>, position: number): Promise<ReaderOf<T>> {
    return (await this.views.read(view, { asOf: position, waitFor: position })).tables;
  }
}
