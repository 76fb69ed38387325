// The ban: outside parties do not get a material, unless they are exempt or within a quota.
import { add, compare, subtract, type Quantity } from '#kernel';
import type { ClauseRules, ClauseSetting } from './clause-rules.ts';
import type { Movement } from './movement.ts';
import { sumQuotaUsage, type Quota, countOnce } from './quota.ts';
import {
  coversMaterial,
  describeDuration,
  replaceIds,
  type ClauseOfKind,
  type ReplaceId,
  type Restriction,
} from './terms.ts';

/** Bars external parties from acquiring the materials, whether as owner or as custodian. */
export interface Untouchable extends ClauseOfKind<'untouchable'>, Restriction {
  /** Ids of the barred parties, or every party outside the community. */
  readonly parties: readonly string[] | 'all-external';
  /** Ids of the parties exempt from this clause. Other clauses still apply to them. */
  readonly exceptions: readonly string[];
  /** Ids of the parties that may carry the materials on consignment, but never own them. */
  readonly carriers?: readonly string[];
  /** Parties that are exempt for as long as another named protocol is in force. */
  readonly mandates?: readonly Mandate[];
  /** Parties that may take a limited amount. */
  readonly quotas?: readonly Quota[];
}

export interface Mandate {
  readonly party: string;
  /** Code of the protocol that has to be in force. */
  readonly protocol: string;
}

/**
 * The clause's quotas that apply to a movement. Quotas never apply to an intake, to a quantity without a mass, or to
 * products made from the materials.
 */
const applicableQuotas = (clause: Untouchable, { act, material, mass, takings = {} }: Movement): readonly Quota[] =>
  act === 'intake' || mass === undefined || !coversMaterial(clause, material)
    ? []
    : (clause.quotas ?? []).filter(({ party }) => Object.hasOwn(takings, party));

const sumUsageFor = (quota: Quota, clause: Untouchable, { takings, at, countsAt }: Movement): Quantity =>
  sumQuotaUsage(quota, clause, takings?.[quota.party] ?? [], at, countsAt);

/** True if at least one quota applies to the movement and none would be exceeded. */
function isWithinQuotas(clause: Untouchable, movement: Movement): boolean {
  const { mass: quantity, material, step, takings } = movement;
  const quotas = applicableQuotas(clause, movement);
  if (quantity === undefined || quotas.length === 0) return false;
  return quotas.every((quota) => {
    const earlier = (takings?.[quota.party] ?? []).filter((one) => one.material === material);
    const counted = countOnce([...earlier, { material, quantity, step }]).at(-1)?.quantity ?? quantity;
    return counted.amount === '0' || compare(add(sumUsageFor(quota, clause, movement), counted), quota.quantity) <= 0;
  });
}

function isExempt(clause: Untouchable, movement: Movement, { protocols }: ClauseSetting): boolean {
  const { party, gets } = movement;
  const { exceptions, carriers = [], mandates = [] } = clause;
  const isCarrying = gets === 'custody' && carriers.includes(party);
  const isInForce = (code: string) => protocols.some(({ protocol }) => protocol === code);
  const hasMandate = mandates.some((mandate) => mandate.party === party && isInForce(mandate.protocol));
  return exceptions.includes(party) || isCarrying || hasMandate || isWithinQuotas(clause, movement);
}

const describeQuota = ({ quantity, window }: Quota): string =>
  `quota of ${quantity.amount} ${quantity.unit} within ${describeDuration(window)}`;

const replaceGrantees = <T extends Mandate | Quota>(rights: readonly T[], replace: ReplaceId): T[] =>
  rights.flatMap((right) => replaceIds([right.party], replace).map((party) => ({ ...right, party })));

const granteesOf = ({ mandates = [], quotas = [] }: Untouchable): readonly string[] =>
  [...mandates, ...quotas].map(({ party }) => party);

export const untouchable: ClauseRules<Untouchable> = {
  denies(clause, movement, setting) {
    const isBarred = clause.parties === 'all-external' ? movement.external : clause.parties.includes(movement.party);
    return isBarred && !isExempt(clause, movement, setting);
  },
  allows: (clause, movement, setting) => (isExempt(clause, movement, setting) ? 'wholly' : 'nothing'),
  sentence: ({ parties }, materials) =>
    `${parties === 'all-external' ? 'No external party' : 'None of the parties it lists'} may acquire ${materials}, as owner or as custodian`,
  explain: (clause, movement) =>
    applicableQuotas(clause, movement).map((quota) => {
      const { amount, unit } = subtract(quota.quantity, sumUsageFor(quota, clause, movement));
      return `Of a ${describeQuota(quota)}, ${amount.startsWith('-') ? '0' : amount} ${unit} are left.`;
    }),
  conditionsToAllow: ({ mandates = [], quotas = [] }, { party, passes }) => [
    'The party is among the clause’s exceptions.',
    ...(passes === 'ownership-and-custody'
      ? []
      : ['The party is among the clause’s carriers, and gets custody alone.']),
    ...mandates
      .filter((mandate) => mandate.party === party)
      .map(({ protocol }) => `The protocol ${protocol} is in force: it is the party’s mandate.`),
    ...quotas
      .filter((quota) => quota.party === party)
      .map((quota) => `It is no more than is left of the party’s ${describeQuota(quota)}.`),
  ],

  coversProducts: true,
  limitsAmount: true,
  isJudgedOnItsDay: true,
  keepsMaterialIn: true,
  stockReview: 'holdings',
  barsParties: () => true,
  dependsOnRecipient: () => true,
  targetsOutsiders: ({ parties }) => parties === 'all-external',
  effects: () => ['closes'],
  intendedRecipients: (clause) => [
    ...[...clause.exceptions, ...granteesOf(clause)].map((party) => ({
      party,
      gets: 'ownership-and-custody' as const,
    })),
    ...(clause.carriers ?? []).map((party) => ({ party, gets: 'custody' as const })),
  ],
  blocksPermanently: (clause, party) => !granteesOf(clause).includes(party),
  requiredRoles: () => undefined,
  replaceParties: (clause, replace) => ({
    ...clause,
    parties: clause.parties === 'all-external' ? clause.parties : replaceIds(clause.parties, replace),
    exceptions: replaceIds(clause.exceptions, replace),
    ...(clause.carriers && { carriers: replaceIds(clause.carriers, replace) }),
    ...(clause.mandates && { mandates: replaceGrantees(clause.mandates, replace) }),
    ...(clause.quotas && { quotas: replaceGrantees(clause.quotas, replace) }),
  }),
  appliesToNobody: ({ parties }) => parties.length === 0,
};
