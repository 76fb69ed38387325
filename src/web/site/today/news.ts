// What happened since a member's last visit.
import { readStories } from '#chronicle/stories';
import { listActsOfPerson, OFFICES, type ActsTables, type CommunityTables } from '#community';
import { COMMENTS_PER_PAGE, findVisibleProposal, listRepliesTo, listUnanswered, presenceKey } from '#governance';
import { listSharedIdeas } from '#web/pages/governance/proposals/ideas/shared.ts';
import { after, instantOf, type Instant } from '#kernel';
import type { MyPageTables } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { decidedSince } from '#web/pages/governance/proposals/decided.ts';
import type { DatedEntry } from './entries.ts';

/** The most rows to read from each source. */
const LATEST = { order: 'newest', limit: 6 } as const;
const MAX_OWN_ACTS = 20;
const MAX_OWN_PROPOSALS = 20;
const MAX_COMMENTS = 50;
/** Reading is not recorded, so a comment is news for this long, whether or not it was read. */
const DAYS_COMMENT_IS_NEWS = 4;
const MAX_OFFICERS = 50;

/** Visits are not recorded, so this is the reader's last act on an earlier day, and at least a week ago. */
export function lastVisitOf({ viewer, say, now }: Visit, acts: ActsTables): Instant {
  const weekAgo = after(now, { days: -7 });
  if (viewer.person === undefined) return weekAgo;
  const last = listActsOfPerson(acts, viewer.person, { limit: MAX_OWN_ACTS }).rows.find(
    ({ at }) => say.daysFromNow(at) < 0,
  )?.at;
  return last !== undefined && last < weekAgo ? last : weekAgo;
}

const entryAt = (href: string, at: Instant, title: string, detail: string) => ({
  subject: href,
  href,
  at,
  title,
  detail,
});

/** Other people's recent comments on the reader's latest ideas and proposals, unless the reader has commented since. */
function listCommentsOnOwn(
  visit: Visit,
  { governance, comments }: MyPageTables,
  told: ReadonlySet<string>,
): DatedEntry[] {
  const { person: proposer } = visit.viewer;
  if (proposer === undefined) return [];
  const own = governance.proposal.list({ where: { proposer }, order: 'newest', limit: MAX_OWN_PROPOSALS }).rows;
  const lookback = { since: after(visit.now, { days: -DAYS_COMMENT_IS_NEWS }), limit: MAX_COMMENTS };
  return own.flatMap(({ key: proposal, title, state: phase }) => {
    if (phase === 'withdrawn') return [];
    const fresh = listUnanswered(comments, { proposal }, proposer, lookback).filter(({ key }) => !told.has(key));
    const detail = () => visit.words.today.news.comments({ count: fresh.length, isIdea: phase === 'draft' });
    return fresh[0] ? entryAt(`/proposals/${proposal}`, fresh[0].madeAt, title, detail()) : [];
  });
}

/** Replies to the reader, one entry for each thread, and then the other comments on the reader's own proposals. */
export function listNewComments(visit: Visit, tables: MyPageTables): DatedEntry[] {
  const { viewer, words, say } = visit;
  const since = lastVisitOf(visit, tables.acts);
  const threads = listRepliesTo(tables.comments, viewer, { since, limit: MAX_COMMENTS });
  const entries = threads.flatMap((replies) => {
    const first = replies.at(-1);
    const row = first && findVisibleProposal(tables.governance, viewer, first.proposal);
    if (!first || !row) return [];
    // In a long discussion, the reply may not be on the proposal's first page.
    const isOnOnePage = tables.comments.comment.count({ proposal: row.key }) <= COMMENTS_PER_PAGE;
    const href = `/proposals/${row.key}${isOnOnePage ? '#c-' : '/comments/'}${first.key}`;
    const names = say.list([...new Set(replies.toReversed().map(({ author }) => visit.name(author)))]);
    return entryAt(href, first.madeAt, row.title, words.today.news.replies({ count: replies.length, names }));
  });
  const told = new Set(threads.flat().map(({ key }) => key));
  return [...entries.toSorted((a, b) => b.at.localeCompare(a.at)), ...listCommentsOnOwn(visit, tables, told)];
}

const listNewIdeas = (visit: Visit, { governance, comments }: MyPageTables, since: Instant): DatedEntry[] =>
  listSharedIdeas(governance, comments, visit.viewer)
    .filter(({ draftedAt, proposer }) => draftedAt > since && proposer !== visit.viewer.person)
    .slice(0, LATEST.limit)
    .map(({ key, draftedAt, title, proposer }) =>
      entryAt(`/proposals/${key}`, draftedAt, title, visit.words.today.news.idea({ name: visit.name(proposer) })),
    );

const listNewProposals = (visit: Visit, { governance }: MyPageTables, since: Instant): DatedEntry[] =>
  governance.proposal
    .list({ where: { state: 'deliberation' }, ...LATEST })
    .rows.filter(({ standsSince, proposer }) => standsSince > since && proposer !== visit.viewer.person)
    .map(({ key, standsSince, title, proposer }) =>
      entryAt(`/proposals/${key}`, standsSince, title, visit.words.today.news.proposal({ name: visit.name(proposer) })),
    );

const listNewMinutes = ({ words, say }: Visit, { sessions }: MyPageTables, since: Instant): DatedEntry[] =>
  sessions.session.list({ where: { state: 'closed' }, ...LATEST }).rows.flatMap(({ key, title, beginsAt }) => {
    const { closed, entered } = sessions.text.require(key).text;
    const at = closed && instantOf((entered ?? closed).time);
    return at && at > since
      ? entryAt(`/sessions/${key}/minutes`, at, title, words.today.news.minutes({ day: say.day(beginsAt) }))
      : [];
  });

/** Changes after a meeting's end are news to those who were there, and to anybody whom they took off its list. */
function listChangedMinutes(visit: Visit, { sessions }: MyPageTables, since: Instant): DatedEntry[] {
  const { person = '' } = visit.viewer;
  return sessions.text.laterThan('changedAt', since).flatMap(({ key: session, text: { title, beginsAt } }) => {
    const changes = [...sessions.change.scan({ session })].map(({ change }) => change);
    const unseen = changes.filter(({ isLate, by, time }) => isLate && by !== person && instantOf(time) > since);
    const last = unseen.at(-1);
    const wasThere =
      sessions.attendee.get(presenceKey(session, person))?.isListed ||
      changes.some(({ subject }) => subject === person);
    if (!last || !wasThere) return [];
    const names = [...new Set(unseen.map(({ by }) => visit.name(by)))];
    const said = { count: names.length, names: visit.say.list(names), day: visit.say.day(beginsAt) };
    return entryAt(
      `/sessions/${session}/minutes`,
      instantOf(last.time),
      title,
      visit.words.today.news.minutesChanged(said),
    );
  });
}

const listAbandonedSeries = ({ words }: Visit, { sessions }: MyPageTables, since: Instant): DatedEntry[] =>
  sessions.session
    .list({ where: { state: 'never-opened' }, ...LATEST })
    .rows.filter(({ seriesEnded, endsAt }) => seriesEnded === 'abandoned' && endsAt > since)
    .map(({ key, title, endsAt }) => entryAt(`/sessions/${key}`, endsAt, title, words.sessions.series.abandoned));

/** A meeting that was called off is news until the time when people would have come. */
function listChangedMeetings({ words, say, now }: Visit, { sessions }: MyPageTables, since: Instant): DatedEntry[] {
  const { move, callOff } = words.sessions;
  return (['convened', 'called-off'] as const)
    .flatMap((state) => sessions.session.list({ where: { state }, ...LATEST }).rows)
    .flatMap(({ key, state, title, beginsAt, endsAt, place, movedAt }) => {
      const href = `/sessions/${key}`;
      const when = () => say.moment(beginsAt);
      if (state === 'called-off') return endsAt > now ? entryAt(href, now, title, callOff.news({ when: when() })) : [];
      return movedAt !== null && movedAt > since
        ? entryAt(href, movedAt, title, move.news({ when: when(), place }))
        : [];
    });
}

const listNewStories = async (visit: Visit, since: Instant): Promise<DatedEntry[]> =>
  (await readStories(visit))
    .list({ limit: LATEST.limit })
    .rows.filter(({ publishedAt }) => publishedAt > since)
    .map(({ key, publishedAt, title }) => entryAt(`/stories/${key}`, publishedAt, title, visit.words.today.news.story));

/** `before` is the community at the last visit. A change that a vote made has that vote as its subject. */
function listChangesOfOffice(
  visit: Visit,
  before: CommunityTables,
  since: Instant,
  decided: ReturnType<typeof decidedSince>,
): DatedEntry[] {
  const { people, words, say } = visit;
  const { news } = words.today;
  return OFFICES.flatMap((role) => {
    const holders = ({ role: table }: CommunityTables) =>
      table.list({ where: { role }, order: 'newest', limit: MAX_OFFICERS }).rows;
    const named = (person: string) => ({ name: visit.capitalisedName(person), role: words.joining.mine.roles[role] });
    const describeGrant = (key: string, person: string): string =>
      before.role.get(key)
        ? words.decisions.elections.reElected({ ...named(person), role: words.clauses.roles[role] })
        : news.tookOffice(named(person));
    const began = holders(people)
      .filter(({ grantedAt, proposal }) => proposal !== null && grantedAt > since)
      .map(({ key, person, proposal, grantedAt: at }) =>
        entryAt(`/proposals/${proposal}`, at, describeGrant(key, person), words.today.since({ day: say.day(at) })),
      );
    const ended = holders(before)
      .filter(({ key }) => !people.role.get(key))
      .map(({ key, person }): DatedEntry => {
        const removal = decided.find(({ vote }) => {
          const measure = vote?.measure;
          return measure?.kind === 'recall-role' && measure.person === person && measure.role === role;
        });
        const { subject = key, href = `/members/${person}`, at = since } = removal ?? {};
        return { subject, href, at, title: news.leftOffice(named(person)) };
      });
    // One election can seat several people, and gets one row.
    const byVote = [...Map.groupBy(began, ({ subject }) => subject).values()].map((all) =>
      all.reduce((row, { title }) => ({ ...row, title: `${row.title}. ${title}` })),
    );
    return [...byVote, ...ended];
  });
}

/** Results, changes of office, new ideas and proposals, minutes, changed meetings and stories, newest first. */
export async function listNews(
  visit: Visit,
  tables: MyPageTables,
  since: Instant,
  before: CommunityTables,
): Promise<DatedEntry[]> {
  const decided = decidedSince(visit, tables.governance, since, LATEST.limit);
  const offices = listChangesOfOffice(visit, before, since, decided);
  const changed = listChangedMinutes(visit, tables, since);
  return [
    ...offices,
    ...decided.filter(({ subject }) => !offices.some((office) => office.subject === subject)),
    ...listNewIdeas(visit, tables, since),
    ...listNewProposals(visit, tables, since),
    ...changed,
    ...listNewMinutes(visit, tables, since).filter(({ subject }) => !changed.some((one) => one.subject === subject)),
    ...listAbandonedSeries(visit, tables, since),
    ...listChangedMeetings(visit, tables, since),
    ...(await listNewStories(visit, since)),
  ].toSorted((a, b) => b.at.localeCompare(a.at));
}
