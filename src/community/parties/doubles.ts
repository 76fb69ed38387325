// Decides on joining two entries of one outside party. The double is retired, and its figures count with the other's.
// It takes two stewards, and no vote may name the double: otherwise joining would be a way around that vote.
import { accept, decider, defineRejections, refuse, type Act, type Decision, type Rejection } from '#kernel';
import { holdsRole } from '../directory/membership.ts';
import { isExternal, isKnownParty, party, type KnownParty, type Party, type PartyEvent } from '../directory/party.ts';
import { communityRejections } from '../directory/rejections.ts';
import { isNamedByVote, isStillTied, type ByOfficer, type PartyTies } from './correcting.ts';
import type { JoinParty, KeepPartyApart } from './party.commands.ts';

const rejections = defineRejections({
  NotJoinable: [
    422,
    'these two entries cannot be joined',
    'Choose two different outside parties that have not been retired. The entry for private buyers stays by itself.',
  ],
  PartyNamedByVote: [
    409,
    'a vote, a protocol or a barrier names this entry, so it has to stay',
    'Join the other entry to this one instead.',
  ],
  PartyHasDoubles: [409, 'another entry has been joined to this one', 'Join the other entry to this one instead.'],
  NoJoinProposed: [409, 'nobody is waiting to join this entry to another', 'Reload to see where things stand.'],
});

interface JoiningContext extends PartyTies, Act {
  /** The entry that stays. */
  readonly into: Party;
  readonly privateBuyers: string;
}

function whyCannotJoin(double: KnownParty, into: KnownParty, context: JoiningContext): Rejection | undefined {
  const areOutsiders = [double, into].every(
    (one) => isExternal(one) && one.status !== 'retired' && one.party !== context.privateBuyers,
  );
  if (!areOutsiders || double.party === into.party) return rejections.NotJoinable();
  if (isNamedByVote(double, context)) return rejections.PartyNamedByVote();
  if (double.hasDoubles) return rejections.PartyHasDoubles();
  return isStillTied(double, context) ? communityRejections.PartyStillTied() : undefined;
}

export const partyJoiningDecider = decider<PartyEvent, Party>()({
  ...party,
  decide: {
    /** One steward proposes it, and another confirms by sending the same command. */
    JoinParty({ party: id, into }: JoinParty, double, context: JoiningContext): Decision<PartyEvent> {
      if (!holdsRole(context.officer, 'steward')) return refuse(communityRejections.StewardRequired());
      if (!isKnownParty(double) || !isKnownParty(context.into)) return refuse(communityRejections.PartyNotRegistered());
      const obstacle = whyCannotJoin(double, context.into, context);
      if (obstacle) return refuse(obstacle);
      const { proposedJoin } = double;
      if (proposedJoin?.into !== into)
        return accept({ type: 'PartyJoinProposed', data: { party: id, into, by: context.actor } });
      if (proposedJoin.by === context.actor) return refuse(communityRejections.AnotherSteward());
      return accept({ type: 'PartyJoined', data: { party: id, into } });
    },
  },
});

export const partyKeepingDecider = decider<PartyEvent, Party>()({
  ...party,
  decide: {
    KeepPartyApart({ party: id }: KeepPartyApart, double, { officer }: ByOfficer & Act): Decision<PartyEvent> {
      if (!holdsRole(officer, 'steward')) return refuse(communityRejections.StewardRequired());
      if (!isKnownParty(double) || !double.proposedJoin) return refuse(rejections.NoJoinProposed());
      return accept({ type: 'PartyKeptApart', data: { party: id } });
    },
  },
});
