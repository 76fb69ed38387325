// Decides what a request may do while the clock is not trusted. Alarms always pass.
// While the clock is in doubt, other reads stop too: expired tokens would work again, and phones would take over its date.
// During a gap, reads pass. A command ends the gap, if it comes from a program or with today's date.
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { dayOf, msOf } from '#kernel';
import type { ClockDoubt, ClockWatch } from '#runtime';
import { hasSignInCookie, isSameOrigin } from '../auth/browser-sessions.ts';
import type { Identity } from '../auth/caller.ts';
import { DRY_RUN_HEADER } from '../commands/dry-run.ts';
import { TODAY_HEADER } from './form-body.ts';
import { asksForPage } from './representation.ts';

export const CONFIRM_DATE_PATH = '/confirm-date';

const ALWAYS_OPEN = /^\/(health\/|assets\/|metrics$)/;

/** Only then may a steward confirm it. An earlier date would revive sign-ins and terms of office that have ended. */
export const isLaterDate = ({ now, lastRan }: ClockDoubt): boolean => now > lastRan;

const isRead = ({ method }: FastifyRequest): boolean => ['GET', 'HEAD', 'OPTIONS'].includes(method);

const isFromBrowser = (request: FastifyRequest): boolean =>
  request.headers.authorization === undefined && (asksForPage(request) || hasSignInCookie(request));

const isForm = ({ method, headers }: FastifyRequest): boolean =>
  method === 'POST' && (headers['content-type']?.startsWith('application/x-www-form-urlencoded') ?? false);

export class ClockGate {
  private readonly watch: ClockWatch;
  private readonly alarmRoutes: ReadonlySet<string>;
  private readonly timeZone: () => string;

  /** @param alarmRoutes such as `POST /incidents` */
  constructor(watch: ClockWatch, alarmRoutes: readonly string[], timeZone: () => string) {
    this.watch = watch;
    this.alarmRoutes = new Set(alarmRoutes);
    this.timeZone = timeZone;
  }

  install(server: FastifyInstance): void {
    // A form is read first, so that its refusal can keep what was typed.
    server.addHook('onRequest', (request, _reply, done) => {
      if (!isForm(request)) this.check(request);
      done();
    });
    // A slow request may also have begun before the clock jumped.
    server.addHook('preValidation', (request, _reply, done) => {
      this.check(request);
      done();
    });
  }

  /**
   * Makes requests wait. The date can be confirmed meanwhile, because the work that they wait for may need the clock.
   * An alarm is refused rather than left hanging then.
   */
  holdRequests(server: FastifyInstance, until: Promise<void>): void {
    let isHolding = true;
    const release = (): void => void (isHolding = false);
    until.then(release, release);
    server.addHook('preValidation', async ({ routeOptions: { url = '' } }) => {
      if (ALWAYS_OPEN.test(url) || url === CONFIRM_DATE_PATH) return;
      if (isHolding) this.assertNoDoubt();
      await until;
    });
  }

  /** @throws Rejection ClockUntrusted */
  assertNoDoubt(): void {
    if (this.watch.doubt()) this.watch.assertTrusted();
  }

  /** For an alarm, a sign-in or token need only have been valid at the last trusted time. Otherwise both clocks count. */
  hasExpired(request: FastifyRequest, { expiresAt }: Identity): boolean {
    return !this.watch.trusted() && !this.isAboutAlarm(request) && expiresAt <= this.watch.latest();
  }

  /**
   * A program cannot be asked for the date, so its command is believed. A stranger's is refused. Call this once the
   * request has been granted access.
   */
  noteAdmitted(request: FastifyRequest, isKnown: () => boolean): void {
    if (!this.watch.gap() || !this.isDatedCommand(request) || isFromBrowser(request)) return;
    if (isKnown()) this.watch.accept();
    this.watch.assertTrusted();
  }

  private check(request: FastifyRequest): void {
    if (this.watch.trusted()) return;
    const { method, headers, routeOptions } = request;
    if (ALWAYS_OPEN.test(routeOptions.url ?? '') || this.isAboutAlarm(request)) return;
    const isConfirmation = method === 'POST' && routeOptions.url === CONFIRM_DATE_PATH;
    const doubt = this.watch.doubt();
    if (doubt && !(isConfirmation && isLaterDate(doubt))) this.watch.assertTrusted();
    const gap = this.watch.gap();
    if (!gap || isConfirmation || !this.isDatedCommand(request) || !isFromBrowser(request)) return;
    if (isSameOrigin(request) && headers[TODAY_HEADER] === dayOf(msOf(gap.now), this.timeZone())) this.watch.accept();
    this.watch.assertTrusted();
  }

  private isDatedCommand(request: FastifyRequest): boolean {
    return !isRead(request) && request.headers[DRY_RUN_HEADER] === undefined && !this.isAboutAlarm(request);
  }

  private isAboutAlarm({ method, routeOptions }: FastifyRequest): boolean {
    return this.alarmRoutes.has(`${method} ${routeOptions.url}`);
  }
}
