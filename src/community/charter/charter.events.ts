// The charter's events. They all go to one stream, which rarely changes.
import { describeEvents, type Event, type Instant } from '#kernel';
import type { Encrypted } from '#runtime';
import { barrierEvents, type BarrierEvent } from './barrier.ts';
import type { Clause } from './clause.ts';
import { emergencyEvents, type EmergencyEvent, type Unratified } from './emergency.ts';
import { holdEvents, type HoldEvent } from './hold.ts';
import type { Order, OrderOnRole } from './order.ts';
import { resolutionEvents, type ResolutionEvent } from './resolution.ts';
import type { Rules } from './rules.ts';
import { proposalReaders } from './publicity.ts';
import type { ByCouncil } from './body.ts';

/** An invitation to become one of the community's founders. */
export interface FounderInvitation {
  readonly invitation: string;
  /** SHA-256 hash of the invitation code, as 64 hexadecimal digits. */
  readonly codeHash: string;
  readonly expiresAt: Instant;
}

/** The only grounds on which a clause may be suspended. */
export const SUSPENSION_GROUNDS = [
  'endangers-people',
  'hits-whom-it-should-not',
  'contradicts-another-clause',
  'cannot-be-carried-out',
] as const;
export type SuspensionGround = (typeof SUSPENSION_GROUNDS)[number];

/**
 * Where a protocol was copied from, if it comes from another community. The proposer supplies these details, and anyone
 * can check them against the other community's records.
 */
export interface ProtocolOrigin {
  /** The other community's name or web address. */
  readonly community: string;
  /** The protocol's code in that community. */
  readonly protocol: string;
  /** Content hash of the text, as recorded when that community froze it. */
  readonly textHash: string;
  /** URL of the protocol's public page in that community. */
  readonly address?: string;
}

/** A part of the charter that can change independently of the others. */
export type CharterPart = 'name' | 'text' | 'rules' | `protocol ${string}` | `barrier ${string}`;

/** What the last change is recorded for: each part, each setting of the rules, and the council's changes apart. */
export type TrackedPart = CharterPart | `setting ${string}` | `council ${CharterPart}`;

/** The council's changes are tracked apart, so that they never hold up a proposal of the members. */
export const trackedPartOf = (part: CharterPart, { council }: ByCouncil): TrackedPart =>
  council ? `council ${part}` : part;

/**
 * Defaults for communities founded before these rules existed. They must never change, even if the current defaults do.
 */
const V1_RULE_DEFAULTS = {
  charter: { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
  lateSwing: { n: 0, d: 1 },
};

type CommunityFoundedV1 = Omit<Extract<CharterEvent, { type: 'CommunityFounded' }>['data'], 'rules'> & {
  readonly rules: Omit<Rules, 'decision' | 'lateSwing'> & { readonly decision: Pick<Rules['decision'], 'ordinary'> };
};
type EnactmentRefusedV1 = {
  readonly proposal: string;
  readonly protocol: string;
  readonly reason: 'NeedsRebase';
  readonly frozenAt: number;
  readonly movedTo: number;
};

export type CharterEvent =
  | BarrierEvent
  | EmergencyEvent
  | HoldEvent
  | ResolutionEvent
  | Event<
      'CommunityFounded',
      {
        /** The community's id, which is also its party id. */
        readonly community: string;
        readonly name: string;
        readonly timeZone: string;
        readonly language: string;
        readonly charterText: string;
        readonly firstFounder: string;
        readonly firstFounderName: Encrypted;
        readonly founderInvitations: readonly FounderInvitation[];
        readonly rules: Rules;
        /** The founders start as keepers as well as stewards. */
        readonly foundersAreKeepers?: true;
      }
    >
  /**
   * A new invitation is issued for a founder's seat. `replaces` is the earlier invitation, which expired or was lost.
   */
  | Event<'FounderInvitationReplaced', FounderInvitation & { readonly replaces: string }>
  | Event<'CharterAccepted', { readonly person: string; readonly certificate: 1; readonly invitation?: string }>
  | Event<'CommunityInForce', { readonly community: string; readonly founders: readonly string[] }>
  | Event<
      'ProtocolEnacted',
      Unratified &
        ByCouncil & {
          readonly proposal: string;
          /** The protocol's code, chosen by its author. */
          readonly protocol: string;
          /** The protocol’s title. */
          readonly title: string;
          readonly prose: string;
          /** The rules that the service enforces. */
          readonly clauses: readonly Clause[];
          /** Set if the protocol was copied from another community. */
          readonly origin?: ProtocolOrigin;
          /** When the protocol expires. */
          readonly until?: Instant;
          /** The charter revision that this enactment created. */
          readonly charterRevision: number;
        }
    >
  | Event<
      'ProtocolRepealed',
      ByCouncil & {
        readonly proposal: string;
        readonly protocol: string;
        /** The charter revision that this repeal created. */
        readonly charterRevision: number;
      }
    >
  /** Warns that the protocol will expire unless it is renewed. */
  | Event<'SunsetAnnounced', { readonly proposal: string; readonly protocol: string; readonly until: Instant }>
  /** The protocol has expired. `proposal` is the one that enacted it. */
  | Event<
      'ProtocolEnded',
      {
        readonly proposal: string;
        readonly protocol: string;
        /** The charter revision that this expiry created. */
        readonly charterRevision: number;
      }
    >
  /**
   * A guardian has temporarily suspended a faulty clause. `charterRevision` is the revision that enacted its protocol.
   */
  | Event<
      'ClauseSuspended',
      {
        readonly protocol: string;
        readonly clause: string;
        readonly charterRevision: number;
        readonly ground: SuspensionGround;
        readonly by: string;
        readonly until: Instant;
      }
    >
  /** A vote has confirmed the suspension and extended it. */
  | Event<
      'SuspensionRatified',
      {
        readonly proposal: string;
        readonly protocol: string;
        readonly clause: string;
        readonly charterRevision: number;
        readonly until: Instant;
      }
    >
  /** The suspension has expired. The clause applies again if its protocol is still in force. */
  | Event<'SuspensionEnded', { readonly protocol: string; readonly clause: string; readonly charterRevision: number }>
  /** `rules` is the complete new set of rules. */
  | Event<'RulesChanged', { readonly proposal: string; readonly rules: Rules; readonly charterRevision: number }>
  /** `charterText` is the complete new text. */
  | Event<
      'CharterTextChanged',
      { readonly proposal: string; readonly charterText: string; readonly charterRevision: number }
    >
  /** A vote has changed the community's name. */
  | Event<'CommunityRenamed', { readonly proposal: string; readonly name: string; readonly charterRevision: number }>
  /**
   * A vote has decided something about a person or a party. The order is carried out later, on the stream of that
   * person or party. The charter does not change.
   */
  | Event<
      'MeasureOrdered',
      {
        readonly proposal: string;
        readonly order: Order;
        /** All that an election to a role orders: its grants, starting with `order`, and then its recalls. */
        readonly orders?: readonly OrderOnRole[];
      }
    >
  /**
   * A proposal passed but was not enacted, because the part of the charter that it would change was changed after its
   * text was frozen. `clauses` lists the clauses that changed. If another proposal left nothing to enact, `by` is that
   * proposal's id.
   */
  | Event<
      'EnactmentRefused',
      {
        readonly proposal: string;
        readonly touched: CharterPart;
        readonly reason: 'NeedsRebase' | 'Superseded';
        readonly frozenAt: number;
        readonly movedTo: number;
        readonly clauses?: readonly string[];
        readonly by?: string;
      }
    >;

export const charterEvents = describeEvents<CharterEvent>({
  CommunityFounded: {
    wire: 'community.founded.v2',
    visibility: 'public',
    upcasters: {
      'community.founded.v1': ({ rules, ...founded }: CommunityFoundedV1) => ({
        ...founded,
        rules: {
          ...rules,
          decision: { ...rules.decision, charter: V1_RULE_DEFAULTS.charter },
          lateSwing: V1_RULE_DEFAULTS.lateSwing,
        },
      }),
    },
  },
  FounderInvitationReplaced: { wire: 'community.founder-invitation-replaced.v1', visibility: 'officers' },
  CharterAccepted: { wire: 'community.charter-accepted.v1', visibility: 'public' },
  CommunityInForce: { wire: 'community.in-force.v1', visibility: 'public' },
  ProtocolEnacted: { wire: 'community.protocol-enacted.v1', visibility: 'public' },
  ProtocolRepealed: { wire: 'community.protocol-repealed.v1', visibility: 'public' },
  SunsetAnnounced: { wire: 'community.sunset-announced.v1', visibility: 'public' },
  ProtocolEnded: { wire: 'community.protocol-ended.v1', visibility: 'public' },
  ClauseSuspended: { wire: 'community.clause-suspended.v1', visibility: 'public' },
  SuspensionRatified: { wire: 'community.suspension-ratified.v1', visibility: 'public' },
  SuspensionEnded: { wire: 'community.suspension-ended.v1', visibility: 'public' },
  RulesChanged: { wire: 'community.rules-changed.v1', visibility: 'public' },
  CommunityRenamed: { wire: 'community.renamed.v1', visibility: 'public' },
  CharterTextChanged: { wire: 'community.charter-text-changed.v1', visibility: 'public' },
  ...resolutionEvents,
  MeasureOrdered: { wire: 'community.measure-ordered.v1', visibility: proposalReaders },
  ...barrierEvents,
  ...emergencyEvents,
  ...holdEvents,
  EnactmentRefused: {
    wire: 'community.enactment-refused.v2',
    visibility: proposalReaders,
    upcasters: {
      'community.enactment-refused.v1': ({ protocol, ...refused }: EnactmentRefusedV1) => ({
        ...refused,
        touched: `protocol ${protocol}` as const,
      }),
    },
  },
});
