// Defence pages: refused requests with the rules behind them, and sabotage reports with their witnesses. Visibility is
// the same as in the API.
import { Controller } from '@nestjs/common';
import { heapsView, listThefts, materialCustodyView, listRequestableMaterials, type TheftRow } from '#custody';
import type { Sentence } from '#messages';
import {
  listVisibleAttemptCounts,
  subtractAttemptCounts,
  corroborationKey,
  defenceLogView,
  findRecordedRefusal,
  findRefusedRequest,
  listRefusedRequests,
  findSabotageReport,
  hasSeenNothing,
  isAskedToCorroborate,
  listSabotageReports,
  type DefenceTables,
} from '../index.ts';
import { AddSabotageEvidence, CorroborateSabotage, DeclineToCorroborate } from '../../sabotage/sabotage.commands.ts';
import { mandatesView, assertMembersOnly, protocolStatusView } from '#governance';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, Secrets, Views, type Html } from '#http';
import { isPositive, maySee } from '#kernel';
import { listActiveGroups, listReportedAttempts, siphoningView, summariseGroup } from '../../siphoning/index.ts';
import { Trends } from '../../siphoning/trends.service.ts';
import { renderRefusalCases } from '#history/cases/pages/on-subject.tsx';
import {
  buildIncidentHeadline,
  incidentLinkForReport,
  renderOpenIncidentsSection,
} from '../../incidents/pages/links.tsx';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { linkTo, strong } from '#web/kit/phrase.tsx';
import { materialInSentence, describeMaterialAmount } from '#custody/lots/pages/naming.ts';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Histories } from '#history/record/pages/histories.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import { createSummaryNames } from '../../siphoning/pages/summary-names.ts';
import { Lookups } from '#web/today/lookups.ts';
import { refusedShown } from '#web/today/outside.ts';
import type { Visit } from '#web/visit.ts';
import { DefenceOverviewPage, RefusedRequestsPage, type ReportRow } from './overview.page.tsx';
import { describeBlockingRules } from './refusal.ts';
import { RefusalPage } from './refusal.page.tsx';
import {
  findReportEnding,
  listReportEvidence,
  sabotageSiteName,
  whyCannotCorroborate,
} from '../../sabotage/pages/report.ts';
import { SabotageReportPage } from '../../sabotage/pages/report.page.tsx';

const WEEK = 7;
const ROWS = 25;
const LATEST = 5;
const MOST_SUMMARIES = 6;
const MOST_ATTEMPTS = 3;
const MOST_REPORTS = 10;
const MOST_MATERIALS = 100;

function recentTheftHeadline({ say, words }: Visit, rows: readonly TheftRow[]): readonly Sentence[] {
  const isNews = rows.some(({ at, missing }) => isPositive(missing) && say.daysFromNow(at) > -WEEK);
  return isNews ? [[strong(words.custody.heaps.thefts.thisWeek)]] : [];
}

@Controller()
export class DefencePages {
  constructor(
    private readonly forms: Forms,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly pages: Pages,
    private readonly histories: Histories,
    private readonly lookups: Lookups,
    private readonly trends: Trends,
  ) {}

  @Page('defence')
  async overview(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, words } = visit;
    // Members see everything, and representatives see their own parties' records. Everybody else is refused.
    if (viewer.parties.length === 0) assertMembersOnly(viewer);
    const [defence, governance, custody, siphoning] = await Promise.all([
      visit.read(defenceLogView),
      visit.read(protocolStatusView),
      visit.read(materialCustodyView),
      visit.read(siphoningView),
    ]);
    const [party, after] = [visit.query['party'] || undefined, visit.query['cursor'] || undefined];
    const isList = party !== undefined || after !== undefined;
    // If a non-member represents just one party, filter the list by that party. Otherwise the rows that they may not
    // see would leave pages half empty.
    const [own, ...others] = maySee(viewer, ['community']) ? [] : viewer.parties;
    const page = listRefusedRequests(defence, viewer, {
      party: party ?? (others.length === 0 ? own : undefined),
      limit: isList ? ROWS : LATEST,
      after,
    });
    const names = createSummaryNames(visit, custody, governance);
    const shown = refusedShown(
      (code) => visit.materialName(code) ?? code,
      (by) => names.rule(by).text,
    );
    const refused = { ...page, rows: page.rows.map(shown) };
    const frame = { title: words.frame.defence } as const;
    if (isList) return this.pages.show(visit, { ...frame, main: RefusedRequestsPage({ visit, refused, party }) });

    const groups = listActiveGroups(siphoning, visit.people, viewer);
    const trendOf = await this.trends.weeklyRefusals(visit.position, visit.say.now);
    const summaries = {
      names,
      shown: groups
        .slice(0, MOST_SUMMARIES)
        .map((group) => ({ ...summariseGroup(siphoning, viewer, group), trend: trendOf(group) })),
      others: groups.slice(MOST_SUMMARIES),
    };
    const attempts = listReportedAttempts(siphoning, viewer, visit, { limit: MOST_ATTEMPTS });
    const reports = this.listReportRows(visit, defence);
    const taken = {
      visit,
      tables: custody,
      page: listThefts(await visit.read(heapsView), viewer, { limit: MOST_REPORTS }),
    };
    const headline = [
      ...recentTheftHeadline(visit, taken.page.rows),
      ...(await this.buildHeadline(visit, defence, reports)),
    ];
    const incidents = await renderOpenIncidentsSection(visit);
    const seen = { headline, incidents, summaries, attempts, reports, taken, refused };
    const marks = reports.map(({ position, facility, reportedAt }) => ({
      at: position,
      title: facility,
      time: reportedAt,
    }));
    return this.pages.show(visit, { ...frame, marks, main: DefenceOverviewPage({ visit, seen }) });
  }

  @Page('refused-requests/:attempt')
  async refusal(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, params, now } = visit;
    const id = params['attempt'] ?? '';
    const [defence, governance, custody, mandates] = await Promise.all([
      visit.read(defenceLogView),
      visit.read(protocolStatusView),
      visit.read(materialCustodyView),
      visit.read(mandatesView),
    ]);
    const row = findRefusedRequest(defence, viewer, id) ?? notFound('refused request', id);
    const onRecord = findRecordedRefusal(defence, viewer, id) ?? notFound('refused request', id);
    const before = await this.views.read(protocolStatusView, {
      asOf: onRecord.position - 1,
      waitFor: onRecord.position - 1,
    });
    const isMine = viewer.parties.includes(row.party);
    const catalogue = isMine ? custody.material.list({ limit: MOST_MATERIALS }).rows : [];
    const open = new Set(
      listRequestableMaterials(
        row.party,
        catalogue.map(({ key }) => key),
        governance,
        mandates,
        now,
      ),
    );
    const instead = catalogue.filter(({ key }) => open.has(key)).map(({ key, name }) => ({ code: key, name }));
    const seen = {
      row,
      isMine,
      instead,
      stuff: materialInSentence(visit, custody, row.material),
      what: describeMaterialAmount(visit, custody, row),
      rules: describeBlockingRules(visit, onRecord, governance, before.tables),
      cases: await renderRefusalCases(visit, row),
    };
    const marks = [{ at: row.since, title: visit.words.defence.asked, time: row.at }];
    return this.pages.show(visit, {
      title: visit.words.defence.refusedTitle,
      marks,
      replay: await this.histories.loadReplayControls(visit, row.key),
      main: RefusalPage({ visit, seen }),
    });
  }

  @Page('sabotage/:sabotage')
  async report(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, params } = visit;
    const id = params['sabotage'] ?? '';
    const defence = await visit.read(defenceLogView);
    const report = findSabotageReport(defence, viewer, this.secrets, id, { limit: 100 }) ?? notFound('sabotage', id);
    const hasCorroborated =
      viewer.person !== undefined && defence.corroboration.get(corroborationKey(id, viewer.person)) !== undefined;
    const evidence = maySee(viewer, ['community']) ? listReportEvidence(defence, report) : [];
    const marks = report.corroborators.rows.map(({ since, by, at }) => ({
      at: since,
      title: visit.name(by),
      time: at,
    }));
    const incident = await incidentLinkForReport(visit, id);
    const noWitness = whyCannotCorroborate(visit, report, hasCorroborated);
    const seen = { report, evidence, incident, noWitness, sawNothing: hasSeenNothing(defence, viewer, report) };
    return this.pages.show(visit, {
      title: visit.words.defence.sabotageAt({ facility: sabotageSiteName(visit, report) }),
      marks,
      replay: await this.histories.loadReplayControls(visit, id),
      main: SabotageReportPage({ visit, seen }),
    });
  }

  @Form('sabotage/:sabotage/corroborations', 'report')
  @ForLinkedPersons()
  corroborate(@Command(CorroborateSabotage) command: CorroborateSabotage, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/sabotage/${command.sabotage}`);
  }

  @Form('sabotage/:sabotage/saw-nothing', 'report')
  @ForLinkedPersons()
  decline(@Command(DeclineToCorroborate) command: DeclineToCorroborate, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/sabotage/${command.sabotage}`);
  }

  @Form('sabotage/:sabotage/evidence', 'report')
  @ForLinkedPersons()
  addEvidence(@Command(AddSabotageEvidence) command: AddSabotageEvidence, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/sabotage/${command.sabotage}#files`);
  }

  private listReportRows(visit: Visit, defence: DefenceTables): readonly (ReportRow & { readonly position: number })[] {
    const { viewer } = visit;
    return listSabotageReports(defence, viewer, this.secrets, { limit: MOST_REPORTS }).rows.map((row) => ({
      sabotage: row.key,
      position: row.since,
      facility: sabotageSiteName(visit, row),
      statement: shortenToExcerpt(row.statement ?? ''),
      reportedAt: row.reportedAt,
      ending: findReportEnding(row),
      missing: row.needed - row.corroborations,
      isMine: !visit.isPast && isAskedToCorroborate(defence, viewer, row),
    }));
  }

  /** The headline: current incidents, this week's refusals, and the reports that are waiting for witnesses. */
  private async buildHeadline(
    visit: Visit,
    defence: DefenceTables,
    reports: readonly ReportRow[],
  ): Promise<readonly Sentence[]> {
    const {
      words: {
        defence: words,
        today: { situation },
      },
      viewer,
      say,
    } = visit;
    const [first] = await this.lookups.lastDays(visit, WEEK);
    const refused = subtractAttemptCounts(listVisibleAttemptCounts(defence, viewer), first?.before ?? []).reduce(
      (sum, { all }) => sum + all,
      0,
    );
    const open = reports.filter(({ ending }) => ending === undefined);
    const [one] = open;
    const isOwn = !maySee(viewer, ['community']);
    const none = [isOwn ? words.noneOfYours : words.noneThisWeek];
    const stopped = isOwn ? 0 : await this.trends.deniedOffersSince(first?.begins ?? 0, visit.position);
    const incident = await buildIncidentHeadline(visit);
    const calm = stopped > 0 || incident.length > 0 ? [] : [none];
    return [
      ...incident,
      ...(refused > 0 ? [words.thisWeek({ count: refused, times: say.number(refused), isOwn })] : calm),
      ...(stopped > 0 ? [[linkTo(visit.to('/denied-offers'))(words.ownStopped({ count: stopped }))]] : []),
      ...(one === undefined
        ? []
        : open.length > 1
          ? [situation.reports({ link: linkTo(undefined), count: open.length })]
          : [
              situation.witnesses({
                link: linkTo(visit.to(`/sabotage/${one.sabotage}`)),
                missing: one.missing,
                facility: one.facility,
              }),
            ]),
    ];
  }
}
