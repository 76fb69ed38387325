// Decides linking a person's identity to the community, and minting and ending their access tokens.
import { accept, after, decider, OPERATOR, refuse, type Act } from '#kernel';
import type { Charter } from '../charter/charter.ts';
import { wantsNotice, type Contact } from './contact.ts';
import type { Invitation } from './invitation.ts';
import type { EndTokens, LinkPerson, MintToken } from './person.commands.ts';
import { isLinked, isLinkedAs, person, type Person, type PersonEvent } from '../directory/person.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';

export interface LinkingContext {
  readonly charter: Charter;
  /** The invitation that the person accepted; absent for the first founder. */
  readonly invitation: Invitation;
}

export const personLinkingDecider = decider<PersonEvent, Person>()({
  name: person.name,
  initial: person.initial,
  evolve: person.evolve,
  decide: {
    LinkPerson(command: LinkPerson, state, { charter, invitation }: LinkingContext & Act) {
      if (state.links.some((link) => link.invitation === command.invitation)) return refuse(rejections.AlreadyLinked());
      if (command.invitation === undefined) {
        if (charter.status === 'absent' || charter.firstFounder !== command.person)
          return refuse(rejections.InvitationNotAccepted());
        const data = {
          person: command.person,
          purpose: 'founder',
          name: charter.firstFounderName,
          again: false,
        } as const;
        return accept({ type: 'PersonLinked', data });
      }
      if (invitation.status !== 'accepted' || invitation.person !== command.person)
        return refuse(rejections.InvitationNotAccepted());
      const { terms, name } = invitation;
      // If a person accepts two invitations at once, the second must not start a second membership.
      const again = terms.purpose !== 'representative' && (isLinkedAs(state, 'founder') || isLinkedAs(state, 'member'));
      return accept({
        type: 'PersonLinked',
        data: {
          person: command.person,
          purpose: terms.purpose,
          invitation: command.invitation,
          ...(terms.purpose === 'representative' ? { party: terms.party } : {}),
          name,
          again,
        },
      });
    },
  },
});

export interface MintingContext {
  readonly charter: Charter;
  /** The person's notice settings, which say whether to tell them about the new token. */
  readonly contact?: Contact;
}

export const tokenDecider = decider<PersonEvent, Person>()({
  name: person.name,
  initial: person.initial,
  evolve: person.evolve,
  decide: {
    MintToken(command: MintToken, state, { actor, now, newId, charter, contact }: MintingContext & Act) {
      const holder = command.person ?? actor;
      if (actor !== holder && actor !== OPERATOR) return refuse(rejections.NotOwnToken());
      if ((!isLinked(state) && !state.claims) || charter.status === 'absent')
        return refuse(rejections.PersonNotLinked());
      // If this identity has an unconfirmed claim to be another person, its token gives no access yet. Record the token
      // under the claimed person, so that they are notified.
      const claimed = isLinked(state) ? undefined : state.claims?.person;
      const identity = claimed === undefined ? state.identity : holder;
      return accept({
        type: 'TokenMinted',
        data: {
          person: claimed ?? holder,
          tokenId: newId(),
          expiresAt: after(now, charter.rules.token),
          by: actor,
          ...(identity === undefined ? {} : { identity }),
          ...(contact && wantsNotice(contact, 'token') ? { told: true } : {}),
        },
      });
    },

    EndTokens: (_: EndTokens, _state, { actor }: MintingContext & Act) =>
      accept({ type: 'TokensEnded', data: { person: actor } }),
  },
});
