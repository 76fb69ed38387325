// Response schemas for incidents and alarm plans.
import { wordingsOf } from '#community/wordings/wordings.schemas.ts';
import { instant, listOf, objectOf, quantity, rowOf, text, uuid, uuids, withProperties } from '#http';
import { INCIDENT_KINDS } from './incident.events.ts';
import { INCIDENT_STATES } from './incident.ts';
import type { IncidentTheft } from './incidents.queries.ts';
import { incidentsView } from './incidents.view.ts';

const INCIDENT_FIELDS = {
  key: { format: 'uuid', description: 'The incident’s id.' },
  kind: {
    enum: INCIDENT_KINDS,
    description:
      'The kind of its first alarm. After an accident or a false alarm, `sabotage` becomes `other`, also in `kinds` and `alarms`.',
  },
  kinds: {
    type: 'array',
    items: { enum: INCIDENT_KINDS },
    description: 'The kinds of all its alarms, without repeats.',
  },
  scene: 'What alarms must share to join this incident: the place or, failing that, the facility or the kind of alarm.',
  place: 'Id of the place; null if the alarm named none, or a facility that has none.',
  facility: 'Id of the facility, if the alarm was raised at one.',
  location: 'The name of the place or facility at the time; null if the alarm named none.',
  by: 'Id of the member who raised the first alarm, or of the locked shared phone or the device’s key that sent it.',
  device: 'The name of the device that raised the first alarm, if one did. A read key gets null.',
  state: { enum: INCIDENT_STATES, description: 'Whether it is open, closed, or closed as a false alarm.' },
  openedAt: 'When the first alarm arrived.',
  closedAt: 'When it was closed; null while it is open.',
  closedBy: 'Id of the member who closed it; null while it is open.',
  cause: 'What caused it, or why it was a false alarm; null while it is open.',
  lost: 'The material that was lost, if any was recorded.',
  change: 'What to change, if anything was recorded.',
  partOf:
    'Id of the incident that this one joined, because it was already open at the same place; otherwise null. ' +
    'They close together.',
  isAccident: 'Whether it was closed as an accident.',
  agreedAt:
    'When it was agreed to be an accident or a false alarm; otherwise null. From then on, only their authors and ' +
    'auditors get the words of its reports, witnesses and notes.',
  agreedBy: 'Id of the member whose agreement settled that; otherwise null.',
  reopenedAt: 'When it was last reopened, if it was.',
  reopenedBy: 'Id of the member who last reopened it, if anybody did.',
  movedAt: 'The log position at which its place was last corrected, if it was. Earlier answers no longer count.',
};

const incidentRow = rowOf(incidentsView.tables.incident, INCIDENT_FIELDS);

const forPeople = (description: string) => ({
  type: ['string', 'null'],
  description: `${description} Null only for a read key.`,
});

export const listedIncident = rowOf(incidentsView.tables.incident, INCIDENT_FIELDS, {
  scene: forPeople(INCIDENT_FIELDS.scene),
  by: forPeople(INCIDENT_FIELDS.by),
});

const alarmRow = rowOf(incidentsView.tables.alarm, {
  key: 'A unique key for this row. It stays the same if the alarm is moved.',
  incident: 'The incident’s id.',
  kind: { enum: INCIDENT_KINDS, description: 'The kind of alarm.' },
  by: 'Id of the member who raised it, or of the device’s key.',
  device: 'The name of the device that raised it, if one did.',
  reading: 'What that device has measured, if it said.',
  contacts: uuids('Ids of the contacts to alert. If none can be reached, all keepers and stewards are alerted.'),
  repeats: 'Whether nobody was alerted again: the same alarm had gone out in the last ten minutes, or `isReportOnly`.',
  isReportOnly: 'Whether this is no alarm, but a sabotage report that was made from the incident.',
  sabotage: 'Id of the sabotage report that raised it, if one did.',
  tappedAt: 'When the button was tapped, if the alarm could only be sent later.',
  at: 'When it arrived.',
  location: 'The name of the place or facility that it named, if any.',
  passedOn: 'Whether this is an earlier alarm that went out again because `by` located the incident.',
  lockedPhoneOf: 'If a locked shared phone sent it, the id of a member on that phone. `by` is then the phone’s id.',
});

const noteRow = rowOf(incidentsView.tables.note, {
  key: 'A unique key for this row.',
  incident: 'The incident’s id.',
  by: 'Id of its author.',
  text: 'The text; null if there is none, or if it was withdrawn or erased. See also the incident’s `agreedAt`.',
  isWithdrawn: 'Whether its author has withdrawn the text.',
  evidence: { type: 'array', items: { type: 'string' }, description: 'SHA-256 hashes of the attached files.' },
  at: 'When it was added.',
});

const theft = objectOf<Pick<IncidentTheft, 'lot' | 'material' | 'at' | 'taken' | 'missing'>>({
  lot: uuid('Id of the stolen lot.'),
  material: text('The material’s code.'),
  at: instant('When it was taken.'),
  taken: quantity('How much was taken, after any corrections.'),
  missing: quantity('How much has not been recovered.'),
});

export const incidentInFull = withProperties(incidentRow, {
  alarms: { type: 'array', items: alarmRow, description: 'Its alarms, oldest first.' },
  notes: { type: 'array', items: noteRow, description: 'Notes and photos that members added, oldest first.' },
  thefts: listOf(theft, 'The thefts that belong to it, or to the incidents that joined it.'),
  wordings: wordingsOf(incidentsView.tables.wording, {
    cause: 'What the closing note gave as the cause, or as the reason for a false alarm.',
    lost: 'The material that was lost, if any was recorded.',
    change: 'What to change, if anything was recorded.',
  }),
});

export const planRow = rowOf(incidentsView.tables.plan, {
  key: { format: 'uuid', description: 'Id of the place or facility.' },
  contacts: uuids('Ids of the members to alert.'),
  firstStep: 'The first thing to do, if the plan says.',
  call: 'Whom to call, if the plan says.',
  phone: 'The phone number to call, if the plan has one.',
});

export const emergencyNumberShown = objectOf<{ readonly number: string | null }>({
  number: {
    type: ['string', 'null'],
    description: 'The number; null if none was set. The pages then suggest the country’s own, if they know it.',
  },
});
