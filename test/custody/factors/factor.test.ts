// The rules for entering and removing CO₂e factors.
import { test } from '@jest/globals';
import { material, membership } from '#community';
import { factorsView } from '#custody';
import type { FactorEvent } from '#custody/factors/factor.events.ts';
import { factorDecider } from '#custody/factors/factor.ts';
import type { FigureUnit } from '#custody/ledger';
import { quantity, type Role } from '#kernel';
import { folded, given } from '../../support/given.ts';

const kg = (amount: number | string) => quantity(String(amount), 'KGM');
const source = 'A made-up table';
const set = (unit: FigureUnit, amount: string, day = {}): FactorEvent => ({
  type: 'Co2eFactorSet',
  data: { material: 'glass', unit, avoided: kg(amount), source, ...day },
});
const removed = (unit: FigureUnit, day = {}): FactorEvent => ({
  type: 'Co2eFactorRemoved',
  data: { material: 'glass', unit, ...day },
});

const by = (role: Role) => ({
  membership: folded(membership, {
    type: 'MemberAdmitted',
    data: { person: 'zara', as: 'founder', roles: ['member', role] },
  }),
  material: folded(material, {
    type: 'MaterialRegistered',
    data: { material: 'glass', name: 'Glass', productClass: 'reclaimed' },
  }),
});
const perKilogram = { material: 'glass', unit: 'KGM', amount: '7', source } as const;

test('a steward enters a factor, which is kept exactly and without padding', () => {
  given(factorDecider, by('steward'))
    .when('SetCo2eFactor', { ...perKilogram, amount: '7.000000010', source: ` ${source} ` })
    .then(set('KGM', '7.00000001'));
});

test('a keeper neither enters nor removes a factor', () => {
  const town = given(factorDecider, set('KGM', '7'), by('keeper'));
  town.when('SetCo2eFactor', perKilogram).thenRefused('StewardRequired');
  town.when('RemoveCo2eFactor', perKilogram).thenRefused('StewardRequired');
});

test('a material that is not in the catalogue gets no factor', () => {
  given(factorDecider, { ...by('steward'), material: material.initial })
    .when('SetCo2eFactor', perKilogram)
    .thenRefused('NotInTheCatalogue');
});

test('a factor is removed once, however often it was entered, and those for other units stay', () => {
  const town = given(factorDecider, set('KGM', '7'), set('H87', '9'), set('KGM', '8'), removed('KGM'), by('steward'));
  town.when('RemoveCo2eFactor', perKilogram).thenRefused('NoSuchFactor');
  town.when('RemoveCo2eFactor', { material: 'glass', unit: 'H87' }).then(removed('H87'));
});

test('a factor with a first day leaves the others alone, and a command without one is about them all', () => {
  const first = { from: '2147-01-01' };
  const second = { from: '2148-01-01' };
  const town = given(factorDecider, set('KGM', '5'), set('KGM', '6', first), set('H87', '9', first), by('steward'));
  town.when('SetCo2eFactor', { ...perKilogram, ...second }).then(set('KGM', '7', second));
  town.when('SetCo2eFactor', perKilogram).then(removed('KGM', first), set('KGM', '7'));
  town.when('RemoveCo2eFactor', { ...perKilogram, ...first }).then(removed('KGM', first));
  town.when('RemoveCo2eFactor', { ...perKilogram, ...second }).thenRefused('NoSuchFactor');
  town.when('RemoveCo2eFactor', perKilogram).then(removed('KGM'), removed('KGM', first));
});

test('the view holds the latest factor for each unit', () => {
  const past = [set('KGM', '7'), set('LTR', '9'), set('H87', '9'), set('KGM', '0'), removed('LTR'), removed('H87')];
  given(factorsView, past, set('H87', '3')).then('factor', {
    'glass KGM': { material: 'glass', unit: 'KGM', amount: '0', source, from: null },
    'glass H87': { material: 'glass', unit: 'H87', amount: '3', source, from: null },
  });
});
