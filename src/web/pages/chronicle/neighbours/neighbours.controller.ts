// The pages for neighbours. Anybody can read them, and stewards use them to add and remove neighbours.
import { Controller } from '@nestjs/common';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, Viewing, type Html } from '#http';
import type { Viewer } from '#kernel';
import { NeighbourAddress, RemoveNeighbour } from '#chronicle/neighbours/neighbour.commands.ts';
import { allNeighbours, neighbourById, neighboursView, type NeighbourDetails } from '#chronicle/neighbours';
import { Neighbourhood } from '#chronicle/neighbours/neighbourhood.service.ts';
import { commandForm } from '#web/command-form/command-form.ts';
import { Pages } from '#web/pages.ts';
import { Histories } from '#web/pages/history/record/histories.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { NeighbourPage } from './neighbour.page.tsx';
import { NeighboursPage } from './neighbours.page.tsx';

async function requireNeighbour(visit: Visit): Promise<NeighbourDetails> {
  const id = visit.params['neighbour'] ?? '';
  return neighbourById(await visit.read(neighboursView), id) ?? notFound('neighbour', id);
}

@Controller('neighbours')
export class NeighbourPages {
  constructor(
    private readonly histories: Histories,
    private readonly neighbourhood: Neighbourhood,
    private readonly pages: Pages,
    private readonly visits: Visits,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const main = NeighboursPage({ visit, neighbours: allNeighbours(await visit.read(neighboursView)) });
    return this.pages.show(visit, { title: visit.words.neighbours.title, main });
  }

  @Page(':neighbour')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const neighbour = await requireNeighbour(visit);
    return this.pages.show(visit, {
      title: neighbour.name,
      replay: await this.histories.loadReplayControls(visit, neighbour.key),
      main: NeighbourPage({ visit, neighbour }),
    });
  }

  @Form('', 'all')
  @ForLinkedPersons()
  async add(
    @Command(NeighbourAddress) address: NeighbourAddress,
    @Acting() acting: Acting,
    @Viewing() viewer: Viewer,
  ): Promise<SeeOther> {
    const done = await this.neighbourhood.add(address, acting, viewer);
    await this.visits.waitForViews(done);
    return new SeeOther('/neighbours');
  }
}

export const removingForm = commandForm(RemoveNeighbour, {
  path: 'neighbours/:neighbour/removal',
  async subject(visit) {
    const { key, name } = await requireNeighbour(visit);
    return { title: name, href: `/neighbours/${key}` };
  },
  text: (words) => words.neighbours.remove,
  next: () => '/neighbours',
});
