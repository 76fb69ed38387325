// Tells how a handover relates to its recipient's earlier ones, so that a load uses a quota once.
import { isKnownParty, type TakingStep } from '#community';
import type { Holder } from '../lot-state/holder.ts';
import type { Passes } from '../lot-state/lot.events.ts';

const countsAs = (holder: Holder, party: string): boolean =>
  holder.id === party || ('party' in holder && isKnownParty(holder.party) && holder.party.joinedTo === party);

/** Undefined for a plain sale or gift. */
export function stepOf(
  { custodian, owner }: Readonly<Record<'custodian' | 'owner', Holder>>,
  to: string,
  passes: Passes,
): TakingStep | undefined {
  if (countsAs(owner, to)) return 'moved';
  if (!countsAs(custodian, to)) return passes === 'custody' ? 'held' : undefined;
  return passes === 'custody' ? 'moved' : 'bought';
}
