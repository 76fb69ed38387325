// The `start` command. It passes its arguments on to the service, which parses them.
import type { Command } from 'commander';

export function addStartCommand(program: Command): void {
  program
    .command('start')
    .description('Run the service. For its options, see biolithic start --help')
    .helpOption(false)
    .allowUnknownOption()
    .allowExcessArguments()
    .argument('[options...]')
    .action(async (argv: readonly string[]) => {
      const { start } = await import('#main.ts');
      process.exitCode = await start(argv);
    });
}
