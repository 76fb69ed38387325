// A member imported from a register has no membership stream until they sign in. Commands about them must look them up
// in the community view.
import type { Load } from '#runtime';
import { admissionsOf } from '../directory/community.queries.ts';
import { communityView } from '../directory/community.view.ts';
import { membership, memberStream } from '../directory/membership.ts';
import type { ImportTime } from '../directory/relinking.events.ts';
import { registerFold, REGISTER_STREAM } from './register.ts';

/**
 * Returns the log position and time at which the person was imported or readmitted. Undefined if they were not, or if
 * they have signed in or left since.
 */
export async function loadImportEntry(id: string, load: Load): Promise<ImportTime | undefined> {
  const { enteredAt } = load(registerFold, REGISTER_STREAM);
  if (enteredAt === undefined || load(membership, memberStream(id)).status !== 'none') return undefined;
  const last = await load.closedSet(communityView, enteredAt, (tables) => admissionsOf(tables, id).at(-1));
  return last && { position: last.position, time: last.time };
}
