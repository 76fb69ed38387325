// The `new-key` command: the last resort when one of the service's keys is lost, and no backup has it.
import { existsSync } from 'node:fs';
import { Argument, type Command } from 'commander';
import { EXIT, Failure } from '#app/failure.ts';
import { KEY_PURPOSES, openSecretsDirectory, serviceKeyFileIn, type KeyPurpose } from '#runtime';
import { addConfigOptions, readCommandConfig } from './options.ts';
import { restoreForOwner } from './ownership.ts';
import { printLine } from './terminal.ts';

const OPTIONS = ['data', 'secrets'] as const;

export function addNewKeyCommand(program: Command): void {
  addConfigOptions(program.command('new-key'), OPTIONS)
    .description('Replace a key of the service that is lost for good. If a backup has it, copy it from there instead')
    .addArgument(new Argument('<name>', 'the key’s name').choices(KEY_PURPOSES))
    .option('--yes', 'confirm that no copy of the key is left')
    .action(async (name: KeyPurpose, { yes }: { readonly yes?: true }, command: Command) => {
      const config = readCommandConfig(command, OPTIONS);
      // Fails if the directory is wrong, so that a mistyped --data makes no key.
      openSecretsDirectory(config.secrets, { create: false });
      const file = serviceKeyFileIn(config.secrets, name);
      if (existsSync(file))
        throw new Failure('TargetExists', `${file} is not missing. If it is damaged, move it away first`, EXIT.usage);
      if (!yes)
        throw new Failure(
          'NotConfirmed',
          `no key was made yet. What the old one signed or encrypted could never be checked or read again. If no backup has ${name}.key, run this again with --yes`,
        );
      await restoreForOwner(config, config.secrets, async () =>
        openSecretsDirectory(config.secrets, { create: true }).key(name),
      );
      printLine(`${file} is new. Start the service, and back it up.`);
    });
}
