// Containers: the list, packing, and the page that a container's label opens.
import { Controller } from '@nestjs/common';
import { IntersectionType, OmitType } from '@nestjs/mapped-types';
import {
  AcceptContainer,
  DeclineContainer,
  MoveContainer,
  OfferContainer,
  PackLots,
  RecordContainerAcceptance,
  RegisterContainer,
  UnpackLots,
  WithdrawContainer,
} from '#custody/containers/container.commands.ts';
import { listVisibleContainers, lotsInside, type ContainerRow } from '#custody/containers/containers.queries.ts';
import { containersView } from '#custody/containers';
import {
  viewerActsFor,
  partiesBarredFrom,
  lotById,
  materialCustodyView,
  missingConfirmationRoles,
  transferById,
  type OfferEnds,
} from '#custody';
import { protocolStatusView } from '#governance';
import {
  Acting,
  Command,
  ForLinkedPersons,
  notFound,
  PublicUrl,
  SeeOther,
  type Acknowledgement,
  type Html,
} from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { ChosenRecipient, InlineRegistration, ChosenPlace, ownerOfNewPlace } from '../lots/inline-registration.ts';
import { listRecipients } from '../lots/recipients.ts';
import { loadRuleRefusal } from '../enforcement/refusal.ts';
import { ContainerPage } from './container.page.tsx';
import { readContainer, withNameOrNumber } from './named.ts';
import { ContainersPage } from './containers.page.tsx';
import { PackPage } from './pack.page.tsx';
import { isRecordedOnBehalf, isSale } from '../recorded-handovers/handover-options.ts';
import { derivedId } from '#kernel';
import { withSpoilageWarning } from '../holds/spoilage.tsx';

class FilledContainer extends IntersectionType(OmitType(RegisterContainer, ['place'] as const), ChosenPlace) {}

class FilledMove extends IntersectionType(OmitType(MoveContainer, ['place'] as const), ChosenPlace) {}

class FilledOffer extends IntersectionType(OmitType(OfferContainer, ['to'] as const), ChosenRecipient) {}

/** A sold container's delivery note and prices are on the page of its sale. */
function pathAfterHandover(visit: Visit, taken: RecordContainerAcceptance, done: Acknowledgement): string {
  const ends = done.events.map(({ data }) => data as OfferEnds).find(({ passes }) => passes);
  return isSale(visit, ends) ? `/sales/${taken.offer}` : `/containers/${taken.container}`;
}

async function requireContainerFromPath(visit: Visit): Promise<ContainerRow> {
  const id = visit.params['container'] ?? '';
  return (await readContainer(visit, id)) ?? notFound('container', id);
}

@Controller('containers')
export class ContainerPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly adding: InlineRegistration,
    private readonly publicUrl: PublicUrl,
  ) {}

  @Page('')
  async containers(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const tables = await visit.read(containersView);
    const page = listVisibleContainers(tables, visit.viewer, { after: visit.query['cursor'] || undefined, limit: 25 });
    const rows = page.rows.map((row) => ({
      ...withNameOrNumber(visit, row),
      lots: tables.packed.count({ container: row.key }),
    }));
    const main = ContainersPage({ visit, rows, next: page.next });
    return this.pages.show(visit, { title: visit.words.custody.containers.title, main });
  }

  @Page('new')
  async fresh(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.showPackPage(visit, undefined);
  }

  @Page(':container/packings/new')
  async more(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.showPackPage(visit, await requireContainerFromPath(visit));
  }

  @Page(':container')
  async container(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { viewer, people, now, isPast, query } = visit;
    if (viewer.person === undefined) return new SeeOther(visit.signInPath);
    const row = await requireContainerFromPath(visit);
    const tables = await visit.read(materialCustodyView);
    const governance = await visit.read(protocolStatusView);
    const lots = lotsInside(await visit.read(containersView), row.key).flatMap(
      (lot) => lotById(tables, viewer, lot) ?? [],
    );
    const offers = lots.flatMap(({ transfer }) => transferById(tables, viewer, transfer ?? '') ?? []);
    const holds = !isPast && viewerActsFor(visit, row.custodian, 'transfers');
    const rules = { people, governance, now };
    const findBarredParties = () =>
      new Map(
        [...new Set(lots.map(({ material }) => material))].flatMap((material) => [
          ...partiesBarredFrom(rules, material),
        ]),
      );
    const listUnconfirmed = (taker?: string) =>
      offers.filter(
        (one) => missingConfirmationRoles(rules, { ...one, madeOf: tables.lot.get(one.lot)?.madeOf }, taker).length > 0,
      );
    const mayOffer = holds && row.offer === null && lots.length > 0;
    const main = ContainerPage({
      visit,
      tables,
      row,
      lots,
      holds,
      offer: offers[0],
      unconfirmed: listUnconfirmed().map(({ lot }) => lot),
      isConfirmedByOthers: listUnconfirmed(viewer.person).length === 0,
      recipients: mayOffer
        ? await listRecipients(visit, row.custodian, findBarredParties(), query['member'] || undefined)
        : undefined,
      refusal: await loadRuleRefusal(visit),
      address: `${this.publicUrl.url}/containers/${row.key}`,
    });
    return this.pages.show(visit, { title: row.name, main: await withSpoilageWarning(visit, lots, main) });
  }

  @Form('', 'fresh')
  @ForLinkedPersons()
  async register(
    @Command(FilledContainer) filled: FilledContainer,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { name, lots = [] } = filled;
    const tables = await visit.read(materialCustodyView);
    const first = lots[0] && (lotById(tables, visit.viewer, lots[0]) ?? notFound('lot', lots[0]));
    // Without a lot, the command is rejected before its place is checked.
    const place = first
      ? await this.adding.resolvePlace(visit, acting, filled, ownerOfNewPlace(visit, first))
      : filled.place;
    const command = Object.assign(new RegisterContainer(), { name, lots, place });
    return this.forms.carryOut(command, acting, ({ id }) => `/containers/${id}`);
  }

  @Form(':container/packings', 'more')
  @ForLinkedPersons()
  pack(@Command(PackLots) command: PackLots, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/containers/${command.container}`);
  }

  @Form(':container/unpackings', 'container')
  @ForLinkedPersons()
  unpack(@Command(UnpackLots) command: UnpackLots, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/containers/${command.container}`);
  }

  @Form(':container/moves', 'container')
  @ForLinkedPersons()
  async move(
    @Command(FilledMove) filled: FilledMove,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { key: container, custodian } = await requireContainerFromPath(visit);
    const place = await this.adding.resolvePlace(visit, acting, filled, custodian);
    const command = Object.assign(new MoveContainer(), { container, place });
    return this.forms.carryOut(command, acting, `/containers/${command.container}`);
  }

  /** A recipient without an account gets the lots at once, unless a second person has to confirm first. */
  @Form(':container/offers', 'container')
  @ForLinkedPersons()
  async offer(
    @Command(FilledOffer) filled: FilledOffer,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { key: container } = await requireContainerFromPath(visit);
    const to = await this.adding.resolveRecipient(visit, acting, filled);
    const command = Object.assign(new OfferContainer(), { container, to, passes: filled.passes });
    if (!isRecordedOnBehalf(visit, filled.to, to))
      return this.forms.carryOut(command, acting, `/containers/${container}`);
    const taken = Object.assign(new RecordContainerAcceptance(), { container, offer: derivedId(acting.commandId) });
    return this.forms.carryOutWith(command, taken, acting, (done) => pathAfterHandover(visit, taken, done));
  }

  @Form(':container/offers/:offer/collection', 'container')
  @ForLinkedPersons()
  collected(
    @Command(RecordContainerAcceptance) command: RecordContainerAcceptance,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, (done) => pathAfterHandover(visit, command, done));
  }

  @Form(':container/offers/:offer/acceptance', 'container')
  @ForLinkedPersons()
  accept(@Command(AcceptContainer) command: AcceptContainer, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/containers/${command.container}`);
  }

  @Form(':container/offers/:offer/refusal', 'container')
  @ForLinkedPersons()
  decline(@Command(DeclineContainer) command: DeclineContainer, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, '/containers');
  }

  @Form(':container/offers/:offer/withdrawal', 'container')
  @ForLinkedPersons()
  withdraw(@Command(WithdrawContainer) command: WithdrawContainer, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/containers/${command.container}`);
  }

  private async showPackPage(visit: Visit, container: ContainerRow | undefined): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    if (visit.isPast) return new SeeOther(visit.to('/containers'));
    const main = PackPage({ visit, container, tables: await visit.read(materialCustodyView) });
    return this.pages.show(visit, {
      title: visit.words.custody.containers.pack.title,
      alone: true,
      main,
    });
  }
}
