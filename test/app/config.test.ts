// The table of options: what is taken, what is refused, and how it is told.
import { resolve } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { ConfigError, formatOptionsHelp, formatOptionsTable, readConfig } from '#app/config.ts';
import { OPTIONS } from '#app/options.ts';

const problemsOf = (argv: readonly string[], env: Record<string, string> = {}): readonly string[] => {
  try {
    readConfig(argv, env);
    return [];
  } catch (error) {
    return (error as ConfigError).problems;
  }
};

describe('the configuration', () => {
  test('prefers flags to environment variables, and those to defaults', () => {
    expect(readConfig([], {}).port).toBe(2147);
    expect(readConfig([], { BIOLITHIC_PORT: '3000' }).port).toBe(3000);
    expect(readConfig(['--port', '4000'], { BIOLITHIC_PORT: '3000' }).port).toBe(4000);
    expect(readConfig(['--port=5000', '--evidence-limit', '2MiB'], {})).toMatchObject({
      port: 5000,
      evidenceLimit: 2 * 1024 * 1024,
    });
  });

  test('derives the settings that are not given', () => {
    const { secrets, evidence, audience, mail } = readConfig(['--data', '/srv/commons', '--namespace', 'commons'], {});
    expect(mail.href).toBe('file:///srv/commons/mail');
    expect(readConfig(['--public-url', 'https://commons.example/town/'], {}).publicUrl).toBe(
      'https://commons.example/town',
    );
    expect({ secrets, evidence, audience }).toEqual({
      secrets: '/srv/commons/secrets',
      evidence: '/srv/commons/evidence',
      audience: 'urn:biolithic:commons',
    });
  });

  test('reports all errors at once', () => {
    expect(
      problemsOf(['--port', 'many', '--prot', '--cache', '12 apples'], {
        BIOLITHIC_HOTS: 'x',
        BIOLITHIC_CLOCK: 'sundial',
      }),
    ).toEqual([
      'unknown option --prot',
      'unknown variable BIOLITHIC_HOTS',
      '--port: must be a whole number from 0 to 65535, not "many"',
      'BIOLITHIC_CLOCK: must be one of system, simulated, not "sundial"',
      '--cache: must be a size like 262144, 256KiB or 25MiB within bounds, not "12 apples"',
    ]);
    expect(problemsOf(['start', '--port', '1', '--port', '2', '--host'])).toEqual([
      'unexpected argument start',
      '--port is given twice',
      '--host needs a value: ADDRESS',
    ]);
  });

  test('does not echo a value that may hold a password', () => {
    for (const name of ['BIOLITHIC_EVENT_LOG', 'BIOLITHIC_MAIL', 'BIOLITHIC_CLIENT_SECRET'])
      expect(problemsOf([], { [name]: 'mysql://admin:changeit@db' }).join()).not.toContain('changeit');
  });

  test.each<[string, readonly string[], RegExp | undefined]>([
    ['the local issuer beyond loopback', ['--host', '0.0.0.0'], /--allow-local-issuer/],
    ['the local issuer beyond loopback, said explicitly', ['--host', '0.0.0.0', '--allow-local-issuer'], undefined],
    [
      'the local issuer beyond loopback, by HTTPS',
      ['--host', '0.0.0.0', '--tls-cert', 'cert.pem', '--tls-key', 'key.pem'],
      undefined,
    ],
    ['the local issuer behind a proxy', ['--host', '0.0.0.0', '--trust-proxy', '10.0.0.0/8'], undefined],
    ['a certificate without its key', ['--tls-cert', 'cert.pem'], /go together/],
    [
      'another issuer beyond loopback',
      ['--host', '::', '--issuer', 'i', '--jwks', 'https://i/keys', '--audience', 'a'],
      undefined,
    ],
    ['an issuer without its keys', ['--issuer', 'i'], /go together/],
    [
      'an issuer that people sign in with',
      ['--issuer', 'https://i.example', '--client-id', 'c', '--client-secret', 's'],
      undefined,
    ],
    [
      'an issuer that people sign in with, over plain http',
      ['--issuer', 'http://i.example', '--client-id', 'c'],
      /https URL/,
    ],
    [
      'an issuer that people sign in with, beyond loopback',
      ['--host', '0.0.0.0', '--issuer', 'https://i.example', '--client-id', 'c'],
      /without HTTPS/,
    ],
    ['a client of no issuer', ['--client-id', 'c'], /give --issuer, too/],
    ['a secret of no client', ['--client-secret', 's'], /go with --client-id/],
    ['keys over plain http', ['--issuer', 'i', '--jwks', 'http://i/keys', '--audience', 'a'], /https/],
    ['an operator of the local issuer by subject', ['--operator', 'warden'], /another issuer/],
    ['EventStoreDB with keys of its own', ['--event-log', 'esdb://db:2113'], /share/],
    ['EventStoreDB with shared keys', ['--event-log', 'esdb://db:2113?tls=false', '--shared'], undefined],
    ['proxies by address and network', ['--trust-proxy', '127.0.0.1, 10.0.0.0/8,fd00::/8'], undefined],
    ['origins that may read', ['--allow-origins', 'https://town.example/, http://localhost:3000'], undefined],
    ['an origin without a scheme', ['--allow-origins', 'town.example'], /origins like https:/],
    ['a page as an origin', ['--allow-origins', 'https://town.example/figures'], /without a path/],
    ['origins by wildcard', ['--allow-origins', 'https://*.town.example'], /wildcard/],
    ['a proxy by name', ['--trust-proxy', 'balancer'], /IP addresses or networks/],
    ['a network that is none', ['--trust-proxy', '10.0.0.0/33'], /IP addresses or networks/],
    ['everybody as a proxy', ['--trust-proxy', '0.0.0.0/0'], /IP addresses or networks/],
    [
      'a mail server with the sender of notices',
      ['--mail', 'smtps://town:secret@mail.example?from=Town <town@quay.example>'],
      undefined,
    ],
    ['a mail server without a sender', ['--mail', 'smtp://mail.example'], /from which address/],
    [
      'a sender that is two headers',
      ['--mail', 'smtp://mail.example?from=a@b.example%0D%0ABcc:c@d.example'],
      /from which address/,
    ],
    ['mail by carrier pigeon', ['--mail', 'pigeon://loft'], /must be a URL like/],
    ['mail into a directory', ['--mail', 'file:///srv/mail'], undefined],
    ['a public URL with a query', ['--public-url', 'https://commons.example/?a=b'], /without query/],
    [
      'a simulated clock on EventStoreDB',
      ['--event-log', 'esdb://db:2113', '--shared', '--clock', 'simulated'],
      undefined,
    ],
    [
      'a simulated clock beyond loopback',
      ['--clock', 'simulated', '--host', '0.0.0.0', '--allow-local-issuer'],
      /loopback/,
    ],
  ])('%s', (_, argv, refused) => {
    const problems = problemsOf(argv);
    if (refused) expect(problems.join()).toMatch(refused);
    else expect(problems).toEqual([]);
  });

  test('keeps the example apart from everything else', () => {
    expect(readConfig(['--example'], {})).toMatchObject({
      example: true,
      data: resolve('data-example'),
      secrets: resolve('data-example/secrets'),
    });
    expect(readConfig(['--data', '/tmp/looked-at'], { BIOLITHIC_EXAMPLE: 'true' }).data).toBe('/tmp/looked-at');
    expect(readConfig(['--example', '--host', '::1'], {}).host).toBe('::1');
  });

  test.each<[readonly string[], string]>([
    [
      ['--host', '0.0.0.0', '--allow-local-issuer'],
      '--example listens on loopback only, since whoever reaches it can act as any of its people: leave out --host, or set it to 127.0.0.1',
    ],
    [
      ['--clock', 'simulated'],
      '--clock does not go with --example, since the example has a clock of its own, which goes on from its last event: leave one of them out',
    ],
    [
      ['--secrets', '/srv/keys'],
      '--secrets does not go with --example, since the example keeps its keys with the rest of its data: leave one of them out',
    ],
  ])('refuses the example with %j, and says why', (argv, problem) => {
    expect(problemsOf(['--example', ...argv])).toEqual([problem]);
  });

  test('gives a trial a directory of its own, and refuses what the example refuses', () => {
    expect(readConfig(['--trial'], {})).toMatchObject({ trial: true, data: resolve('data-trial') });
    expect(problemsOf(['--trial', '--host', '0.0.0.0', '--namespace', 'ours'])).toEqual([
      expect.stringContaining('--trial listens on loopback only'),
      '--namespace does not go with --trial, since the trial names its log itself: leave one of them out',
    ]);
    expect(problemsOf(['--trial'], { BIOLITHIC_EXAMPLE: 'true' })).toEqual([
      '--trial does not go with BIOLITHIC_EXAMPLE: leave one of them out',
    ]);
  });

  test.each(['esdb', 'kurrentdb', 'kurrent', 'kdb', 'kurrentdb+discover'])(
    'keeps the example on %s:// apart from the one on SQLite',
    (scheme) => {
      const eventLog = `${scheme}://db:2113`;
      const data = resolve('data-example-eventstoredb');
      expect(readConfig(['--example', '--event-log', eventLog], {})).toMatchObject({ eventLog, data });
    },
  );

  test('names the environment variable if one conflicts with the example', () => {
    expect(problemsOf(['--example'], { BIOLITHIC_HOST: '0.0.0.0', BIOLITHIC_ISSUER: 'https://id.example' })).toEqual([
      expect.stringContaining('leave out BIOLITHIC_HOST'),
      expect.stringContaining('BIOLITHIC_ISSUER does not go with --example'),
    ]);
  });

  test('lists every option in the help and in the manual', () => {
    for (const { flag, env } of Object.values(OPTIONS)) {
      expect(formatOptionsHelp()).toContain(`--${flag}`);
      expect(formatOptionsHelp()).toContain(`[${env}`);
      expect(formatOptionsTable()).toContain(`\`--${flag}`);
    }
  });

  test('names every variable after its flag, as the manual says', () => {
    for (const { flag, env } of Object.values(OPTIONS))
      expect(env).toBe(`BIOLITHIC_${flag.toUpperCase().replaceAll('-', '_')}`);
  });
});
