// Members imported from a register have no stream of their own yet, so decisions about them read the view.
import type { Load } from '#runtime';
import { admissionsOf } from '../directory/community.queries.ts';
import { communityView } from '../directory/community.view.ts';
import { membership, memberStream } from '../membership/membership.ts';
import type { Entered } from '../people/relinking.events.ts';
import { registerFold, REGISTER_STREAM } from './register.ts';

/** When the person was imported, if they are a member only through a register. */
export async function loadImportEntry(id: string, load: Load): Promise<Entered | undefined> {
  const { enteredAt } = load(registerFold, REGISTER_STREAM);
  if (enteredAt === undefined || load(membership, memberStream(id)).status !== 'none') return undefined;
  const [first] = await load.closedSet(communityView, enteredAt, (tables) => admissionsOf(tables, id));
  return first && { position: first.position, time: first.time };
}
