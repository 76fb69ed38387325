// The filters and response schemas for refused requests and denied offers.
import { IsIn, IsUUID, Matches } from 'class-validator';
import { listOf, rowOf, text, withProperties } from '#http';
import { namesSchema } from '#community/directory/names.service.ts';
import { UNITS } from '#kernel';
import type { DecidingBarrier, DecidingClause } from '#custody';
import { DatedListing } from '../day-counts/day-counts.schemas.ts';
import { ATTEMPT_LABEL } from './defence-log.queries.ts';
import { defenceLogView } from './defence-log.view.ts';
import { Doc, Optional } from '#validation';

type Schema = Record<string, unknown>;

const { tables: shapes } = defenceLogView;
export const pageSchema = (row: Schema): Schema => ({
  type: 'object',
  properties: { rows: { ...listOf(row), description: 'The entries on this page.' }, next: { type: 'string' } },
  required: ['rows'],
});
const id = { format: 'uuid' };
const clauseProperties: Readonly<Record<keyof DecidingClause, Schema>> = {
  protocol: text(),
  clause: text(),
  words: text(),
};
const barrierProperties: Readonly<Record<keyof DecidingBarrier, Schema>> = {
  barrier: { ...text(), ...id },
  words: text(),
};
const REFUSAL_FIELDS = {
  key: { ...id, description: 'Id of the refused attempt.' },
  unit: { enum: UNITS },
  passes: {
    enum: ['custody', 'ownership-and-custody'],
    description: 'Whether the recipient would have got only custody, or ownership too.',
  },
  clauses: {
    ...listOf({ type: 'object', properties: clauseProperties, required: Object.keys(clauseProperties) }),
    description: 'Every clause that denied it.',
  },
  barriers: {
    ...listOf({ type: 'object', properties: barrierProperties, required: Object.keys(barrierProperties) }),
    description: 'Every barrier that blocked it.',
  },
};
const refusedRow = rowOf(
  shapes.attempt,
  {
    ...REFUSAL_FIELDS,
    kind: { enum: ['automatic'], description: 'How it was recorded: `automatic` means by the service itself.' },
    act: {
      enum: ['request', 'acceptance'],
      description: 'Whether the party requested the lot or tried to accept an offer.',
    },
    party: 'Id of the party that was refused.',
    transfer: 'Id of the offer the party tried to accept; null for a request.',
    charterRevision: 'The charter revision in force at the time.',
    actor: { type: ['string', 'null'], description: 'Id of the person who acted for the party. Null for a read key.' },
    at: 'When it was refused.',
  },
  {
    called: { const: ATTEMPT_LABEL, description: 'A neutral name for this kind of record, for showing to people.' },
    upheldIn: {
      type: ['string', 'null'],
      format: 'uuid',
      description: 'Id of the dispute that the party won about it, if any. It still counts, also towards any lockout.',
    },
  },
);
export const NAMED_COLUMNS = ['party', 'actor'] as const;
export const namedRefusal = withProperties(refusedRow, { names: namesSchema(NAMED_COLUMNS) });
export const deniedRow = rowOf(shapes.deniedOffer, {
  ...REFUSAL_FIELDS,
  from: 'Id of the party that held the lot when it was offered.',
  intendedReceiver: 'Id of the party the offer was meant for.',
  request: 'Id of the request that the offer answers, if any.',
  countsAt: 'When it would have counted against a quota, if a keeper stated that time.',
  charterRevision: 'The charter revision in force at the time.',
  actor: 'Id of the person who made the offer.',
  at: 'When it was refused.',
});

const CODE = /^[a-z0-9-]{1,64}$/;

class RefusalListing extends DatedListing {
  @Doc('Only refusals under the protocol with this code, or the barrier with this id.')
  @Optional()
  @Matches(CODE, { message: 'protocol must be a protocol’s code or a barrier’s id' })
  readonly protocol?: string;

  @Doc('Only refusals of the material with this code.')
  @Optional()
  @Matches(CODE, { message: 'material must be up to 64 lower-case letters, digits and hyphens' })
  readonly material?: string;
}

export class OfferListing extends RefusalListing {
  @Doc('Only offers that were meant for outside parties.')
  @Optional()
  @IsIn(['true'])
  readonly outsiders?: 'true';

  @Doc('Only offers that were meant for the party with this id.')
  @Optional()
  @IsUUID()
  readonly party?: string;
}

export class SiphonListing extends RefusalListing {
  @Doc('Only requests from the party with this id.')
  @Optional()
  @IsUUID()
  readonly party?: string;

  @Doc('Only requests for the lot with this id.')
  @Optional()
  @IsUUID()
  readonly lot?: string;
}

export class AttemptListing extends SiphonListing {
  @Doc('Only requests from outside parties, as in `/siphon-attempts`.')
  @Optional()
  @IsIn(['true'])
  readonly outsiders?: 'true';
}
