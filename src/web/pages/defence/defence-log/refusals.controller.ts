// Pages of siphon attempts and blocked offers, with the rules behind them. Visibility is the same as in the API.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { findLotUnchecked, heapsView, listThefts, materialCustodyView } from '#custody';
import { describeMaterialAmount, materialInSentence } from '#web/pages/custody/lots/naming.ts';
import { renderRefusalCases } from '#web/pages/history/cases/on-subject.tsx';
import { Histories } from '#web/pages/history/record/histories.ts';
import { notFound, SeeOther, type Html } from '#http';
import { mapPage } from '#runtime';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { listMaterialsOpenTo } from '#web/pages/custody/enforcement/open-materials.tsx';
import { requestedPeriod } from '../day-counts/period.tsx';
import { listReportedAttempts, siphoningView } from '#defence/siphoning';
import { LatestReportedAttempts } from '../siphoning/reports.page.tsx';
import { loadSummaryNames } from '../siphoning/summary-names.ts';
import {
  countDeniedOffers,
  countRefusedRequests,
  defenceLogView,
  findDeniedOffer,
  findReportOfOffer,
  findRecordedRefusal,
  findRefusedRequest,
  listDeniedOffers,
  listRefusedRequests,
  type RefusalFilter,
} from '#defence/defence-log';
import { describeRefusedRequest, findOnlyOwnParty, describeBlockedOffer } from './lately.ts';
import { BlockedOfferPage, RefusalPage } from './refusal.page.tsx';
import { countsTowardsLockout, loadBlockingRules, type RuleShown } from './refusal.ts';
import { BlockedOffersPage, SiphonAttemptsPage } from './refusals.page.tsx';

const ROWS = 10;
const MAX_REPORTS = 2;

const requestedPage = ({ query }: Visit) => ({ limit: ROWS, after: query['cursor'] || undefined });

const requestedFilter = (visit: Visit): RefusalFilter => ({
  period: requestedPeriod(visit),
  protocol: visit.query['protocol'] || undefined,
  party: visit.query['party'] || undefined,
  material: visit.query['material'] || undefined,
  outsiders: visit.query['outsiders'] === 'true' || undefined,
});

async function loadRulesOfRefusal(visit: Visit, id: string): Promise<readonly RuleShown[]> {
  const refusal = findRecordedRefusal(await visit.read(defenceLogView), visit.viewer, id) ?? notFound('refusal', id);
  return loadBlockingRules(visit, refusal);
}

@Controller()
export class RefusalPages {
  constructor(
    private readonly pages: Pages,
    private readonly histories: Histories,
  ) {}

  @Page('siphon-attempts')
  siphonAttempts(@Visiting() visit: Visit): SeeOther {
    return new SeeOther(`/refused-requests?${new URLSearchParams({ ...visit.query, outsiders: 'true' }).toString()}`);
  }

  @Page('refused-requests')
  async attempts(@Visiting() visit: Visit): Promise<Html> {
    const { viewer } = visit;
    if (viewer.parties.length === 0) assertMembersOnly(viewer);
    const defence = await visit.read(defenceLogView);
    const names = await loadSummaryNames(visit);
    const asked = requestedFilter(visit);
    const { period, party, protocol, material } = asked;
    const filter = { ...asked, party: party ?? findOnlyOwnParty(viewer) };
    const page = listRefusedRequests(defence, viewer, { ...filter, ...requestedPage(visit) });
    const reports = listReportedAttempts(await visit.read(siphoningView), viewer, visit, {
      period,
      party,
      limit: MAX_REPORTS,
    });
    const main = SiphonAttemptsPage({
      visit,
      names,
      filter: asked,
      page: mapPage(page, (row) => describeRefusedRequest(visit, names, row)),
      count: countRefusedRequests(defence, viewer, filter),
      hasThefts: listThefts(await visit.read(heapsView), viewer, { limit: 1 }).rows.length > 0,
      // Reports cannot be filtered by rule or material.
      reported: (protocol ?? material) === undefined && LatestReportedAttempts({ visit, names, page: reports }),
    });
    return this.pages.show(visit, { title: visit.words.defence.attempts.title, main });
  }

  @Page('refused-requests/:attempt')
  async attempt(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, params, words } = visit;
    const id = params['attempt'] ?? '';
    const row = findRefusedRequest(await visit.read(defenceLogView), viewer, id) ?? notFound('refused request', id);
    const custody = await visit.read(materialCustodyView);
    const main = RefusalPage({
      visit,
      row,
      stuff: materialInSentence(visit, custody, row.material),
      what: describeMaterialAmount(visit, custody, row),
      rules: await loadRulesOfRefusal(visit, id),
      cases: await renderRefusalCases(visit, row),
      counts: await countsTowardsLockout(visit, row),
      instead: viewer.parties.includes(row.party) ? await listMaterialsOpenTo(visit, row.party) : undefined,
    });
    return this.pages.show(visit, {
      title: words.defence.refusedTitle,
      marks: [{ at: row.since, title: words.defence.asked, time: row.at }],
      replay: await this.histories.loadReplayControls(visit, id),
      main,
    });
  }

  @Page('denied-offers')
  async offers(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const { blocked } = visit.words.defence;
    const defence = await visit.read(defenceLogView);
    const names = await loadSummaryNames(visit);
    const filter = requestedFilter(visit);
    const page = mapPage(listDeniedOffers(defence, visit.viewer, { ...filter, ...requestedPage(visit) }), (row) =>
      describeBlockedOffer(visit, names, row),
    );
    const count = countDeniedOffers(defence, visit.viewer, filter);
    const main = BlockedOffersPage({ visit, names, filter, page, count });
    return this.pages.show(visit, { title: blocked.title, tab: 'handovers', main });
  }

  @Page('denied-offers/:attempt')
  async offer(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const id = visit.params['attempt'] ?? '';
    const defence = await visit.read(defenceLogView);
    const custody = await visit.read(materialCustodyView);
    const row = findDeniedOffer(defence, visit.viewer, id) ?? notFound('offer', id);
    const main = BlockedOfferPage({
      visit,
      row,
      lot: findLotUnchecked(custody, row.lot) ?? notFound('lot', row.lot),
      breach: findReportOfOffer(defence, id),
      what: describeMaterialAmount(visit, custody, row),
      rules: await loadRulesOfRefusal(visit, id),
    });
    return this.pages.show(visit, { title: visit.words.defence.blocked.one, tab: 'handovers', main });
  }
}
