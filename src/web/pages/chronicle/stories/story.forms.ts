// The forms for publishing a draft, publishing it as a correction, or discarding it, and for withdrawing a story.
import { notFound } from '#http';
import { defined, readsCommunity } from '#kernel';
import {
  CorrectStory,
  DiscardStoryDraft,
  PublishStory,
  WithdrawEarlierVersions,
  WithdrawStory,
} from '#chronicle/stories/story.commands.ts';
import { findStoryDraft, readStories, storiesView, type StoryDraft } from '#chronicle/stories';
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
  async subject(visit: Visit) {
    const draft = await requireDraft(visit);
    return { ...draft, wasWithdrawn: (await visit.read(storiesView)).withdrawal.get(draft.key) !== undefined };
  },
  // Whoever publishes a withdrawn story again is often not its author.
  initial: ({ wasWithdrawn }, visit) =>
    wasWithdrawn ? {} : defined({ byline: visit.plainNameOf(visit.viewer.person ?? '') }),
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

const withdrawalOptions = {
  async subject(visit: Visit) {
    const id = visit.params['story'] ?? '';
    const stories = await readStories(visit);
    const withdrawn = readsCommunity(visit.viewer) ? stories.findWithdrawal(id) : undefined;
    const { title } = stories.get(id) ?? withdrawn ?? notFound('story', id);
    return { title, href: `/stories/${id}` };
  },
  sample: () => ({ reason: '?' }),
} as const;

const withdrawingForm = commandForm(WithdrawStory, {
  ...withdrawalOptions,
  path: 'stories/:story/withdrawal',
  text: ({ stories: { withdrawing, withdrawalFields: fields } }) => ({ ...withdrawing, fields }),
});

const withdrawingEarlierForm = commandForm(WithdrawEarlierVersions, {
  ...withdrawalOptions,
  path: 'stories/:story/earlier-versions/withdrawal',
  text: ({ stories: { withdrawingEarlier, withdrawalFields: fields } }) => ({ ...withdrawingEarlier, fields }),
});

export const storyForms = [publishingForm, correctingForm, discardingForm, withdrawingForm, withdrawingEarlierForm];
