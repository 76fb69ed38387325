// Manages a data directory's views: through the service if it is running, otherwise directly in their files.
import { moduleUrlOf } from '#kernel';
import { listOwnOfflineParts } from '#engine/runtime/views';
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Config } from '#app/config.ts';
import { findServiceAddress } from '#app/service-address.ts';
import { logFileIn } from '#event-log';
import { catalogue, processes, views as declared } from '#registry.ts';
import {
  rebuildViews,
  verifyViews,
  readViewFileStatuses,
  viewsOf,
  type BuildProgress,
  type OfflineParts,
  type VerifiedView,
} from '#runtime';
import { EXIT, Failure } from '#app/failure.ts';
import { Operator } from './operator.ts';
import { ignoreServiceNotReached, replyToFailure, type Reply, type ServiceClient } from './service-client.ts';

export interface ViewStatusRow {
  readonly name: string;
  readonly version: number;
  readonly state: string;
  readonly reason?: string;
  readonly position: number;
  readonly lag: number;
  readonly progress?: BuildProgress;
}

interface ViewsReport {
  /** Last position of the log. */
  readonly position: number;
  readonly views: readonly ViewStatusRow[];
  readonly rebuild?: { readonly running: boolean; readonly failure?: string };
}

/**
 * A running service that uses this command's data directory. We know that it does because it accepts a token signed
 * with that directory's keys.
 */
export interface RunningService {
  standing(): Promise<ViewsReport>;
  rebuild(views: readonly string[] | undefined): Promise<void>;
}

const POLL_MS = 200;

/** Returns undefined if no service responds, or if the one that does uses other data. */
export async function findRunningService(config: Config, service: ServiceClient): Promise<RunningService | undefined> {
  if (config.issuer !== undefined || !existsSync(config.secrets)) return undefined;
  const operator = new Operator(config, service);
  const sendAsOperator = async (method: string, path: string, body?: object): Promise<Reply> =>
    service.send({ method, path, body, token: await operator.operatorToken() });
  const probe = await sendAsOperator('GET', '/views').catch(ignoreServiceNotReached);
  if (!probe || probe.status === 401 || probe.status === 404) return undefined;
  const bodyOrThrow = (reply: Reply, request: string): unknown => {
    if (reply.status >= 300) throw replyToFailure(reply, request);
    return reply.body;
  };
  return {
    standing: async () => bodyOrThrow(await sendAsOperator('GET', '/views'), 'GET /views') as ViewsReport,
    rebuild: async (views) =>
      void bodyOrThrow(await sendAsOperator('POST', '/views/rebuild', views ? { views } : {}), 'POST /views/rebuild'),
  };
}

interface ServiceStatus {
  readonly views: readonly ViewStatusRow[];
  /** Why the service does not trust its clock. */
  readonly clockFault?: string | undefined;
}

interface HealthReport {
  readonly checks?: { readonly views?: ViewsReport; readonly clock?: { readonly reason?: string } };
}

/**
 * Reads the status from the service that runs on this data, or returns undefined if none answers. One that doubts its
 * clock, or has an external issuer, takes no token from here. But it holds the data's lock, and its health report is
 * public.
 */
export async function readStatusFromService(
  config: Config,
  service: ServiceClient,
): Promise<ServiceStatus | undefined> {
  const reply =
    findServiceAddress(config.data) &&
    (await service.send({ method: 'GET', path: '/health/ready', isOnce: true }).catch(ignoreServiceNotReached));
  const { views, clock } = (reply?.body as HealthReport | undefined)?.checks ?? {};
  const running = clock?.reason === undefined ? await findRunningService(config, service) : undefined;
  return running ? running.standing() : views && { views: views.views, clockFault: clock?.reason };
}

export const viewNames = (): string[] => viewsOf({ views: declared, processes }).map(({ name }) => name);

const namesIn = ({ registry }: OfflineParts): string[] => viewsOf(registry).map(({ name }) => name);

/** With the operator's own projections. */
export const listViewNames = (config: Config): string[] => listOfflineParts(config).flatMap(namesIn);

/** @throws Failure NoSuchView */
export function parseViewArgument(config: Config, view: string | undefined): readonly string[] | undefined {
  if (view === undefined) return undefined;
  const names = listViewNames(config);
  if (names.includes(view)) return [view];
  throw new Failure('NoSuchView', `there is no view ${view}; there are ${names.join(', ')}`, EXIT.usage);
}

/** Reads each view's status from its file. */
export const readStatusFromFiles = (config: Config): readonly ViewStatusRow[] =>
  listOfflineParts(config).flatMap(readViewFileStatuses);

/** @throws Failure RebuildFailed, ViewsLocked */
export async function rebuildViewsLocally(
  config: Config,
  views: readonly string[] | undefined,
  onProgress: (progress: BuildProgress) => void,
): Promise<number> {
  const outcomes = await inEachDirectory(config, views, (parts, names) => rebuildViews(parts, names, onProgress));
  const failed = outcomes.flatMap((one) => ('reason' in one ? [`${one.view}: ${one.reason}`] : []));
  if (failed.length > 0) throw new Failure('RebuildFailed', failed.join('\n  '));
  return Math.max(0, ...outcomes.map((one) => ('position' in one ? one.position : 0)));
}

/** Asks the running service to rebuild, and waits until the new views are in use. @throws Failure RebuildFailed */
export async function rebuildThroughService(
  service: RunningService,
  views: readonly string[] | undefined,
  onProgress: (progress: BuildProgress) => void,
): Promise<number> {
  await service.rebuild(views);
  for (;;) {
    const { position, views: standing, rebuild } = await service.standing();
    if (!rebuild?.running) {
      if (rebuild?.failure !== undefined) throw new Failure('RebuildFailed', rebuild.failure);
      return position;
    }
    const progress = standing.find((one) => one.progress)?.progress;
    if (progress) onProgress(progress);
    await sleep(POLL_MS);
  }
}

export const verifyViewsLocally = (
  config: Config,
  views: readonly string[] | undefined,
  onProgress: (progress: BuildProgress) => void,
): Promise<readonly VerifiedView[]> =>
  inEachDirectory(config, views, (parts, names) => verifyViews(parts, names, onProgress));

/** Does the work for the chosen views, by default all, one directory after the other. */
async function inEachDirectory<T>(
  config: Config,
  chosen: readonly string[] | undefined,
  work: (parts: OfflineParts, names: readonly string[]) => Promise<readonly T[]>,
): Promise<T[]> {
  const results: T[] = [];
  for (const parts of listOfflineParts(config)) {
    const names = namesIn(parts).filter((name) => chosen?.includes(name) ?? true);
    if (names.length > 0) results.push(...(await work(parts, names)));
  }
  return results;
}

function listOfflineParts(config: Config): OfflineParts[] {
  const builtIn = {
    logFile: logFileIn(config.data),
    directory: config.data,
    registry: { catalogue, views: declared, processes },
    registryUrl: moduleUrlOf('../registry', import.meta.url).href,
  };
  return [builtIn, ...listOwnOfflineParts(builtIn)];
}
