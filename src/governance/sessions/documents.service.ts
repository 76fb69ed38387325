// Gathers what a session's Markdown documents say.
import { Injectable } from '@nestjs/common';
import { communityView, noticeLocaleOf, pickNoticeLanguage, readCommunity, readPersonName } from '#community';
import { notFound, Secrets, Views, type Reading } from '#http';
import { dayOf, formatTimeInWords, instantOf, type Viewer } from '#kernel';
import { findVisibleProposal } from '../protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { agreementsOf } from './minutes/minutes.queries.ts';
import type { SessionDocument } from './record.ts';
import { sessionsView } from './sessions.view.ts';

@Injectable()
export class SessionDocuments {
  constructor(
    private readonly views: Views,
    private readonly secrets: Secrets,
  ) {}

  /** Loads what the agenda and the minutes share, as this viewer may see it, all at one log position. */
  async load(session: string, at: Reading, viewer: Viewer) {
    const { position, tables } = await this.views.read(sessionsView, at);
    const row = tables.session.get(session) ?? notFound('session', session);
    const same = { asOf: position, waitFor: position };
    const [community, governance] = await Promise.all([
      this.views.read(communityView, same),
      this.views.read(protocolStatusView, same),
    ]);
    const { name, timeZone, language } = readCommunity(community.tables) ?? notFound('community', 'self');
    const { approvedIn, approvedBy: by } = tables.minutes.get(session) ?? {};
    const paper: SessionDocument = {
      language: pickNoticeLanguage(language),
      community: name,
      kind: row.kind,
      title: row.title,
      place: row.place,
      reasons: row.reasons,
      agenda: row.agenda,
      agreements: agreementsOf(tables, session),
      ...(approvedIn && by && { approval: { ...tables.session.require(approvedIn), by } }),
      titleOf: (proposal) => findVisibleProposal(governance.tables, viewer, proposal)?.title,
      nameOf: (person) =>
        readPersonName(community.tables, person, viewer, (sealed) => this.secrets.open(sealed)) ?? undefined,
      when: (time) => formatTimeInWords(instantOf(time), timeZone, noticeLocaleOf(language)),
      day: (time) => dayOf(time, timeZone),
    };
    return { position, row, paper };
  }
}
