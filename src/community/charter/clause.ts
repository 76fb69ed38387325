// Clauses: the parts of a protocol that the service enforces. They are stored in events, so older clauses lack fields
// that were added later.
import { isUuid, type Duration, type Instant, type Quantity, type Role } from '#kernel';
import type { Fraction } from './decision-rule.ts';

interface Of<Kind extends string> {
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
export interface Untouchable extends Of<'untouchable'>, Restriction {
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

/** The most that a party and its declared affiliates may take of a clause's materials within any rolling `window`. */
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
export interface CertifiedKeeper extends Of<'certified-keeper'>, Restriction {
  readonly roles: readonly Role[];
  /** Ids of the parties that may take custody without one of the roles. */
  readonly exceptions?: readonly string[];
}

/** A second person must confirm every handover of the materials. */
export interface TwoPerson extends Of<'two-person'>, Restriction {
  /** The role that the second person must hold. */
  readonly second: Role;
}

/**
 * Limits how long one custodian may hold the materials. A party over the limit gets no more until it hands them over.
 */
export interface Dwell extends Of<'dwell'>, OnMaterials {
  readonly longest: Duration;
  /** Ids of the parties that have no time limit. */
  readonly exceptions?: readonly string[];
}

/** Shares out the incoming materials among parties or purposes. Each may receive at most its share. */
export interface Allocation extends Of<'allocation'>, OnMaterials {
  /** `to` is a party's id, or the code of a purpose that an offer names. */
  readonly shares: readonly { readonly to: string; readonly share: Fraction }[];
  /** Shares are calculated from the intake of this many days, including today. */
  readonly days: number;
}

/**
 * Locks a party out after `attempts` refused requests `within` a period. The lockout runs for `lasting`, from the last
 * of them.
 */
export interface Closure {
  readonly attempts: number;
  readonly within: Duration;
  readonly lasting: Duration;
}

/** Extra restrictions that apply when somebody tries to get the materials out of the community. */
export interface BarrierResponse extends Of<'barrier-response'>, Restriction {
  readonly closes?: Closure;
  /** While a barrier covers the materials, only a person with one of these roles may take custody. */
  readonly hands?: readonly Role[];
}

/** Requires a regular report from every party that holds or receives the materials. */
export interface Reporting extends Of<'reporting'>, OnMaterials {
  /** A description of what the report must cover. */
  readonly report: string;
  readonly every: Duration;
  /** If true, a party with an overdue report gets no more of the materials until it reports. */
  readonly closes?: boolean;
  /** Ids of the parties that need not report. */
  readonly exceptions?: readonly string[];
}

export type Clause = Untouchable | CertifiedKeeper | TwoPerson | Dwell | Allocation | BarrierResponse | Reporting;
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
export function partiesIn(clause: Clause): readonly string[] {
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

export const isAbout = ({ materials }: Clause, material: string): boolean =>
  materials === 'all' || materials.includes(material);

export const freesProducts = (clause: Clause): boolean => 'freesProducts' in clause && clause.freesProducts === true;

/** The kinds of clause that also cover products. Time limits, reports and shares end when the material is used up. */
const RESTRICTIONS: readonly ClauseKind[] = ['untouchable', 'certified-keeper', 'two-person', 'barrier-response'];

export const bindsProducts = (clause: Clause): boolean => RESTRICTIONS.includes(clause.kind) && !freesProducts(clause);

/** A material, and all the materials that went into it. */
export interface Composition {
  readonly material: string;
  readonly madeOf?: readonly string[] | undefined;
}

export const materialsWithin = ({ material, madeOf = [] }: Composition): readonly string[] => [material, ...madeOf];

export const appliesTo = (clause: Clause, { material, madeOf = [] }: Composition): boolean =>
  isAbout(clause, material) || (bindsProducts(clause) && madeOf.some((input) => isAbout(clause, input)));

/** The quotas that the given clauses grant for a material. */
export const quotasIn = (clauses: readonly Clause[], material: string): readonly Quota[] =>
  clauses.flatMap((clause) =>
    clause.kind === 'untouchable' && isAbout(clause, material) ? (clause.quotas ?? []) : [],
  );

export const materialsIn = ({ materials }: Clause): readonly string[] => (materials === 'all' ? [] : materials);

const UNITS = ['days', 'hours', 'minutes', 'seconds'] as const;
export const lasting = (duration: Duration): string =>
  UNITS.flatMap((unit) =>
    duration[unit] ? [`${duration[unit]} ${duration[unit] === 1 ? unit.slice(0, -1) : unit}`] : [],
  ).join(' ') || 'no time';

const listed = (words: readonly string[], last: 'and' | 'or'): string =>
  words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} ${last} ${words.at(-1)}`;

/** The clause's rule in English, without the protocol's title or the clause's id. */
function said(clause: Clause): string {
  const materials = clause.materials === 'all' ? 'any material' : clause.materials.join(', ');
  switch (clause.kind) {
    case 'untouchable':
      return `${clause.parties === 'all-external' ? 'No external party' : 'None of the parties it lists'} may acquire ${materials}, as owner or as custodian`;
    case 'certified-keeper':
      return `Only a ${listed(clause.roles, 'or')} may take over ${materials}`;
    case 'two-person':
      return `Nobody passes on ${materials} alone: another ${clause.second} has to confirm it`;
    case 'dwell':
      return `Nobody holds ${materials} for longer than ${lasting(clause.longest)}`;
    case 'allocation':
      return `What comes in of ${materials} within ${lasting({ days: clause.days })} goes to ${listed(
        clause.shares.map(({ to, share }) => `${to} (${share.n}/${share.d})`),
        'and',
      )}, and to nobody else`;
    case 'barrier-response':
      return [
        ...(clause.closes
          ? [
              `After ${clause.closes.attempts} refused requests within ${lasting(clause.closes.within)}, ${materials} is closed to a party for ${lasting(clause.closes.lasting)}`,
            ]
          : []),
        ...(clause.hands
          ? [`While a barrier keeps ${materials} in, only a ${listed(clause.hands, 'or')} takes it over`]
          : []),
      ].join('. ');
    case 'reporting':
      return `Who holds or gets ${materials} reports every ${lasting(clause.every)}: ${clause.report}`;
  }
}

/** Describes a clause in one English sentence, citing its protocol. Parties appear as ids, not names. */
export const wordsOf = (clause: Clause, title: string): string =>
  `${said(clause)}${freesProducts(clause) ? '; products made of it are exempt' : ''} (“${title}”, clause ${clause.id}).`;
