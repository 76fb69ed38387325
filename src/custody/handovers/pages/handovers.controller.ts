// Pages and forms for offering a load, accepting it, explaining a difference and requesting material.
import { Controller } from '@nestjs/common';
import { AddArrivalPhotos, ExplainDifference } from '../index.ts';
import {
  lotById,
  materialCustody,
  mayWith,
  requestById,
  transferById,
  type LotEvent,
  type TransferRow,
} from '#custody';
import { defenceLog, evidenceOnFile } from '#defence/defence-log';
import { mandatesView, membersOnly, protocolStatus } from '#governance';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, type Html } from '#http';
import { casesOnHandover } from '#history/cases/pages/on-subject.tsx';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { actsOf } from '../../lots/pages/acts.ts';
import { Adding } from '../../lots/pages/adding.ts';
import { explainedRefusal } from '../../enforcement/pages/refusal.ts';
import { ArrivalPage } from './arrival.page.tsx';
import { AskingPage } from './asking.page.tsx';
import { acceptanceOf, FilledArrival, FilledOffer, FilledRequest, offerOf, requestOf } from './handovers.form.ts';
import { giverOf } from './load.tsx';
import { OfferPage } from './offer.page.tsx';
import { RecordPage } from './record.page.tsx';

/** Loads the data that all handover pages need. Asks anonymous visitors to sign in. */
async function seenBy(visit: Visit) {
  if (visit.viewer.person === undefined) membersOnly(visit.viewer);
  const [tables, governance] = [await visit.read(materialCustody), await visit.read(protocolStatus)];
  return { visit, tables, governance, refusal: explainedRefusal(visit, governance, await visit.read(mandatesView)) };
}

async function transferOf(visit: Visit): Promise<TransferRow> {
  const id = visit.params['transfer'] ?? '';
  return transferById(await visit.read(materialCustody), visit.viewer, id) ?? notFound('transfer', id);
}

@Controller()
export class HandoverPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly adding: Adding,
  ) {}

  @Page('lots/:lot/handover')
  async offering(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const {
      viewer,
      params: { lot = '' },
      query,
      refused,
      words,
    } = visit;
    const seen = await seenBy(visit);
    const row = lotById(seen.tables, viewer, lot) ?? notFound('lot', lot);
    const acts = await actsOf(visit, seen.tables, seen.governance, lot);
    if (!acts?.may.offer.may && !refused) return new SeeOther(visit.to(`/lots/${lot}`));
    const request = requestById(seen.tables, viewer, refused?.typed.get('request') ?? query['request'] ?? '');
    return this.pages.show(visit, {
      title: words.materials.offer.title,
      section: 'materials',
      main: OfferPage({ ...seen, row, acts, request }),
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
    const offer = offerOf(visit, filled);
    return this.forms.carryOut(
      Object.assign(offer, { to: await this.adding.chosenRecipient(visit, acting, filled) }),
      acting,
      (done) => `/lots/${done.dataOf<LotEvent>('CustodyOffered').lot}`,
    );
  }

  @Page('transfers/:transfer/arrival')
  async arrival(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { viewer, people, now, isPast, refused, words } = visit;
    const seen = { ...(await seenBy(visit)), transfer: await transferOf(visit) };
    const { tables, governance, transfer } = seen;
    const page = {
      title: words.custody.handovers.arrival.title(giverOf(visit, transfer)),
      section: 'materials',
    } as const;
    if (
      !isPast &&
      transfer.state === 'offered' &&
      mayWith(tables, { viewer, people, governance, now }, transfer.lot)?.answer.may
    ) {
      return this.pages.show(visit, { ...page, alone: true, scripts: ['arrival'], main: ArrivalPage(seen) });
    }
    if (transfer.state !== 'accepted' && !refused) return new SeeOther(visit.to(`/lots/${transfer.lot}`));
    const defence = await visit.read(defenceLog);
    const photos = ((transfer.evidence ?? []) as readonly string[]).flatMap(
      (hash) => evidenceOnFile(defence, viewer, hash) ?? [],
    );
    const cases = await casesOnHandover(visit, transfer);
    return this.pages.show(visit, { ...page, main: RecordPage({ ...seen, photos, cases }) });
  }

  @Form('transfers/:transfer/arrival', 'arrival')
  @ForLinkedPersons()
  async accept(
    @Command(FilledArrival) filled: FilledArrival,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    return this.forms.carryOut(
      acceptanceOf(visit, await transferOf(visit), filled),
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
    return this.pages.show(visit, { title, section: 'materials', main: AskingPage(await seenBy(visit)) });
  }

  @Form('requests', 'asking')
  @ForLinkedPersons()
  ask(
    @Command(FilledRequest) filled: FilledRequest,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    return this.forms.carryOut(requestOf(visit, filled), acting, ({ id }) => `/requests/${id as string}`);
  }
}
