// Runs `BiolithicModule` on a server of its own, as the command line does.
import { Module, type Type } from '@nestjs/common';
import {
  createLogger,
  findOptional,
  Metrics,
  openEdge,
  type Edge,
  type Logger,
  type OpenIdIssuer,
  type SigningIssuer,
} from '#engine/http/opening';
import { describeOwnFiles } from '#engine/runtime/views';
import type { ExampleCast } from '#http';
import type { Clock } from '#kernel';
import { catalogue } from '#registry.ts';
import { CommandExecutor, ObligationsRunner } from '#runtime';
import { BackupRunner } from './backups/backup-runner.ts';
import { BiolithicModule } from './biolithic.module.ts';
import { Biolithic } from './biolithic.service.ts';
import { ClockKeeper } from './clock/clock-keeper.ts';
import type { Config } from './config.ts';
import { Engine } from './engine/engine.ts';
import { Issuers } from './issuers.ts';
import { Stores } from './stores.ts';

export interface Service extends Pick<Biolithic, 'isFounded' | 'foundingUrl' | 'foundingCode' | 'passTime'> {
  readonly config: Config;
  /** The URL that the service listens on, without a trailing slash. */
  readonly url: string;
  readonly stores: Stores;
  readonly executor: CommandExecutor;
  readonly obligations: ObligationsRunner;
  readonly backups: BackupRunner | undefined;
  readonly clockKeeper: ClockKeeper | undefined;
  /** The local token issuer. undefined if an external one is configured. */
  readonly issuer: SigningIssuer | undefined;
  readonly edge: Edge;
  readonly logger: Logger;
  /** The OpenID Connect provider, if one is configured. */
  readonly openIdIssuer: OpenIdIssuer | undefined;
  /** Settles when all overdue obligations have been carried out and the service is ready. */
  readonly ready: Promise<void>;
  /** Finishes the accepted requests, then closes everything. Idempotent. */
  close(): Promise<void>;
}

@Module({})
class AppModule {}

/**
 * @param beside `WebModule`, or `ServiceModule` for the service without its web app
 * @param clock defaults to the configured clock
 * @param example the people that visitors can sign in as, if this is the example
 * @throws the errors of `openStores`, or Error (`EADDRINUSE`, …) if it cannot listen. Nothing is left open.
 */
export async function startService(
  beside: Type,
  config: Config,
  logger: Logger = createLogger(config.logLevel),
  clock?: Clock,
  example?: ExampleCast,
): Promise<Service> {
  let stores: Stores | undefined;
  let edge: Edge | undefined;
  const biolithic = BiolithicModule.forSettings({
    config,
    logger,
    clock,
    example,
    publishesEvents: false,
    projections: await describeOwnFiles(config.projections ?? {}, catalogue),
    onOpened: (opened) => (stores = opened),
  });
  try {
    edge = await openEdge(
      { module: AppModule, imports: [biolithic, beside] },
      {
        ...config,
        certificate: certificateFilesOf(config),
        logger,
        onProblem: (name) => edge?.app.get(Metrics).countRejection(name),
      },
    );
    return toService(edge, await edge.listen(config.host, config.port), config, logger);
  } catch (error) {
    await (edge ?? stores)?.close();
    throw error;
  }
}

function toService(edge: Edge, url: string, config: Config, logger: Logger): Service {
  const { app } = edge;
  const biolithic = app.get(Biolithic);
  const stores = app.get(Stores);
  const { signing, openIdIssuer } = app.get(Issuers);
  const { position } = stores.log.head();
  logger.info({ url, position, clock: stores.clock.kind, now: biolithic.now() }, 'listening');
  let closing: Promise<void> | undefined;
  return {
    config,
    url,
    stores,
    executor: app.get(CommandExecutor),
    obligations: app.get(ObligationsRunner),
    backups: findOptional(app, BackupRunner),
    clockKeeper: findOptional(app, ClockKeeper),
    issuer: signing,
    openIdIssuer,
    edge,
    logger,
    ready: app.get(Engine).ready,
    close: () => (closing ??= edge.close()),
    get isFounded() {
      return biolithic.isFounded;
    },
    foundingUrl: () => biolithic.foundingUrl(),
    foundingCode: () => biolithic.foundingCode(),
    passTime: (to) => biolithic.passTime(to),
  };
}

function certificateFilesOf({ tlsCert, tlsKey }: Config): { cert: string; key: string } | undefined {
  return tlsCert === undefined || tlsKey === undefined ? undefined : { cert: tlsCert, key: tlsKey };
}
