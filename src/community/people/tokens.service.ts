// Issues and ends people's tokens, for the API and for My page.
import { Injectable } from '@nestjs/common';
import { IsISO8601, IsJWT } from 'class-validator';
import { Acknowledgement, Commands, LocalIssuer, type Acting, type Identity, type MintedToken } from '#http';
import { derivedId } from '#kernel';
import { Doc } from '#validation';
import { communityRejections } from '../directory/rejections.ts';
import { EndTokens, type MintToken } from './person.commands.ts';
import { SignOut } from './sign-in.commands.ts';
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

  /**
   * Also signs out the person's browsers, except `here`. A token can sign a browser in, and a browser can get a token, so
   * this goes on until an ending finds no browser left.
   */
  async end(acting: Acting, here: string | undefined): Promise<Acknowledgement> {
    assertOwnTokens(this.issuer);
    const done = await this.commands.run(new EndTokens(), acting);
    for (let round = 1; await this.signOutOthers(acting, here); round += 1)
      await this.commands.run(new EndTokens(), {
        actor: acting.actor,
        commandId: derivedId(acting.commandId, `end ${round}`),
      });
    return done;
  }

  /** @returns whether any other browser was signed in */
  private async signOutOthers(acting: Acting, here: string | undefined): Promise<boolean> {
    const others = this.standing.devicesOf(acting.actor).filter(({ signIn }) => signIn !== here);
    for (const { signIn } of others)
      await this.commands.run(Object.assign(new SignOut(), { signIn }), {
        actor: this.standing.findSignInOwner(acting.actor, signIn),
        commandId: derivedId(acting.commandId, signIn),
      });
    return others.length > 0;
  }

  /** Shuts out everything but this browser. A sign-in provider's tokens are not ours to end. */
  async shutOutOthers(acting: Acting, here: string | undefined): Promise<void> {
    await (this.issuer.enabled ? this.end(acting, here) : this.signOutOthers(acting, here));
  }
}
