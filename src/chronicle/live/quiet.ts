// People forget to end a live page, so one that has fallen quiet counts as ended. A new post makes it live again.
import { gatheringById, gatheringsView } from '#defence/gatherings';
import { incidentsView } from '#defence/incidents';
import { after, type Instant } from '#kernel';
import type { ReadView } from '#runtime';

/** How long a page stays live without a post, during its gathering or incident and outside it. */
const QUIET = { during: { days: 7 }, outside: { hours: 12 } };

/** Returns the last moment that belongs to a page which has fallen quiet, and undefined while it is live. */
export async function findQuietEnd(
  { key, writtenAt }: { readonly key: string; readonly writtenAt: Instant },
  read: ReadView,
  now: Instant,
): Promise<Instant | undefined> {
  if (now < after(writtenAt, QUIET.outside)) return undefined;
  const gathering = gatheringById(await read(gatheringsView), key, now);
  const incident = gathering ? undefined : (await read(incidentsView)).incident.get(key);
  const begunAt = gathering && gathering.state !== 'cancelled' && gathering.startsAt <= now ? gathering.startsAt : '';
  const latest = after(begunAt > writtenAt ? begunAt : writtenAt, QUIET.during);
  if (gathering?.state === 'on' || incident?.state === 'open') return now < latest ? undefined : latest;
  const overAt = (gathering?.state === 'over' ? gathering.endsAt : incident?.closedAt) ?? writtenAt;
  if (overAt < writtenAt) return writtenAt;
  return overAt < latest ? overAt : latest;
}
