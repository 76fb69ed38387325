// Every tour, in the order in which they are walked.
import { adoption } from '../chronicle/adoption/tour.ts';
import { dashboards } from '../chronicle/dashboards/tour.ts';
import { documentaries } from '../chronicle/documentaries/tour.ts';
import { live } from '../chronicle/live/tour.ts';
import { media } from '../chronicle/media/tour.ts';
import { neighbours } from '../chronicle/neighbours/tour.ts';
import { stories } from '../chronicle/stories/tour.ts';
import { accessKeys } from '../community/access-keys/tour.ts';
import { charter } from '../community/charter/tour.ts';
import { evidence } from '../community/evidence/tour.ts';
import { membership } from '../community/membership/tour.ts';
import { parties } from '../community/parties/tour.ts';
import { people } from '../community/people/tour.ts';
import { phones } from '../community/phones/tour.ts';
import { register } from '../community/register/tour.ts';
import { containers } from '../custody/containers/tour.ts';
import { corrections } from '../custody/corrections/tour.ts';
import { counts } from '../custody/counts/tour.ts';
import { enforcement } from '../custody/enforcement/tour.ts';
import { handovers } from '../custody/handovers/tour.ts';
import { heaps } from '../custody/heaps/tour.ts';
import { holds } from '../custody/holds/tour.ts';
import { intake } from '../custody/intake/tour.ts';
import { ledger } from '../custody/ledger/tour.ts';
import { limits } from '../custody/limits/tour.ts';
import { lots } from '../custody/lots/tour.ts';
import { movements } from '../custody/movements/tour.ts';
import { factors } from '../custody/factors/tour.ts';
import { brought } from '../custody/brought/tour.ts';
import { paydays } from '../custody/paydays/tour.ts';
import { names } from '../custody/names/tour.ts';
import { runs } from '../custody/runs/tour.ts';
import { loans } from '../custody/loans/tour.ts';
import { breaches } from '../custody/breaches/tour.ts';
import { trade } from '../custody/trade/tour.ts';
import { recordedHandovers } from '../custody/recorded-handovers/tour.ts';
import { tickets } from '../custody/tickets/tour.ts';
import { trust } from '../custody/trust/tour.ts';
import { callsForHelp } from '../defence/calls-for-help/tour.ts';
import { gatherings } from '../defence/gatherings/tour.ts';
import { incidents } from '../defence/incidents/tour.ts';
import { network } from '../defence/network/tour.ts';
import { response } from '../defence/response/tour.ts';
import { sabotage } from '../defence/sabotage/tour.ts';
import { siphoning } from '../defence/siphoning/tour.ts';
import { operations } from '../engine/http/tour.ts';
import { council } from '../governance/council/tour.ts';
import { delegation } from '../governance/delegation/tour.ts';
import { deliberation } from '../governance/deliberation/tour.ts';
import { polls } from '../governance/polls/tour.ts';
import { departure } from '../governance/departure/tour.ts';
import { disputes } from '../governance/disputes/tour.ts';
import { enactment } from '../governance/enactment/tour.ts';
import { paperVotes } from '../governance/paper-votes/tour.ts';
import { privacy } from '../governance/privacy/tour.ts';
import { proposals } from '../governance/proposals/tour.ts';
import { room } from '../governance/room/tour.ts';
import { sessions } from '../governance/sessions/tour.ts';
import { showOfHands } from '../governance/show-of-hands/tour.ts';
import { suspensions } from '../governance/suspensions/tour.ts';
import { voting } from '../governance/voting/tour.ts';
import { cases } from '../history/cases/tour.ts';
import { proofs } from '../history/proofs/tour.ts';
import { record } from '../history/record/tour.ts';
import { alerts } from '../personal/alerts/tour.ts';
import { erasure } from '../personal/erasure/tour.ts';
import { myPage } from '../personal/my-page/tour.ts';
import { notices } from '../personal/notices/tour.ts';
import type { Sight } from './sight.ts';
import type { CastTour, YardTour } from './tour.ts';
import { restores } from '../community/restores/tour.ts';

export const CAST_TOURS: Readonly<Record<string, CastTour>> = {
  charter,
  people,
  phones,
  parties,
  membership,
  register,
  evidence,
  accessKeys,
  restores,
  proposals,
  deliberation,
  polls,
  voting,
  delegation,
  privacy,
  sessions,
  showOfHands,
  room,
  council,
  suspensions,
  departure,
  enactment,
  disputes,
  paperVotes,
  lots,
  enforcement,
  limits,
  trust,
  sabotage,
  notices,
  myPage,
  operations,
};

export const YARD_TOURS: Readonly<Record<string, YardTour>> = {
  movements,
  intake,
  corrections,
  handovers,
  recordedHandovers,
  trade,
  breaches,
  loans,
  tickets,
  heaps,
  counts,
  containers,
  runs,
  ledger,
  names,
  brought,
  paydays,
  factors,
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
  dashboards,
  documentaries,
  adoption,
  neighbours,
  erasure,
};

export const TOURS = [...Object.values(CAST_TOURS), ...Object.values(YARD_TOURS)];

/** Who may see each event, according to the tours. */
export const SIGHT: Sight = Object.fromEntries(TOURS.flatMap(({ sight }) => Object.entries(sight)));
