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
} from '#http';
import { Standing } from '../people/standing.service.ts';
import type { Sharer } from './phone.ts';
import { Phones } from './phones.service.ts';

const IDLE_LIMIT_MS = 10 * 60_000;

const idleDeadlineOf = ({ isOwner }: Sharer, usedAt: number): number => (isOwner ? Infinity : usedAt + IDLE_LIMIT_MS);

/** A page that reloads itself, or that a script refreshes, says so with `Cache-Control`. It keeps no phone awake. */
const isByHand = (request: FastifyRequest): boolean =>
  asksForPage(request) && (request.method === 'POST' || request.headers['cache-control'] === undefined);

interface Exchange {
  readonly request: FastifyRequest;
  readonly reply: FastifyReply | undefined;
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
    const identity = await this.admit(cookie, exchange, false);
    return pin === undefined ? identity : this.unlock(cookie, pin, exchange);
  }

  private async unlock(cookie: PhoneCookie, pin: string, exchange: Exchange): Promise<Identity | undefined> {
    const [{ phone }, { request, reply }] = [cookie, exchange];
    const author = this.phones.sharersOf(phone).findLast(({ person }) => person === authorOf(request));
    if (!author) throw edgeRejections.FormOfAnotherPerson();
    // A PIN that only unlocks is no consent to whatever form was waiting.
    const wasActive = phoneOf(request)?.active?.signIn === author.signIn;
    const round = Number(pinFieldOf(request, 'pin-round'));
    if (!Number.isSafeInteger(round)) throw edgeRejections.PinRequired();
    const outcome = await this.phones.enterPin(phone, author.signIn, pin, round);
    if (outcome?.type === 'PhoneUnlocked')
      return this.admit({ phone, unlock: outcome.data.unlock, usedAt: this.clock.now() }, exchange, wasActive);
    if (outcome?.type !== 'PhoneSharingEnded') {
      // The refusal's page needs the new count of tries.
      await this.admit(cookie, exchange, false);
      throw outcome ? edgeRejections.WrongPin() : edgeRejections.PinRequired();
    }
    setPhone(request, undefined);
    const browser = { person: author.signedInAs, signIn: author.signIn };
    void reply?.header('set-cookie', this.browsers.signInCookieHeader(request, browser));
    return this.browsers.identityOf(browser);
  }

  private async admit(cookie: PhoneCookie, { request, reply }: Exchange, hasPin: boolean) {
    const { phone, unlock, usedAt = 0, isLockedByHand } = cookie;
    const [users, signIn] = [this.phones.sharersOf(phone), this.phones.findUnlocked(phone, unlock)];
    const unlocked = users.find((one) => one.signIn === signIn);
    const active =
      unlocked && !isLockedByHand && this.clock.now() < idleDeadlineOf(unlocked, usedAt) ? unlocked : undefined;
    const setCookie = (next: PhoneCookie) =>
      void reply?.header('set-cookie', this.browsers.phoneCookieHeaders(request, next));
    const lock = (): Promise<void> => {
      // First, so that this browser is locked even if the log cannot be written.
      setCookie({ phone });
      return this.phones.lock(phone, unlock);
    };
    setPhone(request, users.length === 0 ? undefined : { id: phone, users, active, hasPin, lock });
    if (unlocked && isLockedByHand)
      await this.phones
        .lock(phone, unlock)
        .catch((error: unknown) => this.logger.warn(`a lock was not recorded: ${String(error)}`));
    const identity = active && this.browsers.identityOf({ person: active.signedInAs, signIn: active.signIn });
    if (!identity) return undefined;
    if (isByHand(request)) setCookie({ phone, unlock, usedAt: this.clock.now() });
    if (identity.isDue && request.method === 'GET')
      await this.renewals.renew(active.signedInAs, active.signIn, identity.expiresAt);
    return {
      ...identity,
      isDue: false,
      expiresAt: Math.min(identity.expiresAt, idleDeadlineOf(active, usedAt)),
      isUnlocked: () => this.phones.findUnlocked(phone, unlock) !== undefined,
    };
  }
}
