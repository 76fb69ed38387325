// Checks the charter revision that a text is based on, so that nobody overwrites changes they have not read.
import { findProtocolInForce, lastChangedRevision, type CharterInForce, type CharterPart } from '#community';
import type { Rejection } from '#kernel';
import { charterChangeSince, singleMeasuresOf, type Measure, type ProposedText } from './measure.ts';
import { proposalRejections } from './rejections.ts';

/**
 * Refuses a text if its stated charter revision does not exist yet, or if what it would change has changed since.
 * Passes if no revision is stated.
 */
export function checkBaseRevision(
  { measure }: ProposedText,
  writtenAgainst: number | undefined,
  charter: CharterInForce,
): Rejection | undefined {
  if (writtenAgainst === undefined) return undefined;
  if (writtenAgainst > charter.revision)
    return proposalRejections.NoSuchCharterRevision({ revision: charter.revision });
  const moved = charterChangeSince(charter, measure, writtenAgainst);
  return moved && proposalRejections.NeedsRebase({ ...moved, writtenAgainst });
}

/** Refuses a text that states no charter revision although it would overwrite existing rules or a protocol. */
export function checkBaseRevisionStated(
  { measure }: ProposedText,
  writtenAgainst: number | undefined,
  charter: CharterInForce,
): Rejection | undefined {
  const existing = writtenAgainst === undefined ? existingPartChangedBy(charter, measure) : undefined;
  return existing && proposalRejections.CharterRevisionRequired({ revision: charter.revision, ...existing });
}

/**
 * The existing part of the charter that a measure would change, and the route for reading it. Barriers are left out,
 * because an id always refers to the same barrier.
 */
function existingPartChangedBy(
  charter: CharterInForce,
  measure: Measure,
): { readonly touched: CharterPart; readonly read: string } | undefined {
  for (const way of singleMeasuresOf(measure)) {
    if (way.kind === 'change-rules') return { touched: 'rules', read: '/community' };
    if (!('protocol' in way)) continue;
    const [touched, read] = [`protocol ${way.protocol}`, `/protocols/${way.protocol}`] as const;
    if (findProtocolInForce(charter, way.protocol)) return { touched, read };
    if (lastChangedRevision(charter, touched) > 0) return { touched, read: `${read}/history` };
  }
  return undefined;
}
