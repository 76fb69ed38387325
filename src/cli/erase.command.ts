// The `erase` command: removes a person's name and personal texts.
import type { Command } from 'commander';
import { Failure } from '#app/failure.ts';
import { readPersonNames, findPerson } from './names.ts';
import { Operator } from './operator.ts';
import { createServiceClient, addServiceOptions } from './service.command.ts';
import { printNote, printLine } from './terminal.ts';

export function addEraseCommand(program: Command): void {
  const command = addServiceOptions(
    program
      .command('erase')
      .argument('<person...>', 'name or PersonId')
      .description(
        'Permanently erase a person’s name and personal texts, and end their membership. The service must be running',
      ),
  )
    .option('--yes', 'confirm the erasure; without this, only show who would be erased')
    .action(async (words: readonly string[], { yes }: { readonly yes?: true }) => {
      const text = words.join(' ').trim();
      const { config, service } = createServiceClient(command);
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
        'Older full backups hold the key and the files until they are deleted. The nightly ones go by themselves.',
      );
    });
}
