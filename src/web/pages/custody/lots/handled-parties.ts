// Finds the parties whose material the reader handles.
import { viewerActsFor, isRepresented } from '#custody';
import { listActiveParties } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';

const facilitiesOfKeeper = (visit: Visit): string[] =>
  visit.viewer.roles.includes('keeper') ? listActiveParties(visit, 'facility').map(({ id }) => id) : [];

/** Every party that the reader can move material for, apart from themselves. */
export const partiesReaderActsFor = (visit: Visit): string[] => [
  ...new Set([
    ...visit.viewer.parties.filter((party) => viewerActsFor(visit, party, 'transfers')),
    ...facilitiesOfKeeper(visit),
  ]),
];

/** Whether there can be any lots that the reader may pack or count. A member can hold her own. */
export const handlesMaterial = (visit: Visit): boolean =>
  !visit.isPast && (visit.viewer.member || partiesReaderActsFor(visit).length > 0);

/**
 * The facilities that have no representative, so their tasks fall to the keepers. Empty unless the reader is a keeper.
 */
export const unrepresentedFacilities = (visit: Visit): string[] =>
  facilitiesOfKeeper(visit).filter((facility) => !isRepresented(visit, facility));

/** The parties whose tasks the reader should see, including the reader. */
export const partiesForReaderTasks = (visit: Visit): string[] => [
  ...[visit.viewer.person ?? '', ...visit.viewer.parties].filter((party) => viewerActsFor(visit, party, 'transfers')),
  ...unrepresentedFacilities(visit),
];
