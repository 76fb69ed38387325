// Lists every event type, view, process and inquiry of the service. Worker threads load this file, so nothing that it
// imports may use decorators.
import { documentariesRegistry } from '#chronicle/documentaries';
import { liveRegistry } from '#chronicle/live';
import { mediaRegistry } from '#chronicle/media';
import { neighboursRegistry } from '#chronicle/neighbours';
import { storiesRegistry } from '#chronicle/stories';
import {
  accessKeysRegistry,
  charterRegistry,
  directoryRegistry,
  evidenceRegistry,
  membershipRegistry,
  partiesRegistry,
  peopleRegistry,
  phonesRegistry,
  registerRegistry,
  restoresRegistry,
} from '#community';
import {
  containersRegistry,
  correctionsRegistry,
  countsRegistry,
  factorsRegistry,
  impactRegistry,
  handoversRegistry,
  heapsRegistry,
  holdsRegistry,
  intakeRegistry,
  ledgerRegistry,
  limitsRegistry,
  loansRegistry,
  tradeRegistry,
  breachesRegistry,
  lotsRegistry,
  movementsRegistry,
  namesRegistry,
  broughtRegistry,
  paydaysRegistry,
  runsRegistry,
  ticketsRegistry,
  trustRegistry,
} from '#custody';
import { callsForHelpRegistry } from '#defence/calls-for-help';
import { defenceLogRegistry } from '#defence/defence-log';
import { gatheringsRegistry } from '#defence/gatherings';
import { incidentsRegistry } from '#defence/incidents';
import { networkRegistry } from '#defence/network';
import { responseRegistry } from '#defence/response';
import { sabotageRegistry } from '#defence/sabotage';
import { siphoningRegistry } from '#defence/siphoning';
import {
  countingRegistry,
  delegationRegistry,
  deliberationRegistry,
  departureRegistry,
  disputesRegistry,
  enactmentRegistry,
  mandatesRegistry,
  paperVotesRegistry,
  pollsRegistry,
  privacyRegistry,
  proposalsRegistry,
  sessionsRegistry,
  roomRegistry,
  councilTableRegistry,
  showOfHandsRegistry,
  suspensionsRegistry,
  votingRegistry,
} from '#governance';
import { caseFilesRegistry } from '#history/case-files';
import { casesRegistry } from '#history/cases';
import { recordRegistry } from '#history/record';
import { EventCatalogue } from '#kernel';
import { alertsRegistry } from '#personal/alerts';
import { erasureRegistry } from '#personal/erasure';
import { leaversRegistry } from '#personal/leavers';
import { myPageRegistry } from '#personal/my-page';
import { noticesRegistry } from '#personal/notices';
import type { Inquiry, Process, Registered, View } from '#runtime';

/**
 * Add new features at the end. Reordering them changes the order of the processes, which makes the obligations view
 * rebuild at the next start.
 */
export const features: readonly Registered[] = [
  charterRegistry,
  directoryRegistry,
  peopleRegistry,
  phonesRegistry,
  deliberationRegistry,
  pollsRegistry,
  membershipRegistry,
  partiesRegistry,
  registerRegistry,
  evidenceRegistry,
  proposalsRegistry,
  votingRegistry,
  countingRegistry,
  delegationRegistry,
  enactmentRegistry,
  disputesRegistry,
  suspensionsRegistry,
  departureRegistry,
  mandatesRegistry,
  sessionsRegistry,
  roomRegistry,
  councilTableRegistry,
  showOfHandsRegistry,
  paperVotesRegistry,
  privacyRegistry,
  lotsRegistry,
  movementsRegistry,
  impactRegistry,
  limitsRegistry,
  trustRegistry,
  intakeRegistry,
  correctionsRegistry,
  handoversRegistry,
  ticketsRegistry,
  heapsRegistry,
  countsRegistry,
  containersRegistry,
  runsRegistry,
  ledgerRegistry,
  namesRegistry,
  broughtRegistry,
  paydaysRegistry,
  recordRegistry,
  casesRegistry,
  caseFilesRegistry,
  defenceLogRegistry,
  sabotageRegistry,
  incidentsRegistry,
  callsForHelpRegistry,
  gatheringsRegistry,
  siphoningRegistry,
  networkRegistry,
  alertsRegistry,
  responseRegistry,
  holdsRegistry,
  mediaRegistry,
  storiesRegistry,
  liveRegistry,
  documentariesRegistry,
  neighboursRegistry,
  erasureRegistry,
  noticesRegistry,
  myPageRegistry,
  accessKeysRegistry,
  loansRegistry,
  tradeRegistry,
  breachesRegistry,
  factorsRegistry,
  restoresRegistry,
  leaversRegistry,
];

export const catalogue = new EventCatalogue(features.flatMap((feature) => feature.events ?? []));
export const views: readonly View[] = features.flatMap((feature) => feature.views ?? []);
export const processes: readonly Process[] = features.flatMap((feature) => feature.processes ?? []);
export const inquiries: readonly Inquiry[] = features.flatMap((feature) => feature.inquiries ?? []);
export const upgrades = features.flatMap((feature) => feature.upgrades ?? []);
