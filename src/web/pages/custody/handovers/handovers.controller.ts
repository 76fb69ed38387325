// The Handovers tab, and forms for offering a load, accepting it, explaining a difference and requesting material.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { loadLaterSteps } from '../trade/later-steps.ts';
import { AddArrivalPhotos } from '#custody/handovers/photos.commands.ts';
import { ExplainDifference } from '#custody/handovers/difference.commands.ts';
import {
  loansView,
  lotById,
  materialCustodyView,
  lotPermissionsFor,
  requestById,
  saleLineOf,
  salesView,
  transferById,
  type LotEvent,
  type TransferRow,
} from '#custody';
import { defenceLogView, findEvidence } from '#defence/defence-log';
import { protocolStatusView } from '#governance';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, type Html } from '#http';
import { renderHandoverCases } from '#web/pages/history/cases/on-subject.tsx';
import { CommandExecutor } from '#runtime';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { loadLotActions } from '../lots/actions.ts';
import { InlineRegistration } from '../lots/inline-registration.ts';
import { loadRuleRefusal } from '../enforcement/refusal.ts';
import { renderForeseenRefusal } from '../recorded-handovers/foreseen-refusal.tsx';
import { ArrivalPage } from './arrival.page.tsx';
import { loadMaterialChoices, RequestMaterialPage } from './asking.page.tsx';
import {
  toAcceptOfferCommand,
  FilledArrival,
  FilledOffer,
  FilledRequest,
  toOfferCommand,
  toRequestMaterialCommand,
} from './handovers.form.ts';
import { giverNameOf } from './load.tsx';
import { OfferPage } from './offer.page.tsx';
import { HandoversPage } from './overview.page.tsx';
import { loadHandoversOverview } from './overview.ts';
import { RecordPage } from './record.page.tsx';
import { formatSaleName } from '../trade/wording.ts';
import { isRecordedOnBehalf } from '../recorded-handovers/handover-options.ts';
import { RecordHandover } from '#custody/recorded-handovers/recorded-handover.commands.ts';
import { withSpoilageWarning } from '../holds/spoilage.tsx';

/** Loads the data that all handover pages need. Asks anonymous visitors to sign in. */
async function loadHandoverPageData(visit: Visit) {
  if (visit.viewer.person === undefined) assertMembersOnly(visit.viewer);
  const tables = await visit.read(materialCustodyView);
  const governance = await visit.read(protocolStatusView);
  const loans = await visit.read(loansView);
  return {
    visit,
    tables,
    governance,
    loans,
    refusal: await loadRuleRefusal(visit),
  };
}

async function requireTransferFromPath(visit: Visit): Promise<TransferRow> {
  const id = visit.params['transfer'] ?? '';
  return transferById(await visit.read(materialCustodyView), visit.viewer, id) ?? notFound('transfer', id);
}

@Controller()
export class HandoverPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly adding: InlineRegistration,
    private readonly executor: CommandExecutor,
  ) {}

  @Page('transfers')
  async overview(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const main = HandoversPage(await loadHandoversOverview(visit));
    return this.pages.show(visit, { title: visit.words.custody.handovers.overview.title, main });
  }

  @Page('lots/:lot/handover')
  async offering(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const {
      viewer,
      params: { lot = '' },
      query,
      refused,
      words,
    } = visit;
    const seen = await loadHandoverPageData(visit);
    const row = lotById(seen.tables, viewer, lot) ?? notFound('lot', lot);
    const actions = await loadLotActions(visit, seen.tables, seen.governance, lot);
    if (!actions?.permissions.offer.may && !refused) return new SeeOther(visit.to(`/lots/${lot}`));
    const request = requestById(seen.tables, viewer, refused?.typed.get('request') ?? query['request'] ?? '');
    const foreseen = await renderForeseenRefusal(visit, [{ row, fields: query }], this.executor);
    return this.pages.show(visit, {
      title: words.materials.offer.title,
      scripts: ['handover'],
      main: await withSpoilageWarning(visit, [row], OfferPage({ ...seen, row, actions, request, foreseen })),
    });
  }

  /** Redirects to the offered lot, because a part that was split off needs a new label. */
  @Form('lots/:lot/handover', 'offering')
  @ForLinkedPersons()
  async offer(
    @Command(FilledOffer) filled: FilledOffer,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const offer = toOfferCommand(visit, filled, this.executor.folds);
    const to = await this.adding.resolveRecipient(visit, acting, filled);
    // What has already gone to somebody without an account needs no answer, and is judged on its own day.
    const hasGone = offer.occurredAt && !offer.request && isRecordedOnBehalf(visit, filled.to, to);
    const { expiresAt: _, ...handover } = offer;
    return this.forms.carryOut(
      hasGone ? Object.assign(new RecordHandover(), handover, { to }) : Object.assign(offer, { to }),
      acting,
      (done) => `/lots/${done.dataOf<LotEvent>('CustodyOffered').lot}`,
    );
  }

  @Page('transfers/:transfer/arrival')
  async arrival(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { viewer, people, now, isPast, refused, words } = visit;
    const seen = { ...(await loadHandoverPageData(visit)), transfer: await requireTransferFromPath(visit) };
    const { tables, governance, transfer } = seen;
    const page = {
      title: words.custody.handovers.arrival.title({ giver: giverNameOf(visit, transfer) }),
    } as const;
    if (
      !isPast &&
      transfer.state === 'offered' &&
      lotPermissionsFor(tables, { viewer, people, governance, now }, transfer.lot)?.answer.may
    ) {
      return this.pages.show(visit, { ...page, alone: true, scripts: ['arrival'], main: ArrivalPage(seen) });
    }
    const sold = saleLineOf(await visit.read(salesView), viewer, transfer.key);
    if (sold?.state === 'cancelled') return new SeeOther(visit.to(`/sales/${sold.sale}`));
    if (transfer.state !== 'accepted' && !refused) return new SeeOther(visit.to(`/lots/${transfer.lot}`));
    const defence = await visit.read(defenceLogView);
    const photos = (transfer.evidence ?? []).flatMap((hash) => findEvidence(defence, viewer, hash) ?? []);
    const cases = await renderHandoverCases(visit, transfer);
    const line = transfer.state === 'accepted' ? sold : undefined;
    const later = await loadLaterSteps(visit, transfer.key);
    const title = line ? formatSaleName(visit, line.sale) : page.title;
    return this.pages.show(visit, { title, main: RecordPage({ ...seen, photos, cases, line, later }) });
  }

  @Form('transfers/:transfer/arrival', 'arrival')
  @ForLinkedPersons()
  async accept(
    @Command(FilledArrival) filled: FilledArrival,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    return this.forms.carryOut(
      toAcceptOfferCommand(visit, await requireTransferFromPath(visit), filled),
      acting,
      `/transfers/${filled.transfer}/arrival`,
    );
  }

  @Form('transfers/:transfer/explanation', 'arrival')
  @ForLinkedPersons()
  explain(@Command(ExplainDifference) command: ExplainDifference, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/transfers/${command.transfer}/arrival`);
  }

  @Form('transfers/:transfer/evidence', 'arrival')
  @ForLinkedPersons()
  addPhoto(@Command(AddArrivalPhotos) command: AddArrivalPhotos, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/transfers/${command.transfer}/arrival`);
  }

  @Page('requests/new')
  async asking(@Visiting() visit: Visit): Promise<Html> {
    const { title } = visit.words.custody.handovers.asking;
    return this.pages.show(visit, {
      title,
      main: RequestMaterialPage({ ...(await loadHandoverPageData(visit)), choices: await loadMaterialChoices(visit) }),
    });
  }

  @Form('requests', 'asking')
  @ForLinkedPersons()
  ask(
    @Command(FilledRequest) filled: FilledRequest,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    return this.forms.carryOut(toRequestMaterialCommand(visit, filled), acting, ({ id }) => `/requests/${id}`);
  }
}
