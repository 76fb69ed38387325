// Reads an EventStoreDB connection string. The client's own parser prints the string, and takes the rest of a password
// with an @ for a host. After a typo, any part may belong to the password, so no message here quotes one.
import { LogError } from '../errors.ts';

/** The client's own type uses the same spellings. */
const NODE_PREFERENCES = ['leader', 'follower', 'random', 'read_only_replica'] as const;

const ENCODE = 'in a user name or password, write @ as %40, : as %3A and % as %25';
const FORM =
  /^(?:esdb|kurrentdb|kurrent|kdb)(?<discover>\+discover)?:\/\/(?:(?<user>[^:]+):(?<password>[^@]+)@)?(?<rest>.*)$/;
const HOSTS_AND_QUERY = /^(?<hosts>(?:[^/?]|\/,)+?),?(?:\/(?<path>[\w./-]*))?(?:\?(?<query>.*?)\/*)?$/;
const HOST = /^(?<address>[\p{L}\w.-]+)(?::(?<port>\d+))?$/u;

const invalid = (problem: string): LogError => new LogError(`the connection string ${problem}`);

/** Like the client, ignore case, dashes and underscores. */
const flatten = (name: string): string => name.toLowerCase().replace(/[_-]/g, '');
const findName = <T extends string>(names: readonly T[], given: string): T | undefined =>
  names.find((name) => flatten(name) === flatten(given));

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw invalid('has a % that is not an escape; write it as %25');
  }
}

function parseSwitch(text: string, name: string): boolean {
  if (text !== 'true' && text !== 'false') throw invalid(`needs true or false for ${name}`);
  return text === 'true';
}

const numberFrom = (least: number) => (text: string, name: string) => {
  const value = Number.parseInt(text);
  if (!(value >= least)) throw invalid(`needs a whole number of at least ${least} for ${name}`);
  return value;
};

function parseNodePreference(text: string, name: string) {
  const preference = findName(NODE_PREFERENCES, text);
  if (!preference) throw invalid(`needs one of ${NODE_PREFERENCES.join(', ')} for ${name}`);
  return preference;
}

const PARSERS = {
  tls: parseSwitch,
  tlsCAFile: decode,
  tlsVerifyCert: parseSwitch,
  userCertFile: decode,
  userKeyFile: decode,
  connectionName: decode,
  nodePreference: parseNodePreference,
  dnsDiscover: parseSwitch,
  maxDiscoverAttempts: numberFrom(-1),
  discoveryInterval: numberFrom(-1),
  gossipTimeout: numberFrom(-1),
  defaultDeadline: numberFrom(1),
  keepAliveInterval: numberFrom(-1),
  keepAliveTimeout: numberFrom(-1),
  throwOnAppendFailure: parseSwitch,
};
type OptionName = keyof typeof PARSERS;
type Options = { readonly [Name in OptionName]?: ReturnType<(typeof PARSERS)[Name]> };
const OPTION_NAMES = Object.keys(PARSERS) as OptionName[];

interface Host {
  readonly address: string;
  readonly port: number;
}

export interface ConnectionSettings {
  readonly hosts: readonly [Host, ...Host[]];
  readonly credentials: { readonly username: string; readonly password: string } | undefined;
  readonly options: Options;
  /** Says what has no effect. */
  readonly warnings: readonly string[];
}

/** @throws LogError if no connection could work with it */
export function parseConnectionString(text: string): ConnectionSettings {
  const { discover, user, password = '', rest = '' } = FORM.exec(text)?.groups ?? {};
  const { hosts = '', path, query } = HOSTS_AND_QUERY.exec(rest)?.groups ?? {};
  const [first = '', ...others] = hosts.split(/\/?,/);
  const warnings = path ? ['the path after the host is ignored'] : [];
  const settings: ConnectionSettings = {
    hosts: [parseHost(first), ...others.map(parseHost)],
    credentials: user === undefined ? undefined : { username: decode(user), password: decode(password) },
    options: { dnsDiscover: discover !== undefined, ...parseQuery(query, warnings) },
    warnings,
  };
  const { tls = true, userCertFile, userKeyFile } = settings.options;
  if (tls && password.includes(':')) throw invalid(`has a second : before the @; ${ENCODE}`);
  if ((userCertFile === undefined) !== (userKeyFile === undefined))
    throw invalid('needs both userCertFile and userKeyFile, or neither');
  warnings.push(...listIgnored(settings));
  return settings;
}

function parseHost(text: string): Host {
  const { address, port = '2113' } = HOST.exec(text)?.groups ?? {};
  if (address === undefined || Number(port) > 65_535)
    throw invalid(`is not of the form esdb://[user:password@]host:port[,host:port][?key=value&key=value]; ${ENCODE}`);
  return { address, port: Number(port) };
}

function parseQuery(query: string | undefined, warnings: string[]): Options {
  const entries = (query?.split('&') ?? []).flatMap((pair, index) => {
    const [, key = '', value] = /^([^=]+)=([^?]+)$/.exec(pair) ?? [];
    const name = findName(OPTION_NAMES, key);
    if (!name && pair.includes('@')) throw invalid(`has an @ after its host; ${ENCODE}`);
    if (value === undefined) throw invalid(`needs key=value as option ${index + 1}, and & between options`);
    if (name) return [[name, PARSERS[name](value, name)]];
    warnings.push(`option ${index + 1} is unknown, and ignored; the options are ${OPTION_NAMES.join(', ')}`);
    return [];
  });
  return Object.fromEntries(entries);
}

function* listIgnored({ hosts, credentials, options }: ConnectionSettings): Generator<string> {
  if (options.tlsVerifyCert === false)
    yield 'tlsVerifyCert=false is ignored: certificates are always checked, so name your authority with tlsCAFile';
  if (options.throwOnAppendFailure === false) yield 'throwOnAppendFailure=false is ignored';
  if (options.tls === false && (credentials ?? options.tlsCAFile ?? options.userCertFile))
    yield 'with tls=false, the user, the password and any certificates are ignored';
  if (options.dnsDiscover && hosts.length > 1) yield 'with +discover, every host after the first is ignored';
}
