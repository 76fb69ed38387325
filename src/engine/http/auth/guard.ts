// The access guard. It identifies the caller, checks the route's access rule and applies rate limits. Routes are closed
// by default.
import { randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import { Inject, Injectable, Optional, type CanActivate, type ExecutionContext } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { ACCESS, type Access } from './access.ts';
import {
  AccessKeys,
  hideScreenLink,
  presentedScreenLink,
  suitsKind,
  type KnownAccessKey,
  type PresentedKey,
} from './access-keys.ts';
import { assertSameOrigin, BrowserSessions } from './browser-sessions.ts';
import { Caller, setCaller, type Identity } from './caller.ts';
import { isCrowdRequest } from './crowd.ts';
import { inProcessSenderOf, type InProcessSender } from './in-process.ts';
import { ACCESS_KEY_PREFIX, isUuid, OPERATOR } from '#kernel';
import { DRY_RUN_HEADER } from '../commands/dry-run.ts';
import { routeMetadata } from '../openapi/metadata.ts';
import { isBiolithicRoute } from '../own-routes.ts';
import { RateLimit } from './rate-limit.ts';
import { hasSheetExtension } from '../requests/extension.ts';
import { asksForPage } from '../requests/representation.ts';
import { edgeRejections } from '../problems/rejections.ts';
import { CallerStanding, Renewals } from './standing.ts';
import { TokenVerifier } from './tokens.ts';
import { authorOf, isByAnother, PhoneAccess, phoneOf, rejectAuthor, setPhone } from './shared-phone.ts';
import { ClockGate } from '../requests/clock-gate.ts';
import { pinFieldOf } from '../requests/form-body.ts';

const BEARER = /^Bearer +([A-Za-z0-9._~+/=-]+)$/i;

/** The rate-limit key for invalid tokens. They are counted separately from ordinary anonymous requests. */
const badTokenKeyOf = ({ ip }: FastifyRequest): string => `refused ${ip}`;

/** The access key in a request, if any. A screen link wins over whatever else the browser sends. */
function presentedKeyOf(request: FastifyRequest): PresentedKey | undefined {
  const link = presentedScreenLink(request);
  if (link) return link;
  const secret = BEARER.exec(request.headers.authorization ?? '')?.[1];
  return secret?.startsWith(ACCESS_KEY_PREFIX) ? { secret, isInQuery: false } : undefined;
}

/**
 * Refuses a dry run if the route would ignore the dry-run header and carry out the command for real.
 * @throws NoDryRun
 */
function assertSupportsDryRun(context: ExecutionContext): void {
  const { acting, takesFile, triesFile } = routeMetadata(context.getHandler());
  if (!acting || (takesFile && !triesFile)) throw edgeRejections.NoDryRun();
}

const isRead = ({ method }: FastifyRequest): boolean => method === 'GET' || method === 'HEAD';

/**
 * A request acts as the browser's user only if nobody else wrote it. `ReadsForm` checks a form with a file, whose fields
 * have not arrived yet.
 * @throws Rejection PhoneLocked, FormOfAnotherPerson
 */
function identityIfAuthor(
  context: ExecutionContext,
  access: Access,
  identity: Identity | undefined,
): Identity | undefined {
  const request = context.switchToHttp().getRequest<FastifyRequest>();
  const isForm = !isRead(request) && asksForPage(request) && !(request.body instanceof Readable);
  if (!isByAnother(request, identity?.person, isForm)) return identity;
  const phone = phoneOf(request);
  const isVisitorsForm = access.to === 'public' && authorOf(request) === undefined;
  if (!phone || !(isVisitorsForm || routeMetadata(context.getHandler()).evenWhenLocked)) throw rejectAuthor(request);
  setPhone(request, { ...phone, active: undefined });
  return undefined;
}

@Injectable()
export class AccessGuard implements CanActivate {
  private readonly granted = new Map<object, Map<object, Access | undefined>>();

  constructor(
    private readonly tokens: TokenVerifier,
    private readonly standing: CallerStanding,
    private readonly limit: RateLimit,
    private readonly browsers: BrowserSessions,
    @Optional() @Inject(Renewals) private readonly renewals?: Renewals,
    @Optional() @Inject(AccessKeys) private readonly keys?: AccessKeys,
    @Optional() @Inject(PhoneAccess) private readonly phones?: PhoneAccess,
    @Optional() @Inject(ClockGate) private readonly clock?: ClockGate,
  ) {}

  canActivate(context: ExecutionContext): boolean | Promise<boolean> {
    if (!isBiolithicRoute(context)) return true;
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    if (hasSheetExtension(request.raw)) assertMayBeSheet(context);
    const key = presentedKeyOf(request);
    return key ? this.admitKey(context, key) : this.admitPerson(context);
  }

  /** Handles a request without an access key. */
  admitPerson(context: ExecutionContext): boolean | Promise<boolean> {
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    const access = this.accessOf(context);
    if (!access) throw edgeRejections.RefusedToAll();
    if (request.headers[DRY_RUN_HEADER] !== undefined && request.method !== 'GET') assertSupportsDryRun(context);
    const { authorization } = request.headers;
    if (authorization === undefined) {
      const signedIn = this.identifyBrowser(request, context.switchToHttp().getResponse<FastifyReply>());
      return signedIn instanceof Promise
        ? signedIn.then((known) => this.admitBrowser(context, access, known))
        : this.admitBrowser(context, access, signedIn);
    }
    const sender = inProcessSenderOf(authorization);
    if (sender) return this.admitInProcess(request, access, sender);
    const token = BEARER.exec(authorization)?.[1];
    // A cached token is handled synchronously.
    const identity =
      token === undefined
        ? this.rejectBadToken(request, edgeRejections.InvalidToken({ why: 'not a bearer token' }))
        : this.identifyByToken(request, token);
    return identity instanceof Promise
      ? identity.then((known) => this.rateLimitAndAuthorise(request, access, known))
      : this.rateLimitAndAuthorise(request, access, identity);
  }

  /** Identifies the browser for an error page, such as a 404, that is shown without the guard having run. */
  async identifyForErrorPage(request: FastifyRequest): Promise<void> {
    const phone = phoneOf(request);
    // A PIN must not be checked a second time.
    const identity = phone
      ? phone.active && this.browsers.identityOf(phone.active)
      : await this.identifyBrowser(request);
    if (identity && !this.clock?.hasExpired(request, identity))
      setCaller(request, new Caller(this.standing.requireCurrentIdentity(identity), this.standing, undefined));
  }

  private identifyBrowser(request: FastifyRequest, reply?: FastifyReply): ReturnType<BrowserSessions['identify']> {
    const signedIn = this.browsers.identify(request);
    const cookie = signedIn ? undefined : this.browsers.readPhoneCookie(request);
    if (!cookie) return signedIn;
    if (!isRead(request)) assertSameOrigin(request);
    if (pinFieldOf(request, 'pin') !== undefined) this.enforceRateLimit(cookie.phone);
    return this.phones?.identify(cookie, request, reply);
  }

  /** Handles a request with an access key. On other public routes than its own, a read key is a visitor. */
  private async admitKey(context: ExecutionContext, { secret, isInQuery }: PresentedKey): Promise<boolean> {
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    hideScreenLink(request);
    const key = this.keys?.find(secret) ?? (await this.findKeyAfterCatchUp(request, secret));
    const { accessKey, kind } = key;
    this.enforceRateLimit(accessKey);
    const { accessKeys, keyRight } = routeMetadata(context.getHandler());
    const isMarked = accessKeys === kind && (keyRight === undefined || key[keyRight] === true);
    const openTo = this.accessOf(context)?.to;
    const isOpen = isMarked || (kind === 'read' && openTo === 'public') || (kind === 'device' && openTo === 'devices');
    if (!isOpen || isInQuery !== (kind === 'screen') || !suitsKind(request, kind))
      throw edgeRejections.AccessKeyNotAllowed({ kind });
    if (kind === 'device') {
      // A simple device sends fixed headers, and a fixed key would silence it. Its repeats write nothing anyway.
      request.headers['idempotency-key'] = randomUUID();
      // The note of its use must not delay the alarm.
      void this.keys?.noteUse(accessKey);
      return this.admitDevice(request, accessKey);
    }
    const onBehalfOf = request.headers['biolithic-on-behalf-of'];
    setCaller(request, new Caller(undefined, this.standing, onBehalfOf, isMarked ? key : undefined));
    await this.keys?.noteUse(accessKey);
    return true;
  }

  private admitDevice(request: FastifyRequest, accessKey: string): true {
    setCaller(request, new Caller(undefined, this.standing, undefined, { accessKey, kind: 'device' }));
    return true;
  }

  /** Another replica may have just created the key. If not, the secret counts as a bad token. */
  private async findKeyAfterCatchUp(request: FastifyRequest, secret: string): Promise<KnownAccessKey> {
    if (!this.limit.hasRequestLeft(badTokenKeyOf(request))) throw edgeRejections.TooManyRequests();
    await this.standing.catchUp().catch(() => undefined);
    return this.keys?.find(secret) ?? this.rejectBadToken(request, edgeRejections.InvalidAccessKey());
  }

  /** Handles a request without a token, from a signed-in browser or an anonymous visitor. */
  private admitBrowser(
    context: ExecutionContext,
    access: Access,
    known: Identity | undefined,
  ): boolean | Promise<boolean> {
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    const signedIn = known && this.clock?.hasExpired(request, known) ? undefined : known;
    const isExempt = access.to === 'public' && access.crowds && isCrowdRequest(request);
    if (!signedIn && !isExempt) this.enforceRateLimit(request.ip);
    if (!isRead(request) && (signedIn || asksForPage(request))) assertSameOrigin(request);
    const identity = identityIfAuthor(context, access, signedIn);
    if (!identity && phoneOf(request) && routeMetadata(context.getHandler()).evenWhenLocked)
      return this.authorise(request, { to: 'public' }, undefined);
    if (!identity && access.to !== 'public') throw edgeRejections.TokenRequired();
    // Only a GET renews a sign-in, because a command may be a dry run, or may itself sign the browser in or out.
    if (!identity?.isDue || request.method !== 'GET') return this.rateLimitAndAuthorise(request, access, identity);
    const reply = context.switchToHttp().getResponse<FastifyReply>();
    return this.renew(request, reply, identity).then(() => this.rateLimitAndAuthorise(request, access, identity));
  }

  /** Handles a host's command or read. It has no rate limit, because a saga that catches up could not try again. */
  private admitInProcess(
    request: FastifyRequest,
    access: Access,
    { person }: InProcessSender,
  ): boolean | Promise<boolean> {
    if (person === undefined) {
      if (access.to !== 'public') throw edgeRejections.TokenRequired();
      return this.authorise(request, access, undefined);
    }
    // The decider checks that this is a device's key.
    if (access.to === 'devices') return this.admitDevice(request, person);
    const identity = { issuer: 'in-process', subject: person, id: person, person, expiresAt: Infinity };
    return this.retryAfterCatchUp(() => {
      // This also keeps out the service and the operator.
      const isPerson = isUuid(person) && this.standing.isLinked(person) && !this.standing.wasErased(identity);
      if (!isPerson) throw edgeRejections.NotLinked();
      return this.grant(request, access, identity);
    });
  }

  /** Renews the sign-in in the log, and also the cookie, which would otherwise expire. */
  private async renew(request: FastifyRequest, reply: FastifyReply, { expiresAt }: Identity): Promise<void> {
    const browser = this.browsers.readVerifiedCookie(request);
    if (!browser) return;
    await this.renewals?.renew(browser.person, browser.signIn, expiresAt);
    void reply.header('set-cookie', this.browsers.signInCookieHeader(request, browser));
  }

  /**
   * Verifies a bearer token. Verification costs as much as a whole request, so an IP address that has sent too many bad
   * tokens may only use tokens that are already cached.
   */
  private identifyByToken(request: FastifyRequest, token: string): Identity | Promise<Identity> {
    try {
      const identity = this.tokens.identify(token, () => {
        if (!this.limit.hasRequestLeft(badTokenKeyOf(request))) throw edgeRejections.TooManyRequests();
      });
      return identity instanceof Promise
        ? identity.catch((error: unknown) => this.rejectBadToken(request, error))
        : identity;
    } catch (error) {
      return this.rejectBadToken(request, error);
    }
  }

  private rejectBadToken(request: FastifyRequest, error: unknown): never {
    this.enforceRateLimit(badTokenKeyOf(request));
    throw error;
  }

  private rateLimitAndAuthorise(
    request: FastifyRequest,
    access: Access,
    identity: Identity | undefined,
  ): boolean | Promise<boolean> {
    if (!identity) return this.authorise(request, access, undefined);
    this.enforceRateLimit(identity.person);
    if (this.clock?.hasExpired(request, identity)) throw edgeRejections.InvalidToken({ why: 'expired' });
    return this.retryAfterCatchUp(() => this.authorise(request, access, identity));
  }

  /** After a refusal, catches up with the log and checks again, because another replica may have just granted access. */
  private retryAfterCatchUp(check: () => boolean): boolean | Promise<boolean> {
    try {
      return check();
    } catch (refusal) {
      return this.standing.catchUp().then(check, () => Promise.reject(refusal));
    }
  }

  private authorise(request: FastifyRequest, access: Access, claimed: Identity | undefined): boolean {
    return this.grant(request, access, claimed && this.standing.requireCurrentIdentity(claimed));
  }

  private grant(request: FastifyRequest, access: Access, identity: Identity | undefined): boolean {
    const caller = new Caller(identity, this.standing, request.headers['biolithic-on-behalf-of']);
    if (access.to === 'linked' && !this.standing.isLinked((identity as Identity).person))
      throw edgeRejections.NotLinked();
    if (access.to === 'devices') throw edgeRejections.DeviceKeyRequired();
    if (access.to === 'operator' && identity?.person !== OPERATOR) throw edgeRejections.OperatorOnly();
    if (access.to === 'roles' && !caller.hasAnyRole(access.roles))
      throw edgeRejections.RoleRequired({ roles: access.roles });
    setCaller(request, caller);
    this.clock?.noteAdmitted(
      request,
      () => identity !== undefined && (identity.person === OPERATOR || this.standing.isLinked(identity.person)),
    );
    return true;
  }

  private enforceRateLimit(who: string): void {
    if (!this.limit.take(who)) throw edgeRejections.TooManyRequests();
  }

  /** Cached by class too, because a host's controllers can inherit one handler and have different rules. */
  private accessOf(context: ExecutionContext): Access | undefined {
    const controller = context.getClass();
    return this.granted
      .getOrInsertComputed(controller, () => new Map())
      .getOrInsertComputed(
        context.getHandler(),
        (handler) => Reflect.getMetadata(ACCESS, handler) ?? Reflect.getMetadata(ACCESS, controller),
      );
  }
}

/** Refuses commands, files and streams before they run. For other reads, the response shows whether they have rows. */
function assertMayBeSheet(context: ExecutionContext): void {
  const { reading, answers } = routeMetadata(context.getHandler());
  if (!reading || answers?.mediaType !== undefined) throw edgeRejections.NoSpreadsheet();
}
