// The latest sales and offers that a rule refused, for the Handovers tab and a lot's page.
import type { CustodyTables } from '#custody';
import { protocolStatusView } from '#governance';
import { List, ListItem } from '#web/kit/list.tsx';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { findRuleLink } from '#web/kit/rules.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { describeMaterialAmount } from '../lots/naming.ts';
import { loadDeniedOffers } from '../enforcement/recorded-refusals.ts';
import { describeRoute } from './route.ts';
import { readsCommunity } from '#kernel';

const LATEST = 3;
const LATEST_OF_LOT = 10;

/** Only members see them. */
export async function loadBlockedOffers(visit: Visit, lot?: string) {
  if (!readsCommunity(visit.viewer)) return [];
  const governance = await visit.read(protocolStatusView);
  const rows = await loadDeniedOffers(visit, { lot, limit: lot === undefined ? LATEST : LATEST_OF_LOT });
  return rows.map((row) => ({
    ...row,
    causes: row.rules.flatMap((id) => findRuleLink(governance, id, row.since) ?? []),
  }));
}

interface BlockedOffersProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly blocked: Awaited<ReturnType<typeof loadBlockedOffers>>;
}

export function BlockedOffers({ visit, tables, blocked }: BlockedOffersProps) {
  const { overview: words } = visit.words.custody.handovers;
  return blocked.length === 0 ? null : (
    <Section title={words.blocked}>
      <p class="soft">{words.blockedWhy}</p>
      <List>
        {blocked.map((row) => (
          <ListItem
            href={visit.to(`/denied-offers/${row.key}`)}
            title={describeMaterialAmount(visit, tables, row)}
            detail={
              <>
                {describeRoute(visit, row.from, row.intendedReceiver, row.at)}
                {row.causes.map(({ title, to, isAnnulled }) => (
                  <div>
                    <Phrase of={words.blockedBy({ title, link: linkTo(visit.to(to)) })} />{' '}
                    {isAnnulled && visit.words.disputes.wasAnnulled}
                  </div>
                ))}
              </>
            }
          />
        ))}
      </List>
      <p>
        <a href={visit.to('/denied-offers')}>{words.allBlocked}</a>
      </p>
    </Section>
  );
}
