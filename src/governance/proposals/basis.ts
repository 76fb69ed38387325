// Basis: the revision of the charter that a text was written from, by which nobody overwrites what they have not read.
import { inForceAs, lastMoved, type CharterInForce, type Touched } from '#community';
import type { Rejection } from '#kernel';
import { movedSince, waysOf, type Measure, type ProposedText } from './measure.ts';
import { proposalRejections } from './rejections.ts';

/** Why a text cannot be written from the charter revision that it says: there is none yet, or what it would change has changed since. undefined where it can, or says none. */
export function faultInBasis(
  { measure }: ProposedText,
  writtenAgainst: number | undefined,
  charter: CharterInForce,
): Rejection | undefined {
  if (writtenAgainst === undefined) return undefined;
  if (writtenAgainst > charter.revision)
    return proposalRejections.NoSuchCharterRevision({ revision: charter.revision });
  const moved = movedSince(charter, measure, writtenAgainst);
  return moved && proposalRejections.NeedsRebase({ ...moved, writtenAgainst });
}

/** Why a new text has to say which charter revision it was written from; undefined where it does, or where there is nothing to be overwritten unread. */
export function faultInSilence(
  { measure }: ProposedText,
  writtenAgainst: number | undefined,
  charter: CharterInForce,
): Rejection | undefined {
  const there = writtenAgainst === undefined ? standingIn(charter, measure) : undefined;
  return there && proposalRejections.CharterRevisionRequired({ revision: charter.revision, ...there });
}

/** What a text would change that says something already, and where that is read. A barrier goes by an id of its own: nobody lifts another one than they have read of. */
function standingIn(
  charter: CharterInForce,
  measure: Measure,
): { readonly touched: Touched; readonly read: string } | undefined {
  for (const way of waysOf(measure)) {
    if (way.kind === 'change-rules') return { touched: 'rules', read: '/community' };
    if (!('protocol' in way)) continue;
    const [touched, read] = [`protocol ${way.protocol}`, `/protocols/${way.protocol}`] as const;
    if (inForceAs(charter, way.protocol)) return { touched, read };
    if (lastMoved(charter, touched) > 0) return { touched, read: `${read}/history` };
  }
  return undefined;
}
