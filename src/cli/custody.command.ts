// The `verify custody` command: checks from the log that all material adds up.
import type { Command } from 'commander';
import { lotFold, lotStream } from '#custody';
import { checkCustody, LEDGER_EVENTS } from '#custody/ledger';
import { catalogue } from '#registry.ts';
import { wholeLog } from '#runtime';
import { Failure } from './failure.ts';
import { logOrBackup, openLogOf } from './log.ts';
import { configOf, LOG, takes } from './options.ts';
import { grouped, say } from './terminal.ts';

export function addCustodyCommand(verify: Command): void {
  const command = verify
    .command('custody')
    .description('Check that every material adds up for every owner, at every position of the log');
  takes(command, LOG).action(() => {
    const config = configOf(command, LOG);
    const reader = openLogOf(config, logOrBackup(config));
    try {
      const { position } = reader.head();
      const log = wholeLog(reader, catalogue, position);
      const foldOf = (lot: string) => log.fold(lotFold, lotStream(lot));
      const { events, lots, accounts, fault } = checkCustody(log.events(LEDGER_EVENTS, 0, position), foldOf);
      if (fault) {
        const advice = 'Run biolithic verify log to see whether the file was damaged or altered';
        throw new Failure('DoesNotAddUp', `at position ${fault.position}, ${fault.problem}. ${advice}`);
      }
      say(`It adds up at every position up to ${grouped(position)}.`);
      say(`Events: ${grouped(events)}. Lots: ${grouped(lots)}. Accounts: ${grouped(accounts.length)}.`);
    } finally {
      reader.close();
    }
  });
}
