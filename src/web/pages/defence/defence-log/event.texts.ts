// What the record and My page say about this feature's events.

export const defenceEvents = {
  acts: {
    CorroborationDeclined: 'Could not confirm a report of sabotage',
    EvidenceFiled: 'Filed evidence',
    SabotageCorroborated: 'Confirmed a report of sabotage',
    SabotageEvidenceAdded: 'Added a file to a report of sabotage',
    SabotageReported: 'Reported sabotage',
    SabotageReportCorrected: 'Corrected a report of sabotage',
    SabotageStatementWithdrawn: 'Withdrew the words of a report of sabotage',
    WitnessStatementWithdrawn: 'Withdrew a witness’s words',
    SiphonAttempted: 'Was refused material',
    OfferDenied: 'Made an offer that was blocked',
    SabotageConfirmed: null,
  },
  recordSentences: {
    SiphonAttempted: '{party} tried to get {what} and was [refused](/refused-requests/{attempt}).',
    'SabotageReported location': '{reporter} reported [sabotage](/sabotage/{sabotage}) at {location}.',
    SabotageReported: '{reporter} reported [sabotage](/sabotage/{sabotage}) at {facility}.',
    OfferDenied: 'The offer of {what} (lot {lot}) from {from} to {intendedReceiver} was blocked.',
    SabotageCorroborated: '{by} confirmed the report {sabotage} as a witness.',
    SabotageReportCorrected: '{by} corrected the report {sabotage}.',
    SabotageStatementWithdrawn: '{by} withdrew the words of the report {sabotage}.',
    WitnessStatementWithdrawn: '{by} withdrew their words as a witness of the report {sabotage}.',
    SabotageConfirmed: 'The report {sabotage} now had enough witnesses.',
    CorroborationDeclined: '{by} could not confirm the report {sabotage}.',
    SabotageEvidenceAdded: '{by} added evidence to the report {sabotage}.',
    EvidenceFiled: '{by} uploaded a file as evidence.',
  },
};
