// Reads sessions' minutes for pages and workbooks, and serves agendas and minutes as Markdown.
import { Injectable, Optional } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { communityView, pickNoticeLanguage, readCommunity, readPersonName } from '#community';
import { NameIndex } from '#community/directory/name-index.service.ts';
import { createPositionTimeLookup, Inquiries, LogReader, NOBODY, notFound, Secrets, Views, type Reading } from '#http';
import { instantOf, maySee, type Viewer } from '#kernel';
import type { Language } from '#messages';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import type { Minutes } from './minutes/document.ts';
import { withWordsOf } from './minutes/earlier-words.ts';
import { minutesInquiry } from './minutes/minutes.inquiry.ts';
import { findInvited, listAgendaTitles } from './minutes/minutes.queries.ts';
import { toReadableMinutes } from './minutes/readable.ts';
import type { TermsOfVotes } from './paper/annex.ts';
import { createVoice } from './paper/line.ts';
import { composePaper, type CountedMinutes } from './paper/paper.ts';
import { renderAgenda, renderMinutes } from './paper/record.ts';
import { listLapsedRecords } from './records/standing.ts';
import { sessionsView } from './sessions.view.ts';

/** The web app provides this, because it has the sentences for clauses and settings. */
export abstract class TermsWriter {
  abstract describe(
    request: FastifyRequest,
    position: number,
    language: Language,
    minutes: Minutes,
  ): Promise<TermsOfVotes>;
}

/** Without the web app, minutes give each vote's title and count, but not its terms. */
const NO_TERMS: TermsWriter = { describe: async () => ({}) };

@Injectable()
export class SessionDocuments {
  constructor(
    private readonly views: Views,
    private readonly inquiries: Inquiries,
    private readonly log: LogReader,
    private readonly secrets: Secrets,
    private readonly names: NameIndex,
    @Optional() private readonly terms: TermsWriter = NO_TERMS,
  ) {}

  /** The minutes of those of the sessions that have any. @throws Rejection TooMuchContention, ShuttingDown */
  async readMinutes(sessions: readonly string[], position: number, viewer: Viewer): Promise<CountedMinutes[]> {
    const asking = { by: viewer.person ?? NOBODY, asOf: position };
    const readAt = createPositionTimeLookup(this.log)(position);
    const counted: CountedMinutes[] = [];
    const { tables } = await this.views.read(sessionsView, { asOf: position, waitFor: position, reader: viewer });
    for (const minutes of await this.inquiries.answer(minutesInquiry, { sessions }, asking)) {
      const { called, began = position } = minutes.text;
      const then = called && (await this.views.read(communityView, { asOf: began, waitFor: began }));
      const lapsed = minutes.uncounted.length > 0 ? await this.readLapsed(minutes.text.session, position, readAt) : [];
      counted.push({
        ...toReadableMinutes(withWordsOf(tables, minutes), viewer),
        readAt,
        lapsed,
        ...(then && findInvited(then.tables, minutes.text)),
      });
    }
    return counted;
  }

  async agendaAsMarkdown(session: string, at: Reading, viewer: Viewer) {
    const { position, tables, row, community, voice } = await this.load(session, at, viewer);
    const governance = await this.views.read(protocolStatusView, { asOf: position, waitFor: position });
    const titles = listAgendaTitles(tables, governance.tables, viewer, session);
    return { position, markdown: renderAgenda(voice, community, row, titles) };
  }

  async minutesAsMarkdown(session: string, at: Reading, viewer: Viewer, request: FastifyRequest) {
    const { position, row, community, voice } = await this.load(session, at, viewer);
    const [minutes = notFound('minutes', session)] = await this.readMinutes([session], position, viewer);
    const terms = await this.terms.describe(request, position, voice.language, minutes);
    const paper = composePaper(voice, { ...minutes, terms });
    return { position, markdown: renderMinutes(voice, community, row, paper) };
  }

  private async readLapsed(session: string, position: number, readAt: number): Promise<string[]> {
    const at = { asOf: position, waitFor: position };
    const { tables: governance } = await this.views.read(protocolStatusView, at);
    const { tables: sessions } = await this.views.read(sessionsView, at);
    const { tables: community } = await this.views.read(communityView, at);
    return listLapsedRecords({ governance, sessions, community }, session, instantOf(readAt));
  }

  /** Markdown is in the community's language. */
  private async load(session: string, at: Reading, viewer: Viewer) {
    const { position, tables } = await this.views.read(sessionsView, at);
    const row = tables.session.get(session) ?? notFound('session', session);
    const people = (await this.views.read(communityView, { asOf: position, waitFor: position })).tables;
    const { name, timeZone, language } = readCommunity(people) ?? notFound('community', 'self');
    const open = (sealed: string) => this.secrets.open(sealed);
    const isMember = maySee(viewer, ['community']);
    await this.names.catchUpIfQuick({ position, tables: people });
    const voice = createVoice({
      language: pickNoticeLanguage(language),
      timeZone,
      isMember,
      nameOf: (person) => {
        const own = readPersonName(people, person, viewer, open) ?? undefined;
        return own && isMember ? this.names.markIfNamesake(people, person, own) : own;
      },
      statementOf: ({ statement }) => open(statement),
    });
    return { position, tables, row, community: name, voice };
  }
}
