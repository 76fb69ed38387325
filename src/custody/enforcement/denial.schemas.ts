// The details of a refusal by a protocol or a barrier, for the OpenAPI document.
import { count, instant, listOf, logPosition, objectOf, text, uuid } from '#http';
import type { DecidingBarrier, DecidingClause } from './attempt.events.ts';
import type { RationLeft } from './check-transfer.ts';
import { TRANSFER_REMEDIES } from './remedies.ts';

const clause = objectOf<DecidingClause>({ protocol: text(), clause: text(), words: text() });
const barrier = objectOf<DecidingBarrier>({ barrier: uuid(), words: text() });

const amount = (description: string) => ({ $ref: '#/components/schemas/StatedRation', description });
const next = objectOf<NonNullable<RationLeft['next']>>({ at: instant('When.'), left: amount('What is left then.') });
const ration = objectOf<RationLeft, 'next'>(
  { protocol: text(), clause: text(), member: uuid('Whose ration it is.'), left: amount('What they can still take.') },
  { next: { ...next, description: 'When they may take more. Left out if the whole ration is left.' } },
);

type Sometimes = 'barriers' | 'rations' | 'attempt' | 'lot' | 'line' | 'material';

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
      rations: listOf(ration, 'What is left of each ration that denied it. Only for that member and keepers.'),
      attempt: uuid('Id of the refusal’s record, if it was recorded.'),
      lot: uuid('For a sale or a container: the lot in it that was refused.'),
      line: count('For a ticket file: the line that was refused.'),
      material: text('For a ticket file: the material on that line.'),
    },
  ),
};
