// Routes for the example community's bar: sign in as one of its people, or skip ahead in time.
import { randomUUID } from 'node:crypto';
import { Body, Controller, Inject, Optional, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { SignIn } from '#community/people/sign-in.commands.ts';
import type { SignInEvent } from '#community';
import { upcomingExpiries, mandatesView, protocolStatusView, proposalsUnderWay } from '#governance';
import { BrowserSessions, ClockDial, Commands, ExampleCast, notFound, Public, SeeOther } from '#http';
import { commandIdOfRequest, OPERATOR } from '#kernel';
import { listUpcomingDeadlines, deadlinePathOf } from '#personal/my-page';
import { Form, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { VISITOR } from './cast.tsx';

type SignedIn = Extract<SignInEvent, { type: 'SignedIn' }>;

@Controller('example')
export class ExamplePages {
  constructor(
    private readonly commands: Commands,
    private readonly browsers: BrowserSessions,
    @Optional() @Inject(ExampleCast) private readonly example?: ExampleCast,
    @Optional() @Inject(ClockDial) private readonly dial?: ClockDial,
  ) {}

  /** Signs in as any person without credentials. This is safe because the example listens on loopback only. */
  @Form('', 'be')
  @Public()
  async be(@Req() request: FastifyRequest, @Body('as') as?: string): Promise<SeeOther> {
    if (as === VISITOR && this.example) return new SeeOther('/', this.browsers.signOutCookieHeader(request));
    const { person } = this.example?.cast.find(({ key }) => key === as) ?? notFound('part', as ?? '');
    const command = Object.assign(new SignIn(), { person });
    const commandId = commandIdOfRequest(OPERATOR, randomUUID());
    const ack = await this.commands.run(command, { actor: OPERATOR, commandId });
    return new SeeOther('/', this.browsers.signInCookieHeader(request, ack.dataOf<SignedIn>('SignedIn')));
  }

  /**
   * Advances the clock to the next deadline of the proposal being viewed, or otherwise to the next deadline of any
   * kind. Then redirects to the page that shows the outcome.
   */
  @Form('skip', 'skip')
  @Public()
  async skip(@Visiting() visit: Visit, @Body('about') about: unknown): Promise<SeeOther> {
    const dial = (this.example && this.dial) ?? notFound('example', 'example');
    const [governance, mandates] = await Promise.all([visit.read(protocolStatusView), visit.read(mandatesView)]);
    const running = {
      underWay: proposalsUnderWay(governance, visit.viewer),
      endings: upcomingExpiries(governance, mandates, visit.viewer, visit.now),
    };
    const clocks = listUpcomingDeadlines({ ...running, materials: String }, visit.now, Infinity);
    const next = clocks.find((clock) => clock.about === about) ?? clocks[0];
    if (!next) return new SeeOther('/');
    await dial.advanceTo(next.at);
    return new SeeOther(deadlinePathOf(next));
  }
}
