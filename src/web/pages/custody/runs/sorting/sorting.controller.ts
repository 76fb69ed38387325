// Routes for sorting a heap. One form brings the material to a facility and records the run.
import { Controller } from '@nestjs/common';
import { RegisterParty } from '#community/parties/party.commands.ts';
import { findLotUnchecked, materialCustodyView, type LotRow } from '#custody';
import { loadCatalogue } from '#web/pages/custody/lots/inline-registration.ts';
import { loadProtectedMaterialsHint } from '#web/pages/custody/lots/protected.ts';
import { Acting, Command, ForLinkedPersons, ForRoles, notFound, SeeOther, type Html } from '#http';
import { commandIdOfRequest, defined, derivedId } from '#kernel';
import { Forms } from '#web/forms.ts';
import { toAmountField } from '#web/kit/amount.tsx';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { DescribeFacility } from '#custody/runs/facilities/facility.commands.ts';
import { facilityById, productionView } from '#custody/runs';
import { runRejections } from '#custody/runs/rejections.ts';
import { FacilitySupply } from '../facilities/supplying.ts';
import { RunRecording } from '../recording/run-recording.ts';
import { renderRunRejection } from '../refusal.tsx';
import { assertRunFits, FilledSorting, readSortedAmount } from './sorting.form.ts';
import { SortingPage } from './sorting.page.tsx';
import { listSortingFacilities, maySort, nameOfFacilityToAdd, recallSorting, sortingPath } from './sorting.ts';
import { withSpoilageWarning } from '../../holds/spoilage.tsx';

const supplyCommandId = (commandId: string): string => derivedId(commandId, 'supply');

async function requireHeap(visit: Visit): Promise<LotRow> {
  const id = visit.params['lot'] ?? '';
  const lot = findLotUnchecked(await visit.read(materialCustodyView), id);
  return lot && (visit.viewer.member || maySort(visit, lot)) ? lot : notFound('lot', id);
}

/** If a run is refused after its material was brought, the form goes on with that part, so that none moves twice. */
async function findPartAlreadyBrought(visit: Visit): Promise<LotRow | undefined> {
  const { refused, viewer } = visit;
  if (!refused || refused.rejection.name === 'IdempotencyKeyReused') return undefined;
  const commandId = commandIdOfRequest(viewer.person ?? '', refused.typed.get('idempotency-key') ?? '');
  const custody = await visit.read(materialCustodyView);
  const transfer = custody.transfer.get(derivedId(supplyCommandId(commandId)));
  return transfer && findLotUnchecked(custody, transfer.lot);
}

@Controller('lots/:lot/sorting')
export class SortingPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly recording: RunRecording,
    private readonly supplying: FacilitySupply,
  ) {}

  @Page('')
  async sorting(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const heap = await requireHeap(visit);
    const brought = await findPartAlreadyBrought(visit);
    const lot = brought ?? heap;
    const custody = await visit.read(materialCustodyView);
    const receiver = custody.transfer.get(lot.transfer ?? '')?.to ?? '';
    const isOnItsWay = visit.people.party.get(receiver)?.kind === 'facility';
    const onArrival = isOnItsWay ? { ...lot, custodian: receiver, transfer: null } : lot;
    const facilities = await listSortingFacilities(visit, onArrival);
    const main = SortingPage({
      visit,
      lot,
      custody,
      isOnItsWay,
      isBrought: brought !== undefined,
      facilities,
      ...(await recallSorting(visit, heap, facilities)),
      facilityToAdd: await nameOfFacilityToAdd(visit, heap),
      catalogue: await loadCatalogue(visit),
      protectedHint: await loadProtectedMaterialsHint(visit),
      refusal: await renderRunRejection(visit),
    });
    const { title } = visit.words.custody.runs.sorting;
    return this.pages.show(visit, { title, alone: true, main: await withSpoilageWarning(visit, [lot], main) });
  }

  @Form('facility', 'sorting')
  @ForRoles('steward')
  async addFacility(@Acting() acting: Acting, @Visiting() visit: Visit): Promise<SeeOther> {
    const heap = await requireHeap(visit);
    const name = await nameOfFacilityToAdd(visit, heap);
    if (name === undefined) return new SeeOther(sortingPath(heap.key));
    const registration = Object.assign(new RegisterParty(), { kind: 'facility', name });
    const facility = derivedId(acting.commandId);
    const description = Object.assign(new DescribeFacility(), { facility, type: 'other', state: 'in-use' });
    return this.forms.carryOutWith(registration, description, acting, sortingPath(heap.key));
  }

  @Form('', 'sorting')
  @ForLinkedPersons()
  async sort(
    @Command(FilledSorting) filled: FilledSorting,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const heap = await requireHeap(visit);
    if (!maySort(visit, heap)) throw runRejections.MayNotRun();
    const facility = facilityById(await visit.read(productionView), visit.people, visit.viewer, filled.facility);
    if (!facility) throw runRejections.NoSuchFacility();
    const run = await this.recording.prepareCommand(visit, filled, acting);
    const quantity = readSortedAmount(visit, filled, run);
    if (!this.forms.isRepeat(acting)) assertRunFits({ material: heap.material, quantity }, run, facility);

    const seen = { visit, facility, custody: await visit.read(materialCustodyView) };
    const amount = toAmountField(visit, quantity.amount);
    const supply = { facility: facility.facility, lot: heap.key, amount, ...defined({ when: filled.when }) };
    const bringing = { ...acting, commandId: supplyCommandId(acting.commandId) };
    const isThere = heap.custodian === facility.facility;
    const lot = isThere ? heap.key : await this.supplying.moveToFacility(seen, supply, bringing);
    const command = Object.assign(run, { inputs: [{ lot, quantity }] });
    return this.forms.carryOut(command, acting, ({ id }) => `/runs/${id}`);
  }
}
