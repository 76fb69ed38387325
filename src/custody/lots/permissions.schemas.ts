// The API schema of a lot's `may` field, which lists the actions open to the caller.
import { objectOf } from '#http';
import type { LotPermissions } from './permissions.queries.ts';

const party = { type: 'string', format: 'uuid', description: 'Id of the party the caller would act for.' };
const refused = objectOf({
  may: { const: false, description: 'The caller cannot do this.' },
  why: { type: 'string', description: 'The reason: the name of a refusal, or `AskedAlready`.' },
});
const actionSchema = (description: string, details: Readonly<Record<string, object>> = {}): object => ({
  description,
  oneOf: [objectOf({ may: { const: true, description: 'The caller can do this.' }, ...details }), refused],
});

export const LOT_PERMISSIONS = {
  ...objectOf<LotPermissions>({
    offer: actionSchema('Offer the lot.', {
      as: party,
      owned: { type: 'boolean', description: 'Whether the caller can pass ownership too.' },
    }),
    answer: actionSchema('Accept or decline the open offer.', {
      as: party,
      missing: {
        type: 'array',
        items: { type: 'string' },
        description: 'Roles that must confirm the offer before it can be accepted.',
      },
    }),
    withdraw: actionSchema('Take the open offer back.', { as: party }),
    confirm: actionSchema(
      'Confirm the open offer, where a clause requires a second person. If it is one of several lines of a sale, confirm the sale.',
    ),
    ask: actionSchema('Request the lot.', {
      as: { type: 'array', items: party, description: 'The parties that the caller can request it for.' },
    }),
    reply: actionSchema('Answer requests for the lot.', { as: party }),
    giveUp: actionSchema('Give up ownership to the community.'),
  }),
  description: 'What the caller can do with the lot. A protocol may still refuse: use a dry run to check.',
};
