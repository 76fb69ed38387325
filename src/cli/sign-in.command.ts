// The `sign-in` command: prints a link for somebody who is locked out. It needs access to the service's secrets.
import type { Command } from 'commander';
import { CHARTER_STREAM } from '#community';
import type { Config } from '#app/config.ts';
import { EXIT, Failure } from '#app/failure.ts';
import { findServiceAddress } from '#app/service-address.ts';
import { openConfiguredLog } from './log.ts';
import { readPersonNames, findPerson } from './names.ts';
import { Operator } from './operator.ts';
import { addConfigOptions } from './options.ts';
import { SERVICE_OPTIONS, createServiceClient, addServiceOptions } from './service.command.ts';
import { printNote, printLine } from './terminal.ts';

/** @throws Failure CommunityAlreadyFounded, because from then on the founder signs in by name like everybody else */
function assertNotFounded(config: Config): void {
  const reader = openConfiguredLog(config);
  const isFounded = reader.streamHead(CHARTER_STREAM) !== undefined;
  reader.close();
  if (isFounded)
    throw new Failure(
      'CommunityAlreadyFounded',
      'there is a community here: give the name of the person who is to get in',
    );
}

export function addSignInCommand(program: Command): void {
  const command = addConfigOptions(
    addServiceOptions(
      program
        .command('sign-in')
        .argument('[person...]', 'name or PersonId of somebody who has joined')
        .description('Print a sign-in link for somebody. It works once, in one browser, and expires after a day'),
    ),
    ['publicUrl'],
  )
    .option('--first-founder', 'a link for whoever founds the community')
    .action(async (words: readonly string[], { firstFounder = false }: { readonly firstFounder?: boolean }) => {
      const text = words.join(' ').trim();
      if ((text === '') !== firstFounder)
        throw new Failure('ConfigError', 'say for whom: a name, a PersonId, or --first-founder', EXIT.usage);
      const { config, service, publicUrl } = createServiceClient(command, [...SERVICE_OPTIONS, 'publicUrl']);
      if (config.isPractice && !findServiceAddress(config.data))
        throw new Failure(
          'ServiceNotReached',
          `start the practice copy first: biolithic start --data ${config.data}`,
          EXIT.unreachable,
        );
      const operator = new Operator(config, service);
      if (firstFounder) assertNotFounded(config);
      const names = firstFounder
        ? new Map<string, string>()
        : await readPersonNames(config, (sealed) => operator.secrets.open(sealed));
      const person = firstFounder ? undefined : findPerson(text, names);
      const { path, until } = await operator.createSignInLink(person);
      printLine((publicUrl ?? service.url) + path);
      printNote(
        `It signs ${person === undefined ? 'the first founder' : names.get(person)} in, once, until ${until}. Whoever has it can use it: hand it to nobody else.`,
      );
    });
}
