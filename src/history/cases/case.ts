// The state of a case, folded from its events, and the verdict that follows from the judges' opinions.
import type { Bench, Finding } from '#governance';
import { defined, instantOf, msOf, type Fold, type Instant, type Recorded } from '#kernel';
import type { CaseEvent, OfCase, SubjectKind } from './case.events.ts';

export const CASE_STATES = ['open', 'upheld', 'rejected', 'withdrawn', 'lapsed'] as const;
export type CaseState = (typeof CASE_STATES)[number];

export interface KnownCase extends OfCase {
  readonly status: CaseState;
  readonly about: SubjectKind;
  readonly lot?: string;
  /** The party that brought the complaint. */
  readonly party: string;
  /** The log position at which the case was opened. Judges are drawn from the office holders at that position. */
  readonly openedAt: number;
  readonly panel: number;
  readonly until: Instant;
  readonly answerBy: Instant;
  /** The parties that have given a statement. */
  readonly heard: readonly string[];
  /** The author of each statement, in order. The first is the complainant. */
  readonly speakers: readonly string[];
  /** Undefined until the judges are drawn. */
  readonly bench?: { readonly office: Bench; readonly judges: readonly string[] };
  /** Each judge's latest finding. */
  readonly opinions: Readonly<Record<string, Finding>>;
}

export type Case = { readonly status: 'absent' } | KnownCase;

/**
 * The deadline for the other side's answer: halfway to the case's deadline, which leaves the judges the second half.
 */
export const answerDeadline = (opened: number, until: Instant): Instant =>
  instantOf(Math.floor((opened + msOf(until)) / 2));

/**
 * The parties whose statements the judges must still wait for. A refusal needs no answer, because its grounds are on
 * record.
 */
export const listPartiesYetToAnswer = (
  { about, parties, heard }: Pick<KnownCase, 'about' | 'parties' | 'heard'>,
  answerBy: Instant,
  now: Instant,
): string[] => (about === 'refusal' || now >= answerBy ? [] : parties.filter((party) => !heard.includes(party)));

function evolve(state: Case, { type, data, position, time }: Recorded<CaseEvent>): Case {
  if (type === 'CaseOpened') {
    const { subject, parties, about, lot, party, panel, until, by } = data;
    const terms = { case: data.case, subject, parties, about, ...defined({ lot }), party, panel, until };
    const hearing = { answerBy: answerDeadline(time, until), heard: [party], speakers: [by] };
    return { ...terms, ...hearing, status: 'open', openedAt: position, opinions: {} };
  }
  if (state.status === 'absent') return state;
  switch (type) {
    case 'CaseStatementAdded': {
      const heard = data.party === undefined ? state.heard : [...new Set([...state.heard, data.party])];
      return { ...state, heard, speakers: [...state.speakers, data.by] };
    }
    case 'CaseJudgesDrawn':
      return { ...state, bench: { office: data.office, judges: data.judges } };
    case 'CaseOpinionGiven':
      return { ...state, opinions: { ...state.opinions, [data.judge]: data.finding } };
    case 'CaseRuled':
      return { ...state, status: data.finding };
    case 'CaseWithdrawn':
      return { ...state, status: 'withdrawn' };
    case 'CaseLapsed':
      return { ...state, status: 'lapsed' };
    default:
      return state;
  }
}

export const caseFold: Fold<CaseEvent, Case> = { name: 'case', initial: { status: 'absent' }, evolve };

/**
 * The latest case about one handover, lot or refusal. Null if there is none, or if it was withdrawn or lapsed.
 * `ruledAt` is the log position of the ruling, if there is one.
 */
export type Docket = { readonly case: string; readonly ruledAt?: number } | null;

export const docketFold: Fold<CaseEvent, Docket> = {
  name: 'docket',
  initial: null,
  evolve(_, { type, data, position }) {
    if (type === 'CaseRuled') return { case: data.case, ruledAt: position };
    return type === 'CaseOpened' ? { case: data.case } : null;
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
