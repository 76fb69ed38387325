// How a tour states who may see an event. It imports nothing from src, so that it can disagree with it.

/**
 * What a reader can be, apart from somebody whom an event concerns. `linked` people have an identity here but are not
 * members: applicants and representatives. The kinds from `member` on are all members.
 */
export const KINDS = [
  'public',
  'linked',
  'member',
  'steward',
  'guardian',
  'keeper',
  'chronicler',
  'arbiter',
  'auditor',
] as const;
export type Kind = (typeof KINDS)[number];

export interface Audience {
  readonly kinds: readonly Kind[];
  /** Fields of the event that name parties. Their representatives see it, and so does a person who is the party. */
  readonly parties?: readonly string[];
  /** Fields of the event that name people who see it. */
  readonly persons?: readonly string[];
  /** Non-members lose sight of it if the charter keeps decisions to members. */
  readonly isDecision?: true;
}

export const EVERYBODY: Audience = { kinds: KINDS };
export const DECISION_READERS: Audience = { kinds: KINDS, isDecision: true };
export const MEMBERS: Audience = { kinds: KINDS.slice(2) };
export const OFFICERS: Audience = { kinds: ['steward', 'guardian', 'auditor'] };
export const STEWARDS_AND_AUDITORS: Audience = { kinds: ['steward', 'auditor'] };
export const AUDITORS: Audience = { kinds: ['auditor'] };

type Data = Readonly<Record<string, unknown>>;

/** Who may see each type of event. Use a function where that depends on the event's data. */
export type Sight = Readonly<Record<string, Audience | ((data: Data) => Audience)>>;

export interface SeenEvent {
  readonly type: string;
  readonly data: unknown;
}

export interface Reader {
  readonly kinds: readonly Kind[];
  /** PersonId. */
  readonly id?: string;
  /** The parties that the reader represents. */
  readonly parties: readonly string[];
}

export function audienceIn(sight: Sight, { type, data }: SeenEvent): Audience {
  const stated = sight[type];
  if (!stated) throw new Error(`no tour says who may see ${type}`);
  return typeof stated === 'function' ? stated(data as Data) : stated;
}

export const idsIn = ({ data }: SeenEvent, fields: readonly string[] = []): unknown[] =>
  fields.flatMap((field) => (data as Data)[field] ?? []);

export function sees(sight: Sight, { kinds, id, parties }: Reader, event: SeenEvent): boolean {
  const audience = audienceIn(sight, event);
  return (
    kinds.some((kind) => audience.kinds.includes(kind)) ||
    idsIn(event, audience.parties).some((party) => party === id || parties.includes(party as string)) ||
    idsIn(event, audience.persons).includes(id)
  );
}
