// The command line: `biolithic COMMAND`.
import { setFlagsFromString } from 'node:v8';
import { Command, CommanderError, InvalidArgumentError } from 'commander';
import { EXIT, toFailure } from '#app/failure.ts';
import { cleanUsageError, hideCredentials } from '#app/quoting.ts';
import { addBackupCommands } from '#cli/backup.command.ts';
import { addBallotCommand, addTrusteeCommands } from '#cli/ballot.command.ts';
import { addCustodyCommand } from '#cli/custody.command.ts';
import { addEraseCommand } from '#cli/erase.command.ts';
import { addNewKeyCommand } from '#cli/new-key.command.ts';
import { addLogCommands } from '#cli/log.command.ts';
import { addProofCommand } from '#cli/proof.command.ts';
import { addRecountCommand } from '#cli/recount.command.ts';
import { addServiceCommands } from '#cli/service.command.ts';
import { addSignInCommand } from '#cli/sign-in.command.ts';
import { addStartCommand } from '#cli/start.command.ts';
import { addStoryCommand } from '#cli/story/story.command.ts';
import { printNote } from '#cli/terminal.ts';
import { addVerifyDocumentaryCommand } from '#cli/verify-documentary.command.ts';
import { addVerifyFileCommand } from '#cli/verify-file.command.ts';
import { addViewCommands } from '#cli/views.command.ts';
import { addWitnessCommand } from '#cli/witness.command.ts';
import { VERSION } from '#kernel';
import { addConfirmDateCommand } from '#cli/clock.command.ts';
import { exitSoon } from '#app/exit.ts';

// This applies only to threads that start later. Requests gain from the larger young generation that bin/biolithic gives this one.
setFlagsFromString('--max-semi-space-size=8');

const program = new Command('biolithic')
  .description('Run and manage Biolithic, the service where a community decides how its materials are used.')
  .version(VERSION, '--version', 'show the version')
  .showSuggestionAfterError()
  .addHelpText(
    'after',
    '\nExit codes: 0 done · 1 refused, unexpected, damaged or different · 2 a mistake in the command line or configuration\n            3 the service or the data cannot be reached, or the target exists · 130 stopped by Ctrl-C',
  );

const verify = new Command('verify').description(
  'Check the log, the views, the material balances, or a file downloaded from the record',
);
addStartCommand(program);
addServiceCommands(program);
addSignInCommand(program);
addEraseCommand(program);
addNewKeyCommand(program);
addViewCommands(program, verify);
addLogCommands(program, verify);
addCustodyCommand(verify);
addVerifyFileCommand(verify);
addVerifyDocumentaryCommand(verify);
addProofCommand(verify);
addWitnessCommand(program);
addBackupCommands(program);
addConfirmDateCommand(program);
addRecountCommand(program);
addBallotCommand(program);
addTrusteeCommands(program);
addStoryCommand(program);
program.addCommand(verify);
for (const command of [program, ...everyCommand(program)])
  command
    .exitOverride()
    .configureOutput({ outputError: (message, write) => write(cleanUsageError(message)) })
    .showHelpAfterError('Run it with --help to see its options.');

// Exit quietly when the reader closes the pipe, as in `biolithic log | head`.
process.stdout.on('error', (error: NodeJS.ErrnoException) =>
  process.exit(error.code === 'EPIPE' ? EXIT.ok : EXIT.failed),
);

try {
  await program.parseAsync();
} catch (error) {
  process.exitCode = reportError(error);
}
exitSoon();

function* everyCommand(of: Command): Generator<Command> {
  for (const command of of.commands) {
    yield command;
    yield* everyCommand(command);
  }
}

/** Prints the error and returns the exit code. */
function reportError(error: unknown): number {
  if (error instanceof InvalidArgumentError) {
    printNote(`biolithic: ${error.message}`);
    return EXIT.usage;
  }
  // Commander has already printed its own message.
  if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.ok : EXIT.usage;
  const failure = toFailure(error);
  if (!failure) {
    printNote(`biolithic: a bug, please report it with this:\n${error instanceof Error ? error.stack : String(error)}`);
    return EXIT.failed;
  }
  printNote(
    failure.exitCode === EXIT.interrupted
      ? 'Stopped.'
      : `biolithic: ${failure.name}: ${hideCredentials(failure.message)}`,
  );
  return failure.exitCode;
}
