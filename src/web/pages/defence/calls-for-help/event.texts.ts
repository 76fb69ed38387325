// What the record and My page say about this feature's events.

export const callsForHelpEvents = {
  acts: {
    CallForHelpOpened: 'Called for help',
    CallForHelpChanged: 'Changed a call for help',
    CallForHelpEnded: 'Ended a call for help',
    HelpPledged: 'Pledged help',
    PledgeArrived: 'Marked a pledge as arrived',
    PledgeConfirmed: 'Confirmed a pledge',
    PledgeWithdrawn: 'Withdrew a pledge',
    PledgeRemoved: 'Removed a pledge',
  },
  recordSentences: {
    CallForHelpOpened: '{by} [called for help](/calls-for-help/{call}): “{title}”.',
    CallForHelpChanged: '{by} changed the call for help {call}.',
    CallForHelpEnded: '{by} ended the call for help {call}.',
    'HelpPledged by': '{by} entered a pledge for {call}.',
    HelpPledged: 'Somebody without an account pledged help for {call}.',
    PledgeArrived: '{by} noted that pledged help for {call} had arrived.',
    PledgeConfirmed: 'A pledge for {call} was confirmed after its gathering had moved.',
    'PledgeWithdrawn because': 'A pledge for {call} no longer counts, because its helper left the community.',
    PledgeWithdrawn: 'A pledge for {call} was withdrawn.',
    PledgeRemoved: '{by} removed a pledge for {call}.',
  },
};
