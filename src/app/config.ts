// Reads the service's configuration from flags and variables, and checks that the options fit together.
import { join, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { parseConnectionString } from '#engine/event-log/connection-string';
import { errorMessageOf } from '#kernel';
import { isPracticeDirectory, readNamespaceMark } from './directory-marks.ts';
import { isLoopback, isTamperProofUrl } from './option-parsers.ts';
import { OPTIONS, type Option } from './options.ts';
import { quoteFlag, quoteValue } from './quoting.ts';

type Table = typeof OPTIONS;
type Optional =
  | 'secrets'
  | 'evidence'
  | 'backups'
  | 'tlsCert'
  | 'tlsKey'
  | 'mail'
  | 'webhooks'
  | 'privateNeighbours'
  | 'publicUrl'
  | 'projections'
  | 'issuer'
  | 'clientId'
  | 'clientSecret'
  | 'issuerName'
  | 'jwks'
  | 'audience'
  | 'operator'
  | 'trustProxy'
  | 'allowOrigins';
type ValueOf<K extends keyof Table> = ReturnType<Table[K]['parse']>;
type Values = { readonly [K in Exclude<keyof Table, Optional>]: ValueOf<K> } & {
  readonly [K in Optional]?: ValueOf<K> | undefined;
};

/** The validated configuration. Directory paths are absolute. */
export interface Config extends Omit<Values, 'secrets' | 'evidence' | 'backups' | 'audience' | 'mail'> {
  readonly secrets: string;
  readonly evidence: string;
  /** Undefined if none is named and the keys are kept outside the data directory, where a backup would bring them. */
  readonly backups: string | undefined;
  readonly audience: string;
  readonly mail: URL;
  /** Whether the data is a practice restore, which must reach nobody. */
  readonly isPractice?: true;
}

/** The directory that nightly backups go to, or undefined if none are made. */
export const nightlyTargetOf = ({ backups, keepBackups }: Config): string | undefined =>
  keepBackups > 0 ? backups : undefined;

/** Says which parts of the connection string have no effect. */
export const listEventLogWarnings = ({ eventLog }: Config): string[] =>
  eventLog === 'sqlite' ? [] : parseConnectionString(eventLog).warnings.map((warning) => `--event-log: ${warning}`);

export const TRIAL_DATA = './data-trial';

/** The ways to try Biolithic out. Each has its own directory, so that it never mixes with a real community's data. */
const DEMONSTRATIONS = {
  example: { data: './data-example', whyLoopback: 'whoever reaches it can act as any of its people' },
  trial: { data: TRIAL_DATA, whyLoopback: 'any of its members can move its clock' },
};
type Demonstration = keyof typeof DEMONSTRATIONS;

/** Options that cannot be combined with a demonstration. Each reason follows "the example" or "the trial". */
const FIXED_BY_DEMONSTRATION: Partial<Record<keyof Table, string>> = {
  namespace: 'names its log itself',
  clock: 'has a clock of its own, which goes on from its last event',
  secrets: 'keeps its keys with the rest of its data',
  evidence: 'keeps its evidence with the rest of its data',
  backups: 'makes no backups',
  privateNeighbours: 'contacts no private address',
  issuer: 'signs the tokens of its people itself',
};

/** Lists every problem with the options. */
export class ConfigError extends Error {
  readonly problems: readonly string[];

  constructor(problems: readonly string[]) {
    super(problems.join('\n'));
    this.name = 'ConfigError';
    this.problems = problems;
  }
}

const entries: [string, Option<unknown>][] = Object.entries(OPTIONS);

const isSwitch = (o: Option<unknown>): boolean => o.takes === '';

/** @param argument such as `--port` or `--port=80` */
const findOption = (argument: string): Option<unknown> | undefined =>
  entries.find(([, { flag }]) => argument.split('=')[0] === `--${flag}`)?.[1];

type Previous = Option<unknown> | 'mistake' | undefined;

/** What follows a misspelt flag may be a secret, and what follows a secret may be the rest of it. */
function describeUnexpected(typed: string, previous: Previous): string[] {
  if (!/^--[a-z-]+$/.test(typed)) {
    if (previous === 'mistake') return [];
    if (previous?.secret) return [`unexpected argument after --${previous.flag}: put a value with spaces in quotes`];
  }
  return [typed.startsWith('-') ? `unknown option ${quoteFlag(typed)}` : `unexpected argument ${quoteValue(typed)}`];
}

function parseFlags(argv: readonly string[], problems: string[]): Map<string, string> {
  const texts = new Map<string, string>();
  const options = Object.fromEntries(
    entries.map(([, o]) => [o.flag, { type: isSwitch(o) ? ('boolean' as const) : ('string' as const) }]),
  );
  const { tokens } = parseArgs({ args: [...argv], options, strict: false, tokens: true, allowPositionals: true });
  let previous: Previous;
  for (const token of tokens) {
    if (token.kind === 'option-terminator') continue;
    const known = token.kind === 'option' ? findOption(token.rawName) : undefined;
    if (known) {
      const flag = `--${known.flag}`;
      const { value = isSwitch(known) ? 'true' : undefined } = token;
      const hasValue = value !== undefined && !findOption(value);
      if (texts.has(known.flag)) problems.push(`${flag} is given twice`);
      else if (hasValue) texts.set(known.flag, value);
      else problems.push(`${flag} needs a value: ${known.takes}`);
      previous = hasValue ? known : 'mistake';
    } else {
      const typed = token.kind === 'option' ? token.rawName : token.value;
      problems.push(...describeUnexpected(typed, previous));
      previous = 'mistake';
    }
  }
  return texts;
}

/**
 * Reads the configuration. Flags override environment variables, which override defaults.
 * @throws ConfigError listing every bad value, unknown flag, unknown BIOLITHIC_ variable and invalid combination
 */
export function readConfig(argv: readonly string[], env: Readonly<Record<string, string | undefined>>): Config {
  const problems: string[] = [];
  const flags = parseFlags(argv, problems);
  const known = new Set<string>(entries.map(([, o]) => o.env));
  for (const name of Object.keys(env)) {
    // BIOLITHIC_TEST_ and BIOLITHIC_CLIENT_ variables belong to the tests and the command line.
    if (name.startsWith('BIOLITHIC_') && !/^BIOLITHIC_(TEST|CLIENT)_/.test(name) && !known.has(name))
      problems.push(`unknown variable ${name.replace(/[^A-Z_].*/s, '…')}`);
  }
  const values: Record<string, unknown> = {};
  const given = new Map<string, string>();
  for (const [name, o] of entries) {
    const [source, text] = flags.has(o.flag) ? [`--${o.flag}`, flags.get(o.flag)] : [o.env, env[o.env]];
    if (text !== undefined) given.set(name, source);
    const value = text ?? o.default;
    if (value === undefined) continue;
    try {
      values[name] = o.parse(value);
    } catch (error) {
      problems.push(`${source}: ${errorMessageOf(error)}${o.secret ? '' : `, not "${quoteValue(value)}"`}`);
    }
  }
  if (problems.length > 0) throw new ConfigError(problems);
  return finaliseConfig(values as Values, given);
}

/** Maps each option that the user set to the flag or environment variable that set it. */
type OptionSources = ReadonlyMap<string, string>;

/** @throws ConfigError if other options do not go with it */
function findDemonstration(values: Values, given: OptionSources): Demonstration | undefined {
  if (!values.example && !values.trial) return undefined;
  if (values.example && values.trial)
    throw new ConfigError([`${given.get('trial')} does not go with ${given.get('example')}: leave one of them out`]);
  const kind = values.example ? 'example' : 'trial';
  const problems = Object.entries(FIXED_BY_DEMONSTRATION)
    .filter(([name]) => given.has(name))
    .map(
      ([name, why]) => `${given.get(name)} does not go with --${kind}, since the ${kind} ${why}: leave one of them out`,
    );
  if (!isLoopback(values.host))
    problems.unshift(
      `--${kind} listens on loopback only, since ${DEMONSTRATIONS[kind].whyLoopback}: leave out ${given.get('host')}, or set it to 127.0.0.1`,
    );
  if (problems.length > 0) throw new ConfigError(problems);
  return kind;
}

function checkIssuerOptions({
  issuer,
  clientId,
  clientSecret,
  issuerName,
  jwks,
  audience,
  operator,
}: Values): string[] {
  const problems: string[] = [];
  if (clientId !== undefined) {
    if (issuer === undefined)
      problems.push('--client-id is what another issuer knows this service by: give --issuer, too');
    else if (!isTamperProofUrl(issuer))
      problems.push(
        '--issuer must be an https URL (http on loopback only) without a password, if people sign in with it',
      );
    return problems;
  }
  if ((issuer ?? jwks) !== undefined && (!issuer || !jwks || !audience)) {
    problems.push(
      '--issuer, --jwks and --audience go together: give all three, or --issuer and --client-id, or none for the local issuer',
    );
  }
  if (issuer === undefined && jwks === undefined && operator !== undefined)
    problems.push('--operator names a subject of another issuer: give --issuer, too');
  if ((clientSecret ?? issuerName) !== undefined)
    problems.push('--client-secret and --issuer-name go with --client-id');
  return problems;
}

/** Our own tokens and cookies must not travel over a connection that others can read. */
export function needsPrivateConnection(
  values: Pick<Values, 'issuer' | 'jwks' | 'clientId' | 'allowLocalIssuer'>,
): boolean {
  const isExternal = values.issuer !== undefined || values.jwks !== undefined;
  const signsIn = !isExternal || values.clientId !== undefined;
  return signsIn && !values.allowLocalIssuer;
}

function finaliseConfig(values: Values, given: OptionSources): Config {
  const demonstration = findDemonstration(values, given);
  const loopback = isLoopback(values.host);
  const onServer = values.eventLog !== 'sqlite';
  const problems = checkIssuerOptions(values);
  if ((values.tlsCert === undefined) !== (values.tlsKey === undefined))
    problems.push('--tls-cert and --tls-key go together');
  const isPrivate = loopback || values.tlsCert !== undefined || values.trustProxy !== undefined;
  if (needsPrivateConnection(values) && !isPrivate) {
    problems.push(
      `listening on ${values.host} without HTTPS: give --tls-cert and --tls-key, or name the proxy that ends it with --trust-proxy; or say --allow-local-issuer, where nobody can listen in`,
    );
  }
  if (onServer && !values.shared && !demonstration) {
    problems.push(
      'with EventStoreDB every replica needs the same keys and evidence: share --secrets and --evidence between them and say --shared',
    );
  }
  if (values.clock === 'simulated' && !loopback) problems.push('--clock simulated listens on loopback only');
  const ownData = demonstration && DEMONSTRATIONS[demonstration].data + (onServer ? '-eventstoredb' : '');
  const data = resolve(ownData && !given.has('data') ? ownData : values.data);
  const isPractice = isPracticeDirectory(data);
  // A practice copy overrides the options that these problems concern.
  if (problems.length > 0 && !isPractice) throw new ConfigError(problems);
  const namespace = (!given.has('namespace') && readNamespaceMark(data)) || values.namespace;
  const secrets = values.secrets === undefined ? join(data, 'secrets') : resolve(values.secrets);
  const defaultBackups = secrets.startsWith(data + sep) ? join(data, 'backups') : undefined;
  const config: Config = {
    ...values,
    data,
    namespace,
    secrets,
    evidence: values.evidence === undefined ? join(data, 'evidence') : resolve(values.evidence),
    backups: values.backups === undefined ? defaultBackups : resolve(values.backups),
    mail: values.mail ?? pathToFileURL(join(data, 'mail')),
    audience: values.audience ?? values.clientId ?? audienceOf(namespace),
  };
  return isPractice ? confineToPractice(config) : config;
}

export const audienceOf = (namespace: string): string => `urn:biolithic:${namespace}`;

/** A drill often runs with the real service's settings, so everything that leads out of the directory is overridden. */
export function confineToPractice(config: Config): Config {
  return {
    ...config,
    isPractice: true,
    publicUrl: undefined,
    tlsCert: undefined,
    tlsKey: undefined,
    webhooks: undefined,
    issuer: undefined,
    clientId: undefined,
    clientSecret: undefined,
    jwks: undefined,
    audience: audienceOf(config.namespace),
    host: '127.0.0.1',
    // The real port belongs to the real service, which accepts this copy's keys, and to the proxy in front of it.
    port: 0,
    eventLog: 'sqlite',
    secrets: join(config.data, 'secrets'),
    evidence: join(config.data, 'evidence'),
    backups: join(config.data, 'backups'),
    keepBackups: 0,
    mail: pathToFileURL(join(config.data, 'mail')),
  };
}

/** The options as `--help` lists them. */
export function formatOptionsHelp(): string {
  const rows = entries.map(([, o]) => [`  --${o.flag} ${o.takes}`.trimEnd(), o] as const);
  const width = Math.max(...rows.map(([left]) => left.length)) + 2;
  return rows
    .map(
      ([left, o]) =>
        `${left.padEnd(width)}${o.help.replaceAll('`', '')}\n${''.padEnd(width)}[${o.env}${o.default === undefined ? '' : `, default ${o.default}`}]`,
    )
    .join('\n');
}

/** The options as a Markdown table, for docs/reference.md. It leaves out the variables, which follow the flags. */
export function formatOptionsTable(): string {
  const escapeCell = (text: string) => text.replaceAll('|', '\\|');
  const rows = entries.map(
    ([, o]) =>
      `| \`--${escapeCell(`${o.flag} ${o.takes}`.trimEnd())}\` | ${o.default === undefined ? '' : `\`${o.default}\``} | ${escapeCell(o.help)} |`,
  );
  return ['| Flag | Default | What it is |', '| --- | --- | --- |', ...rows].join('\n');
}
