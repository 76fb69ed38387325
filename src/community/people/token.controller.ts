// The route that issues tokens, and the first token of a newly linked person.
import { Controller, Post } from '@nestjs/common';
import { IsISO8601, IsJWT, IsUUID } from 'class-validator';
import {
  Acknowledgement,
  Acting,
  Answers,
  Command,
  Commands,
  Describes,
  ForIdentified,
  LocalIssuer,
  Rejects,
  type MintedToken,
} from '#http';
import { derivedId } from '#kernel';
import { MintToken } from './person.commands.ts';
import type { PersonEvent } from './person.ts';
import { communityRejections } from '../directory/rejections.ts';
import { Doc, Optional } from '#validation';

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

/** The response to a command that links a person. */
export class LinkedAnswer extends Acknowledgement {
  @Doc('Id of the linked person.')
  @IsUUID()
  readonly person: string;

  @Doc('The person’s first token, if this service created their identity.')
  @Optional()
  @IsJWT()
  readonly token?: string;

  @Doc('When the token expires.')
  @Optional()
  @IsISO8601()
  readonly expiresAt?: string;

  constructor(done: Acknowledgement, person: string, first?: MintedToken) {
    super(done);
    this.person = person;
    if (first) {
      this.token = first.token;
      this.expiresAt = first.expiresAt;
    }
  }
}

/** Records the token in the log, then signs it. A retry of the same command returns the same token. */
async function mintToken(
  command: MintToken,
  acting: Acting,
  commands: Commands,
  issuer: LocalIssuer,
): Promise<TokenAnswer> {
  if (!issuer.enabled) throw communityRejections.TokensFromElsewhere({ issuer: issuer.issuer });
  const ack = await commands.run(command, acting);
  const { tokenId, expiresAt, identity = command.person } = ack.dataOf<Minted>('TokenMinted');
  return new TokenAnswer(ack, await issuer.mint(identity, tokenId, expiresAt));
}

/**
 * Mints the first token of a person who was just linked. It uses a derived command id, so a retry returns the same
 * token.
 */
export async function mintFirstToken(acting: Acting, commands: Commands, issuer: LocalIssuer): Promise<MintedToken> {
  const command = Object.assign(new MintToken(), { person: acting.actor });
  // Drop the request's If-Match position. It applied to the linking command's stream, not to this one.
  const { ifPosition: _, ...own } = acting;
  return mintToken(command, { ...own, commandId: derivedId(acting.commandId, 'token') }, commands, issuer);
}

@Controller('tokens')
export class TokenController {
  constructor(
    private readonly commands: Commands,
    private readonly issuer: LocalIssuer,
  ) {}

  @Post()
  @ForIdentified()
  @Describes(
    'Issue a token',
    'You can issue one for yourself. The operator can issue one for anyone in the community, who then sees that among their acts.',
  )
  @Answers(TokenAnswer)
  @Rejects('NotOwnToken', 'PersonNotLinked', 'TokensFromElsewhere')
  mint(@Command(MintToken) command: MintToken, @Acting() acting: Acting): Promise<TokenAnswer> {
    return mintToken(command, acting, this.commands, this.issuer);
  }
}
