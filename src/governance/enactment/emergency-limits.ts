// Limits what an emergency session may decide, based on a measure's effect rather than its title.
import {
  findProtocolInForce,
  effectsOfClause,
  effectOfBarrierScope,
  RALLY_EFFECT,
  findUnratifiedDecision,
  type CharterInForce,
  type DecisionEffect,
  isForCouncil,
} from '#community';
import { defineRejections, type Rejection } from '#kernel';
import { singleMeasuresOf, type Measure, type SingleMeasure, type ProposedText } from '../proposal-state/measure.ts';
import { councilRejections } from '../proposal-state/council.ts';

export const emergencyRejections = defineRejections({
  NotForEmergency: [
    422,
    'an emergency meeting cannot decide this',
    'It can only raise or lift a barrier, issue a call for help or adopt a temporary new protocol. ' +
      'The vote must be open and not wait on another proposal. Use an ordinary vote instead.',
  ],
  AwaitsRatification: [
    409,
    'emergency powers have already been used for this matter',
    'Propose an ordinary vote to ratify that decision first.',
  ],
  NothingToRatify: [
    422,
    'this is not an emergency decision awaiting ratification',
    'Check that you chose the right one, and that it has not been ratified already.',
  ],
});

/**
 * Whether a protocol with this code would exempt a party from an existing ban (an `untouchable` clause). An emergency
 * session may not adopt such a protocol, because that would undo an ordinary vote's restriction.
 */
const grantsExemption = ({ protocols }: CharterInForce, code: string): boolean =>
  protocols.some(({ clauses }) =>
    clauses.some((clause) => 'mandates' in clause && clause.mandates?.some(({ protocol }) => protocol === code)),
  );

/** The matters that a measure affects, or the reason an emergency session may not decide it. */
function emergencyMattersOf(
  measure: SingleMeasure,
  charter: CharterInForce,
): readonly DecisionEffect[] | { readonly why: string } {
  switch (measure.kind) {
    case 'raise-barrier':
      return [effectOfBarrierScope('closes', measure.scope)];
    case 'lift-barrier': {
      const barrier = charter.barriers.find((one) => one.barrier === measure.barrier);
      // Lifting a barrier that is itself an unratified emergency measure needs no ratification.
      if (!barrier || barrier.ifRatified !== undefined) return barrier?.lifted ? { why: 'it is lifted' } : [];
      return [effectOfBarrierScope('opens', barrier.scope)];
    }
    case 'mandate-rally':
      return [RALLY_EFFECT];
    case 'ratify-suspension':
      return charter.suspensions.some(
        ({ protocol, clause, ratified }) => ratified && protocol === measure.protocol && clause === measure.clause,
      )
        ? { why: 'a vote has let it stand before' }
        : [];
    case 'adopt-protocol':
      if (measure.until === undefined) return { why: 'it has no end' };
      if (measure.clauses.length === 0) return { why: 'it has no clause' };
      if (findProtocolInForce(charter, measure.protocol)) return { why: 'a protocol of this code is in force' };
      if (grantsExemption(charter, measure.protocol))
        return { why: 'a clause in force frees a party while this protocol is' };
      return measure.clauses.flatMap(effectsOfClause);
    default:
      return { why: `${measure.kind} is for ordinary votes` };
  }
}

/** Whether emergency sessions can decide this kind of measure. The current charter may still rule it out. */
export const isForEmergency = (measure: Measure): boolean =>
  singleMeasuresOf(measure).every(
    (way) =>
      ['raise-barrier', 'lift-barrier', 'mandate-rally', 'ratify-suspension'].includes(way.kind) ||
      (way.kind === 'adopt-protocol' && way.until !== undefined),
  );

/** Why an emergency session cannot decide a measure, or one of its options; undefined if it can. */
export function checkEmergencyMeasure(measure: Measure, charter: CharterInForce): Rejection | undefined {
  // Leave guardians' orders out of the check. An order only buys time, so a session must be able to decide the same
  // matter.
  const sessions = { emergencies: charter.emergencies.filter(({ by }) => by === undefined) };
  for (const way of singleMeasuresOf(measure)) {
    const matters = emergencyMattersOf(way, charter);
    if ('why' in matters) return emergencyRejections.NotForEmergency({ kind: way.kind, why: matters.why });
    const before = findUnratifiedDecision(sessions, matters);
    if (before) return emergencyRejections.AwaitsRatification({ decision: before.proposal });
  }
  return undefined;
}

/** An emergency session is one of the members, so it decides nothing that is meant for the council. */
export const checkEmergencyText = (text: ProposedText, charter: CharterInForce): Rejection | undefined =>
  isForCouncil(text)
    ? councilRejections.ForTheOtherBody({ decidedBy: 'council' })
    : checkEmergencyMeasure(text.measure, charter);
