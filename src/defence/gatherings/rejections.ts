import { defineRejections } from '#kernel';

export const MAX_GATHERING_DURATION = { days: 31 };
/** The maximum number of announcements displayed at once. */
export const MAX_ANNOUNCEMENTS = 10;

export const gatheringRejections = defineRejections({
  MayNotPlanGathering: [403, 'only members can plan a gathering', 'Ask a member to plan it for you.'],
  NoSuchGathering: [404, 'this gathering could not be found', 'Check the link, or look in the list of gatherings.'],
  NotAnOrganiser: [403, 'only the organisers can do this', 'Ask the person who set it up, or any steward or keeper.'],
  GatheringOver: [409, 'this gathering is over or was cancelled', 'Plan a new one instead.'],
  GatheringEndsTooEarly: [422, 'the end must be after the start, and in the future', 'Check the dates.'],
  GatheringTooLong: [
    422,
    `a gathering can last ${MAX_GATHERING_DURATION.days} days at most`,
    'Check the dates, or plan it as several gatherings.',
  ],
  ItemOutsideGathering: [
    422,
    'each item of the programme must fall within the gathering, and end after it starts',
    'Check the dates and times in the programme.',
  ],
  NoSuchGatheringSite: [404, 'this facility or place could not be found', 'Choose another one, or none.'],
  TooManyAnnouncements: [
    409,
    `there are already ${MAX_ANNOUNCEMENTS} announcements`,
    'Take down one that is out of date.',
  ],
  NoSuchAnnouncement: [404, 'this announcement is no longer up', 'You do not need to do anything.'],
});
