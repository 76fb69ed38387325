// Checks the charter revision that a text is based on, so that nobody overwrites changes they have not read.
import { findProtocolInForce, lastChangedRevision, type CharterInForce, type CharterPart } from '#community';
import type { Rejection } from '#kernel';
import { charterChangeSince } from '../proposal-state/charter-changes.ts';
import { singleMeasuresOf, type Measure, type ProposedText } from '../proposal-state/measure.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';

/**
 * Refuses a text whose base charter revision (`writtenAgainst`) is in the future or out of date. It is out of date if
 * the part of the charter that the text would change has been changed since. Passes if no revision is given.
 */
export function checkBaseRevision(
  text: ProposedText,
  writtenAgainst: number | undefined,
  charter: CharterInForce,
): Rejection | undefined {
  if (writtenAgainst === undefined) return undefined;
  if (writtenAgainst > charter.revision)
    return proposalRejections.NoSuchCharterRevision({ revision: charter.revision });
  const moved = charterChangeSince(charter, text, writtenAgainst);
  return moved && proposalRejections.NeedsRebase({ ...moved, writtenAgainst });
}

/**
 * Refuses a text that would overwrite the rules or an existing protocol without saying which charter revision it is
 * based on.
 */
export function requireBaseRevision(
  { measure }: ProposedText,
  writtenAgainst: number | undefined,
  charter: CharterInForce,
): Rejection | undefined {
  const existing = writtenAgainst === undefined ? existingPartChangedBy(charter, measure) : undefined;
  return existing && proposalRejections.CharterRevisionRequired({ revision: charter.revision, ...existing });
}

/**
 * The existing part of the charter that a measure would change, and the route for reading it. Barriers are left out,
 * because a barrier's id is never reused for different content.
 */
function existingPartChangedBy(
  charter: CharterInForce,
  measure: Measure,
): { readonly touched: CharterPart; readonly read: string } | undefined {
  for (const way of singleMeasuresOf(measure)) {
    if (way.kind === 'change-rules') return { touched: 'rules', read: '/community' };
    if (!('protocol' in way)) continue;
    const touched = `protocol ${way.protocol}` as const;
    const read = `/protocols/${way.protocol}` as const;
    if (findProtocolInForce(charter, way.protocol)) return { touched, read };
    if (lastChangedRevision(charter, touched) > 0 || charter.lastDecidedBy[touched] === 'council')
      return { touched, read: `${read}/history` };
  }
  return undefined;
}
