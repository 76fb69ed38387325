// The documents against the program: what they name is there, and what is there is named.
import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from '@jest/globals';
import { formatOptionsTable } from '#app/config.ts';
import { Metrics } from '#engine/http/opening';
import { PROPOSAL_MACHINE } from '#governance/proposal-state/machine.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));
const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const filesIn = (directory: string, ending: string): string[] =>
  readdirSync(join(root, directory), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith(ending))
    .map((file) => join(directory, file));

const documents = [
  'README.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'SECURITY.md',
  'src/README.md',
  ...filesIn('docs', '.md'),
];
const source = filesIn('src', '.ts').map(read).join('\n');
/** The code spans of a text. */
const codeIn = (text: string): string[] => [...text.matchAll(/`([^`\n]+)`/g)].map(([, code]) => code ?? '');

test('docs/reference.md lists every option', () => {
  expect(read('docs/reference.md')).toContain(formatOptionsTable());
});

test('docs/reference.md names every command of the command line', () => {
  const commands = [...source.matchAll(/\.command\('([a-z]+)'\)/g)].map(([, name]) => name ?? '');
  expect(commands.length).toBeGreaterThan(5);
  const named = codeIn(read('docs/reference.md'))
    .filter((code) => code.startsWith('biolithic '))
    .map((code) => code.split(' '));
  expect(commands.filter((name) => !named.some((words) => words.includes(name)))).toEqual([]);
});

test('docs/reference.md explains exactly the metrics that the program has', () => {
  const metrics = new Metrics();
  metrics.registerGauges({
    logPosition: () => 0,
    logLagSeconds: () => 0,
    viewLag: () => ({}),
    cachedBytes: () => 0,
    feedReaders: () => 0,
    overdueObligations: () => ({}),
    ready: () => true,
    backupAgeSeconds: async () => 0,
  });
  const own = metrics.registry
    .getMetricsAsArray()
    .map(({ name }) => name)
    .filter((name) => !/^biolithic_(process|nodejs)_/.test(name));
  const explained = codeIn(read('docs/reference.md')).flatMap(
    (code) => /^(biolithic_[a-z_]+[a-z])(?:\{.*\})?$/.exec(code)?.[1] ?? [],
  );
  expect([...new Set(explained)].toSorted()).toEqual(own.toSorted());
});

test('the map in src/README.md has one line for each feature, and for nothing else', () => {
  const foldersAt = (pattern: string) => globSync(pattern, { cwd: join(root, 'src') });
  const service = foldersAt('*/*/').filter((folder) => !/^(app|cli|engine|web)\//.test(folder));
  const onlyPages = foldersAt('web/pages/*/*/').filter((folder) => !service.includes(folder.replace('web/pages/', '')));
  const features = [...service, ...onlyPages, ...foldersAt('web/site/*/')];
  const lines = read('src/README.md').matchAll(/^\| \**\[[\w-]+\]\(([^)]+)\)\** \| \S.* \|$/gm);
  expect([...lines].map(([, folder = '']) => folder).toSorted()).toEqual(features.toSorted());
});

test('the diagram of a proposal’s states has exactly the machine’s moves between the states that it draws', () => {
  const [, diagram = ''] = /```mermaid\n([^]*?)```/.exec(read('src/README.md')) ?? [];
  const withoutLabels = diagram.replace(/\[.*?\]|\|.*?\|/g, '');
  const arrows = [...withoutLabels.matchAll(/^ +(.+) -\.?-> (\S+)$/gm)].flatMap(([, sources = '', to]) =>
    sources.split(' & ').map((from) => [from, to]),
  );
  const drawn = new Set(arrows.flat());
  const moves = Object.entries(PROPOSAL_MACHINE)
    .flatMap(([from, events]) =>
      Object.values(events)
        .flat()
        .map((to) => [from, to]),
    )
    .filter(([from, to]) => from !== to && drawn.has(from) && drawn.has(to));
  expect([...drawn]).toEqual(expect.arrayContaining(['draft', 'enacted']));
  expect(new Set(arrows.map(String))).toEqual(new Set(moves.map(String)));
});

test.each(['README.md', 'docs/architecture.md', 'CONTRIBUTING.md'])('%s quotes the code as it is', (document) => {
  const squeeze = (code: string) => code.replace(/\s+/g, '');
  const code = squeeze(source);
  const quotes = [...read(document).matchAll(/```ts\n([^]*?)```/g)].flatMap(([, block = '']) => block.split('// …'));
  expect(quotes.length).toBeGreaterThan(0);
  expect(quotes.filter((quote) => !code.includes(squeeze(quote)))).toEqual([]);
});

describe.each(documents)('%s', (document) => {
  const text = read(document);

  test('names no rejection, event or command that does not exist', () => {
    const names = codeIn(text).flatMap((code) => /^[A-Z][a-z]+(?:[A-Z][a-z]+)+$/.exec(code)?.[0] ?? []);
    expect([...new Set(names)].filter((name) => !new RegExp(`\\b${name}\\b`).test(source))).toEqual([]);
  });

  test('has no broken links or pictures', () => {
    const links = [
      ...text.matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]*))?\)/g),
      ...text.matchAll(/<img src="([^"]*)"/g),
    ];
    const broken = links.filter(([, file = '', section]) => {
      const target = file === '' ? document : join(dirname(document), file);
      if (!existsSync(join(root, target))) return true;
      return section !== undefined && !sectionsOf(read(target)).has(section);
    });
    expect(broken.map(([link]) => link)).toEqual([]);
  });
});

/** Anchors of a document's headings, as they are made of them: lower case, without punctuation, spaces as hyphens. */
function sectionsOf(text: string): Set<string> {
  const headings = [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading]) => heading ?? '');
  return new Set(
    headings.map((heading) =>
      heading
        .toLowerCase()
        .replace(/[^\p{L}\p{N} -]/gu, '')
        .replaceAll(' ', '-'),
    ),
  );
}
