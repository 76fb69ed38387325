// What a host sends on Nest's buses. Each names one of our routes.
import { randomUUID } from 'node:crypto';
import { Command, Query } from '@nestjs/cqrs';

export interface Sender {
  /** The person's id. */
  readonly as?: string | undefined;
  /** The id of the party that they act for. */
  readonly onBehalfOf?: string | undefined;
}

export type Values = Readonly<Record<string, unknown>>;

/** The build writes a subclass for each command, which sets `route`. */
export abstract class Call extends Command<unknown> {
  /** Such as `PUT /proposals/{proposal}/ballot`. */
  abstract readonly route: string;
  readonly #ownKey = randomUUID();

  constructor(
    /** The body, and the parameters of the path. */
    readonly values: Values,
    readonly sender: Sender & { readonly key?: string | number | undefined },
  ) {
    super();
  }

  /** With the name in it, one key can serve commands of several classes. Without a key, only this instance is a repeat. */
  get idempotencyKey(): string {
    const key = this.sender?.key;
    return key === undefined ? this.#ownKey : `${this.constructor.name}:${encodeURIComponent(key)}`;
  }
}

export class Read extends Query<unknown> {
  constructor(
    /** Such as `/lots/{lot}`. */
    readonly path: string,
    /** The reader, and the parameters of the path and the query. */
    readonly options: Sender & Values = {},
  ) {
    super();
  }
}
