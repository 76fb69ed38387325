// Texts with arguments, and their translation.
import { describe, expect, test } from '@jest/globals';
import { translate } from '#engine/messages/translate.ts';
import { unpackTexts } from '#engine/messages/unpack.ts';
import { intake } from '#web/pages/custody/intake/texts.ts';
import { LANGUAGES, matchAcceptedLanguage, message, packTexts, pair, sentence, type Link } from '#messages';
import { linkTo } from '#web/kit/phrase.tsx';
import { wordsIn } from '#web/site/words.ts';

describe('a message', () => {
  test('prints what people typed as it is, never as a pattern', () => {
    const typed = "<b>{name}</b> it's '{' #";
    expect(message<{ name: string }>('By {name}.')({ name: typed })).toBe(`By ${typed}.`);
  });

  test('does not group the digits of a number', () => {
    const lots = message<{ count: number }>('{count} {count, plural, =1 {lot} other {lots}}');
    expect([0, 1, 12_345].map((count) => lots({ count }))).toEqual(['0 lots', '1 lot', '12345 lots']);
  });

  test('can ask whether an argument was given', () => {
    const met = message<{ place?: string | null }>('Met{hasPlace, select, true { at {place}} other {}}.');
    expect(met({ place: 'the gate' })).toBe('Met at the gate.');
    expect([met({}), met({ place: null }), met({ place: '' })]).toEqual(['Met.', 'Met.', 'Met.']);
  });

  test('can spell a small number, with a capital', () => {
    const votes = message<{ count: number }>('<capital><spelled>{count}</spelled></capital> votes');
    expect([0, 12, 13].map((count) => votes({ count }))).toEqual(['No votes', 'Twelve votes', '13 votes']);
  });
});

describe('a German stand-in for a name', () => {
  const { people, defence, today } = wordsIn('de');

  test.each([
    [people.member, 'einem Mitglied'],
    [people.somebody, 'jemandem'],
    [people.outsider, 'einem Partner von außen'],
    [people.facility, 'einer unserer Anlagen'],
    [`Ada, ${people.member} und ${people.member}`, 'Ada, einem Mitglied und einem Mitglied'],
    ['ein Mitgliederverein', 'ein Mitgliederverein'],
  ])('"%s" is "%s" after "von"', (name, declined) => {
    expect(defence.reportedBy({ name, when: 'heute' })).toBe(`Gemeldet von ${declined}, heute.`);
  });

  test('is declined only where the preposition is, in a text that has the name twice', () => {
    const titles = [true, false].map((isMoved) => today.waits.suspensions.title({ name: people.member, isMoved }));
    expect(titles).toEqual([
      'Soll die Mitgliedschaft von einem Mitglied ausgesetzt werden?',
      'ein Mitglied widerspricht der Aussetzung',
    ]);
  });
});

test('a sentence has links and emphasis', () => {
  const open = sentence<{ link: Link; title: string }>('<link><b>{title}</b></link> is <b>open</b>.');
  expect(open({ link: linkTo('/vote'), title: 'Copper' })).toEqual([
    { text: 'Copper', to: '/vote', strong: true },
    ' is ',
    { text: 'open', strong: true },
    '.',
  ]);
});

describe('a partial translation', () => {
  const english = {
    title: 'Votes',
    steps: ['Read', 'Vote'],
    open: message<{ count: number }>('<spelled>{count}</spelled> open'),
    closed: message<{ count: number }>('<spelled>{count}</spelled> closed'),
    letter: pair<{ name: string }>('For {name}', 'Dear {name}'),
  };
  const polish = translate(english, 'votes', 'pl', {
    'votes.steps.1': 'Głosuj',
    'votes.open': '<spelled>{count}</spelled> {count, plural, one {otwarte} few {otwarte} other {otwartych}}',
    'votes.letter.0': 'Dla {name}',
  });

  test('falls back to English text by text', () => {
    expect([polish.title, ...polish.steps]).toEqual(['Votes', 'Read', 'Głosuj']);
    expect(polish.closed({ count: 2 })).toBe('two closed');
    expect(polish.letter({ name: 'Ada' })).toEqual(['Dla Ada', 'Dear Ada']);
  });

  test('has its own plurals, and digits until it spells numbers', () => {
    expect([3, 5].map((count) => polish.open({ count }))).toEqual(['3 otwarte', '5 otwartych']);
  });
});

test.each(LANGUAGES)('the texts packed for the yard read as they do on the server, in %s', (language) => {
  const packed = unpackTexts<typeof intake>(packTexts('custody.intake', intake, language));
  const served = wordsIn(language).custody.intake;
  expect(packed.title).toBe(served.title);
  expect(packed.lots.more({ count: 2 })).toBe(served.lots.more({ count: 2 }));
});

test.each([
  ['pt-BR,pt;q=0.9,en;q=0.8', 'pt-BR'],
  ['pt-br', 'pt-BR'],
  ['pt', 'pt'],
  ['pt-AO, pt-BR;q=0.5', 'pt'],
  ['fr-FR, de-AT ;q=0.5', 'de'],
  ['fr, *', undefined],
])('a browser that asks for %s gets %s', (header, language) => expect(matchAcceptedLanguage(header)).toBe(language));
