// Why an alarm, or a command on an incident, is refused.
import { defineRejections } from '#kernel';

export const incidentRejections = defineRejections({
  MayNotRaiseAlarm: [
    403,
    'only members in good standing can raise the alarm',
    'Tell a member at once. If somebody is in danger, call the emergency number.',
  ],
  NoSuchSite: [422, 'this place or facility could not be found', 'Choose one from the list.'],
  NeedsOnePlace: [422, 'exactly one place is needed', 'Choose one from the list, or name a new one.'],
  IncidentThereAlready: [409, 'the incident is already at this place', 'You do not need to do anything else.'],
  IncidentPlaceConfirmed: [
    409,
    'a sabotage report stays at the place that it names',
    'If the damage is somewhere else, report it there, and have this incident closed.',
  ],
  MayNotMoveAlarm: [
    403,
    'only whoever raised an alarm, or a steward, can move it',
    'Ask one of them. If something is wrong somewhere else, raise the alarm there.',
  ],
  NeedsAlarms: [422, 'it is not clear which alarm is to move', 'Choose at least one.'],
  NoSuchAlarm: [
    409,
    'this alarm is not in this incident',
    'It may have been moved already. The incident’s page shows where.',
  ],
  PartOfAnotherIncident: [
    409,
    'this incident has joined another one at the same place',
    'Close that one, and both will end.',
  ],
  TooManyDevices: [
    409,
    'the community has reached the limit of 1,000 devices',
    'Revoke the key of one that is no longer used.',
  ],
  NoSuchDevice: [403, 'this is not a device’s key, or it has been revoked', 'Ask a steward for a new one.'],
  AlarmAlreadyRaised: [
    409,
    'this device has raised the same alarm already',
    'It can raise it again an hour after that incident has been closed.',
  ],
  NoSuchIncident: [404, 'this incident could not be found', 'Check the link, or look for it in the list of incidents.'],
  IncidentOver: [409, 'this incident has been closed', 'If something is wrong again, raise a new alarm.'],
  EmptyNote: [422, 'the note is empty', 'Write something or add a photo.'],
  NotYourNote: [403, 'this note has no words of yours that still stand', 'Only its author can withdraw them, once.'],
  MayNotCloseIncident: [
    403,
    'only keepers, stewards, guardians and the place’s contacts can close an incident',
    'Add a note with what you know, and ask one of them.',
  ],
  NoSuchClosingNote: [
    409,
    'this incident has no such closing note',
    'It is still open, was closed in another way, or has joined another incident. Its page shows which.',
  ],
  MayNotCorrectClosingNote: [
    403,
    'only the people who could have closed this incident can correct its closing note',
    'Add a note with what you know, and ask a keeper or a steward.',
  ],
  NotesEnded: [
    409,
    'it is agreed that this was an accident or a false alarm',
    'If you know something new, ask a steward to reopen the incident, and then add your note.',
  ],
  NoSuchFinding: [
    409,
    'this incident is not closed as an accident or a false alarm',
    'It is open, was closed in another way, or has joined another incident. Its page shows which.',
  ],
  AgreedAlready: [409, 'this has been agreed already', 'You do not need to do anything else.'],
  MayNotAgreeWithFinding: [
    403,
    'only the reporter, or a second keeper, steward or guardian, can agree',
    'Ask one of them. Whoever called it an accident or a false alarm cannot be the second.',
  ],
  MayNotReopenIncident: [403, 'only the reporter or a steward can reopen an incident', 'Tell a steward what you know.'],
  MayNotLinkThefts: [
    403,
    'only keepers, stewards, guardians and the place’s contacts can say which thefts belong to an incident',
    'Ask one of them.',
  ],
  NothingStolen: [
    409,
    'no theft is booked on this lot',
    'Book the theft first. A stolen part becomes a lot of its own.',
  ],
  TheftLinkedAlready: [
    409,
    'this theft already belongs to an incident',
    'If that is the wrong one, remove it there first.',
  ],
  TheftNotLinked: [409, 'this theft does not belong to the incident', 'You do not need to do anything else.'],
  MayNotPrepareAlarms: [
    403,
    'only keepers and stewards can change alarm plans and the emergency number',
    'Ask one of them.',
  ],
  ContactNotAMember: [422, 'one of the contacts is not a member in good standing', 'Choose somebody else.'],
});
