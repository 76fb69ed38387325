// Renders a story's body. It has no forms or scripts, so it also works in an offline copy.
import type { ComponentChildren, VNode } from 'preact';
import { protocolStatusView } from '#governance';
import type { Claim, PublishedStory, StoryDraft } from '../index.ts';
import type { Resolved } from '../story-resolver.service.ts';
import { excerpt } from '#web/kit/excerpt.ts';
import { UserText } from '#web/kit/written.tsx';
import { Medium } from '../../media/pages/medium.tsx';
import type { Visit } from '#web/visit.ts';
import { isParagraph, parsePassages, plainText, renderPassage, type Passage } from './markdown.tsx';
import { withPublicNames, QuoteCard } from './quote.tsx';
import { isCount, describeQuote, quoteTitle } from './wording.ts';

type ResolvedStory = Resolved<PublishedStory> | Resolved<StoryDraft>;

/** URL overrides for an offline copy. */
interface Addresses {
  /** Turns a path on the service into the URL to link to. */
  readonly link?: (path: string) => string;
  /** Returns the URL of a medium's file. */
  readonly file?: (medium: string) => string;
}

const hasItem = (items: readonly { readonly number: number }[], number: number): boolean =>
  items.some((one) => one.number === number);

/** False if the passage has only markers, in which case only their cards and pictures are shown. */
const hasWords = (passage: Passage, { quotes, media }: Pick<StoryDraft, 'quotes' | 'media'> | ResolvedStory): boolean =>
  !isParagraph(passage) ||
  plainText(passage, (number) => (hasItem([...quotes, ...media], number) ? '' : undefined)) !== '';

/** The first paragraph, which is used in lists, feeds and link previews. */
export const firstParagraphOf = (story: PublishedStory | ResolvedStory): Passage | undefined =>
  parsePassages(story.text).find((passage) => isParagraph(passage) && hasWords(passage, story));

export function summaryOf(visit: Visit, story: ResolvedStory, opening = firstParagraphOf(story)): string {
  const inWords = (number: number): string | undefined => {
    const quote = story.quotes.find((one) => one.number === number);
    if (quote) return describeQuote(visit, quote.original);
    return hasItem(story.media, number) ? '' : undefined;
  };
  return opening ? excerpt(plainText(opening, inWords), 280) : '';
}

export function bylineOf(
  visit: Visit,
  { byline, publishedAt }: Pick<PublishedStory, 'byline' | 'publishedAt'>,
): string {
  const [name, day] = [byline === null ? undefined : visit.open(byline), visit.say.full(publishedAt)];
  return name === undefined ? day : visit.words.stories.by({ name, day });
}

function Corrections({
  visit,
  story,
  link,
}: {
  readonly visit: Visit;
  readonly story: Resolved<PublishedStory>;
  readonly link: (path: string) => string;
}) {
  const { corrected, before } = visit.words.stories;
  return (
    <>
      {story.corrections.toReversed().map(({ note, at, position }) => (
        <p class="correction">
          <b>{corrected({ day: visit.say.day(at) })}</b> <UserText as="span">{note}</UserText>{' '}
          <a href={link(`/stories/${story.key}?asOf=${position - 1}`)}>{before}</a>
        </p>
      ))}
    </>
  );
}

function ClaimAndRecord({
  visit,
  claim,
  children,
}: {
  readonly visit: Visit;
  readonly claim: Claim;
  readonly children: ComponentChildren;
}) {
  const { claims, shows } = visit.words.stories.claim;
  return (
    <div class="answer">
      <div class="claim">
        <h2>{claims({ name: claim.by })}</h2>
        <blockquote>
          <UserText>{visit.words.people.said({ text: claim.text })}</UserText>
        </blockquote>
        {claim.source !== undefined && <UserText class="source">{claim.source}</UserText>}
      </div>
      <div class="shown">
        <h2>{shows}</h2>
        {children}
      </div>
    </div>
  );
}

/**
 * A quote or medium appears after the first passage that has its marker. Those without a marker are placed as follows:
 * the first medium goes at the top, quotes go beside the claim if there is one, and the rest go after the text.
 */
export async function storyBody(reader: Visit, story: ResolvedStory, addresses: Addresses = {}): Promise<VNode> {
  const { link = (path: string) => path, file } = addresses;
  const { key, quotes, media, claim } = story;
  const visit = withPublicNames(reader, story.namesParties);
  if (quotes.some(({ kind }) => kind === 'protocol')) await visit.read(protocolStatusView);
  const anchor = (number: number): string => `quote-${key}-${number}`;
  const items = new Map<number, VNode>([
    ...quotes.map((one) => [one.number, QuoteCard({ visit, quote: one, id: anchor(one.number), link })] as const),
    ...media.map(
      (one) => [one.number, <Medium visit={reader} shown={one} {...(file && { src: file(one.medium) })} />] as const,
    ),
  ]);
  const marker = (number: number): ComponentChildren | undefined => {
    const quote = quotes.find((one) => one.number === number);
    if (!quote) return items.has(number) ? '' : undefined;
    return (
      <a class="cited" href={`#${anchor(number)}`}>
        {describeQuote(visit, quote.original)}
      </a>
    );
  };
  const passages = parsePassages(story.text);
  const placeOf = (number: number) => passages.find(({ numbers }) => numbers.includes(number));
  const unplaced = ({ number }: { readonly number: number }): boolean => !placeOf(number);
  const [lead, ...moreMedia] = media.filter(unplaced).map(({ number }) => items.get(number));
  const cards = quotes.filter(unplaced).map(({ number }) => items.get(number));
  return (
    <article class="story">
      {'publishedAt' in story && <p class="byline">{bylineOf(visit, story)}</p>}
      <h1>
        <b>{story.title}</b>
      </h1>
      {'publishedAt' in story && <Corrections visit={visit} story={story} link={link} />}
      {lead}
      {claim && (
        <ClaimAndRecord visit={visit} claim={claim}>
          {quotes
            .filter((quote) => !unplaced(quote))
            .map((quote) => (
              <p>
                {!isCount(quote.original) && `${quoteTitle(visit, quote)}: `}
                {marker(quote.number)}
              </p>
            ))}
          {cards}
        </ClaimAndRecord>
      )}
      <div class="passages">
        <div class="prose">
          {passages.map((passage) => [
            hasWords(passage, story) && renderPassage(passage, { marker, link }),
            [...new Set(passage.numbers)].map((number) => placeOf(number) === passage && items.get(number)),
          ])}
          {moreMedia}
        </div>
      </div>
      {!claim && cards.length > 0 && <div class="cards">{cards}</div>}
    </article>
  );
}
