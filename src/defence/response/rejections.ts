// Why a command on an incident's countdown or tasks is refused.
import { defineRejections } from '#kernel';

export const responseRejections = defineRejections({
  MayNotRespond: [403, 'only members in good standing can work on an incident', 'Tell a member what you know.'],
  OnYourWayAlready: [409, 'the others already know that you are coming', 'You do not need to do anything else.'],
  NotOnYourWay: [409, 'you are not listed as coming', 'You do not need to do anything else.'],
  CountdownInThePast: [422, 'this time has already passed', 'Choose a later one.'],
  NoCountdownRunning: [409, 'this incident has no countdown running', 'You do not need to do anything.'],
  TooManyTasks: [409, 'this incident already has 100 unfinished tasks', 'Finish some before you add more.'],
  NoSuchTask: [404, 'this task could not be found', 'Look for it on the incident’s page.'],
  TaskFinished: [409, 'this task is already done', 'If more needs doing, add a new task.'],
  TaskTaken: [409, 'somebody has already taken this task', 'Go back to the incident to see what is still open.'],
  NotYourTask: [
    409,
    'this task is not yours at the moment',
    'If your report was overdue, it has opened again. Take it again on the incident’s page, or mark it as done.',
  ],
  NoTaskOverdue: [
    409,
    'no report is overdue',
    'The service handles this automatically, so you do not need to do anything.',
  ],
});
