// The lists of outsiders' siphon attempts and of our own blocked offers.
import type { ComponentChildren } from 'preact';
import { mayWrite } from '#chronicle/media';
import { QuoteThisButton } from '#web/pages/chronicle/stories/quote-this.tsx';
import type { Page } from '#runtime';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { describePeriod } from '#web/kit/period.ts';
import { Phrase } from '#web/kit/phrase.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import { AboutList, givenFilters, PERIOD_FILTERS } from '../day-counts/period.tsx';
import { maySeeAllParties } from '#defence/siphoning';
import { ReportAttemptButton } from '../siphoning/reports.page.tsx';
import { partySummaryPath, type SummaryNames } from '../siphoning/summary-names.ts';
import type { RefusalFilter } from '#defence/defence-log';
import type { Line } from './lately.ts';

export const LineList = ({ visit, lines }: { readonly visit: Visit; readonly lines: readonly Line[] }) => (
  <List>
    {lines.map(({ title, href, detail }) => (
      <ListItem title={title} href={visit.to(href)} detail={detail} />
    ))}
  </List>
);

const FILTERS = [...PERIOD_FILTERS, 'protocol', 'party', 'material', 'outsiders'];

interface Props {
  readonly visit: Visit;
  readonly names: SummaryNames;
  readonly filter: RefusalFilter;
  readonly page: Page<Line>;
  readonly count: number;
}

interface AttemptsProps extends Props {
  readonly hasThefts: boolean;
  /** Members' reports of attempts. */
  readonly reported: ComponentChildren;
}

/** The parts of a headline that says what is listed. */
const describeList = ({ visit, names, count, filter: { period, protocol, party, material } }: Props) => ({
  count,
  times: visit.say.number(count),
  when: describePeriod(visit, period),
  rule: protocol && names.quotedRule(protocol),
  party: party && visit.name(party),
  material: material && names.stuff(material),
});

function AttemptsHeadline(props: AttemptsProps) {
  const { visit, filter, count, hasThefts } = props;
  const { party } = filter;
  const { defence, siphoning } = visit.words;
  const isInside = maySeeAllParties(visit.viewer);
  const isWhole = Object.keys(givenFilters(visit, FILTERS)).length === 0;
  const actions = (
    <>
      <ReportAttemptButton visit={visit} party={party} />
      <More visit={visit}>
        {party !== undefined && count > 0 && <a href={visit.to(partySummaryPath(party))}>{siphoning.fromParty}</a>}
        {isInside && <a href={visit.to('/denied-offers')}>{defence.blocked.title}</a>}
        {hasThefts && <a href={visit.to('/thefts')}>{defence.attempts.thefts}</a>}
        {count > 0 && <SpreadsheetLink visit={visit} list="/refused-requests" filters={FILTERS} />}
        {count > 0 && isWhole && mayWrite(visit) && <QuoteThisButton visit={visit} kind="total" subject="refusals" />}
      </More>
    </>
  );
  const detail = (isInside || !isWhole) && (
    <AboutList visit={visit} filters={FILTERS}>
      {isInside && defence.attempts.about}
    </AboutList>
  );
  const { all, own, some, someOwn } = defence.attempts;
  const [ofAll, ofSome] = isInside ? [all, some] : [own, someOwn];
  return (
    <Headline detail={detail} actions={actions}>
      <Phrase of={(isWhole ? ofAll : ofSome)(describeList(props))} />
    </Headline>
  );
}

function RefusalList({ visit, page }: Props) {
  if (page.rows.length === 0 && page.next === undefined) return null;
  return (
    <section>
      <LineList visit={visit} lines={page.rows} />
      <Pager
        visit={visit}
        next={page.next}
        query={givenFilters(visit, FILTERS)}
        label={visit.words.defence.older}
        class="foot"
      />
    </section>
  );
}

export const SiphonAttemptsPage = (props: AttemptsProps) => (
  <>
    <AttemptsHeadline {...props} />
    <div class="two">
      <RefusalList {...props} />
      {props.reported}
    </div>
  </>
);

export function BlockedOffersPage(props: Props) {
  const { visit, count } = props;
  const { blocked } = visit.words.defence;
  const detail = (
    <AboutList visit={visit} filters={FILTERS}>
      {blocked.about}
    </AboutList>
  );
  const more = count > 0 && (
    <More visit={visit}>
      <SpreadsheetLink visit={visit} list="/denied-offers" filters={FILTERS} />
    </More>
  );
  return (
    <>
      <Headline detail={detail} actions={more}>
        <Phrase of={blocked.counted({ ...describeList(props), toOutsiders: props.filter.outsiders === true })} />
      </Headline>
      <RefusalList {...props} />
    </>
  );
}
