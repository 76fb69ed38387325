// The routes that issue and end tokens, and the first token of a newly linked person.
import { Controller, Delete, Post, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { IsISO8601, IsJWT, IsUUID } from 'class-validator';
import {
  Acknowledgement,
  Acting,
  Answers,
  callerOf,
  Command,
  Creates,
  Describes,
  ForIdentified,
  ForLinkedPersons,
  malformedField,
  Rejects,
  type Commands,
  type LocalIssuer,
  type MintedToken,
} from '#http';
import { derivedId, OPERATOR } from '#kernel';
import { EndTokens, MintToken } from './person.commands.ts';
import { mintToken, TokenAnswer, Tokens } from './tokens.service.ts';
import { Doc, Optional } from '#validation';

/** The response to a command that links a person. */
export class LinkedAnswer extends Acknowledgement {
  @Doc('Id of the person that your identity is now linked to.')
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
  constructor(private readonly tokens: Tokens) {}

  @Post()
  @ForIdentified()
  @Describes(
    'Issue or renew a token',
    'Send no body to get a new token for yourself. It lasts 90 days, unless the charter says otherwise, and your earlier ones work until they expire. The operator names a `person`, who then sees this among their acts.',
  )
  @Creates()
  @Answers(TokenAnswer)
  @Rejects('NotOwnToken', 'PersonNotLinked', 'TokensFromElsewhere')
  mint(
    @Command(MintToken) command: MintToken,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
  ): Promise<TokenAnswer> {
    if (acting.actor === OPERATOR && command.person === undefined)
      throw malformedField('person', 'the operator must name a person');
    return this.tokens.mint(command, acting, callerOf(request).identity);
  }

  @Delete()
  @ForLinkedPersons()
  @Describes(
    'Revoke all your tokens',
    'Every token issued for you so far stops working at once, including the one that you send. Your browsers are signed out too, except one that sends this.',
  )
  @Rejects('TokensFromElsewhere')
  end(
    @Command(EndTokens) _: EndTokens,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
  ): Promise<Acknowledgement> {
    return this.tokens.end(acting, callerOf(request).signIn);
  }
}
