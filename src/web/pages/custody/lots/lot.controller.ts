// Routes for a lot's page, whose permanent URL is on the lot's label, and for the actions on that page.
import { Controller } from '@nestjs/common';
import { coversMaterial } from '#community';
import {
  AcceptOffer,
  ConfirmTransfer,
  DeclineOffer,
  GiveUpOwnership,
  OfferCustody,
  WithdrawOffer,
} from '#custody/lots/lot.commands.ts';
import { CustodyChains } from '#custody/custody-chain/custody-chain.service.ts';
import { RequestMaterial } from '#custody/lots/request.commands.ts';
import {
  chainOfCustody,
  datedAsItHappened,
  withoutCancelledLinks,
  lotById,
  publicLotFactsOf,
  materialCustodyView,
  type CustodyTables,
  type LotRow,
} from '#custody';
import { lotPathAfterLoan } from '../loans/after-loan.ts';
import { RecordAcceptance } from '#custody/recorded-handovers/recorded-handover.commands.ts';
import {
  votesAwaitingBallot,
  barriersCovering,
  listDatedBindings,
  protocolsCovering,
  mandatesView,
  protocolStatusView,
  type GovernanceTables,
} from '#governance';
import { Acting, Command, ForLinkedPersons, notFound, PublicUrl, SeeOther, Views, type Html } from '#http';
import { instantOf, maySee } from '#kernel';
import { CommandExecutor } from '#runtime';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Histories } from '#web/pages/history/record/histories.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { loadLotActions } from './actions.ts';
import { loadLotPageParts } from './capabilities.ts';
import { withLaterEntries } from '../ledger/later.page.tsx';
import { custodyTimelineMarks, type PresentLotState } from './lot.ts';
import { LotPage } from './lot.page.tsx';
import { renderAvailability } from './availability.tsx';
import { inputsOf, formatLotName } from './naming.ts';
import { loadRuleRefusal } from '../enforcement/refusal.ts';
import { LotNotYetTakenInPage, PublicLotPage } from './public-lot.page.tsx';
import { ledgerView } from '#custody/ledger';

/** The open votes on protocols for this material in which the reader has not voted yet. */
function awaitedVotesOnMaterial(
  { viewer, people, now, isPast }: Visit,
  governance: GovernanceTables,
  material: string,
): readonly { readonly proposal: string; readonly title: string }[] {
  if (isPast || !viewer.member || viewer.person === undefined) return [];
  return votesAwaitingBallot(governance, viewer.person, { people, now }).filter(({ proposal }) => {
    const measure = governance.proposal.get(proposal)?.measure;
    return measure?.kind === 'adopt-protocol' && measure.clauses.some((clause) => coversMaterial(clause, material));
  });
}

@Controller('lots')
export class LotPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly histories: Histories,
    private readonly views: Views,
    private readonly publicUrl: PublicUrl,
    private readonly executor: CommandExecutor,
    private readonly chains: CustodyChains,
  ) {}

  @Page(':lot')
  async lot(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const id = visit.params['lot'] ?? '';
    const tables = await visit.read(materialCustodyView);
    const row = lotById(tables, visit.viewer, id);
    return row ? this.showFullPage(visit, tables, row) : this.showPublicPage(visit, id);
  }

  @Form(':lot/offers', 'lot')
  @ForLinkedPersons()
  offer(@Command(OfferCustody) command: OfferCustody, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/lots/${command.lot}`);
  }

  @Form(':lot/offers/:transfer/acceptance', 'lot')
  @ForLinkedPersons()
  accept(@Command(AcceptOffer) command: AcceptOffer, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, (done) => lotPathAfterLoan(done, command.lot));
  }

  @Form(':lot/offers/:transfer/refusal', 'lot')
  @ForLinkedPersons()
  decline(@Command(DeclineOffer) command: DeclineOffer, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, (done) => lotPathAfterLoan(done, command.lot));
  }

  @Form(':lot/offers/:transfer/withdrawal', 'lot')
  @ForLinkedPersons()
  withdraw(@Command(WithdrawOffer) command: WithdrawOffer, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, (done) => lotPathAfterLoan(done, command.lot));
  }

  @Form(':lot/offers/:transfer/confirmation', 'lot')
  @ForLinkedPersons()
  confirm(@Command(ConfirmTransfer) command: ConfirmTransfer, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, (done) => lotPathAfterLoan(done, command.lot));
  }

  @Form(':lot/offers/:transfer/collection', 'lot')
  @ForLinkedPersons()
  collected(@Command(RecordAcceptance) command: RecordAcceptance, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/lots/${command.lot}`);
  }

  @Form(':lot/requests', 'lot')
  @ForLinkedPersons()
  ask(@Command(RequestMaterial) command: RequestMaterial, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/lots/${command.lot}`);
  }

  @Form(':lot/relinquishment', 'lot')
  @ForLinkedPersons()
  giveUp(@Command(GiveUpOwnership) command: GiveUpOwnership, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/lots/${command.lot}`);
  }

  private async showFullPage(visit: Visit, tables: CustodyTables, row: LotRow): Promise<Html> {
    const { viewer, now } = visit;
    const governance = await visit.read(protocolStatusView);
    const mandates = await visit.read(mandatesView);
    const chain = withoutCancelledLinks(chainOfCustody(tables, viewer, row.key));
    const present = visit.isPast ? await this.loadPresentState(visit, row) : undefined;
    const parts = await loadLotPageParts(visit, row, tables);
    const isOnHold = parts.some((part) => part.isOnHold);
    const props = {
      visit,
      tables,
      row,
      chain: datedAsItHappened(await visit.read(ledgerView), chain),
      spans: await this.chains.read(row.key, visit.position, viewer),
      parts,
      availability: await renderAvailability({ visit, row, isOnHold, folds: this.executor.folds }),
      bindings: listDatedBindings(governance, row.material, now, inputsOf(row)),
      barriers: barriersCovering(mandates, row.material, now, inputsOf(row)),
      votes: awaitedVotesOnMaterial(visit, governance, row.material),
      actions: await loadLotActions(visit, tables, governance, row.key),
      refusal: await loadRuleRefusal(visit),
      present: present && {
        ...present,
        chain: datedAsItHappened((await this.views.read(ledgerView)).tables, present.chain),
      },
      address: `${this.publicUrl.url}/lots/${row.key}`,
    };
    const marks = custodyTimelineMarks(visit, present?.chain ?? chain);
    return this.pages.show(visit, {
      title: formatLotName(visit, row.key),
      marks,
      replay: await this.histories.loadReplayControls(visit, row.key),
      main: await withLaterEntries(visit, { lot: row.key }, LotPage(props)),
    });
  }

  private async loadPresentState({ viewer, say }: Visit, lot: LotRow): Promise<PresentLotState> {
    const [custody, governance] = await Promise.all([
      this.views.read(materialCustodyView),
      this.views.read(protocolStatusView),
    ]);
    return {
      row: lotById(custody.tables, viewer, lot.key),
      chain: withoutCancelledLinks(chainOfCustody(custody.tables, viewer, lot.key)),
      bindings: protocolsCovering(governance.tables, lot.material, instantOf(say.now), inputsOf(lot)),
    };
  }

  /**
   * The page for readers who may not see the lot. Anyone may see who owns and holds it now, but not who did in the
   * past. A party's representative can also request the lot.
   */
  private async showPublicPage(visit: Visit, id: string): Promise<Html | SeeOther> {
    const { tables } = await this.views.read(materialCustodyView);
    const told = publicLotFactsOf(tables, id) ?? notFound('lot', id);
    const { viewer } = visit;
    const { materials } = visit.words;
    const [intake] = maySee(viewer, ['community']) ? chainOfCustody(tables, viewer, id) : [];
    if (visit.isPast && !intake) return new SeeOther(visit.path);
    if (intake)
      return this.pages.show(visit, {
        title: materials.title,
        main: await withLaterEntries(visit, { lot: id }, LotNotYetTakenInPage({ visit, intake })),
      });
    const governance = await visit.read(protocolStatusView);
    const props = {
      visit,
      lot: id,
      told,
      actions: await loadLotActions(visit, tables, governance, id),
      refusal: await loadRuleRefusal(visit),
    };
    return this.pages.show(visit, { title: materials.title, main: PublicLotPage(props) });
  }
}
