// The events of a proposal's way from draft to enactment. Its stream carries phases only, so that ballots, which are guarded on it, stay
// undisturbed.
import { describeEvents, type Event, type Instant } from '#kernel';
import type { Clause, DecisionRule, Outcome, Touched, VetoGround } from '#community';
import type { RollCorrections } from '../voting/on-roll.ts';
import type { ProposedText } from './measure.ts';
import type { Frozen, Missed, Extension, Certificate } from '../voting/certificate.ts';

/** One guardian's act. */
export interface Veto {
  readonly guardian: string;
  readonly ground: VetoGround;
  readonly reasons: string;
}

export type ProposalEvent =
  | Event<
      'ProposalDrafted',
      ProposedText & {
        readonly proposal: string;
        readonly proposer: string;
        /** Revision of the charter that the text was written against. */
        readonly writtenAgainst: number;
        /** The proposal by which the text that it takes over is in force. */
        readonly renews?: string;
      }
    >
  /** The text written anew before its freeze, as its revision `textRevision` (1 is the draft, and a rebase is one more). */
  | Event<
      'ProposalRevised',
      ProposedText & {
        readonly proposal: string;
        readonly textRevision: number;
        readonly writtenAgainst: number;
        /** Whether it had come before the public. */
        readonly admitted: boolean;
        /** The amendment that it is, and whose. */
        readonly amendment?: { readonly amendment: string; readonly author: string };
      }
    >
  | Event<'ProposalSubmitted', { readonly proposal: string }>
  /** By a steward, or by the service because so many members sponsor it. */
  | Event<'ProposalAdmitted', { readonly proposal: string; readonly by: string; readonly sponsors?: number }>
  | Event<'ProposalFoundInadmissible', { readonly proposal: string; readonly by: string; readonly reason: string }>
  /** `admitted`: whether it had come before the public. `because`: by the service, as its proposer is no member any more. */
  | Event<
      'ProposalWithdrawn',
      { readonly proposal: string; readonly admitted: boolean; readonly because?: 'proposer-gone' }
    >
  /** `proposer`: who looks after it from here on, as the one `before` is no member any more. */
  | Event<'ProposalTakenOver', { readonly proposal: string; readonly proposer: string; readonly before: string }>
  /** What upheld objections change of the roll that the freeze right after it fixes. */
  | Event<'RollCorrected', RollCorrections & { readonly proposal: string }>
  | Event<'ProposalFrozen', Frozen & { readonly proposal: string }>
  | Event<
      'RollSealed',
      {
        readonly proposal: string;
        readonly size: number;
        readonly root: string;
        readonly opensAt: Instant;
        /** A show of hands decides, so no vote is opened. */
        readonly byHands?: true;
        /** In an emergency: all who could vote ordinarily. */ readonly eligible?: number;
      }
    >
  /** `watched`: signs of the service's life are recorded while it is open. */
  | Event<'VotingOpened', { readonly proposal: string; readonly closesAt: Instant; readonly watched?: true }>
  | Event<
      'ProposalLapsed',
      { readonly proposal: string; readonly reason: 'EmptyRoll' | 'NotOpenedInTime' | 'NotRebasedInTime' }
    >
  /** Nobody has taken it further, or what it waited for has not come about. */
  | Event<
      'ProposalExpired',
      { readonly proposal: string; readonly reason: 'NotPursued' | 'NotEnactedInTime'; readonly admitted: boolean }
    >
  /** Too few were present for an emergency vote, or it did not pass, or a vote was not opened in time, or a session ended without its show of hands: the text can still be voted on. `present`, `eligible`: in an emergency. */
  | Event<
      'ProposalReturned',
      {
        readonly proposal: string;
        readonly reason: 'TooFewPresent' | 'NotOpenedInTime' | 'NotPassed' | 'NotCounted';
        readonly present?: number;
        readonly eligible?: number;
      }
    >
  /** `early`: by a steward, because everybody had voted. */
  | Event<'PollsClosed', { readonly proposal: string; readonly early?: true }>
  /** It turned shortly before the close, which way is not for everybody to know while it is open; or people could not vote, and this is when. */
  | Event<
      'VotingExtended',
      {
        readonly proposal: string;
        readonly reason: Extension;
        readonly missed?: readonly Missed[];
        readonly pollsClosedAt: number;
        readonly closesAt: Instant;
        readonly watched?: true;
      }
    >
  /** Sealed ballots are opened now; `until`: how long trustees have for it, where it is theirs. `again`: the service was away when that time ended. */
  | Event<
      'UnsealingBegan',
      { readonly proposal: string; readonly round: number; readonly until?: Instant; readonly again?: true }
    >
  /** `canvassUntil`: until when papers are counted, where there are any. */
  | Event<
      'VotingClosed',
      { readonly proposal: string; readonly pollsClosedAt: number; readonly canvassUntil?: Instant }
    >
  /** Its time was over while the service was away: it has all of it once more. */
  | Event<'CanvassExtended', { readonly proposal: string; readonly reason: 'Outage'; readonly canvassUntil: Instant }>
  | Event<'CanvassClosed', { readonly proposal: string; readonly reason: 'Complete' | 'TimeOver' }>
  | Event<'ProposalCertified', Certificate & { readonly proposal: string }>
  /** Until then the vote can be disputed; what passed waits. `lot`: what the service's secrets in the lots of arbiters are held to. `again`: as above. `renewable`: of what failed, where an outage at its end would begin it anew. */
  | Event<
      'ProposalContestable',
      {
        readonly proposal: string;
        readonly until: Instant;
        readonly outcome: Outcome;
        readonly lot?: string;
        readonly again?: true;
        readonly renewable?: true;
      }
    >
  /** An emergency's, which is enacted at once: until then its vote can be disputed, and what it has done be undone. `lot`: as above. */
  | Event<'ProposalDisputable', { readonly proposal: string; readonly until: Instant; readonly lot?: string }>
  /** What passed waits; `vetoUntil`: until when guardians may stop it, where they may. `again`: as above. */
  | Event<
      'ProposalTimelocked',
      {
        readonly proposal: string;
        readonly reason: TimelockReason;
        readonly until: Instant;
        readonly vetoUntil?: Instant;
        readonly again?: true;
      }
    >
  /** Nothing stands between it and its enactment any more. */
  | Event<'ProposalReleased', { readonly proposal: string; readonly reason: 'ContestOver' | 'TimelockOver' }>
  | Event<'VetoCast', Veto & { readonly proposal: string }>
  /** By as many guardians as it takes. */
  | Event<'ProposalVetoed', { readonly proposal: string; readonly guardians: readonly string[] }>
  /** The roll of the vote before it decides, in a round of ballots of its own. */
  | Event<
      'OverrideVotingOpened',
      {
        readonly proposal: string;
        readonly round: number;
        readonly rule: DecisionRule;
        readonly closesAt: Instant;
        readonly sealing?: Frozen['sealing'];
        readonly watched?: true;
      }
    >
  /** Its vote is none any more. `enacted`: what it has done is to be undone. */
  | Event<
      'ProposalAnnulled',
      {
        readonly proposal: string;
        readonly dispute: string;
        readonly reason: 'Irregularity' | 'RecountDiffers';
        readonly enacted?: true;
      }
    >
  | Event<'VetoUpheld', { readonly proposal: string; readonly outcome: Outcome }>
  | Event<'ProposalEnacted', { readonly proposal: string; readonly charterRevision: number }>
  /** What it ordered cannot be carried out; `cause`: what the refusal is called, were it asked for now. */
  | Event<'EnactmentFailed', { readonly proposal: string; readonly cause: string }>
  /** `touched`: the part of the charter that has moved, to this revision, since the text was written. */
  | Event<
      'ProposalNeedsRebase',
      {
        readonly proposal: string;
        readonly touched: Touched;
        readonly movedTo: number;
        /** Those that say something else since. */ readonly clauses?: readonly string[];
      }
    >
  /** What it would have done another vote has done meanwhile, or made impossible. */
  | Event<
      'ProposalSuperseded',
      { readonly proposal: string; readonly touched: Touched; readonly movedTo: number; readonly by?: string }
    >
  /** Back to deliberation, with a text written against the charter as it is now. */
  | Event<'ProposalRebased', ProposedText & { readonly proposal: string; readonly writtenAgainst: number }>;

export type TimelockReason = 'Certified' | 'ContestOver' | 'VetoOverridden';

type DraftedBefore = {
  readonly proposal: string;
  readonly kind: 'adopt-protocol';
  readonly proposer: string;
  readonly writtenAgainst: number;
  readonly protocol: string;
  readonly title: string;
  readonly prose: string;
  readonly clauses: readonly Clause[];
};
type FrozenBefore = Omit<Frozen, 'decisionClass'> & { readonly proposal: string };
type NeedsRebaseBefore = { readonly proposal: string; readonly protocol: string; readonly movedTo: number };

export const proposalEvents = describeEvents<ProposalEvent>({
  ProposalDrafted: {
    wire: 'governance.proposal-drafted.v2',
    visibility: 'community',
    upcasters: {
      'governance.proposal-drafted.v1': ({ kind, protocol, clauses, ...drafted }: DraftedBefore) => ({
        ...drafted,
        measure: { kind, protocol, clauses },
      }),
    },
  },
  ProposalRevised: {
    wire: 'governance.proposal-revised.v1',
    visibility: ({ admitted }) => [admitted ? 'public' : 'community'],
  },
  ProposalSubmitted: { wire: 'governance.proposal-submitted.v1', visibility: 'community' },
  ProposalAdmitted: { wire: 'governance.proposal-admitted.v1', visibility: 'public' },
  ProposalFoundInadmissible: { wire: 'governance.proposal-found-inadmissible.v1', visibility: 'community' },
  ProposalWithdrawn: {
    wire: 'governance.proposal-withdrawn.v1',
    visibility: ({ admitted }) => [admitted ? 'public' : 'community'],
  },
  ProposalTakenOver: { wire: 'governance.proposal-taken-over.v1', visibility: 'public' },
  RollCorrected: { wire: 'governance.roll-corrected.v1', visibility: 'community' },
  ProposalFrozen: {
    wire: 'governance.proposal-frozen.v2',
    visibility: 'public',
    upcasters: {
      'governance.proposal-frozen.v1': (frozen: FrozenBefore) => ({ ...frozen, decisionClass: 'ordinary' as const }),
    },
  },
  RollSealed: { wire: 'governance.roll-sealed.v1', visibility: 'public' },
  VotingOpened: { wire: 'governance.voting-opened.v1', visibility: 'public' },
  ProposalLapsed: { wire: 'governance.proposal-lapsed.v1', visibility: 'public' },
  ProposalReturned: { wire: 'governance.proposal-returned.v1', visibility: 'public' },
  ProposalExpired: {
    wire: 'governance.proposal-expired.v1',
    visibility: ({ admitted }) => [admitted ? 'public' : 'community'],
  },
  ProposalSuperseded: { wire: 'governance.proposal-superseded.v1', visibility: 'public' },
  PollsClosed: { wire: 'governance.polls-closed.v1', visibility: 'public' },
  VotingExtended: { wire: 'governance.voting-extended.v1', visibility: 'public' },
  UnsealingBegan: { wire: 'governance.unsealing-began.v1', visibility: 'public' },
  VotingClosed: { wire: 'governance.voting-closed.v1', visibility: 'public' },
  CanvassExtended: { wire: 'governance.canvass-extended.v1', visibility: 'public' },
  CanvassClosed: { wire: 'governance.canvass-closed.v1', visibility: 'public' },
  ProposalCertified: { wire: 'governance.proposal-certified.v1', visibility: 'public' },
  ProposalContestable: { wire: 'governance.proposal-contestable.v1', visibility: 'public' },
  ProposalDisputable: { wire: 'governance.proposal-disputable.v1', visibility: 'public' },
  ProposalTimelocked: { wire: 'governance.proposal-timelocked.v1', visibility: 'public' },
  ProposalReleased: { wire: 'governance.proposal-released.v1', visibility: 'public' },
  VetoCast: { wire: 'governance.veto-cast.v1', visibility: 'public' },
  ProposalVetoed: { wire: 'governance.proposal-vetoed.v1', visibility: 'public' },
  OverrideVotingOpened: { wire: 'governance.override-voting-opened.v1', visibility: 'public' },
  ProposalAnnulled: { wire: 'governance.proposal-annulled.v1', visibility: 'public' },
  VetoUpheld: { wire: 'governance.veto-upheld.v1', visibility: 'public' },
  ProposalEnacted: { wire: 'governance.proposal-enacted.v1', visibility: 'public' },
  EnactmentFailed: { wire: 'governance.enactment-failed.v1', visibility: 'public' },
  ProposalNeedsRebase: {
    wire: 'governance.proposal-needs-rebase.v2',
    visibility: 'public',
    upcasters: {
      'governance.proposal-needs-rebase.v1': ({ protocol, ...needed }: NeedsRebaseBefore) => ({
        ...needed,
        touched: `protocol ${protocol}` as const,
      }),
    },
  },
  ProposalRebased: { wire: 'governance.proposal-rebased.v1', visibility: 'public' },
});
