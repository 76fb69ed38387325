// What the record and My page say about this feature's events.

export const defenceEvents = {
  acts: {
    CorroborationDeclined: 'Saw nothing of reported sabotage',
    EvidenceFiled: 'Filed evidence',
    SabotageCorroborated: 'Confirmed a report of sabotage',
    SabotageEvidenceAdded: 'Added a file to a report of sabotage',
    SabotageReported: 'Reported sabotage',
    SiphonAttempted: 'Was refused',
  },
  recordSentences: {
    SiphonAttempted: '{party} tried to get {what} and was [refused](/refused-requests/{attempt}).',
    OfferDenied: 'The rules stopped {from} from offering {what} (lot {lot}) to {intendedReceiver}.',
    'SabotageReported location': '{reporter} reported [sabotage](/sabotage/{sabotage}) at {location}.',
    SabotageReported: '{reporter} reported [sabotage](/sabotage/{sabotage}) at {facility}.',
    SabotageCorroborated: '{by} confirmed a [report of sabotage](/sabotage/{sabotage}).',
    SabotageConfirmed: 'A [report of sabotage](/sabotage/{sabotage}) had enough witnesses to count as confirmed.',
  },
};
