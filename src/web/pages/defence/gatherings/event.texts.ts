// What the record and My page say about this feature's events.

export const gatheringsEvents = {
  acts: {
    GatheringPlanned: 'Planned a gathering',
    GatheringChanged: 'Changed a gathering',
    GatheringCancelled: 'Cancelled a gathering',
    AnnouncementPosted: 'Posted an announcement',
    AnnouncementTakenDown: 'Took down an announcement',
  },
  recordSentences: {
    GatheringPlanned: '{actor} planned a [gathering](/gatherings/{gathering}): “{title}”.',
    GatheringChanged: '{actor} changed the plan for {gathering}.',
    GatheringCancelled: '{actor} cancelled the gathering {gathering}.',
    AnnouncementPosted: '{actor} posted an announcement for {gathering}: “{text}”',
    AnnouncementTakenDown: '{actor} took down an announcement for {gathering}.',
  },
};
