// Tracks who sponsors which revision of a proposal awaiting admission. Sponsors have their own stream. Other commands
// require the proposal's stream to stay unchanged, so appending every sponsorship there would cause conflicts.
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Recorded,
  type Fold,
} from '#kernel';
import { communityRejections, isInForce, isMember, requiredSponsors, type Charter, type Membership } from '#community';
import type { SponsorProposal, WithdrawSponsorship } from '../proposals/proposal.commands.ts';
import type { ExistingProposal, Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { SPONSORABLE } from '../proposal-state/machine.ts';

export const sponsorsStream = (proposal: string): string => `sponsors-${proposal}`;

interface Sponsorship {
  readonly proposal: string;
  readonly sponsor: string;
  /** The sponsored revision. A later revision has to be sponsored again. */
  readonly textRevision: number;
}

export type SponsorEvent =
  | Event<'ProposalSponsored', Sponsorship>
  | Event<'SponsorshipWithdrawn', Sponsorship>
  /** The proposal has as many sponsors as the charter requires. */
  | Event<'SponsorsReached', { readonly proposal: string; readonly textRevision: number; readonly sponsors: number }>;

export const sponsorEvents = describeEvents<SponsorEvent>({
  ProposalSponsored: { wire: 'governance.proposal-sponsored.v1', visibility: 'community' },
  SponsorshipWithdrawn: { wire: 'governance.sponsorship-withdrawn.v1', visibility: 'community' },
  SponsorsReached: { wire: 'governance.sponsors-reached.v1', visibility: 'community' },
});

const sponsorRejections = defineRejections({
  SponsoredAlready: [409, 'you already support this text', 'You do not need to do anything else.'],
  NoSponsorship: [409, 'you have not supported the current text', 'There is nothing to withdraw.'],
});

export interface Sponsors {
  /** The revision that these people sponsor. Sponsors of earlier revisions no longer count. */
  readonly textRevision: number;
  readonly persons: readonly string[];
  /** The number of sponsors when the threshold was reached. */
  readonly reached?: number;
}

function evolve(state: Sponsors, event: Recorded<SponsorEvent>): Sponsors {
  const { textRevision } = event.data;
  const { persons, reached } = sponsorsOfRevision(state, textRevision);
  const enough = reached === undefined ? {} : { reached };
  switch (event.type) {
    case 'ProposalSponsored':
      return { textRevision, persons: [...persons, event.data.sponsor], ...enough };
    case 'SponsorshipWithdrawn':
      return { textRevision, persons: persons.filter((person) => person !== event.data.sponsor), ...enough };
    case 'SponsorsReached':
      return { textRevision, persons, reached: event.data.sponsors };
    default:
      return ignoreUnknown(state, event);
  }
}

export const sponsorsOfRevision = (state: Sponsors, textRevision: number): Sponsors =>
  state.textRevision === textRevision ? state : { textRevision, persons: [] };

export const sponsors: Fold<SponsorEvent, Sponsors> = {
  name: 'sponsors',
  initial: { textRevision: 0, persons: [] },
  evolve,
};

interface SponsoringContext {
  readonly proposal: Proposal;
  readonly charter: Charter;
  readonly membership: Membership;
}

type Context = SponsoringContext & Act;

/** Runs `decide` if the proposal can be sponsored and the actor is a member other than its proposer. */
function withSponsorableProposal(
  { proposal, membership, actor }: Context,
  decide: (present: ExistingProposal) => Decision<SponsorEvent>,
): Decision<SponsorEvent> {
  if (proposal.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
  if (!isMember(membership)) return refuse(communityRejections.MembersOnly());
  if (proposal.proposer === actor) return refuse(proposalRejections.OwnProposal());
  if (!SPONSORABLE.includes(proposal.status))
    return refuse(proposalRejections.WrongPhase({ phase: proposal.status, needed: SPONSORABLE.join(', ') }));
  return decide(proposal);
}

export const sponsorshipDecider = decider<SponsorEvent, Sponsors>()({
  ...sponsors,
  decide: {
    SponsorProposal(
      { proposal: id, textRevision: read }: SponsorProposal,
      state,
      context: Context,
    ): Decision<SponsorEvent> {
      return withSponsorableProposal(context, ({ textRevision }) => {
        const { charter, actor } = context;
        if (!isInForce(charter)) return refuse(communityRejections.CommunityNotInForce());
        if (read !== textRevision) return refuse(proposalRejections.TextChanged({ textRevision }));
        const { persons, reached } = sponsorsOfRevision(state, textRevision);
        if (persons.includes(actor)) return refuse(sponsorRejections.SponsoredAlready({ textRevision }));
        const sponsored: SponsorEvent = {
          type: 'ProposalSponsored',
          data: { proposal: id, sponsor: actor, textRevision },
        };
        const count = persons.length + 1;
        if (count < requiredSponsors(charter.rules) || reached !== undefined) return accept(sponsored);
        return accept<SponsorEvent>(sponsored, {
          type: 'SponsorsReached',
          data: { proposal: id, textRevision, sponsors: count },
        });
      });
    },

    WithdrawSponsorship({ proposal: id }: WithdrawSponsorship, state, context: Context): Decision<SponsorEvent> {
      return withSponsorableProposal(context, ({ textRevision }) => {
        const { actor } = context;
        if (!sponsorsOfRevision(state, textRevision).persons.includes(actor))
          return refuse(sponsorRejections.NoSponsorship({ textRevision }));
        return accept({ type: 'SponsorshipWithdrawn', data: { proposal: id, sponsor: actor, textRevision } });
      });
    },
  },
});
