// Tasks that come from offers, requests and the yard.
import { loansView, materialCustodyView, listOpenOffersTo, type CustodyTables } from '#custody';
import type { Task } from '#personal/my-page';
import { createTaskListMapper, type ReadTasks } from '#web/task.ts';
import { Visit } from '#web/visit.ts';
import { custodyTasks } from './capabilities.ts';
import { offersOfUnpackedLots } from '../containers/offers.ts';
import { describeMaterialAmount } from './naming.ts';
import { describeRequestedMaterial } from './requests.ts';
import { unrepresentedFacilities } from './handled-parties.ts';
import { joinOffersOfSales } from '../trade/offers.ts';

const MAX_OFFERS = 20;

/** For example, `302 kg of timber`. */
function describeLotOrRequest(visit: Visit, custody: CustodyTables, lotOrRequest: string): string {
  const row = custody.lot.get(lotOrRequest) ?? custody.emptied.get(lotOrRequest);
  if (row) return describeMaterialAmount(visit, custody, row);
  const request = custody.request.get(lotOrRequest);
  return request ? describeRequestedMaterial(visit, custody, request) : '';
}

export const materialsTasks: ReadTasks = async (visit, waiting) => {
  const custody = await visit.read(materialCustodyView);
  const nameUnlessReader = (party: string) => (party === visit.viewer.person ? undefined : visit.name(party));
  // An offered container is one task, not one for each of its lots.
  const toFacilities = unrepresentedFacilities(visit).flatMap((facility) =>
    listOpenOffersTo(custody, facility, MAX_OFFERS),
  );
  const offers = await joinOffersOfSales(visit, offersOfUnpackedLots(custody, [...waiting.offers, ...toFacilities]));
  const { loan: loans } = await visit.read(loansView);
  const { waits } = visit.words.today;
  const from = createTaskListMapper(visit, waiting);
  return [
    ...offers.map(({ lot, from: giver, to, expiresAt, href, goods }): Task => ({
      kind: 'offers',
      urgency: 'normal',
      action: waits.offers.act,
      href,
      title:
        loans.get(lot)?.lender === to
          ? visit.words.custody.loans.tasks.confirm({ goods, borrower: visit.name(giver) })
          : waits.offers.title({ lot: goods, giver: visit.name(giver), receiver: nameUnlessReader(to) }),
      deadline: expiresAt ?? undefined,
    })),
    ...from('requests', 'normal', ({ key, party }) => ({
      href: `/requests/${key}`,
      title: waits.requests.title({ party: visit.name(party), lot: describeLotOrRequest(visit, custody, key) }),
    })),
    ...from('overdue', 'normal', ({ key, custodian }) => ({
      href: `/lots/${key}`,
      title: waits.overdue.title({ lot: describeLotOrRequest(visit, custody, key), holder: visit.name(custodian) }),
    })),
    ...(await custodyTasks(visit)),
  ];
};
