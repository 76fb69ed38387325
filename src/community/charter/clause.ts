// Clauses: what of a protocol the machine holds people to. Versioned data: a part that an older clause does not have is absent.
import { isUuid, type Duration, type Instant, type Quantity, type Role } from '#kernel';
import type { Fraction } from './decision-rule.ts';

interface Of<Kind extends string> {
  readonly kind: Kind;
  /** Unique within its protocol. */
  readonly id: string;
}

interface OnMaterials {
  /** Codes of the community's catalogue. */
  readonly materials: readonly string[] | 'all';
}

/** A clause on who may get the materials. It also binds whatever is made of them. */
interface Restriction extends OnMaterials {
  /** It binds only the materials that it names. */
  readonly freesProducts?: boolean;
}

/** Materials that external parties may not acquire, be it as owner or as custodian. */
export interface Untouchable extends Of<'untouchable'>, Restriction {
  /** PartyIds that it binds, or every party outside the community. */
  readonly parties: readonly string[] | 'all-external';
  /** PartyIds that this clause, and only this one, leaves free. */
  readonly exceptions: readonly string[];
  /** PartyIds that may take custody under consignment, and never ownership. */
  readonly carriers?: readonly string[];
  /** A party that is free while another protocol is in force: its mandate. */
  readonly mandates?: readonly Mandate[];
  /** Parties that may take so much and no more. */
  readonly quotas?: readonly Quota[];
}

/** What a party, together with its declared affiliates, may take over of a clause's materials within any time of this length. */
export interface Quota {
  readonly party: string;
  /** A mass. */
  readonly quantity: Quantity;
  readonly window: Duration;
}

export interface Mandate {
  readonly party: string;
  /** Code of the protocol that has to be in force. */
  readonly protocol: string;
}

/** Who may take the materials over: persons with one of these roles. */
export interface CertifiedKeeper extends Of<'certified-keeper'>, Restriction {
  readonly roles: readonly Role[];
  /** PartyIds that take over through whom they like. */
  readonly exceptions?: readonly string[];
}

/** What passes from hand to hand does so before a second person. */
export interface TwoPerson extends Of<'two-person'>, Restriction {
  /** What the second person has to be. */
  readonly second: Role;
}

/** Longest time with one custodian. Who has had something for longer gets no more of it until that is handed over. */
export interface Dwell extends Of<'dwell'>, OnMaterials {
  readonly longest: Duration;
  /** PartyIds with whom it may stay. */
  readonly exceptions?: readonly string[];
}

/** To whom or for what the community gives away what comes in of the materials: at most so much of it each. */
export interface Allocation extends Of<'allocation'>, OnMaterials {
  /** `to`: a PartyId, or the code of a purpose that an offer names. */
  readonly shares: readonly { readonly to: string; readonly share: Fraction }[];
  /** What came in during so many days is shared out, today included. */
  readonly days: number;
}

/** So many refused requests of a party within a time close materials to it for a time: from the request that closed them. */
export interface Closure {
  readonly attempts: number;
  readonly within: Duration;
  readonly lasting: Duration;
}

/** How the materials are closed when somebody tries to get them out. */
export interface BarrierResponse extends Of<'barrier-response'>, Restriction {
  readonly closes?: Closure;
  /** While a barrier keeps the materials in, who takes them over has one of these roles. */
  readonly hands?: readonly Role[];
}

/** A report that is due again and again, from who holds or gets the materials. */
export interface Reporting extends Of<'reporting'>, OnMaterials {
  /** What is to be reported, in words. */
  readonly report: string;
  readonly every: Duration;
  /** Who is overdue with it gets no more of the materials until it has reported. */
  readonly closes?: boolean;
  /** PartyIds that need not report. */
  readonly exceptions?: readonly string[];
}

export type Clause = Untouchable | CertifiedKeeper | TwoPerson | Dwell | Allocation | BarrierResponse | Reporting;
export type ClauseKind = Clause['kind'];

/** A protocol's clauses as they bind. */
export interface Binding {
  readonly protocol: string;
  readonly title: string;
  readonly clauses: readonly Clause[];
  /** By id: since when a clause has said what it says. */
  readonly since?: Readonly<Record<string, Instant>>;
  /** Ids of those that are suspended. */
  readonly suspended?: readonly string[];
}

/** PartyIds that a clause names. */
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

/** Time limits, reports and shares are about a material as it is, and end when it is used up. */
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

/** Quotas that clauses give on a material. */
export const quotasIn = (clauses: readonly Clause[], material: string): readonly Quota[] =>
  clauses.flatMap((clause) =>
    clause.kind === 'untouchable' && isAbout(clause, material) ? (clause.quotas ?? []) : [],
  );

/** Codes of materials that a clause names. */
export const materialsIn = ({ materials }: Clause): readonly string[] => (materials === 'all' ? [] : materials);

const UNITS = ['days', 'hours', 'minutes', 'seconds'] as const;
export const lasting = (duration: Duration): string =>
  UNITS.flatMap((unit) =>
    duration[unit] ? [`${duration[unit]} ${duration[unit] === 1 ? unit.slice(0, -1) : unit}`] : [],
  ).join(' ') || 'no time';

const listed = (words: readonly string[], last: 'and' | 'or'): string =>
  words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} ${last} ${words.at(-1)}`;

/** What a clause says, without its place. */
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

/** The clause as a sentence for people; parties stay opaque ids. */
export const wordsOf = (clause: Clause, title: string): string =>
  `${said(clause)}${freesProducts(clause) ? '; products made of it are exempt' : ''} (“${title}”, clause ${clause.id}).`;
