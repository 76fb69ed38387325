// Provides the stores: the log, views, keys and evidence.
import { Metrics, provide } from '#engine/http/opening';
import { OwnProjections } from '#engine/runtime/views';
import { linksStreamOf, toDiskError } from '#event-log';
import { Blobs, Inquiries, LogReader, Secrets, ServiceClock, ViewKeeping, Views } from '#http';
import { systemClock, type Clock } from '#kernel';
import { ClockWatch, PublishedFiles } from '#runtime';
import { listEventLogWarnings } from '../config.ts';
import { openStores, Stores, type StoresObserver } from '../stores.ts';
import { Settings } from './settings.ts';
import { Startup } from './startup.ts';

const createObserver = ({ config: { namespace }, logger }: Settings, metrics: Metrics): StoresObserver => ({
  committed: (appends) => metrics.recordCommit(appends),
  checked: () => logger.debug('the log file is intact'),
  viewFailed: (view, reason) => logger.error({ view, reason }, 'a view has failed'),
  skipped: ({ stream, type }) => logger.warn({ stream: `${namespace}.${stream}`, type }, 'a foreign event was skipped'),
  linking: (reason) =>
    reason === undefined
      ? logger.info('events are being linked again')
      : logger.warn({ stream: linksStreamOf(namespace), reason }, 'events are not being linked'),
});

/** A real clock is watched, so that the log and everything else get no time that is not trusted. */
function chooseClock({ config, clock, logger }: Settings): Clock | undefined {
  if ((clock?.kind ?? config.clock) === 'simulated') return clock;
  return new ClockWatch(clock ?? systemClock, (byMs) => logger.warn({ byMs }, 'the clock has jumped'));
}

async function open(settings: Settings, metrics: Metrics, startup: Startup): Promise<Stores> {
  const { config, logger, projections } = settings;
  const clock = chooseClock(settings);
  for (const warning of listEventLogWarnings(config)) logger.warn(warning);
  const stores = await openStores(config, createObserver(settings, metrics), clock, projections).catch(
    (error: unknown) => {
      throw toDiskError(config.data, error);
    },
  );
  settings.onOpened?.(stores);
  startup.closeOnFailure(stores.close);
  startup.watchCreation();
  return stores;
}

export const storeProviders = [
  provide(Stores, [Settings, Metrics, Startup], open),
  provide(LogReader, [Stores], ({ log }) => log),
  provide(ServiceClock, [Stores], ({ clock }) => clock),
  provide(Inquiries, [Stores], ({ inquiries }) => inquiries),
  provide(Secrets, [Stores], ({ secrets }) => secrets),
  provide(Blobs, [Stores], ({ blobs }) => blobs),
  provide(PublishedFiles, [Stores], ({ published }) => published),
  provide(OwnProjections, [Stores], ({ projections }) => projections),
  provide(ViewKeeping, [Stores], ({ projections, views }) => projections.togetherWith(views)),
  // Background work waits for a view to be built, but a request is told at once.
  provide(Views, [Stores], ({ views }) => ({ read: (view, at) => views.readUnlessBuilding(view, at) })),
];
