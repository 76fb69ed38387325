// Puts an incident's page together from the features that take part in it.
import { Injectable } from '@nestjs/common';
import { h } from 'preact';
import { renderLivePageSection } from '#chronicle/live/pages/section.tsx';
import { listWordings } from '#community';
import { Histories } from '#history/record/pages/histories.ts';
import { Commands, Secrets, type Html } from '#http';
import { alertsView } from '#personal/alerts';
import { AlertReach } from '#personal/alerts/pages/reached.tsx';
import { Pages } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import { renderCallsForHelpSection } from '../../calls-for-help/pages/section.tsx';
import { defenceLogView } from '../../defence-log/index.ts';
import { renderResponseSections } from '../../response/pages/sections.tsx';
import { listLinksAfterSabotage, ReportSections } from '../../sabotage/pages/report.page.tsx';
import { loadReport } from '../../sabotage/pages/report.ts';
import {
  alarmPlanLookupIds,
  findEmergencyNumber,
  incidentsView,
  listIncidentAlarms,
  listIncidentNotes,
  listIncidentParts,
  type IncidentRow,
} from '../index.ts';
import { IncidentActions, loadPermissions } from './actions.tsx';
import { IncidentPage } from './incident.page.tsx';
import { readSites } from './sites.ts';
import { incidentTitle } from './subject.ts';

@Injectable()
export class IncidentScreen {
  constructor(
    private readonly commands: Commands,
    private readonly histories: Histories,
    private readonly pages: Pages,
    private readonly secrets: Secrets,
  ) {}

  async show(visit: Visit, row: IncidentRow): Promise<Html> {
    const tables = await visit.read(incidentsView);
    const defence = await visit.read(defenceLogView);
    const parts = listIncidentParts(tables, row);
    const all = [row, ...parts];
    const alarms = all.flatMap((one) => listIncidentAlarms(tables, one));
    const reports = alarms.flatMap(({ sabotage }) =>
      sabotage === null ? [] : (loadReport(visit, defence, this.secrets, sabotage) ?? []),
    );
    const reached = AlertReach({ visit, alerts: await visit.read(alertsView), subjects: all.map(({ key }) => key) });
    const response = await renderResponseSections(visit, row, parts, reached);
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
      site,
      sitesToChoose: may.locate && siteId === undefined ? sites.all() : undefined,
      number: findEmergencyNumber(tables),
      alarms,
      notes: all.flatMap((one) => listIncidentNotes(tables, one, visit.open)),
      fileOf: (hash) => defence.evidence.get(hash),
      wordings: listWordings(tables.wording, row.key),
      mayCorrect: may.correct,
      coming: response.coming,
      work: [response.countdowns, response.tasks, await Promise.all(calls)],
      aside: [h(ReportSections, { visit, reports }), response.hold, await Promise.all(livePages)],
      folds: response.folds,
      actions: IncidentActions({ visit, row, site, may, links, orderHold: response.orderHold }),
    });
    const replay = await this.histories.loadReplayControls(visit, row.key);
    return this.pages.show(visit, {
      title: incidentTitle(visit, row),
      tab: 'incidents',
      scripts: ['countdown'],
      replay,
      main,
    });
  }
}
