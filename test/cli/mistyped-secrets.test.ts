// Every setting that holds a secret is mistyped, and no part of the secret shows in output, health or metrics.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ConfigError, listEventLogWarnings, readConfig } from '#app/config.ts';
import { OPTIONS } from '#app/options.ts';
import { parseConnectionString } from '#engine/event-log/connection-string';
import { TestServer } from '../support/eventstoredb-server/index.ts';
import { testCertificate } from '../support/eventstoredb-server/tls.ts';
import { CLIENT, testIssuer, type TestIssuer } from '../support/openid-issuer.ts';
import { call } from '../support/requests.ts';
import { SEED } from '../support/seed.ts';
import { startTestService } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';
import { begin, STACK } from './biolithic.ts';

/** Secrets are made of these, which occur nowhere else. */
const PARTS = ['Qzxj7w', 'vqkwzx', '47Jxqz', 'XZQVJK'];
const partsIn = (text: string) => PARTS.filter((part) => text.toLowerCase().includes(part.toLowerCase()));
const SIGNS = ['', ...'@:/?#%&=,;+-$ "\n'.split('')];
const PLAIN = PARTS.join('');

const secrets = fc
  .tuple(fc.shuffledSubarray(PARTS, { minLength: 4 }), fc.array(fc.constantFrom(...SIGNS), { maxLength: 3 }))
  .map(([parts, signs]) => parts.map((part, index) => part + (signs[index] ?? '')).join(''));

const place = temporaryDirectory();
const authority = join(place.path, 'ca.crt');
let cluster: TestServer;
let issuer: TestIssuer;
const onCluster = join(place.path, 'cluster');
const local = join(place.path, 'local');
/** A steward's token for each of the two towns. */
const tokens = new Map<string, string>();

/** For each flag: its value, with | around the signs that a finger can miss. Mail and webhooks reach the wrong server. */
const SETTINGS: Record<string, (secret: string) => string> = {
  'event-log': (secret) => `esdb|://|yard|:|${secret}|@|127.0.0.1:${cluster.port}|?|tlsCAFile|=|${authority}`,
  mail: (secret) => `smtps|://|town|:|${secret}|@|${new URL(issuer.url).host}|?|from|=|a@b.example`,
  webhooks: (secret) => `${issuer.url}/${secret}|#|secret|=|whsec_${secret}${secret}`,
  'client-secret': (secret) => secret,
  'tls-key': (secret) => `-----BEGIN PRIVATE KEY-----\n${secret}`,
};
const wellTyped = (flag: string) => SETTINGS[flag]!(PLAIN).replaceAll('|', '');

const COMMON = ['--port=0', '--log-level=trace', '--shared', '--keep-backups=0'];

/** The options that make the service start, apart from the one that is mistyped. */
const otherFlags = (flag: string): string[] => [
  `--data=${flag === 'event-log' ? onCluster : local}`,
  ...(flag === 'client-secret' ? ['--issuer', issuer.url, '--client-id', CLIENT] : []),
  ...(flag === 'tls-key' ? ['--tls-cert', authority] : []),
  ...COMMON,
];

interface Start {
  readonly argv: string[];
  readonly env?: Record<string, string>;
}

const variableOf = (flag: string) => `BIOLITHIC_${flag.toUpperCase().replace('-', '_')}`;
const WAYS: ((flag: string, value: string) => Start)[] = [
  (flag, value) => ({ argv: [`--${flag}`, value] }),
  (flag, value) => ({ argv: [], env: { [variableOf(flag)]: value } }),
  (flag, value) => ({ argv: [], env: { [variableOf(flag)]: `"${value}"` } }),
  (flag, value) => ({ argv: [], env: { [`${variableOf(flag)}: ${value}`]: '' } }),
  (flag, value) => ({ argv: [`--${flag}`, ...value.split(/\s/)] }),
  (flag, value) => ({ argv: [`--${flag.slice(1)}`, value] }),
  (flag, value) => ({ argv: [`--${flag.slice(1)}=${value}`] }),
  (flag, value) => ({ argv: [`-${flag}=${value}`] }),
  (flag, value) => ({ argv: [`--${flag} ${value}`] }),
  (flag, value) => ({ argv: [`--${flag}${value}`] }),
  (flag, value) => ({ argv: [`--${flag}=`, value] }),
  (flag, value) => ({ argv: [`${variableOf(flag)}=${value}`] }),
  (flag, value) => ({ argv: ['--evidence', `--${flag}=${value}`] }),
  (flag, value) => ({ argv: ['--cache', `--${flag}`, value] }),
];
const ADDED = ['', '&tlsVerifyCert=false', '&tls=false', '&colour=red', '?tls=true', `&password=${PLAIN}`, `;${PLAIN}`];

const mistakesIn = (flag: string) =>
  fc
    .record({
      secret: secrets,
      at: fc.nat(20),
      sign: fc.constantFrom(...SIGNS),
      added: fc.constantFrom(...ADDED),
      way: fc.constantFrom(...WAYS),
    })
    // If the password has the only @, nothing can tell its end from a host. Errors name no host that they cannot find.
    .filter(({ secret, at }) => !secret.includes('@') || SETTINGS[flag]!(secret).split('|')[at] !== '@')
    .map(({ secret, at, sign, added, way }): Start => {
      const pieces = SETTINGS[flag]!(secret)
        .split('|')
        .map((piece, index) => (index === at && index % 2 === 1 ? sign : piece));
      const { argv, env = {} } = way(flag, pieces.join('') + added);
      return { argv: [...otherFlags(flag), ...argv], env };
    });

/** What the check of the options says, and the servers that would then be called. */
function check({ argv, env = {} }: Start): { said: string; hosts?: string[] } {
  try {
    const config = readConfig(argv, env);
    const nodes = (config.eventLog === 'sqlite' ? [] : parseConnectionString(config.eventLog).hosts).map(
      ({ address, port }) => `${address}:${port}`,
    );
    return { said: listEventLogWarnings(config).join(), hosts: [...nodes, config.mail.host].filter(Boolean) };
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return { said: error.message };
  }
}

/** Everything that a real start shows. If the service comes up, it is made to send a letter and an alarm. */
async function run({ argv, env = {} }: Start): Promise<string> {
  const service = begin(['start', ...argv], { env: { ...env, DEBUG: 'esdb:connection' } });
  const shown: string[] = [];
  try {
    const [, url] = await service.seen(/listens on (\S+)/).catch(() => []);
    if (url !== undefined) {
      const read = async (path: string) => (await fetch(url + path)).text();
      await until(async () => !(await read('/health/ready')).includes('catching-up'), 'a verdict on the cluster');
      const { data, mail } = readConfig(argv, env);
      const token = tokens.get(data)!;
      const name = crypto.randomUUID();
      const sent = await Promise.all([
        call(url, 'PUT', '/my-page/contact', { token, body: { address: `${name}@b.example` } }),
        call(url, 'POST', '/sabotage', { token, body: { newPlace: name, statement: 'The lock is cut.' } }),
      ]);
      if (mail.host !== '') await until(() => service.stderr().includes('could not be sent'), 'the letter to fail');
      shown.push(JSON.stringify(sent), await read('/health/ready'), await read('/metrics'));
    }
  } finally {
    service.interrupt();
  }
  const { stdout, stderr } = await service.ended;
  return [stdout, stderr, ...shown].join('\n');
}

beforeAll(async () => {
  cluster = await TestServer.start({ tls: testCertificate, credentials: { username: 'yard', password: PLAIN } });
  issuer = await testIssuer();
  writeFileSync(authority, testCertificate.certificate);
  // With a local copy, the service starts and answers health checks even if it cannot reach the cluster.
  for (const data of [onCluster, local]) {
    const argv = data === onCluster ? ['--shared', '--event-log', wellTyped('event-log')] : [];
    const service = await startTestService({ data, argv });
    tokens.set(data, (await TestTown.found(service).finally(() => service.close())).zara.token);
  }
});

afterAll(async () => {
  await Promise.all([cluster?.stop(), issuer?.close()]);
  place.remove();
});

test('every option that holds a secret is tried here', () => {
  const flags = Object.values(OPTIONS).flatMap(({ flag, secret }) => (secret ? flag : []));
  expect(Object.keys(SETTINGS).toSorted()).toEqual(flags.toSorted());
});

describe.each(Object.keys(SETTINGS))('a mistyped --%s', (flag) => {
  test('is not repeated by the check of the options, nor taken for the cluster’s or mail server’s host', async () => {
    const isKept = (start: Start) => expect(partsIn(JSON.stringify(check(start)))).toEqual([]);
    await fc.assert(fc.property(mistakesIn(flag), isKept), { seed: SEED, numRuns: 3_000 });
  });

  test('shows neither in output, nor in health or metrics', async () => {
    const ours = [`127.0.0.1:${cluster.port}`, new URL(issuer.url).host];
    const starts = await fc.sample(mistakesIn(flag), { seed: SEED, numRuns: 2_000 });
    const refused = starts.filter((start) => !check(start).hosts).slice(0, 2);
    const passed = starts.filter((start) => check(start).hosts?.every((host) => ours.includes(host))).slice(0, 2);
    expect([refused.length, passed.length]).toEqual([2, flag === 'tls-key' ? 0 : 2]);
    for (const start of [...refused, ...passed]) {
      const shown = await run(start);
      expect([start, partsIn(shown)]).toEqual([start, []]);
      expect(shown).toMatch(passed.includes(start) ? /# HELP|tlsCAFile in the connection string/ : /start --help/);
    }
  });
});

test.each([
  ['event-log', '&tlsVerifyCert=false&colour=red', /option 3 is unknown.*tlsVerifyCert=false is ignored/s],
  ['mail', `&${PLAIN}`, /option 2 of the mail URL is ignored/],
])('what --%s ignores gets a warning, and the service works', async (flag, added, warning) => {
  const shown = await run({ argv: [...otherFlags(flag), `--${flag}`, wellTyped(flag) + added] });
  expect(shown).toMatch(warning);
  expect(shown).toMatch(/SabotageReported.*"checks".*# HELP/s);
  expect(partsIn(shown)).toEqual([]);
});

test('nor does the command line repeat a secret that is in the wrong place', async () => {
  const url = wellTyped('event-log');
  const ballot = ['ballot', crypto.randomUUID(), 'yes', '--url'];
  for (const args of [
    [url],
    ['start', url],
    ['start', '--data', url],
    ['start', '--host', url],
    ['start', ...otherFlags('tls-key'), '--tls-key', PLAIN],
    ['verify', 'log', url],
    ['verify', 'log', `--eventlog=${url}`],
    ['restore', url, '--data', join(place.path, 'restored')],
    ['story', '--event-log', url.replace(PLAIN, PARTS.join('@'))],
    [...ballot, issuer.url, '--token', PARTS.join('\n')],
    [...ballot, issuer.url, '--token', 'Bearer', PLAIN],
    [...ballot, issuer.url.replace('//', `//ada:${PLAIN}@`), '--token', 'x'],
  ]) {
    const { code, stdout, stderr } = await begin(args).ended;
    expect([args, code === 0, partsIn(stdout + stderr)]).toEqual([args, false, []]);
    expect(stderr).not.toMatch(STACK);
  }
});
