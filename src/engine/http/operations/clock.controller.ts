// Routes that read and move the simulated clock. They exist only if the service runs with one.
import { Controller, Get, HttpCode, Post } from '@nestjs/common';
import { Matches } from 'class-validator';
import { instantOf, msOf, type Instant } from '#kernel';
import { ForOperator, Public } from '../auth/access.ts';
import { Command } from '../commands/command.ts';
import { Answers, Describes, Rejects } from '../openapi/describe.ts';
import { LogReader } from '../ports.ts';
import { edgeRejections } from '../problems/rejections.ts';
import { Doc } from '#validation';

/** Moves the service's clock. */
export abstract class ClockDial {
  abstract now(): number;
  /** Resolves once everything that fell due on the way has run. @throws RangeError for a time in the past */
  abstract advanceTo(instant: Instant): Promise<void>;
}

class MoveClock {
  @Doc('The new time, in UTC. The clock cannot go back.')
  @Matches(/^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(\.\d{1,3})?Z$/, {
    message: 'to must be a timestamp in UTC, such as 2147-03-21T10:00:00Z',
  })
  readonly to!: string;
}

const MOVED = {
  type: 'object',
  properties: {
    now: { type: 'string', format: 'date-time', description: 'The simulated time.' },
    position: {
      type: 'integer',
      minimum: 1,
      description: 'The log position after all due work. Pass it as `waitFor` to read the results.',
    },
  },
  required: ['now', 'position'],
};

const READING = {
  type: 'object',
  properties: { now: { type: 'string', format: 'date-time', description: 'The simulated time.' } },
  required: ['now'],
};

@Controller('clock')
export class ClockController {
  constructor(
    private readonly dial: ClockDial,
    private readonly log: LogReader,
  ) {}

  @Get()
  @Public()
  @Describes('Get the simulated time')
  @Answers('Clock', READING)
  read(): { now: Instant } {
    return { now: instantOf(this.dial.now()) };
  }

  @Post()
  @HttpCode(200)
  @ForOperator()
  @Describes('Move the simulated clock forward', 'Answers when everything that fell due on the way is done.')
  @Answers('MovedClock', MOVED)
  @Rejects('ClockMovesForward')
  async move(@Command(MoveClock) { to }: MoveClock): Promise<{ now: Instant; position: number }> {
    const ms = Number.isNaN(Date.parse(to)) ? Number.NaN : msOf(to);
    if (!(ms >= this.dial.now())) throw edgeRejections.ClockMovesForward({ now: instantOf(this.dial.now()) });
    await this.dial.advanceTo(instantOf(ms));
    return { ...this.read(), position: this.log.head().position };
  }
}
