// Resolves a story's quotes and media. The current charter decides what is public, even when reading a past position.
import { Injectable } from '@nestjs/common';
import { readCommunity, communityView, PUBLIC, publicityOf, type Publicity } from '#community';
import { isLongerOrShorterForm } from '#engine/kernel/names';
import { LogReader, createPositionTimeLookup, Views } from '#http';
import { instantOf, type Instant } from '#kernel';
import type { Language } from '#messages';
import type { ShownMedium } from '../media/index.ts';
import { MediaLibrary } from '../media/library.service.ts';
import { PRESENT, type ReadView } from '#runtime';
import { resolveQuote, type Quoted } from './quotes.ts';
import type { PublishedStory, StoryDraft } from './stories.queries.ts';
import type { Items, Quote } from './story.events.ts';
import { storyRejections } from './rejections.ts';

export interface ResolvedQuote extends Quote {
  /** The timestamp of the log position that is quoted. */
  readonly at: Instant;
  /** The facts at the quoted position. Null if the charter does not make them public. */
  readonly original: Quoted | null;
  /**
   * The same facts at the position being read. Null if they are not public or no longer exist, as with a repealed
   * protocol.
   */
  readonly latest: Quoted | null;
}

type ResolvedMedium = ShownMedium & { readonly number: number };

export type Resolved<S extends Items = PublishedStory | StoryDraft> = Omit<S, keyof Items> & {
  readonly quotes: readonly ResolvedQuote[];
  readonly media: readonly ResolvedMedium[];
  /** Whether outside parties may be named. */
  readonly namesParties: boolean;
};

@Injectable()
export class StoryResolver {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly library: MediaLibrary,
  ) {}

  async readPublicityRules(): Promise<Publicity> {
    const { tables } = await this.views.read(communityView, PRESENT);
    return publicityOf(readCommunity(tables));
  }

  /** @throws Rejection ClaimNamesParty if it is a registered party's name, and the charter keeps those private */
  async assertClaimantUnnamed(by: string): Promise<void> {
    const { tables } = await this.views.read(communityView, PRESENT);
    if (publicityOf(readCommunity(tables)).names) return;
    if ([...tables.party.scan({ kind: 'external' })].some(({ name }) => isLongerOrShorterForm(by, name)))
      throw storyRejections.ClaimNamesParty();
  }

  /**
   * Looks up the facts for a story's quotes, and the details of its media.
   * @param viewer needed only for a draft, whose media are not public yet
   */
  async resolve<S extends Items>(
    story: S,
    position: number,
    language?: Language,
    viewer = PUBLIC,
  ): Promise<Resolved<S>> {
    const { tables: today } = await this.views.read(communityView, PRESENT);
    const publicity = publicityOf(readCommunity(today));
    const readers = new Map<number, ReadView>();
    const resolveQuoteAt = async (quote: Quote, moment: number) => {
      const read = readers.get(moment) ?? this.viewReaderAt(moment);
      readers.set(moment, read);
      return (await resolveQuote(quote, read, publicity, language, today)) ?? null;
    };
    const quotes = story.quotes.map(async (quote) => ({
      ...quote,
      original: await resolveQuoteAt(quote, quote.position),
      latest: await resolveQuoteAt(quote, position),
      at: instantOf(createPositionTimeLookup(this.log)(quote.position)),
    }));
    const told = await Promise.all(quotes);
    const ids = story.media.map(({ medium }) => medium);
    const shown = await this.library.find(ids, viewer);
    const media = story.media.map(({ number, medium }) => ({ number, ...(shown.get(medium) as ShownMedium) }));
    return { ...story, quotes: told, media, namesParties: publicity.names };
  }

  private viewReaderAt(position: number): ReadView {
    return async (view) => (await this.views.read(view, { asOf: position, waitFor: position })).tables;
  }
}
