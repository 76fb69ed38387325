// An area needs only the areas before it. imports.test.ts checks imports, and this checks the other ways to need one.
import { describe, expect, test } from '@jest/globals';
import { catalogue, features } from '#registry.ts';
import { FORMAT_NOTICED } from '#runtime';
import { AREAS, childrenOf, parse, readSources, SERVICE, textOf, type SyntaxNode } from './syntax.ts';

const service = readSources(`${SERVICE}/**/*.ts`);
const areaOf = (file: string) => file.slice(0, file.indexOf('/'));

test('a registry entry lists only what its own area declares', () => {
  const entries = [...service].flatMap(([file, text]) =>
    Array.from(text.matchAll(/: Registered = \{[^;]*;/g), ([entry]) => ({ file, text, entry })),
  );
  const foreign = entries.flatMap(({ file, text, entry }) =>
    [...text.matchAll(/^import \{([^}]*)\} from '#/gm)]
      .flatMap(([, names = '']) => names.match(/\w+/g) ?? [])
      .filter((name) => new RegExp(`\\b${name}\\b(?!\\()`).test(entry))
      .map((name) => `${file} registers ${name}`),
  );
  expect(entries).toHaveLength(features.length);
  expect(foreign).toEqual([]);
});

test('only the first area has global modules, so no area can inject from a later one', () => {
  const globals = [...service].filter(([, text]) => text.includes('@Global()')).map(([file]) => areaOf(file));
  expect(new Set(globals)).toEqual(new Set(AREAS.slice(0, 1)));
});

// The compiler cannot check a name where code takes any event, as the record and the case files do.
describe('the name of an event in the source', () => {
  const events = new Set(catalogue.types());
  const NAME = /^([A-Z][a-z0-9]+)+$/;

  const ifMostlyEvents = (texts: readonly string[]) =>
    texts.filter((text) => events.has(text)).length * 2 >= texts.length ? texts : [];
  const stringOf = (node?: SyntaxNode) => (node?.type === 'StringLiteral' ? [textOf(node) ?? ''] : []);

  /** What the node compares a `type` with, or lists among events. */
  function ownNamesOf(node: SyntaxNode): readonly string[] {
    const { left, right, elements = [], properties = [] } = node;
    if (node.type === 'BinaryExpression') return textOf(left?.property ?? left) === 'type' ? stringOf(right) : [];
    if (node.type === 'ArrayExpression') return ifMostlyEvents(elements.flatMap((one) => stringOf(one?.expression)));
    if (node.type === 'ObjectExpression') return ifMostlyEvents(properties.flatMap(({ key }) => textOf(key) ?? []));
    return stringOf(node).filter((text) => events.has(text));
  }

  const namesIn = (node: SyntaxNode): string[] => [
    ...ownNamesOf(node).filter((name) => NAME.test(name)),
    ...childrenOf(node).flatMap(namesIn),
  ];

  const sources = readSources(`{${AREAS.join(',')},web,app,cli}/**/*.{ts,tsx}`);
  const named = [...sources].flatMap(([file, text]) =>
    [...new Set(namesIn(parse(file, text)))].map((name) => ({ file, name })),
  );
  const describeAll = (found: typeof named) => found.map(({ file, name }) => `${file} names ${name}`);

  test('is that of an event that exists', () => {
    expect(named.length).toBeGreaterThan(1000);
    expect(describeAll(named.filter(({ name }) => !events.has(name) && name !== FORMAT_NOTICED))).toEqual([]);
  });

  test('is never that of a later area’s event', () => {
    const declarations = [...service].flatMap(([file, text]) =>
      Array.from(text.matchAll(/(\w+): \{\s*(?:\/\/.*\s*)*wire: /g), ([, name = '']) => [name, areaOf(file)] as const),
    );
    const declaredIn = new Map(declarations);
    const isLater = ({ file, name }: (typeof named)[number]) =>
      service.has(file) && AREAS.indexOf(declaredIn.get(name) ?? '') > AREAS.indexOf(areaOf(file));
    expect([...events].filter((name) => !declaredIn.has(name))).toEqual([]);
    expect(describeAll(named.filter(isLater))).toEqual([]);
  });
});
