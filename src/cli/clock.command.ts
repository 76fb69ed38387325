// `confirm-date`: tells a waiting service that its clock is right.
import { InvalidArgumentError, type Command } from 'commander';
import { describeClockDoubt, readLastRun, writeRunNote } from '#app/clock/last-run.ts';
import type { Config } from '#app/config.ts';
import { Failure } from '#app/failure.ts';
import { CHARTER_STREAM } from '#community';
import { readClockKind } from '#event-log';
import { dayOf, instantOf, systemClock } from '#kernel';
import { isBelievable } from '#runtime';
import { openConfiguredLog } from './log.ts';
import { addConfigOptions, readCommandConfig, LOG_OPTIONS } from './options.ts';
import { printLine } from './terminal.ts';

function readClockFacts(config: Config) {
  const log = openConfiguredLog(config);
  try {
    const [founding] = log.readStream(CHARTER_STREAM, { limit: 1 });
    const { timeZone = 'UTC' }: { readonly timeZone?: string } = founding?.data ?? {};
    const hasOwnClock = readClockKind(log) === 'system' && log.kind === 'log';
    return { timeZone, lastRun: hasOwnClock && founding ? readLastRun(config.data, log) : undefined };
  } finally {
    log.close();
  }
}

/** Why a service on this data would wait for its clock, if it would. */
export function findClockDoubt(config: Config): string | undefined {
  const { timeZone, lastRun } = readClockFacts(config);
  const now = systemClock.now();
  if (!lastRun || isBelievable(now, lastRun)) return undefined;
  return describeClockDoubt({ now: instantOf(now), lastRan: instantOf(lastRun.at) }, timeZone);
}

function parseDay(text: string): string {
  if (!/^\d{4}-\d\d-\d\d$/.test(text)) throw new InvalidArgumentError('It must be today’s date, as YYYY-MM-DD.');
  return text;
}

export function addConfirmDateCommand(program: Command): void {
  addConfigOptions(program.command('confirm-date'), LOG_OPTIONS)
    .description('Confirm today’s date to a service that does not believe its clock. It may be running or stopped')
    .argument('<date>', 'today’s date in the community’s time zone, as YYYY-MM-DD', parseDay)
    .action((date: string, _: unknown, command: Command) => {
      const config = readCommandConfig(command, LOG_OPTIONS);
      const { timeZone, lastRun } = readClockFacts(config);
      if (!lastRun)
        return printLine(
          'There is nothing to confirm: no community is founded, this is a replica, or its clock is simulated.',
        );
      const now = systemClock.now();
      const today = dayOf(now, timeZone);
      if (date !== today) {
        const advice = `If it is ${date}, set this machine’s clock: the service then goes on by itself`;
        throw new Failure('DateDiffersFromClock', `the clock says ${today} in ${timeZone}. ${advice}`);
      }
      writeRunNote(config.data, now);
      printLine(
        `Confirmed: it is ${today}. The service now carries out whatever has fallen due, or does at its start.`,
      );
    });
}
