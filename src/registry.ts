// The registry: every event type, view, process and inquiry of the service. Worker threads load it, so nothing behind it is decorated.
import {
  actsView, applications, appointments, charterEvents, contactEvents, communityView, disclosureEvents, disclosuresView, foundersAdmission, invitationEvents, linkingPersons, membershipEvents,
  officeEvents, officeProcesses, partyEvents, personEvents, standingProcesses,
  registerProcesses, registersEvents, signInEvents, stagedPersons,
} from './community/index.ts';
import {
  accountEvents, accounts, grandfathered, grandfatheringEvents, holdingsEvents, lapsingForbidden, lapsingOffers, lotEvents, materialCustody, materialEvents, preview, requestEvents, reviewingEnactments,
  askingReports, enteringYields, judgingStays, notingAttempts, notingOverdue, reportEvents, settlingTakings, trustProcesses, yieldEvents,
  custodyCapabilities, movementEvents, placeEvents,
} from './custody/index.ts';
import { attemptEvents, defenceLog, evidenceEvents, sabotageEvents } from './defence/index.ts';
import {
  admittingSponsored, aftermathProcesses, ballotEvents, count, delegates, delegationEvents, delegationsView, deliberationEvents, deliberationViews, growth, proposalEvents, protocolStatus, recount, votingProcesses,
  availabilityEvents, departureProcesses, disputeEvents, disputesView, sessionProcesses, sessionViews, undertakingEvents, suspensionsEnding, undertakingsEvents,
  rollSeal, rollTree,
  pollingProcesses, pollingViews, sealingEvents, sealingInquiries, sealingProcesses, sealingViews, votingOnPaperEvents,
  councilEvents, minutes,
} from './governance/index.ts';
import { noticeEvents, noticesView, postEvents, telling } from './notices/index.ts';
import { EventCatalogue } from './kernel/index.ts';
import { calendarAddressesView, calendarAddressEvents } from './my-page/index.ts';
import type { Inquiry, Process, View } from './runtime/index.ts';

export const catalogue = new EventCatalogue([
  charterEvents,
  invitationEvents,
  personEvents,
  contactEvents,
  signInEvents,
  disclosureEvents,
  membershipEvents,
  officeEvents,
  partyEvents,
  ...registersEvents,
  proposalEvents,
  ...deliberationEvents,
  ballotEvents,
  availabilityEvents,
  disputeEvents,
  ...votingOnPaperEvents,
  ...sealingEvents,
  delegationEvents,
  undertakingsEvents,
  undertakingEvents,
  ...councilEvents,
  materialEvents,
  lotEvents,
  movementEvents,
  placeEvents,
  ...custodyCapabilities.flatMap(({ events }) => events),
  requestEvents,
  grandfatheringEvents,
  accountEvents,
  reportEvents,
  yieldEvents,
  holdingsEvents,
  attemptEvents,
  evidenceEvents,
  sabotageEvents,
  noticeEvents,
  postEvents,
  calendarAddressEvents,
]);

export const views: readonly View[] = [communityView, actsView, disclosuresView, protocolStatus, delegationsView, ...deliberationViews, disputesView, ...sessionViews, ...pollingViews, ...sealingViews, materialCustody, grandfathered, accounts,
  ...custodyCapabilities.flatMap((one) => one.views), defenceLog, noticesView, calendarAddressesView] as readonly View[];

export const processes: readonly Process[] = [
  linkingPersons,
  applications,
  foundersAdmission,
  appointments,
  admittingSponsored,
  ...officeProcesses,
  ...standingProcesses,
  ...registerProcesses,
  ...votingProcesses,
  ...aftermathProcesses,
  suspensionsEnding,
  ...departureProcesses,
  ...sessionProcesses,
  ...pollingProcesses,
  ...sealingProcesses,
  lapsingOffers,
  reviewingEnactments,
  lapsingForbidden,
  settlingTakings,
  judgingStays,
  notingOverdue,
  askingReports,
  enteringYields,
  notingAttempts,
  ...trustProcesses,
  ...custodyCapabilities.flatMap((one) => one.processes),
  telling,
];

export const inquiries: readonly Inquiry[] = [count, delegates, growth, recount, rollSeal, rollTree, preview, minutes, stagedPersons, ...sealingInquiries,
  ...custodyCapabilities.flatMap((one) => one.inquiries)];
