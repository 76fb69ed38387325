// Tells members that material is locked, on the pages where they would otherwise miss it.
import type { VNode } from 'preact';
import { activeHolds, holdsView } from '#custody';
import { maySee } from '#kernel';
import { Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { activeBarriers } from '#governance/mandates/mandates.queries.ts';
import { mandatesView } from '#governance/mandates/mandates.view.ts';

export async function renderLockedNotice(visit: Visit): Promise<VNode | undefined> {
  const { viewer, now, words, say } = visit;
  if (!maySee(viewer, ['community'])) return undefined;
  const holds = activeHolds(await visit.read(holdsView), now).length;
  const barriers = activeBarriers(await visit.read(mandatesView), now).length;
  if (holds + barriers === 0) return undefined;
  const { locked } = words.network;
  const what = [holds > 0 && locked.holds({ count: holds }), barriers > 0 && locked.barriers({ count: barriers })];
  return (
    <p class="meanwhile">
      <Phrase of={locked.inForce({ what: say.list(what.filter((one) => one !== false)), count: holds + barriers })} />{' '}
      <a href={visit.to('/barriers')}>{locked.see}</a>
    </p>
  );
}
