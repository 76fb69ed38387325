// All incidents, the open ones first.
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import type { IncidentRow } from '#defence/incidents';
import { IncidentBanners, type OpenIncidents } from './open-incidents.tsx';
import { incidentTitle } from './subject.ts';

interface Props {
  readonly visit: Visit;
  readonly open: OpenIncidents;
  readonly all: Page<IncidentRow>;
}

function ClosedIncidents({ visit, all }: Props) {
  const { list } = visit.words.incidents;
  const closed = all.rows.filter(({ state }) => state !== 'open');
  if (closed.length === 0 && all.next === undefined) return null;
  return (
    <Section title={list.closed}>
      <List>
        {closed.map((row) => (
          <ListItem
            title={incidentTitle(visit, row)}
            href={visit.to(`/incidents/${row.key}`)}
            detail={`${visit.say.day(row.openedAt)}: ${shortenToExcerpt(row.cause ?? '', 100)}`}
          />
        ))}
      </List>
      <Pager visit={visit} next={all.next} label={list.older} class="foot" />
    </Section>
  );
}

export function IncidentListPage(props: Props) {
  const { visit, open } = props;
  const { incidents, defence } = visit.words;
  const { list: words, plans } = incidents;
  const mayRaise = visit.viewer.member && !visit.isPast;
  const actions = (
    <>
      {mayRaise && (
        <ButtonLink variant="danger" href="/alarm">
          {incidents.raise}
        </ButtonLink>
      )}
      <More visit={visit}>
        {mayRaise && <a href="/sabotage/new">{defence.telling.title}</a>}
        {props.all.rows.length > 0 && <a href={visit.to('/alerts')}>{words.undelivered}</a>}
        {props.all.rows.length > 0 && <SpreadsheetLink visit={visit} list="/incidents" />}
      </More>
    </>
  );
  return (
    <>
      <Headline actions={actions}>
        <Phrase of={words.heading({ count: open.count })} />
      </Headline>
      <IncidentBanners visit={visit} incidents={open} />
      <div class="two flush">
        <ClosedIncidents {...props} />
        <Section title={words.prepare}>
          <p class="quote">{words.howItWorks}</p>
          <p class="acts">
            <ButtonLink variant="secondary" href={visit.to('/incidents/plans')}>
              {plans.title}
            </ButtonLink>
          </p>
        </Section>
      </div>
    </>
  );
}
