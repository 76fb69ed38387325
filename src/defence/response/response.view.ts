// The view of who is coming to each incident, and of its countdown, tasks and task reports.
import { compareWordings, wordingColumns, wordingsTable } from '#community';
import { instantOf, type Recorded } from '#kernel';
import { facts, oneOf, redactRows, temporal, view, type RowsOf } from '#runtime';
import type { EscalationStep, IncidentKind } from '../incidents/index.ts';
import { responderKey, type ResponseEvent } from './response.events.ts';
import type { TASK_STATES } from './response.ts';

type AnswerAct = 'setOut' | 'turnedBack' | 'tookTask';

const tables = {
  /** The members who are on their way, keyed by `<incident id>/<person id>`. */
  responder: temporal({ incident: 'text', by: 'text', at: 'instant' }, [['incident']]),
  /** The steps by which unanswered alarms went further. */
  escalation: facts({ incident: 'text', kind: oneOf<IncidentKind>(), to: oneOf<EscalationStep>(), at: 'instant' }, [
    ['incident'],
  ]),
  /** Every answer to an alarm, and every turning back. */
  answer: facts({ incident: 'text', by: 'text', act: oneOf<AnswerAct>(), task: 'text?', at: 'instant' }, [
    ['incident'],
  ]),
  /** Each incident's countdown, keyed by incident id. */
  countdown: temporal({ loss: 'text', endsAt: 'instant', stoppedAt: 'instant?' }),
  task: temporal(
    {
      incident: 'text',
      title: 'text',
      state: oneOf<(typeof TASK_STATES)[number]>(),
      by: 'text?',
      reportBy: 'instant?',
      overdue: 'boolean',
      changedAt: 'instant',
    },
    [['incident']],
  ),
  /** Progress reports on tasks, keyed by log position. The text is encrypted. */
  report: temporal({ task: 'text', by: 'text', text: 'text', at: 'instant' }, [['task']]),
  /** Every wording of each task. */
  wording: wordingsTable({ title: 'text' }),
};

type Reported = Recorded<Extract<ResponseEvent, { type: 'IncidentTaskReported' | 'IncidentTaskFinished' }>>;

function addReport({ data: { task, by, report }, position, time }: Reported, rows: RowsOf<typeof tables>): void {
  if (report !== undefined) rows.report.open(String(position), { task, by, text: report, at: instantOf(time) });
}

type Answered = Recorded<
  Extract<ResponseEvent, { type: 'ResponderSetOut' | 'ResponderTurnedBack' | 'IncidentTaskTaken' }>
>;

function addAnswer({ data, time }: Answered, act: AnswerAct, { answer }: RowsOf<typeof tables>): void {
  const task = 'task' in data ? data.task : null;
  answer.add({ incident: data.incident, by: data.by, act, task, at: instantOf(time) });
}

const openTaskColumns = (time: number) => ({
  state: 'open' as const,
  by: null,
  reportBy: null,
  overdue: false,
  changedAt: instantOf(time),
});

export const responseView = view<ResponseEvent>()({
  name: 'incident-response',
  version: 5,
  tables,
  withoutWithdrawn(past, present, viewer) {
    const { replacementOf, wordings } = compareWordings(past.wording, present.wording, viewer);
    const task = redactRows(past.task, (row) => ({ ...row, title: (replacementOf(row.key) ?? row).title }));
    return { task, wording: wordings };
  },
  project: {
    ResponderSetOut(event, rows) {
      const { incident, by } = event.data;
      rows.responder.put(responderKey(incident, by), { incident, by, at: instantOf(event.time) });
      addAnswer(event, 'setOut', rows);
    },
    ResponderTurnedBack(event, rows) {
      rows.responder.close(responderKey(event.data.incident, event.data.by));
      addAnswer(event, 'turnedBack', rows);
    },
    AlarmEscalated: ({ data: { incident, kind, to }, time }, rows) =>
      rows.escalation.add({ incident, kind, to, at: instantOf(time) }),
    CountdownSet({ data: { incident, loss, endsAt } }, { countdown }) {
      countdown.put(incident, { loss, endsAt, stoppedAt: null });
    },
    CountdownStopped: ({ data, time }, rows) => rows.countdown.change(data.incident, { stoppedAt: instantOf(time) }),
    IncidentTaskAdded({ data: { task, incident, title, by }, time }, rows) {
      rows.task.open(task, { incident, title, ...openTaskColumns(time) });
      rows.wording.add({ ...wordingColumns(task, by, time), title });
    },
    // `changedAt` stays, because for a finished task it says when it was done.
    IncidentTaskCorrected({ data: { task, title, by }, time }, rows) {
      rows.task.change(task, { title });
      rows.wording.add({ ...wordingColumns(task, by, time), title });
    },
    IncidentTaskTaken(event, rows) {
      const { task, by, reportBy } = event.data;
      rows.task.change(task, { ...openTaskColumns(event.time), state: 'taken', by, reportBy });
      addAnswer(event, 'tookTask', rows);
    },
    IncidentTaskReported(event, rows) {
      rows.task.change(event.data.task, { reportBy: event.data.reportBy, changedAt: instantOf(event.time) });
      addReport(event, rows);
    },
    IncidentTaskFinished(event, rows) {
      rows.task.change(event.data.task, { ...openTaskColumns(event.time), state: 'done', by: event.data.by });
      addReport(event, rows);
    },
    IncidentTaskGivenBack: ({ data: { task, by, because }, time }, rows) =>
      rows.task.change(task, { ...openTaskColumns(time), ...(because && { by }) }),
    IncidentTaskOverdue: ({ data, time }, rows) =>
      rows.task.change(data.task, { state: 'open', overdue: true, changedAt: instantOf(time) }),
  },
});
