// Evaluation: what the clauses in force say to something that somebody is about to do. Pure; it names all clauses that deny it.
import {
  add,
  compare,
  instantOf,
  msOf,
  msOfDuration,
  subtract,
  times,
  type Instant,
  type Quantity,
  type Role,
} from '#kernel';
import {
  appliesTo,
  isAbout,
  lasting,
  wordsOf,
  type Allocation,
  type BarrierResponse,
  type Binding,
  type Clause,
  type Closure,
  type Composition,
  type Quota,
  type Untouchable,
} from './clause.ts';

/** As what a party gets a material: responsible for it, with the right to it, or both. */
export type Acquired = 'custody' | 'ownership' | 'ownership-and-custody';

/** What a party has taken over, or is about to. */
export interface Taking {
  readonly material: string;
  readonly mass: Quantity;
  /** When it took it over. Absent: it has been reserved, and is on its way. */
  readonly at?: Instant;
}

/** By the PartyId that a quota names: what that party and its affiliates have taken. */
export type Takings = Readonly<Record<string, readonly Taking[]>>;

/** What somebody, or a purpose, would take of its shares. */
export interface Allotted {
  /** A PartyId, or the code of a purpose. */
  readonly to: string;
  /** By `clauseKey`: what there was to be shared out, and what was taken of it already. */
  readonly of: Readonly<Record<string, { readonly yielded: Quantity; readonly taken: Quantity }>>;
}

/** A material is about to come to a party, or is wished to. */
export interface Movement extends Composition {
  readonly act: 'intake' | 'request' | 'offer' | 'acceptance';
  /** PartyId of who would get it. */
  readonly party: string;
  /** Whether that party is outside the community (`isExternal`). */
  readonly external: boolean;
  readonly gets: Acquired;
  /** Roles of the person who takes it over. */
  readonly roles: readonly Role[];
  /** Roles of each other person who has confirmed it. */
  readonly seconded: readonly (readonly Role[])[];
  /** When the party's requests were refused, in order. */
  readonly attempts: readonly Instant[];
  /** How much it is; absent where it has no mass. */
  readonly mass?: Quantity;
  /** Of the quotas that the party can draw on. Absent: of none. */
  readonly takings?: Takings;
  /** Clauses by which something is overdue from the party, as `clauseKey` names them. */
  readonly overdue?: readonly string[];
  /** A barrier stands that keeps the material in. */
  readonly keptIn?: boolean;
  /** Where the community gives it away. */
  readonly allotted?: Allotted;
  readonly at: Instant;
}

/** A material has been with a party since some time. */
export interface Stay {
  readonly act: 'stay';
  readonly material: string;
  readonly party: string;
  readonly since: Instant;
  readonly at: Instant;
}

/** Whether what a clause wants reported has been reported in time. */
export interface Due {
  readonly act: 'due';
  readonly protocol: string;
  readonly clause: string;
  /** The last report, or when the clause came to ask for one, if that was later. */
  readonly last: Instant;
  readonly at: Instant;
}

export type Judged = Movement | Stay | Due;

export interface Denial {
  readonly protocol: string;
  /** Id of the clause within the protocol. */
  readonly clause: string;
  /** The clause as a sentence. */
  readonly words: string;
}

export type Verdict = { readonly allowed: true } | { readonly allowed: false; readonly denied: readonly Denial[] };

/** Names a clause among those of all protocols. */
export const clauseKey = (protocol: string, clause: string): string => `${protocol} ${clause}`;

/** Whether somebody takes it into hands by this very act. */
const isTakenOver = ({ act, gets }: Movement): boolean =>
  (act === 'intake' || act === 'acceptance') && gets !== 'ownership';

const past = (since: Instant, by: Parameters<typeof msOfDuration>[0]): number => msOf(since) + msOfDuration(by);

/** The quotas of a clause that a movement can draw on. There are none for an intake, without a mass, or for a product of its materials. */
const quotasFor = (clause: Untouchable, { act, material, mass, takings = {} }: Movement): readonly Quota[] =>
  act === 'intake' || mass === undefined || !isAbout(clause, material)
    ? []
    : (clause.quotas ?? []).filter(({ party }) => Object.hasOwn(takings, party));

/** What counts towards a quota, in its unit: everything on its way, and what was taken within the window that ends now. */
export function takenUnder(
  { window, quantity }: Quota,
  clause: Untouchable,
  takings: readonly Taking[],
  at: Instant,
): Quantity {
  const counts = (taking: Taking): boolean =>
    isAbout(clause, taking.material) && (taking.at === undefined || msOf(at) < past(taking.at, window));
  return takings.filter(counts).reduce((sum, { mass }) => add(sum, mass), { amount: '0', unit: quantity.unit });
}

/** Whether a movement stays within every quota that it draws on, and draws on one. */
function isWithinQuotas(clause: Untouchable, movement: Movement): boolean {
  const { mass, takings = {}, at } = movement;
  const quotas = quotasFor(clause, movement);
  return (
    mass !== undefined &&
    quotas.length > 0 &&
    quotas.every(
      (quota) => compare(add(takenUnder(quota, clause, takings[quota.party] ?? [], at), mass), quota.quantity) <= 0,
    )
  );
}

function lifts(clause: Untouchable, movement: Movement, protocols: readonly Binding[]): boolean {
  const { party, gets } = movement;
  const { exceptions, carriers = [], mandates = [] } = clause;
  if (exceptions.includes(party) || (gets === 'custody' && carriers.includes(party))) return true;
  if (
    mandates.some(
      (mandate) => mandate.party === party && protocols.some(({ protocol }) => protocol === mandate.protocol),
    )
  )
    return true;
  return isWithinQuotas(clause, movement);
}

/** The clause as a sentence, and what is left of the quotas that did not suffice. */
function saidTo(judged: Judged, clause: Clause, { protocol, title }: Binding): string {
  const inherited =
    'material' in judged && !isAbout(clause, judged.material) ? ` This also binds ${judged.material} made of it.` : '';
  const words = wordsOf(clause, title) + inherited;
  if (clause.kind === 'dwell' && judged.act !== 'stay')
    return `${words} The party has had some for longer, and gets no more until that is handed over.`;
  if (clause.kind === 'reporting' && judged.act !== 'due')
    return `${words} The party is overdue with it, and gets no more until it has reported.`;
  if (clause.kind === 'barrier-response' && 'attempts' in judged) {
    const until = closedUntil(judged.attempts, clause, judged.at);
    return until === undefined ? words : `${words} It is closed to the party until ${instantOf(until)}.`;
  }
  if (clause.kind === 'allocation' && 'allotted' in judged) {
    const { yielded, taken } = judged.allotted?.of[clauseKey(protocol, clause.id)] ?? {};
    return yielded && taken
      ? `${words} Of ${yielded.amount} ${yielded.unit} that came in, ${taken.amount} have gone there.`
      : words;
  }
  if (clause.kind !== 'untouchable' || !('external' in judged)) return words;
  const left = quotasFor(clause, judged).map((quota) => {
    const { amount, unit } = subtract(
      quota.quantity,
      takenUnder(quota, clause, judged.takings?.[quota.party] ?? [], judged.at),
    );
    return ` Of a quota of ${quota.quantity.amount} ${unit} within ${lasting(quota.window)}, ${amount.startsWith('-') ? '0' : amount} ${unit} are left.`;
  });
  return words + left.join('');
}

/** The last of a party's attempts with which there were as many within the time as a closure asks for, by its index; -1: there never were. */
const closingOne = (attempts: readonly Instant[], { attempts: many, within }: Closure, at: Instant): number =>
  attempts.findLastIndex((last, i) => {
    const first = attempts[i - many + 1];
    return first !== undefined && last <= at && msOf(last) <= past(first, within);
  });

/** Until when a party's attempts have closed something to it; undefined where it is open. */
function closedUntil(attempts: readonly Instant[], { closes }: BarrierResponse, at: Instant): number | undefined {
  if (!closes) return undefined;
  const last = attempts[closingOne(attempts, closes, at)];
  const until = last === undefined ? 0 : past(last, closes.lasting);
  return msOf(at) < until ? until : undefined;
}

/** Of attempts in order, those that closures can count still: by each of them the last ones, and those that have closed something last. */
export function attemptsCounted(attempts: readonly Instant[], closures: readonly Closure[]): readonly Instant[] {
  const ends = closures.flatMap((one) =>
    [attempts.length - 1, closingOne(attempts, one, attempts.at(-1) ?? '')].map((end) => ({ end, many: one.attempts })),
  );
  return attempts.filter((_, i) => ends.some(({ end, many }) => i <= end && i > end - many));
}

/** taken + mass > share × yielded, in whole multiples. What has no mass is no part of any share. */
function exceedsShare(
  { shares }: Allocation,
  { to }: Allotted,
  { yielded, taken }: Allotted['of'][string],
  mass: Quantity | undefined,
): boolean {
  const { n, d } = shares.find((one) => one.to === to)?.share ?? { n: 0, d: 1 };
  return mass === undefined || compare(times(add(taken, mass), d), times(yielded, n)) > 0;
}

function deniesMovement(clause: Clause, protocol: string, movement: Movement, protocols: readonly Binding[]): boolean {
  const { party, external, roles, seconded, gets, overdue = [] } = movement;
  switch (clause.kind) {
    case 'untouchable':
      return (
        (clause.parties === 'all-external' ? external : clause.parties.includes(party)) &&
        !lifts(clause, movement, protocols)
      );
    case 'certified-keeper':
      return (
        isTakenOver(movement) &&
        !(clause.exceptions ?? []).includes(party) &&
        !clause.roles.some((role) => roles.includes(role))
      );
    case 'two-person':
      return movement.act === 'acceptance' && !seconded.some((second) => second.includes(clause.second));
    case 'barrier-response':
      return (
        (external && closedUntil(movement.attempts, clause, movement.at) !== undefined) ||
        (movement.keptIn === true &&
          clause.hands !== undefined &&
          isTakenOver(movement) &&
          !clause.hands.some((role) => roles.includes(role)))
      );
    case 'dwell':
      return (
        gets !== 'ownership' &&
        !(clause.exceptions ?? []).includes(party) &&
        overdue.includes(clauseKey(protocol, clause.id))
      );
    case 'allocation': {
      const { allotted, mass } = movement;
      const stands = allotted?.of[clauseKey(protocol, clause.id)];
      return allotted !== undefined && stands !== undefined && exceedsShare(clause, allotted, stands, mass);
    }
    case 'reporting':
      return (
        clause.closes === true &&
        gets !== 'ownership' &&
        !(clause.exceptions ?? []).includes(party) &&
        overdue.includes(clauseKey(protocol, clause.id))
      );
    default:
      return false;
  }
}

function denies(
  clause: Clause,
  { protocol, since = {} }: Binding,
  judged: Judged,
  protocols: readonly Binding[],
): boolean {
  if (judged.act === 'due') {
    return (
      clause.kind === 'reporting' &&
      judged.protocol === protocol &&
      judged.clause === clause.id &&
      msOf(judged.at) >= past(judged.last, clause.every)
    );
  }
  if (!appliesTo(clause, judged)) return false;
  if (judged.act === 'stay') {
    const from = since[clause.id];
    const counted = from !== undefined && from > judged.since ? from : judged.since;
    return (
      clause.kind === 'dwell' &&
      !(clause.exceptions ?? []).includes(judged.party) &&
      msOf(judged.at) >= past(counted, clause.longest)
    );
  }
  return deniesMovement(clause, protocol, judged, protocols);
}

/** A suspended clause binds nobody; but by a suspension nothing untouchable gets out: until there is a vote, all that is said of it binds everybody outside. */
const bindThough = (protocols: readonly Binding[], judged: Judged): boolean =>
  'external' in judged &&
  judged.external &&
  protocols.some(({ clauses }) => clauses.some((clause) => clause.kind === 'untouchable' && appliesTo(clause, judged)));

/** Deny wins; an exception lifts only its own clause. All clauses that deny are named. */
export function evaluate(protocols: readonly Binding[], judged: Judged): Verdict {
  const allBind = bindThough(protocols, judged);
  const denied = protocols.flatMap((binding) =>
    binding.clauses
      .filter(
        (clause) =>
          denies(clause, binding, judged, protocols) && (allBind || !(binding.suspended ?? []).includes(clause.id)),
      )
      .map((clause) => ({ protocol: binding.protocol, clause: clause.id, words: saidTo(judged, clause, binding) })),
  );
  return denied.length === 0 ? { allowed: true } : { allowed: false, denied };
}
