// Assembles the service from its stores, runtime and HTTP server, starts it, and shuts it down in order.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Module, type Type } from '@nestjs/common';
import { HttpModule } from '#engine/http/http.module.ts';
import { OBLIGATIONS } from '#engine/runtime/views';
import { isAlertProcess, createAlertRunner } from './alert-runner.ts';
import { listEventLogWarnings, type Config } from './config.ts';
import { charter, CHARTER_STREAM } from '#community';
import { toDiskError, linksStreamOf, raiseFormatNow } from '#event-log';
import { ApiReference, rejectionOf, bindingsOf, valuesProvidedBy, type ExampleCast, type PublicUrl } from '#http';
import {
  ApiDocument,
  createLogger,
  EvidenceLimit,
  Feed,
  FeedReaders,
  Metrics,
  openEdge,
  type OpenIdIssuer,
  RateLimit,
  SigningIssuer,
  type Edge,
  type EdgeParts,
  type Logger,
} from '#engine/http/opening';
import { Standing } from '#community/people/standing.service.ts';
import { instantOf, SimulatedClock, type Clock } from '#kernel';
import { BackupRunner } from './backups/backup-runner.ts';
import { OutageWatch } from './outage-watch.ts';
import { Outbound } from '#outbound';
import { isMailProcess, createMailRunner, combineRunners, type SendingParts } from './mail-runner.ts';
import { catalogue, processes } from '#registry.ts';
import { ClockWatch, CommandExecutor, ObligationsRunner, passTime, type ObligationsObserver } from '#runtime';
import { recordServiceAddress } from './service-address.ts';
import { ServiceReadiness } from './service-readiness.ts';
import { ErasureRunner } from './erasure-runner.ts';
import { openStores, type Stores } from './stores.ts';
import { isAccusation, isVoterOrSubject } from '#governance';
import { DENIAL_DETAILS } from '#custody/enforcement/denial.schemas.ts';
import { privateDecisionRejections } from '#governance/proposals/private-decisions.guard.ts';
import { listFilterRejections } from '#history/filters/known-filters.guard.ts';
import { ClockKeeper } from './clock/clock-keeper.ts';
import { readRestoreMarker, recordRestore } from './backups/restore-marker.ts';
import { keepRevocations } from './backups/revocations.ts';
import { createIssuers, founderIdOf, foundingPath } from './issuers.ts';
import { hasReturnsToUndo, ledgerView } from '#custody';

/**
 * How long shutdown waits before it cuts connections that are still busy, in ms. That is long enough to answer every
 * request that has fully arrived.
 */
const GRACE = 10_000;
/** Rejections that mean an outage of the log. `OutageWatch` logs that once, instead of at every retry. */
const LOG_OUTAGES = ['LogUnavailable', 'OutcomeUnknown'];

const KEY_REPLACED =
  'What the old key signed or encrypted can no longer be checked or read. Stop the service now, copy this file back from a backup, and delete the .replaced file beside it';

export interface Service {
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
  /** Whether a community has been founded here. */
  readonly isFounded: boolean;
  /** The OpenID Connect provider, if one is configured. */
  readonly openIdIssuer: OpenIdIssuer | undefined;
  /**
   * Returns a single-use sign-in link for the founder, valid for a day.
   * @throws Error if signing in to pages is not configured
   */
  foundingUrl(): string;
  /** Settles when all overdue obligations have been carried out and the service is ready. */
  readonly ready: Promise<void>;
  /**
   * Moves the simulated clock, and waits for everything that falls due on the way.
   * @throws Error if the clock is not simulated
   */
  passTime(to: string): Promise<void>;
  /** Finishes the accepted requests, then closes everything. Idempotent. */
  close(): Promise<void>;
}

/**
 * @param root `AppModule`, or `ServiceModule` for the service without its web app
 * @param clock defaults to the configured clock
 * @param example the people that visitors can sign in as, if this is the example
 * @throws the errors of `openStores`, or Error (`EADDRINUSE`, …) if it cannot listen. Nothing is left open.
 */
export async function startService(
  root: Type,
  config: Config,
  logger: Logger = createLogger(config.logLevel),
  clock?: Clock,
  example?: ExampleCast,
): Promise<Service> {
  for (const warning of listEventLogWarnings(config)) logger.warn(warning);
  const metrics = new Metrics();
  const stores = await openStores(
    config,
    {
      committed: (appends) => metrics.recordCommit(appends),
      checked: () => logger.debug('the log file is intact'),
      viewFailed: (view, reason) => logger.error({ view, reason }, 'a view has failed'),
      keyReplaced: (file) => logger.error({ file, reason: KEY_REPLACED }, 'a missing key of the service was replaced'),
      skipped: ({ stream, type }) =>
        logger.warn({ stream: `${config.namespace}.${stream}`, type }, 'a foreign event was skipped'),
      linking: (reason) =>
        reason === undefined
          ? logger.info('events are being linked again')
          : logger.warn({ stream: linksStreamOf(config.namespace), reason }, 'events are not being linked'),
    },
    clock,
  ).catch((error: unknown) => {
    throw toDiskError(config.data, error);
  });
  try {
    const service = await assembleService(root, config, logger, metrics, stores, example);
    // If the OpenID provider does not work, keep serving but log a warning.
    service.openIdIssuer
      ?.check()
      .catch((error: unknown) =>
        logger.warn(
          { reason: rejectionOf(error)?.details['why'] ?? String(error) },
          'nobody can sign in with their account',
        ),
      );
    return service;
  } catch (error) {
    await stores.close();
    throw error;
  }
}

async function assembleService(
  root: Type,
  config: Config,
  logger: Logger,
  metrics: Metrics,
  stores: Stores,
  example?: ExampleCast,
): Promise<Service> {
  let url = '';
  const site = {
    get url() {
      // A wildcard address cannot be used in links, so use localhost instead.
      return config.publicUrl ?? url.replace(/\/\/(0\.0\.0\.0|\[::\])(?=:|$)/, '//localhost');
    },
  };
  const runtime = createRuntime(root, config, logger, metrics, stores, site);
  const { clock, log, executor, obligations, alerts, post } = runtime;
  const issuer = runtime.issuer instanceof SigningIssuer ? runtime.issuer : undefined;
  runtime.readiness.isPlaying = example?.playing !== undefined;
  const parts = createEdgeParts(runtime, () => edge, example);
  registerGauges(runtime, parts.readers);
  const restore = readRestoreMarker(config.data);
  const restored = Promise.withResolvers<void>();
  const edge: Edge = await openServiceEdge(runtime, parts, restore && restored.promise);
  try {
    url = await edge.listen(config.host, config.port);
  } catch (error) {
    parts.readers.close();
    parts.feed.close();
    await edge.close();
    throw error;
  }
  announceAddress(config, url, logger);
  runtime.clockKeeper?.start();
  runtime.outages.start();
  runtime.erasureRunner.start();
  runtime.backups?.start();
  const revocations = keepRevocations(config.data, log, (error) =>
    logger.error({ err: error }, 'a restore would undo a sign-out'),
  );
  restored.resolve(restore && recordRestore({ ...runtime, standing: createStanding(runtime) }, restore));
  // Alerts start at once. Deadlines wait until a restore is on record, and mail until the overdue ones have run.
  const ready = Promise.all([restored.promise.then(() => obligations.start()), alerts.start()])
    .then(() => obligations.ready)
    .then(() => post.start());
  // Returns from before 2.0 leave the figures at the log's notice of the new format, which must not wait for a write.
  stores.views
    .read(ledgerView, { waitFor: log.head().position })
    .then(({ tables }) => (hasReturnsToUndo(tables) ? raiseFormatNow(log) : undefined))
    .catch(
      (error: unknown) => closing ?? logger.warn({ err: error }, 'earlier returns count twice until the next write'),
    );
  // If a restore cannot be recorded, or the obligations view cannot be read, the service stays up but not ready, and logs why.
  ready.catch((error: unknown) => logger.error({ err: error }, 'deadlines cannot fire'));
  logger.info({ url, position: log.head().position, clock: clock.kind, now: instantOf(clock.now()) }, 'listening');
  let closing: Promise<void> | undefined;
  return {
    config,
    url,
    stores,
    executor,
    obligations,
    backups: runtime.backups,
    clockKeeper: runtime.clockKeeper,
    issuer,
    openIdIssuer: parts.openIdIssuer,
    edge,
    logger,
    ready,
    close: () =>
      (closing ??= shutDown(runtime, parts, edge)
        .then(() => revocations.close())
        .then(() => stores.close())),
    get isFounded() {
      return log.streamHead(CHARTER_STREAM) !== undefined;
    },
    foundingUrl: () => site.url + foundingPath(stores, founderIdOf(config, issuer)),
    passTime: runtime.moveClock ?? (() => Promise.reject(new Error('only a simulated clock can be moved'))),
  };
}

type Runtime = ReturnType<typeof createRuntime>;

/** Creates what decides commands and what works in the background. Nothing is started yet. */
function createRuntime(root: Type, config: Config, logger: Logger, metrics: Metrics, stores: Stores, site: PublicUrl) {
  const { clock, log, views, inquiries, secrets } = stores;
  const clockWatch = new ClockWatch(clock, (byMs) => logger.warn({ byMs }, 'the clock has jumped'));
  const executor = new CommandExecutor({
    log,
    catalogue,
    bindings: bindingsOf(root),
    views,
    secrets,
    inquire: (...asked) => inquiries.answerForService(...asked),
    clock,
    clockWatch,
    observer: metrics,
    cacheBytes: config.cacheBytes,
  });
  const sending = { ...stores, config, executor, clockWatch, logger, site, run: randomUUID() };
  const obligations = createMainRunner(sending);
  const post = createMailRunner({ ...sending, written: (outcome) => metrics.countLetter(outcome) });
  const alerts = createAlertRunner({ ...sending, checkMail: post.checkMail });
  const readTimeZone = () => readCommunityTimeZone(executor);
  // A replica compares its clock with the cluster's instead.
  const hasOwnClock = clock.kind === 'system' && config.eventLog === 'sqlite';
  const clockKeeper = hasOwnClock ? new ClockKeeper(sending, readTimeZone) : undefined;
  return {
    ...sending,
    root,
    reference: valuesProvidedBy(root, ApiReference).at(0),
    metrics,
    obligations,
    post,
    alerts,
    erasureRunner: new ErasureRunner(sending),
    backups: hasBackups(config, clock) ? new BackupRunner(sending, readTimeZone) : undefined,
    clockKeeper,
    outages: new OutageWatch(log, logger, () => clock.now()),
    issuer: config.issuer ?? new SigningIssuer(secrets, config.namespace, config.audience),
    readiness: new ServiceReadiness({ log, views, obligations, clockWatch, clockKeeper, maxLag: config.maxLag }),
    moveClock:
      clock instanceof SimulatedClock
        ? (to: string) => passTime(clock, combineRunners(obligations, alerts, post), to)
        : undefined,
  };
}

/** The example and trials, whose clocks are not real, have none. A cluster may be backed up with its own tools instead. */
const hasBackups = ({ eventLog, keepBackups }: Config, clock: Clock): boolean =>
  clock.kind === 'system' && (keepBackups > 0 || eventLog === 'sqlite');

const createStanding = ({ log, executor, clock }: SendingParts): Standing =>
  new Standing(log, executor.folds, clock, { isInvolved: isVoterOrSubject, isAccusation });

/** @param getEdge returns the edge that is opened with these parts */
function createEdgeParts(runtime: Runtime, getEdge: () => Edge, example?: ExampleCast): EdgeParts {
  const { config, logger, clock, log, views, obligations, site, moveClock, reference } = runtime;
  return {
    ...runtime,
    // Background work waits for a view to be built, but a request is told at once.
    views: { read: (view, at) => views.readUnlessBuilding(view, at) },
    obligations: {
      async settled(position, within) {
        views.assertNotBuilding(OBLIGATIONS, position);
        return obligations.settled(position, within);
      },
    },
    feed: new Feed(log, catalogue, (error) => logger.error({ err: error }, 'the feed lost its subscription')),
    readers: new FeedReaders(runtime.outages),
    standing: createStanding(runtime),
    ...createIssuers(config, clock, site, runtime.issuer),
    document: new ApiDocument(() => ({
      app: getEdge().app,
      events: reference?.describeEvents(catalogue),
      groups: reference?.groups,
      guardRejections: [privateDecisionRejections, listFilterRejections],
      refusalDetails: [DENIAL_DETAILS],
    })),
    viewKeeping: runtime.projections.togetherWith(views),
    limit: new RateLimit(config.rateLimit),
    evidenceLimit: new EvidenceLimit(config.evidenceLimit),
    publicUrl: site,
    outbound: new Outbound({
      permitted: config.privateNeighbours ?? [],
      contactsNobody: example !== undefined || config.isPractice,
    }),
    ...(moveClock ? { dial: { now: () => clock.now(), advanceTo: moveClock } } : {}),
    ...(example ? { example } : {}),
    ...(config.isPractice ? { practice: { isPractice: true } } : {}),
  };
}

function registerGauges(
  { metrics, log, readiness, executor, obligations, backups }: Runtime,
  readers: FeedReaders,
): void {
  metrics.registerGauges({
    logPosition: () => log.head().position,
    logLagSeconds: () => log.status().lag / 1000,
    viewLag: () => readiness.viewLag(),
    cachedBytes: () => executor.folds.size,
    feedReaders: () => readers.count,
    overdueObligations: () => obligations.status().overdue,
    ready: () => readiness.report().ready,
    backupAgeSeconds: backups && (() => backups.ageInSeconds()),
  });
}

/** Joins the engine's module to the application's. */
@Module({})
class RootModule {}

const openServiceEdge = (
  { root, reference, config, logger, log, clock, clockWatch, executor, metrics, outages }: Runtime,
  parts: EdgeParts,
  heldUntil: Promise<void> | undefined,
) =>
  // The engine comes first, so that its guard runs before any feature's.
  openEdge(
    { module: RootModule, imports: [HttpModule.of(parts), root] },
    {
      bodyLimit: config.bodyLimit,
      evidenceLimit: config.evidenceLimit,
      trustProxy: config.trustProxy,
      allowOrigins: config.allowOrigins,
      certificate: certificateFilesOf(config),
      playerKey: parts.example?.playing?.playerKey,
      hints: () => reference?.hints[readCommunityStatus(executor)] ?? {},
      logger,
      timeline: {
        positionAt: (time) => log.positionAt(time),
        now: () => clock.now(),
        timeZone: () => readCommunityTimeZone(executor),
      },
      staleness: outages,
      clockWatch,
      heldUntil,
      onProblem: (name) => metrics.countRejection(name),
    },
  );

/** Stops everything that uses the stores. */
async function shutDown(runtime: Runtime, { outbound, readers, feed }: EdgeParts, edge: Edge): Promise<void> {
  runtime.readiness.closing = true;
  outbound.close();
  runtime.erasureRunner.stop();
  // Let mail and alerts record their progress while the rest shuts down.
  const posted = Promise.all([runtime.post.stop(), runtime.alerts.stop()]);
  const backupStopped = runtime.backups?.stop();
  readers.close();
  feed.close();
  await runtime.inquiries.close();
  // Finish the accepted requests before closing the parts that they depend on.
  await Promise.race([edge.close(), sleep(GRACE, undefined, { ref: false }).then(() => edge.closeAllConnections())]);
  await Promise.all([runtime.obligations.stop(), posted, backupStopped]);
  await runtime.executor.close();
  runtime.outages.stop();
  runtime.clockKeeper?.stop();
}

/** The service runs without the record too: commands then have to be told the port. */
function announceAddress({ data, host, port, tlsCert, publicUrl }: Config, url: string, logger: Logger): void {
  const address = { host, port: port || Number(new URL(url).port), isHttps: tlsCert !== undefined, publicUrl };
  try {
    recordServiceAddress(data, address);
  } catch (error) {
    logger.warn({ err: error }, 'the address cannot be recorded, so commands need --port');
  }
}

const createObligationsLogger = (logger: Logger): ObligationsObserver => ({
  refused: ({ process, openedAt }, error) =>
    logger.warn({ process, openedAt, refusal: error.name }, 'an obligation was refused'),
  paused: ({ name }) => {
    if (!LOG_OUTAGES.includes(name)) logger.warn({ reason: name }, 'obligations pause');
  },
});

/** Creates the runner for all obligations except mail and alerts, which have their own. */
function createMainRunner({ log, views, clock, clockWatch, executor, logger }: SendingParts): ObligationsRunner {
  return new ObligationsRunner({
    log,
    catalogue,
    processes: processes.filter((one) => !isMailProcess(one) && !isAlertProcess(one)),
    clock,
    clockWatch,
    executor,
    owed: (atLeast) => views.readOpenObligations(atLeast),
    observer: createObligationsLogger(logger),
  });
}

function readCommunityStatus({ folds }: CommandExecutor) {
  try {
    return folds.load(charter, CHARTER_STREAM).state.status;
  } catch {
    // A refusal must go out even if the log cannot be read. The health check reports that.
    return 'in-force';
  }
}

function readCommunityTimeZone({ folds }: CommandExecutor): string {
  const { state } = folds.load(charter, CHARTER_STREAM);
  return state.status === 'absent' ? 'UTC' : state.timeZone;
}

function certificateFilesOf({ tlsCert, tlsKey }: Config): { cert: string; key: string } | undefined {
  return tlsCert === undefined || tlsKey === undefined ? undefined : { cert: tlsCert, key: tlsKey };
}
