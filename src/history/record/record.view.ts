// The record's index: event positions by visibility, subject, actor and audience. Queries intersect these lists,
// because a list for every combination would make the index three times the size of the log.
import { isUuid, type Audience, type Event } from '#kernel';
import { facts, temporal, view } from '#runtime';
import { isRoutine, subjectsMentionedIn } from './subjects.ts';

/** An event's general visibility, apart from any audience that it names. Auditors see all three levels. */
export const REACHES = ['public', 'community', 'confidential'] as const;
export type Reach = (typeof REACHES)[number];

/**
 * Every entry has this tag. Its other tags are its subjects, its actor (`actorTag`) and its audiences (`audienceTag`).
 */
export const ALL_TAG = '';
export const actorTag = (person: string): string => `by ${person}`;
export const audienceTag = (roleOrId: string): string => `for ${roleOrId}`;

const reachOf = (audiences: readonly Audience[]): Reach =>
  (['public', 'community'] as const).find((reach) => audiences.includes(reach)) ?? 'confidential';

function audienceIds(audience: Audience): string[] {
  if (typeof audience === 'string') return [];
  if ('role' in audience) return [audience.role];
  return ['party' in audience ? audience.party : audience.person];
}

export const recordView = view<Event>()({
  name: 'record',
  // Also raise the version when an existing event's audience changes.
  version: 3,
  tables: {
    entry: facts({ reach: 'text', tag: 'text' }, [['reach', 'tag']]),
    /** Ballots have their own table, so that a large vote does not bury everything else. Only members see them. */
    ballot: facts({ proposal: 'text', by: 'text' }, [['proposal'], ['by']]),
    /**
     * Each case's lot, keyed by case id. Only the opening event names the lot, but the ruling belongs in the lot's
     * history too.
     */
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
      const tags = new Set([ALL_TAG, ...subjectsMentionedIn(catalogue.visibleDataOf(event))]);
      if (disputed) tags.add(disputed);
      if (isUuid(actor)) tags.add(actorTag(actor));
      if (reach !== 'public') for (const named of audiences.flatMap(audienceIds)) tags.add(audienceTag(named));
      for (const tag of tags) rows.entry.add({ reach, tag });
    },
  },
});
