// What the record and My page say about this feature's events.

export const responseEvents = {
  acts: {
    ResponderSetOut: 'Set out for an incident',
    ResponderTurnedBack: 'Could not come to an incident after all',
    CountdownSet: 'Set a countdown',
    CountdownStopped: 'Stopped a countdown',
    IncidentTaskAdded: 'Added a task to an incident',
    IncidentTaskCorrected: 'Corrected a task',
    IncidentTaskTaken: 'Took a task',
    IncidentTaskReported: 'Reported on a task',
    IncidentTaskFinished: 'Marked a task as done',
    IncidentTaskGivenBack: 'Gave a task back',
    IncidentTaskOverdue: null,
    AlarmEscalated: null,
  },
  recordSentences: {
    IncidentTaskCorrected: '{by} corrected a [task](/incidents/{incident}) to read “{title}”.',
    IncidentTaskTaken: '{by} took the [task](/incidents/{incident}) “{title}”.',
    IncidentTaskReported: '{by} reported on the [task](/incidents/{incident}) “{title}”.',
    IncidentTaskFinished: '{by} marked the [task](/incidents/{incident}) “{title}” as done.',
    'IncidentTaskGivenBack because':
      'The [task](/incidents/{incident}) “{title}” opened again because {by} left the community.',
    IncidentTaskGivenBack: '{by} gave the [task](/incidents/{incident}) “{title}” back.',
    IncidentTaskOverdue:
      'The [task](/incidents/{incident}) “{title}” opened again because {by} did not report in time.',
    'AlarmEscalated to=members': 'Nobody answered the alarm for {incident}, so it went to all members.',
    AlarmEscalated: 'Nobody answered the alarm for {incident}, so it went to keepers and stewards.',
    ResponderSetOut: '{by} set out to help with {incident}.',
    'ResponderTurnedBack because': '{by} left the community, and is no longer expected at {incident}.',
    ResponderTurnedBack: '{by} could not come to help with {incident} after all.',
    CountdownSet: '{by} set a countdown to {endsAt} for {incident}: “{loss}”.',
    CountdownStopped: '{by} stopped the countdown for {incident}.',
    IncidentTaskAdded: '{by} added the task “{title}” to {incident}.',
  },
};
