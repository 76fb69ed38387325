// A tour of the routes for countdowns and tasks. An overdue task needs the clock: see test/defence/response/pages/response.test.ts.
import type { Tour } from '../../tours/tour.ts';

const EVENTS = [
  'CountdownSet',
  'CountdownStopped',
  'IncidentTaskAdded',
  'IncidentTaskTaken',
  'IncidentTaskReported',
  'IncidentTaskGivenBack',
  'IncidentTaskFinished',
];

export const response: Tour = {
  sight: Object.fromEntries(EVENTS.map((type) => [type, []])),
  checkedElsewhere: ['IncidentTaskOverdue'],
  async walk(town) {
    const { community, kim, mara, does, makes, reads } = town;
    const site = await makes(kim, 'POST /places', { name: 'Cold store', party: community });
    const incident = `/incidents/${await makes(mara, 'POST /incidents', { site, kind: 'heat' })}`;
    await does(kim, `POST ${incident}/countdown`, { loss: 'The culture dies', endsAt: town.in({ hours: 3 }) });
    const task = `${incident}/tasks/${await makes(kim, `POST ${incident}/tasks`, { title: 'Fetch ice' })}`;
    await does(mara, `POST ${task}/taking`, { minutes: 30 });
    await does(mara, `POST ${task}/reports`, { report: 'The market is shut.', minutes: 30 });
    await does(mara, `POST ${task}/return`);
    await does(kim, `POST ${task}/completion`, { report: 'The cooling works again.' });
    await does(kim, `POST ${incident}/countdown/stop`);
    await reads(mara, `${incident}/response`);
    await does(kim, `POST ${incident}/closure`, { cause: 'A blown fuse.' });
  },
};
