// Parsers for the values of options. Each throws an Error that says what the text must be.
import { isIP } from 'node:net';
import { parseConnectionString } from '#engine/event-log/connection-string';
import { parse, resolve } from 'node:path';

export const wholeNumberParser =
  (least: number, most: number) =>
  (text: string): number => {
    const value = /^(0|[1-9][0-9]{0,14})$/.test(text) ? Number(text) : Number.NaN;
    if (!(value >= least && value <= most)) throw new Error(`must be a whole number from ${least} to ${most}`);
    return value;
  };

export const choiceParser =
  <const V extends string>(...values: readonly V[]) =>
  (text: string): V => {
    const found = values.find((value) => value === text);
    if (found === undefined) throw new Error(`must be one of ${values.join(', ')}`);
    return found;
  };

export const parseBoolean = (text: string): boolean => {
  if (text === 'true' || text === 'yes' || text === '1') return true;
  if (text === 'false' || text === 'no' || text === '0') return false;
  throw new Error('must be true or false');
};

export const parseNonEmpty = (text: string): string => {
  if (text.trim() === '' || text.includes('\0')) throw new Error('must not be empty');
  return text;
};

/** Paths are printed, so a URL or a key that was given by mistake must not become one. */
export const parsePath = (text: string): string => {
  if (/:\/\/|-----BEGIN/.test(text)) throw new Error('must be a path');
  return parseNonEmpty(text);
};

export const patternParser =
  (pattern: RegExp, description: string) =>
  (text: string): string => {
    if (!pattern.test(text)) throw new Error(`must be ${description}`);
    return text;
  };

const SIZE_UNITS = ['', 'KiB', 'MiB', 'GiB'];

export const sizeParser =
  (least: number, most: number) =>
  (text: string): number => {
    const [, amount, unit = ''] = /^([1-9][0-9]{0,11})(|KiB|MiB|GiB)$/.exec(text) ?? [];
    const value = Number(amount) * 1024 ** SIZE_UNITS.indexOf(unit);
    if (!(value >= least && value <= most))
      throw new Error('must be a size like 262144, 256KiB or 25MiB within bounds');
    return value;
  };

/**
 * Accepts https anywhere, and http only on loopback, so that an issuer's responses cannot be tampered with in transit.
 */
export function isTamperProofUrl(text: string): boolean {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  // `fetch` refuses credentials in a URL, and quotes them.
  if (url?.username || url?.password) return false;
  return url?.protocol === 'https:' || (url?.protocol === 'http:' && isLoopback(url.hostname));
}

export const parseKeySetUrl = (text: string): URL => {
  if (!URL.canParse(text)) throw new Error('must be a URL');
  if (!isTamperProofUrl(text)) throw new Error('must be an https URL (http on loopback only) without a password');
  return new URL(text);
};

export const parseEventLog = (text: string): string => {
  if (text === 'sqlite') return text;
  if (!/^(esdb|kurrentdb|kurrent|kdb)(\+discover)?:\/\/\S+$/.test(text))
    throw new Error('must be sqlite or an EventStoreDB connection string (esdb://…), without quotes or spaces in it');
  parseConnectionString(text);
  return text;
};

const SENDER = /^[^<>\r\n]*<[^\s<>@]+@[^\s<>@]+>$|^[^\s<>@]+@[^\s<>@]+$/;

const ENCODE = 'in a user name or password, write / as %2F, ? as %3F, # as %23 and % as %25';

/** A password ends early at a /, ? or #. Its real end, and the real query, then come after the supposed host. */
function hasWholeCredentials({ username, password, pathname, search, hash }: URL): boolean {
  try {
    decodeURIComponent(`${username}:${password}`);
  } catch {
    return false;
  }
  return !/@[^&]*\?/.test(pathname + search + hash);
}

export const parseMailUrl = (text: string): URL => {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  const isFile = url?.protocol === 'file:' && url.host === '' && url.pathname.length > 1;
  if (!url || !(isFile || (/^smtps?:$/.test(url.protocol) && url.hostname !== '')))
    throw new Error(
      `must be a URL like smtps://user:password@host?from=notices@town.example, or file:///directory; ${ENCODE}`,
    );
  if (!isFile && !hasWholeCredentials(url)) throw new Error(`cannot be read; ${ENCODE}, and put & between options`);
  const from = url.searchParams.get('from');
  if (isFile ? from !== null && !SENDER.test(from) : from === null || !SENDER.test(from))
    throw new Error('must say from which address notices are sent: ?from=notices@town.example');
  return url;
};

/** @returns the URL without a trailing slash */
export const parsePublicUrl = (text: string): string => {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (!url || !/^https?:$/.test(url.protocol) || url.search !== '' || url.hash !== '' || url.username || url.password)
    throw new Error('must be an http or https URL without query or password');
  return url.href.replace(/\/+$/, '');
};

/** Parses a comma-separated list of IP addresses or networks, such as `10.0.0.0/8`. */
export const parseNetworks = (text: string): readonly string[] => {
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

export const parseIpAddresses = (text: string): readonly string[] => {
  const listed = text.split(',').map((one) => one.trim());
  if (listed.some((one) => isIP(one) === 0)) throw new Error('must be IP addresses, separated by commas');
  return listed;
};

/** @returns the origins as browsers send them: in lower case, without a default port or a trailing slash */
export const parseOrigins = (text: string): readonly string[] =>
  text.split(',').map((one) => {
    const url = URL.parse(one.trim());
    if (!url || !/^https?:$/.test(url.protocol) || url.href !== `${url.origin}/` || one.includes('*'))
      throw new Error('must be origins like https://town.example, without a path or a wildcard, separated by commas');
    return url.origin;
  });

export function isLoopback(host: string): boolean {
  const bare = host.replace(/^\[|\]$/g, '');
  return bare === 'localhost' || bare === '::1' || (isIP(bare) === 4 && bare.startsWith('127.'));
}

/** Returns the absolute paths by the projection's name, which is the file's. */
export function parseProjectionFiles(text: string): Readonly<Record<string, string>> {
  const paths = text.split(',').map((path) => resolve(parsePath(path.trim())));
  const named = paths.map((path) => [parse(path).name.toLowerCase().replaceAll('_', '-'), path] as const);
  if (named.some(([name]) => !/^[a-z][a-z\d]*(-[a-z\d]+)*$/.test(name) || name === 'constructor'))
    throw new Error('must be a file whose name begins with a letter, and has only a–z, digits and dashes');
  if (new Map(named).size < named.length) throw new Error('must be files with different names');
  return Object.fromEntries(named);
}
