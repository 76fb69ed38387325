// Who may write a story, what may go into it, and how it is published and corrected.
import { describe, test } from '@jest/globals';
import { derivedId } from '#kernel';
import { buildMediaPlacedEvent } from '#chronicle/media';
import type { StoryEvent } from '#chronicle/stories';
import { storyMediumDecider, quoteDecider, storyDecider } from '#chronicle/stories/story.ts';
import { COMMAND, given, NOON } from '../../support/given.ts';

const story = derivedId(COMMAND);
const writer = { mayWrite: true, publicity: { totals: true, names: true, pictures: true } };
const discreet = { ...writer, publicity: { totals: false, names: false, pictures: false } };
const wording = { title: 'Our year', text: 'It went well.' };
const vote = { kind: 'vote', subject: 'blockade', position: 7 } as const;

const drafted: StoryEvent = { type: 'StoryDrafted', data: { story, ...wording } };
const saved = (more: object): StoryEvent => ({ type: 'StoryDraftSaved', data: { story, ...wording, ...more } });
const quoted = (number: number): StoryEvent => ({
  type: 'QuoteAdded',
  data: { story, quote: { number, ...vote, saysProposed: true } },
});
const removed: StoryEvent = { type: 'StoryItemRemoved', data: { story, number: 1 } };
const discarded: StoryEvent = { type: 'StoryDraftDiscarded', data: { story } };
const content = { story, ...wording, quotes: [], media: [] };
const published: StoryEvent = { type: 'StoryPublished', data: content };

describe('quoting', () => {
  const onRecord = { ...writer, isOnRecord: true };

  test('can start a draft, and records only a reference and a moment', () => {
    given(quoteDecider, onRecord)
      .when('DraftStory', { ...wording, quote: vote })
      .then(drafted, quoted(1));
  });

  test('never gives a removed quote’s number to another, since the text may still have it', () => {
    given(quoteDecider, drafted, quoted(1), removed, onRecord)
      .when('QuoteInStory', { story, ...vote })
      .then(quoted(2));
  });

  test('needs something that is on record, and room in the story', () => {
    given(quoteDecider, drafted, { ...writer, isOnRecord: false })
      .when('QuoteInStory', { story, ...vote })
      .thenRefused('NothingToQuote');
    given(quoteDecider, drafted, ...Array.from({ length: 40 }, (_, n) => quoted(n + 1)), onRecord)
      .when('QuoteInStory', { story, ...vote })
      .thenRefused('StoryFull');
  });

  test('of totals and refusals needs the charter’s permission, and of votes does not', () => {
    const draft = given(quoteDecider, drafted, { ...discreet, isOnRecord: true });
    for (const kind of ['total', 'refusal'] as const)
      draft.when('QuoteInStory', { story, ...vote, kind }).thenRefused('TotalsNotPublic');
    draft.when('QuoteInStory', { story, ...vote }).then(quoted(1));
  });
});

test('only writers draft and publish, and pictures need the charter’s permission', () => {
  const member = { ...writer, mayWrite: false, isOnRecord: false };
  given(quoteDecider, member).when('DraftStory', wording).thenRefused('NotAChronicler');
  given(storyDecider, drafted, member).when('PublishStory', { story }).thenRefused('NotAChronicler');
  given(storyMediumDecider, drafted, { ...discreet, obstacle: undefined })
    .when('AddStoryMedium', { story, medium: 'a' })
    .thenRefused('PicturesNotPublic');
});

describe('publishing', () => {
  const publishes = (...past: StoryEvent[]) => given(storyDecider, ...past, writer).when('PublishStory', { story });

  test('happens once, and not to a discarded draft', () => {
    publishes(drafted).then(published);
    publishes(drafted, published).thenRefused('StoryAlreadyPublished');
    publishes(drafted, discarded).thenRefused('NoSuchStory');
  });

  test('needs a text, and a quote to set beside a claim', () => {
    publishes(drafted, saved({ text: '' })).thenRefused('StoryWithoutText');
    publishes(drafted, saved({ claim: { by: 'Meridian', text: 'No.' } })).thenRefused('ClaimWithoutQuote');
  });

  test('applies only to the draft that the writer has read', () => {
    given(storyDecider, drafted, saved({ text: 'Something else.' }), writer)
      .when('PublishStory', { story, since: 1 })
      .thenRefused('StoryChangedMeanwhile');
  });
});

describe('a correction', () => {
  const note = 'We were wrong.';
  const corrects = (...past: StoryEvent[]) =>
    given(storyDecider, ...past, writer).when('CorrectStory', { story, note });

  test('publishes the changed story with its note', () => {
    const text = 'It went badly.';
    corrects(drafted, published, saved({ text })).then({ type: 'StoryCorrected', data: { ...content, text, note } });
  });

  test('needs a published story that has really changed', () => {
    corrects(drafted).thenRefused('StoryNotPublished');
    corrects(drafted, published, saved({})).thenRefused('StoryUnchanged');
    corrects(drafted, published, saved({ text: 'No.' }), discarded).thenRefused('StoryUnchanged');
  });

  test('takes down a picture that it removes', () => {
    const added: StoryEvent = { type: 'StoryMediumAdded', data: { story, number: 1, medium: 'a' } };
    corrects(drafted, added, published, removed).then(
      { type: 'StoryCorrected', data: { ...content, note } },
      buildMediaPlacedEvent(`/stories/${story}`, [], NOON),
    );
  });
});
