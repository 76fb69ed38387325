// Routes for who is coming to an incident, and for its countdown and tasks.
import { Controller, Get, Post, Put } from '@nestjs/common';
import { listWordings } from '#community';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  notFound,
  PathId,
  Reading,
  Rejects,
  Secrets,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { incidentById, incidentsView } from '../incidents/index.ts';
import {
  AddIncidentTask,
  CorrectIncidentTask,
  FinishIncidentTask,
  GiveBackIncidentTask,
  ReportOnIncidentTask,
  SetCountdown,
  SetOutForIncident,
  StopCountdown,
  TakeIncidentTask,
  TurnBackFromIncident,
} from './response.commands.ts';
import { listTaskReports, listIncidentTasks, listResponders } from './response.queries.ts';
import { incidentResponse } from './response.schemas.ts';
import { responseView } from './response.view.ts';

const RESPONDING = ['MayNotRespond', 'NoSuchIncident', 'IncidentOver'];
const ON_TASK = [...RESPONDING, 'NoSuchTask', 'TaskFinished'];

@Controller('incidents/:incident')
export class ResponseController {
  constructor(
    private readonly commands: Commands,
    private readonly secrets: Secrets,
    private readonly views: Views,
  ) {}

  @Post('responders')
  @ForLinkedPersons()
  @Describes('Say that you are on your way to an incident', 'For members.')
  @Rejects(...RESPONDING, 'OnYourWayAlready')
  setOut(@Command(SetOutForIncident) command: SetOutForIncident, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('responders/withdrawal')
  @ForLinkedPersons()
  @Describes('Say that you cannot come to an incident after all')
  @Rejects(...RESPONDING, 'NotOnYourWay')
  turnBack(@Command(TurnBackFromIncident) command: TurnBackFromIncident, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('countdown')
  @ForLinkedPersons()
  @Describes('Set an incident’s countdown', 'For members. It replaces the earlier countdown, if there is one.')
  @Rejects(...RESPONDING, 'CountdownInThePast')
  set(@Command(SetCountdown) command: SetCountdown, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('countdown/stop')
  @ForLinkedPersons()
  @Describes('Stop an incident’s countdown', 'For members, once the danger is over.')
  @Rejects(...RESPONDING, 'NoCountdownRunning')
  stop(@Command(StopCountdown) command: StopCountdown, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('tasks')
  @ForLinkedPersons()
  @Describes('Add a task to an incident', 'For members. It is open until somebody takes it.')
  @Creates()
  @Rejects(...RESPONDING, 'TooManyTasks')
  add(@Command(AddIncidentTask) command: AddIncidentTask, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('tasks/:task')
  @ForLinkedPersons()
  @Describes(
    'Correct an incident’s task',
    'For members. It keeps its status and the person who has it. See `wordings`.',
  )
  @Rejects('MayNotRespond', 'NoSuchTask', 'TooManyCorrections')
  correct(@Command(CorrectIncidentTask) command: CorrectIncidentTask, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('tasks/:task/taking')
  @ForLinkedPersons()
  @Describes(
    'Take an open task in an incident',
    'For members. The task opens again unless you report or finish it in time.',
  )
  @Rejects(...ON_TASK, 'TaskTaken')
  take(@Command(TakeIncidentTask) command: TakeIncidentTask, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('tasks/:task/reports')
  @ForLinkedPersons()
  @Describes('Report on your task in an incident', 'You keep the task, and say when you will report next.')
  @Rejects(...ON_TASK, 'NotYourTask')
  report(@Command(ReportOnIncidentTask) command: ReportOnIncidentTask, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('tasks/:task/completion')
  @ForLinkedPersons()
  @Describes('Mark an incident’s task as done', 'For any member, whoever has the task.')
  @Rejects(...ON_TASK)
  finish(@Command(FinishIncidentTask) command: FinishIncidentTask, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('tasks/:task/return')
  @ForLinkedPersons()
  @Describes('Give back your task in an incident', 'It opens again for somebody else.')
  @Rejects(...ON_TASK, 'NotYourTask')
  giveBack(@Command(GiveBackIncidentTask) command: GiveBackIncidentTask, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('response')
  @ForLinkedPersons()
  @Describes('Get an incident’s countdown and tasks, and who is coming', 'For members.')
  @Answers('IncidentResponse', incidentResponse)
  async one(@PathId('incident', 'The incident’s id.') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(responseView, at);
    const incidents = await this.views.read(incidentsView, { ...at, asOf: position, waitFor: position });
    const incident = incidentById(incidents.tables, viewer, id) ?? notFound('incident', id);
    const tasks = listIncidentTasks(tables, incident).map((task) => ({
      ...task,
      reports: listTaskReports(tables, task, incident, { viewer, open: (sealed) => this.secrets.open(sealed) }),
      wordings: listWordings(tables.wording, task.key, viewer),
    }));
    return answer(position, {
      countdown: tables.countdown.get(id) ?? null,
      tasks,
      coming: listResponders(tables, incident),
    });
  }
}
