// A log in a cluster's order, for testing followers. Only expected revisions are checked, and guards are ignored.
import { eventIdOf } from '#kernel';
import type { Guard } from '#event-log';
import { createOpeningAppend } from '#engine/event-log/log-opened.ts';
import type { FollowedEvent } from '#engine/event-log/sqlite/local-copy.ts';

export interface SourceAppend {
  readonly stream: string;
  readonly commandId: string;
  readonly attempt?: number;
  readonly count?: number;
  readonly guards?: readonly Guard[];
  /** The index of the first event. It is not 0 in a truncated or forged append. */
  readonly from?: number;
  /** Event ids that do not derive from the command. */
  readonly forged?: boolean;
}

export class FollowedSource {
  readonly events: FollowedEvent[] = [];
  private readonly revisions = new Map<string, number>();

  constructor(namespace: string) {
    const { stream, commandId } = createOpeningAppend(namespace, 'system');
    this.append({ stream, commandId });
  }

  append({ stream, commandId, attempt = 0, count = 1, guards = [], from = 0, forged = false }: SourceAppend): void {
    for (let index = from; index < from + count; index++) {
      const revision = (this.revisions.get(stream) ?? -1) + 1;
      this.revisions.set(stream, revision);
      const at = this.events.length + 1;
      this.events.push({
        stream,
        revision,
        type: 'test.noted.v1',
        data: { at },
        metadata: { actor: 'ada' },
        commandId,
        attempt,
        index,
        eventId: eventIdOf(forged ? createOpeningAppend('forger', 'system').commandId : commandId, attempt, index),
        recordedAt: 1_000 * at - (at % 7) * 900,
        guards: index === 0 ? guards : [],
        sourcePosition: String(at * 150),
      });
    }
  }
}
