// The pages for incidents, alarm labels and alarm plans.
import { Controller } from '@nestjs/common';
import { alertsView } from '#personal/alerts';
import { defenceLogView } from '../../defence-log/index.ts';
import { assertMembersOnly } from '#governance';
import { Acting, Command, Commands, ForLinkedPersons, notFound, SeeOther, type Html } from '#http';
import { AddIncidentNote, CloseFalseAlarm, CloseIncident, LocateIncident } from '../incident.commands.ts';
import {
  listIncidentAlarms,
  findEmergencyNumber,
  incidentsView,
  listWholeIncidents,
  listIncidentNotes,
  listIncidentParts,
  alarmPlanLookupIds,
  type IncidentRow,
} from '../index.ts';
import { defined } from '#kernel';
import { AlertReach } from '#personal/alerts/pages/reached.tsx';
import { renderCallsForHelpSection } from '../../calls-for-help/pages/section.tsx';
import { Forms } from '#web/forms.ts';
import { renderLivePageSection } from '#chronicle/live/pages/section.tsx';
import { Pages } from '#web/pages.ts';
import { Histories } from '#history/record/pages/histories.ts';
import { renderResponseSections } from '../../response/pages/sections.tsx';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { IncidentPage } from './incident.page.tsx';
import { IncidentListPage, MOST_OPEN } from './list.page.tsx';
import { AlarmPlansPage } from './plans.page.tsx';
import { readSites } from './sites.ts';
import { requireIncident } from './subject.ts';

/** The sections for calls for help and live pages. A part of an incident only shows those that it already has. */
async function renderOutreachSections(visit: Visit, { key, state, partOf }: IncidentRow) {
  const mayStart = state === 'open' && partOf === null;
  return [
    await renderCallsForHelpSection(visit, { occasion: 'incident', subject: key, mayCall: mayStart }),
    await renderLivePageSection(visit, { occasion: 'incident', page: key, isAhead: mayStart }),
  ];
}

@Controller('incidents')
export class IncidentPages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly histories: Histories,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, query, words } = visit;
    assertMembersOnly(viewer);
    const tables = await visit.read(incidentsView);
    const main = IncidentListPage({
      visit,
      open: listWholeIncidents(tables, viewer, { state: 'open' }, { limit: MOST_OPEN }).rows,
      all: listWholeIncidents(tables, viewer, {}, defined({ after: query['cursor'] || undefined })),
    });
    return this.pages.show(visit, { title: words.incidents.title, scripts: ['alarm-copy'], main });
  }

  @Page('plans')
  async plans(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const [sites, id] = [await readSites(visit), visit.query['site']];
    const main = AlarmPlansPage({
      visit,
      sites: id === undefined ? sites.all() : [sites.one(id) ?? notFound('place', id)],
      isOne: id !== undefined,
      number: findEmergencyNumber(await visit.read(incidentsView)),
    });
    const { title } = visit.words.incidents.plans;
    return this.pages.show(visit, { title, scripts: ['print', 'alarm-copy'], main });
  }

  @Page(':incident')
  async one(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { person } = visit.viewer;
    if (person === undefined) return new SeeOther(visit.signInPath);
    const { row, title } = await requireIncident(visit);
    if (row.partOf !== null && !visit.refused) return new SeeOther(visit.to(`/incidents/${row.partOf}`));
    const [tables, defence] = [await visit.read(incidentsView), await visit.read(defenceLogView)];
    const parts = listIncidentParts(tables, row);
    const all = [row, ...parts];
    const mayRunCommand = async (command: object, sample: object): Promise<boolean> =>
      row.state === 'open' &&
      !visit.isPast &&
      !(await this.commands.previewRejection(Object.assign(command, { incident: row.key }, sample), person));
    const reached = AlertReach({ visit, alerts: await visit.read(alertsView), subjects: all.map(({ key }) => key) });
    const { coming, countdowns, tasks, hold } = await renderResponseSections(visit, row, parts, reached);
    const sites = await readSites(visit);
    const [site] = alarmPlanLookupIds(row);
    const mayLocate = await mayRunCommand(new LocateIncident(), { newPlace: '?' });
    const main = IncidentPage({
      visit,
      row,
      site: site === undefined ? undefined : sites.one(site),
      sitesToChoose: mayLocate && site === undefined ? sites.all() : undefined,
      number: findEmergencyNumber(tables),
      alarms: all.flatMap((one) => listIncidentAlarms(tables, one)),
      notes: all.flatMap((one) => listIncidentNotes(tables, one, visit.open)),
      fileOf: (hash) => defence.evidence.get(hash),
      mayLocate,
      mayClose: await mayRunCommand(new CloseIncident(), { cause: '?' }),
      mayDismiss: await mayRunCommand(new CloseFalseAlarm(), { reason: '?' }),
      wide: [coming, countdowns, tasks],
      narrow: [hold, await Promise.all(all.map((one) => renderOutreachSections(visit, one)))],
    });
    const replay = await this.histories.loadReplayControls(visit, row.key);
    return this.pages.show(visit, { title, scripts: ['countdown'], replay, main });
  }

  @Form(':incident/notes', 'one')
  @ForLinkedPersons()
  note(@Command(AddIncidentNote) command: AddIncidentNote, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/incidents/${command.incident}#known`);
  }
}
