// Renders a story's body. It has no forms or scripts, so it also works in an offline copy.
import { cloneElement, isValidElement, toChildArray, type ComponentChildren, type VNode } from 'preact';
import { protocolStatusView } from '#governance';
import type { Claim, PublishedStory, StoryDraft } from '#chronicle/stories';
import type { Resolved } from '#chronicle/stories/story-resolver.service.ts';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { UserText, UserTitle, writtenLanguageOf } from '#web/kit/written.tsx';
import { MediumFigure } from '../media/medium.tsx';
import type { Visit } from '#web/visit.ts';
import { isParagraph, parsePassages, passageToPlainText, renderPassage, type Passage } from './markdown.tsx';
import { withPublicNames, QuoteCard } from './quote.tsx';
import { isCount, describeQuote, formatQuoteTitle } from './wording.ts';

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

/**
 * Whether a passage has any text besides markers such as `[1]`. If it has none, only the quote cards and pictures are
 * shown.
 */
const hasTextBesidesMarkers = (
  passage: Passage,
  { quotes, media }: Pick<StoryDraft, 'quotes' | 'media'> | ResolvedStory,
): boolean =>
  !isParagraph(passage) ||
  passageToPlainText(passage, (number) => (hasItem([...quotes, ...media], number) ? '' : undefined)) !== '';

/** The first paragraph, which is used in lists, feeds and link previews. */
export const firstParagraphOf = (story: PublishedStory | ResolvedStory): Passage | undefined =>
  parsePassages(story.text).find((passage) => isParagraph(passage) && hasTextBesidesMarkers(passage, story));

export function summariseStory(visit: Visit, story: ResolvedStory, opening = firstParagraphOf(story)): string {
  const markerToText = (number: number): string | undefined => {
    const quote = story.quotes.find((one) => one.number === number);
    if (quote) return describeQuote(visit, quote.original);
    return hasItem(story.media, number) ? '' : undefined;
  };
  return opening ? shortenToExcerpt(passageToPlainText(opening, markerToText), 280) : '';
}

export function formatByline(
  visit: Visit,
  { byline, publishedAt }: Pick<PublishedStory, 'byline' | 'publishedAt'>,
): string {
  const name = byline === null ? undefined : visit.open(byline);
  const day = visit.say.full(publishedAt);
  return name === undefined ? day : visit.words.stories.by({ name, day });
}

function CorrectionNotices({
  visit,
  story,
  link,
}: {
  readonly visit: Visit;
  readonly story: Resolved<PublishedStory>;
  readonly link: (path: string) => string;
}) {
  const { corrected, before, withdrawn } = visit.words.stories;
  const { withdrawal } = story;
  const describeWithdrawal = withdrawal && story.since < withdrawal.before ? withdrawn.membersOnly : withdrawn.earlier;
  return (
    <>
      {story.corrections.toReversed().map(({ note, at, position }) => (
        <p class="correction">
          <b>{corrected({ day: visit.say.day(at) })}</b> <UserText as="span">{note}</UserText>{' '}
          {position !== withdrawal?.before && <a href={link(`/stories/${story.key}?asOf=${position - 1}`)}>{before}</a>}
        </p>
      ))}
      {withdrawal && <p class="correction">{describeWithdrawal({ day: visit.say.full(withdrawal.at) })}</p>}
    </>
  );
}

function ClaimComparison({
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
 * Renders a story. Each quote or medium appears after the first passage that has its marker, such as `[1]`. Items
 * without a marker are placed as follows:
 * - the first medium goes at the top;
 * - quotes go beside the outside claim that the story answers, if there is one;
 * - everything else goes after the text.
 */
export async function renderStoryBody(reader: Visit, story: ResolvedStory, addresses: Addresses = {}): Promise<VNode> {
  const { link = (path: string) => path, file } = addresses;
  const { key, quotes, media, claim, namesParties } = story;
  const visit = withPublicNames(reader, namesParties);
  if (quotes.some(({ kind }) => kind === 'protocol')) await visit.read(protocolStatusView);
  const quoteAnchorId = (number: number): string => `quote-${key}-${number}`;
  const items = new Map<number, VNode>([
    ...quotes.map(
      (one) =>
        [one.number, QuoteCard({ visit, quote: one, namesParties, id: quoteAnchorId(one.number), link })] as const,
    ),
    ...media.map(
      (one) =>
        [one.number, <MediumFigure visit={reader} shown={one} {...(file && { src: file(one.medium) })} />] as const,
    ),
  ]);
  const renderMarker = (number: number): ComponentChildren | undefined => {
    const quote = quotes.find((one) => one.number === number);
    if (!quote) return items.has(number) ? '' : undefined;
    return (
      <a class="cited" href={`#${quoteAnchorId(number)}`}>
        {describeQuote(visit, quote.original)}
      </a>
    );
  };
  const lang = writtenLanguageOf(reader);
  const withLanguage = (blocks: ComponentChildren) =>
    toChildArray(blocks).map((block) => (isValidElement(block) ? cloneElement(block, { lang }) : block));
  const passages = parsePassages(story.text);
  const findPassageWithMarker = (number: number) => passages.find(({ numbers }) => numbers.includes(number));
  const hasNoMarker = ({ number }: { readonly number: number }): boolean => !findPassageWithMarker(number);
  const [lead, ...moreMedia] = media.filter(hasNoMarker).map(({ number }) => items.get(number));
  const cards = quotes.filter(hasNoMarker).map(({ number }) => items.get(number));
  return (
    <article class="story">
      {'publishedAt' in story && <p class="byline">{formatByline(visit, story)}</p>}
      <h1>
        <b>
          <UserTitle>{story.title}</UserTitle>
        </b>
      </h1>
      {'publishedAt' in story && <CorrectionNotices visit={visit} story={story} link={link} />}
      {lead}
      {claim && (
        <ClaimComparison visit={visit} claim={claim}>
          {quotes
            .filter((quote) => !hasNoMarker(quote))
            .map((quote) => (
              <p>
                {!isCount(quote.original) && `${formatQuoteTitle(visit, quote)}: `}
                {renderMarker(quote.number)}
              </p>
            ))}
          {cards}
        </ClaimComparison>
      )}
      <div class="passages">
        <div class="prose">
          {passages.map((passage) => [
            hasTextBesidesMarkers(passage, story) &&
              withLanguage(renderPassage(passage, { marker: renderMarker, link })),
            [...new Set(passage.numbers)].map(
              (number) => findPassageWithMarker(number) === passage && items.get(number),
            ),
          ])}
          {moreMedia}
        </div>
      </div>
      {!claim && cards.length > 0 && <div class="cards">{cards}</div>}
    </article>
  );
}
