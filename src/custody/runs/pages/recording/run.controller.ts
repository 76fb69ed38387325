// Routes for production runs: recording, viewing, reviewing and correcting them.
import { Controller } from '@nestjs/common';
import { materialCustody } from '#custody';
import {
  AddRecipe,
  byMaterial,
  ConfirmRunCorrection,
  DropRunCorrection,
  production,
  ReviewRun,
  runById,
  StrikeOutRun,
} from '../../index.ts';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Adding, catalogueIn } from '#custody/lots/pages/adding.ts';
import { protectedHint } from '#custody/lots/pages/protected.ts';
import { facilitySeen } from '../facilities/facility.controller.ts';
import { FilledSupply } from '../facilities/supply.form.ts';
import { Supplying } from '../facilities/supplying.ts';
import { refusalOf } from '../refusal.tsx';
import { NewRunPage, RunCorrectionPage } from './entry.page.tsx';
import { correctionOf, FilledRecipe, FilledRun, FilledRunCorrection, newProducts, runOf } from './run.form.ts';
import { RunPage, type RunSeen } from './run.page.tsx';

async function runSeen(visit: Visit): Promise<RunSeen> {
  const id = visit.params['run'] ?? '';
  const tables = await visit.read(production);
  const run = runById(tables, visit.viewer, id) ?? notFound('run', id);
  return { visit, run, tables, custody: await visit.read(materialCustody), refusal: await refusalOf(visit) };
}

@Controller()
export class RunPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly adding: Adding,
    private readonly supplying: Supplying,
  ) {}

  @Page('facilities/:facility/runs/new')
  async newRun(@Visiting() visit: Visit): Promise<Html> {
    const main = NewRunPage({
      ...(await facilitySeen(visit)),
      refusal: await refusalOf(visit),
      protectedHint: await protectedHint(visit),
    });
    return this.pages.show(visit, {
      title: visit.words.custody.runs.form.title,
      section: 'materials',
      alone: true,
      main,
    });
  }

  @Form('facilities/:facility/runs', 'newRun')
  @ForLinkedPersons()
  async record(
    @Command(FilledRun) filled: FilledRun,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const command = runOf(visit, filled, await catalogueIn(visit));
    for (const name of newProducts(filled)) await this.adding.material(visit, acting, { name });
    return this.forms.carryOut(command, acting, ({ id }) => `/runs/${id as string}`);
  }

  @Form('facilities/:facility/supplies', 'newRun')
  @ForLinkedPersons()
  async bring(
    @Command(FilledSupply) filled: FilledSupply,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { facility, recipe } = filled;
    await this.supplying.bring(await facilitySeen(visit), filled, acting);
    return new SeeOther(`/facilities/${facility}/runs/new${recipe ? `?recipe=${recipe}` : ''}`);
  }

  @Page('runs/:run')
  async run(@Visiting() visit: Visit): Promise<Html> {
    return this.pages.show(visit, {
      title: visit.words.custody.runs.run.title,
      section: 'materials',
      main: RunPage(await runSeen(visit)),
    });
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
    const { inputs, outputs, losses } = (await runSeen(visit)).run;
    const recipe = { facility, name, tolerance, inputs: byMaterial(inputs), outputs: byMaterial(outputs), losses };
    return this.forms.carryOut(Object.assign(new AddRecipe(), recipe), acting, `/facilities/${facility}`);
  }

  @Page('runs/:run/corrections/new')
  async correction(@Visiting() visit: Visit): Promise<Html> {
    const main = RunCorrectionPage(await runSeen(visit));
    return this.pages.show(visit, {
      title: visit.words.custody.runs.correction.title,
      section: 'materials',
      alone: true,
      main,
    });
  }

  @Form('runs/:run/corrections', 'correction')
  @ForLinkedPersons()
  correct(
    @Command(FilledRunCorrection) filled: FilledRunCorrection,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { run, reason, strike } = filled;
    return this.forms.carryOut(
      strike ? Object.assign(new StrikeOutRun(), { run, reason }) : correctionOf(visit, filled),
      acting,
      `/runs/${run}`,
    );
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
