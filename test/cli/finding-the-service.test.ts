// Commands find the running service from its data directory.
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import { findServiceAddress } from '#app/service-address.ts';
import { instantOf } from '#kernel';
import { begin, biolithic, STORY } from './biolithic.ts';
import { SteeredClock } from '../engine/runtime/service.ts';
import { CLIENT, testIssuer } from '../support/openid-issuer.ts';
import { spawnTestService, startTestService, type TestService } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';

const portOf = ({ url }: TestService): string => new URL(url).port;

describe('beside a service on a port of its own', () => {
  let service: TestService, other: TestService;
  beforeAll(async () => {
    service = await startTestService();
    other = await startTestService({ argv: ['--public-url', 'https://town.example'] });
    const { code, stderr } = await biolithic('play', join(STORY, 'first-day.jsonl'), '--data', service.data);
    if (code !== 0) throw new Error(stderr);
  });
  afterAll(() => Promise.all([service.close(), other.close()]));

  test('token, sign-in and status need only --data', async () => {
    const token = await biolithic('token', 'zara', 'telos', '--data', service.data);
    const answer = await fetch(`${service.url}/my-page`, {
      headers: { authorization: `Bearer ${token.stdout.trim()}` },
    });
    expect(await answer.json()).toMatchObject({ name: 'Zara Telos' });
    expect((await biolithic('sign-in', 'zara', '--data', service.data)).stdout).toContain(`${service.url}/sign-in/`);
    expect((await biolithic('status', '--data', service.data)).stdout).toContain(`runs at ${service.url}\n`);
  });

  test('a sign-in link leads to the service’s public address', async () => {
    const { stdout } = await biolithic('sign-in', '--first-founder', '--data', other.data);
    expect(stdout).toContain('https://town.example/sign-in/');
  });

  test('a port that is given wins, as a flag or as a variable', async () => {
    const signIn = ['sign-in', 'zara', '--data', service.data];
    const byFlag = await biolithic(...signIn, '--port', portOf(other));
    const byVariable = await begin(signIn, { env: { BIOLITHIC_PORT: portOf(other) } }).ended;
    for (const { stdout } of [byFlag, byVariable]) expect(stdout).toContain(`${other.url}/sign-in/`);
  });

  test('port 0 names no port, so the one that the service picked is used', async () => {
    const { stdout } = await begin(['sign-in', 'zara', '--data', service.data], { env: { BIOLITHIC_PORT: '0' } }).ended;
    expect(stdout).toContain(`${service.url}/sign-in/`);
  });
});

test('status finds a service whose people sign in elsewhere, even while it is not ready', async () => {
  const issuer = await testIssuer();
  const clock = new SteeredClock(instantOf(Date.now()));
  const service = await startTestService({ argv: issuer.argv, clock });
  try {
    const runs = { code: 0, stdout: expect.stringMatching(`runs at ${service.url}\n[^]*\ncommunity .* live`) };
    const env = { BIOLITHIC_ISSUER: issuer.url, BIOLITHIC_CLIENT_ID: CLIENT };
    expect(await begin(['status', '--data', service.data], { env }).ended).toMatchObject(runs);
    clock.jump(60_000);
    expect((await fetch(`${service.url}/health/ready`)).status).toBe(503);
    expect(await biolithic('status', '--data', service.data)).toMatchObject(runs);
  } finally {
    await Promise.all([service.close(), issuer.close()]);
  }
});

describe('the recorded address', () => {
  const cleanUps: (() => unknown)[] = [];
  afterEach(async () => {
    for (const cleanUp of cleanUps.splice(0)) await cleanUp();
  });

  async function spawned() {
    const service = await spawnTestService();
    cleanUps.push(() => service.close());
    expect(findServiceAddress(service.data)).toMatchObject({ port: Number(portOf(service)) });
    return service;
  }

  test.each(['SIGTERM', 'SIGKILL'] as const)('no longer counts after %s', async (signal) => {
    const service = await spawned();
    await service.stop(signal);
    expect(findServiceAddress(service.data)).toBeUndefined();
  });

  test('does not count in a copy of the directory, or if it is damaged', async () => {
    const { data } = await spawned();
    const copy = temporaryDirectory();
    cleanUps.push(() => copy.remove());
    for (const file of ['service.json', 'writer.pid', 'writer.lock']) cpSync(join(data, file), join(copy.path, file));
    expect(findServiceAddress(copy.path)).toBeUndefined();
    for (const damaged of ['', 'null', '{"port":"many"}']) {
      writeFileSync(join(data, 'service.json'), damaged);
      expect(findServiceAddress(data)).toBeUndefined();
    }
  });
});
