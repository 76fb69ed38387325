// The part of http_ece that is used here. The package has no types.
declare module 'http_ece' {
  import type { ECDH } from 'node:crypto';

  interface Keys {
    readonly version: 'aes128gcm';
    readonly privateKey: ECDH;
    readonly authSecret: string;
    readonly dh?: string;
    readonly salt?: string | undefined;
  }

  const ece: Record<'encrypt' | 'decrypt', (content: Buffer, keys: Keys) => Buffer>;
  export default ece;
}
