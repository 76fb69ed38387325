// A member's Today as plain data: what waits, what is new and what is coming, each thing once.
import { actsView, type CommunityTables } from '#community';
import { accountsView, materialCustodyView } from '#custody';
import { defenceLogView } from '#defence/defence-log';
import {
  amendmentsView,
  commentsView,
  delegationsView,
  disputesView,
  pollingView,
  protocolStatusView,
  sessionsView,
  trusteesView,
} from '#governance';
import type { Instant } from '#kernel';
import { listAwaitingAttention, type MyPageTables, type Task } from '#personal/my-page';
import type { ReadTasks } from '#web/task.ts';
import type { Visit } from '#web/visit.ts';
import { isFreshAllClear, listClosedIncidents } from './all-clear.ts';
import { listComingUp } from './coming-up.ts';
import { decidedSince } from '#web/pages/governance/proposals/decided.ts';
import { listBreachNews } from '#web/pages/custody/breaches/stock-parts.ts';
import { withoutRepeats, type Entry } from './entries.ts';
import { lastVisitOf, listNewComments, listNews } from './news.ts';
import { joinTasks, type ToDo } from './to-do.ts';

export interface ForYouShown {
  readonly toDos: readonly ToDo[];
  /** The incidents that have just been closed. */
  readonly allClear: readonly Entry[];
  /** New comments on the reader's proposals, by subject. */
  readonly notes: ReadonlyMap<string, string | undefined>;
  readonly news: readonly Entry[];
  /** The latest results, if there is no news. */
  readonly lately: readonly Entry[];
  readonly comingUp: readonly Entry[];
}

const MAX_NEWS = 12;
const LAST_DECIDED = 3;

export async function readOwnTables(visit: Visit): Promise<MyPageTables> {
  const [governance, defence, custody, accounts, acts, comments] = await Promise.all([
    visit.read(protocolStatusView),
    visit.read(defenceLogView),
    visit.read(materialCustodyView),
    visit.read(accountsView),
    visit.read(actsView),
    visit.read(commentsView),
  ]);
  const [delegations, amendments, sessions, trustees, polling, disputes] = await Promise.all([
    visit.read(delegationsView),
    visit.read(amendmentsView),
    visit.read(sessionsView),
    visit.read(trusteesView),
    visit.read(pollingView),
    visit.read(disputesView),
  ]);
  const ofVotes = { governance, comments, delegations, amendments, sessions, trustees, polling, disputes };
  return { community: visit.people, defence, custody, accounts, acts, ...ofVotes };
}

/** The outcome of a dispute is news: there is nothing to do about it. */
const isOutcome = ({ kind }: Task): boolean => kind === 'closed-cases' || kind === 'closed-disputes';
/** A meeting is only coming up, until it is about to begin. */
const isDistantMeeting = ({ kind, urgency }: Task): boolean => kind === 'sessions' && urgency !== 'high';

export async function loadForYou(
  visit: Visit,
  tables: MyPageTables,
  readTasks: ReadTasks,
  peopleAt: (moment: Instant) => Promise<CommunityTables>,
): Promise<ForYouShown> {
  const { viewer, now } = visit;
  const waiting =
    viewer.person === undefined ? undefined : listAwaitingAttention(tables, { ...viewer, person: viewer.person }, now);
  const tasks = waiting ? await readTasks(visit, waiting) : [];
  const toDos = joinTasks(
    tasks.filter((task) => !isOutcome(task) && !isDistantMeeting(task)),
    waiting?.sabotage ?? [],
  );
  const since = lastVisitOf(visit, tables.acts);
  const comments = listNewComments(visit, tables);
  const outcomes = tasks
    .filter(isOutcome)
    .map(({ href, title, action }) => ({ subject: href, href, title, detail: action }));
  const closed = await listClosedIncidents(visit, since);
  const allClear = closed.filter((entry) => isFreshAllClear(entry, now));
  const others = await listNews(visit, tables, since, await peopleAt(since));
  // The result of the reader's proposal matters more than the comments on it.
  const own = [...withoutRepeats(comments, others), ...outcomes];
  // Every member must see a breach, but a stack of late slips must not push out a vote's result.
  const { breaches = [], slips = [] } = Object.groupBy(await listBreachNews(visit, since), ({ isBreach }) =>
    isBreach ? 'breaches' : 'slips',
  );
  const all = [...breaches, ...own, ...closed, ...others, ...slips];
  const news = withoutRepeats<Entry>(all, [...toDos, ...allClear]).slice(0, MAX_NEWS + breaches.length);
  const lately =
    news.length > 0 ? [] : withoutRepeats(decidedSince(visit, tables.governance, undefined, LAST_DECIDED), toDos);
  return {
    toDos,
    allClear,
    notes: new Map(comments.map(({ subject, detail }) => [subject, detail])),
    news,
    lately,
    comingUp: await listComingUp(visit, waiting?.sessions ?? [], [...toDos, ...news, ...lately]),
  };
}
