// Describes events in the OpenAPI document: a schema for each type, and `FeedEvent`, which is the union of them all.
import { PUBLISHED_EVENT } from '../feed/events.controller.ts';
import type { ApiSchemas, Schema } from './api-schemas.ts';

interface ApiEvent {
  /** The event's short name, as it appears in a command's response. */
  readonly name: string;
  /** The event type's versioned name, as it appears in the log and on the feed. */
  readonly type: string;
  readonly meaning: string | undefined;
  /** The schema of its `data`, as clients see it. */
  readonly data: Schema;
}

export interface ApiEvents {
  readonly types: readonly ApiEvent[];
  /** The schemas that the events' data refer to, by name. */
  readonly definitions: Readonly<Record<string, Schema>>;
}

const LATER_VERSIONS = 'Later versions add types and properties, so ignore those that you do not know.';

/** Here `data` has no type, because a generated client would take `object` to mean an empty one. */
const ENVELOPE: Schema = {
  ...PUBLISHED_EVENT,
  description: 'The properties that every event has.',
  properties: { ...PUBLISHED_EVENT.properties, data: { description: 'The event’s contents, which depend on `type`.' } },
};

/** Registers `FeedEvent`, `EventType`, a schema such as `LotRegisteredEvent` for each type, and what they refer to. */
export function registerEventSchemas({ types, definitions }: ApiEvents, schemas: ApiSchemas): void {
  if (types.length === 0) return void schemas.registerSchema('FeedEvent', ENVELOPE);
  for (const [name, schema] of Object.entries(definitions)) schemas.registerSchema(name, schemas.resolveSchema(schema));

  const envelope = schemas.registerSchema('EventEnvelope', ENVELOPE);
  const sorted = types.toSorted((a, b) => a.type.localeCompare(b.type, 'en'));
  const members = sorted.map(({ name, type, meaning = '', data }) => {
    const own = {
      properties: { type: { type: 'string', const: type }, data: schemas.resolveSchema(data) },
      required: ['type', 'data'],
    };
    return {
      type,
      reference: schemas.registerSchema(`${name}Event`, { description: meaning, allOf: [envelope, own] }),
    };
  });
  schemas.registerSchema('FeedEvent', {
    description: `An event from \`/feed\` or \`/events\`. Its \`type\` tells you what its \`data\` holds. ${LATER_VERSIONS}`,
    oneOf: members.map(({ reference }) => reference),
    discriminator: {
      propertyName: 'type',
      mapping: Object.fromEntries(members.map(({ type, reference }) => [type, reference.$ref])),
    },
  });
  schemas.registerSchema('EventType', {
    type: 'string',
    description:
      'Every `type` that `/feed` and `/events` can send, with the name that it has in the response to a command. ' +
      `Words set as code are properties of the event’s \`data\`. ${LATER_VERSIONS}`,
    oneOf: sorted.map(({ name, type, meaning = '' }) => ({ const: type, title: name, description: meaning })),
  });
}
