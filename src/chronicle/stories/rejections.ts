// Why a command on a story is refused.
import { defineRejections } from '#kernel';

/** The maximum number of quotes and media in one story, counted together. */
export const MAX_ITEMS = 40;

export const storyRejections = defineRejections({
  ClaimNamesParty: [
    422,
    'this looks like an outside party’s name, which the charter keeps private',
    'Describe them instead.',
  ],
  NoSuchStory: [404, 'this story could not be found', 'Check the link, or look in the list of stories.'],
  TotalsNotPublic: [
    403,
    'the charter does not make totals or refusals public',
    'Any member can propose changing the charter setting for what may be public.',
  ],
  NothingToQuote: [
    422,
    'there is nothing to quote at that moment',
    'A vote must have been counted, and a protocol must be in force. Use “Quote this” on its page.',
  ],
  StoryFull: [409, `a story can have ${MAX_ITEMS} quotes and pictures at most`, 'Remove one, or start another story.'],
  NoSuchStoryItem: [404, 'this quote or picture is no longer in the draft', 'You do not need to do anything.'],
  StoryWithoutText: [409, 'this story has no text yet', 'Write it first.'],
  ClaimWithoutQuote: [
    409,
    'this story answers a claim, but quotes nothing from the record',
    'Use “Quote this” on a vote, protocol, total or refusal, or remove the claim.',
  ],
  StoryAlreadyPublished: [409, 'this story is already published', 'To change it, publish a correction.'],
  StoryNotPublished: [409, 'this story is not published yet', 'Change the draft, and publish it.'],
  NothingToWithdraw: [409, 'this is not public, or has been withdrawn already', 'You do not need to do anything.'],
  // Not 410, which says that it is gone for good: a correction can publish the story again.
  StoryIsWithdrawn: [404, 'this version of the story has been withdrawn', 'Members can still find it in the record.'],
  StoryUnchanged: [409, 'this story has no unpublished changes', 'Edit the story first.'],
  StoryChangedMeanwhile: [409, 'the draft has changed since you read it', 'Read it again before you publish it.'],
});
