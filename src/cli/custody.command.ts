// The `verify custody` command: checks from the log that all material adds up.
import type { Command } from 'commander';
import { checkCustody, LEDGER_EVENTS, lotFold, lotStream } from '#custody';
import { catalogue } from '#registry.ts';
import { readLogAsOf } from '#runtime';
import { Failure } from '#app/failure.ts';
import { resolveLogFile, openConfiguredLog } from './log.ts';
import { readConfigForReading, LOG_OPTIONS, addConfigOptions } from './options.ts';
import { formatNumber, printLine } from './terminal.ts';

export function addCustodyCommand(verify: Command): void {
  const command = verify
    .command('custody')
    .description('Check that every material adds up for every owner, at every position of the log');
  addConfigOptions(command, LOG_OPTIONS).action(() => {
    const config = readConfigForReading(command, LOG_OPTIONS);
    const reader = openConfiguredLog(config, resolveLogFile(config));
    try {
      const { position } = reader.head();
      const log = readLogAsOf(reader, catalogue, position);
      const foldLot = (lot: string) => log.fold(lotFold, lotStream(lot));
      const { events, lots, accounts, fault } = checkCustody(log.events(LEDGER_EVENTS, 0, position), foldLot);
      if (fault) {
        const advice = 'Run biolithic verify log to see whether the file was damaged or altered';
        throw new Failure('DoesNotAddUp', `at position ${fault.position}, ${fault.problem}. ${advice}`);
      }
      printLine(`It adds up at every position up to ${formatNumber(position)}.`);
      printLine(
        `Events: ${formatNumber(events)}. Lots: ${formatNumber(lots)}. Accounts: ${formatNumber(accounts.length)}.`,
      );
    } finally {
      reader.close();
    }
  });
}
