import { List, ListItem } from '#web/kit/list.tsx';
import type { Visit } from '#web/visit.ts';

interface Miss {
  /** Null for a device or a webhook. */
  readonly person: string | null;
  readonly name: string;
  readonly why: string;
}

/** Lists who was not reached. Those who were missed at the same time and for the same reason share a row. */
export function UnreachedList({ visit, misses }: { readonly visit: Visit; readonly misses: readonly Miss[] }) {
  const renderName = ({ person, name }: Miss) =>
    person !== null && visit.people.member.get(person) ? <a href={visit.to(`/members/${person}`)}>{name}</a> : name;
  return (
    <List>
      {[...Map.groupBy(misses, ({ why }) => why)].map(([why, alike]) => {
        const distinct = new Map(alike.map((miss) => [miss.person ?? miss.name, miss]));
        return (
          <ListItem title={[...distinct.values()].map((miss, i) => [i > 0 && ', ', renderName(miss)])} detail={why} />
        );
      })}
    </List>
  );
}
