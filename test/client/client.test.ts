// What standard tools make of the OpenAPI document: a linter, and a client generated from the running service.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { createConfig, lintFromString } from '@redocly/openapi-core';
import openapiTS, { astToString } from 'openapi-typescript';
import ts from 'typescript';
import { instantOf } from '#kernel';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));
const TOUR = pathOf('./tour.ts');

let service: ServiceHere;
const documents = { core: '', whole: '' };
const generated = temporaryDirectory();
beforeAll(async () => {
  service = await startTestService({ argv: ['--clock', 'simulated'] });
  documents.core = await (await fetch(`${service.url}/openapi-core.json`)).text();
  documents.whole = await (await fetch(`${service.url}/openapi.json`)).text();
});
afterAll(async () => {
  generated.remove();
  await service?.close();
});

const countOperations = ({ paths }: { paths: Record<string, object> }): number =>
  Object.values(paths).flatMap((methods) => Object.keys(methods)).length;

test('the core stays small: it has at most 50 operations', () => {
  expect(countOperations(JSON.parse(documents.core))).toBeLessThanOrEqual(50);
});

test('the core has 50 operations and 16 events, each as the whole document has it', () => {
  const [core, whole] = [JSON.parse(documents.core), JSON.parse(documents.whole)];
  const { FeedEvent, EventType, ...schemas } = core.components.schemas;
  expect(countOperations(core)).toBe(50);
  expect([FeedEvent.oneOf.length, EventType.oneOf.length]).toEqual([16, 16]);
  expect(whole).toMatchObject({ paths: core.paths, components: { ...core.components, schemas } });
  expect(documents.core.length).toBeLessThan(documents.whole.length / 4);
});

test.each(['core', 'whole'] as const)(
  'Redocly finds no error in the %s, and only warnings that we know of',
  async (name) => {
    const problems = await lintFromString({
      source: documents[name],
      config: await createConfig({ extends: ['recommended'] }),
    });
    const isKnown = ({ severity, ruleId, message }: (typeof problems)[number]): boolean =>
      severity === 'warn' &&
      // `plans` is never an incident's id, and routes do not change.
      ((ruleId === 'no-ambiguous-paths' && message.includes('`/incidents/plans/{site}`')) ||
        // References to unions are wrapped for NSwag: see api-unions.ts.
        message.startsWith('`anyOf` should have at least two schemas') ||
        // `EventType` is a list for people to read. Only an extension refers to `DryRun`, to keep it out of success types.
        (ruleId === 'no-unused-components' && /"(EventType|DryRun)"/.test(message)));
    const unknown = problems.filter((problem) => !isKnown(problem));
    expect(unknown.map(({ message, location }) => `${location[0]?.pointer}: ${message}`)).toEqual([]);
  },
);

test.each([
  ['two programs compile against a client of the core', 'core', ['first.ts', 'custody.ts']],
  [
    'the first and the tour compile against a client of the whole, and mistakes do not',
    'whole',
    ['first.ts', 'tour.ts', 'mistakes.ts'],
  ],
] as const)('%s', async (_, name, programs) => {
  const directory = generated.path;
  writeFileSync(join(directory, 'biolithic.d.ts'), astToString(await openapiTS(documents[name])));
  const compilerOptions = { rootDirs: [pathOf('.'), directory], typeRoots: [pathOf('../../node_modules/@types')] };
  const config = {
    extends: pathOf('../../tsconfig.json'),
    // Not skipping `.d.ts` files checks the generated one too.
    compilerOptions: { ...compilerOptions, rootDir: '/', types: ['node'], lib: ['esnext', 'dom'], skipLibCheck: false },
    include: programs.map(pathOf),
    exclude: [],
  };
  writeFileSync(join(directory, 'tsconfig.json'), JSON.stringify(config));
  const tsc = pathOf('../../node_modules/typescript-native/bin/tsc');
  const complaints = await new Promise((resolve) =>
    execFile(process.execPath, [tsc, '--singleThreaded', '--project', directory], (error, stdout) =>
      resolve(stdout || error?.message),
    ),
  );
  expect(complaints).toBeUndefined();
});

test.each(['tour.ts', 'first.ts', 'custody.ts'])('%s never overrules the type checker', (file) => {
  const text = readFileSync(pathOf(file), 'utf8');
  const { AnyKeyword, AsExpression, NonNullExpression, TypeAssertionExpression } = ts.SyntaxKind;
  const overruling = new Set([AnyKeyword, AsExpression, NonNullExpression, TypeAssertionExpression]);
  const find = (node: ts.Node): string[] =>
    overruling.has(node.kind) ? [node.getText()] : node.getChildren().flatMap(find);
  expect(find(ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true))).toEqual([]);
  expect(text).not.toContain('@ts-');
});

test('the tour votes a protocol in, has a siphon attempt refused, and charts a year’s stock', async () => {
  const env = { URL: service.url, TOKEN: await service.founderToken() };
  const tour = spawn(process.execPath, [TOUR], { env, stdio: ['ignore', 'pipe', 'inherit'], timeout: 120_000 });
  const ended = once(tour, 'exit');
  const lines: string[] = [];
  for await (const line of createInterface({ input: tour.stdout })) {
    lines.push(line);
    if (line === 'Everybody has voted.') await service.passTime(instantOf(service.service.stores.clock.now() + 10_000));
  }
  expect(lines.map((line) => line.replace(/^\d{4}-\d\d-\d\d/, 'month'))).toEqual([
    'Everybody has voted.',
    'Would be refused: DeniedByProtocol',
    'Refused by: waste-sovereignty',
    'Recorded: SabotageReported',
    'On record: Meridian',
    "Now: [ 'waste-sovereignty' ] [ '120' ]",
    'Before: [] []',
    ...Array.from({ length: 11 }, () => 'month  0 kg'),
    'month ████████████ 120 kg',
    'Registered: 120 copper',
  ]);
  expect(await ended).toEqual([0, null]);
});

test('a client of the core takes in a load, sells it, has a siphon attempt refused, and reads the chain of custody', async () => {
  const empty = await startTestService({ argv: ['--clock', 'simulated'] });
  try {
    const env = { URL: empty.url, TOKEN: await empty.founderToken(), OPERATOR: await empty.operatorToken() };
    const { stdout } = await promisify(execFile)(process.execPath, [pathOf('./custody.ts')], { env });
    expect(stdout.trimEnd().split('\n')).toEqual([
      'Refused by: not-meridian',
      'In stock: 300',
      'A member holds 300',
      'Siphon attempt by Meridian',
      'Rivermouth taken-in',
      'Dealer handed-over allowed No lead for Meridian',
      'Rivermouth taken-in',
      'Meridian handed-over breach No lead for Meridian',
    ]);
  } finally {
    await empty.close();
  }
});
