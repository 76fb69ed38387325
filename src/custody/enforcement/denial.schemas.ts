// The details of a refusal by a protocol or a barrier, for the OpenAPI document.
import { listOf, logPosition, objectOf, text, uuid } from '#http';
import type { DecidingBarrier, DecidingClause } from './attempt.events.ts';
import { TRANSFER_REMEDIES } from './remedies.ts';

const clause = objectOf<DecidingClause>({ protocol: text(), clause: text(), words: text() });
const barrier = objectOf<DecidingBarrier>({ barrier: uuid(), words: text() });

export const DENIAL_DETAILS = {
  refusals: ['DeniedByProtocol', 'DeniedByBarrier'],
  name: 'DenialDetails',
  schema: objectOf<
    Record<'clauses' | 'charterRevision' | 'remedies' | 'barriers' | 'attempt', unknown>,
    'barriers' | 'attempt'
  >(
    {
      clauses: listOf(clause, 'Every clause that denied it.'),
      charterRevision: logPosition('The charter revision in force at the time.'),
      remedies: listOf({ enum: TRANSFER_REMEDIES }, 'What could get it allowed.'),
    },
    {
      barriers: listOf(barrier, 'Every barrier that blocked it, if there are any.'),
      attempt: uuid('Id of the refusal’s record, if it was recorded.'),
    },
  ),
};
