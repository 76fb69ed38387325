// The events of a proposal from draft to enactment. The proposal's stream holds only phase changes. A ballot is
// accepted only if this stream has not changed in the meantime, so more frequent events would force ballots to be
// retried.
import { describeEvents, type Event, type Instant } from '#kernel';
import {
  proposalReaders,
  type Clause,
  type DecisionRule,
  type Outcome,
  type CharterPart,
  type VetoGround,
} from '#community';
import type { Encrypted } from '#runtime';
import type { RollCorrections } from './on-roll.ts';
import { proposalStream } from './proposal.ts';
import { type ProposedText, runoffOf } from './measure.ts';
import type { FrozenTerms, MissedPeriod, Extension, Certificate } from './certificate.ts';
import { runoffStream } from './runoff.events.ts';

/** Who may read a proposal, one of its revisions, or a comment on it. */
export type Shown = 'community' | 'public';

/** One guardian's veto. */
export interface Veto {
  readonly guardian: string;
  readonly ground: VetoGround;
  readonly reasons: string;
}

export interface ElectionFailure {
  /** In an election, who did not get or lose the role, each with the name of the rejection that prevented it. */
  readonly undone?: readonly { readonly person: string; readonly cause: string }[];
  /** Set if the rest of the election was carried out. */
  readonly partly?: true;
}

export type ProposalEvent =
  | Event<
      'ProposalDrafted',
      ProposedText & {
        readonly proposal: string;
        /** Id of the member who wrote it. */
        readonly proposer: string;
        /** The charter revision that the text is based on. */
        readonly writtenAgainst: number;
        /** For a renewal, the proposal that enacted the text being renewed. */
        readonly renews?: string;
        /** For a copy made to correct a text, the proposal whose vote was taken back. */
        readonly corrects?: string;
        /** Id of the agenda item that it was written for. */
        readonly forItem?: string;
      }
    >
  /**
   * The text was revised before the freeze. `textRevision` is 1 for the draft, and rises with each revision or rebase.
   */
  | Event<
      'ProposalRevised',
      ProposedText & {
        readonly proposal: string;
        readonly textRevision: number;
        readonly writtenAgainst: number;
        /** Whether the proposal had been admitted. Until then, only members can read it. */
        readonly admitted: boolean;
        /** The accepted amendment that this revision came from, and its author. */
        readonly amendment?: { readonly amendment: string; readonly author: string };
      }
    >
  /** Tells members which file an id in the text's `attachments` stands for. It follows the revision that adds the id. */
  | Event<
      'AttachmentAdded',
      {
        readonly proposal: string;
        readonly attachment: string;
        /** The file's hash in the evidence store. */
        readonly hash: string;
        readonly name: Encrypted;
        /** In bytes. */
        readonly size: number;
        readonly mediaType: string;
      }
    >
  | Event<'AttachmentRemoved', { readonly proposal: string; readonly attachment: string }>
  | Event<'ProposalSubmitted', { readonly proposal: string }>
  /** Admitted by a steward, or by the service because enough members sponsor it. */
  | Event<'ProposalAdmitted', { readonly proposal: string; readonly by: string; readonly sponsors?: number }>
  | Event<'ProposalFoundInadmissible', { readonly proposal: string; readonly by: string; readonly reason: string }>
  /**
   * `admitted` says whether the proposal had been admitted. `because` is set if the service withdrew it after its proposer
   * left.
   */
  | Event<
      'ProposalWithdrawn',
      {
        readonly proposal: string;
        readonly admitted: boolean;
        readonly because?: 'proposer-gone';
        /** If its proposer took the vote back, the copy that they are to correct. */
        readonly correctedBy?: string;
        /** Set if it was a motion from the floor, and its ballot had begun. */
        readonly inRoom?: true;
      }
    >
  /** `proposer` takes over from `before`, who is no longer a member. */
  | Event<'ProposalTakenOver', { readonly proposal: string; readonly proposer: string; readonly before: string }>
  /** The changes to the roll from upheld objections. Recorded just before the freeze. */
  | Event<'RollCorrected', RollCorrections & { readonly proposal: string }>
  /** The roll of a council's vote. Recorded just before the freeze. */
  | Event<
      'CouncilListed',
      {
        readonly proposal: string;
        /** The ids of the stewards in office, sorted. */
        readonly councillors: readonly string[];
      }
    >
  | Event<'ProposalFrozen', FrozenTerms & { readonly proposal: string }>
  | Event<
      'RollSealed',
      {
        readonly proposal: string;
        readonly size: number;
        readonly root: string;
        readonly opensAt: Instant;
        /** Set if the proposal is decided by a show of hands, so that no online vote is opened. */
        readonly byHands?: true;
        /** In an emergency vote, the number of people who could vote in an ordinary one. */ readonly eligible?: number;
        /** In an election that replaces a role’s holders, the ids of those who held it at the freeze. */
        readonly holders?: readonly string[];
        /** Set if they are replaced even when a winner leaves before taking the seat. Votes called before 1.1 lack it. */
        readonly replacesDespiteLeavers?: true;
        /** Set if it also ends the terms won in elections called before it. Votes called before 2.0 lack it. */
        readonly endsEarlierTerms?: true;
      }
    >
  | Event<
      'VotingOpened',
      {
        readonly proposal: string;
        /** When the vote closes, unless it is extended or closed early. */
        readonly closesAt: Instant;
        /** Set if an outage would extend the vote. */
        readonly watched?: true;
        /** Set if a meeting holds the vote. Nobody is then notified that it opens or closes. */
        readonly inRoom?: true;
      }
    >
  | Event<
      'ProposalLapsed',
      { readonly proposal: string; readonly reason: 'EmptyRoll' | 'NotOpenedInTime' | 'NotRebasedInTime' }
    >
  /** The proposal was inactive for too long, or the proposals it requires were not enacted in time. */
  | Event<
      'ProposalExpired',
      { readonly proposal: string; readonly reason: 'NotPursued' | 'NotEnactedInTime'; readonly admitted: boolean }
    >
  /**
   * The proposal returns to deliberation and can be voted on again. `reason` says why. `TooFewPresent`: too few members
   * attended an emergency vote. `NotPassed`: an emergency vote failed. `NotOpenedInTime`: the vote did not open in
   * time. `NotCounted`: the session ended without its show of hands. `NotDecided`: a vote in the room lacked only its
   * quorum or the majority of all members. `CouncilChanged`: councillors who left office without voting could have
   * carried it. `Disowned`, `TakenBack`: the record of a vote at the council’s table no longer stands. `Interrupted`:
   * the service was down during a vote in the room. `present` and `eligible` are set only for an emergency vote.
   */
  | Event<
      'ProposalReturned',
      {
        readonly proposal: string;
        readonly reason: ReturnReason;
        readonly present?: number;
        readonly eligible?: number;
      }
    >
  /**
   * `early` means that the polls closed because everyone had voted: on the roll or, at a meeting, in the room.
   * `atTable` means that they had done so at the council’s table.
   */
  | Event<'PollsClosed', { readonly proposal: string; readonly early?: true; readonly atTable?: true }>
  /**
   * The vote was extended, because of an outage or because the outcome changed just before the close (a late swing).
   * The event does not say which way it changed, since the vote is still open. `missed` lists the outages.
   */
  | Event<
      'VotingExtended',
      {
        readonly proposal: string;
        readonly reason: Extension;
        readonly missed?: readonly MissedPeriod[];
        /** The position of the `PollsClosed` that this undoes, or 0 if the vote was extended before its deadline. */
        readonly pollsClosedAt: number;
        readonly closesAt: Instant;
        readonly watched?: true;
      }
    >
  /**
   * Sealed ballots can now be opened. `until` is the trustees' deadline, if there are trustees. `again` means that an
   * outage has moved it.
   */
  | Event<
      'UnsealingBegan',
      { readonly proposal: string; readonly round: number; readonly until?: Instant; readonly again?: true }
    >
  /** `canvassUntil` is the deadline for counting paper ballots, if the vote takes them. */
  | Event<
      'VotingClosed',
      {
        readonly proposal: string;
        readonly pollsClosedAt: number;
        readonly canvassUntil?: Instant;
        /** Only before 3.0, which made up just the first outage: every long outage during the vote. */
        readonly missed?: readonly MissedPeriod[];
      }
    >
  /** The deadline for counting paper ballots was moved, to make up for an outage. */
  | Event<'CanvassExtended', { readonly proposal: string; readonly reason: 'Outage'; readonly canvassUntil: Instant }>
  | Event<'CanvassClosed', { readonly proposal: string; readonly reason: 'Complete' | 'TimeOver' }>
  | Event<'ProposalCertified', Certificate & { readonly proposal: string }>
  /**
   * The vote can be disputed, and enactment waits, until `until`. `again` means that an outage has moved that
   * deadline. `renewable` means that the proposal failed, but an outage would still move it.
   */
  | Event<
      'ProposalContestable',
      {
        readonly proposal: string;
        readonly until: Instant;
        readonly outcome: Outcome;
        /** The service’s commitment to its secrets for drawing arbiters. It is not a lot of material. */
        readonly lot?: string;
        readonly again?: true;
        readonly renewable?: true;
        /** Set if a dispute is unsettled, so that enactment waits for that too. */
        readonly disputed?: true;
      }
    >
  /** An emergency decision is enacted at once, but can be disputed and undone until `until`. */
  | Event<
      'ProposalDisputable',
      {
        readonly proposal: string;
        readonly until: Instant;
        /** The service’s commitment to its secrets for drawing arbiters. It is not a lot of material. */
        readonly lot?: string;
      }
    >
  /**
   * A passed proposal waits before enactment. `vetoUntil` is the guardians' deadline, if they can veto. `again` means
   * that an outage has moved it.
   */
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
  /** The waiting periods are over, and the proposal can be enacted. */
  | Event<'ProposalReleased', { readonly proposal: string; readonly reason: 'ContestOver' | 'TimelockOver' }>
  | Event<'VetoCast', Veto & { readonly proposal: string }>
  /** Enough guardians have cast a veto. */
  | Event<'ProposalVetoed', { readonly proposal: string; readonly guardians: readonly string[] }>
  /** A new round of voting, on the same roll, decides whether to override the veto. */
  | Event<
      'OverrideVotingOpened',
      {
        readonly proposal: string;
        readonly round: number;
        readonly rule: DecisionRule;
        readonly closesAt: Instant;
        readonly sealing?: FrozenTerms['sealing'];
        readonly watched?: true;
      }
    >
  /** The vote is void. `enacted` means that its effects have to be undone. */
  | Event<
      'ProposalAnnulled',
      {
        readonly proposal: string;
        readonly dispute: string;
        readonly reason: 'Irregularity' | 'RecountDiffers';
        readonly enacted?: true;
      }
    >
  /** `outcome` is that of the vote to override the veto. A council's decision gets no such vote. */
  | Event<'VetoUpheld', { readonly proposal: string; readonly outcome?: Outcome }>
  | Event<
      'ProposalEnacted',
      {
        readonly proposal: string;
        /** The charter’s revision after the enactment. */
        readonly charterRevision: number;
      }
    >
  /** The measure cannot be carried out. `cause` is the name of the rejection that prevents it. */
  | Event<'EnactmentFailed', { readonly proposal: string; readonly cause: string } & ElectionFailure>
  /**
   * The charter has changed since the proposal was written.
   * `touched` is the part that changed, and `movedTo` is the charter revision that changed it.
   */
  | Event<
      'ProposalNeedsRebase',
      {
        readonly proposal: string;
        readonly touched: CharterPart;
        readonly movedTo: number;
        /** The clauses that have changed. */ readonly clauses?: readonly string[];
      }
    >
  /** Another vote has already done what this proposal would do, or has made it impossible. */
  | Event<
      'ProposalSuperseded',
      { readonly proposal: string; readonly touched: CharterPart; readonly movedTo: number; readonly by?: string }
    >
  /** The text was rewritten against the current charter, and the proposal returns to deliberation. */
  | Event<'ProposalRebased', ProposedText & { readonly proposal: string; readonly writtenAgainst: number }>;

export type ReturnReason =
  | 'TooFewPresent'
  | 'NotOpenedInTime'
  | 'NotPassed'
  | 'NotCounted'
  | 'NotDecided'
  | 'CouncilChanged'
  | 'Disowned'
  | 'TakenBack'
  | 'Interrupted';

export type TimelockReason = 'Certified' | 'ContestOver' | 'VetoOverridden';

type ProposalDraftedV1 = {
  readonly proposal: string;
  readonly kind: 'adopt-protocol';
  readonly proposer: string;
  readonly writtenAgainst: number;
  readonly protocol: string;
  readonly title: string;
  readonly prose: string;
  readonly clauses: readonly Clause[];
};
type ProposalFrozenV1 = Omit<FrozenTerms, 'decisionClass'> & { readonly proposal: string };
type ProposalNeedsRebaseV1 = { readonly proposal: string; readonly protocol: string; readonly movedTo: number };

const readersIfAdmitted = (data: { readonly proposal: string; readonly admitted: boolean }) =>
  data.admitted ? proposalReaders(data) : (['community'] as const);

export const proposalEvents = describeEvents<ProposalEvent>({
  ProposalDrafted: {
    wire: 'governance.proposal-drafted.v2',
    visibility: 'community',
    touches: ({ measure }) => [runoffOf(measure) ?? []].flat().map(({ of }) => runoffStream(of)),
    upcasters: {
      'governance.proposal-drafted.v1': ({ kind, protocol, clauses, ...drafted }: ProposalDraftedV1) => ({
        ...drafted,
        measure: { kind, protocol, clauses },
      }),
    },
  },
  ProposalRevised: { wire: 'governance.proposal-revised.v1', visibility: readersIfAdmitted },
  AttachmentAdded: { wire: 'governance.attachment-added.v1', visibility: 'community' },
  AttachmentRemoved: { wire: 'governance.attachment-removed.v1', visibility: 'community' },
  ProposalSubmitted: { wire: 'governance.proposal-submitted.v1', visibility: 'community' },
  ProposalAdmitted: { wire: 'governance.proposal-admitted.v1', visibility: proposalReaders },
  ProposalFoundInadmissible: { wire: 'governance.proposal-found-inadmissible.v1', visibility: 'community' },
  ProposalWithdrawn: {
    wire: 'governance.proposal-withdrawn.v1',
    visibility: readersIfAdmitted,
    // A vote is taken back in the stream of its copy.
    touches: ({ proposal, correctedBy }) => (correctedBy === undefined ? [] : [proposalStream(proposal)]),
  },
  ProposalTakenOver: { wire: 'governance.proposal-taken-over.v1', visibility: proposalReaders },
  RollCorrected: { wire: 'governance.roll-corrected.v1', visibility: 'community' },
  CouncilListed: { wire: 'governance.council-listed.v1', visibility: 'community' },
  ProposalFrozen: {
    wire: 'governance.proposal-frozen.v2',
    visibility: proposalReaders,
    upcasters: {
      'governance.proposal-frozen.v1': (frozen: ProposalFrozenV1) => ({
        ...frozen,
        decisionClass: 'ordinary' as const,
      }),
    },
  },
  RollSealed: { wire: 'governance.roll-sealed.v1', visibility: proposalReaders },
  VotingOpened: { wire: 'governance.voting-opened.v1', visibility: proposalReaders },
  ProposalLapsed: { wire: 'governance.proposal-lapsed.v1', visibility: proposalReaders },
  ProposalReturned: { wire: 'governance.proposal-returned.v1', visibility: proposalReaders },
  ProposalExpired: { wire: 'governance.proposal-expired.v1', visibility: readersIfAdmitted },
  ProposalSuperseded: { wire: 'governance.proposal-superseded.v1', visibility: proposalReaders },
  PollsClosed: { wire: 'governance.polls-closed.v1', visibility: proposalReaders },
  VotingExtended: { wire: 'governance.voting-extended.v1', visibility: proposalReaders },
  UnsealingBegan: { wire: 'governance.unsealing-began.v1', visibility: proposalReaders },
  VotingClosed: { wire: 'governance.voting-closed.v1', visibility: proposalReaders },
  CanvassExtended: { wire: 'governance.canvass-extended.v1', visibility: proposalReaders },
  CanvassClosed: { wire: 'governance.canvass-closed.v1', visibility: proposalReaders },
  ProposalCertified: { wire: 'governance.proposal-certified.v1', visibility: proposalReaders },
  ProposalContestable: { wire: 'governance.proposal-contestable.v1', visibility: proposalReaders },
  ProposalDisputable: { wire: 'governance.proposal-disputable.v1', visibility: proposalReaders },
  ProposalTimelocked: { wire: 'governance.proposal-timelocked.v1', visibility: proposalReaders },
  ProposalReleased: { wire: 'governance.proposal-released.v1', visibility: proposalReaders },
  VetoCast: { wire: 'governance.veto-cast.v1', visibility: proposalReaders },
  ProposalVetoed: { wire: 'governance.proposal-vetoed.v1', visibility: proposalReaders },
  OverrideVotingOpened: { wire: 'governance.override-voting-opened.v1', visibility: proposalReaders },
  ProposalAnnulled: { wire: 'governance.proposal-annulled.v1', visibility: proposalReaders },
  VetoUpheld: { wire: 'governance.veto-upheld.v1', visibility: proposalReaders },
  ProposalEnacted: { wire: 'governance.proposal-enacted.v1', visibility: proposalReaders },
  EnactmentFailed: { wire: 'governance.enactment-failed.v1', visibility: proposalReaders },
  ProposalNeedsRebase: {
    wire: 'governance.proposal-needs-rebase.v2',
    visibility: proposalReaders,
    upcasters: {
      'governance.proposal-needs-rebase.v1': ({ protocol, ...needed }: ProposalNeedsRebaseV1) => ({
        ...needed,
        touched: `protocol ${protocol}` as const,
      }),
    },
  },
  ProposalRebased: { wire: 'governance.proposal-rebased.v1', visibility: proposalReaders },
});
