// The hold notice on a lot's page: who ordered the hold, and which actions are still allowed.
import {
  findActiveHoldOnLot,
  holdsView,
  viewerActsFor,
  type LotRow,
  findLotUnchecked,
  materialCustodyView,
} from '#custody';
import type { Link, LotParts } from '../lots/custody-pages.ts';
import { changePath } from '../heaps/change.form.ts';
import { possibleChanges } from '../heaps/possible-changes.ts';
import type { Visit } from '#web/visit.ts';
import { describeHold } from '#web/kit/hold-words.ts';
import { readsCommunity } from '#kernel';

/** Builds the hold notice and action links for a lot's page. Returns undefined if the lot is not on hold. */
export async function buildLotHoldNotice(visit: Visit, lot: LotRow): Promise<LotParts | undefined> {
  // A hold is on a place, which an outsider's copy of the lot lacks.
  const placed = findLotUnchecked(await visit.read(materialCustodyView), lot.key) ?? lot;
  const hold = findActiveHoldOnLot(await visit.read(holdsView), placed, visit.now);
  if (!hold || lot.mergedInto !== null) return undefined;
  const { holds: words } = visit.words;
  const isHolder = viewerActsFor(visit, lot.custodian, 'transfers');
  const links: Link[] = [];
  if (possibleChanges(visit, lot).includes('move'))
    links.push({ href: changePath(lot.key, 'move'), text: words.move, isMain: true });
  if (isHolder && lot.place !== null) links.push({ href: `/counts/new?place=${lot.place}`, text: words.count });
  const notice = (
    <p class="wrong slim">
      <b>{words.onHold}</b> {describeHold(visit, hold)} {words.onlyMoved}{' '}
      {isHolder && lot.transfer !== null && `${words.withdrawFirst} `}
      {readsCommunity(visit.viewer) && (
        <a href={`${visit.to(`/incidents/${hold.incident}`)}#hold`}>{words.seeIncident}</a>
      )}
    </p>
  );
  return { notice, links, isOnHold: true };
}
