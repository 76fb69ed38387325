// Puts a period's dashboard together from the same sums as `/series`.
import { communityView, readCommunity, type CommunityTables } from '#community';
import {
  countBlockedOffers,
  countSabotageReports,
  countSiphonAttempts,
  defenceLogView,
  listSabotageReportsIn,
  type DefenceTables,
  type RefusalCount,
} from '#defence/defence-log';
import { countReportedAttempts, siphoningView } from '#defence/siphoning';
import {
  countVotes,
  listProtocolCourses,
  protocolStatusView,
  type ProtocolCourse,
  type ProtocolState,
  type VoteCount,
} from '#governance';
import { countSteps, dayOf, divideIntoSteps, msOf, type Period } from '#kernel';
import type { ReadView } from '../stories/index.ts';
import { readCustody } from './custody.queries.ts';
import type { AttemptsShown, Counted, Dashboard, DashboardQuery, SabotageShown, VotesShown } from './dashboard.ts';
import { turnoutOf } from './measures.ts';
import { chooseStep } from './periods.ts';

const MAX_WEEKS = 60;
const LATEST_SABOTAGE = 5;

/** In force, then under way, then ended. */
const RANKS: Readonly<Record<ProtocolState, number>> = {
  'in-force': 0,
  suspended: 0,
  passed: 1,
  voting: 1,
  proposed: 1,
  repealed: 2,
  expired: 2,
};

type Refusals = readonly (readonly RefusalCount[])[];

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);

const counted = (bySteps: readonly number[]): Counted => ({ count: sum(bySteps), bySteps });

const countRefusals = (steps: Refusals, isWanted: (one: RefusalCount) => boolean = () => true): Counted =>
  counted(steps.map((step) => sum(step.filter(isWanted).map(({ count }) => count))));

function countByParty(attempts: Refusals, people: CommunityTables): AttemptsShown['parties'] {
  const byParty = new Map<string, number[]>();
  for (const [index, step] of attempts.entries()) {
    for (const { party, count } of step) {
      const bySteps = byParty.get(party) ?? attempts.map(() => 0);
      bySteps[index] = (bySteps[index] ?? 0) + count;
      byParty.set(party, bySteps);
    }
  }
  return [...byParty]
    .map(([party, bySteps]) => ({ party, name: people.party.get(party)?.name ?? party, ...counted(bySteps) }))
    .toSorted((a, b) => b.count - a.count || (a.party < b.party ? -1 : 1));
}

function showVotes(bySteps: readonly VoteCount[]): VotesShown {
  const all = (what: keyof VoteCount): number => sum(bySteps.map((step) => step[what]));
  const votes = { votes: all('votes'), eligible: all('eligible'), voted: all('voted') };
  return { ...votes, turnout: turnoutOf(votes), turnoutBySteps: bySteps.map(turnoutOf) };
}

function showSabotage(
  defence: DefenceTables,
  people: CommunityTables,
  period: Period,
  steps: readonly Period[],
): SabotageShown {
  const latest = listSabotageReportsIn(defence, period, LATEST_SABOTAGE).map((report) => ({
    sabotage: report.key,
    facility: report.facility && (people.party.get(report.facility)?.name ?? null),
    at: report.occurredAt ?? report.reportedAt,
    isOpen: report.outcome === null,
  }));
  return { ...counted(countSabotageReports(defence, steps)), latest };
}

/** Leaves out those that ended before the period or began after it, and the proposals that the reader may not see. */
function selectCourses(courses: readonly ProtocolCourse[], { period, clearance }: DashboardQuery, timeZone: string) {
  const day = (at: string) => dayOf(msOf(at), timeZone);
  return courses
    .map((one) => ({ ...one, phases: one.phases.filter(({ kind }) => clearance.decisions || kind === 'in-force') }))
    .filter(({ phases }) =>
      phases.some(({ start, end }) => day(start) <= period.to && (!end || day(end) >= period.from)),
    )
    .toSorted((a, b) => RANKS[a.state] - RANKS[b.state]);
}

/** @throws Rejection TooManyYears */
export async function readDashboard(read: ReadView, query: DashboardQuery): Promise<Dashboard> {
  const { period, today, clearance } = query;
  const { everything, totals, decisions } = clearance;
  const step = chooseStep(period);
  const steps = divideIntoSteps(period, step);
  const [people, governance, defence, siphoning] = await Promise.all([
    read(communityView),
    read(protocolStatusView),
    read(defenceLogView),
    read(siphoningView),
  ]);
  const timeZone = readCommunity(people)?.timeZone ?? 'UTC';
  const courses = listProtocolCourses(governance);
  const inForce = courses.filter(({ state }) => RANKS[state] === 0);
  const [attempts, offers] = totals ? [countSiphonAttempts(defence, steps), countBlockedOffers(defence, steps)] : [];
  const marks = step === 'month' && countSteps(period, 'week') <= MAX_WEEKS ? divideIntoSteps(period, 'week') : steps;
  const attemptsByMarks = marks === steps ? attempts : attempts && countSiphonAttempts(defence, marks);
  const protocols = selectCourses(courses, query, timeZone).map((course) => {
    const isUnderIt = ({ rules }: RefusalCount): boolean => rules.includes(course.key);
    const refused = attemptsByMarks && countRefusals(attemptsByMarks, isUnderIt);
    const overTime = refused?.bySteps.flatMap((count, index) =>
      count > 0 ? { ...(marks[index] as Period), count } : [],
    );
    return {
      ...course,
      refusals: refused?.count ?? null,
      refusalsOverTime: overTime ?? null,
      blockedOffers: offers ? countRefusals(offers, isUnderIt).count : null,
    };
  });
  return {
    ...period,
    timeZone,
    today,
    step,
    steps,
    custody: totals ? await readCustody(read, query, steps, inForce) : null,
    protocols,
    siphonAttempts: attempts
      ? { ...countRefusals(attempts), parties: everything ? countByParty(attempts, people) : null }
      : null,
    blockedOffers: offers ? countRefusals(offers) : null,
    reportedAttempts: everything ? counted(countReportedAttempts(siphoning, steps)) : null,
    votes: decisions ? showVotes(countVotes(governance, steps, timeZone)) : null,
    sabotageReports: everything ? showSabotage(defence, people, period, steps) : null,
  };
}
