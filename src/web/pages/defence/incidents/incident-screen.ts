// Puts an incident's page together from the features that take part in it.
import { Injectable } from '@nestjs/common';
import { h } from 'preact';
import { renderLivePageSection } from '#web/pages/chronicle/live/section.tsx';
import { listWordings } from '#community';
import { holdsView } from '#custody';
import { Histories } from '#web/pages/history/record/histories.ts';
import { Commands, type Html } from '#http';
import { loadAlertings, renderAlertReach } from '#web/pages/personal/alerts/reached.tsx';
import { Pages } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import { renderCallsForHelpSection } from '../calls-for-help/section.tsx';
import { defenceLogView } from '#defence/defence-log';
import { loadEscalation, responseView } from '#defence/response';
import { renderResponseSections } from '../response/sections.tsx';
import { listOutdatedNotes } from '../sabotage/draft.ts';
import { listLinksAfterSabotage, ReportSections } from '../sabotage/report.page.tsx';
import { loadReport } from '../sabotage/report.ts';
import {
  alarmPlanLookupIds,
  findEmergencyNumber,
  incidentsView,
  isEmergency,
  listIncidentEntries,
  listIncidentParts,
  type IncidentRow,
} from '#defence/incidents';
import { IncidentAccount } from './account.tsx';
import { IncidentActions, loadPermissions } from './actions.tsx';
import { AlarmFacts } from './alarm-facts.ts';
import { IncidentPage } from './incident.page.tsx';
import { loadLosses, LossesSection } from './losses.tsx';
import { readSites } from './sites.ts';
import { incidentTitle } from './subject.ts';
import { listCallout } from './timeline.ts';

@Injectable()
export class IncidentScreen {
  constructor(
    private readonly facts: AlarmFacts,
    private readonly commands: Commands,
    private readonly histories: Histories,
    private readonly pages: Pages,
  ) {}

  async show(visit: Visit, row: IncidentRow): Promise<Html> {
    const tables = await visit.read(incidentsView);
    const defence = await visit.read(defenceLogView);
    const parts = listIncidentParts(tables, row);
    const all = [row, ...parts];
    const entries = listIncidentEntries(tables, row, visit);
    const reports = entries.alarms.flatMap(({ sabotage }) =>
      sabotage === null ? [] : (loadReport(visit, defence, sabotage) ?? []),
    );
    const losses = await loadLosses(visit, row);
    const outdatedNotes = reports.flatMap(({ report }) => listOutdatedNotes(entries, report));
    const ids = all.map(({ key }) => key);
    const responses = await visit.read(responseView);
    const callout = listCallout(visit, responses, ids, await loadAlertings(visit, ids));
    const known = { ...entries, outdatedNotes, callout, fileOf: (hash: string) => defence.evidence.get(hash) };
    const account = IncidentAccount({
      ...losses,
      ...known,
      parts,
      reports: reports.map(({ report }) => report),
      response: responses,
      holds: await visit.read(holdsView),
    });
    const reached = await renderAlertReach(visit, ids);
    const escalation = visit.isPast ? undefined : loadEscalation(row.key, this.facts.load);
    const response = await renderResponseSections(visit, row, parts, { reached, escalation });
    const sites = await readSites(visit);
    const [siteId] = alarmPlanLookupIds(row);
    const site = siteId === undefined ? undefined : sites.one(siteId);
    const may = await loadPermissions(visit, row, this.commands);
    // Only those that exist already. Starting one is among the actions.
    const calls = all.map(({ key }) =>
      renderCallsForHelpSection(visit, { occasion: 'incident', subject: key, mayCall: false }),
    );
    const livePages = all.map(({ key }) =>
      renderLivePageSection(visit, { occasion: 'incident', page: key, isAhead: false }),
    );
    const links = [response.links, listLinksAfterSabotage(visit, reports)];
    const main = IncidentPage({
      visit,
      row,
      today: visit.isPast ? ((await visit.readPresent(incidentsView)).incident.get(row.key) ?? row) : row,
      site,
      sitesToChoose: may.locate ? sites.all() : undefined,
      mayMove: row.location !== null && this.facts.movableAlarms(visit, row.key).length > 0,
      number: findEmergencyNumber(tables),
      isEmergency: isEmergency(tables, row),
      ...known,
      filesInReports: reports.flatMap(({ report }) => report.evidence),
      hasThefts: losses.thefts.length > 0,
      account,
      wordings: listWordings(tables.wording, row.key, visit.viewer),
      mayCorrect: may.correct,
      mayAgree: may.agree,
      mayReopen: may.reopen,
      hasWords: reports.length > 0 || entries.notes.length > 0,
      coming: response.coming,
      work: [response.countdowns, response.tasks, await Promise.all(calls)],
      losses: h(LossesSection, { ...losses, id: 'losses', mayEdit: may.linkThefts }),
      reports: h(ReportSections, { visit, reports }),
      aside: [response.hold, await Promise.all(livePages)],
      folds: response.folds,
      actions: IncidentActions({ visit, row, site, may, links, orderHold: response.orderHold }),
    });
    const replay = await this.histories.loadReplayControls(visit, row.key);
    return this.pages.show(visit, {
      title: incidentTitle(visit, row),
      tab: 'incidents',
      scripts: ['countdown', 'folds'],
      replay,
      main,
    });
  }
}
