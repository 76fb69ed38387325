// Takes a proposal from freeze to certificate: seals the roll, opens the vote, closes it in two steps and certifies the
// count.
import {
  accept,
  after,
  decider,
  instantOf,
  msOf,
  refuse,
  type Act,
  type Decision,
  type Instant,
  defined,
} from '#kernel';
import { couldLeaversHaveCarried } from '../proposal-state/council.ts';
import { eventsAfterCertification } from './enactment-delays.ts';
import { isInForce, reachesShare, type Charter } from '#community';
import { effectOfResult } from '../voting/election.ts';
import { isElection } from '../proposal-state/measure.ts';
import { findCharterConflict } from '../proposal-state/overtaken.ts';
import type { CertifyProposal, ClosePolls, CloseVoting, OpenVoting, SealRoll } from './counting.commands.ts';
import type { ProposalEvent, ReturnReason } from '../proposal-state/proposal.events.ts';
import {
  currentElectionOf,
  proposalFold,
  VOTING_STATES,
  closingPositionOf,
  frozenTermsOf,
  sealedRollOf,
  type ExistingProposal,
  type Proposal,
  type RollSummary,
} from '../proposal-state/proposal.ts';
import { withProposalInPhase, proposalRejections } from '../proposal-state/rejections.ts';
import { isUndecidedInRoom, type Certificate } from '../proposal-state/certificate.ts';
import { voteResultOf, toCertificateCounts, type Tally, type OutcomeTerms } from '../voting/result.ts';
import { findRestoreAffecting, wasExtended, outageWatchFlag, type Restored } from '../proposal-state/extensions.ts';
import { endIfInterrupted, extensionFor } from '../outages/making-up.ts';
import type { Downtime } from '../outages/periods.ts';
import { hasHumanTrustees } from '../voting/sealing.ts';

/** The tallies at the start of the late-swing period and at the close. */
export interface Swing {
  readonly before: Tally;
  readonly now: Tally;
}

/** The context for deciding whether to close or extend a vote. */
export interface CloseVotingContext {
  readonly swing: Swing | undefined;
  /**
   * The state of the work after the close. `open`: papers need counting or claims need deciding. `complete`: all claims
   * are decided and there are no papers. Unset if the vote had neither papers nor claims.
   */
  readonly canvass?: 'open' | 'complete' | undefined;
}

interface CertifyContext {
  readonly tally: Tally | undefined;
  readonly lot?: string | undefined;
  /** How many councillors left office without voting. */
  readonly leavers?: number;
}

const outcomeTermsOf = (state: ExistingProposal): OutcomeTerms => {
  const { size, root } = sealedRollOf(state);
  const { rule, equalLinks } = frozenTermsOf(state);
  return { election: currentElectionOf(state), rule, roll: size, rollRoot: root, equalLinks };
};

/** Builds the event that starts unsealing. Trustees get a deadline; the service needs none. */
function beginUnsealing({ proposal: id, round, frozen }: ExistingProposal, now: Instant): ProposalEvent {
  const { trustees = [], release = {} } = frozen?.sealing ?? {};
  return {
    type: 'UnsealingBegan',
    data: {
      proposal: id,
      round,
      ...(hasHumanTrustees({ trustees }) ? { until: after(now, release) } : {}),
    },
  };
}

export const votingDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    SealRoll(_: SealRoll, state, { roll }: { readonly roll: RollSummary | undefined } & Act): Decision<ProposalEvent> {
      return withProposalInPhase(state, 'frozen', (present) => {
        if (present.roll || !roll) return refuse(proposalRejections.WrongPhase({ phase: 'roll sealed' }));
        const { opensAt, meeting } = frozenTermsOf(present);
        return accept({
          type: 'RollSealed',
          data: { proposal: present.proposal, ...roll, opensAt, ...(meeting === undefined ? {} : { byHands: true }) },
        });
      });
    },

    OpenVoting(
      _: OpenVoting,
      state,
      { charter, restore, now }: { readonly charter?: Charter | undefined } & Restored & Act,
    ): Decision<ProposalEvent> {
      return withProposalInPhase(state, 'frozen', (present) => {
        const { proposal: id, roll } = present;
        const { opensAt, closesAt, emergency, meeting, room } = frozenTermsOf(present);
        if (meeting !== undefined) return refuse(proposalRejections.WrongPhase({ phase: 'frozen', meeting }));
        if (!roll) return refuse(proposalRejections.RollNotSealed());
        if (now < opensAt) return refuse(proposalRejections.NotYetDue({ due: opensAt }));
        // A vote that opened and closed in the time that a restore lost is opened, and then extended at its close.
        const isTooLate = now >= closesAt && !findRestoreAffecting(present, closesAt, restore);
        if (emergency) {
          const counted = { proposal: id, present: roll.size, eligible: roll.eligible ?? roll.size };
          if (roll.size === 0 || !reachesShare(counted.present, counted.eligible, emergency.presence))
            return accept({ type: 'ProposalReturned', data: { ...counted, reason: 'TooFewPresent' } });
          if (isTooLate) return accept({ type: 'ProposalReturned', data: { ...counted, reason: 'NotOpenedInTime' } });
        }
        if (roll.size === 0) return accept({ type: 'ProposalLapsed', data: { proposal: id, reason: 'EmptyRoll' } });
        if (isTooLate) return accept({ type: 'ProposalReturned', data: { proposal: id, reason: 'NotOpenedInTime' } });
        // Do not open a vote on a measure that can no longer be enacted. An election goes ahead, because another option
        // may win.
        const { measure } = present.text;
        const overtaken =
          charter && isInForce(charter) && !isElection(measure)
            ? findCharterConflict(charter, { ...present.text, measure }, frozenTermsOf(present), now)
            : undefined;
        if (overtaken) {
          const { superseded, ...moved } = overtaken;
          return accept({
            type: superseded ? 'ProposalSuperseded' : 'ProposalNeedsRebase',
            data: { proposal: id, ...moved },
          });
        }
        return accept({
          type: 'VotingOpened',
          data: { proposal: id, closesAt, ...outageWatchFlag(present), ...(room && { inRoom: true as const }) },
        });
      });
    },

    ClosePolls(_: ClosePolls, state, context: Downtime & Act): Decision<ProposalEvent> {
      return withProposalInPhase(state, VOTING_STATES, (present) => {
        const { closesAt } = frozenTermsOf(present);
        if (context.now < closesAt) return refuse(proposalRejections.NotYetDue({ due: closesAt }));
        const ending = endIfInterrupted(present, context);
        if (ending) return accept(...ending);
        return accept({ type: 'PollsClosed', data: { proposal: present.proposal } });
      });
    },

    CloseVoting(_: CloseVoting, state, context: CloseVotingContext & Downtime & Act): Decision<ProposalEvent> {
      const { swing, canvass: needed, now: currentTime } = context;
      return withProposalInPhase(state, 'polls-closed', (closing) => {
        const { proposal: id, extended, closedEarly } = closing;
        const { lateSwing, closesAt, canvass } = frozenTermsOf(closing);
        const closed = { proposal: id, pollsClosedAt: closingPositionOf(closing) };
        const extension = extensionFor(closing, context, { isDue: true });
        if (extension) return accept(extension);
        if (!closedEarly && lateSwing && swing && !wasExtended(extended, 'LateSwing')) {
          if (
            effectOfResult(voteResultOf(outcomeTermsOf(closing), swing.before)) !==
            effectOfResult(voteResultOf(outcomeTermsOf(closing), swing.now))
          ) {
            return accept({
              type: 'VotingExtended',
              data: {
                ...closed,
                reason: 'LateSwing',
                // Count the extension from now if the close is handled late, so that voters get all of it.
                closesAt: instantOf(Math.max(0, msOf(currentTime) - msOf(closesAt)) + msOf(lateSwing.until)),
                ...outageWatchFlag(closing),
              },
            });
          }
        }
        return accept({
          type: 'VotingClosed',
          data: {
            ...closed,
            ...(needed && canvass
              ? { canvassUntil: needed === 'open' ? after(currentTime, canvass) : currentTime }
              : {}),
          },
        });
      });
    },

    CertifyProposal(_: CertifyProposal, state, context: CertifyContext & Downtime & Act): Decision<ProposalEvent> {
      const { tally, lot, leavers = 0, now } = context;
      return withProposalInPhase(state, ['voting-closed', 'unsealing'], (present) => {
        const { unsealingUntil } = present;
        if (present.status === 'voting-closed' && present.frozen?.sealing && !tally)
          return accept(beginUnsealing(present, now));
        if (!tally) return refuse(proposalRejections.NotYetDue({ due: 'the opening of its ballots' }));
        if ('unopened' in tally && unsealingUntil !== undefined) {
          if (now < unsealingUntil) return refuse(proposalRejections.NotYetDue({ due: unsealingUntil }));
          const extension = extensionFor(present, context, { isDue: true });
          if (extension) return accept(extension);
        }
        const { proposal: id, rollRound, canvassedAt, extended, closedEarly } = present;
        const { rule, at, emergency, room, council, atTable } = frozenTermsOf(present);
        const { size, root, eligible = size } = sealedRollOf(present);
        const { stampedLater, delegation, paper, entered, hands, provisional, spoiled } = tally;
        // Voters whose claims were upheld should have been on the roll, so add them to its size.
        const voters = size + (provisional?.upheld ?? 0);
        const { outcome, ...counts } = toCertificateCounts({ ...outcomeTermsOf(present), roll: voters }, tally);
        const certificate: Certificate = {
          ...counts,
          roll: voters,
          rollRoot: root,
          rule,
          frozenAt: at.position,
          pollsClosedAt: closingPositionOf(present),
          stampedLater,
          ...(extended === undefined ? {} : { extended }),
          ...defined({ closedEarly, council, atTable }),
          ...(rollRound === undefined ? {} : { override: true as const }),
          ...(delegation ? { delegation } : {}),
          ...(canvassedAt === undefined ? {} : { canvassedAt }),
          ...(paper ? { paper } : {}),
          ...(entered ? { entered } : {}),
          ...(hands ? { hands } : {}),
          ...(provisional ? { provisional } : {}),
          ...(spoiled === undefined ? {} : { spoiled }),
          outcome,
        };
        const certified: ProposalEvent = { type: 'ProposalCertified', data: { proposal: id, ...certificate } };
        // A proposal that fails in an emergency session can still go to an ordinary vote.
        if (emergency && outcome !== 'passed')
          return accept<ProposalEvent>(certified, {
            type: 'ProposalReturned',
            data: { proposal: id, reason: 'NotPassed', present: size, eligible },
          });
        const returned = (reason: ReturnReason) =>
          accept<ProposalEvent>(certified, { type: 'ProposalReturned', data: { proposal: id, reason } });
        if (couldLeaversHaveCarried(certificate, leavers)) return returned('CouncilChanged');
        if (room && isUndecidedInRoom(outcome)) return returned('NotDecided');
        return accept(certified, ...eventsAfterCertification(present, certificate, { now, lot }));
      });
    },
  },
});
