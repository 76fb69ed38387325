// One search across everything that the reader may see.
import { Controller } from '@nestjs/common';
import type { Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { findPages } from './destinations.ts';
import { GROUPS, type Group } from '#web/finder.ts';
import { parseQuery, withSimilarSpellings, type Query } from './query.ts';
import { searchGroups } from './ranking.ts';
import { MAX_QUERY_LENGTH, SearchPage, type Found } from './search.page.tsx';

/** How many of the latest matches of each word are ranked when all groups are shown. */
const DEPTH = 25;
/** The same when only one group is shown. */
const DEPTH_IN_GROUP = 200;

@Controller()
export class SearchPages {
  constructor(private readonly pages: Pages) {}

  @Page('search')
  async search(@Visiting() visit: Visit): Promise<Html> {
    const { search } = visit.words;
    const typed = (visit.query['q'] ?? '').trim().slice(0, MAX_QUERY_LENGTH).toWellFormed();
    const group = GROUPS.find((one) => one === visit.query['in']);
    // People often ask in the community's language, whatever their browser is set to.
    const local = visit.communityWords;
    const query = parseQuery(typed, [search.vocabulary, local.search.vocabulary]);
    const pages = group ? [] : findPages(visit, query.words, [visit.words, local]);
    const found = await this.find(visit, query, group);
    return this.pages.show(visit, {
      title: typed === '' ? search.title : `${search.title}: ${typed}`,
      main: SearchPage({ visit, typed, group, pages, ...found }),
    });
  }

  private async find(visit: Visit, exact: Query, group: Group | undefined): Promise<Found> {
    const search = async (query: Query) => ({
      words: query.words,
      results: await searchGroups(visit, query, group ? [group] : GROUPS, group ? DEPTH_IN_GROUP : DEPTH),
    });
    if (exact.words.length === 0) return { words: [], results: [] };
    const found = await search(exact);
    if (found.results.length > 0)
      return { ...found, isCutOff: found.results.some(({ hits }) => hits.length >= DEPTH_IN_GROUP) };
    return { ...(await search(withSimilarSpellings(exact))), isRespelled: true };
  }
}
