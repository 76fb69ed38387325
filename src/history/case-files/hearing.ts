// Works out from a dispute's entries who complained, who answered, and how each judge ruled.
import type { CaseEvent } from '#custody';
import type { KnownCase } from '../cases/index.ts';
import type { DisputeEvent, Finding } from '#governance';
import { defined, type Recorded } from '#kernel';
import { filterEventsByType } from './partial-log.ts';

/** A complaint or an answer. Its present text is encrypted in the entry at `position`. */
export interface StatementFound {
  readonly position: number;
  readonly time: number;
  /** When it was last corrected, if it was. */
  readonly correctedAt?: number;
  readonly by: string;
  /** The party that the author spoke for. */
  readonly party?: string;
  /** How many ballots a complaint about a vote says were affected. */
  readonly affected?: number;
  /** How many files were attached. */
  readonly files?: number;
}

interface JudgeFound {
  readonly judge: string;
  readonly opinion?: { readonly finding: Finding; readonly reasons: string };
}

export interface Hearing {
  /** The first one opened the dispute. */
  readonly complaints: readonly StatementFound[];
  /** How many more people joined the complaint than are listed. */
  readonly unlisted: number;
  readonly named: readonly string[];
  readonly answers: readonly StatementFound[];
  /** The parties and named people who gave no statement. */
  readonly silent: readonly string[];
  /** In the order of their seats. Undefined until the draw. */
  readonly judges?: readonly JudgeFound[];
}

/** A whole town can join a dispute about a vote. */
const MAX_COMPLAINTS_LISTED = 50;

/** Where a statement's present text is, and when it was given and corrected. */
const locateText = ({ position, time }: Recorded, correction: Recorded | undefined) =>
  correction ? { position: correction.position, time, correctedAt: correction.time } : { position, time };

function listJudges(seats: readonly string[], opinions: readonly (JudgeFound['opinion'] & { judge: string })[]) {
  const latest = new Map(opinions.map(({ judge, finding, reasons }) => [judge, { finding, reasons }]));
  return seats.map((judge): JudgeFound => ({ judge, ...defined({ opinion: latest.get(judge) }) }));
}

function listJudgesOfVote(events: readonly Recorded<DisputeEvent>[], longestReasons: number) {
  const [drawn] = filterEventsByType(events, 'ArbitersDrawn');
  if (!drawn) return undefined;
  const seats = filterEventsByType(events, 'ArbiterReplaced').reduce(
    (seated, { data }) => seated.map((one) => (one === data.before ? data.arbiter : one)),
    drawn.data.arbiters,
  );
  const opinions = filterEventsByType(events, 'OpinionGiven').map(({ data: { arbiter, finding, reasons } }) => ({
    judge: arbiter,
    finding,
    reasons: reasons.length > longestReasons ? `${reasons.slice(0, longestReasons)}…` : reasons,
  }));
  return listJudges(seats, opinions);
}

/** Returns undefined if the file lacks the complaint, which only members may see. */
export function deriveVoteHearing(
  events: readonly Recorded<DisputeEvent>[],
  longestReasons: number,
): Hearing | undefined {
  const [opened] = filterEventsByType(events, 'DisputeOpened');
  if (!opened) return undefined;
  const claims = [opened, ...filterEventsByType(events, 'DisputeJoined')];
  const corrections = new Map(filterEventsByType(events, 'DisputeCorrected').map((one) => [one.data.by, one]));
  const complaints = claims.slice(0, MAX_COMPLAINTS_LISTED).map((claim): StatementFound => {
    const correction = corrections.get(claim.data.by);
    const { by, affected } = (correction ?? claim).data;
    return { ...locateText(claim, correction), by, affected };
  });
  const corrected = new Map(filterEventsByType(events, 'DisputeAnswerCorrected').map((one) => [one.data.by, one]));
  const answers = filterEventsByType(events, 'DisputeAnswered').map((answer) => ({
    ...locateText(answer, corrected.get(answer.data.by)),
    by: answer.data.by,
  }));
  const { named = [] } = opened.data;
  return {
    complaints,
    unlisted: claims.length - complaints.length,
    named,
    answers,
    silent: named.filter((one) => !answers.some(({ by }) => by === one)),
    ...defined({ judges: listJudgesOfVote(events, longestReasons) }),
  };
}

export function deriveCaseHearing(events: readonly Recorded<CaseEvent>[], state: KnownCase): Hearing {
  const { parties, named, heard, bench } = state;
  const corrections = new Map(filterEventsByType(events, 'CaseStatementCorrected').map((one) => [one.data.entry, one]));
  const statements = [
    ...filterEventsByType(events, 'CaseOpened'),
    ...filterEventsByType(events, 'CaseStatementAdded'),
  ].map((given): StatementFound => {
    const { by, party, evidence } = given.data;
    return { ...locateText(given, corrections.get(given.position)), by, ...defined({ party }), files: evidence.length };
  });
  // A steward whom a keeper names also speaks for the community, but is answering.
  const { complaints = [], answers = [] } = Object.groupBy(statements, ({ by, party }) =>
    by === statements[0]?.by || (party === state.party && !named.includes(by)) ? 'complaints' : 'answers',
  );
  const opinions = filterEventsByType(events, 'CaseOpinionGiven').map(({ data }) => data);
  return {
    complaints,
    unlisted: 0,
    named,
    answers,
    silent: [...new Set([...parties, ...named])].filter((one) => !heard.includes(one)),
    ...defined({ judges: bench && listJudges(bench.judges, opinions) }),
  };
}

/** Everybody who spoke, was named or judges, in that order. */
export const listPeopleHeard = ({ complaints, answers, named, judges = [] }: Hearing): string[] => [
  ...[...complaints, ...answers].map(({ by }) => by),
  ...named,
  ...judges.map(({ judge }) => judge),
];
