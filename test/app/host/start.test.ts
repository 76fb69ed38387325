// How the module starts in a host, what it refuses, and that a failed start leaves nothing open.
import { createServer } from 'node:net';
import { afterEach, beforeEach, describe, expect, jest, test } from '@jest/globals';
import { Controller, Get, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { Test } from '@nestjs/testing';
import { markAsPractice } from '#app/directory-marks.ts';
import { Biolithic, BIOLITHIC_OPTIONS, BiolithicModule } from '#app/library/index.ts';
import { BiolithicWebModule } from '#app/library/web.ts';
import { toSettings } from '#app/module-options.ts';
import { findServiceAddress } from '#app/service-address.ts';
import { findLockHolder } from '#event-log';
import { ObligationsRunner } from '#runtime';
import { certificateFor } from '../../support/certificate.ts';
import { findFreePort } from '../../support/free-port.ts';
import { createHost, optionsFor, startHost, type HostOptions } from '../../support/host.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../../support/temporary.ts';
import { until } from '../../support/until.ts';

let directory: TemporaryDirectory;
beforeEach(() => void (directory = temporaryDirectory()));
afterEach(() => directory.remove());

const isOpen = (): boolean => findLockHolder(directory.path) !== undefined;

describe('the options', () => {
  test('can come from another provider, and a test can replace them', async () => {
    @Module({ providers: [{ provide: 'DATA', useValue: directory.path }], exports: ['DATA'] })
    class Paths {}
    const useFactory = async (data: string) => optionsFor(data, { clock: 'simulated' });
    const imports = [BiolithicModule.forRootAsync({ imports: [Paths], inject: ['DATA'], useFactory })];

    const simulated = await Test.createTestingModule({ imports }).compile();
    expect(simulated.get(Biolithic).now()).toBe('2000-01-01T00:00:00.000Z');
    await simulated.close();
    expect(isOpen()).toBe(false);

    const other = optionsFor(`${directory.path}/other`);
    const real = await Test.createTestingModule({ imports })
      .overrideProvider(BIOLITHIC_OPTIONS)
      .useValue(other)
      .compile();
    expect(real.get(Biolithic).now()).not.toMatch(/^2000/);
    await real.close();
  });

  test('cannot be left out', async () => {
    await expect(Test.createTestingModule({ imports: [BiolithicModule] }).compile()).rejects.toThrow('forRoot');
  });

  test.each([
    [{ publicURL: '' }, 'BiolithicModule: there is no option publicURL: did you mean publicUrl?'],
    [{ port: 80 }, 'BiolithicModule: there is no option port: give that to app.listen'],
    [{ keepBackups: -1 }, /^BiolithicModule: keepBackups: must be .*, not "-1"$/],
    [{ eventLog: 'esdb://localhost:2113' }, /share secrets and evidence between them and say shared$/],
    [{ publishesEvents: 'no' }, 'publishesEvents: must be true or false'],
  ])('%j is refused by its name', (options, message) => {
    expect(() => toSettings(options)).toThrow(message);
  });
});

test('a host that never listens works too, and one that does is found by the command line', async () => {
  const { app } = await createHost(directory.path);
  await app.init();
  await until(async () => (await app.inject({ url: '/health/ready' })).statusCode === 200);
  expect(() => app.get(Biolithic).foundingUrl()).toThrow('import BiolithicWebModule');
  await app.close();

  const host = await startHost(directory.path);
  expect(findServiceAddress(directory.path)).toMatchObject({ host: '127.0.0.1', port: Number(new URL(host.url).port) });
  await host.app.close();
  expect(isOpen()).toBe(false);
});

describe('a failed start closes the log', () => {
  test('when the server is not Fastify, and says what to pass', async () => {
    class Express extends FastifyAdapter {
      override getType = () => 'express';
    }
    const { app } = await createHost(directory.path, { adapter: new Express() });
    await expect(app.init()).rejects.toThrow('Pass new FastifyAdapter()');
    expect(isOpen()).toBe(false);
  });

  test('when there is no server', async () => {
    const root = BiolithicModule.forRoot(optionsFor(directory.path));
    const starting = NestFactory.createApplicationContext(root, { logger: false, abortOnError: false });
    await expect(starting).rejects.toThrow('Pass new FastifyAdapter()');
    expect(isOpen()).toBe(false);
  });

  @Controller()
  class Broken {
    constructor(biolithic: Biolithic) {
      throw new Error(`no database at ${biolithic.now()}`);
    }
  }

  test.each<[string, HostOptions]>([
    ['provider', { providers: [Broken] }],
    ['controller', { controllers: [Broken] }],
  ])('when a %s of the host fails', async (_, module) => {
    await expect(createHost(directory.path, module)).rejects.toThrow('no database');
    await until(() => !isOpen());
  });

  test.each(['onModuleInit', 'onApplicationBootstrap'])('when %s of the host fails', async (hook) => {
    const database = { provide: 'Database', useValue: { [hook]: () => Promise.reject(new Error('no database')) } };
    const { app } = await createHost(directory.path, { providers: [database] });
    await expect(app.init()).rejects.toThrow('no database');
    expect(isOpen()).toBe(false);
    await app.close();
  });

  test.each(['lots/:id', 'sign-in'])('when the host has our route or page %s, and says which', async (path) => {
    @Controller(path)
    class Lots {
      @Get()
      list() {}
    }
    const { app } = await createHost(directory.path, { imports: [BiolithicWebModule], controllers: [Lots] });
    await expect(app.init()).rejects.toThrow(`Biolithic has GET /${path} too`);
    expect(isOpen()).toBe(false);
    await app.close();
  });

  test('when the port is taken, before any deadline has fired', async () => {
    const port = await findFreePort();
    const other = createServer().listen(port, '127.0.0.1');
    const { app } = await createHost(directory.path);
    const start = jest.spyOn(app.get(ObligationsRunner), 'start');
    await expect(app.listen(port, '127.0.0.1')).rejects.toMatchObject({ code: 'EADDRINUSE' });
    other.close();
    await until(() => !isOpen());
    expect(start).not.toHaveBeenCalled();
    await expect(app.listen(0, '127.0.0.1')).rejects.toThrow('Biolithic has stopped');
    await app.close();
  });
});

describe('beyond loopback', () => {
  /** Fastify's own `listen` is replaced, so that no test opens a port to the network. */
  async function listenEverywhere(host: HostOptions): Promise<void> {
    const { app } = await createHost(directory.path, host);
    const server = app.getHttpAdapter().getInstance();
    Object.assign(server, { listen: async () => 'listening' });
    try {
      await app.init();
      await server.listen({ port: 0, host: '0.0.0.0' });
    } finally {
      await app.close();
    }
  }

  test('plain HTTP is refused, with the remedies', async () => {
    await expect(listenEverywhere({})).rejects.toThrow(/without HTTPS.*https.*trustProxy.*allowLocalIssuer/);
  });

  test.each<[string, () => HostOptions]>([
    ['HTTPS', () => ({ adapter: new FastifyAdapter({ https: certificateFor('localhost') }) })],
    ['a trusted proxy', () => ({ adapter: new FastifyAdapter({ trustProxy: '10.0.0.1' }) })],
    ['the operator’s word', () => ({ options: { allowLocalIssuer: true } })],
  ])('%s is enough', async (_, host) => {
    await expect(listenEverywhere(host())).resolves.toBeUndefined();
  });

  test('a simulated clock is refused', async () => {
    const options = { clock: 'simulated', allowLocalIssuer: true };
    await expect(listenEverywhere({ options })).rejects.toThrow('a simulated clock listens on loopback only');
  });

  test('a practice copy is refused', async () => {
    markAsPractice(directory.path);
    const options = { allowLocalIssuer: true };
    await expect(listenEverywhere({ options })).rejects.toThrow('a practice copy listens on loopback only');
  });
});
