// What goes on while the clock is not trusted: raising an alarm, sending it, seeing it, answering it and ending it.
// On a shared phone, that takes a PIN.
import { escalationProcess } from '#defence/response';
import { alertingProcess } from '#personal/alerts';
import { noticesProcess, type PendingNotice } from '#personal/notices';
import type { OpenObligation, UrgentCommands } from '#runtime';

const INCIDENT = '/incidents/:incident';

const FORMS = [
  '/alarm',
  '/alarm/:site',
  '/phone',
  ...['on-my-way', 'turn-back', 'place', 'closure', 'false-alarm'].map((form) => `${INCIDENT}/${form}`),
];

const READS = [
  '/phone/alarm',
  '/phone/people/:person',
  '/phone/reader',
  '/incidents',
  INCIDENT,
  `${INCIDENT}/response`,
];

const COMMANDS = [
  '/incidents',
  '/device-alarms',
  '/phone/lock',
  ...['responders', 'responders/withdrawal', 'location', 'notes'].map((command) => `${INCIDENT}/${command}`),
];

export const ALARM_ROUTES = [
  ...[...FORMS, ...READS].map((path) => `GET ${path}`),
  ...[...FORMS, ...COMMANDS].map((path) => `POST ${path}`),
];

export const ALARM_COMMANDS: UrgentCommands = {
  timed: [
    'RaiseAlarm',
    'RaiseAlarmFromLockedPhone',
    'RaiseAlarmFromDevice',
    'LocateIncident',
    'TurnBackFromIncident',
    'EscalateAlarms',
  ],
  others: [
    'EnterPin',
    'LockPhone',
    'SetOutForIncident',
    'AddIncidentNote',
    'CloseIncident',
    'CloseFalseAlarm',
    'TakeAlertRound',
    'RecordDeliveries',
    'DropSubscription',
    'RecordNotice',
    'HoldPost',
  ],
};

const MESSAGES: readonly string[] = ['alarm', 'incident-closed'] satisfies PendingNotice['kind'][];

export function isAlarmObligation({ process, data }: OpenObligation): boolean {
  const isMessage = process === noticesProcess.name || process === alertingProcess.name;
  return isMessage ? MESSAGES.includes((data as PendingNotice).kind) : process === escalationProcess.name;
}
