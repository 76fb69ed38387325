// Accepts an invitation, for the API and the page alike, and waits until the person is linked.
import { Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import {
  Commands,
  edgeRejections,
  HourlyLimits,
  LogReader,
  Obligations,
  Views,
  WaitingLine,
  type Acknowledgement,
  type Acting,
} from '#http';
import { communityView } from '../directory/community.view.ts';
import { communityRejections } from '../directory/rejections.ts';
import { buildAcceptanceCommand, type AcceptInvitation } from './invitation.commands.ts';
import { POSTER_ANSWERS_PER_HOUR } from './invitation.ts';
import { personLinkingProcess } from './joining.process.ts';

/** People are linked one after the other. If a whole hall began at once, most would give up waiting for that. */
const MAX_AT_ONCE = 16;

@Injectable()
export class Acceptances {
  private readonly line = new WaitingLine<AcceptInvitation>(edgeRejections.TooManyRequests);
  private running = 0;

  constructor(
    private readonly commands: Commands,
    private readonly obligations: Obligations,
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly hourly: HourlyLimits,
  ) {}

  /** @throws Rejection TooManyRequests, if it answers a poster */
  async toCommand(
    said: Parameters<typeof buildAcceptanceCommand>[0],
    { commandId }: Acting,
    request: FastifyRequest,
  ): Promise<AcceptInvitation> {
    const { tables } = await this.views.read(communityView, { waitFor: this.log.head().position });
    const isPoster = tables.invitation.get(said.invitation)?.several ?? false;
    if (isPoster) this.hourly.take('poster', request, POSTER_ANSWERS_PER_HOUR);
    return buildAcceptanceCommand(said, isPoster, commandId);
  }

  /** @throws Rejection LinkingDelayed, TooManyRequests, or any rejection of the invitation */
  async accept(command: AcceptInvitation, acting: Acting): Promise<Acknowledgement> {
    // Whoever finishes hands their turn on, so the count stays as it is.
    if (this.running < MAX_AT_ONCE) this.running += 1;
    else await this.line.wait(command);
    try {
      const ack = await this.commands.run(command, acting);
      const owed = await this.obligations.settled(ack.position);
      if (owed.some(({ process, key }) => process === personLinkingProcess.name && key === command.invitation))
        throw communityRejections.LinkingDelayed({ retryAfter: 1 });
      return ack;
    } finally {
      const [next] = this.line.waiters;
      if (next) this.line.wake(next);
      else this.running -= 1;
    }
  }
}
