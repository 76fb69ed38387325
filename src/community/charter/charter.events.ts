// What happens to the charter: one quiet stream.
import { describeEvents, type Event, type Instant } from '#kernel';
import type { Sealed } from '#runtime';
import { barrierEvents, type BarrierEvent } from './barrier.ts';
import type { Clause } from './clause.ts';
import { emergencyEvents, type EmergencyEvent, type Unratified } from './emergency.ts';
import { holdEvents, type HoldEvent } from './hold.ts';
import type { Order } from './order.ts';
import type { Rules } from './rules.ts';

/** An invited founder's seat: taken by who accepts the invitation. */
export interface FounderInvitation {
  readonly invitation: string;
  /** SHA-256 of the code, 64 hexadecimal digits. */
  readonly codeHash: string;
  readonly expiresAt: Instant;
}

/** Why a clause may be suspended: nothing else is a reason. */
export const SUSPENSION_GROUNDS = [
  'endangers-people',
  'hits-whom-it-should-not',
  'contradicts-another-clause',
  'cannot-be-carried-out',
] as const;
export type SuspensionGround = (typeof SUSPENSION_GROUNDS)[number];

/** Where a protocol comes from that another community had before: by its proposer’s word, which everybody can check there. */
export interface ProtocolOrigin {
  /** Its name, or its address on the net. */
  readonly community: string;
  /** Code of the protocol there. */
  readonly protocol: string;
  /** Content hash of its text, as the freeze there has stated it. */
  readonly textHash: string;
  /** The protocol's public page there. */
  readonly address?: string;
}

/** A part of the charter that can be changed apart from the others. */
export type Touched = 'rules' | `protocol ${string}` | `barrier ${string}`;

/** What holds in communities that were founded before these could be said: for good, whatever is usual later. */
const UNSAID = {
  charter: { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
  lateSwing: { n: 0, d: 1 },
};

type FoundedBefore = Omit<Extract<CharterEvent, { type: 'CommunityFounded' }>['data'], 'rules'> & {
  readonly rules: Omit<Rules, 'decision' | 'lateSwing'> & { readonly decision: Pick<Rules['decision'], 'ordinary'> };
};
type RefusedBefore = {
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
  | Event<
      'CommunityFounded',
      {
        /** The community's id, also as a party. */
        readonly community: string;
        readonly name: string;
        readonly timeZone: string;
        readonly language: string;
        readonly charterText: string;
        readonly firstFounder: string;
        readonly firstFounderName: Sealed;
        readonly founderInvitations: readonly FounderInvitation[];
        readonly rules: Rules;
        /** The founders start as keepers as well as stewards. */
        readonly foundersAreKeepers?: true;
      }
    >
  /** The invitation `replaces` was not used in time: its seat is offered anew. */
  | Event<'FounderInvitationReplaced', FounderInvitation & { readonly replaces: string }>
  | Event<'CharterAccepted', { readonly person: string; readonly certificate: 1; readonly invitation?: string }>
  | Event<'CommunityInForce', { readonly community: string; readonly founders: readonly string[] }>
  | Event<
      'ProtocolEnacted',
      Unratified & {
        readonly proposal: string;
        /** Code of the protocol, chosen by who drafted it. */
        readonly protocol: string;
        readonly title: string;
        readonly prose: string;
        readonly clauses: readonly Clause[];
        readonly origin?: ProtocolOrigin;
        /** When it ends by itself. */
        readonly until?: Instant;
        /** Of the charter with this protocol in it. */
        readonly charterRevision: number;
      }
    >
  | Event<
      'ProtocolRepealed',
      { readonly proposal: string; readonly protocol: string; readonly charterRevision: number }
    >
  /** It will end by itself, unless it is renewed. */
  | Event<'SunsetAnnounced', { readonly proposal: string; readonly protocol: string; readonly until: Instant }>
  /** Its time was over; `proposal` is the one that had put it in force. */
  | Event<'ProtocolEnded', { readonly proposal: string; readonly protocol: string; readonly charterRevision: number }>
  /** A guardian found the clause faulty: it is suspended, for a time. `charterRevision` is the one that its text made. */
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
  /** A vote has let the suspension stand, for longer. */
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
  /** The time is over: where its text is still in force, the clause binds again. */
  | Event<'SuspensionEnded', { readonly protocol: string; readonly clause: string; readonly charterRevision: number }>
  /** `rules`: all of them, as they are from here on. */
  | Event<'RulesChanged', { readonly proposal: string; readonly rules: Rules; readonly charterRevision: number }>
  | Event<'ResolutionAdopted', { readonly proposal: string; readonly title: string; readonly prose: string }>
  /** What was decided about a person or a party, to be carried out there. The charter itself stays as it is. */
  | Event<'MeasureOrdered', { readonly proposal: string; readonly order: Order }>
  /**
   * What passed was written against a part of the charter that has moved since: nothing is overwritten. `clauses`: those that say something else since;
   * `by`: the proposal that it is superseded by, where there is nothing left to be done.
   */
  | Event<
      'EnactmentRefused',
      {
        readonly proposal: string;
        readonly touched: Touched;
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
      'community.founded.v1': ({ rules, ...founded }: FoundedBefore) => ({
        ...founded,
        rules: { ...rules, decision: { ...rules.decision, charter: UNSAID.charter }, lateSwing: UNSAID.lateSwing },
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
  ResolutionAdopted: { wire: 'community.resolution-adopted.v1', visibility: 'public' },
  MeasureOrdered: { wire: 'community.measure-ordered.v1', visibility: 'public' },
  ...barrierEvents,
  ...emergencyEvents,
  ...holdEvents,
  EnactmentRefused: {
    wire: 'community.enactment-refused.v2',
    visibility: 'public',
    upcasters: {
      'community.enactment-refused.v1': ({ protocol, ...refused }: RefusedBefore) => ({
        ...refused,
        touched: `protocol ${protocol}` as const,
      }),
    },
  },
});
