// Play files: what a line may say, what names stand for, and under which keys lines are sent.
import { describe, expect, test } from '@jest/globals';
import { parsePlay } from '#cli/play/line.ts';
import { describeMismatch, Names, getAtPath } from '#cli/play/names.ts';

const mistake = (text: string): string => {
  try {
    parsePlay(text, 'market.jsonl');
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error('the file was taken');
};

describe('a play file', () => {
  test('skips empty lines and comments, and keeps its line numbers', () => {
    const lines = parsePlay('# a day\n\n{"tell":"morning"}\r\n  {"tell":"evening"}\n', 'market.jsonl');
    expect(lines.map(({ place, tell }) => [place, tell])).toEqual([
      ['market.jsonl:3', 'morning'],
      ['market.jsonl:4', 'evening'],
    ]);
  });

  test.each([
    ['{"send":"POST /lots"', 'market.jsonl:1: not JSON'],
    ['["POST /lots"]', 'a line is a JSON object'],
    ['{"tell":"a"}\n{"sned":"POST /lots"}', 'market.jsonl:2: unknown property "sned"'],
    ['{"send":"lots"}', '"send" must be a method and a path'],
    ['{"at":"tomorrow","tell":"a"}', '"at" must be an instant in UTC'],
    ['{"at":"2147-13-01T00:00:00Z","tell":"a"}', '"at" must be an instant in UTC'],
    ['{"as":"zara","body":{}}', '"as" goes with "send"'],
    ['{}', 'the line does nothing'],
    ['{"send":"GET /lots","body":{}}', 'a GET has no body'],
    ['{"send":"POST /evidence","body":{},"file":{"type":"text/plain","text":"a"}}', 'either "body" or "file"'],
    ['{"send":"POST /lots","save":{"Silk":"id"}}', '"save" must be an object of names'],
    ['{"as":"zara","send":"POST /lots","body":{},"sealed":true}', '"sealed" is for somebody\'s ballot'],
    ['{"send":"POST /lots","within":-1}', '"within" must be a number of seconds'],
  ])('with %s is refused', (text, reason) => {
    expect(mistake(text)).toContain(reason);
  });

  test('derives a line’s key from its content and occurrence, not from its line number', () => {
    const keys = (text: string) => parsePlay(text, 'market.jsonl').map(({ key }) => key);
    const [a, b, again] = keys('{"send":"POST /a"}\n{"send":"POST /b"}\n{"send":"POST /a"}');
    expect(new Set([a, b, again]).size).toBe(3);
    expect(keys('# moved\n\n{"send":"POST /a"}\n{"send":"POST /a"}')).toEqual([a, again]);
    expect(parsePlay('{"send":"POST /a"}', 'other.jsonl')[0]?.key).not.toBe(a);
  });
});

describe('names', () => {
  const names = new Names();
  names.set('silk', 'b0a1');
  names.set('rows', [1, 2]);
  names.set('founded', '2147-01-05T08:00:00.000Z');

  test('resolve to the saved value, which keeps its type when the name is the whole string', () => {
    expect(names.resolve({ lot: '{silk}', note: 'lot {silk}, {{silk}', all: '{rows}', n: 1 })).toEqual({
      lot: 'b0a1',
      note: 'lot b0a1, {silk}',
      all: [1, 2],
      n: 1,
    });
  });

  test('resolve to a later instant when given a duration', () => {
    expect(names.resolve('{founded+90d}')).toBe('2147-04-05T08:00:00.000Z');
    expect(() => names.resolve('{silk+90d}')).toThrow('not an instant');
  });

  test('must be known, and a typo gets a suggestion', () => {
    expect(() => names.resolve('{skil}')).toThrow('did you mean {silk}?');
    expect(() => names.resolve('{somebody-else}')).toThrow(/^nothing was saved as \{somebody-else\} before this line$/);
  });

  test("are never taken from an object's prototype", () => {
    expect(() => names.resolve('{constructor}')).toThrow('nothing was saved');
    expect(getAtPath({ id: 'a' }, 'constructor')).toBeUndefined();
    expect(getAtPath({ events: [{ type: 'LotRegistered' }] }, 'events.0.type')).toBe('LotRegistered');
  });
});

describe('an expected answer', () => {
  test('matches an answer with extra properties, but not one with different elements', () => {
    expect(describeMismatch({ rows: [{ a: 1 }] }, { rows: [{ a: 1, b: 2 }], next: 'x' })).toBeUndefined();
    expect(describeMismatch({ rows: [] }, { rows: [1] })).toBe('rows has 1 elements, not 0');
    expect(describeMismatch({ counts: { yes: 3 } }, { counts: { yes: 2 } })).toBe('counts.yes is 2, not 3');
    expect(describeMismatch({ outcome: 'passed' }, {})).toBe('outcome is absent, not "passed"');
    expect(describeMismatch({ a: null }, { a: null })).toBeUndefined();
  });
});
