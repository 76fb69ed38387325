// Tells the ideas that members share from the drafts that they only try out. Every preview is stored as a draft.
import type { Viewer } from '#kernel';
import { countStandingComments, type CommentTables } from '#governance/deliberation/comments.queries.ts';
import { resolutionsEndedBy } from '#governance/proposal-state/measure.ts';
import {
  newestVisibleProposals,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';

/** How many of the newest drafts to search for shared ones. */
const MAX_SEARCHED = 200;

/** An idea is stored as a resolution until its author chooses what it should decide. */
export const isOnlyWords = ({ kind, measure }: ProposalRow): boolean =>
  kind === 'resolution' && resolutionsEndedBy(measure).length === 0;

/** The drafts that are only words or are being discussed, newest first. */
export const listSharedIdeas = (tables: GovernanceTables, comments: CommentTables, viewer: Viewer): ProposalRow[] =>
  newestVisibleProposals(tables, viewer, 'draft', MAX_SEARCHED).filter(
    (row) => isOnlyWords(row) || countStandingComments(comments, row.key) > 0,
  );
