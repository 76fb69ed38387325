// What the service and the keeper's phone tell each other. Everything in this folder runs in both.
import type { EntryKind, LoadLimit } from '../../index.ts';
import type { Quantity, Unit } from '#kernel';

export interface Named {
  readonly id: string;
  readonly name: string;
}

export interface YardMaterial extends Named {
  /** Its name within a sentence. */
  readonly stuff: string;
  readonly wasteCode?: string | null;
  readonly unit: Unit;
  readonly limits: Partial<Record<Unit, LoadLimit>>;
}

export interface YardLot {
  /** For a heap that is not on record yet: `BEGUN_BY` and the key of its entry. */
  readonly id: string;
  readonly material: string;
  readonly quantity: Quantity;
  readonly location: string;
  readonly owner: string;
  readonly custodian: string;
  /** If it is on hold: why, in the keeper's language. It stays listed, since the hold may end while the phone is offline. */
  readonly hold?: string | undefined;
}

/** In place of a material's code or a party's id: the keeper names a new one. */
export const NAMED_NOW = ':new';

export const BEGUN_BY = 'entry:';

export interface YardOffer extends YardLot {
  readonly transfer: string;
  readonly to: string;
  readonly giver: string;
  readonly passesOwnership: boolean;
  readonly needsSecond: boolean;
  readonly mayAccept: boolean;
  readonly mayConfirm: boolean;
}

export interface YardRequest {
  readonly id: string;
  readonly party: string;
  readonly material: string;
  /** A request names a lot or a quantity. */
  readonly lot: string | null;
  readonly quantity: Quantity | null;
  readonly sent: readonly Quantity[];
}

/** All that a keeper needs in order to work without a network. */
export interface Yard {
  readonly keeper: Named;
  readonly position: number;
  /** The service's time, ms. */
  readonly now: number;
  readonly timeZone: string;
  readonly units: Partial<Record<Unit, readonly [one: string, many: string]>>;
  /** The most used first. */
  readonly materials: readonly YardMaterial[];
  /** Whom a load can be taken in for, and who can own it. */
  readonly custodians: readonly Named[];
  readonly owners: readonly Named[];
  readonly actsFor: readonly string[];
  readonly recipients: readonly { readonly label: string; readonly recipients: readonly Named[] }[];
  /** The recipients that are outside parties, not counting carriers. */
  readonly outsiders: readonly string[];
  /** The recipients whose handovers this keeper records, because they have no account. */
  readonly withoutAccount?: readonly string[];
  /** Whether the keeper can add materials and buyers. */
  readonly mayAdd?: boolean;
  /** Tells them which materials protocols protect. */
  readonly protectedHint?: string | undefined;
  /** These three begin with what the keeper chose last. A facility without a place is listed under its own id. */
  readonly places: readonly (Named & { readonly party: string })[];
  readonly sources: readonly string[];
  readonly heaps: readonly string[];
  readonly tares: readonly (Named & { readonly mass: Quantity })[];
  readonly lots: readonly YardLot[];
  readonly offers: readonly YardOffer[];
  readonly requests: readonly YardRequest[];
  /** By lot: the amounts of recently corrected loads, zero if struck out. */
  readonly corrected: Readonly<Record<string, Quantity>>;
  readonly openMatters: number;
  /** The largest photo in bytes, and what the keeper is told about photos. */
  readonly photos?: { readonly limit: number; readonly tooLarge: string; readonly whoSees: string };
}

/** A form, as it was typed. */
export type Fields = Readonly<Record<string, string | undefined>>;

/** An entry, ready to be sent. */
export interface Draft {
  readonly kind: EntryKind;
  readonly material: string;
  /** What changes hands: without the tare, and without a part that is refused. */
  readonly quantity: Quantity;
  readonly lot?: string | undefined;
  readonly party?: string | undefined;
  /** The name of a place that has no id yet. */
  readonly newPlace?: string | undefined;
  readonly newMaterial?: { readonly name: string; readonly wasteCode?: string | undefined } | undefined;
  /** The name of a buyer that has no id yet. */
  readonly newParty?: string | undefined;
  /** The local date and time, if it happened before the entry was made. */
  readonly when?: string | undefined;
  /** The material has moved, so a refusal has to stay on record. */
  readonly hasMoved?: boolean | undefined;
  /** The command's other properties. */
  readonly body: Readonly<Record<string, unknown>>;
}

/** What a form amounts to: a draft, unless a field has a fault. */
export interface Checked {
  readonly faults: Fields;
  readonly draft: Draft | undefined;
}

/** A protocol that refused an entry, in the keeper's language. */
export interface RefusingRule {
  readonly name: string;
  readonly decided: string;
  readonly link: { readonly href: string; readonly text: string };
}

/** Whether a load was in its heap at the last count, in the keeper's language. */
export interface CountQuestion {
  readonly text: string;
  readonly yes: string;
  readonly no: string;
}

interface Recorded {
  readonly state: 'recorded';
  /** Of the new lot or offer. */
  readonly id: string;
  readonly position: number;
  /** For a handover: the lot or part that went, and its recipient. */
  readonly went?: { readonly lot: string; readonly to: string };
}

interface Refused {
  readonly state: 'refused' | 'open-matter';
  readonly why: string;
  readonly rules?: readonly RefusingRule[];
  /** The entry can be recorded once this is answered. */
  readonly question?: CountQuestion;
}

export type Outcome = Recorded | Refused | { readonly state: 'needs-second' };

export interface Filled {
  readonly draft: Draft;
  readonly fields: Fields;
  readonly photo?: Blob | undefined;
}

export interface Entry extends Filled {
  /** Its place in the phone's queue. */
  readonly order: number;
  /** Its idempotency key. */
  readonly key: string;
  readonly keeper: string;
  /** When it was made, by the service's clock, ms. */
  readonly at: number;
  /** `sent`: no answer has come, so it may or may not be on record. */
  readonly status: Outcome | { readonly state: 'waiting' | 'sent' };
}

export const isPending = ({ status }: Entry): boolean => ['waiting', 'sent', 'needs-second'].includes(status.state);

/** Only what is certainly not on record can be changed or dropped. */
export const isChangeable = ({ status }: Entry): boolean =>
  ['waiting', 'refused', 'needs-second'].includes(status.state);

/** Id of the element that carries the yard as JSON. */
export const YARD_DATA = 'yard-data';
