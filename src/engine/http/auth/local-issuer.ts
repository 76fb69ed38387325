// The local issuer: the service signs its own tokens, with an Ed25519 key derived from its secrets.
import { createPrivateKey, createPublicKey, hash, type KeyObject } from 'node:crypto';
import { SignJWT } from 'jose';
import { msOf, OPERATOR, personIdOf, type Instant } from '#kernel';
import type { Secrets } from '#runtime';
import { edgeRejections } from '../problems/rejections.ts';

export interface MintedToken {
  readonly token: string;
  readonly expiresAt: Instant;
}

export abstract class LocalIssuer {
  /** False if an external issuer is configured, in which case `mint` throws. */
  abstract readonly enabled: boolean;
  /** The `iss` of its tokens. An invited person's id is `personIdOf(localIssuer.issuer, 'invitation:' + id)`. */
  abstract readonly issuer: string;
  /**
   * Signs a token with the person's id as `sub` and the token id as `jti`. The same arguments give the same token, so a
   * resent command gets the same response. Record the minting in the log first.
   * @param position that record's log position, which tells whether the person has ended their tokens since
   * @throws Rejection LocalIssuerOff (403)
   */
  abstract mint(person: string, tokenId: string, expiresAt: Instant, position?: number): Promise<MintedToken>;
}

/** PKCS #8 header of an Ed25519 private key; the 32 bytes of the seed follow (RFC 8410). */
const PKCS8_ED25519 = Buffer.from('302e020100300506032b657004220420', 'hex');

const ALGORITHM = 'EdDSA';

/** The subject of the token that founds a community. The founder is the only person who needs no invitation. */
const FIRST_FOUNDER = 'first-founder';

export class SigningIssuer extends LocalIssuer {
  readonly enabled = true;
  readonly issuer: string;
  readonly publicKey: KeyObject;
  private readonly audience: string;
  private readonly privateKey: KeyObject;

  constructor(secrets: Pick<Secrets, 'key'>, namespace: string, audience: string) {
    super();
    this.issuer = `urn:biolithic:${namespace}:local`;
    this.audience = audience;
    const seed = secrets.key('issuer');
    if (seed.length !== 32) throw new Error('the issuer key must have 32 bytes');
    this.privateKey = createPrivateKey({ key: Buffer.concat([PKCS8_ED25519, seed]), format: 'der', type: 'pkcs8' });
    this.publicKey = createPublicKey(this.privateKey);
  }

  /**
   * The founder's person id. It is derived from this issuer's key so that it differs in every community, because other
   * ids are derived from it in turn.
   */
  get firstFounder(): string {
    const key = hash('sha256', this.publicKey.export({ format: 'der', type: 'spki' }));
    return personIdOf(this.issuer, `${FIRST_FOUNDER}:${key}`);
  }

  async mint(person: string, tokenId: string, expiresAt: Instant, position?: number): Promise<MintedToken> {
    return { token: await this.sign(person, expiresAt, tokenId, position), expiresAt };
  }

  /** A token for the operator, who may mint tokens for linked people. It should expire within minutes. */
  operatorToken(expiresAt: Instant): Promise<string> {
    return this.sign(OPERATOR, expiresAt);
  }

  /** A token for founding the community. */
  firstFounderToken(expiresAt: Instant): Promise<string> {
    return this.sign(this.firstFounder, expiresAt);
  }

  private sign(subject: string, expiresAt: Instant, tokenId?: string, position?: number): Promise<string> {
    const token = new SignJWT(position === undefined ? {} : { pos: position })
      .setProtectedHeader({ alg: ALGORITHM, typ: 'JWT' })
      .setIssuer(this.issuer)
      .setAudience(this.audience);
    token.setSubject(subject).setExpirationTime(Math.floor(msOf(expiresAt) / 1000));
    if (tokenId !== undefined) token.setJti(tokenId);
    return token.sign(this.privateKey);
  }
}

/** Used when an external issuer is configured. */
export class NoLocalIssuer extends LocalIssuer {
  readonly enabled = false;
  readonly issuer: string;

  constructor(externalIssuer: string) {
    super();
    this.issuer = externalIssuer;
  }

  async mint(): Promise<never> {
    throw edgeRejections.LocalIssuerOff({ issuer: this.issuer });
  }
}
