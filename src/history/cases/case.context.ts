// Loads the state that the decisions in case.handlers.ts need.
import { evidenceStream, viewerOf } from '#community';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { evidenceFilerFold, type Speaker } from './case.decider.ts';
import { caseStream, docketStream } from './case.events.ts';
import { docketFold, type Case } from './case.ts';
import { loadMatter, toNamedSubject } from './matter.ts';
import { isOurPartyInLog, sideOf } from './sides.ts';

export const stream = (command: { readonly case: string }): string => caseStream(command.case);

/** Loads the docket stream so that the append is guarded on it. An event may only touch guarded streams. */
export function guardDocket(state: Case, load: Load): object {
  if (state.status !== 'absent') load(docketFold, docketStream(state.subject));
  return {};
}

export const loadActors = (state: Case, load: Load): readonly string[] =>
  state.status === 'absent' ? [] : (loadMatter(toNamedSubject(state), load)?.acted ?? []);

export function loadSpeaker(
  parties: readonly string[],
  evidence: readonly string[],
  load: Load,
  { actor, now }: Act,
): Speaker {
  const viewer = viewerOf(actor, load, now);
  return {
    side: sideOf(viewer, parties, isOurPartyInLog(load)),
    isMember: viewer.member,
    filers: evidence.map((hash) => load(evidenceFilerFold, evidenceStream(hash))),
  };
}
