// The `ballot` and `trustee` commands. Voters and trustees run them on their own machines, so that their choices and
// keys stay private.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { InvalidArgumentError, Option, type Command } from 'commander';
import {
  canonicalChoice,
  isElection,
  newPrivateKey,
  publicKeyOf,
  allowedChoicesFor,
  sealBallot,
  type Measure,
  type Sealing,
} from '#governance';
import { isUuid } from '#kernel';
import { EXIT, Failure } from '#app/failure.ts';
import { createServiceClient, addServiceOptions } from './service.command.ts';
import type { ServiceClient } from './service-client.ts';
import { printNote, printLine } from './terminal.ts';

interface TokenOptions {
  readonly token?: string;
}

/** The response of `GET /proposals/{proposal}/sealing`. */
interface SealingResponse {
  readonly vote: string;
  readonly sealing: Sealing | null;
  readonly keys: readonly { readonly key: string }[];
}

/** Ballot requests are padded beyond the longest ranking, so that their size does not reveal the choice. */
const REQUEST_LENGTH = 8_192;

const parseProposalId = (text: string): string => {
  if (!isUuid(text)) throw new InvalidArgumentError('It must be a ProposalId.');
  return text;
};

/** Adds the options for calling the running service with a person's token. */
const addTokenOptions = (command: Command): Command =>
  addServiceOptions(command).addOption(
    new Option(
      '--token <token>',
      'your token; prefer the environment variable, which other users of this machine cannot see',
    ).env('BIOLITHIC_CLIENT_TOKEN'),
  );

function requireToken({ token }: TokenOptions): string {
  if (token === undefined)
    throw new Failure('ConfigError', 'say who you are: put your token in BIOLITHIC_CLIENT_TOKEN', EXIT.usage);
  // `fetch` would quote it in its error.
  if (/\s/.test(token.trim()))
    throw new Failure('ConfigError', 'the token has a space or a line break in it: copy it again', EXIT.usage);
  return token.trim();
}

const fetchSealing = (service: ServiceClient, proposal: string, token: string): Promise<SealingResponse> =>
  service.requestOrThrow<SealingResponse>({ method: 'GET', path: `/proposals/${proposal}/sealing`, token });

async function sendBallot(service: ServiceClient, proposal: string, token: string, choice: string): Promise<void> {
  const file = { type: 'application/json', content: JSON.stringify({ choice }).padEnd(REQUEST_LENGTH) };
  const path = `/proposals/${proposal}/ballot`;
  try {
    await service.requestOrThrow({ method: 'PUT', path, token, key: crypto.randomUUID(), file });
  } catch (error) {
    // The key is new, so what has arrived is this ballot, on a try whose answer was lost.
    if (!(error instanceof Failure && error.name === 'BallotAlreadyReceived')) throw error;
  }
}

export function addBallotCommand(program: Command): void {
  const ballot = addTokenOptions(
    program
      .command('ballot')
      .argument('<proposal>', 'ProposalId', parseProposalId)
      .argument(
        '<choice>',
        "yes, no or abstain; a list of options such as shed,garden; or a ranking such as 'garden>shed' (in quotes)",
      )
      .description('Cast your ballot. In a sealed vote, it is sealed on this machine before it is sent'),
  )
    .option('--print', 'print the ballot instead of casting it')
    .action(async (proposal: string, choice: string, { print, ...who }: TokenOptions & { readonly print?: true }) => {
      const token = requireToken(who);
      const { service } = createServiceClient(ballot);
      const { vote, sealing } = await fetchSealing(service, proposal, token);
      if (sealing) await checkChoice(service, proposal, token, choice);
      const said = sealing ? await sealChoice(service, token, { vote, sealing, choice }) : choice;
      if (print) return printLine(said);
      await sendBallot(service, proposal, token, said);
      // Print the confirmation on stderr. If the voter types a ranking without quotes (a>b), the shell redirects stdout
      // to a file and only "a" is cast. The voter must still see that.
      printNote(`Your ballot is ${sealing ? 'sealed, and ' : ''}cast: ${choice}`);
    });
}

export function addTrusteeCommands(program: Command): void {
  const trustee = program
    .command('trustee')
    .description('Act as a trustee of a sealed vote: provide a key, and release it after the vote closes');
  const keys = ['--keys <directory>', 'where your private keys are kept', 'trustee-keys'] as const;
  const bring = addTokenOptions(
    trustee
      .command('bring')
      .argument('<proposal>', 'ProposalId', parseProposalId)
      .description(
        'Create a key pair for this vote. The private key stays on this machine; the public key is submitted',
      ),
  )
    .option(...keys)
    .action(async (proposal: string, { keys: directory, ...who }: TokenOptions & { readonly keys: string }) => {
      const token = requireToken(who);
      const { service } = createServiceClient(bring);
      const privateKey = newPrivateKey();
      const key = publicKeyOf(privateKey);
      // Save the private key before publishing the public one.
      mkdirSync(directory, { recursive: true, mode: 0o700 });
      writeFileSync(keyFilePath(directory, key), `${privateKey}\n`, { mode: 0o600, flag: 'wx' });
      await service.requestOrThrow({
        method: 'POST',
        path: `/proposals/${proposal}/trustee-keys`,
        token,
        key: crypto.randomUUID(),
        body: { key },
      });
      printLine(key);
      printNote(
        `Keep ${keyFilePath(directory, key)} until the vote is closed, and show it to nobody. The freeze names this key.`,
      );
    });
  const release = addTokenOptions(
    trustee
      .command('release')
      .argument('<proposal>', 'ProposalId', parseProposalId)
      .description(
        'Release your private key after the vote closes. The ballots are opened once enough trustees have done so',
      ),
  )
    .option(...keys)
    .action(async (proposal: string, { keys: directory, ...who }: TokenOptions & { readonly keys: string }) => {
      const token = requireToken(who);
      const { service } = createServiceClient(release);
      const { sealing } = await fetchSealing(service, proposal, token);
      const held = sealing?.trustees.find(({ key }) => existsSync(keyFilePath(directory, key)));
      if (!held)
        throw new Failure(
          'NoKey',
          `${directory} has none of the keys that this vote is sealed for; say where yours is with --keys`,
          EXIT.usage,
        );
      const privateKey = readFileSync(keyFilePath(directory, held.key), 'utf8').trim();
      await service.requestOrThrow({
        method: 'POST',
        path: `/proposals/${proposal}/trustee-keys/release`,
        token,
        key: crypto.randomUUID(),
        body: { privateKey },
      });
      printLine('Your key is released.');
    });
}

const keyFilePath = (directory: string, key: string): string => join(directory, `${key}.key`);

/**
 * Validates the choice before sealing it. Once it is sealed, nobody can check it until the vote closes, and by then it
 * is too late to correct.
 * @throws Failure InvalidChoice
 */
async function checkChoice(service: ServiceClient, proposal: string, token: string, choice: string): Promise<void> {
  const { state, measure } = await service.requestOrThrow<{ readonly state: string; readonly measure: Measure }>({
    method: 'GET',
    path: `/proposals/${proposal}`,
    token,
  });
  // A vote to override a veto is always yes or no, even if the original vote was an election.
  const election = state !== 'override-voting' && isElection(measure) ? measure : undefined;
  if (canonicalChoice(election, choice) !== undefined) return;
  const { method, options } = allowedChoicesFor(election);
  throw new Failure(
    'InvalidChoice',
    `${choice} would be spoiled; what can be said${method ? ` (${method})` : ''} is: ${options.join(', ')}`,
    EXIT.usage,
  );
}

async function sealChoice(
  service: ServiceClient,
  token: string,
  { vote, sealing, choice }: { readonly vote: string; readonly sealing: Sealing; readonly choice: string },
): Promise<string> {
  const { person } = await service.requestOrThrow<{ readonly person: string }>({
    method: 'GET',
    path: '/my-page',
    token,
  });
  return sealBallot(sealing, { vote, voter: person }, choice);
}
