// What the record and My page say about this feature's events.

export const incidentsEvents = {
  acts: {
    IncidentOpened: 'Raised the alarm',
    AlarmJoined: 'Raised the alarm',
    IncidentLocated: 'Said where an incident is',
    IncidentNoteAdded: 'Added to an incident',
    IncidentClosed: 'Closed an incident',
    AlarmPlanSaved: 'Saved an alarm plan',
    EmergencyNumberSet: 'Set the emergency number',
  },
  recordSentences: {
    'IncidentOpened location': '{by} raised the [alarm](/incidents/{incident}) at {location}.',
    IncidentOpened: '{by} raised the [alarm](/incidents/{incident}).',
    'AlarmJoined passedOn': 'The [alarm](/incidents/{incident}) was passed on to {location}.',
    AlarmJoined: '{by} raised another alarm in an open [incident](/incidents/{incident}).',
    IncidentLocated: '{by} said that an [incident](/incidents/{incident}) is at {location}.',
    IncidentNoteAdded: '{by} added a note to an [incident](/incidents/{incident}).',
    'IncidentClosed outcome=false-alarm': '{by} closed an [incident](/incidents/{incident}) as a false alarm.',
    IncidentClosed: '{by} closed an [incident](/incidents/{incident}).',
    AlarmPlanSaved: '{by} saved an [alarm plan](/incidents/plans?site={site}).',
    EmergencyNumberSet: '{actor} set the emergency number to {number}.',
  },
};
