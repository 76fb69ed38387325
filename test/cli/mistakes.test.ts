// What the command line says to mistakes: a name, a sentence, an exit code, and never a stack trace.
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { SAMPLE_KEY } from '../history/case-files/samples.ts';
import { begin, biolithic, STACK } from './biolithic.ts';
import { temporaryDirectory } from '../support/temporary.ts';

const COMMANDS = [
  'start',
  'token',
  'play',
  'rebuild',
  'status',
  'log',
  'verify',
  'verify log',
  'verify views',
  'verify custody',
  'backup',
  'restore',
  'recount',
  'ballot',
  'trustee',
  'trustee bring',
  'trustee release',
  'story',
];

/** A port on which nothing listens. */
const NOBODY = ['--url', 'http://127.0.0.1:9'];

let directory: ReturnType<typeof temporaryDirectory>;
beforeAll(() => {
  directory = temporaryDirectory();
});
afterAll(() => directory.remove());

describe('help', () => {
  test('names every command', async () => {
    const { code, stdout } = await biolithic('--help');
    expect(code).toBe(0);
    for (const command of COMMANDS) expect(stdout).toMatch(new RegExp(`^ +${command.split(' ')[0]}\\b`, 'm'));
  });

  test.each(COMMANDS)('for %s shows its usage', async (command) => {
    const { code, stdout } = await biolithic(...command.split(' '), '--help');
    expect(code).toBe(0);
    expect(stdout).toContain(`Usage: biolithic ${command}`);
  });
});

describe('a mistake', () => {
  const cases: readonly [what: string, args: readonly string[], code: number, says: string][] = [
    ['an unknown command', ['plya'], 2, 'Did you mean play?'],
    ['an unknown option', ['log', '--dta', 'x'], 2, 'Did you mean --data?'],
    ['a missing argument', ['play'], 2, "missing required argument 'file'"],
    ['a bad value', ['log', '--namespace', 'Not A Name'], 2, '--namespace: must be 1 to 63 lower-case letters'],
    ['a position that is none', ['log', '--from', 'yesterday'], 2, 'It must be a whole number.'],
    ['an option that start does not have', ['start', '--prot', '1'], 2, 'unknown option --prot'],
    ['no data', ['log', '--data', '/nonexistent/data'], 3, 'NoLog'],
    ['no data to verify', ['verify', 'log', '--data', '/nonexistent/data'], 3, 'NoLog'],
    ['no data to back up', ['backup', '/tmp/never', '--data', '/nonexistent/data'], 3, 'NoLog'],
    ['no file', ['play', '/nonexistent.jsonl', ...NOBODY], 2, 'FileNotRead'],
    [
      'no case file',
      ['verify', 'file', '/nonexistent.html', '--key', SAMPLE_KEY],
      3,
      'NoSuchFile: /nonexistent.html does not exist',
    ],
    ['no person', ['token', ...NOBODY], 2, 'say for whom'],
    ['a person and the first founder', ['token', 'p', '--first-founder', ...NOBODY], 2, 'say for whom'],
    ['the operator and the first founder', ['token', '--operator', '--first-founder', ...NOBODY], 2, 'say for whom'],
    ['no secrets', ['token', '--first-founder', '--data', '/nonexistent/data', ...NOBODY], 3, 'SecretsMissing'],
    ['a ballot of nobody', ['ballot', '00000000-0000-5000-8000-000000000000', 'yes', ...NOBODY], 2, 'say who you are'],
    ['a ballot on nothing', ['ballot', 'the-yard', 'yes', ...NOBODY], 2, 'It must be a ProposalId.'],
    ['no URL', ['play', '-', '--url', 'localhost:2147'], 2, '--url: must be an http or https URL'],
    ['a token without a name', ['play', '-', '--token', 'abc', ...NOBODY], 2, 'It must be NAME=TOKEN.'],
  ];
  test.each(cases)('such as %s is reported', async (_, args, code, says) => {
    const outcome = await biolithic(...args);
    expect({ code: outcome.code, stderr: outcome.stderr }).toEqual({ code, stderr: expect.stringContaining(says) });
    expect(outcome.stderr).not.toMatch(STACK);
    expect(outcome.stdout).toBe('');
  });

  test('in a play file is reported with file and line, before anything is sent', async () => {
    const file = join(directory.path, 'typo.jsonl');
    writeFileSync(file, '{"tell":"hello"}\n{"as":"zara","sned":"POST /lots"}\n');
    const { code, stdout, stderr } = await biolithic('play', file, ...NOBODY);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain('PlayFileInvalid: typo.jsonl:2: unknown property "sned"');
  });

  test('such as a port in use is reported, with what to do', async () => {
    const other = createServer().listen(0, '127.0.0.1');
    await once(other, 'listening');
    const { code, stderr } = await begin([
      'start',
      '--port',
      String((other.address() as AddressInfo).port),
      '--data',
      join(directory.path, 'new'),
    ]).ended;
    other.close();
    expect([code, stderr]).toEqual([1, expect.stringMatching(/address already in use.*take another port with --port/)]);
  });

  test('such as an unreachable service is reported, with what to do', async () => {
    const { code, stderr } = await begin(['play', '-', ...NOBODY], { input: '{"send":"GET /community"}' }).ended;
    expect(code).toBe(3);
    expect(stderr).toContain('ServiceNotReached: stdin:1: no service answers at http://127.0.0.1:9');
    expect(stderr).toContain('biolithic start');
    expect(stderr).not.toMatch(STACK);
  });

  test('such as a file that is not a log is reported', async () => {
    writeFileSync(join(directory.path, 'log.sqlite'), 'Once upon a time');
    for (const args of [['log'], ['verify', 'log'], ['status']]) {
      const { code, stderr } = await biolithic(...args, '--data', directory.path);
      expect(code).toBe(3);
      expect(stderr).toContain('LogFileRejected');
      expect(stderr).not.toMatch(STACK);
    }
  });
});

test('environment options for other commands are ignored, and unknown ones are reported', async () => {
  const env = { BIOLITHIC_HOST: '0.0.0.0', BIOLITHIC_EVENT_LOG: 'esdb://somewhere:2113', BIOLITHIC_PORT: '1' };
  const { stderr } = await begin(['log', '--data', '/nonexistent/data'], { env }).ended;
  expect(stderr).toContain('NoLog');
  const misspelt = await begin(['log'], { env: { BIOLITHIC_DATTA: 'x' } }).ended;
  expect(misspelt.code).toBe(2);
  expect(misspelt.stderr).toContain('unknown variable BIOLITHIC_DATTA');
});
