// Expelled parties stay in the lists of recipients. If they vanished, a keeper would enter them again.
import type { Named } from './members.ts';
import { sortByName } from './order.ts';
import type { Visit } from '../visit.ts';
import { readsCommunity } from '#kernel';

const readExpelled = ({ people }: Visit) => sortByName(people.party.scan({ standing: 'expelled' }));

export const listExpelledParties = (visit: Visit): Named[] =>
  readExpelled(visit).map(({ key, name }) => ({
    id: key,
    name: visit.words.materials.refused.expelled.option({ name }),
  }));

/** An option cannot hold a link, so this goes under the list. Only members are sure to be able to read the votes. */
export function ExpulsionLinks({ visit }: { readonly visit: Visit }) {
  const expelled = readsCommunity(visit.viewer) ? readExpelled(visit) : [];
  if (expelled.length === 0) return null;
  return (
    <p class="hint">
      {visit.words.materials.refused.expelled.group}:{' '}
      {expelled.map(({ name, expelledBy }, at) => (
        <>
          {at > 0 && ', '}
          <a href={`/proposals/${expelledBy}`}>{name}</a>
        </>
      ))}
    </p>
  );
}
