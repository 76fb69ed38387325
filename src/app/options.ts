// The table of all service options. Variables, flags, `--help` and the manual's table are generated from it.
import { isIP } from 'node:net';
import { parseWebhooks } from '#personal/alerts/webhook-option';

export interface Option<T> {
  readonly env: `BIOLITHIC_${string}`;
  /** Without the dashes. Boolean options are switched on by the bare flag. */
  readonly flag: string;
  /** The placeholder for the value in help texts. */
  readonly takes: string;
  readonly help: string;
  /**
   * The default value, written as a user would type it. If there is no default, `help` says what happens when the
   * option is left out.
   */
  readonly default: string | undefined;
  /** Must not be printed: it may hold credentials. */
  readonly secret?: boolean;
  /** @throws Error that says what is wrong with the text. */
  readonly parse: (text: string) => T;
}

const defineOption = <T>(definition: Option<T>): Option<T> => definition;

const wholeNumberParser =
  (least: number, most: number) =>
  (text: string): number => {
    const value = /^(0|[1-9][0-9]{0,14})$/.test(text) ? Number(text) : Number.NaN;
    if (!(value >= least && value <= most)) throw new Error(`must be a whole number from ${least} to ${most}`);
    return value;
  };

const choiceParser =
  <const V extends string>(...values: readonly V[]) =>
  (text: string): V => {
    const found = values.find((value) => value === text);
    if (found === undefined) throw new Error(`must be one of ${values.join(', ')}`);
    return found;
  };

const parseBoolean = (text: string): boolean => {
  if (text === 'true' || text === 'yes' || text === '1') return true;
  if (text === 'false' || text === 'no' || text === '0') return false;
  throw new Error('must be true or false');
};

const parseNonEmpty = (text: string): string => {
  if (text.trim() === '' || text.includes('\0')) throw new Error('must not be empty');
  return text;
};

const patternParser =
  (pattern: RegExp, description: string) =>
  (text: string): string => {
    if (!pattern.test(text)) throw new Error(`must be ${description}`);
    return text;
  };

const SIZES: Record<string, number> = { '': 1, KiB: 1024, MiB: 1024 ** 2, GiB: 1024 ** 3 };

const sizeParser =
  (least: number, most: number) =>
  (text: string): number => {
    const [, amount, unit] = /^([1-9][0-9]{0,11})(|KiB|MiB|GiB)$/.exec(text) ?? [];
    const value = amount === undefined ? Number.NaN : Number(amount) * (SIZES[unit as string] as number);
    if (!(value >= least && value <= most))
      throw new Error('must be a size like 262144, 256KiB or 25MiB within bounds');
    return value;
  };

/**
 * Accepts https anywhere, and http only on loopback, so that an issuer's responses cannot be tampered with in transit.
 */
export function isTamperProofUrl(text: string): boolean {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  return url?.protocol === 'https:' || (url?.protocol === 'http:' && isLoopback(url.hostname));
}

const parseKeySetUrl = (text: string): URL => {
  if (!URL.canParse(text)) throw new Error('must be a URL');
  if (!isTamperProofUrl(text)) throw new Error('must be an https URL (http on loopback only)');
  return new URL(text);
};

const parseEventLog = (text: string): string => {
  if (text === 'sqlite' || /^esdb(\+discover)?:\/\/\S+$/.test(text)) return text;
  throw new Error('must be sqlite or an EventStoreDB connection string (esdb://…)');
};

const SENDER = /^[^<>\r\n]*<[^\s<>@]+@[^\s<>@]+>$|^[^\s<>@]+@[^\s<>@]+$/;

const parseMailUrl = (text: string): URL => {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  const isFile = url?.protocol === 'file:' && url.host === '' && url.pathname.length > 1;
  if (!url || !(isFile || (/^smtps?:$/.test(url.protocol) && url.hostname !== '')))
    throw new Error('must be a URL like smtps://user:password@host?from=notices@town.example, or file:///directory');
  const from = url.searchParams.get('from');
  if (isFile ? from !== null && !SENDER.test(from) : from === null || !SENDER.test(from))
    throw new Error('must say from which address notices are sent: ?from=notices@town.example');
  return url;
};

/** @returns the URL without a trailing slash */
const parsePublicUrl = (text: string): string => {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (!url || !/^https?:$/.test(url.protocol) || url.search !== '' || url.hash !== '' || url.username !== '')
    throw new Error('must be an http or https URL without query');
  return url.href.replace(/\/+$/, '');
};

/** Parses a comma-separated list of IP addresses or networks, such as `10.0.0.0/8`. */
const parseNetworks = (text: string): readonly string[] => {
  const listed = text.split(',').map((one) => one.trim());
  for (const one of listed) {
    const [address = '', prefix, ...rest] = one.split('/');
    const bits = isIP(address) === 4 ? 32 : isIP(address) === 6 ? 128 : -1;
    const fits = prefix === undefined || (/^[0-9]{1,3}$/.test(prefix) && Number(prefix) >= 1 && Number(prefix) <= bits);
    if (bits < 0 || !fits || rest.length > 0)
      throw new Error('must be IP addresses or networks like 10.0.0.0/8, separated by commas');
  }
  return listed;
};

const parseIpAddresses = (text: string): readonly string[] => {
  const listed = text.split(',').map((one) => one.trim());
  if (listed.some((one) => isIP(one) === 0)) throw new Error('must be IP addresses, separated by commas');
  return listed;
};

/** @returns the origins as browsers send them: in lower case, without a default port or a trailing slash */
const parseOrigins = (text: string): readonly string[] =>
  text.split(',').map((one) => {
    const url = URL.parse(one.trim());
    if (!url || !/^https?:$/.test(url.protocol) || url.href !== `${url.origin}/` || one.includes('*'))
      throw new Error('must be origins like https://town.example, without a path or a wildcard, separated by commas');
    return url.origin;
  });

export const OPTIONS = {
  host: defineOption({
    env: 'BIOLITHIC_HOST',
    flag: 'host',
    takes: 'ADDRESS',
    default: '127.0.0.1',
    help: 'Address to listen on.',
    parse: patternParser(/^[A-Za-z0-9.:_-]{1,253}$/, 'a host name or an IP address'),
  }),
  port: defineOption({
    env: 'BIOLITHIC_PORT',
    flag: 'port',
    takes: 'PORT',
    default: '2147',
    help: 'Port to listen on; 0 picks a free one.',
    parse: wholeNumberParser(0, 65_535),
  }),
  data: defineOption({
    env: 'BIOLITHIC_DATA',
    flag: 'data',
    takes: 'DIRECTORY',
    default: './data',
    help: 'Directory for the log, views, keys and evidence.',
    parse: parseNonEmpty,
  }),
  example: defineOption({
    env: 'BIOLITHIC_EXAMPLE',
    flag: 'example',
    takes: '',
    default: 'false',
    help: 'Serve an example town, on loopback only. Its data goes in `./data-example` unless `--data` is set.',
    parse: parseBoolean,
  }),
  eventLog: defineOption({
    env: 'BIOLITHIC_EVENT_LOG',
    flag: 'event-log',
    takes: 'sqlite | esdb://…',
    default: 'sqlite',
    secret: true,
    help: 'Where events are stored: `sqlite` for a local file, or an EventStoreDB connection string.',
    parse: parseEventLog,
  }),
  namespace: defineOption({
    env: 'BIOLITHIC_NAMESPACE',
    flag: 'namespace',
    takes: 'NAME',
    default: 'biolithic',
    help: 'Name of the log and prefix of its EventStoreDB streams. Cannot be changed later.',
    parse: patternParser(/^[a-z][a-z0-9-]{0,62}$/, '1 to 63 lower-case letters, digits and dashes, a letter first'),
  }),
  secrets: defineOption({
    env: 'BIOLITHIC_SECRETS',
    flag: 'secrets',
    takes: 'DIRECTORY',
    default: undefined,
    help: 'Directory for keys. Defaults to `secrets` in the data directory.',
    parse: parseNonEmpty,
  }),
  evidence: defineOption({
    env: 'BIOLITHIC_EVIDENCE',
    flag: 'evidence',
    takes: 'DIRECTORY',
    default: undefined,
    help: 'Directory for evidence. Defaults to `evidence` in the data directory.',
    parse: parseNonEmpty,
  }),
  shared: defineOption({
    env: 'BIOLITHIC_SHARED',
    flag: 'shared',
    takes: '',
    default: 'false',
    help: 'Confirm that all replicas share keys and evidence. Required with EventStoreDB.',
    parse: parseBoolean,
  }),
  issuer: defineOption({
    env: 'BIOLITHIC_ISSUER',
    flag: 'issuer',
    takes: 'TEXT',
    default: undefined,
    help: 'External token issuer (`iss`). Without one, the service signs its own tokens.',
    parse: parseNonEmpty,
  }),
  clientId: defineOption({
    env: 'BIOLITHIC_CLIENT_ID',
    flag: 'client-id',
    takes: 'TEXT',
    default: undefined,
    help: 'OpenID Connect client ID, for signing in to pages. Needs `--issuer` as a URL.',
    parse: parseNonEmpty,
  }),
  clientSecret: defineOption({
    env: 'BIOLITHIC_CLIENT_SECRET',
    flag: 'client-secret',
    takes: 'TEXT',
    default: undefined,
    secret: true,
    help: 'OpenID Connect client secret, if there is one.',
    parse: parseNonEmpty,
  }),
  issuerName: defineOption({
    env: 'BIOLITHIC_ISSUER_NAME',
    flag: 'issuer-name',
    takes: 'TEXT',
    default: undefined,
    help: "Name on the sign-in button. Defaults to the issuer's host.",
    parse: parseNonEmpty,
  }),
  jwks: defineOption({
    env: 'BIOLITHIC_JWKS',
    flag: 'jwks',
    takes: 'URL',
    default: undefined,
    help: "The issuer's key set. Needs `--issuer` and `--audience`; discovered automatically with `--client-id`.",
    parse: parseKeySetUrl,
  }),
  audience: defineOption({
    env: 'BIOLITHIC_AUDIENCE',
    flag: 'audience',
    takes: 'TEXT',
    default: undefined,
    help: 'Required `aud` of tokens. Defaults to the client ID, or `urn:biolithic:` plus the namespace.',
    parse: parseNonEmpty,
  }),
  operator: defineOption({
    env: 'BIOLITHIC_OPERATOR',
    flag: 'operator',
    takes: 'SUBJECT',
    default: undefined,
    help: 'Subject (`sub`) allowed to inspect and rebuild views. Needs `--issuer`.',
    parse: parseNonEmpty,
  }),
  allowLocalIssuer: defineOption({
    env: 'BIOLITHIC_ALLOW_LOCAL_ISSUER',
    flag: 'allow-local-issuer',
    takes: '',
    default: 'false',
    help: 'Allow sign-ins and local tokens over plain HTTP beyond loopback. Eavesdroppers could then impersonate people.',
    parse: parseBoolean,
  }),
  tlsCert: defineOption({
    env: 'BIOLITHIC_TLS_CERT',
    flag: 'tls-cert',
    takes: 'FILE',
    default: undefined,
    help: 'PEM certificate chain for HTTPS, reloaded when renewed. Needs `--tls-key`.',
    parse: parseNonEmpty,
  }),
  tlsKey: defineOption({
    env: 'BIOLITHIC_TLS_KEY',
    flag: 'tls-key',
    takes: 'FILE',
    default: undefined,
    help: 'PEM private key for the certificate.',
    parse: parseNonEmpty,
  }),
  mail: defineOption({
    env: 'BIOLITHIC_MAIL',
    flag: 'mail',
    takes: 'URL',
    default: undefined,
    secret: true,
    help: '`smtps://USER:PASSWORD@HOST?from=ADDRESS`, `smtp://…` or `file:///DIRECTORY`. Add `&certificate=self-signed` to skip certificate checks. Defaults to `mail` in the data directory.',
    parse: parseMailUrl,
  }),
  webhooks: defineOption({
    env: 'BIOLITHIC_WEBHOOKS',
    flag: 'webhooks',
    takes: 'URLS',
    default: undefined,
    secret: true,
    help: 'Where to post alerts, separated by spaces: `https://HOST/PATH#secret=whsec_…`. Add `&only=alarm` to choose among `alarm`, `call-for-help` and `vote-closes`, and `&endings=yes` to hear when they are over. A chat takes `#format=chat` instead of a secret.',
    parse: parseWebhooks,
  }),
  privateNeighbours: defineOption({
    env: 'BIOLITHIC_PRIVATE_NEIGHBOURS',
    flag: 'private-neighbours',
    takes: 'ADDRESSES',
    default: undefined,
    help: 'Comma-separated private IP addresses of other communities that this service may contact, even over plain HTTP. By default it contacts only public HTTPS addresses.',
    parse: parseIpAddresses,
  }),
  publicUrl: defineOption({
    env: 'BIOLITHIC_PUBLIC_URL',
    flag: 'public-url',
    takes: 'URL',
    default: undefined,
    help: 'Base URL for links. Defaults to the listening address.',
    parse: parsePublicUrl,
  }),
  clock: defineOption({
    env: 'BIOLITHIC_CLOCK',
    flag: 'clock',
    takes: 'system | simulated',
    default: 'system',
    help: 'A simulated clock moves only on request. It needs a new log and a single service on loopback.',
    parse: choiceParser('system', 'simulated'),
  }),
  bodyLimit: defineOption({
    env: 'BIOLITHIC_BODY_LIMIT',
    flag: 'body-limit',
    takes: 'SIZE',
    default: '256KiB',
    help: 'Largest JSON body.',
    parse: sizeParser(1024, 1024 ** 2),
  }),
  evidenceLimit: defineOption({
    env: 'BIOLITHIC_EVIDENCE_LIMIT',
    flag: 'evidence-limit',
    takes: 'SIZE',
    default: '25MiB',
    help: 'Largest evidence file.',
    parse: sizeParser(1024, 64 * 1024 ** 3),
  }),
  rateLimit: defineOption({
    env: 'BIOLITHIC_RATE_LIMIT',
    flag: 'rate-limit',
    takes: 'NUMBER',
    default: '200',
    help: 'Requests per second per person, or per address without a valid token. Bursts may be ten times that; 0 turns it off.',
    parse: wholeNumberParser(0, 1_000_000),
  }),
  trustProxy: defineOption({
    env: 'BIOLITHIC_TRUST_PROXY',
    flag: 'trust-proxy',
    takes: 'ADDRESSES',
    default: undefined,
    help: 'Comma-separated addresses or networks whose X-Forwarded-For and X-Forwarded-Proto headers are trusted.',
    parse: parseNetworks,
  }),
  allowOrigins: defineOption({
    env: 'BIOLITHIC_ALLOW_ORIGINS',
    flag: 'allow-origins',
    takes: 'ORIGINS',
    default: undefined,
    help: 'Comma-separated origins, such as `https://town.example`, whose pages may read the API (CORS). Off by default.',
    parse: parseOrigins,
  }),
  maxLag: defineOption({
    env: 'BIOLITHIC_MAX_LAG',
    flag: 'max-lag',
    takes: 'MILLISECONDS',
    default: '5000',
    help: 'How far a view or the local copy of the log may lag while the service counts as ready.',
    parse: wholeNumberParser(100, 3_600_000),
  }),
  cacheBytes: defineOption({
    env: 'BIOLITHIC_CACHE',
    flag: 'cache',
    takes: 'SIZE',
    default: '32MiB',
    help: 'Memory for cached stream states.',
    parse: sizeParser(1024 ** 2, 64 * 1024 ** 3),
  }),
  logLevel: defineOption({
    env: 'BIOLITHIC_LOG_LEVEL',
    flag: 'log-level',
    takes: 'LEVEL',
    default: 'info',
    help: 'One of trace, debug, info, warn, error, fatal, silent.',
    parse: choiceParser('trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'),
  }),
};

export function isLoopback(host: string): boolean {
  const bare = host.replace(/^\[|\]$/g, '');
  return bare === 'localhost' || bare === '::1' || (isIP(bare) === 4 && bare.startsWith('127.'));
}
