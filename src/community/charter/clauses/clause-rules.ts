// The questions that every kind of clause must answer. None has a default, so that a new kind cannot go unenforced.
import type { Role } from '#kernel';
import type { Acquired, Movement } from './movement.ts';
import type { ClauseOfKind, OnMaterials, ReplaceId } from './terms.ts';

export interface ClauseSetting {
  /** The code of the clause's protocol. */
  readonly protocol: string;
  /** The protocols in force. */
  readonly protocols: readonly {
    readonly protocol: string;
    readonly clauses: readonly (ClauseOfKind<string> & OnMaterials)[];
  }[];
}

interface IntendedRecipient {
  readonly party: string;
  readonly gets: Acquired;
}

/** Who was refused, and what they would have got. A request does not say. */
interface RefusedRecipient {
  readonly party: string;
  readonly passes: Acquired | null;
}

type Allowance = 'wholly' | 'in-kind' | 'nothing';

export interface ClauseRules<C> {
  /**
   * Whether it forbids a movement of a material that it covers. When a lot goes to an outsider, it is also asked about an
   * offer to the giver, since somebody who could not get the lot today may only bring it back.
   */
  readonly denies: (clause: C, movement: Movement, setting: ClauseSetting) => boolean;
  /**
   * What it expressly allows of a movement of a material that it covers. If it is the members', the council's clauses
   * yield to that: all of them, or only those of its own kind.
   */
  readonly allows: (clause: C, movement: Movement, setting: ClauseSetting) => Allowance;
  /** Its rule in English, without a full stop. Refusals store this, so keep a released wording. */
  readonly sentence: (clause: C, materials: string) => string;
  /** Sentences that a refusal adds to the rule, such as what is left of a limit. */
  readonly explain: (clause: C, movement: Movement, setting: ClauseSetting) => readonly string[];
  /** Sentences for a recorded refusal. Each is a condition under which the clause would have allowed the movement. */
  readonly conditionsToAllow: (clause: C, refused: RefusedRecipient) => readonly string[];

  /** Whether it also binds products that are made of its materials. */
  readonly coversProducts: boolean;
  /**
   * Whether the amount matters. If a quota, ration or share counts a handover, it is then asked again when
   * that is reserved or corrected upwards. Those movements have no roles, confirmations or overdue duties.
   */
  readonly limitsAmount: boolean;
  /**
   * Whether a handover that is entered late is also judged by the clause as it stood on that day. Only a clause that needs
   * no past roles, shares or duties can be.
   */
  readonly isJudgedOnItsDay: boolean;
  /** Whether it keeps material in the community. No guardian's suspension then lets that material go to an outsider. */
  readonly keepsMaterialIn: boolean;
  /**
   * What enacting it does to the existing stock. With `holdings`, it is asked about each lot's owner, holder, offer and
   * requests, and forbidden offers and requests lapse. With `duties`, only time limits, reports and shares begin.
   */
  readonly stockReview: 'holdings' | 'duties' | 'none';

  /** Whether it bars parties from a material, and does not just say how it moves. Only then is a refusal a siphon attempt. */
  readonly barsParties: (clause: C) => boolean;
  /** Whether it could refuse a particular outsider although it allows an unknown one. A gate then needs the recipient. */
  readonly dependsOnRecipient: (clause: C) => boolean;
  /** Whether it is aimed at all outsiders. A guardian who represents one may then not suspend it. */
  readonly targetsOutsiders: (clause: C) => boolean;
  /** Whether it closes material to anybody, or asks for reports. The limits on emergency decisions compare these effects. */
  readonly effects: (clause: C) => readonly ('closes' | 'reports')[];

  /** The parties that it means to have the material. Another protocol conflicts with it if it blocks one of them. */
  readonly intendedRecipients: (clause: C) => readonly IntendedRecipient[];
  /** Whether a refusal of this party would hold at any time, for any amount and in any hands. */
  readonly blocksPermanently: (clause: C, party: string) => boolean;
  /** The roles that alone may take the material over, if it demands any. Two such clauses conflict if they share none. */
  readonly requiredRoles: (clause: C) => readonly Role[] | undefined;

  /** Replaces the id of every party that it names. This is also how those parties are found. */
  readonly replaceParties: (clause: C, replace: ReplaceId) => C;
  /** Whether it has lost its point, because an adoption dropped parties from it. */
  readonly appliesToNobody: (clause: C) => boolean;
}
