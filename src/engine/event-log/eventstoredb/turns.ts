// Makes one replica's appends take turns wherever one could break another's guards. The cluster knows nothing of
// guards, so it would store the loser of such a race as void events.
import type { Clock } from '#kernel';
import type { EncodedAppend } from '../append-encoding.ts';
import { LogUnavailable } from '../errors.ts';

/** Resolves when an append has ended, with whether its outcome is known. */
type Turn = Promise<boolean>;

/** The turns that have not ended, by stream. */
class TurnsByStream {
  private readonly turns = new Map<string, Set<Turn>>();

  of(streams: readonly string[]): Turn[] {
    return streams.flatMap((stream) => [...(this.turns.get(stream) ?? [])]);
  }

  add(streams: readonly string[], turn: Turn): void {
    for (const stream of streams) this.turns.set(stream, (this.turns.get(stream) ?? new Set<Turn>()).add(turn));
  }

  remove(streams: readonly string[], turn: Turn): void {
    for (const stream of streams) {
      const turns = this.turns.get(stream);
      if (turns?.delete(turn) && turns.size === 0) this.turns.delete(stream);
    }
  }
}

export class Turns {
  private readonly clock: Clock;
  private readonly writing = new TurnsByStream();
  private readonly guarding = new TurnsByStream();

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /**
   * Calls `send` once the earlier appends have ended that write a stream which this one guards or writes, or that guard
   * one which it writes. Appends that share only guards, such as ballots, go together.
   * @param until the deadline, in monotonic time. Earlier appends have earlier deadlines, so waiting needs no timer.
   * @throws LogUnavailable 'none' if the append was not sent, or the errors of `send`
   */
  async take<T>(append: EncodedAppend, until: number, send: () => Promise<T>): Promise<T> {
    // A command takes effect only once, so its id counts as a stream that it writes.
    const written = [append.stream, ...append.touched, append.commandId];
    const guarded = append.guards.map(({ stream }) => stream);
    const earlier = [...this.writing.of(written), ...this.writing.of(guarded), ...this.guarding.of(written)];
    const { promise: turn, resolve: endTurn } = Promise.withResolvers<boolean>();
    this.writing.add(written, turn);
    this.guarding.add(guarded, turn);
    try {
      if (earlier.length > 0) await this.waitFor(earlier, until);
      return await send();
    } catch (error) {
      if (error instanceof LogUnavailable && error.outcome === 'unknown') endTurn(false);
      throw error;
    } finally {
      this.writing.remove(written, turn);
      this.guarding.remove(guarded, turn);
      endTurn(true);
    }
  }

  /** An earlier append that gave up may still arrive, and has used up the patience of those behind it. */
  private async waitFor(earlier: readonly Turn[], until: number): Promise<void> {
    const areKnown = (await Promise.all(earlier)).every(Boolean);
    if (!areKnown || this.clock.monotonic() >= until)
      throw new LogUnavailable('the append was not sent, because earlier ones did not finish in time', 'none');
  }
}
