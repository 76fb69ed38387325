// The details of a refusal by a protocol or a barrier, for the OpenAPI document.
import { count, listOf, logPosition, objectOf, text, uuid } from '#http';
import type { DecidingBarrier, DecidingClause } from './attempt.events.ts';
import { TRANSFER_REMEDIES } from './remedies.ts';

const clause = objectOf<DecidingClause>({ protocol: text(), clause: text(), words: text() });
const barrier = objectOf<DecidingBarrier>({ barrier: uuid(), words: text() });

type Sometimes = 'barriers' | 'attempt' | 'lot' | 'line' | 'material';

export const DENIAL_DETAILS = {
  refusals: ['DeniedByProtocol', 'DeniedByBarrier'],
  name: 'DenialDetails',
  schema: objectOf<Record<'clauses' | 'charterRevision' | 'remedies' | Sometimes, unknown>, Sometimes>(
    {
      clauses: listOf(clause, 'Every clause that denied it.'),
      charterRevision: logPosition('The charter revision in force at the time.'),
      remedies: listOf({ enum: TRANSFER_REMEDIES }, 'What could get it allowed.'),
    },
    {
      barriers: listOf(barrier, 'Every barrier that blocked it, if there are any.'),
      attempt: uuid('Id of the refusal’s record, if it was recorded.'),
      lot: uuid('For a container: the lot in it that was refused.'),
      line: count('For a ticket file: the line that was refused.'),
      material: text('For a ticket file: the material on that line.'),
    },
  ),
};
