// What a clause judges: material that would go to a party, with the facts that were loaded for it.
import type { Instant, Quantity, Role } from '#kernel';

/** A material, and all the materials that went into it. */
export interface Composition {
  readonly material: string;
  readonly madeOf?: readonly string[] | undefined;
}

/** What a party acquires: custody (responsibility for the material), ownership (the right to it), or both. */
export type Acquired = 'custody' | 'ownership' | 'ownership-and-custody';

/**
 * How a handover relates to the party's earlier ones. `held`: it gets only custody. `bought`: it gets the ownership of
 * what it holds. `moved`: the lot only passes to it from its own double.
 */
export type TakingStep = 'held' | 'bought' | 'moved';

/** An amount that a party has received or is about to receive. */
export interface Taking {
  readonly material: string;
  /** Always a mass, except under a ration. */
  readonly quantity: Quantity;
  /** When the party received it. Absent while the amount is reserved and on its way. */
  readonly at?: Instant;
  /** When it counts against a quota, if a keeper stated that time. Rations and shares go by `at`. */
  readonly countsAt?: Instant | undefined;
  /** When the quota began, if it was taken before then. It limits only other entries from before that time. */
  readonly countsUntil?: Instant;
  readonly step?: TakingStep | undefined;
}

/** For each party id named in a quota, the amounts that the party and its affiliates have taken. */
export type Takings = Readonly<Record<string, readonly Taking[]>>;

/** The recipient of an allocation, and how much of its shares it has used. */
export interface AllocationUsage {
  /** A party's id, or the code of a purpose. */
  readonly to: string;
  /**
   * Usage of each allocation clause, keyed by `clauseKey`. `yielded` is the total to share out, and `taken` is what
   * this recipient has had so far.
   */
  readonly of: Readonly<Record<string, { readonly yielded: Quantity; readonly taken: Quantity }>>;
}

/** An intake, request, offer or acceptance that would move a material to a party. */
export interface Movement extends Composition {
  readonly act: 'intake' | 'request' | 'offer' | 'acceptance';
  /** Id of the receiving party. */
  readonly party: string;
  /** Whether that party is outside the community (`isExternal`). */
  readonly external: boolean;
  readonly gets: Acquired;
  /** Roles of the person who takes custody. */
  readonly roles: readonly Role[];
  /** One list of roles for each person who has confirmed the handover as a second person. */
  readonly seconded: readonly (readonly Role[])[];
  /** The times of the party's refused requests, oldest first. */
  readonly attempts: readonly Instant[];
  /** Absent if the quantity cannot be expressed as a mass. */
  readonly mass?: Quantity;
  readonly step?: TakingStep | undefined;
  /** Usage of each quota that the party can draw on. Absent if there are none. */
  readonly takings?: Takings;
  /** When it counts against a quota, if that is earlier than `at`. */
  readonly countsAt?: Instant;
  /** The `clauseKey` of each clause under which the party owes a report or has held material for too long. */
  readonly overdue?: readonly string[];
  /** True if a barrier in force covers the material. */
  readonly keptIn?: boolean;
  /** Set when the community is giving the material away, so that allocation clauses apply. */
  readonly allotted?: AllocationUsage;
  /** Set when a member would take the community's material to keep: how much, and what they took before. */
  readonly rationed?: { readonly quantity: Quantity; readonly earlier: readonly Taking[] };
  readonly at: Instant;
}

/** A key that identifies a clause across all protocols. */
export const clauseKey = (protocol: string, clause: string): string => `${protocol} ${clause}`;

/** Whether this act gives the party physical custody. A request, an offer or a change of owner alone does not. */
export const takesCustody = ({ act, gets }: Movement): boolean =>
  (act === 'intake' || act === 'acceptance') && gets !== 'ownership';
