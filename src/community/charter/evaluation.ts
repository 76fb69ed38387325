// Evaluates an action against the clauses in force, and lists every clause that forbids it. All functions here are
// pure.
import { msOf, msOfDuration, type Duration, type Instant } from '#kernel';
import { isForCouncil } from './body.ts';
import {
  coversMaterialOrInputs,
  describeClause,
  rulesOf,
  type Binding,
  type Clause,
  bindsProducts,
  materialAndInputs,
} from './clause.ts';
import type { Movement } from './clauses/movement.ts';
import { coversMaterial } from './clauses/terms.ts';

/** Describes how long a party has held a material, so that this can be checked against `dwell` clauses. */
interface Stay {
  readonly act: 'stay';
  readonly material: string;
  readonly party: string;
  readonly since: Instant;
  readonly at: Instant;
}

/** A check on whether the report that a clause requires is overdue. */
interface ReportDue {
  readonly act: 'due';
  readonly protocol: string;
  readonly clause: string;
  /** The time of the last report, or when the clause came into force if that is later. */
  readonly last: Instant;
  readonly at: Instant;
}

export type EvaluationSubject = Movement | Stay | ReportDue;

export interface Denial {
  readonly protocol: string;
  /** Id of the clause within the protocol. */
  readonly clause: string;
  /** The reason, as English text for the person who is refused. */
  readonly words: string;
}

export type Verdict = { readonly allowed: true } | { readonly allowed: false; readonly denied: readonly Denial[] };

const addDurationMs = (since: Instant, by: Duration): number => msOf(since) + msOfDuration(by);

/** Explains a denial: the clause itself, plus details such as the remaining quota or the end of a lockout. */
function explainDenial(
  clause: Clause,
  { protocol, title }: Binding,
  subject: EvaluationSubject,
  protocols: readonly Binding[],
): string {
  const rule = describeClause(clause, title);
  if (subject.act === 'stay' || subject.act === 'due') return rule;
  const inherited = coversMaterial(clause, subject.material) ? [] : [`This also binds ${subject.material} made of it.`];
  const details = rulesOf(clause).explain(clause, subject, { protocol, protocols });
  return [rule, ...inherited, ...details].join(' ');
}

function clauseDenies(
  clause: Clause,
  { protocol, since = {} }: Binding,
  subject: EvaluationSubject,
  protocols: readonly Binding[],
): boolean {
  if (subject.act === 'due') {
    return (
      clause.kind === 'reporting' &&
      subject.protocol === protocol &&
      subject.clause === clause.id &&
      msOf(subject.at) >= addDurationMs(subject.last, clause.every)
    );
  }
  if (!coversMaterialOrInputs(clause, subject)) return false;
  if (subject.act === 'stay') {
    const from = since[clause.id];
    const countedFrom = from !== undefined && from > subject.since ? from : subject.since;
    return (
      clause.kind === 'dwell' &&
      !(clause.exceptions ?? []).includes(subject.party) &&
      msOf(subject.at) >= addDurationMs(countedFrom, clause.longest)
    );
  }
  return rulesOf(clause).denies(clause, subject, { protocol, protocols });
}

/**
 * Whether suspended clauses must be enforced anyway. They are if an external party would receive material that a
 * clause keeps in. Otherwise a guardian could let that material out by suspending a clause, without a vote.
 */
const mustIgnoreSuspensions = (protocols: readonly Binding[], subject: EvaluationSubject): boolean =>
  'external' in subject &&
  subject.external &&
  protocols.some(({ clauses }) =>
    clauses.some((clause) => rulesOf(clause).keepsMaterialIn && coversMaterialOrInputs(clause, subject)),
  );

const listOfMembers = (protocols: readonly Binding[]): readonly Binding[] =>
  protocols.some(isForCouncil) ? protocols.filter((one) => !isForCouncil(one)) : protocols;

/**
 * Whether a council's clause gives way, because the members expressly allow the movement. They must allow each material
 * that it covers, or a little copper in an alloy would escape a ban on brass. Asking any second member to confirm stops
 * nothing, so that clause never gives way.
 */
export function yieldsToMembers(clause: Clause, protocols: readonly Binding[], movement: Movement): boolean {
  if (clause.kind === 'two-person' && clause.second === 'member') return false;
  const ofMembers = listOfMembers(protocols);
  const allowing = ofMembers.flatMap(({ protocol, clauses }) =>
    clauses.filter((theirs) => {
      if (!coversMaterialOrInputs(theirs, movement)) return false;
      const allowance = rulesOf(theirs).allows(theirs, movement, { protocol, protocols: ofMembers });
      return allowance === 'wholly' || (allowance === 'in-kind' && theirs.kind === clause.kind);
    }),
  );
  return (bindsProducts(clause) ? materialAndInputs(movement) : [movement.material])
    .filter((material) => coversMaterial(clause, material))
    .every((material) => allowing.some((theirs) => coversMaterial(theirs, material)));
}

/** The clauses of one of the protocols that deny an action. */
export function listDenials(binding: Binding, all: readonly Binding[], subject: EvaluationSubject): Denial[] {
  // The members' clauses never see the council's protocols. One could otherwise satisfy a mandate, or dodge a ration.
  const protocols = isForCouncil(binding) ? all : listOfMembers(all);
  const applies = ({ id }: Clause) => !binding.suspended?.includes(id) || mustIgnoreSuspensions(protocols, subject);
  const yields = (clause: Clause) =>
    isForCouncil(binding) && 'gets' in subject && yieldsToMembers(clause, all, subject);
  return binding.clauses
    .filter((clause) => clauseDenies(clause, binding, subject, protocols) && applies(clause) && !yields(clause))
    .map((clause) => ({
      protocol: binding.protocol,
      clause: clause.id,
      words: explainDenial(clause, binding, subject, protocols),
    }));
}

/**
 * Checks an action against every clause in force, and returns all the clauses that deny it. One denial is enough to
 * refuse. An exception exempts a party only from the clause that lists it and, if that is the members', from the
 * council's.
 */
export function evaluateClauses(protocols: readonly Binding[], subject: EvaluationSubject): Verdict {
  const denied = protocols.flatMap((binding) => listDenials(binding, protocols, subject));
  return denied.length === 0 ? { allowed: true } : { allowed: false, denied };
}
