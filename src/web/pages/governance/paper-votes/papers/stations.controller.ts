// Serves the polling stations' pages and their one-button forms.
import { Controller } from '@nestjs/common';
import { REGISTER_KEY } from '#community';
import { MarkVoter, OpenStation, StrikeMark } from '#governance/paper-votes/paper-votes.commands.ts';
import { Acting, Command, ForLinkedPersons, Secrets, SeeOther, type Html } from '#http';
import { loadProposalSubject } from '#web/pages/governance/proposals/subjects.ts';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { loadStationBatches } from './batches.ts';
import { loadOfficerDesk } from './desk.ts';
import { StationPage } from './station.page.tsx';
import {
  pollingPhaseOf,
  loadProposedStations,
  stationPath,
  loadStations,
  stationsPath,
  loadStationSubject,
} from './station.ts';
import { StationsPage } from './stations.page.tsx';

@Controller('proposals/:proposal/stations')
export class StationPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly secrets: Secrets,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const of = await loadProposalSubject(visit);
    const { row } = of;
    const [stations, proposed] = await Promise.all([loadStations(visit, row), loadProposedStations(visit, row)]);
    return this.pages.show(visit, {
      title: visit.words.polling.stations.title,
      main: StationsPage({ visit, of, row, proposed, stations }),
    });
  }

  @Form(':station', 'all')
  @ForLinkedPersons()
  agree(@Command(OpenStation) command: OpenStation, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, stationsPath(command.proposal));
  }

  @Page(':station')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const at = await loadStationSubject(visit);
    const isAtDesk = at.station.isMine && pollingPhaseOf(at.row) === 'voting';
    const desk = isAtDesk ? await loadOfficerDesk(visit, at, this.secrets.key(REGISTER_KEY)) : undefined;
    const [batches, stations] = await Promise.all([loadStationBatches(visit, at), loadStations(visit, at.row)]);
    return this.pages.show(visit, { title: at.title, main: StationPage({ visit, at, desk, batches, stations }) });
  }

  @Form(':station/voters/:voter', 'one')
  @ForLinkedPersons()
  mark(@Command(MarkVoter) command: MarkVoter, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, stationPath(command.proposal, command.station));
  }

  @Form(':station/voters/:voter/removal', 'one')
  @ForLinkedPersons()
  strike(@Command(StrikeMark) command: StrikeMark, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, stationPath(command.proposal, command.station));
  }
}
