// The page where an imported member enters the code from their letter. They get access once a steward has confirmed
// their identity.
import { Controller, Inject, Optional, Req } from '@nestjs/common';
import { IsString, Length } from 'class-validator';
import type { FastifyRequest } from 'fastify';
import { hashSecretCode, communityRejections, communityView, normaliseLetterCode } from '#community';
import { ClaimPerson } from '#community/people/relinking.commands.ts';
import { SignIn } from '#community/people/sign-in.commands.ts';
import {
  Acting,
  Command,
  Commands,
  LocalIssuer,
  NOBODY,
  OpenIdIssuer,
  Public,
  SeeOther,
  Views,
  type Html,
} from '#http';
import { Standing } from '#community/people/standing.service.ts';
import { derivedId, personIdOf } from '#kernel';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { AwaitingRecognitionPage, AccessGrantedPage, EnterCodePage } from './claim.page.tsx';
import { asNewIdentity, BrowserSignIns } from '../phones/browser-sign-ins.ts';

class AnswerLetter {
  @IsString()
  @Length(16, 40)
  readonly code!: string;
}

@Controller('letter')
export class ClaimPages {
  constructor(
    private readonly commands: Commands,
    private readonly issuer: LocalIssuer,
    private readonly signIns: BrowserSignIns,
    private readonly standing: Standing,
    private readonly views: Views,
    private readonly pages: Pages,
    private readonly visits: Visits,
    @Optional() @Inject(OpenIdIssuer) private readonly account?: OpenIdIssuer,
  ) {}

  @Page('')
  async letter(@Visiting() visit: Visit): Promise<Html> {
    const { people, now, open } = visit;
    const { person, linked } = visit.viewer;
    const { claim } = visit.words.register;
    const renderPage = (main: Parameters<Pages['show']>[1]['main']): Promise<Html> =>
      this.pages.show(visit, { title: claim.title, alone: true, scripts: ['code'], main });
    if (person !== undefined && linked) return renderPage(AccessGrantedPage({ visit, isPosted: visit.sendsEmail }));
    const of = person === undefined ? undefined : this.standing.claimOf(person);
    const relinking = of === undefined ? undefined : people.relinking.get(of);
    if (person !== undefined && relinking && relinking.expiresAt > now && relinking.claimedBy.includes(person)) {
      const name = open(people.person.get(relinking.key)?.name ?? '') ?? '';
      return renderPage(AwaitingRecognitionPage({ visit, identity: person, name }));
    }
    return renderPage(EnterCodePage({ visit, account: person === undefined ? this.account?.name : undefined }));
  }

  /**
   * Claims the member's account with the letter's code. If there is no external identity provider, each submission
   * creates a new identity. Resubmitting the same form reuses that identity.
   */
  @Form('', 'letter')
  @Public()
  async answer(
    @Command(AnswerLetter) { code }: AnswerLetter,
    @Acting() asking: Acting,
    @Req() request: FastifyRequest,
  ): Promise<SeeOther> {
    const typed = normaliseLetterCode(code);
    const { tables } = await this.views.read(communityView);
    const [found] = tables.relinking.list({ where: { letterHash: hashSecretCode(typed) }, limit: 1 }).rows;
    if (!found) throw communityRejections.RelinkingNotValid();
    const isNew = asking.actor === NOBODY && this.issuer.enabled;
    const acting = isNew
      ? asNewIdentity(asking, personIdOf(this.issuer.issuer, `letter:${typed}:${asking.commandId}`))
      : asking;
    if (isNew) this.signIns.assertCanSignIn(request);
    const claimed = await this.commands.run(
      Object.assign(new ClaimPerson(), { person: found.key, code: typed }),
      acting,
    );
    await this.visits.waitForViews(claimed);
    if (!isNew) return new SeeOther('/letter');
    const signIn = Object.assign(new SignIn(), { person: acting.actor });
    return this.signIns.signIn(
      signIn,
      { ...acting, commandId: derivedId(acting.commandId, 'sign-in') },
      request,
      '/letter',
    );
  }
}
