// The service's own certificate: read at the start, and again whenever one of its files changes, so that a renewal needs no restart.
import { X509Certificate } from 'node:crypto';
import { readFileSync, unwatchFile, watchFile } from 'node:fs';
import type { Server } from 'node:https';
import { createSecureContext } from 'node:tls';
import { instantOf } from '#kernel';
import type { Logger } from './logger.ts';

export interface CertificateFiles {
  /** PEM, with the certificates that vouch for it, as ACME clients write it. */
  readonly cert: string;
  readonly key: string;
}

export interface KeyPair {
  readonly cert: Buffer;
  readonly key: Buffer;
}

/** How often the files are looked at, ms. Links to them are followed. */
const LOOK = 5_000;

/** The files of a certificate cannot be used. */
export class CertificateUnusable extends Error {
  constructor({ cert, key }: CertificateFiles, cause: unknown) {
    const { code, message } = cause as NodeJS.ErrnoException;
    super(
      `--tls-cert ${cert} and --tls-key ${key} cannot be used (${code ?? message}): both must be PEM files that belong together, and that the service may read`,
      { cause },
    );
    this.name = 'CertificateUnusable';
  }
}

/** @throws CertificateUnusable */
export function readCertificate(files: CertificateFiles): KeyPair {
  try {
    const pair = { cert: readFileSync(files.cert), key: readFileSync(files.key) };
    // Refuses a key that is another certificate's.
    createSecureContext(pair);
    return pair;
  } catch (error) {
    throw new CertificateUnusable(files, error);
  }
}

const validUntil = ({ cert }: KeyPair): string => instantOf(Date.parse(new X509Certificate(cert).validTo));

/** New connections get the new certificate; those that are open go on. @returns what ends it */
export function followCertificate(
  server: Pick<Server, 'setSecureContext'>,
  files: CertificateFiles,
  logger: Logger,
): () => void {
  const takeOver = (): void => {
    try {
      const pair = readCertificate(files);
      server.setSecureContext(pair);
      logger.info({ until: validUntil(pair) }, 'a new certificate is in use');
    } catch (error) {
      // Between two files that are written one after the other, or for good: the one of before stays in use.
      logger.warn({ reason: (error as Error).message }, 'a new certificate cannot be used yet');
    }
  };
  for (const file of [files.cert, files.key]) watchFile(file, { interval: LOOK, persistent: false }, takeOver);
  return () => {
    for (const file of [files.cert, files.key]) unwatchFile(file, takeOver);
  };
}
