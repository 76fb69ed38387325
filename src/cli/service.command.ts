// The `token` and `play` commands, which talk to a running service.
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { InvalidArgumentError, type Command } from 'commander';
import type { Config } from '#app/config.ts';
import { quoteValue } from '#app/quoting.ts';
import { findServiceAddress, type ServiceAddress } from '#app/service-address.ts';
import { errorMessageOf, isUuid } from '#kernel';
import { EXIT, Failure } from '#app/failure.ts';
import { getInterruptSignal } from './interruption.ts';
import { findPerson, readPersonNames } from './names.ts';
import { Operator } from './operator.ts';
import { readCommandConfig, addConfigOptions, isGiven, type OptionName } from './options.ts';
import { parsePlay } from './play/line.ts';
import { Player } from './play/player.ts';
import { ServiceClient } from './service-client.ts';
import { formatNumber, printNote, Progress, printLine } from './terminal.ts';

/** The options that locate the service and its signing keys. */
export const SERVICE_OPTIONS: readonly OptionName[] = [
  'host',
  'port',
  'data',
  'namespace',
  'secrets',
  'issuer',
  'clientId',
  'jwks',
  'audience',
];

/** Further settings that affect the service's URL, read from the environment if they are set. */
const URL_OPTIONS: readonly OptionName[] = ['publicUrl', 'tlsCert', 'tlsKey'];

const URL_VARIABLE = 'BIOLITHIC_CLIENT_URL';

export const addServiceOptions = (command: Command): Command =>
  addConfigOptions(
    command,
    SERVICE_OPTIONS.filter((name) => name !== 'jwks' && name !== 'issuer' && name !== 'clientId'),
  ).option('--url <url>', `the service’s URL, if neither --data nor --host and --port lead to it [${URL_VARIABLE}]`);

/** Unless a port is given, the service that runs on the data says where it is. Port 0 names no port. */
function locateService(command: Command, config: Config): ServiceAddress {
  const { host, port, tlsCert, publicUrl } = config;
  const running = isGiven(command, 'port') && port !== 0 ? undefined : findServiceAddress(config.data);
  if (!running) return { host, port, isHttps: tlsCert !== undefined, publicUrl };
  return {
    ...running,
    host: isGiven(command, 'host') ? host : running.host,
    publicUrl: publicUrl ?? running.publicUrl,
  };
}

function urlOf({ host, port, isHttps, publicUrl }: ServiceAddress): string {
  // A certificate is issued for a host name, so HTTPS cannot use the local IP address.
  if (isHttps) return publicUrl ?? `https://localhost:${port}`;
  const reachable = host === '0.0.0.0' ? '127.0.0.1' : host === '::' ? '::1' : host;
  return `http://${reachable.includes(':') ? `[${reachable}]` : reachable}:${port}`;
}

export function createServiceClient(
  command: Command,
  names = SERVICE_OPTIONS,
): { readonly config: Config; readonly service: ServiceClient; readonly publicUrl: string | undefined } {
  const config = readCommandConfig(command, [...new Set([...names, ...URL_OPTIONS])]);
  const url = command.opts<{ url?: string }>().url ?? (config.isPractice ? undefined : process.env[URL_VARIABLE]);
  if (url !== undefined && !/^https?:\/\/[^/]/.test(url))
    throw new Failure('ConfigError', `--url: must be an http or https URL, not "${quoteValue(url)}"`, EXIT.usage);
  const address = locateService(command, config);
  const service = new ServiceClient(url ?? urlOf(address), getInterruptSignal());
  return { config, service, publicUrl: url === undefined ? address.publicUrl : config.publicUrl };
}

/** Only a name is looked up in the log, so an id also works where the command has the secrets but not the data. */
async function personIdOf(person: string, config: Config, { secrets }: Operator): Promise<string> {
  if (isUuid(person)) return person;
  return findPerson(person, await readPersonNames(config, (sealed) => secrets.open(sealed)));
}

export function addServiceCommands(program: Command): void {
  const token = addServiceOptions(
    program
      .command('token')
      .argument('[person...]', 'name or PersonId of somebody in the community')
      .description(
        'Get a token for somebody in the community. The service must be running, and records that it was issued',
      ),
  )
    .option('--first-founder', 'get a token for founding the community, valid for a day')
    .option('--operator', 'get an operator token, valid for ten minutes')
    .action(
      async (words: readonly string[], { firstFounder, operator: own }: { firstFounder?: true; operator?: true }) => {
        const person = words.join(' ').trim() || undefined;
        if ([person, firstFounder, own].filter((one) => one !== undefined).length !== 1) {
          throw new Failure(
            'ConfigError',
            'say for whom: a name, a PersonId, --first-founder or --operator',
            EXIT.usage,
          );
        }
        const { config, service } = createServiceClient(token);
        const operator = new Operator(config, service);
        const { token: text, expiresAt } = await (own
          ? operator.issueOperatorToken()
          : person === undefined
            ? operator.founderToken()
            : operator.requestTokenFor(await personIdOf(person, config, operator), crypto.randomUUID()));
        printLine(text);
        printNote(`Valid until ${expiresAt}. Send it as: Authorization: Bearer …`);
      },
    );

  const play = addServiceOptions(
    program
      .command('play')
      .argument('<file>', 'commands, one JSON object per line; - reads standard input')
      .description('Send a file of commands to a running service. Playing it again skips what is already done'),
  )
    .option(
      '--token <name=token...>',
      "tokens for the people in the file, needed if this command cannot read the service's secrets",
    )
    .option('--dry-run', 'check the file without sending anything')
    .action(async (file: string, { token: given = [], dryRun }: { token?: readonly string[]; dryRun?: true }) => {
      const lines = parsePlay(readFileOrStdin(file), file === '-' ? 'stdin' : basename(file));
      if (dryRun) return printLine(`${file}: ${formatNumber(lines.length)} lines, well-formed`);
      const { config, service } = createServiceClient(play);
      const tokens = new Map(given.map(parseNamedToken));
      const progress = new Progress(basename(file), 'lines');
      const player = new Player({
        service,
        operator: tryCreateOperator(config, service),
        file: file === '-' ? 'stdin' : basename(file),
        tokens,
      });
      const { sent, refused } = await player.play(lines, ({ tell }, index) => {
        if (tell !== undefined) printLine(player.names.interpolate(tell));
        progress.update(index + 1, lines.length);
      });
      printLine(
        `Played ${progress.end(lines.length)}: ${formatNumber(sent)} requests, ${formatNumber(refused)} of them refused as expected.`,
      );
    });
}

/** Returns undefined if this user cannot sign tokens. `play` then uses only the tokens that were passed in. */
function tryCreateOperator(config: Config, service: ServiceClient): Operator | undefined {
  try {
    return new Operator(config, service);
  } catch (error) {
    if (error instanceof Failure && (error.name === 'SecretsMissing' || error.name === 'LocalIssuerOff'))
      return undefined;
    throw error;
  }
}

function readFileOrStdin(file: string): string {
  try {
    return readFileSync(file === '-' ? 0 : file, 'utf8');
  } catch (error) {
    throw new Failure('FileNotRead', errorMessageOf(error), EXIT.usage);
  }
}

function parseNamedToken(text: string): [name: string, token: string] {
  const [, name, token] = /^([a-z0-9][a-z0-9-]*)=(\S+)$/.exec(text) ?? [];
  if (name === undefined || token === undefined) throw new InvalidArgumentError('It must be NAME=TOKEN.');
  return [name, token];
}
