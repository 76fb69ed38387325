// Serves the rule book and each protocol's page.
import { Controller } from '@nestjs/common';
import { latestProtocolText, findProtocolOrigin } from '#chronicle/adoption';
import { describeLeftAgainstSoFar, renderResults } from '#web/pages/chronicle/dashboards/rule-results.tsx';
import { renderRecentRefusals } from '#web/pages/chronicle/dashboards/rule-refusals.tsx';
import { Commands, notFound, PublicUrl, SeeOther, type Html } from '#http';
import { protocolSubjectKey } from '#history/record';
import { after, dayOf, msOf, seesAllDecisions, seesDecision, type Instant } from '#kernel';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Pages } from '#web/pages.ts';
import { Histories } from '#web/pages/history/record/histories.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { textsView } from '#governance/deliberation/texts.view.ts';
import { mandatesView } from '#governance/mandates/mandates.view.ts';
import { findTimeInForce, listProtocolPhases } from '#governance/protocol-status/courses.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { listSuspendableClauses } from '../suspensions/suspension.forms.tsx';
import { loadRuleMarks } from './marks.ts';
import { ProtocolPage } from './protocol.page.tsx';
import { ProtocolsPage } from './protocols.page.tsx';
import { listProtocolVotes, listVoteLines, readRuleVote } from './rule-votes.ts';
import { ProtocolConflicts } from './conflicts.tsx';
import { findRenewal } from './renewal.ts';

const MAX_PROTOCOLS = 500;

/** A renewal needs a vote, so for a short protocol it is time at once. */
const isShort = ({ enactedAt, until }: { readonly enactedAt: Instant; readonly until: Instant | null }): boolean =>
  until !== null && until <= after(enactedAt, { days: 92 });

@Controller('protocols')
export class ProtocolPages {
  constructor(
    private readonly commands: Commands,
    private readonly pages: Pages,
    private readonly histories: Histories,
    private readonly site: PublicUrl,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const [tables, texts] = await Promise.all([visit.read(protocolStatusView), visit.read(textsView)]);
    const mandates = await visit.read(mandatesView);
    const rows = [...tables.protocol.scan()];
    const inForce = await Promise.all(
      rows.map(async (row) => {
        const since = findTimeInForce(listProtocolPhases(tables, row.key))?.since ?? row.enactedAt;
        const start = dayOf(msOf(since), visit.say.timeZone);
        const refusals = await renderRecentRefusals(visit, row.key, start);
        return { row, refusals, leftAgainst: await describeLeftAgainstSoFar(visit, row.key, start) };
      }),
    );
    const former = texts.protocolTexts
      .list({ order: 'newest', limit: MAX_PROTOCOLS })
      .rows.flatMap(({ key, inForce }) => (inForce ? [] : (latestProtocolText(texts, key) ?? [])));
    const resolutions = (seesAllDecisions(visit.viewer) ? [...tables.resolution.scan()] : [])
      .filter(({ key }) => seesDecision(visit.viewer, key))
      .toSorted((a, b) => b.adoptedAt.localeCompare(a.adoptedAt));
    return this.pages.show(visit, {
      title: visit.words.decisions.protocols.title,
      marks: await loadRuleMarks(visit),
      main: ProtocolsPage({ visit, tables, mandates, rows: inForce, former, resolutions }),
    });
  }

  @Page(':protocol')
  async one(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const code = visit.params['protocol'] ?? '';
    const [tables, texts] = await Promise.all([visit.read(protocolStatusView), visit.read(textsView)]);
    const text = latestProtocolText(texts, code);
    // Before its vote it has no page. The rule book says what applied then.
    if (!text) return visit.isPast ? new SeeOther(visit.to('/protocols')) : notFound('protocol', code);
    const sources = { visit, tables, mandates: await visit.read(mandatesView) };
    const repeal = text.endedBy && text.endedAt ? [readRuleVote(sources, 'repealed', text.endedBy, text.endedAt)] : [];
    const votes = listProtocolVotes(sources, listProtocolPhases(tables, code)).flat();
    const versions = [...texts.protocolText.scan({ protocol: code })].flatMap((one, index) => {
      const vote = votes[index];
      return vote ? { text: one, vote } : [];
    });
    const row = tables.protocol.get(code);
    const seen = {
      row,
      suspendable: await listSuspendableClauses(visit, this.commands, code, row?.clauses ?? []),
      text,
      versions,
      repeal: listVoteLines(visit, repeal),
      origin: findProtocolOrigin(texts, code),
      conflicts: ProtocolConflicts({ visit, tables, code }),
      renewal: row && (row.announcedAt !== null || isShort(row)) ? findRenewal(visit, tables, code) : undefined,
      ...(await renderResults(visit, { kind: 'protocol', rule: code })),
    };
    return this.pages.show(visit, {
      title: text.title,
      preview: {
        url: `${this.site.url}/protocols/${code}`,
        description: seen.row ? shortenToExcerpt(text.prose) : visit.words.decisions.protocols.gone,
      },
      marks: await loadRuleMarks(visit, code),
      replay: await this.histories.loadReplayControls(visit, protocolSubjectKey(code), versions[0]?.text.from),
      scripts: ['folds'],
      main: ProtocolPage({ visit, seen }),
    });
  }
}
