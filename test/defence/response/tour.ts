// A tour of the routes for countdowns and tasks. An overdue task and an unanswered alarm need the clock: see test/web/pages/defence/response/response.test.ts and escalation.test.ts.
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const response: YardTour = {
  sight: {
    AlarmEscalated: MEMBERS,
    ResponderSetOut: MEMBERS,
    ResponderTurnedBack: MEMBERS,
    CountdownSet: MEMBERS,
    CountdownStopped: MEMBERS,
    IncidentTaskAdded: MEMBERS,
    IncidentTaskCorrected: MEMBERS,
    IncidentTaskTaken: MEMBERS,
    IncidentTaskReported: MEMBERS,
    IncidentTaskGivenBack: MEMBERS,
    IncidentTaskFinished: MEMBERS,
  },
  notCaused: ['AlarmEscalated'],
  checkedElsewhere: ['IncidentTaskOverdue'],
  async walk(town) {
    const { community, kim, mara, does, makes, reads, refuses } = town;
    const site = await makes(kim, 'POST /places', { name: 'Cold store', party: community });
    const incident = `/incidents/${await makes(mara, 'POST /incidents', { site, kind: 'heat' })}`;
    await does(kim, `POST ${incident}/responders`);
    await refuses('OnYourWayAlready', kim, `POST ${incident}/responders`);
    await does(mara, `POST ${incident}/responders`);
    await does(mara, `POST ${incident}/responders/withdrawal`);
    await refuses('NotOnYourWay', mara, `POST ${incident}/responders/withdrawal`);
    await does(kim, `POST ${incident}/countdown`, { loss: 'The culture dies', endsAt: town.in({ hours: 3 }) });
    const task = `${incident}/tasks/${await makes(kim, `POST ${incident}/tasks`, { title: 'Fetch ice' })}`;
    await does(mara, `POST ${task}/taking`, { minutes: 30 });
    await does(mara, `PUT ${task}`, { title: 'Fetch dry ice' });
    await does(mara, `POST ${task}/reports`, { report: 'The market is shut.', minutes: 30 });
    await does(mara, `POST ${task}/return`);
    await does(kim, `POST ${task}/completion`, { report: 'The cooling works again.' });
    await does(kim, `POST ${incident}/countdown/stop`);
    await reads(mara, `${incident}/response`);
    await does(kim, `POST ${incident}/closure`, { cause: 'A blown fuse.' });
  },
};
