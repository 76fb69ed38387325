// Default descriptions for property names that mean the same throughout the API. A property's own description takes
// precedence.
import type { Schema } from './api-schemas.ts';

const TERMS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    accessKey: 'Id of the screen link or read key. It is not the secret.',
    agreement: 'The agreement’s id.',
    amendment: 'The amendment’s id.',
    amount: 'The quantity in `unit`, as an exact decimal.',
    attempt: 'Id of the refused attempt to acquire a lot.',
    barrier: 'The barrier’s id, which is that of the proposal or guardian’s order that raised it.',
    batch: 'The code of a batch of ballot papers, unique within its polling station.',
    clause: 'The clause’s id within its protocol.',
    comment: 'The comment’s id.',
    dispute: 'The dispute’s id.',
    facility: 'The facility’s id, as listed in `/parties`.',
    import: 'Id of the register import.',
    invitation: 'The invitation’s id.',
    lot: 'The lot’s id.',
    material: 'The material’s code in the catalogue.',
    next: 'The `cursor` for the next page. Absent on the last page.',
    objection: 'The objection’s id.',
    party: 'The party’s id.',
    person: 'The person’s id.',
    proposal: 'The proposal’s id.',
    prose: 'The text as written for people to read and vote on.',
    protocol: 'The protocol’s code.',
    request: 'Id of the request for a lot.',
    sabotage: 'Id of the sabotage report.',
    session: 'Id of the council session.',
    signIn: 'Id of the browser’s sign-in.',
    station: 'The polling station’s code.',
    topic: 'The code of one of the charter’s topics, which decides whose delegations apply.',
    transfer: 'The transfer’s id, assigned when the lot is offered.',
    unit: 'UN/CEFACT code of the unit, such as `KGM` for kilograms.',
    vote: 'The vote’s id: the proposal’s id, followed by `.<round>` from the second round on.',
    voter: 'The voter’s id.',
    words: 'What the clause or barrier says, in plain language.',
  }),
);

/**
 * Adds the default description for a property's name, if the property is a string and has none of its own. An object
 * named `lot` or a count named `request` means something else.
 */
export function withTermDescription(name: string, schema: Schema): Schema {
  const isText = schema.enum !== undefined || [schema.type].flat().includes('string');
  const description = schema.description ?? (isText ? TERMS.get(name) : undefined);
  return description === undefined ? schema : { ...schema, description };
}

export const withTermDescriptions = (properties: Readonly<Record<string, Schema>>): Record<string, Schema> =>
  Object.fromEntries(Object.entries(properties).map(([name, schema]) => [name, withTermDescription(name, schema)]));
