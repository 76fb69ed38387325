// The lists of outsiders' siphon attempts and of our own blocked offers.
import type { ComponentChildren } from 'preact';
import { mayWrite } from '#chronicle/media';
import { QuoteThisButton } from '#chronicle/stories/pages/quote-this.tsx';
import type { Page } from '#runtime';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import { maySeeAllParties } from '../../siphoning/index.ts';
import { ReportAttemptButton } from '../../siphoning/pages/reports.page.tsx';
import { partySummaryPath } from '../../siphoning/pages/summary-names.ts';
import type { Line } from './lately.ts';

export const LineList = ({ visit, lines }: { readonly visit: Visit; readonly lines: readonly Line[] }) => (
  <List>
    {lines.map(({ title, href, detail }) => (
      <ListItem title={title} href={visit.to(href)} detail={detail} />
    ))}
  </List>
);

interface Props {
  readonly visit: Visit;
  readonly page: Page<Line>;
}

interface AttemptsProps extends Props {
  /** The id of the party that the list is filtered by. */
  readonly party: string | undefined;
  readonly count: number;
  readonly hasThefts: boolean;
  /** Members' reports of attempts. */
  readonly reported: ComponentChildren;
}

function AttemptsHeadline({ visit, party, count, hasThefts }: AttemptsProps) {
  const { defence, siphoning } = visit.words;
  const total = { count, times: visit.say.number(count) };
  const isInside = maySeeAllParties(visit.viewer);
  const actions = (
    <>
      <ReportAttemptButton visit={visit} party={party} />
      <More visit={visit}>
        {isInside && <a href={visit.to('/denied-offers')}>{defence.blocked.title}</a>}
        {hasThefts && <a href={visit.to('/thefts')}>{defence.attempts.thefts}</a>}
        {count > 0 && <SpreadsheetLink visit={visit} list="/refused-requests" filters={['party']} />}
        {count > 0 && mayWrite(visit) && <QuoteThisButton visit={visit} kind="total" subject="refusals" />}
      </More>
    </>
  );
  if (party !== undefined && count > 0)
    return (
      <Headline detail={<a href={visit.to(partySummaryPath(party))}>{siphoning.fromParty}</a>} actions={actions}>
        <Phrase of={defence.attempts.ofParty({ ...total, party: visit.name(party) })} />
      </Headline>
    );
  return (
    <Headline detail={isInside && defence.attempts.about} actions={actions}>
      <Phrase of={(isInside ? defence.attempts.all : defence.attempts.own)(total)} />
    </Headline>
  );
}

export function SiphonAttemptsPage(props: AttemptsProps) {
  const { visit, page, party, reported } = props;
  return (
    <>
      <AttemptsHeadline {...props} />
      <div class="two">
        {(page.rows.length > 0 || page.next !== undefined) && (
          <section>
            <LineList visit={visit} lines={page.rows} />
            <Pager visit={visit} next={page.next} query={{ party }} label={visit.words.defence.older} class="foot" />
          </section>
        )}
        {reported}
      </div>
    </>
  );
}

export function BlockedOffersPage({ visit, page }: Props) {
  const { blocked, older } = visit.words.defence;
  if (page.rows.length === 0) return <Headline detail={blocked.about}>{blocked.none}</Headline>;
  const more = (
    <More visit={visit}>
      <SpreadsheetLink visit={visit} list="/denied-offers" />
    </More>
  );
  return (
    <>
      <Headline detail={blocked.about} actions={more}>
        <b>{blocked.title}</b>
      </Headline>
      <section>
        <LineList visit={visit} lines={page.rows} />
        <Pager visit={visit} next={page.next} label={older} class="foot" />
      </section>
    </>
  );
}
