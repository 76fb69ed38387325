// Tasks that warn stewards when a neighbour has recently rewritten or shortened its log.
import type { Task } from '#personal/my-page';
import { allNeighbours, mayChooseNeighbours, neighboursView } from '#chronicle/neighbours';
import type { Visit } from '#web/visit.ts';
import { findRecentHistoryConflict } from './parts.tsx';

export async function neighboursTasks(visit: Visit): Promise<Task[]> {
  if (!mayChooseNeighbours(visit.viewer)) return [];
  const { breaches, look } = visit.words.neighbours;
  return allNeighbours(await visit.read(neighboursView)).flatMap((neighbour) => {
    const conflict = findRecentHistoryConflict(visit, neighbour);
    if (!conflict) return [];
    const title = breaches[conflict.breach].title({ name: neighbour.name });
    const href = `/neighbours/${neighbour.key}`;
    return { kind: 'neighbours-histories', urgency: 'normal', title, action: look, href };
  });
}
