// X25519 for browsers whose Web Crypto lacks it. It is a separate script, so that other browsers never load it.
import { DhkemX25519HkdfSha256, HkdfSha256, X25519 } from '@hpke/dhkem-x25519';

const keys = new X25519(new HkdfSha256());

export const kem = new DhkemX25519HkdfSha256();

export async function derivePublicKey(privateKey: Uint8Array<ArrayBuffer>): Promise<Uint8Array<ArrayBuffer>> {
  const publicKey = await keys.derivePublicKey(await keys.deserializePrivateKey(privateKey.buffer));
  return new Uint8Array(await keys.serializePublicKey(publicKey));
}
