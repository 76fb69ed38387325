// Routes for the bar above the example or a trial: sign in as one of the example's people, or skip ahead in time.
import { Visits } from '#web/visits.ts';
import { randomUUID } from 'node:crypto';
import { Body, Controller, Inject, Optional, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { SignIn } from '#community/people/sign-in.commands.ts';
import { communityRejections, type SignInEvent } from '#community';
import { BrowserSessions, ClockDial, Commands, ExampleCast, notFound, Public, SeeOther, type Html } from '#http';
import { commandIdOfRequest, isUuid, OPERATOR } from '#kernel';
import { Pages } from '#web/pages.ts';
import { Form, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { VISITOR } from './cast.tsx';
import { NothingToSkipPage } from './skip.tsx';
import { findNextWait, findWaitForOutcome, type Wait } from './waits.ts';

type SignedIn = Extract<SignInEvent, { type: 'SignedIn' }>;

@Controller('example')
export class ExamplePages {
  constructor(
    private readonly commands: Commands,
    private readonly browsers: BrowserSessions,
    private readonly pages: Pages,
    private readonly visits: Visits,
    @Optional() @Inject(ExampleCast) private readonly example?: ExampleCast,
    @Optional() @Inject(ClockDial) private readonly dial?: ClockDial,
  ) {}

  /** Signs in as any person without credentials. This is safe because the example listens on loopback only. */
  @Form('', 'be')
  @Public()
  async be(
    @Req() request: FastifyRequest,
    @Body('as') as?: string,
    @Body('proposal') proposal?: unknown,
  ): Promise<SeeOther> {
    if (as === VISITOR && this.example) return new SeeOther('/', this.browsers.signOutCookieHeader(request));
    const { person } = this.example?.cast.find(({ key }) => key === as) ?? notFound('part', as ?? '');
    const command = Object.assign(new SignIn(), { person });
    const commandId = commandIdOfRequest(OPERATOR, randomUUID());
    const ack = await this.commands.run(command, { actor: OPERATOR, commandId });
    // Whoever becomes the member on a proposal's page has come to vote on it.
    const path = as === 'member' && typeof proposal === 'string' && isUuid(proposal) ? `/proposals/${proposal}` : '/';
    return new SeeOther(path, this.browsers.signInCookieHeader(request, ack.dataOf<SignedIn>('SignedIn')));
  }

  /**
   * Advances a simulated clock to the end of the next wait, and redirects to the page that shows the outcome. Outside
   * the example, only members may. A real community's clock has no dial.
   */
  @Form('skip', 'skip')
  @Public()
  async skip(
    @Visiting() visit: Visit,
    @Req() request: FastifyRequest,
    @Body('about') about: unknown,
    @Body('outcomeOf') outcomeOf: unknown,
  ): Promise<Html | SeeOther> {
    // A refused form is shown again by this same method, which must not move the clock then.
    if (visit.refused) throw visit.refused.rejection;
    const dial = this.dial ?? notFound('example', 'example');
    if (!this.example && !visit.viewer.member) throw communityRejections.MembersOnly();
    const next = await findNextWait(visit, outcomeOf ?? about);
    if (!next) return this.pages.show(visit, { title: visit.words.example.skip, main: NothingToSkipPage({ visit }) });
    let wait: Wait | undefined = next;
    while (wait) {
      await dial.advanceTo(wait.at).catch((error: unknown) => {
        // Somebody else may have skipped further in the meantime.
        if (!(error instanceof RangeError)) throw error;
      });
      wait =
        outcomeOf === next.about ? await findWaitForOutcome(await this.visits.begin(request), next.about) : undefined;
    }
    visit.phone?.keepAwake();
    return new SeeOther(next.path);
  }
}
