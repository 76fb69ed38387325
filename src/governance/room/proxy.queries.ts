// Who holds a meeting's proxies, and how many absent members they represent.
import type { Rules } from '#community';
import { presenceKey } from '../voting/presence.rows.ts';
import { isPresent } from '../voting/presence.ts';
import type { RoomTables } from './room.queries.ts';

export interface ProxyHolder {
  readonly holder: string;
  readonly isPresent: boolean;
  /** The members who named them, without those who came after all. */
  readonly givers: readonly string[];
}

/** There are none if the charter has stopped allowing delegation, because no new vote would count their proxies. */
export function listProxyHolders({ delegations, governance, rules }: RoomTables, session: string): ProxyHolder[] {
  if (!rules.delegation?.allowed) return [];
  const isThere = (person: string) => isPresent(governance.presence.get(presenceKey(session, person))?.turns ?? []);
  const proxies = [...delegations.delegation.scan({ session })].filter(({ person }) => !isThere(person));
  const byHolder = [...Map.groupBy(proxies, ({ to }) => to)];
  return byHolder.map(([to, held]) => ({ holder: to, isPresent: isThere(to), givers: held.map((one) => one.person) }));
}

/** How many absent members have a proxy in the room, up to the charter's cap for each holder. */
export const countRepresented = (holders: readonly ProxyHolder[], { delegation }: Rules): number =>
  holders.reduce((sum, one) => sum + (one.isPresent ? Math.min(one.givers.length, delegation?.cap ?? Infinity) : 0), 0);
