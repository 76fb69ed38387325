// `erase`: the operator removes a person's name and personal texts, or lists who was erased.
import type { Command } from 'commander';
import { openSecretsDirectory, peopleErasedIn } from '#runtime';
import { EXIT, Failure } from './failure.ts';
import { namesIn, personCalled } from './names.ts';
import { Operator } from './operator.ts';
import { serviceOf, takesService } from './service.command.ts';
import { note, say } from './terminal.ts';

export function addEraseCommand(program: Command): void {
  const command = takesService(
    program
      .command('erase')
      .argument('[person...]', 'name or PersonId')
      .description(
        'Erase a person’s name and personal texts for good, and end their membership; asks the running service',
      ),
  )
    .option('--yes', 'erase them; without this, only show who is meant')
    .option('--list', 'print the PersonIds of everybody who was erased, for restore --erasures')
    .action(
      async (words: readonly string[], { yes, list = false }: { readonly yes?: true; readonly list?: boolean }) => {
        const text = words.join(' ').trim();
        if ((text === '') !== list) throw new Failure('ConfigError', 'give a name, a PersonId, or --list', EXIT.usage);
        const { config, service } = serviceOf(command);
        if (list) {
          // A mistyped --data must not pass for an empty list.
          openSecretsDirectory(config.secrets, { create: false });
          return peopleErasedIn(config.secrets).forEach((person) => say(person));
        }
        const operator = new Operator(config, service);
        const names = await namesIn(config, (sealed) => operator.secrets.open(sealed), { withRegister: true });
        const person = personCalled(text, names);
        // Part of a name can fit the wrong person, so only an id that was shown with its name is erased.
        if (!yes || text !== person) {
          const how = `run this again with: ${person} --yes`;
          throw new Failure('NotConfirmed', `nothing was erased yet. To erase ${names.get(person)} for good, ${how}`);
        }
        const token = await operator.operatorToken();
        await service.ask({ method: 'POST', path: '/erasures', token, key: crypto.randomUUID(), body: { person } });
        // The service does this too, a moment later.
        operator.secrets.destroy(person);
        say(`${person} is erased.`);
        note('Older full backups still hold the key. Keep the output of biolithic erase --list, to restore them with.');
      },
    );
}
