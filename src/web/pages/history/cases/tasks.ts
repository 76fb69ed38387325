// Tasks on the Today page for cases: judging one, giving a statement, reading the outcome, or carrying it out.
import { isOurPartyInView, listWordings } from '#community';
import { answerDeadline } from '#governance';
import type { Task } from '#personal/my-page';
import { casesView, listCases, judgesOf, findPartySpokenFor, type CaseRow, type CaseTables } from '#history/cases';
import { correctionsView, listRemedyClosers, listTransfers, rosterOf } from '#custody';
import { after, msOf, type Viewer } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { readSubjectTables, describeSubject, type SubjectTables } from './subject.ts';

const MAX_ROWS = 50;
/** How long a closed case's outcome stays on the Today page. */
export const OUTCOME_SHOWN_FOR = { days: 7 };
/**
 * How long a buyer's Today page asks them to check a sale that a keeper recorded. This is long because buyers are often
 * given an account only weeks later, when they question the invoice.
 */
const SALE_SHOWN_FOR = { days: 30 };

const REMEDY_OVERDUE_AFTER = { days: 30 };

/** Somebody who has corrected a statement since the reader last wrote, so that the reader's words may no longer fit. */
function findCorrectorSince({ statement, wording }: CaseTables, id: string, viewer: Viewer) {
  const { person: reader } = viewer;
  const written = [...statement.scan({ case: id })].map(({ key, by, at }) => {
    const correctedAt = listWordings(wording, key, viewer).at(-1)?.at;
    return { by, at: correctedAt ?? at, isCorrected: correctedAt !== undefined };
  });
  const own = written.filter(({ by }) => by === reader);
  if (own.length === 0) return undefined;
  return written.find(({ by, at, isCorrected }) => isCorrected && by !== reader && own.every((one) => one.at <= at))
    ?.by;
}

function taskForCase(visit: Visit, tables: SubjectTables, cases: CaseTables, row: CaseRow): Task | undefined {
  const { viewer, people, now } = visit;
  const { tasks } = visit.words.cases;
  const side = findPartySpokenFor(viewer, row.parties, isOurPartyInView(people));
  const isJudge = judgesOf(row).includes(viewer.person ?? '');
  const hasActed = viewer.member && row.acted.includes(viewer.person ?? '');
  const isNamed = viewer.member && row.named.includes(viewer.person ?? '');
  if (side === undefined && !isJudge && !hasActed && !isNamed) return undefined;
  const href = `/cases/${row.key}`;
  const { title } = describeSubject(visit, tables, row);
  if (row.closedAt !== null) {
    const isOwnDoing =
      row.state === 'withdrawn' ? row.by === viewer.person : row.opinions.at(-1)?.judge === viewer.person;
    if (isOwnDoing || now >= after(row.closedAt, OUTCOME_SHOWN_FOR)) return undefined;
    const outcome = `${title}: ${visit.words.disputes.states[row.state]}.`;
    return { kind: 'closed-cases', urgency: 'low', href, title: outcome, action: tasks.read };
  }
  const pressing = { urgency: 'high', href, deadline: row.until } as const;
  if (isJudge) {
    const hasJudged = row.opinions.some(({ judge }) => judge === viewer.person);
    return hasJudged
      ? undefined
      : { ...pressing, kind: 'cases-to-judge', title: tasks.drawn({ subject: title }), action: tasks.judge };
  }
  const isHeard =
    side === undefined || isNamed
      ? [...cases.statement.scan({ case: row.key })].some(({ by }) => by === viewer.person)
      : row.heard.includes(side);
  if (isHeard) {
    const corrector = row.opinions.length === 0 ? findCorrectorSince(cases, row.key, viewer) : undefined;
    if (corrector === undefined) return undefined;
    const corrected = tasks.corrected({ name: visit.capitalisedName(corrector), subject: title });
    return { kind: 'corrected-statements', urgency: 'normal', href, title: corrected, action: tasks.reread };
  }
  const answerBy = answerDeadline(msOf(row.openedAt), row.until);
  return {
    ...pressing,
    ...(now < answerBy && { deadline: answerBy }),
    kind: 'cases-to-answer',
    title: (isNamed ? tasks.named : tasks.opened)({ party: visit.capitalisedName(row.party), subject: title }),
    action: visit.words.disputes.answer.title,
  };
}

/** Shows a newly invited buyer the latest sale that a keeper recorded for them. */
function buildSaleCheckTasks(visit: Visit, tables: SubjectTables, cases: readonly CaseRow[]): Task[] {
  const { viewer, now } = visit;
  const { tasks } = visit.words.cases;
  if (viewer.member) return [];
  return viewer.parties
    .flatMap((to) => listTransfers(tables.custody, viewer, { to, state: 'accepted', limit: 1 }).rows)
    .filter(({ enteredBy, offeredAt }) => enteredBy !== null && now < after(offeredAt, SALE_SHOWN_FOR))
    .filter(({ key }) => !cases.some(({ subject }) => subject === key))
    .map(({ key, material }) => ({
      kind: 'recorded-sales',
      urgency: 'low',
      href: `/transfers/${key}/arrival`,
      title: tasks.recorded({
        subject: describeSubject(visit, tables, { about: 'handover', subject: key, material }).title,
      }),
      action: tasks.check,
    }));
}

/** Keepers are to carry out a ruling, and its judges to say when that is done. Stewards see one that drags on. */
async function buildRemedyTasks(visit: Visit, tables: SubjectTables, cases: CaseTables): Promise<Task[]> {
  const { viewer, people } = visit;
  if (!viewer.member) return [];
  const { tasks } = visit.words.cases;
  const { remedy } = await visit.read(correctionsView);
  return [...remedy.scan()].flatMap(({ key, terms }): Task[] => {
    const isCloser = listRemedyClosers(terms, rosterOf(people)).includes(viewer.person ?? '');
    const row = cases.case.require(key);
    const isOverdue = visit.actsAs('steward') && visit.now >= after(row.closedAt ?? visit.now, REMEDY_OVERDUE_AFTER);
    if (!isCloser && !isOverdue && !visit.actsAs('keeper')) return [];
    const { title: subject } = describeSubject(visit, tables, row);
    const title = (isOverdue ? tasks.overdue : isCloser ? tasks.toClose : tasks.toCarryOut)({ subject });
    return [{ kind: 'rulings-to-carry-out', urgency: 'normal', href: `/cases/${key}`, title, action: tasks.standing }];
  });
}

export async function caseTasks(visit: Visit): Promise<Task[]> {
  const { viewer } = visit;
  if (visit.isPast) return [];
  const cases = await visit.read(casesView);
  const tables = await readSubjectTables(visit);
  const rows = [
    ...listCases(cases, viewer, { state: 'open' }, { limit: MAX_ROWS }).rows,
    ...listCases(cases, viewer, {}, { limit: MAX_ROWS }).rows.filter(({ state }) => state !== 'open'),
  ];
  const remedies = await buildRemedyTasks(visit, tables, cases);
  const others = rows.filter(({ key }) => !remedies.some(({ href }) => href === `/cases/${key}`));
  return [
    ...others.flatMap((row) => taskForCase(visit, tables, cases, row) ?? []),
    ...remedies,
    ...buildSaleCheckTasks(visit, tables, rows),
  ];
}
