// The race to save Bioreactor Three's starter culture: a countdown, a hold and tasks.
import { actsFor, KEEPERS, MEMBERS } from './cast.ts';
import type { Script } from './script.ts';

const REACTOR = '/incidents/{reactor-incident}';
const KEEPER = actsFor('bioreactor-three');
const [GUARD, LATE, RESCUER] = MEMBERS.slice(60, 63).map(({ name }) => name) as [string, string, string];

const addTask = (s: Script, incident: string, name: string, title: string): void =>
  s.send(KEEPER, `POST ${incident}/tasks`, { title }, { save: { [name]: 'id' } });

/** On 12 August, from 06:25 to 07:30. */
export function raceBegins(s: Script): void {
  s.on('2147-08-12T06:25:00Z');
  s.send(KEEPER, `POST ${REACTOR}/countdown`, { loss: 'The starter culture dies', endsAt: '2147-08-12T18:40:00Z' });
  s.send(
    KEEPER,
    `POST ${REACTOR}/holds`,
    { hours: 24 },
    {
      save: { 'reactor-hold': 'id' },
      tell: 'The starter culture in the cold tank has twelve hours to live. The keeper puts the reactor’s lots on hold.',
    },
  );
  addTask(s, REACTOR, 'heating-task', 'Turn the heating off at the red switch');
  addTask(s, REACTOR, 'door-task', 'Keep people out of the cabinet room');
  addTask(s, REACTOR, 'ice-task', 'Put ice on the starter culture');
  s.send(KEEPER, `POST ${REACTOR}/tasks/{heating-task}/completion`, {});
  s.send(GUARD, `POST ${REACTOR}/tasks/{door-task}/taking`, { minutes: 120 });
  s.send(LATE, `POST ${REACTOR}/tasks/{ice-task}/taking`, { minutes: 30 });

  s.on('2147-08-12T07:00:00Z');
  s.send(
    RESCUER,
    `POST ${REACTOR}/tasks/{ice-task}/taking`,
    { minutes: 60 },
    { tell: 'No word comes from the person who went for ice. The task opens again, and somebody else takes it.' },
  );
  s.on('2147-08-12T07:30:00Z');
  s.send(GUARD, `POST ${REACTOR}/tasks/{door-task}/completion`, { report: 'The room has a new lock.' });
  const report = 'The fish market had only 50 kg. We need far more, and it will take all day.';
  s.send(RESCUER, `POST ${REACTOR}/tasks/{ice-task}/reports`, { report, minutes: 630 });
}

/** On the same day, at 17:30. */
export function raceIsWon(s: Script): void {
  s.on('2147-08-12T17:30:00Z');
  s.send(RESCUER, `POST ${REACTOR}/tasks/{ice-task}/completion`, { report: 'The tank is back at 4 degrees.' });
  s.send(KEEPER, `POST ${REACTOR}/countdown/stop`, undefined, {
    tell: 'The culture is saved with seventy minutes to spare, and a steward lifts the hold.',
  });
  s.send('iva', 'POST /holds/{reactor-hold}/lifting');
}

/** The example's open incident has one task that is taken, and one that waits for a visitor. */
export function takeCharge(s: Script): void {
  const incident = '/incidents/{open-incident}';
  addTask(s, incident, 'cordon-task', 'Rope off the area');
  addTask(s, incident, 'stock-task', 'Check which lots are damaged');
  s.send(KEEPERS[0], `POST ${incident}/tasks/{cordon-task}/taking`, { minutes: 240 });
}
