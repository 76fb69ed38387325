// What a host can do besides commands and reads: found the community, move a simulated clock, and wait for its handlers.
import { Injectable, Optional } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import { CHARTER_STREAM, deriveFoundingCode } from '#community';
import { findOptional } from '#engine/http/opening';
import { BrowserPages, ClockDial } from '#http';
import { after, instantOf } from '#kernel';
import { EventRelay } from './buses/event-relay.ts';
import { Engine } from './engine/engine.ts';
import { founderIdOf, foundingPath, Issuers } from './issuers.ts';
import { SendingParts } from './mail-runner.ts';

@Injectable()
export class Biolithic {
  constructor(
    private readonly app: ModuleRef,
    private readonly parts: SendingParts,
    private readonly issuers: Issuers,
    private readonly engine: Engine,
    private readonly relay: EventRelay,
    @Optional() private readonly dial?: ClockDial,
  ) {}

  get isFounded(): boolean {
    return this.parts.log.streamHead(CHARTER_STREAM) !== undefined;
  }

  now(): string {
    return instantOf(this.parts.clock.now());
  }

  /**
   * Returns a single-use sign-in link for the founder, valid for a day.
   * @throws Error if signing in to pages is not possible
   */
  foundingUrl(): string {
    if (!findOptional(this.app, BrowserPages))
      throw new Error('the founding link leads to a page: import BiolithicWebModule, or use founderToken()');
    return this.parts.site.url + foundingPath(this.parts, founderIdOf(this.parts.config, this.issuers.signing));
  }

  /** Returns a token for `POST /community`, valid for a day. */
  async founderToken(): Promise<string> {
    const { signing } = this.issuers;
    if (!signing)
      throw new Error('with an external issuer, get the founder’s token from it, and send foundingCode() too');
    return signing.firstFounderToken(after(this.now(), { days: 1 }));
  }

  /** Returns the `code` that `POST /community` needs beside a token of an external issuer. */
  foundingCode(): string {
    return deriveFoundingCode(this.parts.secrets);
  }

  /** Moves the simulated clock, and waits for everything that falls due on the way. */
  async passTime(to: string): Promise<void> {
    if (!this.dial) throw new Error('only a simulated clock can be moved');
    this.engine.start();
    await this.engine.ready;
    await this.dial.advanceTo(to);
  }

  /** Waits until handlers and sagas have had every event so far. */
  eventsHandled(): Promise<void> {
    return this.relay.caughtUp();
  }
}
