// Works out what would get a refused movement past a clause. The answer depends on more than the kind of clause: a
// smaller amount helps only while some of a quota or share is left.
import {
  isMeasuredLikeRation,
  rationBalanceOf,
  type Allocation,
  type BarrierResponse,
  type Clause,
  type Movement,
  type Ration,
  type Untouchable,
} from '#community';
import { isPositive, isUuid, quantity } from '#kernel';
import { isOurs, type Holder } from '../lot-state/holder.ts';

export const TRANSFER_REMEDIES = [
  'offer-inside',
  'other-recipient',
  'other-holder',
  'custody-only',
  'name-purpose',
  'smaller-amount',
  'wait-for-quota',
  'wait-for-ration',
  'other-measure',
  'wait-for-yield',
  'actor-with-role',
  'recipient-with-role',
  'second-person',
  'pass-on-overdue',
  'file-report',
  'wait-for-lockout',
  'wait-for-barrier',
] as const;
export type Remedy = (typeof TRANSFER_REMEDIES)[number];

interface Refused {
  readonly movement: Movement;
  readonly recipient: Holder;
  /** Whether the clause would allow the movement if it were changed in this way. */
  readonly allows: (change: Partial<Movement>) => boolean;
}

const MIN_MASS = quantity('0.001', 'KGM');

const only = (isUseful: boolean, ...remedies: readonly Remedy[]): readonly Remedy[] => (isUseful ? remedies : []);

const isHandover = ({ act }: Movement): boolean => act === 'offer' || act === 'acceptance';

const takeLess = ({ movement, allows }: Refused): readonly Remedy[] =>
  only(movement.mass !== undefined && allows({ mass: MIN_MASS }), 'smaller-amount');

function remediesForBan({ parties }: Untouchable, refused: Refused): readonly Remedy[] {
  const { movement, allows } = refused;
  if (movement.act === 'intake') return ['other-holder'];
  const unusedQuotas = Object.fromEntries(Object.keys(movement.takings ?? {}).map((party) => [party, []]));
  return [
    ...takeLess(refused),
    ...only(allows({ takings: unusedQuotas }), 'wait-for-quota'),
    ...only(isHandover(movement) && allows({ gets: 'custody' }), 'custody-only'),
    ...only(isHandover(movement), parties === 'all-external' ? 'offer-inside' : 'other-recipient'),
  ];
}

function remediesForShares({ shares }: Allocation, refused: Refused): readonly Remedy[] {
  const { mass, allotted } = refused.movement;
  // Only what is measured by weight can be shared out.
  if (mass === undefined) return ['custody-only'];
  const recipients = shares.filter(({ share }) => share.n > 0).map(({ to }) => to);
  if (recipients.some((to) => to === allotted?.to)) return [...takeLess(refused), 'wait-for-yield', 'custody-only'];
  return [
    ...only(!recipients.every(isUuid), 'name-purpose'),
    ...only(recipients.some(isUuid), 'other-recipient'),
    'custody-only',
  ];
}

function remediesForRation(ration: Ration, { movement: { rationed, at }, allows }: Refused): readonly Remedy[] {
  if (!rationed || !isMeasuredLikeRation(ration, rationed.quantity)) return ['other-measure', 'custody-only'];
  return [
    ...only(isPositive(rationBalanceOf(ration, rationed.earlier, at).left), 'smaller-amount'),
    ...only(allows({ rationed: { ...rationed, earlier: [] } }), 'wait-for-ration'),
    'custody-only',
  ];
}

/** Several people act for the community and its facilities. Anybody else accepts for themselves. */
function remedyForRole({ movement, recipient }: Refused): Remedy {
  const canDelegate = movement.act === 'intake' || isOurs(recipient);
  return canDelegate ? 'actor-with-role' : 'recipient-with-role';
}

function remediesForResponse({ closes }: BarrierResponse, refused: Refused): readonly Remedy[] {
  const isLockedOut = closes !== undefined && !refused.allows({ keptIn: false });
  if (!isLockedOut) return [remedyForRole(refused), 'wait-for-barrier'];
  return ['wait-for-lockout', ...only(!refused.allows({ attempts: [] }), 'wait-for-barrier')];
}

export function findRemedies(clause: Clause, refused: Refused): readonly Remedy[] {
  switch (clause.kind) {
    case 'untouchable':
      return remediesForBan(clause, refused);
    case 'allocation':
      return remediesForShares(clause, refused);
    case 'ration':
      return remediesForRation(clause, refused);
    case 'barrier-response':
      return remediesForResponse(clause, refused);
    case 'certified-keeper':
      return [remedyForRole(refused)];
    case 'two-person':
      return ['second-person'];
    case 'dwell':
      return ['pass-on-overdue'];
    case 'reporting':
      return ['file-report'];
  }
}
