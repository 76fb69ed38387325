// Serves the list of protocols and each protocol's page.
import { Controller } from '@nestjs/common';
import { latestText, originOf } from '#chronicle/adoption';
import { proposalFor, protocolHistory, protocolStatus, textsView } from '#governance';
import { notFound, type Html } from '#http';
import { aboutProtocol } from '#history/record';
import { Pages } from '#web/pages.ts';
import { Histories } from '#history/record/pages/histories.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { standingOf } from './proposal.ts';
import { ProtocolPage } from './protocol.page.tsx';
import { ProtocolsPage } from './protocols.page.tsx';
import { recentRefusals } from './recent-refusals.ts';

const MOST = 500;

@Controller('protocols')
export class ProtocolPages {
  constructor(
    private readonly pages: Pages,
    private readonly histories: Histories,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const [tables, texts] = await Promise.all([visit.read(protocolStatus), visit.read(textsView)]);
    const { rows } = tables.protocol.list({ limit: MOST });
    const former = texts.protocolTexts
      .list({ order: 'newest', limit: MOST })
      .rows.flatMap(({ key, inForce }) => (inForce ? [] : (latestText(texts, key) ?? [])));
    const resolutions = tables.resolution.list({ order: 'newest', limit: 20 }).rows;
    return this.pages.show(visit, {
      title: visit.words.decisions.protocols.title,
      section: 'decisions',
      marks: rows.map(({ since, title, enactedAt }) => ({ at: since, title, time: enactedAt })),
      main: ProtocolsPage({ visit, rows, refusals: await recentRefusals(visit), former, resolutions }),
    });
  }

  @Page(':protocol')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const code = visit.params['protocol'] ?? '';
    const [tables, texts] = await Promise.all([visit.read(protocolStatus), visit.read(textsView)]);
    const text = latestText(texts, code) ?? notFound('protocol', code);
    const history = protocolHistory(texts, code, { limit: 100 }).rows;
    const vote = proposalFor(tables, visit.viewer, text.proposal);
    const seen = {
      row: tables.protocol.get(code),
      text,
      earlier: history.filter(({ key }) => key !== text.key),
      origin: originOf(texts, code),
      vote,
      standing: vote && standingOf(visit, tables, vote),
      refusals: await recentRefusals(visit),
    };
    return this.pages.show(visit, {
      title: text.title,
      section: 'decisions',
      marks: history.map(({ from, title, enactedAt }) => ({ at: from, title, time: enactedAt })),
      replay: await this.histories.replay(visit, aboutProtocol(code), history[0]?.from),
      main: ProtocolPage({ visit, seen }),
    });
  }
}
