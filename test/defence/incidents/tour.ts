// A tour of every route and event for incidents.
import { EVERYBODY, MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const incidents: YardTour = {
  sight: {
    IncidentOpened: MEMBERS,
    AlarmJoined: MEMBERS,
    IncidentSplit: MEMBERS,
    IncidentLocated: MEMBERS,
    IncidentNoteAdded: MEMBERS,
    IncidentNoteWithdrawn: MEMBERS,
    IncidentReportAdded: MEMBERS,
    TheftLinked: MEMBERS,
    TheftUnlinked: MEMBERS,
    IncidentClosed: MEMBERS,
    ClosingNoteCorrected: MEMBERS,
    IncidentFindingAgreed: MEMBERS,
    IncidentReopened: MEMBERS,
    AlarmPlanSaved: MEMBERS,
    EmergencyNumberSet: EVERYBODY,
  },
  async walk(town) {
    const { kim, zara, does, makes, reads } = town;
    const site = await makes(kim, 'POST /places', { name: 'Boiler room', party: town.community });
    const plan = { contacts: [kim.id], firstStep: 'Turn it off.', call: 'The plumber', phone: '020 7946 0123' };
    await does(kim, `POST /incidents/plans/${site}`, plan);
    await reads(zara, `/incidents/plans/${site}`);
    await does(zara, 'POST /incidents/emergency-number', { number: '112' });
    await reads(zara, '/incidents/emergency-number');

    const mistake = await makes(zara, 'POST /incidents', { kind: 'leak' });
    await does(zara, `POST /incidents/${mistake}/location`, { site });
    await does(zara, `POST /incidents/${mistake}/location`, { newPlace: 'Coal cellar' });
    await does(zara, `POST /incidents/${mistake}/false-alarm`, { reason: 'Tapped by mistake.' });
    await does(zara, `PUT /incidents/${mistake}/false-alarm`, { reason: 'It was a drill.' });
    const incident = await makes(zara, 'POST /incidents', { site, kind: 'heat' });
    await does(kim, 'POST /incidents', { site, kind: 'leak' });
    await does(kim, `POST /incidents/${incident}/location`, { newPlace: 'Wash house' });
    await does(kim, 'POST /incidents', { site, kind: 'heat' });
    await does(kim, `POST /incidents/${incident}/notes`, { text: 'The valve is stuck.' });
    const { body } = await does(kim, `POST /incidents/${incident}/notes`, { text: 'Tom was there.' });
    await does(kim, `DELETE /incidents/${incident}/notes/${body['position']}/text`);
    await does(zara, 'POST /sabotage', { incident, statement: 'Somebody bent the valve.' });
    const lot = await town.lot(await town.material('Pellets'), 75);
    await does(kim, `POST /lots/${lot}/write-offs`, { cause: 'taken', reason: 'The sacks are gone.' });
    await does(kim, `POST /incidents/${incident}/thefts`, { lot });
    await does(zara, `DELETE /incidents/${incident}/thefts/${lot}`);
    await does(kim, `POST /incidents/${incident}/thefts`, { lot });
    await does(kim, `POST /incidents/${incident}/closure`, { cause: 'A stuck valve.', change: 'Oil it monthly.' });
    await does(zara, `PUT /incidents/${incident}/closure`, {
      cause: 'A stuck valve.',
      change: 'Oil it weekly.',
      isAccident: true,
    });
    await does(zara, `POST /incidents/${incident}/reopening`);
    await does(kim, `POST /incidents/${incident}/closure`, { cause: 'A stuck valve after all.', isAccident: true });
    await does(zara, `POST /incidents/${incident}/agreement`);
    await reads(zara, `/incidents/${incident}`);
    await reads(zara, '/incidents?state=closed');

    const { id, secret } = (await does(zara, 'POST /devices', { site, name: 'Gas sensor' })).body;
    const device = { id: id as string, token: secret as string };
    const leak = (await does(device, 'POST /device-alarms', { kind: 'leak', reading: 'Methane at 4.2%' })).body;
    await does(device, 'POST /device-alarms', { kind: 'heat', reading: '71 °C' });
    await town.refuses('AlarmAlreadyRaised', device, 'POST /device-alarms', { kind: 'leak' });
    await does(kim, `POST /incidents/${leak['incident']}/closure`, { cause: 'A loose hose.', change: 'Clamp it.' });
  },
};
