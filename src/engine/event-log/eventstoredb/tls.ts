// Reads the files of a TLS set-up, and finds the faults that the client leaves unexplained.
import type { ChannelCredentialOptions } from '@eventstore/db-client';
import { readFileSync } from 'node:fs';
import { connect } from 'node:tls';
import { errorCodeOf } from '#kernel';
import type { ConnectionSettings } from '../connection-string/index.ts';
import { LogError } from '../errors.ts';
import { describeRefusal, EXPECTS_TLS, UNAVAILABLE } from './client-errors.ts';

/** The timeout for a handshake, in ms. */
const HANDSHAKE_TIMEOUT = 1_000;

/** @throws LogError if a file that the connection string names cannot be used */
export function readTlsSettings({ options }: ConnectionSettings): ChannelCredentialOptions {
  const { tls, tlsCAFile, userCertFile, userKeyFile } = options;
  if (tls === false) return { insecure: true };
  return {
    ...(tlsCAFile && { rootCertificate: readPemFile(tlsCAFile, 'tlsCAFile') }),
    ...(userCertFile && { userCertFile: readPemFile(userCertFile, 'userCertFile') }),
    ...(userKeyFile && { userKeyFile: readPemFile(userKeyFile, 'userKeyFile') }),
  };
}

function readPemFile(file: string, option: string): Buffer {
  let fault = 'is not a PEM file';
  try {
    const content = readFileSync(file);
    if (content.includes('-----BEGIN ')) return content;
  } catch (error) {
    const code = errorCodeOf(error);
    fault = code === 'ENOENT' ? `does not exist; relative paths start at ${process.cwd()}` : `cannot be read (${code})`;
  }
  throw new LogError(`${option} in the connection string names a file that ${fault}`);
}

/** Shakes hands with each node. If TLS is at fault, returns an error that `describeRefusal` can explain. */
export async function findTlsFault(
  { hosts }: ConnectionSettings,
  { insecure, rootCertificate: ca }: ChannelCredentialOptions,
): Promise<Error | undefined> {
  const faults = hosts.map(async ({ address, port }) => {
    const socket = connect({ host: address, port, ALPNProtocols: ['h2'], timeout: HANDSHAKE_TIMEOUT, ca });
    const error = await new Promise<Error | undefined>((settle) => {
      for (const event of ['secureConnect', 'timeout', 'error']) socket.on(event, settle);
    });
    const usesTls = socket.authorized || Boolean(socket.authorizationError);
    socket.destroy();
    if (insecure) return usesTls ? EXPECTS_TLS : undefined;
    return error?.message;
  });
  return (await Promise.all(faults))
    .map((fault) => Object.assign(new Error(fault), { code: UNAVAILABLE }))
    .find((error) => describeRefusal(error) !== undefined);
}
