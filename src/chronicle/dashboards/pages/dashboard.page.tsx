// The dashboard: what is in force, where our material is, and whether the protocols worked.
import type { GovernanceTables } from '#governance';
import { maySee } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { mayWrite } from '../../media/index.ts';
import type { Dashboard } from '../index.ts';
import type { ChartProps } from './chart-parts.tsx';
import { CustodyChart, hasWeightMoved, ProtocolTimeline } from './charts.tsx';
import { describeCustody } from './headline.ts';
import { Materials } from './materials.tsx';
import { PeriodChoice, type PeriodChoiceProps } from './period-choice.tsx';
import { Threats } from './threats.tsx';
import { Tiles } from './tiles.tsx';
import { formatPeriod } from './time-axis.tsx';

interface Props extends PeriodChoiceProps {
  readonly governance: GovernanceTables;
  readonly notes: ReadonlyMap<string, string>;
}

const hasMaterial = ({ custody }: Dashboard): boolean => custody !== null && custody.materials.length > 0;

function listActions({ visit, dashboard }: ChartProps) {
  const { page } = visit.words.dashboards;
  const { from, to, custody, protocols } = dashboard;
  const rare = [
    visit.viewer.member && <a href={visit.to('/flows.xlsx')}>{page.downloadSources}</a>,
    mayWrite(visit) && <a href={visit.to('/stories/quote/totals')}>{visit.words.stories.totals.quote}</a>,
  ].filter(Boolean);
  return [
    custody && (hasMaterial(dashboard) || protocols.length > 0) && (
      <ButtonLink variant="secondary" href={visit.to(`/dashboard.xlsx?from=${from}&to=${to}`)}>
        {page.download}
      </ButtonLink>
    ),
    maySee(visit.viewer, ['community']) && !visit.isPast && (
      <ButtonLink variant="secondary" href="/access-keys">
        {page.showElsewhere}
      </ButtonLink>
    ),
    hasMaterial(dashboard) && rare.length > 0 && <More visit={visit}>{rare}</More>,
  ].filter(Boolean);
}

/** Stands in for the cards that would be empty. In a period that is still running, it says where to start. */
function Missing({ visit, dashboard }: ChartProps) {
  const { empty } = visit.words.dashboards.page;
  const lacksProtocols = dashboard.protocols.length === 0;
  const lacksMaterial = dashboard.custody !== null && !hasMaterial(dashboard);
  if (!lacksProtocols && !lacksMaterial) return null;
  if (visit.isPast || dashboard.to < dashboard.today || dashboard.from > dashboard.today)
    return (
      <p class="soft">
        {lacksProtocols && empty.noProtocols} {lacksMaterial && empty.noMaterial}
      </p>
    );
  const { member, roles } = visit.viewer;
  const starts = [
    lacksProtocols && member && <ButtonLink href="/proposals/new?rule=untouchable">{empty.propose}</ButtonLink>,
    lacksMaterial && roles.includes('keeper') && (
      <ButtonLink variant="secondary" href="/lots/new">
        {empty.takeIn}
      </ButtonLink>
    ),
  ];
  return (
    <Section title={empty.title} class="no-print">
      {lacksProtocols && <p>{empty.protocols}</p>}
      {lacksMaterial && <p>{empty.material}</p>}
      {starts.some(Boolean) && <div class="acts">{starts}</div>}
    </Section>
  );
}

export function DashboardPage(props: Props) {
  const { visit, dashboard, governance, notes, wrongDates } = props;
  const { page, protocols, custody: words } = visit.words.dashboards;
  const { custody } = dashboard;
  const shown = { visit, dashboard };
  const actions = listActions(shown);
  return (
    <div class="period-dashboard" data-live={visit.isPast || wrongDates ? undefined : 'in-place'}>
      <p class="printed">
        {page.printed({
          community: visit.community?.name ?? '',
          period: formatPeriod(visit, dashboard),
          day: visit.say.dayAndYear(visit.now),
        })}
      </p>
      <Headline
        detail={custody ? visit.query['via'] === 'totals' && page.quotesDiffer : page.forMembers}
        actions={actions.length > 0 && actions}
      >
        <Phrase of={describeCustody(visit, dashboard)} />
      </Headline>
      <PeriodChoice {...props} />
      <Tiles {...shown} />
      {dashboard.protocols.length > 0 && (
        <Section title={protocols.title}>
          <ProtocolTimeline {...shown} notes={notes} />
        </Section>
      )}
      {custody && hasMaterial(dashboard) && (
        <Section title={words.title}>
          {hasWeightMoved(dashboard) && <CustodyChart {...shown} />}
          <Materials {...shown} custody={custody} governance={governance} />
        </Section>
      )}
      <Threats {...shown} />
      <Missing {...shown} />
    </div>
  );
}
