// Decides registering parties, appointing their representatives and declaring their affiliates.
import { accept, decider, refuse, type Act, type Role } from '#kernel';
import { isInForce, type Charter } from '../charter/charter.ts';
import type { Invitation } from '../people/invitation.ts';
import { holdsRole, isMember, type Membership } from '../directory/membership.ts';
import type {
  AppointRepresentative,
  DeclareAffiliate,
  RegisterParty,
  RemoveRepresentative,
  StrikeOffAffiliate,
} from './party.commands.ts';
import {
  isKnownParty,
  isRegistered,
  party,
  PARTY_KINDS,
  type Party,
  type PartyEvent,
  type PartyKind,
} from '../directory/party.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';

export interface RepresentationContext {
  readonly charter: Charter;
  /** The membership of the person who sends the command. */
  readonly membership: Membership;
  /** The invitation that the new representative accepted. */
  readonly invitation: Invitation;
  /** The party that is being declared an affiliate. */
  readonly affiliate: Party;
}

/**
 * The kinds of party that a person with these roles may register. Stewards may register any kind. Keepers may register
 * external parties, so that a sale to a new buyer need not wait for a steward.
 */
export const registrablePartyKinds = (roles: readonly Role[]): readonly PartyKind[] =>
  roles.includes('steward') ? PARTY_KINDS : roles.includes('keeper') ? ['external'] : [];

export const representationDecider = decider<PartyEvent, Party>()({
  name: party.name,
  initial: party.initial,
  evolve: party.evolve,
  decide: {
    RegisterParty(command: RegisterParty, _state, { charter, membership, newId }: RepresentationContext & Act) {
      if (!isInForce(charter)) return refuse(rejections.CommunityNotInForce());
      const mayRegister = registrablePartyKinds(isMember(membership) ? membership.roles : []).includes(command.kind);
      if (!mayRegister) return refuse(rejections.StewardRequired());
      return accept({ type: 'PartyRegistered', data: { party: newId(), kind: command.kind, name: command.name } });
    },

    AppointRepresentative(command: AppointRepresentative, _state, { invitation }: RepresentationContext & Act) {
      const { terms } =
        invitation.status === 'accepted' && invitation.person === command.person ? invitation : { terms: undefined };
      if (terms?.purpose !== 'representative' || terms.party !== command.party)
        return refuse(rejections.InvitationNotAccepted());
      const { scope, until } = terms;
      const data = { party: command.party, person: command.person, scope, until, invitation: command.invitation };
      return accept({ type: 'RepresentativeAppointed', data });
    },

    DeclareAffiliate(
      { party: of, affiliate: other }: DeclareAffiliate,
      state,
      { membership, affiliate }: RepresentationContext & Act,
    ) {
      if (!holdsRole(membership, 'steward')) return refuse(rejections.StewardRequired());
      if (!isRegistered(state) || !isRegistered(affiliate)) return refuse(rejections.PartyNotRegistered());
      if (of === other) return refuse(rejections.OwnAffiliate());
      if (state.affiliates.includes(other)) return refuse(rejections.AffiliatedAlready());
      return accept({ type: 'AffiliateDeclared', data: { party: of, affiliate: other } });
    },

    StrikeOffAffiliate(
      { party: of, affiliate }: StrikeOffAffiliate,
      state,
      { membership }: RepresentationContext & Act,
    ) {
      if (!holdsRole(membership, 'steward')) return refuse(rejections.StewardRequired());
      if (!isKnownParty(state) || !state.affiliates.includes(affiliate)) return refuse(rejections.NotAffiliated());
      return accept({ type: 'AffiliateStruckOff', data: { party: of, affiliate } });
    },

    RemoveRepresentative(command: RemoveRepresentative, state, { membership }: RepresentationContext & Act) {
      if (!holdsRole(membership, 'steward')) return refuse(rejections.StewardRequired());
      const represented = isKnownParty(state) && state.representatives.some(({ person }) => person === command.person);
      if (!represented) return refuse(rejections.NotRepresented());
      return accept({ type: 'RepresentativeRemoved', data: { party: command.party, person: command.person } });
    },
  },
});
