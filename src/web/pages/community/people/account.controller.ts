// Signs people in with an external account: redirects to the OpenID issuer, then back to the page they wanted.
import { Controller, Inject, Optional, Req } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import type { FastifyRequest } from 'fastify';
import { readCommunity, communityView, type SignInEvent } from '#community';
import { SignIn } from '#community/people/sign-in.commands.ts';
import {
  BrowserSessions,
  Commands,
  issuerRejections,
  OpenIdIssuer,
  PendingSignIns,
  rejectionOf,
  SeeOther,
  ServiceClock,
  Views,
  type Html,
  type PendingSignIn,
} from '#http';
import { Standing } from '#community/people/standing.service.ts';
import { commandIdOfRequest, instantOf } from '#kernel';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { acceptsUnknownAccount, safeRedirectPath } from './account.ts';
import { describeDevice } from './device.ts';
import { findPendingClaim } from './pending-claim.ts';
import { SignInPages } from './sign-in.controller.ts';

type SignedIn = Extract<SignInEvent, { type: 'SignedIn' }>;

@Controller('sign-in')
export class AccountPages {
  constructor(
    private readonly commands: Commands,
    private readonly browsers: BrowserSessions,
    private readonly pendingSignIns: PendingSignIns,
    private readonly standing: Standing,
    private readonly views: Views,
    private readonly clock: ServiceClock,
    private readonly visits: Visits,
    private readonly modules: ModuleRef,
    @Optional() @Inject(OpenIdIssuer) private readonly issuer?: OpenIdIssuer,
  ) {}

  @Page('issuer')
  async leave(@Visiting() { query }: Visit, @Req() request: FastifyRequest): Promise<Html | SeeOther> {
    if (!this.issuer) return new SeeOther('/sign-in');
    const to = safeRedirectPath(query['to']);
    try {
      const { url, challenge } = await this.issuer.beginSignIn(query['another'] !== undefined);
      const { founds = false } = (await this.pendingSignIns.readFromCookie(request)) ?? {};
      return new SeeOther(url, await this.pendingSignIns.toCookieHeader(request, { to, founds, challenge }));
    } catch (error) {
      return this.showSignInError(request, error, to);
    }
  }

  @Page('return')
  async comeBack(@Req() request: FastifyRequest): Promise<Html | SeeOther> {
    if (!this.issuer) return new SeeOther('/sign-in');
    const pending = await this.pendingSignIns.readFromCookie(request);
    try {
      if (!pending?.challenge) throw issuerRejections.SignInLapsed();
      const identity = await this.issuer.identify(request.url.split('?')[1] ?? '', pending.challenge);
      return await this.completeSignIn(request, identity, pending, pending.challenge.state);
    } catch (error) {
      // A user who presses Back sends the issuer's response again. If they are already signed in, redirect them instead
      // of showing an error.
      const isRepeated =
        rejectionOf(error)?.name === 'SignInLapsed' && (await this.browsers.identify(request)) !== undefined;
      return isRepeated ? new SeeOther(pending?.to ?? '/') : this.showSignInError(request, error, pending?.to);
    }
  }

  /**
   * Signs the browser in, once the issuer has confirmed the identity.
   * @param key an idempotency key, which stays the same if the issuer's response arrives twice
   */
  private async completeSignIn(
    request: FastifyRequest,
    identity: string,
    pending: PendingSignIn,
    key: string,
  ): Promise<SeeOther> {
    // Another replica may have linked the person a moment ago.
    await this.standing.catchUp();
    const person = this.standing.personBehind({ id: identity });
    if (person === undefined) throw issuerRejections.AccountNotTaken();
    const { tables } = await this.views.read(communityView);
    const community = readCommunity(tables);
    const now = instantOf(this.clock.now());
    const isKnown = this.standing.isLinked(person);
    const claimed = isKnown ? undefined : findPendingClaim(tables, person, now);
    const isWelcome =
      isKnown || claimed !== undefined || (community ? acceptsUnknownAccount(pending.to, tables, now) : pending.founds);
    if (!isWelcome) return new SeeOther(community ? '/sign-in?unknown' : '/founding');
    const device = describeDevice(request.headers['user-agent']);
    const command = Object.assign(new SignIn(), { person, ...(device === undefined ? {} : { device }) });
    const ack = await this.commands.run(command, { actor: person, commandId: commandIdOfRequest(person, key) });
    const wanted = pending.to === '/' && community?.status !== 'in-force' ? '/founding' : pending.to;
    const to = claimed ? `/return/${claimed.person}` : wanted;
    return new SeeOther(to, this.browsers.signInCookieHeader(request, ack.dataOf<SignedIn>('SignedIn')));
  }

  /** Renders the sign-in page with the error and a button to try again. */
  private async showSignInError(request: FastifyRequest, error: unknown, to = '/'): Promise<Html> {
    const rejection = rejectionOf(error);
    if (!rejection) throw error;
    const { why } = rejection.details;
    if (why !== undefined) request.log.warn({ reason: why }, 'somebody could not sign in with their account');
    const asked = Object.create(request, { url: { value: '/sign-in' }, query: { value: { to } } }) as FastifyRequest;
    return this.modules.get(SignInPages, { strict: false }).howTo(await this.visits.begin(asked, rejection));
  }
}
