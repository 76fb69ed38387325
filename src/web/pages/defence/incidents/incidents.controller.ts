// The pages for incidents, alarm labels and alarm plans.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, type Html } from '#http';
import { defined } from '#kernel';
import { isLagging } from '#runtime';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting, VisitingEvenWithoutViews } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { AddIncidentNote } from '#defence/incidents/incident.commands.ts';
import { findEmergencyNumber, incidentsView, listWholeIncidents } from '#defence/incidents';
import { AlarmFacts } from './alarm-facts.ts';
import { AlarmRaisedPage } from './alarm-raised.page.tsx';
import { IncidentScreen } from './incident-screen.ts';
import { IncidentListPage } from './list.page.tsx';
import { loadOpenIncidents } from './open-incidents.tsx';
import { AlarmPlansPage } from './plans.page.tsx';
import { readSites } from './sites.ts';
import { requireIncident } from './subject.ts';

const ROWS = 15;

@Controller('incidents')
export class IncidentPages {
  constructor(
    private readonly facts: AlarmFacts,
    private readonly visits: Visits,
    private readonly forms: Forms,
    private readonly screen: IncidentScreen,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, query, words } = visit;
    assertMembersOnly(viewer);
    const tables = await visit.read(incidentsView);
    const main = IncidentListPage({
      visit,
      open: await loadOpenIncidents(visit, Infinity),
      all: listWholeIncidents(tables, viewer, {}, { limit: ROWS, ...defined({ after: query['cursor'] || undefined }) }),
    });
    return this.pages.show(visit, { title: words.incidents.title, scripts: ['alarm-copy'], main });
  }

  @Page('plans')
  async plans(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const sites = await readSites(visit);
    const id = visit.query['site'];
    const main = AlarmPlansPage({
      visit,
      sites: id === undefined ? sites.all() : [sites.one(id) ?? notFound('place', id)],
      isOne: id !== undefined,
      number: findEmergencyNumber(await visit.read(incidentsView)),
    });
    const { title } = visit.words.incidents.plans;
    return this.pages.show(visit, { title, scripts: ['alarm-copy'], main });
  }

  @Page(':incident')
  async one(@VisitingEvenWithoutViews() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    try {
      const { row } = await requireIncident(visit);
      if (row.partOf !== null && !visit.refused) return new SeeOther(visit.to(`/incidents/${row.partOf}`));
      return await this.screen.show(visit, row);
    } catch (error) {
      const incident =
        isLagging(error) && !visit.isPast && !visit.refused && this.facts.openIncident(visit, visit.params['incident']);
      if (!incident) throw error;
      const plan = this.facts.plan(visit, incident);
      const number = this.facts.emergencyNumber();
      const main = AlarmRaisedPage({ visit, incident, plan, number, progress: this.visits.rebuildProgress() });
      return this.pages.show(visit, {
        title: visit.words.incidents.alarm.recorded,
        main,
        alone: true,
        refreshesItself: true,
        isWaiting: true,
      });
    }
  }

  @Form(':incident/notes', 'one')
  @ForLinkedPersons()
  note(@Command(AddIncidentNote) command: AddIncidentNote, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/incidents/${command.incident}#known`);
  }
}
