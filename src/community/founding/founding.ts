// Decides the founding. The first founder proposes a community, which comes into force once every founder has accepted
// the charter.
import { accept, after, decider, isUuid, refuse, type Act } from '#kernel';
import type { CharterEvent } from '../charter/charter.events.ts';
import { charter, type Charter } from '../charter/charter.ts';
import type { AcceptCharter, FoundCommunity, ReplaceFounderInvitation } from './founding.commands.ts';
import type { Person } from '../directory/person.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';
import { applyRulesChange, FOUNDING_RULES, findRulesFault } from '../charter/rules.ts';

/** The accepted charter counts as certificate no. 1 for every founder. */
const CHARTER_CERTIFICATE = 1;

export interface FoundingContext {
  /** Returns the SHA-256 of an invitation's code. */
  readonly codeHashOf: (invitation: string) => string;
  /** The person who sends the command. */
  readonly person: Person;
  /** Whether somebody has accepted the invitation that the command names. */
  readonly isTaken?: boolean;
}

const founderSeatLabel = (seat: number): string => `founder ${seat}`;

/**
 * Derives the ids of the founders' invitations. Given the same `newId` function as the `FoundCommunity` command, it
 * returns the same ids as the decider.
 */
export const founderInvitationIds = (founders: number, newId: Act['newId']): readonly string[] =>
  Array.from({ length: founders - 1 }, (_, index) => newId(founderSeatLabel(index + 2)));

export const foundingDecider = decider<CharterEvent, Charter>()({
  name: charter.name,
  initial: charter.initial,
  evolve: charter.evolve,
  decide: {
    FoundCommunity(command: FoundCommunity, state, { actor, now, newId, codeHashOf }: FoundingContext & Act) {
      if (state.status !== 'absent') return refuse(rejections.CommunityAlreadyFounded());
      if (!isUuid(actor)) return refuse(rejections.PersonRequired());
      const rules = applyRulesChange(FOUNDING_RULES, command.rules ?? {});
      const fault = findRulesFault(rules);
      if (fault !== undefined) return refuse(rejections.InvalidRules({ fault }));
      const { name, timeZone, language, charterText, founderName } = command;
      const expiresAt = after(now, rules.invitation);
      return accept({
        type: 'CommunityFounded',
        data: {
          community: newId(),
          name,
          timeZone,
          language,
          charterText,
          firstFounder: actor,
          firstFounderName: founderName,
          founderInvitations: founderInvitationIds(command.founders, newId).map((invitation) => ({
            invitation,
            codeHash: codeHashOf(invitation),
            expiresAt,
          })),
          rules,
          ...(command.foundersAreKeepers === true ? { foundersAreKeepers: true } : {}),
        },
      });
    },

    AcceptCharter(_: AcceptCharter, state, { actor, person }: FoundingContext & Act) {
      if (state.status === 'absent') return refuse(rejections.CommunityNotFounded());
      if (state.founders.includes(actor)) return refuse(rejections.CharterAlreadyAccepted());
      const founded = actor === state.firstFounder;
      const seat = founded
        ? undefined
        : state.openSeats.find(({ invitation }) => person.links.some((link) => link.invitation === invitation));
      if (!founded && !seat) return refuse(rejections.NoFoundersSeat());
      const founders = [...state.founders, actor];
      const openSeats = state.openSeats.filter((open) => open !== seat);
      const invitation = seat ? { invitation: seat.invitation } : {};
      const accepted: CharterEvent = {
        type: 'CharterAccepted',
        data: { person: actor, certificate: CHARTER_CERTIFICATE, ...invitation },
      };
      if (openSeats.length > 0 || !founders.includes(state.firstFounder)) return accept(accepted);
      return accept<CharterEvent>(accepted, {
        type: 'CommunityInForce',
        data: { community: state.community, founders },
      });
    },

    ReplaceFounderInvitation(
      command: ReplaceFounderInvitation,
      state,
      { actor, now, newId, codeHashOf, isTaken }: FoundingContext & Act,
    ) {
      if (state.status === 'absent') return refuse(rejections.CommunityNotFounded());
      if (state.status !== 'forming') return refuse(rejections.CommunityInForceAlready());
      if (actor !== state.firstFounder) return refuse(rejections.FirstFounderOnly());
      const seat = state.openSeats.find(({ invitation }) => invitation === command.invitation);
      const isFree = seat && (now >= seat.expiresAt || (command.lost === true && !isTaken));
      if (!isFree) return refuse(rejections.SeatStillOffered());
      const invitation = newId();
      return accept({
        type: 'FounderInvitationReplaced',
        data: {
          invitation,
          replaces: seat.invitation,
          codeHash: codeHashOf(invitation),
          expiresAt: after(now, state.rules.invitation),
        },
      });
    },
  },
});
