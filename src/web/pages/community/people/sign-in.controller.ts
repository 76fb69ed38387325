// Pages for signing in with a one-time link, and for signing out.
import { Controller, Inject, Optional, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import type { VNode } from 'preact';
import { readSignInPath, type SignInLink } from '#community';
import { SignInByLink, SignOut } from '#community/people/sign-in.commands.ts';
import { Standing } from '#community/people/standing.service.ts';
import {
  Acting,
  BrowserSessions,
  callerOf,
  Command,
  Commands,
  PendingSignIns,
  createHourlyLimit,
  HourlyLimits,
  OpenIdIssuer,
  phoneOf,
  Public,
  SeeOther,
  type Html,
} from '#http';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { NoCommunityPage } from '../founding/founding.page.tsx';
import { returnToQuery, safeRedirectPath } from './account.ts';
import { AccountSignInPage, SignedOutPage, UnknownAccountPage } from './account.page.tsx';
import { SignInMailer } from './sign-in-mailer.ts';
import { AskForLink } from './sign-in.commands.ts';
import { SignInByLinkPage, SignInOptionsPage } from './sign-in.page.tsx';
import { isAnyStewardSignedIn, whySignedOut, type WhySignedOut } from './why-signed-out.ts';
import { BrowserSignIns } from '../phones/browser-sign-ins.ts';

/**
 * Reads the sign-in link's fields from the URL or, if the page is shown again after a rejected submission, from the
 * submitted form.
 */
function readSignInLink({ params, refused }: Visit): SignInLink | undefined {
  const typed = refused?.typed;
  if (!typed) return readSignInPath(params['link'] ?? '');
  return { person: typed.get('person') ?? '', link: typed.get('link') ?? '', until: typed.get('until') ?? '' };
}

/**
 * Hourly limits on sign-in emails. A whole hall may share one network address, so it is the limit for each mailbox that
 * stops anybody from flooding another person with email.
 */
const REQUESTS_PER_HOUR = 1_000;
const LINKS_PER_HOUR = 5;

@Controller()
export class SignInPages {
  private readonly toMailbox = createHourlyLimit(LINKS_PER_HOUR);

  constructor(
    private readonly commands: Commands,
    private readonly pages: Pages,
    private readonly browsers: BrowserSessions,
    private readonly signIns: BrowserSignIns,
    private readonly comingBack: SignInMailer,
    private readonly limits: HourlyLimits,
    private readonly pendingSignIns: PendingSignIns,
    private readonly standing: Standing,
    @Optional() @Inject(OpenIdIssuer) private readonly issuer?: OpenIdIssuer,
  ) {}

  @Page('sign-in')
  async howTo(@Visiting() visit: Visit, @Req() request?: FastifyRequest): Promise<Html> {
    const title = visit.words.frame.signIn;
    // Before the founding, only the founder's link signs anybody in.
    if (!visit.community && !this.issuer)
      return this.pages.show(visit, { title, main: NoCommunityPage({ visit, isByAccount: false }) });
    const signedOut = whySignedOut(visit, request && this.browsers.readVerifiedCookie(request), this.standing);
    const isAsked = visit.query['asked'] !== undefined;
    const isPosted = visit.sendsEmail;
    const main =
      this.issuer && !isAsked
        ? await this.renderAccountSignIn(visit, this.issuer, isPosted, signedOut)
        : SignInOptionsPage({
            visit,
            isAsked,
            isPosted,
            signedOut,
            hasSteward: isAnyStewardSignedIn(visit, this.standing),
          });
    const page = await this.pages.show(visit, { title, main, follows: 'none' });
    const { to = '/' } = visit.query;
    if (!request || this.issuer || returnToQuery(to) === '') return page;
    // A link from another device cannot know which page this browser wanted, so the browser remembers it.
    return page.withCookie(await this.pendingSignIns.toCookieHeader(request, { to }));
  }

  private async renderAccountSignIn(
    visit: Visit,
    of: OpenIdIssuer,
    isPosted: boolean,
    signedOut: WhySignedOut | undefined,
  ): Promise<VNode> {
    const { query, community } = visit;
    const issuer = of.name;
    if (query['out'] !== undefined) return SignedOutPage({ visit, issuer, url: await of.signOutUrl() });
    if (query['unknown'] !== undefined && community) return UnknownAccountPage({ visit, issuer });
    return AccountSignInPage({
      visit,
      issuer,
      to: community ? safeRedirectPath(query['to']) : '/founding',
      isPosted,
      signedOut,
    });
  }

  /**
   * Emails a sign-in link. It responds before looking the address up, so that neither the response nor its timing
   * reveals whether the address is known.
   */
  @Form('sign-in/letters', 'howTo')
  @Public()
  async askForLink(
    @Command(AskForLink) { address, to }: AskForLink,
    @Req() request: FastifyRequest,
  ): Promise<SeeOther> {
    this.limits.take('link by mail', request, REQUESTS_PER_HOUR);
    if (this.toMailbox.take(this.comingBack.rateLimitKeyOf(address)))
      setImmediate(
        () =>
          void this.comingBack
            .sendLinkTo(address, to)
            .catch((error: unknown) => request.log.error({ err: error }, 'a link could not be sent')),
      );
    return new SeeOther('/sign-in?asked');
  }

  @Page('sign-in/:link')
  async byLink(@Visiting() visit: Visit): Promise<Html> {
    return this.pages.show(visit, {
      title: visit.words.frame.signIn,
      alone: true,
      follows: 'none',
      scripts: ['code'],
      main: SignInByLinkPage({ visit, link: readSignInLink(visit), isByAccount: this.issuer !== undefined }),
    });
  }

  @Form('sign-in', 'byLink')
  @Public()
  async signIn(
    @Command(SignInByLink) command: SignInByLink,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
    @Visiting() { query, community }: Visit,
  ): Promise<SeeOther> {
    const pending = this.issuer ? undefined : await this.pendingSignIns.readFromCookie(request);
    const to = community?.status === 'in-force' ? safeRedirectPath(query['to'] ?? pending?.to) : '/founding';
    const signedIn = await this.signIns.signIn(command, acting.as(command.person), request, to);

    // With an external identity provider, the link before the founding only grants the right to found the community.
    // The founder must still sign in with their external account, which supplies their identity.
    if (this.issuer && !community)
      return new SeeOther(
        '/sign-in',
        await this.pendingSignIns.toCookieHeader(request, { to: '/founding', founds: true }),
      );
    return signedIn;
  }

  @Form('sign-out', 'howTo')
  @Public()
  async signOut(@Acting() acting: Acting, @Req() request: FastifyRequest): Promise<SeeOther> {
    const signIn = callerOf(request).signIn;
    // If the session has already ended, only the cookie needs clearing.
    if (signIn !== undefined)
      await this.commands.run(
        Object.assign(new SignOut(), { signIn }),
        acting.as(this.standing.findSignInOwner(acting.actor, signIn)),
      );
    // The others still need a shared phone's cookie.
    if (phoneOf(request)) return new SeeOther('/phone');
    return new SeeOther(this.issuer ? '/sign-in?out' : '/', this.browsers.signOutCookieHeader(request));
  }
}
