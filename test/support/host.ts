// A Nest application that imports Biolithic, as a user's would.
import type { Server } from 'node:http';
import type { LoggerService, ModuleMetadata } from '@nestjs/common';
import { CommandBus, QueryBus } from '@nestjs/cqrs';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import { Test } from '@nestjs/testing';
import { Biolithic, BiolithicModule } from '#app/library/index.ts';
import { Call, eventClassOf } from '#app/library/parts.ts';
import type { BiolithicOptions } from '#app/module-options.ts';
import { Stores } from '#app/stores.ts';
import { TestTown } from './town.ts';

// The build writes these classes for the package.
export const PartyRegistered = eventClassOf('PartyRegistered');

export class RegisterParty extends Call {
  readonly route = 'POST /parties';
}

export class RegisterMaterial extends Call {
  readonly route = 'POST /materials';
}

export interface PartyEvent {
  readonly position: number;
  readonly actor: string;
  readonly data: { party: string; name: string };
}

export interface HostOptions extends ModuleMetadata {
  readonly options?: BiolithicOptions;
  readonly adapter?: FastifyAdapter;
  /** Called before the application is initialised. */
  readonly setUp?: (app: NestFastifyApplication) => unknown;
}

export const optionsFor = (data: string, more: BiolithicOptions = {}): BiolithicOptions => ({
  data,
  logLevel: process.env['BIOLITHIC_TEST_LOG'] ?? 'silent',
  ...more,
});

/** The application is not initialised yet. `warnings` collects Nest's warnings and errors. */
export async function createHost(data: string, { options, adapter, setUp, imports = [], ...module }: HostOptions = {}) {
  const warnings: string[] = [];
  const note = (message: unknown) => void warnings.push(String(message));
  const logger: LoggerService = { log() {}, warn: note, error: note };
  const compiled = await Test.createTestingModule({
    ...module,
    imports: [...imports, BiolithicModule.forRoot(optionsFor(data, options))],
  })
    .setLogger(logger)
    .compile();
  const app = compiled.createNestApplication<NestFastifyApplication>(adapter ?? new FastifyAdapter());
  await setUp?.(app);
  return { app, warnings };
}

export type Host = Awaited<ReturnType<typeof startHost>>;

/** Listens on a free port. */
export async function startHost(data: string, options?: HostOptions) {
  const { app, warnings } = await createHost(data, options);
  const server: Server = await app.listen(0, '127.0.0.1');
  const url = await app.getUrl();
  const biolithic = app.get(Biolithic);
  return {
    app,
    server,
    url,
    warnings,
    biolithic,
    log: app.get(Stores).log,
    commands: app.get(CommandBus),
    queries: app.get(QueryBus),
    foundTown: () => TestTown.found({ url, founderToken: () => biolithic.founderToken() }),
  };
}
