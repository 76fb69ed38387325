// What docker-compose.yml passes on to its containers.
import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { OPTIONS } from '#app/options.ts';

interface ComposeService {
  readonly image: string;
  readonly restart?: string;
  readonly ports?: readonly string[];
  readonly env_file?: readonly { readonly path: string }[];
  readonly environment?: Readonly<Record<string, string | number | null>>;
}

const text = readFileSync(new URL('../../docker-compose.yml', import.meta.url), 'utf8');
const { services }: { services: Record<string, ComposeService> } = parse(text, { merge: true });
const servicesOf = (image: string) => Object.entries(services).filter(([, one]) => one.image.startsWith(image));

/** `environment` overrides `env_file`, unless its value is left open or is taken from the same variable. */
function takesFromEnvFile({ env_file: files = [], environment = {} }: ComposeService, name: string): boolean {
  const value = environment[name];
  if (value === undefined) return files.some(({ path }) => path === '.env');
  return value === null || String(value).startsWith(`\${${name}:-`);
}

test.each(servicesOf('biolithic:'))(
  'every setting in .env reaches %s, but for its address and volume',
  (_, service) => {
    const dropped = Object.values(OPTIONS).filter(({ env }) => !takesFromEnvFile(service, env));
    expect(dropped).toEqual([OPTIONS.host, OPTIONS.port, OPTIONS.data]);
  },
);

test.each(servicesOf('${ESDB_IMAGE:-eventstore/'))('%s sends no telemetry', (_, { environment }) => {
  expect(environment).toMatchObject({ EVENTSTORE_TELEMETRY_OPTOUT: 'true' });
});

test('the cluster’s links lead to the balancer, which passes on the host with its port', () => {
  const [published] = services['balancer']!.ports!;
  for (const replica of ['replica1', 'replica2'])
    expect(services[replica]!.environment!['BIOLITHIC_PUBLIC_URL']).toContain(
      `:-http://${published!.replace(/:80$/, '')}}`,
    );
  expect(text).toContain('proxy_set_header Host $$http_host;');
});

test.each(servicesOf('${ESDB_IMAGE:-eventstore/'))(
  '%s is restarted even after code 0, unless it is for trying things',
  (name, { restart }) => {
    expect(restart).toBe(name === 'example-store' ? 'no' : 'unless-stopped');
  },
);

test('the balancer sends commands to one replica while it is up, and gives up on a frozen one within two minutes', () => {
  const [commands] = /upstream commands \{[^}]*\}/.exec(text)!;
  expect(commands.match(/server .*;/g)!.filter((server) => !server.endsWith(' backup;'))).toHaveLength(1);
  expect(text).toMatch(/default commands;\s+GET reads;/);
  expect(Number(/proxy_read_timeout (\d+)s;/.exec(text)?.[1])).toBeLessThanOrEqual(120);
});

test('only the example’s store has a port, on loopback, and no town’s service can reach it', () => {
  const published = servicesOf('${ESDB_IMAGE:-eventstore/').filter(([, { ports }]) => ports);
  expect(published).toEqual([
    ['example-store', expect.objectContaining({ ports: ['127.0.0.1:2113:2113'], networks: ['example'] })],
  ]);
  expect(text.match(/networks: \[example\]/g)).toHaveLength(1);
});

test('the balancer starts while the replicas rebuild, and every upstream has a server that never counts as failed', () => {
  expect(services['balancer']).toMatchObject({ depends_on: ['replica1', 'replica2'] });
  for (const upstream of text.match(/upstream \w+ \{[^}]*\}/g)!) expect(upstream).toContain('max_fails=0 backup;');
});
