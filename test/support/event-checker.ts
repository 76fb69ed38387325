// Checks events against the schemas in the API document, more strictly than the document asks of clients.
import type { ValidateFunction } from 'ajv/dist/2020.js';
import { newAjv, type ApiDescription } from './openapi.ts';

/** The same schema, refusing properties that it does not name, and encrypted text where it promises plain text. */
function tightened(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(tightened);
  if (typeof schema !== 'object' || schema === null) return schema;
  const inside = Object.fromEntries(Object.entries(schema).map(([keyword, value]) => [keyword, tightened(value)]));
  if (inside['type'] === 'object') return { additionalProperties: false, ...inside };
  return inside['type'] === 'string' ? { pattern: '^(?!sealed\\.\\d\\.)', ...inside } : inside;
}

export class EventChecker {
  private readonly ajv = newAjv();
  private readonly referencesByType: ReadonlyMap<unknown, string>;
  private readonly validators = new Map<string, ValidateFunction>();

  constructor({ components }: ApiDescription) {
    this.ajv.addSchema({ $id: 'api', components: tightened(components) });
    const { discriminator } = components.schemas['FeedEvent'] as { discriminator: { mapping: Record<string, string> } };
    this.referencesByType = new Map(Object.entries(discriminator.mapping));
  }

  /** Lists the schema violations of an event, as `/feed` or `/events` sends it. */
  faultsOf(event: unknown): string[] {
    const { type } = event as { type?: unknown };
    const reference = this.referencesByType.get(type);
    if (reference === undefined) return [`${type} has no schema`];
    const validate = this.validators.get(reference) ?? this.ajv.compile({ $ref: `api${reference}` });
    this.validators.set(reference, validate);
    if (validate(event)) return [];
    return (validate.errors ?? []).map(
      ({ instancePath, message, params }) =>
        `${type} ${instancePath.replaceAll(/\d+/g, 'n')} ${message} ${JSON.stringify(params)}`,
    );
  }
}
