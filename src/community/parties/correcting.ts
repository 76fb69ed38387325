// Decides corrections to parties: fixing a wrong name, and retiring a party that was entered by mistake.
import { accept, decider, refuse, type Act, type Decision } from '#kernel';
import type { Load } from '#runtime';
import { charter, CHARTER_STREAM } from '../charter/charter.ts';
import { isNamedByProtocol, decideRenamingStep, type RenamingContext } from '../directory/renaming.ts';
import { holdsRole, isMember, membership, memberStream, type Membership } from '../directory/membership.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';
import type { RenameParty, RetireParty } from './party.commands.ts';
import { isKnownParty, party, type KnownParty, type Party, type PartyEvent } from '../directory/party.ts';
import { registrablePartyKinds } from './representation.ts';

interface ByOfficer {
  /** The membership of the person who sends the command. */
  readonly officer: Membership;
}

export interface RetiringContext extends ByOfficer {
  readonly isNamedByProtocol: boolean;
  /**
   * Whether the party appears in the stock records. Only the custody module knows this, so the command's handler is
   * there.
   */
  readonly isUsed: boolean;
}

export const loadRetiringContext = (id: string, actor: string, load: Load): Omit<RetiringContext, 'isUsed'> => ({
  officer: load(membership, memberStream(actor)),
  isNamedByProtocol: isNamedByProtocol(load(charter, CHARTER_STREAM), id),
});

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
      if (context.isUsed || context.isNamedByProtocol || state.carriedOut.length > 0)
        return refuse(rejections.PartyInUse());
      if (state.affiliates.length > 0 || state.representatives.some(({ until }) => context.now < until))
        return refuse(rejections.PartyStillTied());
      return accept({ type: 'PartyRetired', data: { party: id } });
    },
  },
});
