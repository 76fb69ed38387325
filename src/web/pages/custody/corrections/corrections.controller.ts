// Page routes for choosing an entry, correcting it, and confirming, declining or acknowledging a correction.
import { Controller } from '@nestjs/common';
import type { VNode } from 'preact';
import { charter, CHARTER_STREAM } from '#community';
import { loadSalePageParts } from '../lots/capabilities.ts';
import {
  AcknowledgeCorrection,
  ConfirmCorrection,
  DropCorrection,
  type CorrectEntry,
} from '#custody/corrections/correction.commands.ts';
import { isOurFigure } from '#custody/corrections/correction.ts';
import { type CorrectionRow, type EntryRow, findArrivalEntry } from '#custody/corrections/corrections.queries.ts';
import { loadTrail } from '#custody/corrections/history.ts';
import { loadFormerStock } from '#custody/corrections/never-left.ts';
import { loaderOfCachedStreams } from '#custody/lots/leaving.ts';
import {
  correctionById,
  correctionsView,
  correctorsOfEntry,
  findCorrections,
  findLotEntry,
  isUnread,
  listLotEntries,
  mayCorrect,
  type CorrectionTables,
} from '#custody/corrections';
import {
  type CustodyTables,
  findLotUnchecked,
  type LedgerTables,
  ledgerView,
  listTransfers,
  materialCustodyView,
} from '#custody';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, type Acknowledgement, type Html } from '#http';
import { CommandExecutor } from '#runtime';
import { Forms } from '#web/forms.ts';
import { parseTypedQuantity } from '#web/kit/amount.tsx';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { assertSalesChecked, renderReachedSales } from '../trade/reached-sales.tsx';
import { CorrectionPage } from './correction.page.tsx';
import { renderEnterAgain } from './enter-again.tsx';
import { toCorrectEntryCommand, FilledCorrection, FilledStrikingOut } from './entry.form.ts';
import { EntryPage } from './entry.page.tsx';
import { EntriesPage } from './lists.page.tsx';
import { describeAuthor, listPartiesTold } from './corrections.ts';

const correctionPathOf = ({ id }: Acknowledgement): string => `/corrections/${id}`;

/** The disputes about the handovers that a correction changed, and the links to open one. */
function renderDisputes(visit: Visit, tables: CorrectionTables, custody: CustodyTables, row: CorrectionRow) {
  const handovers =
    row.state === 'made' ? listTransfers(custody, visit.viewer, { lot: row.bookedOn ?? row.lot }).rows : [];
  const changed = handovers.filter(({ key }) => {
    const arrival = findArrivalEntry(tables, key);
    return arrival && arrival.entry >= row.entry && arrival.entry < row.since && arrival.since >= row.since;
  });
  return loadSalePageParts(
    visit,
    changed.map((transfer) => ({ transfer, name: undefined })),
  );
}

@Controller()
export class CorrectionPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly executor: CommandExecutor,
  ) {}

  @Page('lots/:lot/entries')
  entries(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const {
      viewer,
      params: { lot = '' },
      query: { cursor },
    } = visit;
    return this.showToSignedInReader(visit, (tables, custody, ledger) => {
      if (!findLotUnchecked(custody, lot)) notFound('lot', lot);
      const page = listLotEntries(tables, viewer, lot, { after: cursor });
      return EntriesPage({ visit, custody, ledger, tables, lot, page });
    });
  }

  @Page('lots/:lot/entries/:entry')
  entry(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const {
      viewer,
      params: { lot = '', entry: position = '' },
    } = visit;
    return this.showToSignedInReader(visit, async (tables, custody, ledger) => {
      const entry = findLotEntry(tables, viewer, lot, Number(position)) ?? notFound('entry', position);
      return EntryPage({
        visit,
        custody,
        ledger,
        entry,
        author: describeAuthor(visit, tables, entry),
        mayCorrect: mayCorrect(visit, tables, entry),
        asksAboutRest: this.asksAboutRest(visit, tables, entry),
        sales: await renderReachedSales(visit, this.executor, [{ lot, entry: entry.entry }]),
        rows: findCorrections(tables, viewer, { lot, entry: entry.entry }).rows,
      });
    });
  }

  @Form('lots/:lot/entries/:entry/amount', 'entry')
  @ForLinkedPersons()
  correct(
    @Command(FilledCorrection) filled: FilledCorrection,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const quantity = parseTypedQuantity(visit, 'amount', filled.amount, filled.unit);
    const command = toCorrectEntryCommand(filled, filled.reason, quantity);
    return this.correctEntry(Object.assign(command, filled.rest === 'lost' && { isLost: true }), acting, visit);
  }

  @Form('lots/:lot/entries/:entry/striking', 'entry')
  @ForLinkedPersons()
  strike(
    @Command(FilledStrikingOut) filled: FilledStrikingOut,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    return this.correctEntry(toCorrectEntryCommand(filled, filled.why), acting, visit);
  }

  @Page('corrections/:correction')
  correction(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const {
      viewer,
      params: { correction: id = '' },
    } = visit;
    return this.showToSignedInReader(visit, async (tables, custody, ledger) => {
      const row = correctionById(tables, viewer, id) ?? notFound('correction', id);
      return CorrectionPage({
        visit,
        custody,
        ledger,
        row,
        correctors: correctorsOfEntry(visit.people, tables, row.proposedBy, row),
        sales: await renderReachedSales(visit, this.executor, row.state === 'waiting' ? [row] : []),
        told: await listPartiesTold(visit, row),
        isUnread: isUnread(tables, viewer, id),
        disputes: await renderDisputes(visit, tables, custody, row),
        enterAgain: await renderEnterAgain(visit, row),
      });
    });
  }

  @Form('corrections/:correction/confirmation', 'correction')
  @ForLinkedPersons()
  confirm(@Command(ConfirmCorrection) command: ConfirmCorrection, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/corrections/${command.correction}`);
  }

  @Form('corrections/:correction/refusal', 'correction')
  @ForLinkedPersons()
  drop(@Command(DropCorrection) command: DropCorrection, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/corrections/${command.correction}`);
  }

  @Form('corrections/:correction/acknowledgement', 'correction')
  @ForLinkedPersons()
  acknowledge(
    @Command(AcknowledgeCorrection) command: AcknowledgeCorrection,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, '/');
  }

  private asksAboutRest(visit: Visit, tables: CorrectionTables, entry: EntryRow): boolean {
    const { person = '' } = visit.viewer;
    const keepsBooks =
      visit.actsAs('keeper') || correctorsOfEntry(visit.people, tables, person, entry).empowered.includes(person);
    if (entry.cause !== 'arrival' || !keepsBooks) return false;
    const load = loaderOfCachedStreams(this.executor.folds);
    const trail = loadTrail(entry.lot, entry.entry, load);
    return (
      trail !== undefined &&
      isOurFigure({ trail, formerStock: loadFormerStock(trail, load(charter, CHARTER_STREAM), load) })
    );
  }

  private async correctEntry(command: CorrectEntry, acting: Acting, visit: Visit): Promise<SeeOther> {
    await assertSalesChecked(visit, this.executor, [{ ...command, quantity: command.quantity ?? null }]);
    return this.forms.carryOut(command, acting, correctionPathOf);
  }

  /**
   * Shows a page. A reader who is not signed in is redirected to sign in, because readers may arrive from a link in an
   * email.
   */
  private async showToSignedInReader(
    visit: Visit,
    draw: (tables: CorrectionTables, custody: CustodyTables, ledger: LedgerTables) => VNode | Promise<VNode>,
  ): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const main = await draw(
      await visit.read(correctionsView),
      await visit.read(materialCustodyView),
      await visit.read(ledgerView),
    );
    return this.pages.show(visit, { title: visit.words.custody.corrections.title, main });
  }
}
