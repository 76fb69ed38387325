// Adds neighbours, and visits each one's site every hour to fetch its news and check its log.
// Visits run on a plain timer, not as an event-driven process: most visits record no event, and nothing waits for one.
import { randomUUID } from 'node:crypto';
import { Injectable, Logger, type OnApplicationBootstrap, type OnApplicationShutdown } from '@nestjs/common';
import { communityRejections } from '#community';
import { Commands, LogReader, Views, type Acting } from '#http';
import { msOfDuration, Rejection, SYSTEM_ACTOR, type Viewer } from '#kernel';
import { Outbound } from '#outbound';
import { CommandExecutor } from '#runtime';
import { AddNeighbour, RecordNeighbourVisit, type NeighbourAddress } from './neighbour.commands.ts';
import { neighbourIdOf, neighbourStream } from './neighbour.events.ts';
import { mayChooseNeighbours, neighbourFold } from './neighbour.ts';
import { NeighbourAnswer } from './neighbours.schemas.ts';
import { neighboursView } from './neighbours.view.ts';
import { visitNeighbour, identifyCommunity } from './visit.ts';

const VISIT_INTERVAL_MS = msOfDuration({ hours: 1 });
/** Delays the first round of visits, so that the service can catch up after starting. */
const FIRST_VISIT_DELAY_MS = msOfDuration({ minutes: 1 });

@Injectable()
export class Neighbourhood implements OnApplicationBootstrap, OnApplicationShutdown {
  private readonly logger = new Logger(Neighbourhood.name);
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly commands: Commands,
    private readonly executor: CommandExecutor,
    private readonly log: LogReader,
    private readonly outbound: Outbound,
    private readonly views: Views,
  ) {}

  onApplicationBootstrap(): void {
    this.scheduleVisits(FIRST_VISIT_DELAY_MS);
  }

  onApplicationShutdown(): void {
    clearTimeout(this.timer);
  }

  /**
   * Adds a neighbour and visits it at once, so that its page has something to show.
   * @throws Rejection
   */
  async add({ address }: NeighbourAddress, acting: Acting, viewer: Viewer): Promise<NeighbourAnswer> {
    // Check before fetching: only stewards may make the service contact an address.
    if (!mayChooseNeighbours(viewer)) throw communityRejections.StewardRequired();
    const command = Object.assign(new AddNeighbour(), await identifyCommunity(this.outbound, address));
    const done = new NeighbourAnswer(await this.commands.run(command, acting), neighbourIdOf(command.publicKey));
    await this.visitOne(done.neighbour);
    return done;
  }

  /** Visits all neighbours in parallel, so that a slow one does not delay the others. */
  async visitAll(): Promise<void> {
    const { tables } = await this.views.read(neighboursView, { waitFor: this.log.head().position });
    await Promise.all(Array.from(tables.neighbour.scan({ isListed: true }), ({ key }) => this.visitOne(key)));
  }

  private scheduleVisits(ms: number): void {
    this.timer = setTimeout(() => {
      this.scheduleVisits(VISIT_INTERVAL_MS);
      this.visitAll().catch((error: unknown) => this.logFailure(error));
    }, ms).unref();
  }

  /** Never throws. Errors are logged, and the next round tries again. */
  private async visitOne(neighbour: string): Promise<void> {
    try {
      const { listed, kept } = this.executor.folds.load(neighbourFold, neighbourStream(neighbour)).state;
      if (!listed) return;
      const findings = await visitNeighbour(this.outbound, listed, kept);
      // Record nothing during shutdown: a request that we aborted is not the neighbour's fault.
      if (this.outbound.isClosed) return;
      const command = Object.assign(new RecordNeighbourVisit(), { neighbour, ...findings });
      await this.executor.execute({ command, actor: SYSTEM_ACTOR, commandId: randomUUID() });
    } catch (error) {
      if (!(error instanceof Rejection && error.name === 'NothingToDo')) this.logFailure(error);
    }
  }

  private logFailure(error: unknown): void {
    this.logger.warn(`a visit to a neighbour could not be recorded: ${String(error)}`);
  }
}
