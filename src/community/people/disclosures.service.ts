// Disclosures: that somebody reads what is not open to every member is put on record before it is told.
import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { edgeRejections, ServiceClock, type LogDisclosures } from '#http';
import { instantOf, Rejection, SYSTEM_ACTOR, type Viewer } from '#kernel';
import { CommandExecutor } from '#runtime';
import type { DisclosedMatter } from './disclosure.ts';

/** So much of what is on record is remembered, at most: for the rest the log is asked. */
const MOST_REMEMBERED = 10_000;

@Injectable()
export class Disclosures implements LogDisclosures {
  private readonly remembered = new Set<string>();

  constructor(
    private readonly executor: CommandExecutor,
    private readonly clock: ServiceClock,
  ) {}

  /** In UTC: what is read again on another day is recorded again. */
  today(): string {
    return instantOf(this.clock.now()).slice(0, 10);
  }

  /** `persons`: whose it is; absent where it is everybody's. One's own is no disclosure. @throws Rejection Unavailable where it cannot be put on record: then it is not told */
  async record({ person: reader }: Viewer, matter: DisclosedMatter, persons?: readonly string[]): Promise<void> {
    const day = this.today();
    const entryOf = (person: string): string => `${day} ${reader} ${matter} ${person}`;
    const entries = (persons ?? ['']).filter((person) => person !== reader && !this.remembered.has(entryOf(person)));
    if (entries.length === 0) return;
    const command = this.executor.commandNamed('RecordDisclosure', { reader, matter, persons: persons ? entries : [] });
    try {
      await this.executor.execute({ command, actor: SYSTEM_ACTOR, commandId: randomUUID() });
    } catch (error) {
      if (!(error instanceof Rejection)) throw error;
      // What changes nothing is on record: since before a restart, or by another replica.
      if (error.name !== 'NothingToDo') throw edgeRejections.Unavailable({ why: 'log' });
    }
    if (this.remembered.size >= MOST_REMEMBERED) this.remembered.clear();
    for (const person of entries) this.remembered.add(entryOf(person));
  }
}
