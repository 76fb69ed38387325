// Finds the faults of a TLS set-up that the client leaves unexplained.
import type { ConnectionOptions } from '@eventstore/db-client/dist/Client/parseConnectionString.js';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { connect } from 'node:tls';
import { errorCodeOf } from '#kernel';
import { LogError } from '../errors.ts';
import { UNAVAILABLE } from './client-errors.ts';

/** The timeout for a handshake, in ms. */
const HANDSHAKE_TIMEOUT = 1_000;

/** @throws LogError if a file that the connection string names cannot be used */
export function assertTlsFiles(options: ConnectionOptions): void {
  if ((options.userCertFile === undefined) !== (options.userKeyFile === undefined))
    throw new LogError('userCertFile and userKeyFile in the connection string go together');
  if (options.tls === false) return;
  for (const name of ['tlsCAFile', 'userCertFile', 'userKeyFile'] as const) {
    const file = options[name];
    const fault = file && describeFileFault(file);
    if (fault) throw new LogError(`${name} in the connection string names ${resolve(file)}, which ${fault}`);
  }
}

function describeFileFault(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8').includes('-----BEGIN ') ? undefined : 'is not a PEM file';
  } catch (error) {
    const code = errorCodeOf(error);
    return code === 'ENOENT' ? 'does not exist' : `cannot be read (${code})`;
  }
}

/** Shakes hands with each node. If a certificate is rejected, returns the error that gRPC would give for that. */
export async function findCertificateFault({ tls, tlsCAFile, hosts }: ConnectionOptions): Promise<Error | undefined> {
  if (tls === false) return undefined;
  const trusted = tlsCAFile ? { ca: readFileSync(tlsCAFile) } : {};
  const faults = hosts.map(({ address, port }) => {
    const { promise, resolve: settle } = Promise.withResolvers<Error | undefined>();
    const socket = connect({ host: address, port, ALPNProtocols: ['h2'], timeout: HANDSHAKE_TIMEOUT, ...trusted });
    socket.on('error', ({ message }: Error) =>
      settle(socket.authorizationError ? Object.assign(new Error(message), { code: UNAVAILABLE }) : undefined),
    );
    for (const event of ['secureConnect', 'timeout']) socket.on(event, () => settle(undefined));
    return promise.finally(() => socket.destroy());
  });
  return (await Promise.all(faults)).find((fault) => fault !== undefined);
}
