// Rules for the tellers, who count a show of hands. They are stored as the officers of a polling station, and their
// count as that station's only batch.
import { accept, contentHash, decider, refuse, type Act, type Decision } from '#kernel';
import { communityRejections, holdsRole } from '#community';
import type { PollingEvent } from '../paper-votes/paper-votes.events.ts';
import { pollingRejections } from '../paper-votes/rejections.ts';
import {
  officersWithSameCount,
  nominateOfficers,
  polling,
  stationAt,
  findIneligibleOfficers,
  mayOfficiate,
  type Polling,
  type StaffingContext,
} from '../paper-votes/paper-votes.ts';
import type { ExistingProposal, Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { findActiveSession, type Sessions } from '../sessions/session.events.ts';
import { sessionRejections } from '../sessions/rejections.ts';
import type { CountHands, NameTellers } from './show-of-hands.commands.ts';
import { showOfHandsRejections } from './show-of-hands.ts';

/** The codes of the tellers' station and batch. */
export const TELLERS = { station: 'meeting', batch: 'hands' } as const;

export const areHandsCounted = (state: Polling, round: number): boolean =>
  stationAt(state, round, TELLERS.station)?.batches[TELLERS.batch]?.agreed !== undefined;

function withPendingShowOfHands(
  state: Polling,
  proposal: Proposal,
  decide: (present: ExistingProposal, session: string) => Decision<PollingEvent>,
): Decision<PollingEvent> {
  if (proposal.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
  const session = proposal.frozen?.meeting;
  if (session === undefined) return refuse(showOfHandsRejections.NoHandsAwaited());
  if (areHandsCounted(state, proposal.round)) return refuse(showOfHandsRejections.HandsCounted());
  return decide(proposal, session);
}

export const nameTellersDecider = decider<PollingEvent, Polling>()({
  ...polling,
  decide: {
    NameTellers({ tellers }: NameTellers, state, context: StaffingContext & Act): Decision<PollingEvent> {
      return withPendingShowOfHands(state, context.proposal, (present) => {
        if (!holdsRole(context.membership, 'steward')) return refuse(communityRejections.StewardRequired());
        const unfit = findIneligibleOfficers(present, tellers, [], context);
        if (unfit.length > 0) return refuse(showOfHandsRejections.TellerIsParty({ tellers: unfit }));
        // Count only the stewards who are not nominated as tellers, since nobody can approve their own nomination.
        // Otherwise, in a community of three stewards, the second approval could never be given.
        const stewards =
          context.stewards - Object.values(context.officers).filter((one) => holdsRole(one, 'steward')).length;
        const { proposal, round } = present;
        const named = { proposal, round, station: TELLERS.station, name: 'Show of hands', officers: tellers };
        return nominateOfficers(state, named, { ...context, stewards });
      });
    },
  },
});

interface HandCountContext extends Pick<StaffingContext, 'proposal' | 'membership'>, Act {
  readonly sessions: Sessions;
  /** For each person listed, the log position of their arrival. Undefined if they are absent, or not on the roll. */
  readonly arrivals: readonly (number | undefined)[];
}

export const countHandsDecider = decider<PollingEvent, Polling>()({
  ...polling,
  decide: {
    CountHands({ yes, no, abstain }: CountHands, state, context: HandCountContext): Decision<PollingEvent> {
      const { sessions, membership, actor, now, rehearsed } = context;
      return withPendingShowOfHands(state, context.proposal, ({ proposal, round }, session) => {
        const station = stationAt(state, round, TELLERS.station);
        if (!station || !mayOfficiate(station, actor, membership)) return refuse(showOfHandsRejections.NotATeller());
        const held = findActiveSession(sessions, session);
        if (!held?.open || now >= held.endsAt) return refuse(sessionRejections.SessionNotOpen());
        const arrivals = context.arrivals.filter((one) => one !== undefined).toSorted((a, b) => a - b);
        if (arrivals.length < context.arrivals.length) return refuse(showOfHandsRejections.NotAllPresent());
        const raised = yes + no + abstain;
        if (raised === 0 || raised > arrivals.length)
          return refuse(showOfHandsRejections.HandsDoNotFit({ hands: raised, present: arrivals.length }));
        const counted = Object.entries({ abstain, no, yes }).flatMap(([choice, papers]) =>
          papers > 0 ? { choice, papers } : [],
        );
        // The attendance list is hashed in place of a scan, so the tellers agree only if they list the same people.
        const hands = { session, arrivals };
        const batch = { proposal, round, ...TELLERS, counted, invalid: 0, drawn: 0, scan: contentHash(hands), hands };
        const same = officersWithSameCount(station, batch);
        if (same.some(({ officer }) => officer === actor)) return refuse(pollingRejections.SecondOfficerNeeded());
        // A dry run does not reveal what the other teller counted.
        const first = rehearsed ? undefined : same[0];
        return first
          ? accept({ type: 'BatchAgreed', data: { ...batch, officers: [first.officer, actor] } })
          : accept({ type: 'BatchEntered', data: { ...batch, officer: actor } });
      });
    },
  },
});
