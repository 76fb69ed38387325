// Loads the state that the decisions in case.handlers.ts need.
import { evidenceStream, loadViewer } from '#community';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { evidenceFilerFold, type Speaker } from './case.decider.ts';
import { caseStream, docketStream } from './case.events.ts';
import { docketFold, type Case } from './case.ts';
import { listSteppedAside } from './cases.queries.ts';
import { casesView } from './cases.view.ts';
import { loadCaseMatter, toNamedSubject } from './matter.ts';
import { isOurPartyInLog, findPartySpokenFor } from './sides.ts';

export const caseStreamForCommand = (command: { readonly case: string }): string => caseStream(command.case);

/**
 * Loads the docket stream, which tracks the latest case about a subject. Closing a case also writes to that stream, and
 * an event may only be written to streams that were loaded.
 */
export function loadDocketStream(state: Case, load: Load): object {
  if (state.status !== 'absent') load(docketFold, docketStream(state.subject));
  return {};
}

export const loadPeopleInvolved = (state: Case, load: Load): readonly string[] =>
  state.status === 'absent' ? [] : (loadCaseMatter(toNamedSubject(state), load)?.acted ?? []);

/** A subject has one open case at a time, so when a case opens, nobody can step aside from the earlier ones any more. */
export const loadSteppedAside = (subject: string, position: number, load: Load): Promise<string[]> =>
  load.closedSet(casesView, position, (tables) => listSteppedAside(tables, subject));

export function loadStatementContext(
  parties: readonly string[],
  evidence: readonly string[],
  load: Load,
  { actor, now }: Act,
): Speaker {
  const viewer = loadViewer(actor, load, now);
  return {
    side: findPartySpokenFor(viewer, parties, isOurPartyInLog(load)),
    isMember: viewer.member,
    filers: evidence.map((hash) => load(evidenceFilerFold, evidenceStream(hash))),
  };
}
