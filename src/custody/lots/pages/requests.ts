// Requests, and what became of them.
import { lotById, type Because, type CustodyTables, type RequestRow, type RequestState } from '#custody';
import type { GovernanceTables } from '#governance';
import type { Visit } from '#web/visit.ts';
import { stuffOf, what, whoIs } from './naming.ts';

/** `4.3 tonnes of glass cullet`; of a lot that the reader may not see, its material alone. */
export function whatWasAsked(visit: Visit, tables: CustodyTables, { lot, material, amount, unit }: RequestRow): string {
  if (amount !== null && unit !== null) return what(visit, tables, { material, amount, unit });
  const row = lot === null ? undefined : lotById(tables, visit.viewer, lot);
  return row ? what(visit, tables, row) : stuffOf(visit, tables, material);
}

/** Title of the protocol that a request fell away by, as it is or was called. */
function ruleOf({ protocol }: Pick<GovernanceTables, 'protocol'>, because: unknown): string | undefined {
  const code = (because as Because | null)?.protocol;
  return code === undefined ? undefined : (protocol.get(code)?.title ?? code);
}

/** Declining such a request only ends the deliveries. */
export const hasLoads = ({ loads }: RequestRow): boolean => (loads as readonly string[]).length > 0;

export function becameOf(visit: Visit, governance: Pick<GovernanceTables, 'protocol'>, request: RequestRow): string {
  const {
    materials: { request: words },
    custody: {
      handovers: { loads },
    },
  } = visit.words;
  const { state, holder, because } = request;
  if (state === 'declined' && hasLoads(request)) return loads.ended;
  return words.state[state as RequestState](words.holder(whoIs(visit, holder)), ruleOf(governance, because));
}

export const isWaiting = ({ state }: RequestRow): boolean => state === 'open' || state === 'offered';
