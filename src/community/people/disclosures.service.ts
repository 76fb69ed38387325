// Records that somebody is reading confidential information, before it is shown to them.
import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { edgeRejections, ServiceClock, type LogDisclosures } from '#http';
import { instantOf, Rejection, SYSTEM_ACTOR, type Viewer } from '#kernel';
import { CommandExecutor } from '#runtime';
import type { DisclosedMatter } from './disclosure.ts';

/**
 * The size limit of the in-memory cache of recorded disclosures. On a cache miss, the decider checks the log for a
 * duplicate.
 */
const MAX_CACHED_DISCLOSURES = 10_000;

@Injectable()
export class Disclosures implements LogDisclosures {
  private readonly remembered = new LRUCache<string, true>({ max: MAX_CACHED_DISCLOSURES });

  constructor(
    private readonly executor: CommandExecutor,
    private readonly clock: ServiceClock,
  ) {}

  /** Today's date in UTC. A disclosure is recorded once per day. */
  today(): string {
    return instantOf(this.clock.now()).slice(0, 10);
  }

  /**
   * Records that the viewer is reading confidential information about `persons`, or about everybody if that argument is
   * absent. Reading one's own data is not recorded.
   * @throws Rejection Unavailable if the record cannot be written. The caller must then not show the information.
   */
  async record({ person: reader }: Viewer, matter: DisclosedMatter, persons?: readonly string[]): Promise<void> {
    const day = this.today();
    const cacheKeyFor = (person: string): string => `${day} ${reader} ${matter} ${person}`;
    const entries = (persons ?? ['']).filter(
      (person) => person !== reader && !this.remembered.has(cacheKeyFor(person)),
    );
    if (entries.length === 0) return;
    const command = this.executor.commandNamed('RecordDisclosure', { reader, matter, persons: persons ? entries : [] });
    try {
      await this.executor.execute({ command, actor: SYSTEM_ACTOR, commandId: randomUUID() });
    } catch (error) {
      if (!(error instanceof Rejection)) throw error;
      // `NothingToDo` means that it was already recorded, before a restart or by another replica.
      if (error.name !== 'NothingToDo') throw edgeRejections.Unavailable({ why: 'log' });
    }
    for (const person of entries) this.remembered.set(cacheKeyFor(person), true);
  }
}
