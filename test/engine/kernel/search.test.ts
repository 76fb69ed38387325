import { expect, test } from '@jest/globals';
import { matchesSearch } from '#engine/kernel/search';

test.each([
  ['TOMAS', 'Tomás Vega'],
  ['  vega,   tomás ', 'Tomas Vega'],
  ['veg tom', 'Tomás Vega'],
  ['glas', 'Altglas, grün'],
  ['alt glas', 'Altglas'],
  ['strasse', 'Hauptstraße 4'],
  ['muller', 'Jürgen Müller'],
  ['mueller', 'Jürgen Müller'],
  ['Müller', 'Juergen Mueller'],
  ['obrien', 'Sean O’Brien'],
  ["O'Brien", 'Sean OBrien'],
  ['li', 'Wei Li'],
  ['17 05 03*', 'Soil, 170503*'],
  ['17.05', 'Soil, 170503*'],
  ['12.03.', 'Collection of 12.03.2026'],
  [' ', 'anything'],
])('“%s” finds “%s”', (typed, text) => expect(matchesSearch(typed)(text)).toBe(true));

test.each([
  ['tomas lind', 'Tomás Vega'],
  ['li', 'Julia'],
  ['503', 'Soil, 170503*'],
  ['15 01 01', 'Glass, 150107, collected on 01.02.2026'],
  ['*', 'Soil, 170503*'],
])('“%s” does not find “%s”', (typed, text) => expect(matchesSearch(typed)(text)).toBe(false));
