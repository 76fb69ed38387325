// Loads the state that the decisions in grandfathering.handlers.ts need.
import { charter, CHARTER_STREAM, communityView, findProtocolInForce, isInForce } from '#community';
import type { Act } from '#kernel';
import { runInSteps, type Load } from '#runtime';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { ReviewEnactment } from './grandfathering.commands.ts';
import { reviewStock } from './stock-review.ts';
import type { Findings } from './grandfathering.ts';

/**
 * Finds the holdings, offers and requests that broke a protocol when it took effect. Finds nothing if that version has
 * since been replaced.
 */
export async function loadEnactmentFindings(
  { protocol, charterRevision, enactedAt, after }: ReviewEnactment,
  load: Load,
  { now }: Act,
): Promise<Findings> {
  const state = load(charter, CHARTER_STREAM);
  if (!isInForce(state) || findProtocolInForce(state, protocol)?.charterRevision !== charterRevision)
    return { holdings: [], offers: [], requests: [] };
  const parties = await load.closedSet(
    communityView,
    enactedAt,
    ({ party }) => new Map([...party.scan()].map((row) => [row.key, row])),
  );
  const isExternal = (id: string): boolean => (parties.get(id)?.kind ?? 'facility') !== 'facility';
  const affiliatesOf = (id: string) => parties.get(id)?.affiliates ?? [];
  return load.closedSet(materialCustodyView, enactedAt, (tables) =>
    runInSteps(reviewStock({ tables, isExternal, affiliatesOf }, state, protocol, now, after)),
  );
}
