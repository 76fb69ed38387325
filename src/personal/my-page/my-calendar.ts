// Collects the deadlines for a person's calendar.
import { type Somebody } from '#community';
import { listOpenOffersTo } from '#custody';
import { ballotDeadlines, listVisibleDeadlines, type Deadline } from '#governance';
import type { Instant } from '#kernel';
import { transferPartiesOf, type MyPageTables } from './my-page.ts';

const MAX_OFFERS = 100;

/**
 * The community deadlines that the viewer may see, plus the deadlines of their own ballots and of offers made to them.
 */
export function listPersonalDeadlines(
  tables: Pick<MyPageTables, 'community' | 'governance' | 'custody'>,
  viewer: Somebody,
  now: Instant,
): Deadline[] {
  const { person } = viewer;
  const offers = transferPartiesOf(tables, viewer).flatMap((party) =>
    listOpenOffersTo(tables.custody, party, MAX_OFFERS),
  );
  return [
    ...listVisibleDeadlines(tables.governance, viewer),
    ...ballotDeadlines(tables.governance, person, { people: tables.community, now }),
    ...offers.flatMap(({ key, lot, material, expiresAt, since }): Deadline[] =>
      expiresAt === null
        ? []
        : [
            {
              id: `${key}.lapses`,
              at: expiresAt,
              what: 'offer-lapses',
              title: material,
              fact: lot,
              path: `/lots/${lot}`,
              since,
            },
          ],
    ),
  ];
}
