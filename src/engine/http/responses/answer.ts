// The values that routes return: the results of reads, and acknowledgements of commands.
import { Type } from 'class-transformer';
import { IsArray, IsInt, IsISO8601, IsObject, IsString, IsUUID, Min, ValidateNested } from 'class-validator';
import { derivedId, type Event } from '#kernel';
import type { Acknowledgement as Executed } from '#runtime';
import { edgeRejections } from '../problems/rejections.ts';
import { Doc, Optional } from '#validation';

/** A response body with the log position that it reflects, which becomes the ETag and Biolithic-Position headers. */
export class Answer {
  readonly position: number;
  readonly body: unknown;
  readonly mediaType: string | undefined;

  constructor(position: number, body: unknown, mediaType?: string) {
    this.position = position;
    this.body = body;
    this.mediaType = mediaType;
  }
}

/** With a media type, the body is sent as text of that type. Without one, it is sent as JSON. */
export const answer = (position: number, body: unknown, mediaType?: string): Answer =>
  new Answer(position, body, mediaType);

/** A response that depends on the time as well as the log position, so it never becomes a 304. */
export class TimeDependentAnswer extends Answer {}

export const timeDependentAnswer = (position: number, body: unknown): Answer => new TimeDependentAnswer(position, body);

/** Always throws NotFound. Use it as `row ?? notFound('lot', id)`. */
export function notFound(what: string, id: string): never {
  throw edgeRejections.NotFound({ what, id });
}

export class AcknowledgedEvent {
  @Doc('The event’s name, such as `PartyRegistered`.')
  @IsString()
  readonly type!: string;

  @Doc('The event’s position in the log.')
  @IsInt()
  @Min(1)
  readonly position!: number;

  @Doc('The event’s contents. Personal text is encrypted.')
  @IsObject()
  readonly data!: unknown;
}

/** The response to an accepted command. A resent command gets the same response. */
export class Acknowledgement {
  @Doc('The command’s id, which stays the same if you resend it.')
  @IsUUID()
  readonly commandId: string;

  @Doc('Id of whatever the command created, if anything.')
  @Optional()
  @IsUUID()
  readonly id?: string;

  @Doc('The log position of the command’s last event. Pass it as `waitFor` to read the result.')
  @IsInt()
  @Min(1)
  readonly position: number;

  @Doc('The stream the events were added to.')
  @IsString()
  readonly stream: string;

  @Doc('Revision of the command’s last event in its stream.')
  @IsInt()
  @Min(0)
  readonly revision: number;

  @Doc('When the last event was recorded.')
  @IsISO8601()
  readonly time: string;

  @Doc('The events that the command recorded.')
  @IsArray()
  @ValidateNested({ each: true })
  @Type(() => AcknowledgedEvent)
  readonly events: readonly AcknowledgedEvent[];

  constructor(executed: Executed) {
    const { commandId, position, stream, revision, time, events } = executed;
    this.commandId = commandId;
    const made = derivedId(commandId);
    if (events.some(({ data }) => Object.values(data as object).includes(made))) this.id = made;
    this.position = position;
    this.stream = stream;
    this.revision = revision;
    this.time = time;
    this.events = events;
  }

  /** The data of the command's first event of this type. @throws Error if there is none, which is a bug */
  dataOf<E extends Event>(type: E['type']): E['data'] {
    const event = this.events.find((one) => one.type === type);
    if (!event) throw new Error(`the command left no ${type}`);
    return event.data;
  }
}
