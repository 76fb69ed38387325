// Metrics for Prometheus. Label values are only names from the code, such as commands and views, and never personal
// data.
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';
import type { ConflictKind } from '#event-log';
import type { ExecutionOutcome, ExecutorObserver } from '#runtime';

/** Values that are read when Prometheus scrapes. */
export interface Gauges {
  /** Position of the log's head. */
  logPosition(): number;
  /** How far the local copy is behind the log, seconds. */
  logLagSeconds(): number;
  /** How many events each view is behind. */
  viewLag(): Readonly<Record<string, number>>;
  cachedBytes(): number;
  feedReaders(): number;
  /** How many obligations are overdue, by process. */
  overdueObligations(): Readonly<Record<string, number>>;
  ready(): boolean;
  /** Absent where no backups are expected. */
  readonly backupAgeSeconds?: (() => Promise<number>) | undefined;
}

const LATENCIES = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];
const GROUP_SIZES = [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024];

/**
 * Node's default process metrics. They are registered once per process, not per service, because their timers cannot be
 * stopped when a service closes.
 */
const OF_PROCESS = new Registry();
collectDefaultMetrics({ register: OF_PROCESS, prefix: 'biolithic_' });

export class Metrics implements ExecutorObserver {
  readonly registry = Registry.merge([OF_PROCESS]);
  private readonly commands: Histogram;
  /** Cached by labels, because looking labels up costs more than recording a value. */
  private readonly commandsBy = new Map<string, { observe(value: number): void }>();
  private readonly appends: Histogram;
  private readonly groups: Histogram;
  private readonly conflicts: Counter;
  private readonly voids: Counter;
  private readonly rejections: Counter;
  private readonly letters: Counter;

  constructor() {
    const registers = [this.registry];
    this.commands = new Histogram({
      name: 'biolithic_command_seconds',
      help: 'Time from submission to answer, by command and outcome.',
      labelNames: ['command', 'outcome'],
      buckets: LATENCIES,
      registers,
    });
    this.appends = new Histogram({
      name: 'biolithic_append_seconds',
      help: 'Time until an append was durable and numbered.',
      buckets: LATENCIES,
      registers,
    });
    this.groups = new Histogram({
      name: 'biolithic_commit_group_size',
      help: 'Appends per commit.',
      buckets: GROUP_SIZES,
      registers,
    });
    this.conflicts = new Counter({
      name: 'biolithic_conflicts_total',
      help: 'Decisions made again because the stream or a guard had moved.',
      labelNames: ['kind'],
      registers,
    });
    this.voids = new Counter({
      name: 'biolithic_voids_total',
      help: 'Appends that got their number but were void.',
      registers,
    });
    this.letters = new Counter({
      name: 'biolithic_letters_total',
      help: 'Notices handed to the mail transport, by what it said.',
      labelNames: ['outcome'],
      registers,
    });
    this.rejections = new Counter({
      name: 'biolithic_rejections_total',
      help: 'Refusals sent, by name.',
      labelNames: ['name'],
      registers,
    });
  }

  executed(command: string, outcome: ExecutionOutcome, ms: number): void {
    const labels = `${command} ${outcome}`;
    let histogram = this.commandsBy.get(labels);
    if (!histogram) this.commandsBy.set(labels, (histogram = this.commands.labels(command, outcome)));
    histogram.observe(ms / 1000);
  }

  appended(ms: number): void {
    this.appends.observe(ms / 1000);
  }

  /** Records the number of appends in a commit. */
  recordCommit(appends: number): void {
    this.groups.observe(appends);
  }

  conflicted(kind: ConflictKind): void {
    this.conflicts.labels(kind).inc();
  }

  voided(): void {
    this.voids.inc();
  }

  /** Counts a refusal sent to a client. Refusals of the service's own commands are not counted. */
  countRejection(name: string): void {
    this.rejections.labels(name).inc();
  }

  /** Counts a letter by its outcome: sent, refused, deferred, or transport unavailable. */
  countLetter(outcome: string): void {
    this.letters.labels(outcome).inc();
  }

  /** Registers the gauges that are read at scrape time. */
  registerGauges(gauges: Gauges): void {
    this.registerGauge('biolithic_log_position', "Position of the log's head.", () => gauges.logPosition());
    this.registerGauge('biolithic_log_lag_seconds', 'How far the local copy is behind the log.', () =>
      gauges.logLagSeconds(),
    );
    this.registerLabelledGauge('view', 'biolithic_view_lag_events', 'Events that a view has yet to apply.', () =>
      gauges.viewLag(),
    );
    this.registerGauge('biolithic_cached_bytes', 'Estimated bytes of the cached folds.', () => gauges.cachedBytes());
    this.registerGauge('biolithic_feed_readers', 'Readers of the live feed.', () => gauges.feedReaders());
    this.registerLabelledGauge(
      'process',
      'biolithic_overdue_obligations',
      'Obligations that are due and not discharged.',
      () => gauges.overdueObligations(),
    );
    this.registerGauge('biolithic_ready', '1 when ready.', () => (gauges.ready() ? 1 : 0));
    if (gauges.backupAgeSeconds)
      this.registerGauge('biolithic_backup_age_seconds', 'Time since the last full backup.', gauges.backupAgeSeconds);
  }

  private registerGauge(name: string, help: string, read: () => number | Promise<number>): void {
    const gauge: Gauge = new Gauge({
      name,
      help,
      registers: [this.registry],
      collect: async () => gauge.set(await read()),
    });
  }

  private registerLabelledGauge(
    label: string,
    name: string,
    help: string,
    read: () => Readonly<Record<string, number>>,
  ): void {
    const gauge: Gauge<string> = new Gauge({
      name,
      help,
      labelNames: [label],
      registers: [this.registry],
      collect: () => {
        gauge.reset();
        for (const [of, value] of Object.entries(read())) gauge.labels(of).set(value);
      },
    });
  }
}
