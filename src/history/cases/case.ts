// The state of a case, folded from its events, and the verdict that follows from the judges' opinions.
import type { Correctable } from '#community';
import type { CaseEvent, OfCase, Remedy, RemedyEvent, SubjectKind } from '#custody';
import { answerDeadline, type Finding, type DrawPool } from '#governance';
import { defined, ignoreUnknown, type Fold, type Instant, type Recorded } from '#kernel';

export const CASE_STATES = ['open', 'upheld', 'rejected', 'withdrawn', 'lapsed'] as const;
export type CaseState = (typeof CASE_STATES)[number];

interface Statement extends Correctable {
  /** The log position at which it was first given. */
  readonly entry: number;
  readonly by: string;
}

export interface KnownCase extends OfCase {
  readonly status: CaseState;
  readonly about: SubjectKind;
  readonly lot?: string;
  /** The party that brought the complaint. */
  readonly party: string;
  readonly answeredBy?: string | null;
  /** The log position at which the case was opened. Judges are drawn from the office holders at that position. */
  readonly openedAt: number;
  readonly panel: number;
  readonly until: Instant;
  readonly answerBy: Instant;
  /** The members whom the complaint names. */
  readonly named: readonly string[];
  /** The parties and named people that have given a statement. */
  readonly heard: readonly string[];
  /** In order. The first is the complaint. */
  readonly statements: readonly Statement[];
  /** Undefined until the judges are drawn. */
  readonly bench?: DrawPool & { readonly judges: readonly string[] };
  readonly steppedAside: readonly string[];
  /** Each judge's latest finding. */
  readonly opinions: Readonly<Record<string, Finding>>;
  /** Set from when a complaint about material is upheld until its remedy is closed. */
  readonly remedy?: Remedy | undefined;
}

export type Case = { readonly status: 'absent' } | KnownCase;

/**
 * The parties and named people whose statements the judges must still wait for. The community need not answer for a
 * refusal, because its grounds are on record.
 */
export function listYetToAnswer(
  { about, parties, answeredBy, named, heard }: Pick<KnownCase, 'about' | 'parties' | 'answeredBy' | 'named' | 'heard'>,
  answerBy: Instant,
  now: Instant,
): string[] {
  if (now >= answerBy) return [];
  const asked = answeredBy ? [answeredBy] : parties;
  return [...new Set([...(about === 'refusal' ? [] : asked), ...named])].filter((one) => !heard.includes(one));
}

/** Who has been heard after a statement. It counts for its party, and for its author if the complaint names them. */
export const heardAfter = (
  { heard, named }: Pick<KnownCase, 'heard' | 'named'>,
  { party, by }: { readonly party?: string; readonly by: string },
): string[] => [...new Set([...heard, ...(party === undefined ? [] : [party]), ...named.filter((one) => one === by)])];

function evolve(state: Case, { type, data, position, time }: Recorded<CaseEvent | RemedyEvent>): Case {
  if (type === 'CaseOpened') {
    const { subject, isLoad, parties, about, lot, party, answeredBy, panel, until, by, named = [] } = data;
    const terms = {
      case: data.case,
      subject,
      parties,
      about,
      ...defined({ isLoad, lot, answeredBy }),
      party,
      panel,
      until,
    };
    const hearing = {
      answerBy: answerDeadline(time, until),
      named,
      heard: heardAfter({ heard: [], named }, data),
      statements: [{ entry: position, by, corrections: 0 }],
    };
    return { ...terms, ...hearing, status: 'open', openedAt: position, steppedAside: [], opinions: {} };
  }
  if (state.status === 'absent') return state;
  switch (type) {
    case 'CaseStatementAdded': {
      const added = { entry: position, by: data.by, corrections: 0 };
      return { ...state, heard: heardAfter(state, data), statements: [...state.statements, added] };
    }
    case 'CaseStatementCorrected': {
      const correct = (one: Statement) => ({ ...one, corrections: one.corrections + 1 });
      return { ...state, statements: state.statements.map((one) => (one.entry === data.entry ? correct(one) : one)) };
    }
    case 'CaseJudgesDrawn':
      return { ...state, bench: { office: data.office, candidates: data.candidates, judges: data.judges } };
    case 'CaseJudgeReplaced': {
      const { bench, steppedAside } = state;
      if (!bench) return state;
      const judges = bench.judges.map((one) => (one === data.before ? data.judge : one));
      return { ...state, bench: { ...bench, judges }, steppedAside: [...steppedAside, data.before] };
    }
    case 'CaseOpinionGiven':
      return { ...state, opinions: { ...state.opinions, [data.judge]: data.finding } };
    case 'CaseRuled':
      return { ...state, status: data.finding };
    case 'RemedyOpened':
      return { ...state, remedy: data };
    case 'RemedyClosed':
      return { ...state, remedy: undefined };
    case 'CaseWithdrawn':
      return { ...state, status: 'withdrawn' };
    case 'CaseLapsed':
      return { ...state, status: 'lapsed' };
    default:
      return ignoreUnknown(state, type);
  }
}

export const caseFold: Fold<CaseEvent | RemedyEvent, Case> = { name: 'case', initial: { status: 'absent' }, evolve };

/**
 * The latest case about one handover, lot or refusal. Null if there is none, or if it was withdrawn or lapsed.
 * `ruledAt` is the log position of the ruling, if there is one.
 */
export type Docket = { readonly case: string; readonly ruledAt?: number } | null;

export const docketFold: Fold<CaseEvent, Docket> = {
  name: 'docket',
  initial: null,
  evolve(docket, { type, data, position }) {
    if (type === 'CaseOpened') return { case: data.case };
    if (type === 'CaseRuled') return { case: data.case, ruledAt: position };
    if (type === 'CaseWithdrawn' || type === 'CaseLapsed') return null;
    if (type === 'CaseStatementAdded' || type === 'CaseStatementCorrected' || type === 'CaseOpinionGiven')
      return docket;
    return type === 'CaseJudgesDrawn' || type === 'CaseJudgeReplaced' ? docket : ignoreUnknown(docket, type);
  },
};

/**
 * The people named by the first case about a subject, until there is a ruling. A reopened case keeps them. Otherwise a
 * complainant could see who was drawn, withdraw, and name that judge.
 */
export const firstNamesFold: Fold<CaseEvent, readonly string[] | null> = {
  name: 'first-names',
  initial: null,
  evolve(kept, { type, data }) {
    if (type === 'CaseRuled') return null;
    return type === 'CaseOpened' ? (kept ?? data.named ?? []) : kept;
  },
};

/** The votes for and against the complaint, with a finding once a majority of the judges agree. */
export function tallyOpinions({ bench, opinions }: Pick<KnownCase, 'bench' | 'opinions'>): {
  readonly finding?: Finding;
  readonly for: number;
  readonly against: number;
} {
  const findings = Object.values(opinions);
  const upheld = findings.filter((finding) => finding === 'upheld').length;
  const votes = { for: upheld, against: findings.length - upheld };
  const half = (bench?.judges.length ?? 0) / 2;
  if (votes.for > half) return { finding: 'upheld', ...votes };
  return votes.against > half ? { finding: 'rejected', ...votes } : votes;
}
