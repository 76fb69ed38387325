// The numbers that the pages show until the community sets its own.
import { findCountry } from '#web/kit/country.ts';
import type { Visit } from '#web/visit.ts';

/** Mobile phones connect this to the emergency services in most countries. */
export const COMMON_NUMBER = '112';

/**
 * Countries, their number for an ambulance, and that for a fire if it differs. From the Android Open Source Project's
 * list of emergency numbers: packages/services/Telephony, ecc/input/eccdata.txt, revision 3.
 */
const NUMBERS: readonly (readonly [countries: string, ambulance: string, fire?: string])[] = [
  ['AR CA CR DO EC MX PH PY US UY VE', '911'],
  ['BD GB MY UG', '999'],
  ['AO', '112', '115'],
  ['AU', '000'],
  ['BR', '192', '193'],
  ['CL', '131', '132'],
  ['CN', '120', '119'],
  ['CO', '123'],
  ['CV', '130', '131'],
  ['EG', '123', '180'],
  ['MZ', '117', '198'],
  ['NO', '113', '110'],
  ['NZ', '111'],
];

/** @param set The community's own number. It also serves for a fire, unless the country has another for that. */
export function findEmergencyNumbers(visit: Visit, set: string | null) {
  const country = findCountry(visit) ?? '';
  const [, usual = COMMON_NUMBER, fire = usual] = NUMBERS.find(([all]) => all.split(' ').includes(country)) ?? [];
  return { ambulance: set ?? usual, fire: fire === usual ? (set ?? usual) : fire };
}
