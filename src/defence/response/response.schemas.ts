// Response schemas for countdowns, tasks and holds.
import { wordingsOf } from '#community/wordings/wordings.schemas.ts';
import { holdsView } from '#custody';
import { objectOf, rowOf, uuids, withProperties } from '#http';
import { TASK_STATES } from './response.ts';
import { responseView } from './response.view.ts';

const countdown = rowOf(responseView.tables.countdown, {
  key: { format: 'uuid', description: 'The incident’s id.' },
  loss: 'What is lost when the time runs out.',
  endsAt: 'When the time runs out.',
  stoppedAt: 'When it was stopped; null if it was not.',
});

const responder = rowOf(responseView.tables.responder, {
  key: 'A unique key for this row.',
  incident: 'The incident’s id.',
  by: 'Id of the member.',
  at: 'When they said that they were on their way.',
});

const report = rowOf(responseView.tables.report, {
  key: 'A unique key for this row.',
  task: 'The task’s id.',
  by: 'Id of its author.',
  text: { type: ['string', 'null'], description: 'The text; null if its author was erased.' },
  at: 'When it was given.',
});

const task = withProperties(
  rowOf(responseView.tables.task, {
    key: { format: 'uuid', description: 'The task’s id.' },
    incident: 'The incident’s id.',
    title: 'What needs doing.',
    state: { enum: TASK_STATES, description: 'The status of the task.' },
    by: 'Id of the person who has it, whose report is overdue, who left while they had it, or who marked it as done; otherwise null.',
    reportBy: 'When the next report is due, or was due if it is overdue; otherwise null.',
    overdue: 'Whether it is open again because no report came in time.',
    changedAt: 'When its status or its next report last changed.',
  }),
  {
    reports: { type: 'array', items: report, description: 'The reports on it, oldest first.' },
    wordings: wordingsOf(responseView.tables.wording, { title: 'What needs doing.' }),
  },
);

export const incidentResponse = objectOf({
  countdown: { oneOf: [countdown, { type: 'null' }], description: 'The countdown; null if none was set.' },
  tasks: { type: 'array', items: task, description: 'The tasks, oldest first.' },
  coming: { type: 'array', items: responder, description: 'Who is on their way, earliest first.' },
});

export const holdRow = withProperties(
  rowOf(holdsView.tables.hold, {
    key: { format: 'uuid', description: 'The hold’s id.' },
    incident: 'Id of the incident that it was first ordered for.',
    place: 'Id of the place whose lots it covers; null for a facility without a place.',
    facility: 'Id of the facility whose lots it covers; null if there is none.',
    location: 'The name of the place or facility.',
    by: 'Id of the person who ordered it; null once a vote has repeated it.',
    proposal: 'Id of the proposal that last repeated it; null if none has.',
    orderedAt: 'When it was ordered or last repeated.',
    until: 'When it ends, unless it is lifted.',
    lifted: 'Whether a steward has lifted it.',
    liftedBy: 'Id of that steward; otherwise null.',
  }),
  { standing: { type: 'boolean', description: 'Whether it is in force.' } },
);

export const holdWithLots = withProperties(holdRow, {
  lots: uuids('Ids of the lots on hold at its place. Empty unless it is in force.'),
  moved: uuids('Ids of the lots that were moved to safety, and are still on hold.'),
});
