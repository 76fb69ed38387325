// Routes for production runs: recording, viewing, reviewing and correcting them.
import { Controller } from '@nestjs/common';
import { materialCustodyView } from '#custody';
import { AddRecipe } from '#custody/runs/facilities/facility.commands.ts';
import { productionView, runById } from '#custody/runs';
import { sumLinesByMaterial } from '#custody/runs/balance.ts';
import {
  ConfirmRunCorrection,
  DropRunCorrection,
  ReviewRun,
  StrikeOutRun,
} from '#custody/runs/recording/run.commands.ts';
import { withoutRejects } from '#custody/runs/recording/run.ts';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, type Html } from '#http';
import { CommandExecutor } from '#runtime';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { loadCatalogue } from '#web/pages/custody/lots/inline-registration.ts';
import { loadProtectedMaterialsHint } from '#web/pages/custody/lots/protected.ts';
import { assertSalesChecked, renderReachedSales } from '../../trade/reached-sales.tsx';
import { loadFacilityPageData } from '../facilities/facility.controller.ts';
import { FilledSupply } from '../facilities/supply.form.ts';
import { FacilitySupply } from '../facilities/supplying.ts';
import { loadEmptiedHeaps } from '../../heaps/emptied.ts';
import { mayMoveMaterialFor } from '../permissions.ts';
import { renderRunRejection } from '../refusal.tsx';
import { NewRunPage, RunCorrectionPage } from './entry.page.tsx';
import { listEntriesOfRun, withNewAmounts } from './planned-corrections.ts';
import { toCorrectRunCommand, FilledRecipe, FilledRun, FilledRunCorrection } from './run.form.ts';
import { RunRecording } from './run-recording.ts';
import { RunPage, type RunPageProps } from './run.page.tsx';
import { withSpoilageWarning } from '../../holds/spoilage.tsx';

async function loadRunPageData(visit: Visit): Promise<RunPageProps> {
  const id = visit.params['run'] ?? '';
  const tables = await visit.read(productionView);
  const run = runById(tables, visit.viewer, id) ?? notFound('run', id);
  return {
    visit,
    run,
    tables,
    custody: await visit.read(materialCustodyView),
    refusal: await renderRunRejection(visit),
  };
}

@Controller()
export class RunPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly recording: RunRecording,
    private readonly supplying: FacilitySupply,
    private readonly executor: CommandExecutor,
  ) {}

  @Page('facilities/:facility/runs/new')
  async newRun(@Visiting() visit: Visit): Promise<Html> {
    const seen = await loadFacilityPageData(visit);
    const custodians = [seen.facility.facility, visit.community?.community ?? ''];
    const main = NewRunPage({
      ...seen,
      refusal: await renderRunRejection(visit),
      protectedHint: await loadProtectedMaterialsHint(visit),
      catalogue: await loadCatalogue(visit),
      emptied: await loadEmptiedHeaps(
        visit,
        custodians.filter((party) => mayMoveMaterialFor(visit, party)),
      ),
    });
    return this.pages.show(visit, {
      title: visit.words.custody.runs.form.title,
      alone: true,
      main: await withSpoilageWarning(visit, seen.custody.lot.scan({ custodian: seen.facility.facility }), main),
    });
  }

  @Form('facilities/:facility/runs', 'newRun')
  @ForLinkedPersons()
  async record(
    @Command(FilledRun) filled: FilledRun,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const command = await this.recording.prepareCommand(visit, filled, acting);
    return this.forms.carryOut(command, acting, ({ id }) => `/runs/${id}`);
  }

  @Form('facilities/:facility/supplies', 'newRun')
  @ForLinkedPersons()
  async bring(
    @Command(FilledSupply) filled: FilledSupply,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { facility, recipe } = filled;
    await this.supplying.moveToFacility(await loadFacilityPageData(visit), filled, acting);
    return new SeeOther(`/facilities/${facility}/runs/new${recipe ? `?recipe=${recipe}` : ''}`);
  }

  @Page('runs/:run')
  async run(@Visiting() visit: Visit): Promise<Html> {
    const seen = await loadRunPageData(visit);
    const { run, waiting } = seen.run;
    const planned = waiting
      ? withNewAmounts(await listEntriesOfRun(visit, run), [...waiting.inputs, ...waiting.outputs])
      : [];
    const sales = await renderReachedSales(visit, this.executor, planned);
    return this.pages.show(visit, { title: visit.words.custody.runs.run.title, main: RunPage({ ...seen, sales }) });
  }

  @Form('runs/:run/review', 'run')
  @ForLinkedPersons()
  review(@Command(ReviewRun) command: ReviewRun, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/runs/${command.run}`);
  }

  @Form('runs/:run/recipe', 'run')
  @ForLinkedPersons()
  async keep(
    @Command(FilledRecipe) filled: FilledRecipe,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { facility, name, tolerance } = filled;
    const { inputs, outputs, losses } = (await loadRunPageData(visit)).run;
    const recipe = {
      facility,
      name,
      tolerance,
      inputs: sumLinesByMaterial(inputs),
      outputs: sumLinesByMaterial(withoutRejects(outputs)),
      losses,
    };
    return this.forms.carryOut(Object.assign(new AddRecipe(), recipe), acting, `/facilities/${facility}`);
  }

  @Page('runs/:run/corrections/new')
  async correction(@Visiting() visit: Visit): Promise<Html> {
    const seen = await loadRunPageData(visit);
    const sales = await renderReachedSales(visit, this.executor, await listEntriesOfRun(visit, seen.run.run));
    const main = RunCorrectionPage({ ...seen, sales });
    return this.pages.show(visit, {
      title: visit.words.custody.runs.correction.title,
      alone: true,
      main,
    });
  }

  @Form('runs/:run/corrections', 'correction')
  @ForLinkedPersons()
  async correct(
    @Command(FilledRunCorrection) filled: FilledRunCorrection,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { run, reason, strike } = filled;
    const command = strike ? Object.assign(new StrikeOutRun(), { run, reason }) : toCorrectRunCommand(visit, filled);
    const entries = await listEntriesOfRun(visit, run);
    const planned =
      'lots' in command
        ? withNewAmounts(entries, command.lots)
        : entries.map((entry) => ({ ...entry, quantity: null }));
    await assertSalesChecked(visit, this.executor, planned);
    return this.forms.carryOut(command, acting, `/runs/${run}`);
  }

  @Form('runs/:run/corrections/:correction/confirmation', 'run')
  @ForLinkedPersons()
  confirm(@Command(ConfirmRunCorrection) command: ConfirmRunCorrection, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/runs/${command.run}`);
  }

  @Form('runs/:run/corrections/:correction/refusal', 'run')
  @ForLinkedPersons()
  drop(@Command(DropRunCorrection) command: DropRunCorrection, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/runs/${command.run}`);
  }
}
