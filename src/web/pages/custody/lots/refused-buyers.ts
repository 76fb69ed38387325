// A new buyer is registered before their sale is decided, because the record of a blocked offer must name them. That
// does not make them a known buyer.
import { holdRejections } from '#community';
import { findActiveHoldOnLot, hasNoAccount, holdsView, materialCustodyView, type LotRow } from '#custody';
import { defenceLogView } from '#defence/defence-log';
import { derivedId } from '#kernel';
import type { Visit } from '#web/visit.ts';

/** The id of the command that registers the recipient whom another command's form names. */
export const partyCommandId = (commandId: string): string => derivedId(commandId, 'party');

/** Call this before registering a new buyer, whose name would otherwise become public even though the sale fails. */
export async function refuseIfOnHold(visit: Visit, row: LotRow): Promise<void> {
  const hold = findActiveHoldOnLot(await visit.read(holdsView), row, visit.now);
  if (!hold) return;
  const { key, location, by, until } = hold;
  throw holdRejections.LotOnHold({ lot: row.key, hold: key, location, by, until });
}

/** Returns a test for parties that only a blocked offer has registered, and that have dealt with nobody since. */
export async function loadRefusedBuyerTest(visit: Visit): Promise<(party: string) => boolean> {
  const { deniedOffer } = await visit.read(defenceLogView);
  const { transfer } = await visit.read(materialCustodyView);
  return (party) => {
    const [first] = deniedOffer.list({ where: { intendedReceiver: party }, limit: 1 }).rows;
    if (!first || derivedId(partyCommandId(first.key)) !== party || !hasNoAccount(visit, party)) return false;
    const dealings = [{ to: party }, { from: party }].flatMap((end) =>
      (['offered', 'accepted'] as const).flatMap((state) => transfer.list({ where: { ...end, state }, limit: 1 }).rows),
    );
    return dealings.length === 0;
  };
}
