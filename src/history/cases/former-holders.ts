// Those who have held or owned a disputed lot. They may have a stake in it, so they judge only if nobody else can.
import type { LoadNow } from '#community';
import { correctionsView, ledgerView, listTenures, materialCustodyView, type ChainTables } from '#custody';
import type { Instant, Viewer } from '#kernel';
import type { ReadView } from '#runtime';
import { listPeopleOfParties } from './bench.ts';
import type { Matter } from './matter.ts';

const ANY_MEMBER: Viewer = { linked: true, member: true, roles: [], parties: [] };

/** The members in the lot's chain of custody, and those who represent a party in it. A refusal has no chain. */
export async function listFormerHolders(
  { about, lot }: Matter,
  read: ReadView,
  load: LoadNow,
  now: Instant,
): Promise<string[]> {
  if (about === 'refusal' || lot === undefined) return [];
  const tables: ChainTables = {
    custody: await read(materialCustodyView),
    ledger: await read(ledgerView),
    corrections: await read(correctionsView),
  };
  const parties = listTenures(tables, ANY_MEMBER, lot).flatMap(({ tenure }) => [tenure.custodian, tenure.owner]);
  return listPeopleOfParties([...new Set(parties)], load, now);
}
