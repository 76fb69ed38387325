import { defineRejections } from '#kernel';

export const liveRejections = defineRejections({
  NothingToReportOn: [
    404,
    'this gathering or incident could not be found',
    'Go to the gathering or incident, and open the live page from there.',
  ],
  NoSuchLivePage: [404, 'this live page could not be found', 'Check the link, or look in the list of live pages.'],
  LivePageAlreadyOpen: [409, 'this live page is already open', 'You can post on it now.'],
  LivePageHasEnded: [409, 'this live page has ended', 'Open it again if there is more to tell.'],
  EmptyLiveLine: [422, 'the post is empty', 'Write something, or add a photo.'],
  NoSuchLiveLine: [404, 'this post has already been taken down', 'You do not need to do anything.'],
});
