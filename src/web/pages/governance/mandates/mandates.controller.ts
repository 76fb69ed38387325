// Pages of barriers, holds and emergency decisions.
import { Controller } from '@nestjs/common';
import { activeHolds, holdsView, materialCustodyView } from '#custody';
import { notFound, SeeOther, type Html } from '#http';
import { maySee, seesAllDecisions, seesDecision } from '#kernel';
import { toPageOptions, readVisiblePage } from '#runtime';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { renderResults } from '#web/pages/chronicle/dashboards/rule-results.tsx';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { activeBarriers, emergencyReaders, isOvertaken } from '#governance/mandates/mandates.queries.ts';
import { mandatesView } from '#governance/mandates/mandates.view.ts';
import { listBarrierLines, listVoteLines, readRuleVote } from '../proposals/rule-votes.ts';
import { BarrierPage, isInForce } from './barriers.page.tsx';
import { LockedPage, type EmergencyListItem } from './locked.page.tsx';
import type { MandateRow } from './ratification.tsx';

const newestAfter = (cursor: string | undefined) =>
  ({ ...toPageOptions({ after: cursor || undefined, limit: 10 }), order: 'newest' }) as const;

async function loadEmergencyDecisions(visit: Visit) {
  if (!seesAllDecisions(visit.viewer)) return { decisions: [], awaiting: [], earlierDecisions: { rows: [] } };
  const mandates = await visit.read(mandatesView);
  const { decision, barrier } = mandates;
  const governance = await visit.read(protocolStatusView);
  const isPending = (item: EmergencyListItem): boolean => !item.ratified && !item.isOvertaken && visit.now < item.until;
  const toItems = (rows: readonly MandateRow<'decision'>[]): EmergencyListItem[] =>
    rows
      .filter(({ key }) => !barrier.get(key) && seesDecision(visit.viewer, key))
      .map((row) => ({
        ...row,
        title: governance.proposal.get(row.key)?.title ?? '',
        isOvertaken: isOvertaken(mandates, governance, row, visit.now),
      }));
  const page = readVisiblePage(visit.viewer, emergencyReaders, (later) =>
    decision.list(newestAfter(later ?? visit.query['decisions'])),
  );
  const pending = toItems([...decision.scan({ ratified: false })]).filter(isPending);
  return {
    decisions: pending.filter(({ what }) => what === 'protocol-adopted'),
    awaiting: pending.filter(({ what }) => what !== 'protocol-adopted'),
    earlierDecisions: { ...page, rows: toItems(page.rows).filter((item) => !isPending(item)) },
  };
}

@Controller()
export class MandatePages {
  constructor(private readonly pages: Pages) {}

  @Page('barriers')
  async locked(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, now, query } = visit;
    const [mandates, custody] = await Promise.all([visit.read(mandatesView), visit.read(materialCustodyView)]);
    const holds = maySee(viewer, ['community']) ? activeHolds(await visit.read(holdsView), now) : [];
    const page = mandates.barrier.list(newestAfter(query['cursor']));
    const main = LockedPage({
      visit,
      custody,
      holds,
      barriers: activeBarriers(mandates, now),
      earlierBarriers: { ...page, rows: page.rows.filter((barrier) => !isInForce(visit, barrier)) },
      ...(await loadEmergencyDecisions(visit)),
      hasProtocols: (await visit.read(protocolStatusView)).protocol.list({ limit: 1 }).rows.length > 0,
    });
    return this.pages.show(visit, { title: visit.words.network.locked.title, main });
  }

  @Page('barriers/:barrier')
  async barrier(@Visiting() visit: Visit): Promise<Html> {
    const [mandates, custody] = await Promise.all([visit.read(mandatesView), visit.read(materialCustodyView)]);
    const { barrier: id = '' } = visit.params;
    const barrier = mandates.barrier.get(id) ?? notFound('barrier', id);
    const results = await renderResults(visit, { kind: 'barrier', rule: id });
    const governance = await visit.read(protocolStatusView);
    const decisions = [id, barrier.liftedBy ?? '']
      .flatMap((key) => mandates.decision.get(key) ?? [])
      .map((row) => ({ ...row, isOvertaken: isOvertaken(mandates, governance, row, visit.now) }));
    const sources = { visit, tables: governance, mandates };
    const lifting = barrier.liftedBy ? [readRuleVote(sources, 'lifted', barrier.liftedBy, visit.now)] : [];
    const votes = [...listBarrierLines(sources, barrier), ...listVoteLines(visit, lifting)];
    const main = BarrierPage({ visit, custody, decisions, barrier, votes, results });
    return this.pages.show(visit, { title: barrier.title, main, scripts: ['folds'] });
  }

  @Page('emergency-decisions')
  emergencies(@Visiting() visit: Visit): SeeOther {
    return new SeeOther(visit.to('/barriers'));
  }

  @Page('rallies')
  rallies(@Visiting() visit: Visit): SeeOther {
    return new SeeOther(visit.to('/calls-for-help'));
  }
}
