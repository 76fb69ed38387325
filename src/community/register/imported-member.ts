// A member imported from a register has no membership stream until they sign in. Commands about them must look them up
// in the community view.
import type { Load } from '#runtime';
import { admissionsOf } from '../directory/community.queries.ts';
import { communityView } from '../directory/community.view.ts';
import { membership, memberStream } from '../directory/membership.ts';
import type { ImportTime } from '../directory/relinking.events.ts';
import { registerFold, REGISTER_STREAM } from './register.ts';

/**
 * Returns the log position and time at which the person was imported. Undefined if they were not imported, or if they
 * now have a membership stream of their own.
 */
export async function loadImportEntry(id: string, load: Load): Promise<ImportTime | undefined> {
  const { enteredAt } = load(registerFold, REGISTER_STREAM);
  if (enteredAt === undefined || load(membership, memberStream(id)).status !== 'none') return undefined;
  const [first] = await load.closedSet(communityView, enteredAt, (tables) => admissionsOf(tables, id));
  return first && { position: first.position, time: first.time };
}
