// Provides what decides commands, and what works in the background. `Engine` starts and stops them.
import { randomUUID } from 'node:crypto';
import { Metrics, provide, type Logger } from '#engine/http/opening';
import { OBLIGATIONS } from '#engine/runtime/views';
import { Backups, bindingsOf, ClockConfirmation, ClockDial, Obligations, Post, PublicUrl } from '#http';
import { EventCatalogue, SimulatedClock } from '#kernel';
import { catalogue, processes } from '#registry.ts';
import { ClockWatch, CommandExecutor, ObligationsRunner, passTime, type ObligationsObserver } from '#runtime';
import { ServiceModule } from '#service.module.ts';
import { AlertRunner, createAlertRunner, isAlertProcess } from '../alert-runner.ts';
import { BackupRunner } from '../backups/backup-runner.ts';
import { ALARM_COMMANDS, isAlarmObligation } from '../clock/alarm-work.ts';
import { ClockKeeper } from '../clock/clock-keeper.ts';
import { ErasureRunner } from '../erasure-runner.ts';
import { combineRunners, createMailRunner, isMailProcess, MailRunner, SendingParts } from '../mail-runner.ts';
import { OutageWatch } from '../outage-watch.ts';
import { Stores } from '../stores.ts';
import { readCommunityTimeZone } from './charter-facts.ts';
import { Settings } from './settings.ts';

/** Rejections that mean an outage of the log. `OutageWatch` logs that once, instead of at every retry. */
const LOG_OUTAGES = ['LogUnavailable', 'OutcomeUnknown'];

function createExecutor(stores: Stores, { config }: Settings, clockWatch: ClockWatch, metrics: Metrics) {
  const { log, views, secrets, clock, inquiries } = stores;
  return new CommandExecutor({
    log,
    catalogue,
    bindings: bindingsOf(ServiceModule),
    views,
    secrets,
    inquire: (...asked) => inquiries.answerForService(...asked),
    clock,
    clockWatch,
    urgent: ALARM_COMMANDS,
    observer: metrics,
    cacheBytes: config.cacheBytes,
  });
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
    isUrgent: isAlarmObligation,
    owed: (atLeast) => views.readOpenObligations(atLeast),
    observer: createObligationsLogger(logger),
  });
}

const createObligations = ({ views }: Stores, runner: ObligationsRunner): Obligations => ({
  async settled(position, within) {
    views.assertNotBuilding(OBLIGATIONS, position);
    return runner.settled(position, within);
  },
});

/** A replica compares its clock with the cluster's instead. */
function createClockKeeper(parts: SendingParts): ClockKeeper | undefined {
  const hasOwnClock = parts.clock.kind === 'system' && parts.config.eventLog === 'sqlite';
  return hasOwnClock ? new ClockKeeper(parts, () => readCommunityTimeZone(parts.executor)) : undefined;
}

/** The example and trials, whose clocks are not real, have none. A cluster may be backed up with its own tools instead. */
function createBackupRunner(parts: SendingParts): BackupRunner | undefined {
  const { eventLog, keepBackups } = parts.config;
  const hasBackups = parts.clock.kind === 'system' && (keepBackups > 0 || eventLog === 'sqlite');
  return hasBackups ? new BackupRunner(parts, () => readCommunityTimeZone(parts.executor)) : undefined;
}

export const runtimeProviders = [
  provide(EventCatalogue, [], () => catalogue),
  provide(ClockWatch, [Stores], ({ clock }) => (clock instanceof ClockWatch ? clock : new ClockWatch(clock))),
  provide(CommandExecutor, [Stores, Settings, ClockWatch, Metrics], createExecutor),
  provide(
    SendingParts,
    [Stores, Settings, CommandExecutor, ClockWatch, PublicUrl],
    (stores, { config, logger }, executor, clockWatch, site) => ({
      ...stores,
      config,
      logger,
      executor,
      clockWatch,
      site,
      run: randomUUID(),
    }),
  ),
  provide(ObligationsRunner, [SendingParts], createMainRunner),
  provide(Obligations, [Stores, ObligationsRunner], createObligations),
  provide(MailRunner, [SendingParts, Metrics, ObligationsRunner], (parts, metrics, { ready }) =>
    createMailRunner({ ...parts, deadlinesReady: ready, written: (outcome) => metrics.countLetter(outcome) }),
  ),
  provide(Post, [MailRunner], (mail) => mail),
  provide(AlertRunner, [SendingParts, MailRunner, ObligationsRunner], (parts, { checkMail }, { ready }) =>
    createAlertRunner({ ...parts, checkMail, deadlinesReady: ready }),
  ),
  provide(ErasureRunner, [SendingParts], (parts) => new ErasureRunner(parts)),
  provide(ClockKeeper, [SendingParts], createClockKeeper),
  provide(ClockConfirmation, [ClockKeeper], (keeper) => keeper),
  provide(BackupRunner, [SendingParts], createBackupRunner),
  provide(Backups, [BackupRunner], (runner) => runner),
  provide(OutageWatch, [SendingParts], ({ log, logger, clock }) => new OutageWatch(log, logger, () => clock.now())),
  provide(ClockDial, [Stores, ObligationsRunner, AlertRunner, MailRunner], ({ clock }, ...runners) =>
    clock instanceof SimulatedClock
      ? { now: () => clock.now(), advanceTo: (to) => passTime(clock, combineRunners(...runners), to) }
      : undefined,
  ),
];
