// The caller of a request: their identity, from the token, and their roles, from the log.
import { createParamDecorator, type ExecutionContext } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { isUuid, type AccessKeyKind, type Viewer } from '#kernel';
import { edgeRejections } from '../problems/rejections.ts';
import type { CallerStanding } from './standing.ts';

export interface CallersKey {
  readonly accessKey: string;
  readonly kind: AccessKeyKind;
}

/** The issuer of an identity that comes from a sign-in cookie. Its subject is the sign-in's id. */
export const BROWSER_ISSUER = 'browser';

/** The contents of a verified token. Roles never come from the token. */
export interface Identity {
  readonly issuer: string;
  readonly subject: string;
  /** An id derived from the issuer and subject, or `OPERATOR`. */
  readonly id: string;
  /** The person's id. It equals `id`, unless an existing person was relinked to this identity. */
  readonly person: string;
  /** When the token expires, in ms. */
  readonly expiresAt: number;
  /** For the service's own tokens: the log position of their minting, or 0 for one that does not say. */
  readonly mintedAt?: number;
  readonly tokenId?: string | undefined;
  /** Whether this is a browser's sign-in that is due for renewal. */
  readonly isDue?: boolean;
  /** On a shared phone: whether the unlock that this identity came from still holds. */
  readonly isUnlocked?: () => boolean;
}

export class Caller {
  /** Absent on public routes without a token. */
  readonly identity: Identity | undefined;
  /** The id of the party that the caller is acting for, once their right to do so has been checked. */
  readonly onBehalfOf: string | undefined;
  private readonly standing: CallerStanding;
  private readonly key: CallersKey | undefined;
  private seen: Viewer | undefined;

  /** @throws Rejection NotRepresentative (403) if the person may not act for that party */
  constructor(
    identity: Identity | undefined,
    standing: CallerStanding,
    onBehalfOf: string | readonly string[] | undefined,
    key?: CallersKey,
  ) {
    this.key = key;
    this.identity = identity;
    this.standing = standing;
    if (onBehalfOf !== undefined && onBehalfOf !== identity?.person) {
      const may = identity !== undefined && isUuid(onBehalfOf) && standing.represents(identity.person, onBehalfOf);
      if (!may) throw edgeRejections.NotRepresentative();
      this.onBehalfOf = onBehalfOf;
    }
  }

  /** Computed on first use, because most commands do not need it. */
  get viewer(): Viewer {
    const { key, identity, standing } = this;
    this.seen ??= key ? { ...standing.viewerOf(undefined), accessKey: key.kind } : standing.viewerOf(identity?.person);
    return this.seen;
  }

  /** Who acts: a person, or a device's key. Undefined for anybody else. */
  get actor(): string | undefined {
    return this.key?.kind === 'device' ? this.key.accessKey : this.identity?.person;
  }

  /** The id of the browser's sign-in. Undefined for a visitor, or a caller who uses a token. */
  get signIn(): string | undefined {
    return this.identity?.issuer === BROWSER_ISSUER ? this.identity.subject : undefined;
  }

  hasAnyRole(roles: readonly string[]): boolean {
    return this.viewer.roles.some((role) => roles.includes(role));
  }
}

/** The request property that holds the caller. It is declared to Fastify at startup. */
export const CALLER = 'biolithicCaller';

declare module 'fastify' {
  interface FastifyRequest {
    [CALLER]?: Caller | undefined;
  }
}

export const setCaller = (request: FastifyRequest, caller: Caller): void => {
  request[CALLER] = caller;
};

/** @throws Error if the request has not passed the access guard, which is a bug */
export function callerOf(request: FastifyRequest): Caller {
  const caller = request[CALLER];
  if (!caller) throw new Error('the request has not passed the guard');
  return caller;
}

/** Injects the current `Viewer` into a route, so that it can filter what it shows. */
export const Viewing = createParamDecorator(
  (_: unknown, context: ExecutionContext): Viewer =>
    callerOf(context.switchToHttp().getRequest<FastifyRequest>()).viewer,
);
