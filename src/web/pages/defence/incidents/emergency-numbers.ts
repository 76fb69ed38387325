// The numbers that the pages show until the community sets its own.
import { findCountry } from '#web/kit/country.ts';
import type { Visit } from '#web/visit.ts';

/**
 * Countries, their number for an ambulance, and that for a fire if it differs. From the Android Open Source Project's
 * list of emergency numbers: packages/services/Telephony, ecc/input/eccdata.txt, revision 3. The countries where it
 * gives 112 for both are from revision 2. Its bare 112 for Lebanon is the police, so countries with that entry are left out.
 */
const NUMBERS: readonly (readonly [countries: string, ambulance: string, fire?: string])[] = [
  ['AT BE BG CH CY CZ DE DK EE ES FI FO FR GL GR HR HU IE IS IT LI LT LU LV MC MT NL PL PT RO SE SI SK', '112'],
  ['AZ GE IN IO KW RU ZA', '112'],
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

/**
 * Both are undefined if no number is set and the country is not listed, since a wrong number is worse than none.
 * @param set The community's own number. It also serves for a fire, unless the country has another for that, or it
 *   is a short number, which may be for an ambulance only: 999 is that in Poland, although Britain uses it for both.
 */
export function findEmergencyNumbers(visit: Visit, set: string | null) {
  const country = findCountry(visit) ?? '';
  const [, usual, fire = usual] = NUMBERS.find(([all]) => all.split(' ').includes(country)) ?? [];
  const ambulance = set ?? usual;
  const isShort = /^\d{2,3}$/.test(set ?? '');
  return { ambulance, fire: fire !== usual || isShort ? (fire ?? ambulance) : ambulance };
}
