// Serves a comment's page, and loads comments for that page and for the proposal's page.
import { Controller, Injectable } from '@nestjs/common';
import { Disclosures } from '#community/people/disclosures.service.ts';
import { notFound, SeeOther, Views, type Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import {
  authorsOfRestrictedText,
  COMMENTS_PER_PAGE,
  findCommentWithHistory,
  listComments,
  type CommentsRead,
} from '#governance/deliberation/comments.queries.ts';
import { commentsView } from '#governance/deliberation/comments.view.ts';
import { loadProposalSubject } from '../proposals/subjects.ts';
import { CommentPage } from './comment.page.tsx';

const pageOptionsAfter = (after: string | undefined) => ({
  limit: COMMENTS_PER_PAGE,
  ...(after === undefined ? {} : { after }),
});

/**
 * Loads comments. Access depends on a comment's current state, even on a page about the past. Every reading of a hidden
 * comment is recorded.
 */
@Injectable()
export class CommentReader {
  constructor(
    private readonly views: Views,
    private readonly disclosures: Disclosures,
  ) {}

  async loadPage(visit: Visit, proposal: string) {
    const read = await this.readTables(visit);
    const page = listComments(read, proposal, pageOptionsAfter(visit.query['comments']));
    await this.disclosures.record(visit.viewer, 'comment', authorsOfRestrictedText(read, page.rows));
    return page;
  }

  async loadWithHistory(visit: Visit, proposal: string, id: string) {
    const read = await this.readTables(visit);
    const one =
      findCommentWithHistory(read, proposal, id, pageOptionsAfter(visit.query['after'])) ?? notFound('comment', id);
    await this.disclosures.record(visit.viewer, 'comment', authorsOfRestrictedText(read, [one]));
    return one;
  }

  private async readTables(visit: Visit): Promise<CommentsRead> {
    const asked = await visit.read(commentsView);
    const now = visit.isPast ? (await this.views.read(commentsView)).tables : asked;
    return { asked, now, viewer: visit.viewer, secrets: visit };
  }
}

@Controller('proposals/:proposal/comments')
export class CommentPages {
  constructor(
    private readonly comments: CommentReader,
    private readonly pages: Pages,
  ) {}

  /** The comments are part of the proposal's page. */
  @Page('')
  async all(@Visiting() visit: Visit): Promise<SeeOther> {
    const { href } = await loadProposalSubject(visit);
    return new SeeOther(`${visit.to(href)}#comments`);
  }

  @Page(':comment')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const { row } = await loadProposalSubject(visit);
    const one = await this.comments.loadWithHistory(visit, row.key, visit.params['comment'] ?? '');
    return this.pages.show(visit, {
      title: visit.words.decisions.moderation.title({ name: visit.name(one.author) }),
      main: CommentPage({ visit, row, one }),
    });
  }
}
