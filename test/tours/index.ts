// Every tour.
import type { Tour } from './tour.ts';
import { intake } from '../custody/intake/tour.ts';
import { corrections } from '../custody/corrections/tour.ts';
import { handovers } from '../custody/handovers/tour.ts';
import { sales } from '../custody/sales/tour.ts';
import { names } from '../custody/names/tour.ts';
import { tickets } from '../custody/tickets/tour.ts';
import { heaps } from '../custody/heaps/tour.ts';
import { counts } from '../custody/counts/tour.ts';
import { containers } from '../custody/containers/tour.ts';
import { runs } from '../custody/runs/tour.ts';
import { record } from '../history/record/tour.ts';
import { cases } from '../history/cases/tour.ts';
import { proofs } from '../history/proofs/tour.ts';
import { incidents } from '../defence/incidents/tour.ts';
import { callsForHelp } from '../defence/calls-for-help/tour.ts';
import { gatherings } from '../defence/gatherings/tour.ts';
import { siphoning } from '../defence/siphoning/tour.ts';
import { network } from '../defence/network/tour.ts';
import { alerts } from '../personal/alerts/tour.ts';
import { response } from '../defence/response/tour.ts';
import { holds } from '../custody/holds/tour.ts';
import { media } from '../chronicle/media/tour.ts';
import { stories } from '../chronicle/stories/tour.ts';
import { live } from '../chronicle/live/tour.ts';
import { documentaries } from '../chronicle/documentaries/tour.ts';
import { adoption } from '../chronicle/adoption/tour.ts';
import { neighbours } from '../chronicle/neighbours/tour.ts';
import { erasure } from '../personal/erasure/tour.ts';
import { ledger } from '../custody/ledger/tour.ts';

const places: Tour = {
  sight: { PlaceRegistered: ['party'] },
  async walk({ does, reads, rana, meridian }) {
    await does(rana, 'POST /places', { name: 'Depot', party: meridian });
    await reads(rana, '/places');
  },
};

export const TOURS = {
  places,
  intake,
  corrections,
  handovers,
  sales,
  tickets,
  heaps,
  counts,
  containers,
  runs,
  ledger,
  names,
  record,
  cases,
  proofs,
  incidents,
  callsForHelp,
  gatherings,
  siphoning,
  network,
  alerts,
  response,
  holds,
  media,
  stories,
  live,
  documentaries,
  adoption,
  neighbours,
  erasure,
};

/** Types of events whose visibility a tour checks, or its capability's own tests. */
export const TOURED = Object.values(TOURS).flatMap(({ sight, checkedElsewhere = [] }) => [
  ...Object.keys(sight),
  ...checkedElsewhere,
]);
