// The record's index: the positions of events, by how widely they may be seen, what they are about, who acted and whom they are for.
// Queries intersect these lists. A list for each combination would make the index three times the size of the log.
import { isUuid, type Audience, type Event } from '#kernel';
import { facts, temporal, view } from '#runtime';
import { isRoutine, thingsIn } from './things.ts';

/** Who sees an event without being named in it. Auditors see all three. */
export const REACHES = ['public', 'community', 'confidential'] as const;
export type Reach = (typeof REACHES)[number];

/** Every entry has this tag. The others are the things that it is about, `actedBy` and `meantFor`. */
export const ANYTHING = '';
export const actedBy = (person: string): string => `by ${person}`;
export const meantFor = (roleOrId: string): string => `for ${roleOrId}`;

const reachOf = (audiences: readonly Audience[]): Reach =>
  (['public', 'community'] as const).find((reach) => audiences.includes(reach)) ?? 'confidential';

function namedIn(audience: Audience): string[] {
  if (typeof audience === 'string') return [];
  if ('role' in audience) return [audience.role];
  return ['party' in audience ? audience.party : audience.person];
}

export const recordView = view<Event>()({
  name: 'record',
  // Raise it, too, when an existing event gets another audience.
  version: 3,
  tables: {
    entry: facts({ reach: 'text', tag: 'text' }, [['reach', 'tag']]),
    /** Kept apart, so that a large vote does not bury everything else. Members see them. */
    ballot: facts({ proposal: 'text', by: 'text' }, [['proposal'], ['by']]),
    /** By case. Only its opening names the lot, but its ruling belongs in the lot's history too. */
    disputed: temporal({ lot: 'text' }, []),
  },
  project: {
    '*'(event, rows, catalogue) {
      const { type, data, actor } = event;
      if (isRoutine(type)) return;
      if (type === 'BallotCast')
        return rows.ballot.add({ proposal: (data as { proposal: string }).proposal, by: actor });
      const { case: id, lot } = data as { readonly case?: string; readonly lot?: string };
      if (type === 'CaseOpened' && id && lot) rows.disputed.open(id, { lot });
      const disputed = id === undefined ? undefined : rows.disputed.current(id)?.lot;
      const audiences = catalogue.audienceOf(event);
      const reach = reachOf(audiences);
      const tags = new Set([ANYTHING, ...thingsIn(catalogue.toldOf(event))]);
      if (disputed) tags.add(disputed);
      if (isUuid(actor)) tags.add(actedBy(actor));
      if (reach !== 'public') for (const named of audiences.flatMap(namedIn)) tags.add(meantFor(named));
      for (const tag of tags) rows.entry.add({ reach, tag });
    },
  },
});
