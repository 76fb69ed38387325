// What the record and My page say about this feature's events.

export const incidentsEvents = {
  acts: {
    IncidentOpened: 'Raised the alarm',
    AlarmJoined: 'Raised the alarm',
    IncidentLocated: 'Said where an incident is',
    IncidentNoteAdded: 'Added a note to an incident',
    IncidentClosed: 'Closed an incident',
    ClosingNoteCorrected: 'Corrected an incident’s closing note',
    AlarmPlanSaved: 'Saved an alarm plan',
    EmergencyNumberSet: 'Set the emergency number',
  },
  recordSentences: {
    'IncidentOpened lockedPhoneOf': 'Somebody raised the [alarm](/incidents/{incident}) from a locked phone.',
    'IncidentOpened location': '{by} raised the [alarm](/incidents/{incident}) at {location}.',
    IncidentOpened: '{by} raised the [alarm](/incidents/{incident}).',
    EmergencyNumberSet: '{actor} set the emergency number to {number}.',
    'AlarmJoined passedOn': 'The [alarm](/incidents/{incident}) was passed on to {location}.',
    'AlarmJoined lockedPhoneOf': 'Somebody raised another alarm in the incident {incident}, from a locked phone.',
    AlarmJoined: '{by} raised another alarm in the incident {incident}.',
    IncidentLocated: '{by} gave {location} as the place of an [incident](/incidents/{incident}).',
    IncidentNoteAdded: '{by} added a note to the incident {incident}.',
    'IncidentClosed outcome=false-alarm': '{by} closed the incident {incident} as a false alarm.',
    IncidentClosed: '{by} closed the incident {incident}.',
    ClosingNoteCorrected: '{by} corrected the closing note of the incident {incident}.',
    AlarmPlanSaved: '{by} saved the alarm plan for {site}.',
  },
};
