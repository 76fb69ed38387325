// Issues and ends people's tokens, for the API and for My page.
import { Injectable } from '@nestjs/common';
import { IsISO8601, IsJWT } from 'class-validator';
import { Acknowledgement, Commands, LocalIssuer, type Acting, type Identity, type MintedToken } from '#http';
import { Doc } from '#validation';
import { communityRejections } from '../directory/rejections.ts';
import type { EndTokens, MintToken } from './person.commands.ts';
import type { PersonEvent } from '../directory/person.ts';
import { Standing } from './standing.service.ts';

type Minted = Extract<PersonEvent, { type: 'TokenMinted' }>;

/** The response that carries a new token. */
export class TokenAnswer extends Acknowledgement implements MintedToken {
  @Doc('The bearer token.')
  @IsJWT()
  readonly token: string;

  @Doc('When the token expires.')
  @IsISO8601()
  readonly expiresAt: string;

  constructor(done: Acknowledgement, { token, expiresAt }: MintedToken) {
    super(done);
    this.token = token;
    this.expiresAt = expiresAt;
  }
}

/** Only a sign-in provider can issue or end its tokens. */
function assertOwnTokens({ enabled, issuer }: LocalIssuer): void {
  if (!enabled) throw communityRejections.TokensFromElsewhere({ issuer });
}

/** Records the token in the log, then signs it. A retry of the same command returns the same token. */
export async function mintToken(
  command: MintToken,
  acting: Acting,
  commands: Commands,
  issuer: LocalIssuer,
): Promise<TokenAnswer> {
  assertOwnTokens(issuer);
  const ack = await commands.run(command, acting);
  const { tokenId, expiresAt, person, identity = person } = ack.dataOf<Minted>('TokenMinted');
  return new TokenAnswer(ack, await issuer.mint(identity, tokenId, expiresAt, ack.position));
}

@Injectable()
export class Tokens {
  constructor(
    private readonly commands: Commands,
    private readonly issuer: LocalIssuer,
    private readonly standing: Standing,
  ) {}

  /** @throws Rejection InvalidToken if the caller's own token was ended meanwhile */
  async mint(command: MintToken, acting: Acting, caller: Identity | undefined): Promise<TokenAnswer> {
    const minted = await mintToken(command, acting, this.commands, this.issuer);
    // The guard checked before the command was queued. A thief who renews in a loop must not slip past an ending.
    if (caller) this.standing.requireCurrentIdentity(caller);
    return minted;
  }

  end(command: EndTokens, acting: Acting): Promise<Acknowledgement> {
    assertOwnTokens(this.issuer);
    return this.commands.run(command, acting);
  }
}
