// The `erase` command: removes a person's name and personal texts, or lists who was erased.
import type { Command } from 'commander';
import { openSecretsDirectory, listErasedPeople } from '#runtime';
import { EXIT, Failure } from '#app/failure.ts';
import { readPersonNames, findPerson } from './names.ts';
import { Operator } from './operator.ts';
import { createServiceClient, addServiceOptions } from './service.command.ts';
import { printNote, printLine } from './terminal.ts';

export function addEraseCommand(program: Command): void {
  const command = addServiceOptions(
    program
      .command('erase')
      .argument('[person...]', 'name or PersonId')
      .description(
        'Permanently erase a person’s name and personal texts, and end their membership. The service must be running',
      ),
  )
    .option('--yes', 'confirm the erasure; without this, only show who would be erased')
    .option('--list', 'print the PersonIds of everybody who was erased, for restore --erasures')
    .action(
      async (words: readonly string[], { yes, list = false }: { readonly yes?: true; readonly list?: boolean }) => {
        const text = words.join(' ').trim();
        if ((text === '') !== list) throw new Failure('ConfigError', 'give a name, a PersonId, or --list', EXIT.usage);
        const { config, service } = createServiceClient(command);
        if (list) {
          // Fails if the directory is wrong, so that a mistyped --data does not look like an empty list.
          openSecretsDirectory(config.secrets, { create: false });
          return listErasedPeople(config.secrets).forEach((person) => printLine(person));
        }
        const operator = new Operator(config, service);
        const names = await readPersonNames(config, (sealed) => operator.secrets.open(sealed), { withRegister: true });
        const person = findPerson(text, names);
        // A partial name could match the wrong person, so erasing requires the exact id. A run without --yes prints the
        // name and the id.
        if (!yes || text !== person) {
          const how = `run this again with: ${person} --yes`;
          throw new Failure('NotConfirmed', `nothing was erased yet. To erase ${names.get(person)} for good, ${how}`);
        }
        const token = await operator.operatorToken();
        await service.requestOrThrow({
          method: 'POST',
          path: '/erasures',
          token,
          key: crypto.randomUUID(),
          body: { person },
        });
        // The service will destroy the key too, but only a moment later, so destroy it now.
        operator.secrets.destroy(person);
        printLine(`${person} is erased.`);
        printNote(
          'Older full backups still hold the key. Keep the output of biolithic erase --list, to restore them with.',
        );
      },
    );
}
