// The service: stores, runtime and edge, put together by configuration, from the first open file to a clean end.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { byAlert, openAlertDesk } from './alert-runner.ts';
import { AppModule, FEATURE_MODULES } from './app.module.ts';
import type { Config } from './config.ts';
import { charter, CHARTER_STREAM, foundingLink, signInPath } from '#community';
import { rejectionOf, featuresOf, type ExampleCast, type PublicUrl } from '#http';
import {
  ApiDocument,
  createLogger,
  EvidenceLimit,
  Feed,
  FeedReaders,
  Metrics,
  NoLocalIssuer,
  openEdge,
  OpenIdIssuer,
  RateLimit,
  SigningIssuer,
  TokenVerifier,
  type Edge,
  type EdgeParts,
  type Logger,
} from '#engine/http/opening';
import { Standing } from '#community/services';
import { after, instantOf, personIdOf, SIGN_IN_KEY, SimulatedClock, type Clock } from '#kernel';
import { lastBackup } from './last-backup.ts';
import { OutageWatch } from './outage-watch.ts';
import { Outbound } from '#outbound';
import { eventMeanings } from '#web/meanings';
import { byLetter, openPostOffice, together, type SendingParts } from './mail-runner.ts';
import { catalogue, processes } from '#registry.ts';
import { ClockWatch, CommandExecutor, ObligationsRunner, passTime, type ObligationsObserver } from '#runtime';
import { ServiceReadiness } from './service-readiness.ts';
import { Shredder } from './erasure-runner.ts';
import { openStores, type Stores } from './stores.ts';

/** A connection that is still busy this long after closing began is cut, ms: what it sent has been answered or never arrived. */
const GRACE = 10_000;
/** Refusals that mean an outage of the log, which is logged once and not at every retry. */
const LOG_OUTAGES = ['LogUnavailable', 'OutcomeUnknown'];

export interface Service {
  readonly config: Config;
  /** Where it listens, without a slash at the end. */
  readonly url: string;
  readonly stores: Stores;
  readonly executor: CommandExecutor;
  readonly obligations: ObligationsRunner;
  /** Absent where another issuer's tokens are accepted. */
  readonly issuer: SigningIssuer | undefined;
  readonly edge: Edge;
  readonly logger: Logger;
  /** Whether a community has been founded here. */
  readonly isFounded: boolean;
  /** Where people sign in with their accounts; absent where they do not. */
  readonly openIdIssuer: OpenIdIssuer | undefined;
  /** An address by which the first founder gets in, once, within a day. @throws Error where nobody can sign in to pages */
  foundingUrl(): string;
  /** Settles when overdue obligations are drained and the service is ready. */
  readonly ready: Promise<void>;
  /** Moves the simulated clock; settles when what fell due on the way is done. @throws Error with the system's clock */
  passTime(to: string): Promise<void>;
  /** Finishes what was accepted, then closes everything. Idempotent. */
  close(): Promise<void>;
}

/**
 * @param clock default: the one that the configuration names
 * @param example whom visitors can be, where this is the example
 * @throws what `openStores` throws, and Error (`EADDRINUSE`, …) when it cannot listen; then nothing stays open
 */
export async function startService(
  config: Config,
  logger: Logger = createLogger(config.logLevel),
  clock?: Clock,
  example?: ExampleCast,
): Promise<Service> {
  const metrics = new Metrics();
  const stores = await openStores(
    config,
    {
      committed: (appends) => metrics.committed(appends),
      viewFailed: (view, reason) => logger.error({ view, reason }, 'a view has failed'),
    },
    clock,
  );
  try {
    const service = await assemble(config, logger, metrics, stores, example);
    // The service serves without its issuer, and says that it has to.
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

async function assemble(
  config: Config,
  logger: Logger,
  metrics: Metrics,
  stores: Stores,
  example?: ExampleCast,
): Promise<Service> {
  const { clock, log, views, inquiries, secrets, blobs } = stores;
  const clockWatch = new ClockWatch(clock);
  const bindings = featuresOf(FEATURE_MODULES).flatMap((feature) => feature.bindings);
  const executor = new CommandExecutor({
    log,
    catalogue,
    bindings,
    views,
    secrets,
    inquire: (...asked) => inquiries.own(...asked),
    clock,
    clockWatch,
    observer: metrics,
    cacheBytes: config.cacheBytes,
  });
  const site = {
    get url() {
      // Where every address is listened on, none of them is named.
      return config.publicUrl ?? url.replace(/\/\/(0\.0\.0\.0|\[::\])(?=:|$)/, '//localhost');
    },
  };
  const sending = { ...stores, config, executor, clockWatch, logger, site, run: randomUUID() };
  const obligations = runnerOf(sending);
  const post = openPostOffice({ ...sending, written: (outcome) => metrics.written(outcome) });
  const outbound = new Outbound({ permitted: config.privateNeighbours ?? [], isExample: example !== undefined });
  const alerts = openAlertDesk(sending);
  const shredder = new Shredder(sending);
  const issuer =
    config.issuer === undefined ? new SigningIssuer(secrets, config.namespace, config.audience) : undefined;
  const feed = new Feed(log, catalogue, (error) => logger.error({ err: error }, 'the feed lost its subscription'));
  const readers = new FeedReaders();
  const readiness = new ServiceReadiness({ log, views, obligations, clockWatch, maxLag: config.maxLag });
  const move =
    clock instanceof SimulatedClock
      ? (to: string) => passTime(clock, together(obligations, alerts, post), to)
      : undefined;
  let edge: Edge | undefined;
  let url = '';
  const parts: EdgeParts = {
    log,
    clock,
    executor,
    views,
    inquiries,
    obligations,
    secrets,
    blobs,
    published: stores.published,
    feed,
    readers,
    metrics,
    readiness,
    standing: new Standing(log, executor.folds, clock),
    ...issuersOf(config, clock, site, issuer),
    document: new ApiDocument(
      () => (edge as Edge).app,
      () => eventMeanings(catalogue),
    ),
    viewKeeping: views,
    limit: new RateLimit(config.rateLimit),
    evidenceLimit: new EvidenceLimit(config.evidenceLimit),
    publicUrl: site,
    post,
    outbound,
    ...(move ? { dial: { now: () => clock.now(), advanceTo: move } } : {}),
    ...(example ? { example } : {}),
    ...(config.eventLog === 'sqlite' && clock.kind === 'system' && !example
      ? { backups: { last: () => lastBackup(config.data) } }
      : {}),
  };
  metrics.observe({
    logPosition: () => log.head().position,
    logLagSeconds: () => log.status().lag / 1000,
    viewLag: () => readiness.viewLag(),
    cachedBytes: () => executor.folds.size,
    feedReaders: () => readers.count,
    overdueObligations: () => obligations.status().overdue,
    ready: () => readiness.report().ready,
  });
  edge = await openEdge(AppModule.of(parts), {
    bodyLimit: config.bodyLimit,
    evidenceLimit: config.evidenceLimit,
    trustProxy: config.trustProxy,
    certificate: certificateOf(config),
    logger,
    timeline: {
      positionAt: (time) => log.positionAt(time),
      now: () => clock.now(),
      timeZone: () => timeZoneOf(executor),
    },
    onProblem: (name) => metrics.refused(name),
  });
  const outages = new OutageWatch(log, logger);
  const stop = async (): Promise<void> => {
    readiness.closing = true;
    outbound.close();
    shredder.stop();
    // Nobody waits for letters or alerts; how far they are is put on record meanwhile.
    const posted = Promise.all([post.stop(), alerts.stop()]);
    readers.close();
    feed.close();
    await inquiries.close();
    // What was accepted is answered before anything that answers it is closed.
    await Promise.race([
      (edge as Edge).close(),
      sleep(GRACE, undefined, { ref: false }).then(() => (edge as Edge).cut()),
    ]);
    await Promise.all([obligations.stop(), posted]);
    await executor.close();
    outages.stop();
    await stores.close();
  };
  let closing: Promise<void> | undefined;
  const close = (): Promise<void> => (closing ??= stop());
  try {
    url = await edge.listen(config.host, config.port);
  } catch (error) {
    readers.close();
    feed.close();
    await edge.close();
    throw error;
  }
  outages.start();
  shredder.start();
  // An alarm does not wait for overdue obligations, as letters do.
  const ready = Promise.all([obligations.start(), alerts.start()])
    .then(() => obligations.ready)
    .then(() => post.start());
  // A view that cannot be had leaves the service up, not ready, and saying why.
  ready.catch((error: unknown) => logger.error({ err: error }, 'what is owed cannot be read'));
  logger.info({ url, position: log.head().position, clock: clock.kind, now: instantOf(clock.now()) }, 'listening');
  return {
    config,
    url,
    stores,
    executor,
    obligations,
    issuer,
    openIdIssuer: parts.openIdIssuer,
    edge,
    logger,
    ready,
    close,
    get isFounded() {
      return log.streamHead(CHARTER_STREAM) !== undefined;
    },
    foundingUrl: () => site.url + foundingPath(stores, founderOf(config, issuer)),
    passTime: move ?? (() => Promise.reject(new Error('only a simulated clock can be moved'))),
  };
}

const obligationsLog = (logger: Logger): ObligationsObserver => ({
  refused: ({ process, openedAt }, error) =>
    logger.warn({ process, openedAt, refusal: error.name }, 'an obligation was refused'),
  paused: ({ name }) => {
    if (!LOG_OUTAGES.includes(name)) logger.warn({ reason: name }, 'obligations pause');
  },
});

/** For every obligation but letters and alerts, which have runners of their own. */
function runnerOf({ log, views, clock, clockWatch, executor, logger }: SendingParts): ObligationsRunner {
  return new ObligationsRunner({
    log,
    catalogue,
    processes: processes.filter((one) => !byLetter(one) && !byAlert(one)),
    clock,
    clockWatch,
    executor,
    owed: (atLeast) => views.owed(atLeast),
    observer: obligationsLog(logger),
  });
}

function timeZoneOf({ folds }: CommandExecutor): string {
  const { state } = folds.load(charter, CHARTER_STREAM);
  return state.status === 'absent' ? 'UTC' : state.timeZone;
}

/** Who tells who somebody is: this service itself, or another issuer. */
function issuersOf(
  config: Config,
  clock: Clock,
  site: PublicUrl,
  local: SigningIssuer | undefined,
): Pick<EdgeParts, 'tokens' | 'localIssuer' | 'openIdIssuer'> {
  if (local) return { tokens: TokenVerifier.local(local, config.audience, clock), localIssuer: local };
  const { jwks, audience, operator, clientId, clientSecret, issuerName } = config;
  const issuer = config.issuer as string;
  const openIdIssuer =
    clientId === undefined
      ? undefined
      : new OpenIdIssuer({ issuer, clientId, clientSecret, issuerName, operator }, site);
  // Where its keys are, such an issuer says itself.
  const keys = jwks ?? (() => (openIdIssuer as OpenIdIssuer).keySet());
  return {
    tokens: TokenVerifier.external(keys, issuer, audience, clock, operator),
    localIssuer: new NoLocalIssuer(issuer),
    openIdIssuer,
  };
}

/** For whom the link is that opens the founding. With accounts elsewhere it is for nobody yet: who has opened it founds with the own one. */
function founderOf({ clientId, namespace }: Config, issuer: SigningIssuer | undefined): string {
  if (issuer) return issuer.firstFounder;
  if (clientId === undefined) throw new Error('the first founder comes with a token of another issuer');
  return personIdOf(`urn:biolithic:${namespace}:founding`, 'first-founder');
}

/** The link of the first founder: a day long. */
const foundingPath = ({ secrets, clock }: Stores, founder: string): string =>
  signInPath(secrets.key(SIGN_IN_KEY), foundingLink(founder, after(instantOf(clock.now()), { days: 1 })));

function certificateOf({ tlsCert, tlsKey }: Config): { cert: string; key: string } | undefined {
  return tlsCert === undefined || tlsKey === undefined ? undefined : { cert: tlsCert, key: tlsKey };
}
