// The forms for publishing a draft, publishing it as a correction, or discarding it.
import { notFound } from '#http';
import { defined } from '#kernel';
import { CorrectStory, DiscardStoryDraft, PublishStory } from '../story.commands.ts';
import { storiesView, findStoryDraft, type StoryDraft } from '../index.ts';
import { commandForm } from '#web/command-form/command-form.ts';
import type { Visit } from '#web/visit.ts';

export async function requireDraft(visit: Visit): Promise<StoryDraft & { readonly href: string }> {
  const id = visit.params['story'] ?? '';
  const draft = findStoryDraft(await visit.read(storiesView), visit.viewer, id) ?? notFound('story', id);
  return { ...draft, href: `/stories/${id}/draft` };
}

const sharedFormOptions = {
  subject: requireDraft,
  /**
   * A hidden field that says which version of the draft the writer previewed, so that a later edit is not published
   * unread. The preview page passes it as `?since=`.
   */
  hidden: (draft: StoryDraft, { query }: Visit) => ({ since: Number(query['since']) || draft.since }),
  next: ({ story }: { readonly story: string }) => `/stories/${story}`,
} as const;

const publishingForm = commandForm(PublishStory, {
  ...sharedFormOptions,
  path: 'stories/:story/publication',
  text: (words) => words.stories.publishing,
  initial: (_, visit) => defined({ byline: visit.plainNameOf(visit.viewer.person ?? '') }),
  sample: () => ({}),
});

const correctingForm = commandForm(CorrectStory, {
  ...sharedFormOptions,
  path: 'stories/:story/corrections',
  text: (words) => words.stories.correcting,
  sample: () => ({ note: '?' }),
});

const discardingForm = commandForm(DiscardStoryDraft, {
  path: 'stories/:story/discarding',
  subject: requireDraft,
  text: (words) => words.stories.discarding,
  next: () => '/stories',
});

export const storyForms = [publishingForm, correctingForm, discardingForm];
