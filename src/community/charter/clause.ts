// Clauses: the parts of a protocol that the service enforces. Each kind has a file in `clauses/`, and a row in `RULES`.
import type { Decided } from './body.ts';
import type { Instant } from '#kernel';
import { allocation, type Allocation } from './clauses/allocation.ts';
import { barrierResponse, type BarrierResponse } from './clauses/barrier-response.ts';
import { certifiedKeeper, type CertifiedKeeper } from './clauses/certified-keeper.ts';
import type { ClauseRules } from './clauses/clause-rules.ts';
import { dwell, type Dwell } from './clauses/dwell.ts';
import type { Composition } from './clauses/movement.ts';
import type { Quota } from './clauses/quota.ts';
import { ration, type Ration } from './clauses/ration.ts';
import { reporting, type Reporting } from './clauses/reporting.ts';
import { coversMaterial } from './clauses/terms.ts';
import { twoPerson, type TwoPerson } from './clauses/two-person.ts';
import { untouchable, type Untouchable } from './clauses/untouchable.ts';

export type Clause =
  | Untouchable
  | CertifiedKeeper
  | TwoPerson
  | Dwell
  | Allocation
  | Ration
  | BarrierResponse
  | Reporting;
export type ClauseKind = Clause['kind'];

const RULES: { readonly [K in ClauseKind]: ClauseRules<Extract<Clause, { kind: K }>> } = {
  untouchable,
  'certified-keeper': certifiedKeeper,
  'two-person': twoPerson,
  dwell,
  allocation,
  ration,
  'barrier-response': barrierResponse,
  reporting,
};

/** The rules of a clause's kind. Pass that same clause to them, since TypeScript cannot tie the two together. */
export const rulesOf = ({ kind }: Pick<Clause, 'kind'>): ClauseRules<Clause> => RULES[kind] as ClauseRules<Clause>;

/** A protocol in force, in the form needed to evaluate its clauses. The council's have no bearing on the members'. */
export interface Binding extends Decided {
  readonly protocol: string;
  readonly title: string;
  readonly clauses: readonly Clause[];
  /** For each clause id, when its current wording came into force. */
  readonly since?: Readonly<Record<string, Instant>>;
  /** Ids of the suspended clauses. */
  readonly suspended?: readonly string[];
}

/** Ids of all the parties that a clause names. */
export function partiesNamedIn(clause: Clause): readonly string[] {
  const named: string[] = [];
  rulesOf(clause).replaceParties(clause, (party) => void named.push(party));
  return named;
}

export const freesProducts = (clause: Clause): boolean => 'freesProducts' in clause && clause.freesProducts === true;

/** The quota of a clause that does nothing but limit how much one party may take. */
export function soleQuotaOf(clause: Clause): Quota | undefined {
  if (clause.kind !== 'untouchable' || clause.parties === 'all-external' || !freesProducts(clause)) return undefined;
  const { parties, exceptions, carriers = [], mandates = [], quotas = [] } = clause;
  const isAlone = parties.length === 1 && quotas.length === 1 && [exceptions, carriers, mandates].flat().length === 0;
  return isAlone ? quotas.find(({ party }) => party === parties[0]) : undefined;
}

export const bindsProducts = (clause: Clause): boolean => rulesOf(clause).coversProducts && !freesProducts(clause);

export const materialAndInputs = ({ material, madeOf = [] }: Composition): readonly string[] => [material, ...madeOf];

export const coversMaterialOrInputs = (clause: Clause, { material, madeOf = [] }: Composition): boolean =>
  coversMaterial(clause, material) || (bindsProducts(clause) && madeOf.some((input) => coversMaterial(clause, input)));

/** The quotas that the given clauses grant for a material. */
export const quotasIn = (clauses: readonly Clause[], material: string): readonly Quota[] =>
  clauses.flatMap((clause) =>
    clause.kind === 'untouchable' && coversMaterial(clause, material) ? (clause.quotas ?? []) : [],
  );

export const materialsNamedIn = ({ materials }: Clause): readonly string[] => (materials === 'all' ? [] : materials);

/** Describes a clause in one English sentence, citing its protocol. Parties appear as ids, not names. */
export function describeClause(clause: Clause, title: string): string {
  const rule = rulesOf(clause).sentence(
    clause,
    clause.materials === 'all' ? 'any material' : clause.materials.join(', '),
  );
  return `${rule}${freesProducts(clause) ? '; products made of it are exempt' : ''} (“${title}”, clause ${clause.id}).`;
}
