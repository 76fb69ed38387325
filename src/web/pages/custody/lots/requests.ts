// Describes material requests and their outcomes.
import { hasNoAccount, lotById, type CustodyTables, type RequestRow } from '#custody';
import type { GovernanceTables } from '#governance';
import { findRuleLink } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import { isReader, materialInSentence, describeMaterialAmount, partyRelativeToReader } from './naming.ts';

/**
 * For example, `4,300 kg of glass cullet`. If the reader may not see the requested lot, or it is empty by now, only its material is named.
 */
export function describeRequestedMaterial(
  visit: Visit,
  tables: CustodyTables,
  { lot, material, amount, unit }: RequestRow,
): string {
  if (amount !== null && unit !== null) return describeMaterialAmount(visit, tables, { material, amount, unit });
  const row = lot === null ? undefined : lotById(tables, visit.viewer, lot);
  return row && row.amount !== '0'
    ? describeMaterialAmount(visit, tables, row)
    : materialInSentence(visit, tables, material);
}

/** The title that the protocol which ended a request had at the time. */
function endingProtocolTitle(governance: GovernanceTables, { because, since }: RequestRow): string | undefined {
  const code = because?.protocol;
  return code === undefined ? undefined : (findRuleLink(governance, code, since)?.title ?? code);
}

/** Whether any load has been offered for the request. If so, declining the request only ends further deliveries. */
export const hasLoads = ({ loads }: RequestRow): boolean => loads.length > 0;

export function describeRequestOutcome(visit: Visit, governance: GovernanceTables, request: RequestRow): string {
  const words = visit.words.materials.request;
  const { loads } = visit.words.custody.handovers;
  const { state, holder } = request;
  if (state === 'declined' && hasLoads(request)) return loads.ended;
  if (state === 'open' && hasNoAccount(visit, holder)) return words.unanswerable({ holder: visit.name(holder) });
  return words.state[state]({
    holder: words.holder(partyRelativeToReader(visit, holder)),
    holderIsYou: isReader(visit, holder),
    rule: endingProtocolTitle(governance, request),
  });
}

export const isRequestPending = ({ state }: RequestRow): boolean => state === 'open' || state === 'offered';
