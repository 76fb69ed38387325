// Clauses: the parts of a protocol that the service enforces. They are stored in events, so older clauses lack fields
// that were added later.
import { isUuid, type Duration, type Instant, type Quantity, type Role } from '#kernel';
import type { Fraction } from './decision-rule.ts';

interface ClauseOfKind<Kind extends string> {
  readonly kind: Kind;
  /** Unique within its protocol. */
  readonly id: string;
}

interface OnMaterials {
  /** Material codes from the community's catalogue. */
  readonly materials: readonly string[] | 'all';
}

/** A clause that limits who may receive the materials. It also covers products made from them. */
interface Restriction extends OnMaterials {
  /** If true, products made from the materials are exempt. */
  readonly freesProducts?: boolean;
}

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

/**
 * A limit on how much of a clause's materials a party may take within any rolling `window`. Amounts taken by the
 * party's declared affiliates count towards it.
 */
export interface Quota {
  readonly party: string;
  /** Always a mass. */
  readonly quantity: Quantity;
  readonly window: Duration;
}

export interface Mandate {
  readonly party: string;
  /** Code of the protocol that has to be in force. */
  readonly protocol: string;
}

/** Only a person with one of these roles may take custody of the materials. */
export interface CertifiedKeeper extends ClauseOfKind<'certified-keeper'>, Restriction {
  readonly roles: readonly Role[];
  /** Ids of the parties that may take custody without one of the roles. */
  readonly exceptions?: readonly string[];
}

/** A second person must confirm every handover of the materials. */
export interface TwoPerson extends ClauseOfKind<'two-person'>, Restriction {
  /** The role that the second person must hold. */
  readonly second: Role;
}

/**
 * Limits how long one custodian may hold the materials. A party over the limit receives no more of them until it hands
 * over the overdue lots.
 */
export interface Dwell extends ClauseOfKind<'dwell'>, OnMaterials {
  readonly longest: Duration;
  /** Ids of the parties that have no time limit. */
  readonly exceptions?: readonly string[];
}

/** Shares out the incoming materials among parties or purposes. Each may receive at most its share. */
export interface Allocation extends ClauseOfKind<'allocation'>, OnMaterials {
  /** Each recipient's share. `to` is a party's id, or a purpose code that an offer can give. */
  readonly shares: readonly { readonly to: string; readonly share: Fraction }[];
  /** Shares are calculated from the intake of this many days, including today. */
  readonly days: number;
}

/**
 * Limits how much of the materials each member may take to keep, within any rolling `window`. It counts what the
 * community or one of its facilities gives or sells to them, and not what they borrow.
 */
export interface Ration extends ClauseOfKind<'ration'>, OnMaterials {
  /** A mass, a volume or a number of pieces, for all the materials together. */
  readonly quantity: Quantity;
  readonly window: Duration;
}

/**
 * A party is locked out if its requests are refused `attempts` times in a period of the length `within`. The lockout
 * begins at the last refusal, and `lasting` is its length.
 */
export interface Closure {
  readonly attempts: number;
  readonly within: Duration;
  readonly lasting: Duration;
}

/** Extra restrictions that apply when somebody tries to get the materials out of the community. */
export interface BarrierResponse extends ClauseOfKind<'barrier-response'>, Restriction {
  readonly closes?: Closure;
  /** While a barrier covers the materials, only a person with one of these roles may take custody. */
  readonly hands?: readonly Role[];
}

/** Requires a regular report from every party that holds or receives the materials. */
export interface Reporting extends ClauseOfKind<'reporting'>, OnMaterials {
  /** A description of what the report must cover. */
  readonly report: string;
  readonly every: Duration;
  /** If true, a party with an overdue report gets no more of the materials until it reports. */
  readonly closes?: boolean;
  /** Ids of the parties that need not report. */
  readonly exceptions?: readonly string[];
}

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

/** A protocol in force, in the form needed to evaluate its clauses. */
export interface Binding {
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
  switch (clause.kind) {
    case 'untouchable': {
      const { parties, exceptions, carriers = [], mandates = [], quotas = [] } = clause;
      return [
        ...(parties === 'all-external' ? [] : parties),
        ...exceptions,
        ...carriers,
        ...[...mandates, ...quotas].map(({ party }) => party),
      ];
    }
    case 'certified-keeper':
    case 'dwell':
    case 'reporting':
      return clause.exceptions ?? [];
    case 'allocation':
      return clause.shares.flatMap(({ to }) => (isUuid(to) ? [to] : []));
    default:
      return [];
  }
}

/** Whether a clause, or a barrier's scope, covers the material. */
export const coversMaterial = ({ materials }: Pick<Clause, 'materials'>, material: string): boolean =>
  materials === 'all' || materials.includes(material);

export const freesProducts = (clause: Clause): boolean => 'freesProducts' in clause && clause.freesProducts === true;

/** The quota of a clause that does nothing but limit how much one party may take. */
export function soleQuotaOf(clause: Clause): Quota | undefined {
  if (clause.kind !== 'untouchable' || clause.parties === 'all-external' || !freesProducts(clause)) return undefined;
  const { parties, exceptions, carriers = [], mandates = [], quotas = [] } = clause;
  const isAlone = parties.length === 1 && quotas.length === 1 && [exceptions, carriers, mandates].flat().length === 0;
  return isAlone ? quotas.find(({ party }) => party === parties[0]) : undefined;
}

/**
 * The kinds of clause that also apply to products made from the materials. The other kinds (time limits, reports,
 * allocations and rations) stop applying once the material is used up.
 */
const KINDS_COVERING_PRODUCTS: readonly ClauseKind[] = [
  'untouchable',
  'certified-keeper',
  'two-person',
  'barrier-response',
];

export const bindsProducts = (clause: Clause): boolean =>
  KINDS_COVERING_PRODUCTS.includes(clause.kind) && !freesProducts(clause);

/** A material, and all the materials that went into it. */
export interface Composition {
  readonly material: string;
  readonly madeOf?: readonly string[] | undefined;
}

export const materialAndInputs = ({ material, madeOf = [] }: Composition): readonly string[] => [material, ...madeOf];

export const coversMaterialOrInputs = (clause: Clause, { material, madeOf = [] }: Composition): boolean =>
  coversMaterial(clause, material) || (bindsProducts(clause) && madeOf.some((input) => coversMaterial(clause, input)));

/** The quotas that the given clauses grant for a material. */
export const quotasIn = (clauses: readonly Clause[], material: string): readonly Quota[] =>
  clauses.flatMap((clause) =>
    clause.kind === 'untouchable' && coversMaterial(clause, material) ? (clause.quotas ?? []) : [],
  );

export const rationsIn = (clauses: readonly Clause[], material: string): readonly Ration[] =>
  clauses.flatMap((clause) => (clause.kind === 'ration' && coversMaterial(clause, material) ? clause : []));

export const materialsNamedIn = ({ materials }: Clause): readonly string[] => (materials === 'all' ? [] : materials);

const UNITS = ['days', 'hours', 'minutes', 'seconds'] as const;
export const describeDuration = (duration: Duration): string =>
  UNITS.flatMap((unit) =>
    duration[unit] ? [`${duration[unit]} ${duration[unit] === 1 ? unit.slice(0, -1) : unit}`] : [],
  ).join(' ') || 'no time';

const joinWords = (words: readonly string[], last: 'and' | 'or'): string =>
  words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} ${last} ${words.at(-1)}`;

/** The clause's rule in English, without the protocol's title or the clause's id. */
function describeClauseRule(clause: Clause): string {
  const materials = clause.materials === 'all' ? 'any material' : clause.materials.join(', ');
  switch (clause.kind) {
    case 'untouchable':
      return `${clause.parties === 'all-external' ? 'No external party' : 'None of the parties it lists'} may acquire ${materials}, as owner or as custodian`;
    case 'certified-keeper':
      return `Only a ${joinWords(clause.roles, 'or')} may take over ${materials}`;
    case 'two-person':
      return `Nobody passes on ${materials} alone: another ${clause.second} has to confirm it`;
    case 'dwell':
      return `Nobody holds ${materials} for longer than ${describeDuration(clause.longest)}`;
    case 'allocation':
      return `What comes in of ${materials} within ${describeDuration({ days: clause.days })} goes to ${joinWords(
        clause.shares.map(({ to, share }) => `${to} (${share.n}/${share.d})`),
        'and',
      )}, and to nobody else`;
    case 'ration':
      return `Within ${describeDuration(clause.window)}, each member may take at most ${clause.quantity.amount} ${clause.quantity.unit} of ${materials} to keep`;
    case 'barrier-response':
      return [
        ...(clause.closes
          ? [
              `After ${clause.closes.attempts} refused requests within ${describeDuration(clause.closes.within)}, ${materials} is closed to a party for ${describeDuration(clause.closes.lasting)}`,
            ]
          : []),
        ...(clause.hands
          ? [`While a barrier keeps ${materials} in, only a ${joinWords(clause.hands, 'or')} takes it over`]
          : []),
      ].join('. ');
    case 'reporting':
      return `Who holds or gets ${materials} reports every ${describeDuration(clause.every)}: ${clause.report}`;
  }
}

/** Describes a clause in one English sentence, citing its protocol. Parties appear as ids, not names. */
export const describeClause = (clause: Clause, title: string): string =>
  `${describeClauseRule(clause)}${freesProducts(clause) ? '; products made of it are exempt' : ''} (“${title}”, clause ${clause.id}).`;
