// Describes material requests and their outcomes.
import { lotById, type LapseReason, type CustodyTables, type RequestRow, type RequestState } from '#custody';
import type { GovernanceTables } from '#governance';
import type { Visit } from '#web/visit.ts';
import { isReader, materialInSentence, describeMaterialAmount, partyRelativeToReader } from './naming.ts';

/**
 * For example, `4,300 kg of glass cullet`. If the reader may not see the requested lot, only its material is named.
 */
export function describeRequestedMaterial(
  visit: Visit,
  tables: CustodyTables,
  { lot, material, amount, unit }: RequestRow,
): string {
  if (amount !== null && unit !== null) return describeMaterialAmount(visit, tables, { material, amount, unit });
  const row = lot === null ? undefined : lotById(tables, visit.viewer, lot);
  return row ? describeMaterialAmount(visit, tables, row) : materialInSentence(visit, tables, material);
}

/** The title of the protocol that ended a request. Falls back to its code if the protocol is no longer in force. */
function endingProtocolTitle({ protocol }: Pick<GovernanceTables, 'protocol'>, because: unknown): string | undefined {
  const code = (because as LapseReason | null)?.protocol;
  return code === undefined ? undefined : (protocol.get(code)?.title ?? code);
}

/** Whether any load has been offered for the request. If so, declining the request only ends further deliveries. */
export const hasLoads = ({ loads }: RequestRow): boolean => (loads as readonly string[]).length > 0;

export function describeRequestOutcome(
  visit: Visit,
  governance: Pick<GovernanceTables, 'protocol'>,
  request: RequestRow,
): string {
  const {
    materials: { request: words },
    custody: {
      handovers: { loads },
    },
  } = visit.words;
  const { state, holder, because } = request;
  if (state === 'declined' && hasLoads(request)) return loads.ended;
  return words.state[state as RequestState]({
    holder: words.holder(partyRelativeToReader(visit, holder)),
    holderIsYou: isReader(visit, holder),
    rule: endingProtocolTitle(governance, because),
  });
}

export const isRequestPending = ({ state }: RequestRow): boolean => state === 'open' || state === 'offered';
