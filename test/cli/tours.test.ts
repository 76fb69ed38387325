// The shell examples that the manual and the API reference offer print what they say they print.
import { readFileSync, writeFileSync } from 'node:fs';
import { expect } from '@jest/globals';
import { readRecorded } from '#web/site/reference/start/recorded.ts';
import { NEW_COMMUNITY } from '#web/site/reference/start/setup.ts';
import { CHAPTERS } from '#web/site/reference/start/steps.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { followStartHere, runInBash, shellTest } from '../support/shell.ts';
import { TestTown } from '../support/town.ts';

const fileAt = (path: string): URL => new URL(`../../${path}`, import.meta.url);
const read = (path: string): string => readFileSync(fileAt(path), 'utf8');

async function withService(clock: string, use: (service: ServiceHere) => Promise<void>): Promise<void> {
  const service = await startTestService({ argv: ['--clock', clock] });
  await use(service).finally(() => service.close());
}

shellTest('council-tour.sh prints what it says', () =>
  withService('simulated', async (service) => {
    const script = read('test/cli/council-tour.sh');
    const promised = [...script.matchAll(/^#→ (.*)$/gm)].map(([, line]) => line);
    expect((await runInBash(script, service)).trimEnd().split('\n')).toEqual(promised);
  }),
);

const RECORDED = 'src/web/site/reference/start/recorded.json';
const UUID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/;
const HASH = /[0-9a-f]{64}/;
const REQUEST = /urn:biolithic:request:[\w-]+/;
const ENCRYPTED = /sealed\.[\w.-]+/;
const RANDOM = new RegExp([UUID, HASH, REQUEST, ENCRYPTED].map(({ source }) => source).join('|'), 'g');

/** Numbers the random values in order of appearance, so that those that were equal stay equal. */
function withoutRandomness(responses: Record<string, string>): Record<string, string> {
  const seen: string[] = [];
  const numberOf = (value: string): string => `#${seen.indexOf(value) + 1 || seen.push(value)}`;
  return Object.fromEntries(Object.entries(responses).map(([id, text]) => [id, text.replace(RANDOM, numberOf)]));
}

shellTest('“Start here” shows the real responses and program (BIOLITHIC_TEST_RECORD=yes records them anew)', () =>
  withService('simulated', async (service) => {
    const { responses, programOutput } = await followStartHere(NEW_COMMUNITY, service);
    expect(responses['contest']).toContain('"state": "contestable"');
    expect(responses['request']).toContain('"name": "DeniedByProtocol"');
    expect(JSON.parse(responses['views'] ?? '')).toEqual({ running: false, views: ['protocol-status'] });
    expect(responses['yesterday']).toMatch(/^2000-01-\d\d\n.*"title": "Glass stays here"/s);
    expect(programOutput.slice(0, 4)).toEqual([
      'Refused by glass-stays and our-glass',
      'In force: glass-stays,our-glass Lot: 4960',
      'In force: glass-stays Lot: 4960',
      'In the case file: true',
    ]);
    expect(programOutput.slice(-2)).toEqual([`2000-01-01 ${'█'.repeat(40)} 4960`, 'On record: glass-cullet']);

    const program = read('test/client/first.ts').trimEnd();
    const helpers = read('examples/helpers.sh').trimEnd();
    if (process.env['BIOLITHIC_TEST_RECORD'])
      writeFileSync(fileAt(RECORDED), `${JSON.stringify({ responses, program, helpers }, undefined, 2)}\n`);
    const recorded = readRecorded();
    expect(withoutRandomness(recorded.responses)).toEqual(withoutRandomness(responses));
    expect(recorded.program).toBe(program);
    expect(recorded.helpers).toBe(helpers);

    const page = await (await fetch(`${service.url}/docs`)).text();
    const routes = CHAPTERS.flatMap(({ steps }) => steps).map(({ route }) => route);
    expect(routes.filter((route) => !page.includes(`#${route}"`))).toEqual([]);
  }),
);

shellTest('“Start here” also works with only an address, a token and pasted helpers, on the system clock', () =>
  withService('system', async (service) => {
    const step = CHAPTERS.flatMap(({ steps }) => steps).find(({ id }) => id === 'yesterday');
    const { zara } = await TestTown.found(service);
    const yesterday = () => new Date(Date.now() - 86_400_000).toISOString().slice(0, 10);
    const before = yesterday();
    const lines = [`cd /; URL=${service.url} MEMBER=${zara.token}`, readRecorded().helpers, step?.script, 'last .rows'];
    const printed = await runInBash(lines.join('\n'), service);
    expect([before, yesterday()].map((day) => `${day}\n[]\n`)).toContain(printed);
  }),
);
