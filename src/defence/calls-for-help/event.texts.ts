// What the record and My page say about this feature's events.

export const callsForHelpEvents = {
  acts: {
    CallForHelpOpened: 'Called for help',
    CallForHelpChanged: 'Changed a call for help',
    CallForHelpEnded: 'Ended a call for help',
    HelpPledged: 'Pledged help',
    PledgeArrived: 'Marked a pledge as arrived',
    PledgeWithdrawn: 'Withdrew a pledge',
    PledgeRemoved: 'Removed a pledge',
  },
  recordSentences: {
    CallForHelpOpened: '{by} [called for help](/calls-for-help/{call}): “{title}”.',
    CallForHelpChanged: '{by} changed a [call for help](/calls-for-help/{call}).',
    CallForHelpEnded: '{by} ended a [call for help](/calls-for-help/{call}).',
    'HelpPledged by': '{by} entered a pledge for a [call for help](/calls-for-help/{call}).',
    HelpPledged: 'Somebody without an account answered a [call for help](/calls-for-help/{call}).',
    PledgeArrived: '{by} marked a pledge for a [call for help](/calls-for-help/{call}) as arrived.',
    PledgeWithdrawn: 'A pledge for a [call for help](/calls-for-help/{call}) was withdrawn.',
    PledgeRemoved: '{by} removed a pledge from a [call for help](/calls-for-help/{call}).',
  },
};
