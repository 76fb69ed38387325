// A sabotage report's address, which leads to its incident, and the forms of its witnesses.
import { Controller } from '@nestjs/common';
import { Histories } from '#web/pages/history/record/histories.ts';
import { Acting, Command, ForLinkedPersons, SeeOther, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { IncidentScreen } from '../incidents/incident-screen.ts';
import { AddSabotageEvidence, CorroborateSabotage, DeclineToCorroborate } from '#defence/sabotage/sabotage.commands.ts';
import { AddEvidencePage, SabotageReportPage } from './report.page.tsx';
import { defenceLogView } from '#defence/defence-log';
import { findIncidentOfReport, findingOfReport, reportSectionPath, requireReport, reportTitle } from './report.ts';
import { AddIncidentNote } from '#defence/incidents/incident.commands.ts';
import { derivedId, Rejection } from '#kernel';

@Controller('sabotage/:sabotage')
export class SabotageReportPages {
  constructor(
    private readonly forms: Forms,
    private readonly histories: Histories,
    private readonly incidents: IncidentScreen,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async report(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const seen = await requireReport(visit);
    const { key } = seen.report;
    const incident = await findIncidentOfReport(visit, key);
    // A redirect would lose a refused form's message and what was typed.
    if (incident && visit.refused) return this.incidents.show(visit, incident);
    if (incident) return new SeeOther(`${visit.to(`/incidents/${incident.key}`)}#report-${key}`);
    const present = visit.isPast ? (await visit.readPresent(defenceLogView)).sabotage.get(key) : undefined;
    return this.pages.show(visit, {
      title: reportTitle(visit, seen.report),
      replay: await this.histories.loadReplayControls(visit, key),
      main: SabotageReportPage({ visit, ...seen, today: findingOfReport(present ?? seen.report) }),
    });
  }

  @Page('evidence')
  async evidence(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const seen = await requireReport(visit);
    const back = await reportSectionPath(visit, seen.report.key);
    if (seen.part !== 'witness' && !visit.refused) return new SeeOther(visit.to(`/sabotage/${seen.report.key}`));
    const main = AddEvidencePage({ visit, ...seen, back });
    return this.pages.show(visit, { title: visit.words.defence.adding.title, main });
  }

  @Form('corroborations', 'report')
  @ForLinkedPersons()
  async corroborate(
    @Visiting() visit: Visit,
    @Command(CorroborateSabotage) command: CorroborateSabotage,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const { sabotage, statement: text } = command;
    try {
      return await this.forms.carryOut(command, acting, await reportSectionPath(visit, sabotage));
    } catch (error) {
      // If others were faster, the witness's words are kept as a note.
      const isTooLate = error instanceof Rejection && error.name === 'SabotageConfirmedAlready';
      const incident = isTooLate && text !== undefined && (await findIncidentOfReport(visit, sabotage));
      if (!incident) throw error;
      const note = Object.assign(new AddIncidentNote(), { incident: incident.key, text });
      const commandId = derivedId(acting.commandId, 'note');
      return this.forms.carryOut(note, { ...acting, commandId }, `/incidents/${incident.key}#known`);
    }
  }

  @Form('saw-nothing', 'report')
  @ForLinkedPersons()
  async decline(
    @Visiting() visit: Visit,
    @Command(DeclineToCorroborate) command: DeclineToCorroborate,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, await reportSectionPath(visit, command.sabotage));
  }

  @Form('evidence', 'evidence')
  @ForLinkedPersons()
  async addEvidence(
    @Visiting() visit: Visit,
    @Command(AddSabotageEvidence) command: AddSabotageEvidence,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, await reportSectionPath(visit, command.sabotage));
  }
}
