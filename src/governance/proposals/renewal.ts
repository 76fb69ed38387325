// Protocol expiry and renewal. The service announces an expiry in advance, and any member can propose renewing the
// current text.
import { accept, after, decider, instantOf, msOf, refuse, type Act, type Decision, type Instant } from '#kernel';
import {
  charter,
  communityRejections,
  findProtocolInForce,
  isInForce,
  isMember,
  type Charter,
  type CharterEvent,
} from '#community';
import { commandToRun, process } from '#runtime';
import { decidedTextOf } from '../proposal-state/measure.ts';
import { toProposedText, type ProposalContext } from './proposal.decider.ts';
import { checkProposedText } from './text-checks.ts';
import type { AnnounceSunset, EndProtocol, RenewProtocol } from './proposal.commands.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { electedOptionOf, proposalFold, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { councilRecordOf, whyCouncilCannotDecide } from '../proposal-state/council.ts';

/** Announces and records a protocol's expiry. The protocol stops applying at the log position of `ProtocolEnded`. */
export const sunsetDecider = decider<CharterEvent, Charter>()({
  ...charter,
  name: 'sunset',
  decide: {
    AnnounceSunset({ protocol }: AnnounceSunset, state, { now }: Act): Decision<CharterEvent> {
      const inForce = findProtocolInForce(state, protocol);
      if (inForce?.until === undefined || now >= inForce.until)
        return refuse(proposalRejections.ProtocolNotInForce({ protocol }));
      return accept({ type: 'SunsetAnnounced', data: { protocol, proposal: inForce.proposal, until: inForce.until } });
    },

    EndProtocol({ protocol }: EndProtocol, state, { now }: Act): Decision<CharterEvent> {
      const inForce = findProtocolInForce(state, protocol);
      if (!isInForce(state) || inForce?.until === undefined)
        return refuse(proposalRejections.ProtocolNotInForce({ protocol }));
      if (now < inForce.until) return refuse(proposalRejections.NotYetDue({ due: inForce.until }));
      return accept({
        type: 'ProtocolEnded',
        data: { protocol, proposal: inForce.proposal, charterRevision: state.revision + 1 },
      });
    },
  },
});

/**
 * How long before a protocol expires the service announces it. This leaves time for a renewal vote with the usual
 * reading and voting periods. If a third of the protocol's term is shorter than this, that third is used instead.
 */
const NOTICE = { days: 30 };

function announcementTimeOf(from: Instant, until: Instant): Instant {
  const third = instantOf(msOf(until) - Math.floor((msOf(until) - msOf(from)) / 3));
  const usual = instantOf(msOf(until) - (msOf(after(from, NOTICE)) - msOf(from)));
  return third > usual ? third : usual;
}

const scheduleAnnouncement = (protocol: string, from: Instant, until?: Instant) =>
  until === undefined || until <= from ? undefined : { key: protocol, due: announcementTimeOf(from, until) };

type OfProtocol = { readonly data: { readonly protocol: string } };
const protocolCodeOf = ({ data }: OfProtocol): string => data.protocol;

/** Ends a protocol on its expiry date. Enacting a new text replaces or cancels that date. */
export const sunsetProcess = process<CharterEvent>()({
  name: 'sunsetting',
  version: 2,
  opens: {
    ProtocolEnacted: (event) =>
      event.data.until === undefined ? undefined : { key: protocolCodeOf(event), due: event.data.until },
    // Ratifying an emergency protocol extends its term.
    EmergencyRatified: ({ data: { stands } }) =>
      stands?.kind === 'protocol' ? { key: stands.protocol, due: stands.until } : undefined,
  },
  discharges: { ProtocolEnacted: protocolCodeOf, ProtocolRepealed: protocolCodeOf, ProtocolEnded: protocolCodeOf },
  run: ({ key }) => commandToRun<EndProtocol>('EndProtocol', { protocol: key }),
});

export const sunsetAnnouncementProcess = process<CharterEvent>()({
  name: 'sunset-announcing',
  version: 1,
  opens: {
    ProtocolEnacted: ({ data: { protocol, until }, time }) => scheduleAnnouncement(protocol, instantOf(time), until),
    EmergencyRatified: ({ data: { stands }, time }) =>
      stands?.kind === 'protocol' ? scheduleAnnouncement(stands.protocol, instantOf(time), stands.until) : undefined,
  },
  discharges: {
    ProtocolEnacted: protocolCodeOf,
    ProtocolRepealed: protocolCodeOf,
    ProtocolEnded: protocolCodeOf,
    SunsetAnnounced: protocolCodeOf,
  },
  run: ({ key }) => commandToRun<AnnounceSunset>('AnnounceSunset', { protocol: key }),
});

interface RenewalContext extends ProposalContext {
  /** The proposal that enacted the current text. */
  readonly before: Proposal;
}

export const renewalDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    RenewProtocol({ protocol, until }: RenewProtocol, state, context: RenewalContext & Act): Decision<ProposalEvent> {
      const { charter: self, membership, before, actor, newId } = context;
      if (!isInForce(self)) return refuse(communityRejections.CommunityNotInForce());
      if (!isMember(membership)) return refuse(communityRejections.MembersOnly());
      if (state.status !== 'absent') return refuse(proposalRejections.ProposalExists());
      const inForce = findProtocolInForce(self, protocol);
      if (!inForce || before.status === 'absent') return refuse(proposalRejections.ProtocolNotInForce({ protocol }));
      const { title, clauses, proposal: renews } = inForce;
      const { prose, measure } = decidedTextOf(before.text, electedOptionOf(before));
      const origin = 'origin' in measure ? measure.origin : undefined;
      const { topic } = before.text;
      const text = toProposedText({
        title,
        prose,
        ...(topic === undefined ? {} : { topic }),
        measure: {
          kind: 'adopt-protocol',
          protocol,
          clauses,
          ...(origin ? { origin } : {}),
          ...(until === undefined ? {} : { until }),
        },
      });
      const fault = checkProposedText(text, self, context);
      if (fault) return refuse(fault);
      // The council renews its own protocol, for as long as it may.
      const forCouncil = { ...text, decidedBy: 'council' as const };
      const renewal = whyCouncilCannotDecide(forCouncil, councilRecordOf(self), context) ? text : forCouncil;
      return accept({
        type: 'ProposalDrafted',
        data: { proposal: newId(), proposer: actor, writtenAgainst: self.revision, renews, ...renewal },
      });
    },
  },
});
