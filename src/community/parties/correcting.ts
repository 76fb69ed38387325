// Decides corrections to parties: fixing a wrong name, and retiring a party that was entered by mistake.
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import { decideRenamingStep, type RenamingContext } from '../directory/renaming.ts';
import { holdsRole, isMember, type Membership } from '../directory/membership.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';
import type { RenameParty, RetireParty } from './party.commands.ts';
import {
  isKnownParty,
  party,
  representativesOf,
  type KnownParty,
  type Party,
  type PartyEvent,
} from '../directory/party.ts';
import { registrablePartyKinds } from './representation.ts';

export interface ByOfficer {
  /** The membership of the person who sends the command. */
  readonly officer: Membership;
}

/** What binds a party besides its own events. The custody area loads it, since it can see proposals and stock. */
export interface PartyTies extends ByOfficer {
  /** Whether a protocol, a barrier or a pending proposal names the party. */
  readonly isNamed: boolean;
  /** Whether it shares another party's quotas. */
  readonly isAffiliate: boolean;
}

interface RetiringContext extends PartyTies {
  /** Whether the party appears in the stock records. */
  readonly isUsed: boolean;
}

/** If such a party could go, its name would be free for an entry that no vote binds. */
export const isNamedByVote = (state: KnownParty, { isNamed }: PartyTies): boolean =>
  isNamed || state.carriedOut.length > 0;

export const isStillTied = (state: KnownParty, { isAffiliate, now }: PartyTies & Act): boolean =>
  isAffiliate || state.affiliates.length > 0 || representativesOf(state, now).length > 0;

/** Whoever may register a party of this kind may also rename or retire it. */
const mayCorrectParty = (officer: Membership, { kind }: KnownParty): boolean =>
  isMember(officer) && registrablePartyKinds(officer.roles).includes(kind);

export const partyRenamingDecider = decider<PartyEvent, Party>()({
  ...party,
  decide: {
    RenameParty(
      { party: id, name }: RenameParty,
      state,
      context: ByOfficer & RenamingContext & Act,
    ): Decision<PartyEvent> {
      if (!isKnownParty(state)) return refuse(rejections.PartyNotRegistered());
      if (!mayCorrectParty(context.officer, state)) return refuse(rejections.StewardRequired());
      if (state.status === 'retired') return refuse(rejections.PartyRetired());
      const step = decideRenamingStep(name, state, { ...context, isSteward: holdsRole(context.officer, 'steward') });
      switch (step) {
        case 'rename':
          return accept({ type: 'PartyRenamed', data: { party: id, name } });
        case 'propose':
          return accept({ type: 'PartyNameProposed', data: { party: id, name, by: context.actor } });
        case 'drop':
          return accept({ type: 'PartyNameKept', data: { party: id } });
        default:
          return refuse(step);
      }
    },
  },
});

export const partyRetirementDecider = decider<PartyEvent, Party>()({
  ...party,
  decide: {
    RetireParty({ party: id }: RetireParty, state, context: RetiringContext & Act) {
      if (!isKnownParty(state)) return refuse(rejections.PartyNotRegistered());
      if (!mayCorrectParty(context.officer, state)) return refuse(rejections.StewardRequired());
      if (state.status === 'retired') return refuse(rejections.PartyRetired());
      if (context.isUsed || state.hasDoubles || isNamedByVote(state, context)) return refuse(rejections.PartyInUse());
      if (isStillTied(state, context)) return refuse(rejections.PartyStillTied());
      return accept({ type: 'PartyRetired', data: { party: id } });
    },
  },
});
