// Decides whether a proposal may end or replace a resolution.
import {
  findResolution,
  resolutionEndedBy,
  type CharterInForce,
  followCouncilChanges,
  isForCouncil,
  type Decided,
  type ResolutionTerms,
} from '#community';
import { defineRejections, type Rejection } from '#kernel';
import { singleMeasuresOf } from './measure.ts';
import type { Proposed } from './charter-changes.ts';

export const resolutionRejections = defineRejections({
  ResolutionNotInForce: [
    422,
    'the resolution is not in force, so it cannot be ended or replaced',
    'Check what is in force now, and start a new proposal from there.',
  ],
  OnlyEndsResolution: [
    422,
    'a proposal that ends a resolution cannot also adopt one',
    'To put something new in its place, propose to replace it.',
  ],
  NoSuchResolution: [
    404,
    'this is not a resolution, or a vote has ended it',
    'Open its page to see where things stand.',
  ],
  StandingResolution: [409, 'a standing rule cannot be marked as done', 'Only a vote can end it. Propose to end it.'],
  ResolutionDoneAlready: [409, 'this resolution is already marked as done', 'Open its page to read the note.'],
  ResolutionNotDone: [
    409,
    'this resolution is not marked as done',
    'It is in force, so there is nothing to take back.',
  ],
});

/** The council cannot escape the members' vote by changing its resolution first: the vote applies to the latest one. */
export function termsInEffect(terms: ResolutionTerms, text: Decided, { resolutions }: CharterInForce): ResolutionTerms {
  const { replaces, ends, ...others } = terms;
  const id = replaces ?? ends;
  if (id === undefined || isForCouncil(text)) return terms;
  const latest = followCouncilChanges(resolutions, id);
  if (ends !== undefined) return { ends: latest ?? ends };
  return latest === null ? others : { ...others, replaces: latest };
}

/**
 * Why a measure, or one of its options, may not end or replace the resolution that it names; undefined if it may.
 * Marking a resolution as done stops no proposal that names it already, and does not lock its text. Otherwise one
 * steward could defeat the proposal by marking it, and then take the mark back.
 */
export function checkResolutionEnding(
  text: Proposed,
  charter: CharterInForce,
  { isNewlyNamed = false } = {},
): Rejection | undefined {
  for (const way of singleMeasuresOf(text.measure)) {
    if (way.kind !== 'resolution') continue;
    if (way.ends !== undefined && (way.replaces !== undefined || way.once))
      return resolutionRejections.OnlyEndsResolution();
    const id = resolutionEndedBy(isNewlyNamed ? way : termsInEffect(way, text, charter));
    if (id === undefined) continue;
    const resolution = findResolution(charter.resolutions, id);
    if (!resolution || (resolution.isDone && isNewlyNamed))
      return resolutionRejections.ResolutionNotInForce({ resolution: id });
  }
  return undefined;
}
