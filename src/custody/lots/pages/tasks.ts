// Tasks that come from offers, requests and the yard.
import { materialCustody, offersTo, type CustodyTables } from '#custody';
import type { Task, Waiting } from '#personal/my-page';
import { tasksFrom } from '#web/feature-pages.ts';
import { Visit } from '#web/visit.ts';
import { custodyTasks } from './capabilities.ts';
import { looseOffers } from '../../containers/pages/offers.ts';
import { what } from './naming.ts';
import { whatWasAsked } from './requests.ts';
import { facilitiesTended } from './worked.ts';

const MOST = 20;

/** For example, `302 kg of timber`. */
function lotNamed(visit: Visit, custody: CustodyTables, lotOrRequest: string): string {
  const row = custody.lot.get(lotOrRequest) ?? custody.emptied.get(lotOrRequest);
  if (row) return what(visit, custody, row);
  const request = custody.request.get(lotOrRequest);
  return request ? whatWasAsked(visit, custody, request) : '';
}

export async function materialsTasks(visit: Visit, waiting: Waiting): Promise<Task[]> {
  const custody = await visit.read(materialCustody);
  const unlessMe = (party: string) => (party === visit.viewer.person ? undefined : visit.name(party));
  // An offered container is one task, not one for each of its lots.
  const toFacilities = facilitiesTended(visit).flatMap((facility) => offersTo(custody, facility, MOST));
  const offers = looseOffers(custody, [...waiting.offers, ...toFacilities]);
  const { waits } = visit.words.today;
  const from = tasksFrom(visit, { ...waiting, offers });
  return [
    ...from('offers', 'normal', ({ lot, from: giver, to, expiresAt }) => ({
      href: `/lots/${lot}`,
      title: waits.offers.title(lotNamed(visit, custody, lot), visit.name(giver), unlessMe(to)),
      deadline: expiresAt ?? undefined,
    })),
    ...from('requests', 'normal', ({ key, party, lot }) => ({
      href: `/requests/${key}`,
      title: waits.requests.title(visit.name(party), lotNamed(visit, custody, lot ?? key)),
    })),
    ...from('overdue', 'normal', ({ key, custodian }) => ({
      href: `/lots/${key}`,
      title: waits.overdue.title(lotNamed(visit, custody, key), visit.name(custodian)),
    })),
    ...(await custodyTasks(visit)),
  ];
}
