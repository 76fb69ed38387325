// How names are compared.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { isLongerOrShorterForm, isSameName, isSpelledAlike, nameKeyOf, tellApart } from '#engine/kernel/names';

describe('two names', () => {
  test.each([
    ['Sucatas Limão', 'sucatas limao'],
    ['Papelão', 'PAPELAO'],
    ['Papelão', 'Papela\u0303o'],
    ['Birch-Metals, Ltd.', ' birch  metals ltd'],
    ['Straße', 'STRASSE'],
  ])('are the same if they differ as “%s” and “%s” do', (one, other) => {
    expect(isSameName(one, other)).toBe(true);
  });

  test.each([
    ['Glass < 5 mm', 'Glass > 5 mm'],
    ['Wood', 'Wood*'],
    ['काला', 'कल'],
    ['♻', '☣'],
    ['Birch Metals', 'BirchMetals'],
  ])('are not the same if they differ as “%s” and “%s” do', (one, other) => {
    expect(isSameName(one, other)).toBe(false);
  });

  test.each([
    ['Sucata Oliveira', 'Sucatas Oliveira', true],
    ['Birch Metals', 'Brich Metals', true],
    ['Birch Metals', 'BirchMetals', true],
    ['Oliveira Sucatas', 'Sucatas Oliveira', true],
    ['Müller', 'Mueller', true],
    ['Cobre', 'Corbe', true],
    ['HDPE', 'LDPE', false],
    ['Glass', 'Brass', false],
    ['Grade 1', 'Grade 2', false],
    ['Birch Metals', 'Cedar Metals', false],
  ])('“%s” and “%s” are spelled alike: %s', (one, other, expected) => {
    expect(isSpelledAlike(one, other)).toBe(expected);
  });

  test('are forms of each other if one only adds words', () => {
    expect(isLongerOrShorterForm('Limao', 'Sucatas Limão Ltda')).toBe(true);
    expect(isLongerOrShorterForm('Sucata Limão e Filhos', 'Sucatas Limão Ltda')).toBe(true);
    expect(isLongerOrShorterForm('S. Limão', 'Sucatas Limão')).toBe(true);
    expect(isLongerOrShorterForm('Sucatas Oliveira', 'Sucatas Limão')).toBe(false);
  });

  test('compare alike in both directions, and a name’s key is that name', async () => {
    const name = fc.string({ unit: fc.constantFrom(...'aAãbBéE1 -.*'), minLength: 1, maxLength: 12 });
    await fc.assert(
      fc.property(name, name, (one, other) => {
        expect(isSpelledAlike(one, other)).toBe(isSpelledAlike(other, one));
        expect(isSameName(one, nameKeyOf(one))).toBe(true);
      }),
    );
  });
});

test('namesakes get as much of their id as tells them apart, and nobody else gets any', () => {
  const ids = ['3f9c0000-aa', '3f9c1111-bb', '77770000-cc'];
  expect(ids.map((id) => tellApart('Ana', id, ids))).toEqual(['Ana (3f9c0000)', 'Ana (3f9c1111)', 'Ana (7777)']);
  expect(tellApart('Ana', '3f9c0000-aa', ['3f9c0000-aa'])).toBe('Ana');
});
