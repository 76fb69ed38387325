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
    GatheringChanged: '{actor} changed the plan of a [gathering](/gatherings/{gathering}): “{title}”.',
    GatheringCancelled: '{actor} cancelled a [gathering](/gatherings/{gathering}).',
    AnnouncementPosted: '{actor} announced at a [gathering](/gatherings/{gathering}): “{text}”',
    AnnouncementTakenDown: '{actor} took down an announcement at a [gathering](/gatherings/{gathering}).',
  },
};
