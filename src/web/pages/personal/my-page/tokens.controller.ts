// Serves the page where the reader gets and ends their own tokens.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { isKnownReader, redirectPathForUnknownReader } from '#web/pages/community/people/way-in.ts';
import { EndTokens, MintToken } from '#community/people/person.commands.ts';
import { Standing } from '#community/people/standing.service.ts';
import { Tokens } from '#community/people/tokens.service.ts';
import {
  Acting,
  callerOf,
  Command,
  createPositionTimeLookup,
  ForLinkedPersons,
  LocalIssuer,
  LogReader,
  SeeOther,
  type Html,
} from '#http';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { NewTokenPage, TokensFromElsewherePage, TokensPage } from './tokens.page.tsx';

const PATH = '/my-page/tokens';

@Controller(PATH)
export class TokenPages {
  constructor(
    private readonly tokens: Tokens,
    private readonly issuer: LocalIssuer,
    private readonly standing: Standing,
    private readonly log: LogReader,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async own(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (!isKnownReader(visit)) return new SeeOther(redirectPathForUnknownReader(visit));
    if (visit.isPast) return new SeeOther(visit.to('/my-page'));
    const ending = this.standing.tokensEndedAt(visit.viewer.person);
    const main = this.issuer.enabled
      ? TokensPage({ visit, endedAt: ending && createPositionTimeLookup(this.log)(ending) })
      : TokensFromElsewherePage({ visit, issuer: this.issuer.issuer });
    return this.pages.show(visit, { title: visit.words.joining.tokens.title, main });
  }

  /** Answers with the token instead of redirecting, so that no address ever shows it again. */
  @Form('', 'own')
  @ForLinkedPersons()
  async mint(
    @Command(MintToken) command: MintToken,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
    @Req() request: FastifyRequest,
  ): Promise<Html> {
    const minted = await this.tokens.mint(command, acting, callerOf(request).identity);
    return this.pages.show(visit, {
      title: visit.words.joining.tokens.title,
      scripts: ['copy-text'],
      // A live update would replace the token with the form.
      refreshesItself: true,
      main: NewTokenPage({ visit, minted }),
    });
  }

  @Form('end', 'own')
  @ForLinkedPersons()
  async end(
    @Command(EndTokens) _: EndTokens,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
  ): Promise<SeeOther> {
    await this.tokens.end(acting, callerOf(request).signIn);
    return new SeeOther(`${PATH}#end`);
  }
}
