// Makes a self-signed certificate, so that tests do not need openssl.
import { generateKeyPairSync, randomBytes, sign } from 'node:crypto';

const der = (tag: number, ...parts: readonly Uint8Array[]): Buffer => {
  const content = Buffer.concat(parts);
  const { length } = content;
  const size = length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 255];
  return Buffer.concat([Buffer.from([tag, ...size]), content]);
};
const sequence = (...parts: readonly Uint8Array[]): Buffer => der(0x30, ...parts);
/** An object identifier, from its X.660 bytes in hex. */
const oid = (hex: string): Buffer => der(0x06, Buffer.from(hex, 'hex'));
const time = (ms: number): Buffer =>
  der(
    0x17,
    Buffer.from(
      `${new Date(ms)
        .toISOString()
        .replace(/[-:T]|\.\d+/g, '')
        .slice(2)}`,
    ),
  );

const ED25519 = sequence(oid('2b6570'));
const DAY = 86_400_000;

export interface MadeCertificate {
  readonly cert: string;
  readonly key: string;
}

export function certificateFor(name: string): MadeCertificate {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  const called = sequence(der(0x31, sequence(oid('550403'), der(0x0c, Buffer.from(name)))));
  const serial = der(0x02, Buffer.from([1]), randomBytes(8));
  const valid = sequence(time(Date.now() - DAY), time(Date.now() + DAY));
  const told = sequence(
    der(0xa0, der(0x02, Buffer.from([2]))),
    serial,
    ED25519,
    called,
    valid,
    called,
    publicKey.export({ type: 'spki', format: 'der' }),
  );
  const whole = sequence(told, ED25519, der(0x03, Buffer.from([0]), sign(null, told, privateKey)));
  const lines = whole.toString('base64').replace(/.{64}/g, '$&\n');
  return {
    cert: `-----BEGIN CERTIFICATE-----\n${lines}\n-----END CERTIFICATE-----\n`,
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }),
  };
}
