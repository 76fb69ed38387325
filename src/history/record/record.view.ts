// The record's index. It lists event positions separately by visibility, subject, actor and audience, and queries
// intersect those lists.
// Storing a list for every combination would make the index three times the size of the log.
import { isUuid, type Audience, type Event } from '#kernel';
import { facts, oneOf, temporal, view } from '#runtime';
import { listSubjectTags } from './subjects.ts';

/**
 * The levels of visibility for an event. An event can also be shown to specific roles, parties or people.
 * Auditors see all levels.
 */
export const REACHES = ['public', 'decision', 'community', 'confidential'] as const;
export type Reach = (typeof REACHES)[number];

/**
 * A tag that every entry has, for queries without a filter. An entry's other tags are its subjects, its actor
 * (`actorTag`) and its audiences (`audienceTag`).
 */
export const ALL_TAG = '';
export const actorTag = (person: string): string => `by ${person}`;
export const audienceTag = (roleOrId: string): string => `for ${roleOrId}`;

function visibilityLevelOf(audiences: readonly Audience[]): Reach {
  if (audiences.includes('public')) return 'public';
  if (audiences.some((one) => typeof one === 'object' && 'decision' in one)) return 'decision';
  return audiences.includes('community') ? 'community' : 'confidential';
}

function audienceIds(audience: Audience): string[] {
  if (typeof audience === 'string' || 'decision' in audience) return [];
  if ('role' in audience) return [audience.role];
  return ['party' in audience ? audience.party : audience.person];
}

export const recordView = view<Event>()({
  name: 'record',
  // Raise this version also when an existing event type gets another `visibility` or `isBookkeeping`.
  version: 7,
  tables: {
    entry: facts({ reach: oneOf<Reach>(), tag: 'text' }, [['reach', 'tag']]),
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
      if (catalogue.describe(type).isBookkeeping) return;
      if (type === 'BallotCast')
        return rows.ballot.add({ proposal: (data as { proposal: string }).proposal, by: actor });
      const { case: id, lot } = data as { readonly case?: string; readonly lot?: string };
      if (type === 'CaseOpened' && id && lot) rows.disputed.open(id, { lot });
      const disputed = id === undefined ? undefined : rows.disputed.current(id)?.lot;
      const audiences = catalogue.audienceOf(event);
      const reach = visibilityLevelOf(audiences);
      const tags = new Set([ALL_TAG, ...listSubjectTags(event, catalogue.visibleDataOf(event))]);
      if (disputed) tags.add(disputed);
      if (isUuid(actor)) tags.add(actorTag(actor));
      if (reach !== 'public') for (const named of audiences.flatMap(audienceIds)) tags.add(audienceTag(named));
      for (const tag of tags) rows.entry.add({ reach, tag });
    },
  },
});
