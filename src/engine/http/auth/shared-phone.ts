// What the HTTP layer knows of a browser that several people share. The community module implements `PhoneAccess`.
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Instant } from '#kernel';
import { describeRoute } from '../openapi/metadata.ts';
import { edgeRejections } from '../problems/rejections.ts';
import type { PhoneCookie } from './browser-sessions.ts';
import type { Identity } from './caller.ts';

export interface PhoneUser {
  readonly signIn: string;
  /** The id that they act under. */
  readonly person: string;
  /** The member that they say they are, until that has been confirmed and has taken effect. */
  readonly claims?: string | undefined;
  readonly isOwner: boolean;
  readonly wrongPins: number;
  /** No PIN of theirs is checked before this time. */
  readonly waitsUntil?: Instant | undefined;
  /** Changes with each PIN of theirs that is checked. A form must repeat it, so no PIN can be sent twice. */
  readonly pinRound: number;
}

export interface SharedPhone {
  readonly id: string;
  readonly users: readonly PhoneUser[];
  /** Who this request acts as. Undefined while the phone is locked. */
  readonly active: PhoneUser | undefined;
  /** Whether this very request carried their PIN, although they were already using the phone. */
  readonly hasPin: boolean;
  readonly lock: () => Promise<void>;
  /** Counts idle time from now again, as is needed when the clock has been moved. A locked phone stays locked. */
  readonly keepAwake: () => void;
}

/** The request property that holds the shared phone. It is declared to Fastify at startup. */
export const PHONE = 'biolithicPhone';

declare module 'fastify' {
  interface FastifyRequest {
    [PHONE]?: SharedPhone | undefined;
  }
}

export const phoneOf = (request: FastifyRequest): SharedPhone | undefined => request[PHONE];

export function setPhone(request: FastifyRequest, phone: SharedPhone | undefined): void {
  request[PHONE] = phone;
}

export abstract class PhoneAccess {
  /**
   * Works out who is using the phone, and notes the phone on the request. A PIN in the request's form unlocks it first.
   * @throws Rejection WrongPin, PinRequired
   */
  abstract identify(cookie: PhoneCookie, request: FastifyRequest, reply?: FastifyReply): Promise<Identity | undefined>;
}

/** Names the person who filled in a form or queued an entry. */
export const AUTHOR_HEADER = 'biolithic-sent-by';

export const authorOf = ({ headers }: FastifyRequest): string | undefined => headers[AUTHOR_HEADER]?.toString();

/** Opens a route to a locked phone. A request whose author is not using the phone counts as from a locked one. */
export const EvenWhenLocked = (): MethodDecorator => (target, name) =>
  describeRoute(target, name, { evenWhenLocked: true });

/** The refusal of a request whose author is not using the browser. If they can unlock it, they are asked to. */
export const rejectAuthor = (request: FastifyRequest) =>
  phoneOf(request)?.users.some(({ person }) => person === authorOf(request))
    ? edgeRejections.PhoneLocked()
    : edgeRejections.FormOfAnotherPerson();

/** On a shared phone, a form without an author is from before the sharing began, or from while it was locked. */
export function isByAnother(request: FastifyRequest, person: string | undefined, isForm: boolean): boolean {
  const author = authorOf(request);
  if (author === undefined) return isForm && phoneOf(request)?.active !== undefined;
  return author !== person && (person !== undefined || phoneOf(request) !== undefined);
}
