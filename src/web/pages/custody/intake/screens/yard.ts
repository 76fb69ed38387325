// The data exchanged between the server and the keeper's phone. The yard's screens run on both.
import type { EntryKind } from '#custody/intake/intake.events.ts';
import type { LoadLimit } from '#custody/intake/improbable.ts';
import type { Quantity, Unit } from '#kernel';
import type { Grounds } from '#web/kit/grounds.tsx';

export interface Named {
  readonly id: string;
  readonly name: string;
}

export interface YardMaterial extends Named {
  /** The material's name in the form used in the middle of a sentence. */
  readonly stuff: string;
  readonly wasteCode?: string | null;
  readonly unit: Unit;
  readonly limits: Partial<Record<Unit, LoadLimit>>;
}

export interface YardLot {
  /** A heap that is not recorded yet has a temporary id: `TEMPORARY_LOT_PREFIX` followed by its entry's key. */
  readonly id: string;
  readonly material: string;
  readonly quantity: Quantity;
  readonly location: string;
  readonly owner: string;
  readonly custodian: string;
  /**
   * Why the lot is on hold, in the keeper's language. A lot on hold is still listed, because the hold may end while the
   * phone is offline.
   */
  readonly hold?: string | undefined;
  /** Says that it may be spoiled, once its hold has run out. */
  readonly warning?: string | undefined;
  /** A warning, if the heap is bound by a rule that a fresh load of its material is free of. */
  readonly binds?: string;
}

/** Used instead of a material's code or a party's id when the keeper types a new name. */
export const NEW_NAME_OPTION = ':new';

export const TEMPORARY_LOT_PREFIX = 'entry:';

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
  /** The id of the requested lot, or null if the request is for a quantity instead. */
  readonly lot: string | null;
  readonly quantity: Quantity | null;
  readonly sent: readonly Quantity[];
}

/** All that a keeper needs in order to work without a network. */
export interface Yard {
  readonly keeper: Named;
  readonly position: number;
  /** The server's time, in epoch ms. */
  readonly now: number;
  readonly timeZone: string;
  readonly units: Partial<Record<Unit, readonly [one: string, many: string]>>;
  /** Sorted with the most used first. */
  readonly materials: readonly YardMaterial[];
  /** The parties that can be chosen as a new load's custodian. */
  readonly custodians: readonly Named[];
  readonly owners: readonly Named[];
  readonly actsFor: readonly string[];
  readonly recipients: readonly {
    readonly label: string;
    readonly isMembers?: true;
    readonly recipients: readonly Named[];
  }[];
  /** Says why some members are not among the recipients, and where to read more. */
  readonly notListed?: { readonly text: string; readonly href: string } | undefined;
  /** The recipients that are outside parties, not counting carriers. */
  readonly outsiders: readonly string[];
  /** The recipients whose handovers this keeper records, because they have no account. */
  readonly withoutAccount?: readonly string[];
  readonly maySell?: boolean;
  /** Of the people whose entries wait on this phone, those who are no longer members. Only keepers are told. */
  readonly departed?: readonly Named[];
  /** Whether the keeper can add materials and buyers. */
  readonly mayAdd?: boolean;
  /** A hint that tells the keeper which materials are protected by protocols. */
  readonly protectedHint?: string | undefined;
  /**
   * The places where a load can be unloaded, with the keeper's last choice first. A facility that has no place yet is
   * listed too, under its party id.
   */
  readonly places: readonly (Named & { readonly party: string })[];
  readonly sources: readonly string[];
  readonly heaps: readonly string[];
  /** Those who brought a load come first, the latest at the top. The others follow by name. */
  readonly members: readonly Named[];
  /** The heaps that members' loads last went to, with this keeper's first. */
  readonly memberHeaps: readonly string[];
  /** Whether any load names a member. */
  readonly namesMembers: boolean;
  readonly tares: readonly (Named & { readonly mass: Quantity })[];
  readonly lots: readonly YardLot[];
  readonly offers: readonly YardOffer[];
  readonly requests: readonly YardRequest[];
  /** The amounts of recently corrected loads, by lot id. Zero if the load was struck out. */
  readonly corrected: Readonly<Record<string, Quantity>>;
  readonly openMatters: number;
  /** What to say of a time in the period of each published report. */
  readonly published?: readonly { readonly from: string; readonly to: string; readonly text: string }[];
  /** Each restore from a backup, with the last position that it kept. */
  readonly restores?: readonly { readonly at: string; readonly lastPosition: number }[];
  /** Whether stock that was already here can still be entered. */
  readonly takesOpeningStock?: boolean;
  /** The size limit for photos in bytes, and the messages shown with the photo field. */
  readonly photos?: { readonly limit: number; readonly tooLarge: string; readonly whoSees: string };
}

/** A form's raw input, by field name. */
export type Fields = Readonly<Record<string, string | undefined>>;

/** An entry, ready to be sent. */
export interface Draft {
  readonly kind: EntryKind;
  readonly material: string;
  /** The net quantity, excluding the tare and any refused part. */
  readonly quantity: Quantity;
  readonly lot?: string | undefined;
  readonly party?: string | undefined;
  /** The name of a place that has no id yet. */
  readonly newPlace?: string | undefined;
  readonly newMaterial?: { readonly name: string; readonly wasteCode?: string | undefined } | undefined;
  /** The name of a buyer that has no id yet. */
  readonly newParty?: string | undefined;
  /** Only the keeper of an entry that was made online is asked about a near name. */
  readonly isOnline?: boolean | undefined;
  /** Their answer: an id, a code or `NEW_NAME_OPTION`. */
  readonly meant?: string | undefined;
  /** The local date and time of the movement, if the entry is backdated. */
  readonly when?: string | undefined;
  /** True if the material has already moved. A refusal is then recorded as a report or an open matter. */
  readonly hasMoved?: boolean | undefined;
  /** The local time that the keeper gave for a report. `when` stays, so that the entry meets its first refusal again. */
  readonly leftWhen?: string | undefined;
  readonly explanation?: string | undefined;
  /** The command's other properties. */
  readonly body: Readonly<Record<string, unknown>>;
}

/** The result of validating a form: its errors, and a draft if there are none. */
export interface CheckResult {
  readonly faults: Fields;
  readonly draft: Draft | undefined;
}

/** Asks, in the keeper's language, whether a load was already in its heap at the last stock count. */
export interface CountQuestion {
  readonly text: string;
  readonly yes: string;
  readonly no: string;
}

/** Asks, in the keeper's language, whether a new name means a buyer or material that is already there. */
export interface NearNameQuestion {
  readonly entries: readonly { readonly name: string; readonly href: string; readonly note: string }[];
  readonly advice: string | undefined;
  readonly answers: readonly { readonly value: string; readonly label: string }[];
}

interface Recorded {
  readonly state: 'recorded';
  /** The id of the new lot or offer. */
  readonly id: string;
  readonly position: number;
  /** For a handover: the lot or part that was handed over, and its recipient. */
  readonly went?: { readonly lot: string; readonly to: string };
  /** The material that a typed name turned out to mean. */
  readonly material?: string;
}

interface Refused {
  readonly state: 'refused' | 'open-matter';
  readonly why: string;
  readonly grounds?: Grounds;
  /** Whether it can become a report, if the material has left. */
  readonly mayReport?: boolean;
  /** The id of the report that it became. */
  readonly report?: string;
  /** A question that the keeper must answer before the entry can be recorded. */
  readonly question?: CountQuestion;
  readonly doubt?: NearNameQuestion;
}

export type EntryResult = Recorded | Refused | { readonly state: 'needs-second' };

/** It was on record, but the record has since been restored from an earlier backup. */
interface Lost {
  readonly state: 'lost';
  /** The id that it had, and gets again if it is sent again. */
  readonly id: string | undefined;
}

export interface FilledForm {
  readonly draft: Draft;
  readonly fields: Fields;
  readonly photo?: Blob | undefined;
}

export interface Entry extends FilledForm {
  /** The entry's position in the phone's queue. */
  readonly order: number;
  /** The entry's idempotency key. */
  readonly key: string;
  readonly keeper: string;
  /** Set if the keeper took the entry over from people who have left. */
  readonly takenOver?: { readonly from: readonly string[]; readonly at: number };
  /** When the entry was made, in epoch ms by the server's clock. */
  readonly at: number;
  /** `sent` means that no response has arrived, so the entry may or may not have been recorded. */
  readonly status: EntryResult | Lost | { readonly state: 'waiting' | 'sent' };
  /** When the server answered, in epoch ms by its clock. */
  readonly answeredAt?: number;
}

export const isPending = ({ status }: Entry): boolean => ['waiting', 'sent', 'needs-second'].includes(status.state);

/** An entry can be edited or discarded only if it has definitely not been recorded. */
export const isChangeable = ({ status }: Entry): boolean =>
  ['waiting', 'refused', 'needs-second'].includes(status.state);

/** The id of the element that holds the yard's data as JSON. */
export const YARD_DATA = 'yard-data';
