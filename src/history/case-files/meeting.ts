// The entries of a meeting's file, and the people in it.
import { subjectsMentionedIn } from '../record/index.ts';
import { createSourceReader, proxyScope, type Minutes, type SourceEvent } from '#governance';
import type { WholeLog } from '#runtime';
import type { ChosenEntries, SelectionContext } from './subject.ts';

const isOf = (session: string, { data }: SourceEvent): boolean =>
  'scope' in data ? data.scope === proxyScope(session) : 'session' in data && data.session === session;

/** Only members get one: without attendance and objections, it would say less than the public minutes do. */
export function chooseMeetingEntries(session: string, { whole, view }: SelectionContext): ChosenEntries {
  const support = view === 'member' ? createSourceReader(whole)(session) : [];
  return { story: support.filter((event) => isOf(session, event)), support };
}

/** Without the entries of other meetings, which a later copy may have more of. */
export const readMeetingHistory = (log: WholeLog, session: string): SourceEvent[] =>
  createSourceReader(log)(session).filter((event) => isOf(session, event) || 'proposal' in event.data);

/** Also has the ids of things. */
export function listIdsInMinutes(minutes: Minutes | undefined): string[] {
  if (!minutes) return [];
  const { present, excused, ...rest } = minutes;
  return [...present, ...excused, ...subjectsMentionedIn(rest)];
}
