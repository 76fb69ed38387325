// Loads the TLS certificate at startup, and reloads it when its files change, so that a renewal needs no restart.
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync, unwatchFile, watchFile } from 'node:fs';
import type { Server } from 'node:https';
import { createSecureContext } from 'node:tls';
import { errorCodeOf, errorMessageOf, instantOf } from '#kernel';
import type { Logger } from './logger.ts';

export interface CertificateFiles {
  /** The path of the PEM file with the full certificate chain, as ACME clients write it. */
  readonly cert: string;
  readonly key: string;
}

export interface KeyPair {
  readonly cert: Buffer;
  readonly key: Buffer;
}

/** How often to poll the files, in ms. Symbolic links are followed. */
const POLL_MS = 5_000;

class CertificateUnusable extends Error {
  constructor({ cert }: CertificateFiles, cause: unknown) {
    // The key itself may have been given instead of its file, so that is not named.
    super(
      `--tls-cert ${cert} and its --tls-key cannot be used (${errorCodeOf(cause) ?? errorMessageOf(cause)}): both must be PEM files that belong together, and that the service may read`,
      { cause },
    );
    this.name = 'CertificateUnusable';
  }
}

/** @throws CertificateUnusable */
export function readCertificate(files: CertificateFiles): KeyPair {
  try {
    const pair = { cert: readFileSync(files.cert), key: readFileSync(files.key) };
    createSecureContext(pair);
    // That accepts a key of another type than the certificate's.
    if (!new X509Certificate(pair.cert).checkPrivateKey(createPrivateKey(pair.key))) throw new Error('another key');
    return pair;
  } catch (error) {
    throw new CertificateUnusable(files, error);
  }
}

const certificateExpiryOf = ({ cert }: KeyPair): string => instantOf(Date.parse(new X509Certificate(cert).validTo));

/**
 * Watches the certificate's files. A renewed certificate applies to new connections, and open ones are left alone.
 * @returns a function that stops watching
 */
export function watchCertificate(
  server: Pick<Server, 'setSecureContext'>,
  files: CertificateFiles,
  logger: Logger,
): () => void {
  const reloadCertificate = (): void => {
    try {
      const pair = readCertificate(files);
      server.setSecureContext(pair);
      logger.info({ until: certificateExpiryOf(pair) }, 'a new certificate is in use');
    } catch (error) {
      // The files may be half updated, or really broken. Either way, keep the current certificate.
      logger.warn({ reason: errorMessageOf(error) }, 'a new certificate cannot be used yet');
    }
  };
  for (const file of [files.cert, files.key])
    watchFile(file, { interval: POLL_MS, persistent: false }, reloadCertificate);
  return () => {
    for (const file of [files.cert, files.key]) unwatchFile(file, reloadCertificate);
  };
}
