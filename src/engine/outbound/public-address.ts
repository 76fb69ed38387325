// Distinguishes public addresses from private ones, first by the URL's text and again when connecting.
import type { Agent } from 'node:https';
import { isIP, type LookupFunction } from 'node:net';

const LOCAL_NAME = /\.(localhost|localdomain|local|internal|lan|home|arpa)$/;

/** Checks only the URL's text. Public services have host names, so IP addresses are refused in any notation. */
export function isPublicHttps(endpoint: string): boolean {
  const url = URL.parse(endpoint);
  if (url?.protocol !== 'https:' || url.username !== '' || url.password !== '') return false;
  const host = url.hostname.replace(/\.$/, '');
  return /^[\w-]+(\.[\w-]+)+$/.test(host) && isIP(host) === 0 && !LOCAL_NAME.test(host);
}

/**
 * Creates an HTTPS agent that refuses to connect to private IP addresses, except the `permitted` ones. This is needed
 * because a public host name can resolve to a private address.
 */
export async function createPublicOnlyAgent(
  lookup?: LookupFunction,
  permitted: readonly string[] = [],
): Promise<Agent> {
  const { RequestFilteringHttpsAgent } = await import('request-filtering-agent');
  return new RequestFilteringHttpsAgent({
    keepAlive: true,
    timeout: 5_000,
    allowIPAddressList: [...permitted],
    ...(lookup && { lookup }),
  });
}

/**
 * Whether the agent refused to connect to a private address. Its errors have no code, so this matches on the message.
 */
export const isRefusedAddress = ({ message }: Error): boolean => /^DNS lookup .* is not allowed/.test(message);
