// Signs somebody in on the browser that sent a form: plainly, or behind a PIN if the browser is shared.
import { Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import {
  BrowserSessions,
  Commands,
  edgeRejections,
  LocalIssuer,
  phoneOf,
  SeeOther,
  ServiceClock,
  type Acting,
} from '#http';
import { defined, derivedId } from '#kernel';
import { describeDevice } from '../people/device.ts';
import { SignOut, type SignIn } from '#community/people/sign-in.commands.ts';
import type { SignInEvent } from '#community/people/sign-in.ts';
import { MAX_SHARERS, phoneRejections } from '#community/phones/phone.decider.ts';
import { Phones } from '#community/phones/phones.service.ts';
import { readNewPin } from './new-pin.ts';
import { namesPath } from './paths.ts';

type SignedIn = Extract<SignInEvent, { type: 'SignedIn' }>;

/** Acts as a new identity, under a command id with which the API cannot replay the form to get its person's token. */
export function asNewIdentity(asking: Acting, identity: string): Acting {
  const acting = asking.as(identity);
  return { ...acting, commandId: derivedId(acting.commandId, 'page') };
}

@Injectable()
export class BrowserSignIns {
  constructor(
    private readonly commands: Commands,
    private readonly browsers: BrowserSessions,
    private readonly phones: Phones,
    private readonly issuer: LocalIssuer,
    private readonly clock: ServiceClock,
  ) {}

  /**
   * Call this before using up an invitation or a code, so that a mistyped PIN does not waste it.
   * @throws Rejection PhoneFull, MalformedRequest
   */
  assertCanSignIn(request: FastifyRequest): void {
    const phone = phoneOf(request);
    if (!phone) return;
    if (phone.users.length >= MAX_SHARERS) throw phoneRejections.PhoneFull();
    readNewPin(request);
  }

  async signIn(command: SignIn, acting: Acting, request: FastifyRequest, to: string): Promise<SeeOther> {
    this.assertCanSignIn(request);
    Object.assign(command, defined({ device: command.device ?? describeDevice(request.headers['user-agent']) }));
    const browser = (await this.commands.run(command, acting)).dataOf<SignedIn>('SignedIn');
    const phone = phoneOf(request)?.id;
    if (phone === undefined) {
      const { shared, sharingEndedAt } = this.browsers.findDevice(browser) ?? {};
      if (shared || sharingEndedAt) throw phoneRejections.AlreadyOnPhone();
      return new SeeOther(to, this.browsers.signInCookieHeader(request, browser));
    }
    const unlock = await this.phones.add(phone, browser, readNewPin(request));
    // A form that is sent again neither changes the PIN nor unlocks the phone.
    if (unlock === undefined) return new SeeOther(namesPath(to));
    // Somebody who has forgotten their PIN signs in anew.
    for (const { person, signIn, signedInAs } of this.phones.sharersOf(phone))
      if (person === browser.person && signIn !== browser.signIn)
        await this.commands.run(Object.assign(new SignOut(), { signIn }), {
          actor: signedInAs,
          commandId: derivedId(unlock, signIn),
        });
    return new SeeOther(to, this.browsers.phoneCookieHeaders(request, { phone, unlock, usedAt: this.clock.now() }));
  }

  /** Locks the browser and opens a link for the next person. If it is not shared yet, its person chooses a PIN first. */
  async handOver(request: FastifyRequest, isOwner: boolean, link: () => Promise<string> | string): Promise<SeeOther> {
    if (!this.issuer.enabled) throw edgeRejections.LocalIssuerOff();
    const shared = phoneOf(request);
    const browser = this.browsers.readVerifiedCookie(request);
    if (shared) {
      const to = await link();
      await shared.lock();
      return new SeeOther(to);
    }
    if (!browser) throw edgeRejections.TokenRequired();
    const pin = readNewPin(request);
    const to = await link();
    const phone = derivedId(browser.signIn, 'phone');
    await this.phones.add(phone, browser, pin, isOwner);
    return new SeeOther(to, this.browsers.phoneCookieHeaders(request, { phone }));
  }
}
