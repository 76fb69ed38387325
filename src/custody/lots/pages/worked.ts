// Finds the parties whose material the reader handles.
import { actsAs, isRepresented } from '#custody';
import { partiesNamed } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';

const facilitiesKept = (visit: Visit): string[] =>
  visit.viewer.roles.includes('keeper') ? partiesNamed(visit, 'facility').map(({ id }) => id) : [];

/** Every party that the reader can move material for, apart from themselves. */
export const partiesWorked = (visit: Visit): string[] => [
  ...new Set([...visit.viewer.parties.filter((party) => actsAs(visit, party, 'transfers')), ...facilitiesKept(visit)]),
];

/**
 * The facilities that have no representative, so their tasks fall to the keepers. Empty unless the reader is a keeper.
 */
export const facilitiesTended = (visit: Visit): string[] =>
  facilitiesKept(visit).filter((facility) => !isRepresented(visit, facility));

/** The parties whose tasks the reader should see, including the reader. */
export const partiesTended = (visit: Visit): string[] => [
  ...[visit.viewer.person ?? '', ...visit.viewer.parties].filter((party) => actsAs(visit, party, 'transfers')),
  ...facilitiesTended(visit),
];
