// When terms of office end. Holders of one role whose terms end together are listed once.
import type { CommunityTables, Office } from '#community';
import { maySee, msOf, type Instant, type Viewer } from '#kernel';
import type { Deadline } from './deadline.words.ts';

export interface TermEnd {
  readonly role: Office;
  /** In the past for holders who stay on, because the role would otherwise have too few. */
  readonly until: Instant;
  readonly holders: readonly string[];
  readonly since: number;
  /** When the term began, and by which vote. */
  readonly grantedAt: Instant;
  readonly proposal: string | null;
}

export function listTermEnds(people: CommunityTables, viewer: Viewer): TermEnd[] {
  const terms = new Map<string, TermEnd>();
  for (const { role, until, person, ...row } of maySee(viewer, ['community']) ? people.role.scan() : []) {
    if (until === null) continue;
    const known = terms.get(role + until) ?? { ...row, role, until, holders: [] };
    terms.set(role + until, { ...known, holders: [...known.holders, person] });
  }
  return [...terms.values()];
}

export const holdersPathOf = (role: string): string => `/roles?role=${role}`;

export const termDeadlines = (people: CommunityTables, viewer: Viewer): Deadline[] =>
  listTermEnds(people, viewer).map(({ role, until, since }) => ({
    id: `${role}.${msOf(until)}.until`,
    at: until,
    what: 'term-ends',
    title: role,
    path: holdersPathOf(role),
    since,
  }));
