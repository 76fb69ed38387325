// Tells the access guard who is using a shared phone.
import { Injectable, Logger } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import {
  asksForPage,
  authorOf,
  BrowserSessions,
  edgeRejections,
  phoneOf,
  pinFieldOf,
  Renewals,
  ServiceClock,
  setPhone,
  type Identity,
  type PhoneAccess,
  type PhoneCookie,
  type SharedPhone,
} from '#http';
import { Standing } from '../people/standing.service.ts';
import type { Sharer } from './phone.ts';
import { Phones } from './phones.service.ts';

const IDLE_LIMIT_MS = 10 * 60_000;
/** A lock made offline is a cookie that a script sets. Safari drops those after seven days, which must not unlock. */
const OWNER_IDLE_LIMIT_MS = 6 * 86_400_000;

const idleDeadlineOf = ({ isOwner }: Sharer, { usedAt = 0 }: PhoneCookie): number =>
  usedAt + (isOwner ? OWNER_IDLE_LIMIT_MS : IDLE_LIMIT_MS);

/** A page that reloads itself, or that a script refreshes, says so with `Cache-Control`. It keeps no phone awake. */
const isByHand = (request: FastifyRequest): boolean =>
  asksForPage(request) && (request.method === 'POST' || request.headers['cache-control'] === undefined);

interface Exchange {
  readonly request: FastifyRequest;
  readonly reply: FastifyReply | undefined;
}

/** A shared phone as one request finds it. */
interface PhoneState {
  readonly cookie: PhoneCookie;
  readonly users: readonly Sharer[];
  /** Whose unlock the cookie holds, if the log still has it open. */
  readonly unlocked: Sharer | undefined;
  /** The same person, unless the phone has been locked by hand or left idle. */
  readonly active: Sharer | undefined;
  /** Whether the request carried the PIN of somebody who was already using the phone. */
  readonly hasPin: boolean;
}

@Injectable()
export class SharedPhoneAccess implements PhoneAccess {
  private readonly logger = new Logger(SharedPhoneAccess.name);

  constructor(
    private readonly phones: Phones,
    private readonly browsers: BrowserSessions,
    private readonly standing: Standing,
    private readonly renewals: Renewals,
    private readonly clock: ServiceClock,
  ) {}

  async identify(cookie: PhoneCookie, request: FastifyRequest, reply?: FastifyReply): Promise<Identity | undefined> {
    const { phone, unlock } = cookie;
    const exchange = { request, reply };
    // Another replica may have just shared or unlocked the phone.
    if (unlock ? !this.phones.findUnlocked(phone, unlock) : this.phones.sharersOf(phone).length === 0)
      await this.standing.catchUp().catch(() => undefined);
    const pin = pinFieldOf(request, 'pin');
    const identity = await this.admit(this.readState(cookie), exchange);
    return pin === undefined ? identity : this.unlock(cookie, pin, exchange);
  }

  private async unlock(cookie: PhoneCookie, pin: string, exchange: Exchange): Promise<Identity | undefined> {
    const { phone } = cookie;
    const { request, reply } = exchange;
    const author = this.phones.sharersOf(phone).findLast(({ person }) => person === authorOf(request));
    if (!author) throw edgeRejections.FormOfAnotherPerson();
    // A PIN that only unlocks is no consent to whatever form was waiting.
    const wasActive = phoneOf(request)?.active?.signIn === author.signIn;
    const round = Number(pinFieldOf(request, 'pin-round'));
    if (!Number.isSafeInteger(round)) throw edgeRejections.PinRequired();
    const outcome = await this.phones.enterPin(phone, author.signIn, pin, round);
    if (outcome?.type === 'PhoneUnlocked') {
      await Promise.all(this.phones.sharersOf(phone).map((user) => this.renewIfDue(user)));
      const state = this.readState({ phone, unlock: outcome.data.unlock, usedAt: this.clock.now() });
      return this.admit({ ...state, hasPin: wasActive }, exchange);
    }
    if (outcome?.type !== 'PhoneSharingEnded') {
      // The refusal's page needs the new count of tries.
      await this.admit(this.readState(cookie), exchange);
      throw outcome ? edgeRejections.WrongPin() : edgeRejections.PinRequired();
    }
    setPhone(request, undefined);
    const browser = { person: author.signedInAs, signIn: author.signIn };
    void reply?.header('set-cookie', this.browsers.signInCookieHeader(request, browser));
    return this.browsers.identityOf(browser);
  }

  private readState(cookie: PhoneCookie): PhoneState {
    const users = this.phones.sharersOf(cookie.phone);
    const signIn = this.phones.findUnlocked(cookie.phone, cookie.unlock);
    const unlocked = users.find((user) => user.signIn === signIn);
    const active = unlocked && this.isInUse(unlocked, cookie) ? unlocked : undefined;
    return { cookie, users, unlocked, active, hasPin: false };
  }

  private isInUse(user: Sharer, cookie: PhoneCookie): boolean {
    if (cookie.isLockedByHand) return false;
    return (this.clock.latest?.() ?? this.clock.now()) < idleDeadlineOf(user, cookie);
  }

  /** Returns undefined if nobody is using the phone. The request learns of the phone either way. */
  private async admit(state: PhoneState, exchange: Exchange): Promise<Identity | undefined> {
    const { cookie, unlocked, active } = state;
    const { request } = exchange;
    setPhone(request, this.toSharedPhone(state, exchange));
    if (unlocked && cookie.isLockedByHand) await this.recordLock(cookie);
    if (!active) return undefined;
    const identity = this.browsers.identityOf({ person: active.signedInAs, signIn: active.signIn });
    if (!identity) return undefined;
    if (isByHand(request)) this.keepAwake(cookie, exchange);
    if (request.method === 'GET') await this.renewIfDue(active);
    return this.limitToUnlock(identity, active, cookie);
  }

  /** Every unlock does this for everybody on the phone, so that those who seldom use it stay on it. */
  private async renewIfDue({ signedInAs, signIn }: Sharer): Promise<void> {
    const identity = this.browsers.identityOf({ person: signedInAs, signIn });
    if (identity?.isDue) await this.renewals.renew(signedInAs, signIn, identity.expiresAt);
  }

  private toSharedPhone({ cookie, users, active, hasPin }: PhoneState, exchange: Exchange): SharedPhone | undefined {
    if (users.length === 0) return undefined;
    const keepAwake = () => {
      if (active) this.keepAwake(cookie, exchange);
    };
    return { id: cookie.phone, users, active, hasPin, lock: () => this.lock(cookie, exchange), keepAwake };
  }

  private lock({ phone, unlock }: PhoneCookie, exchange: Exchange): Promise<void> {
    // First, so that this browser is locked even if the log cannot be written.
    this.setCookie({ phone }, exchange);
    return this.phones.lock(phone, unlock);
  }

  /** Records a lock that the page made by itself. The browser stays locked even if this fails. */
  private recordLock({ phone, unlock }: PhoneCookie): Promise<void> {
    return this.phones
      .lock(phone, unlock)
      .catch((error: unknown) => this.logger.warn(`a lock was not recorded: ${String(error)}`));
  }

  private keepAwake({ phone, unlock }: PhoneCookie, exchange: Exchange): void {
    this.setCookie({ phone, unlock, usedAt: this.clock.now() }, exchange);
  }

  private setCookie(cookie: PhoneCookie, { request, reply }: Exchange): void {
    void reply?.header('set-cookie', this.browsers.phoneCookieHeaders(request, cookie));
  }

  /** On a shared phone, an identity ends when the phone is locked or left idle. */
  private limitToUnlock(identity: Identity, user: Sharer, cookie: PhoneCookie): Identity {
    return {
      ...identity,
      isDue: false,
      expiresAt: Math.min(identity.expiresAt, idleDeadlineOf(user, cookie)),
      isUnlocked: () => this.phones.findUnlocked(cookie.phone, cookie.unlock) !== undefined,
    };
  }
}
