// The dashboard: what is in force, where our material is, and whether the protocols worked.
import { type VNode } from 'preact';
import type { SaleLine } from '#custody';
import { renderSales } from '#web/pages/custody/trade/in-figures.tsx';
import { IncidentBanners, type OpenIncidents } from '#web/pages/defence/incidents/open-incidents.tsx';
import type { ProtocolCourse } from '#governance';
import { maySee, type Quantity, readsCommunity } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import { Section } from '#web/kit/section.tsx';
import { mayWrite } from '#chronicle/media';
import { hasBegun, isOver, type Dashboard } from '#chronicle/dashboards';
import type { ChartProps } from './chart-parts.tsx';
import { CustodyChart, hasWeightMoved, ProtocolTimeline } from './charts.tsx';
import { ComparisonChoice } from './comparison.tsx';
import { describeCustody } from './headline.ts';
import { dashboardPath } from './links.ts';
import { Materials } from './materials.tsx';
import { Method } from './method.tsx';
import { WhereItWent } from './outflow.tsx';
import { PeriodChoice, type PeriodChoiceProps } from './period-choice.tsx';
import { Threats, type ThreatProps } from './threats.tsx';
import { Tiles } from './tiles.tsx';
import { formatPeriod } from './time-axis.tsx';

interface Props extends PeriodChoiceProps, Pick<ThreatProps, 'describeReport'> {
  readonly incidents: OpenIncidents;
  readonly notes: ReadonlyMap<string, string>;
  readonly proposed: readonly ProtocolCourse[];
  /** The reports that wait, and so are missing from the figures. */
  readonly reported: VNode | undefined;
  readonly sold: readonly SaleLine[];
  readonly shortfalls: readonly Quantity[];
}

const hasMaterial = ({ custody }: Dashboard): boolean => custody !== null && custody.materials.length > 0;

function listActions({ visit, dashboard }: ChartProps) {
  const { page } = visit.words.dashboards;
  const { from, to, custody, protocols } = dashboard;
  const hasFigures = hasMaterial(dashboard) || protocols.length > 0;
  const rare = [
    hasFigures && <PrintButton text={page.print} />,
    hasMaterial(dashboard) && readsCommunity(visit.viewer) && (
      <a href={visit.to(`/tonnage?from=${from}&to=${to}`)}>{visit.words.dashboards.tonnage.open}</a>
    ),
    maySee(visit.viewer, ['community']) && !visit.isPast && <a href="/access-keys">{page.showElsewhere}</a>,
    hasMaterial(dashboard) && readsCommunity(visit.viewer) && (
      <a href={visit.to('/flows.xlsx')}>{page.downloadSources}</a>
    ),
    hasMaterial(dashboard) && mayWrite(visit) && (
      <a href={visit.to('/stories/quote/totals')}>{visit.words.stories.totals.quote}</a>
    ),
  ].filter(Boolean);
  return [
    custody && hasFigures && (
      <ButtonLink variant="secondary" href={visit.to(dashboardPath(visit, { from, to }, '/dashboard.xlsx'))}>
        {page.download}
      </ButtonLink>
    ),
    rare.length > 0 && <More visit={visit}>{rare}</More>,
  ].filter(Boolean);
}

/** The line under the headline. */
function explainScope({ visit, dashboard }: ChartProps) {
  const { page } = visit.words.dashboards;
  const { custody, material } = dashboard;
  if (!hasBegun(dashboard)) return page.empty.notBegun;
  if (!custody) return page.forMembers;
  if (visit.query['via'] === 'totals') return page.quotesDiffer;
  if (material === null) return undefined;
  return (
    <a class="no-print" href={visit.to(dashboardPath(visit, { material: undefined }))}>
      {page.allMaterials}
    </a>
  );
}

/** Stands in for the cards that would be empty. In a period that is still running, it says where to start. */
function Missing({ visit, dashboard }: ChartProps) {
  const { empty } = visit.words.dashboards.page;
  const lacksProtocols = dashboard.protocols.length === 0;
  const lacksMaterial = dashboard.custody !== null && !hasMaterial(dashboard);
  if (!lacksProtocols && !lacksMaterial) return null;
  if (visit.isPast || isOver(dashboard) || !hasBegun(dashboard))
    return (
      <p class="soft">
        {lacksProtocols && (dashboard.material === null ? empty.noProtocols : empty.noneOnIt)}{' '}
        {lacksMaterial && empty.noMaterial}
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
  const { visit, dashboard, notes, proposed, sold, shortfalls, wrongDates } = props;
  const { page, protocols, custody: words } = visit.words.dashboards;
  const { custody } = dashboard;
  const shown = { visit, dashboard, shortfalls };
  const actions = listActions(shown);
  const sales = renderSales(visit, sold, dashboard, dashboard.material ?? undefined);
  return (
    <div class="period-dashboard acts-last" data-live={visit.isPast || wrongDates ? undefined : 'in-place'}>
      <p class="printed">
        {page.printed({
          community: visit.community?.name ?? '',
          period: formatPeriod(visit, dashboard),
          day: visit.say.dayAndYear(visit.now),
        })}
      </p>
      <div class="no-print">
        <IncidentBanners visit={visit} incidents={props.incidents} isBrief />
      </div>
      <Headline detail={explainScope(shown)} actions={actions.length > 0 && actions}>
        <Phrase of={describeCustody(visit, dashboard)} />
      </Headline>
      {props.reported}
      <PeriodChoice {...props} />
      <ComparisonChoice {...shown} />
      <Tiles {...shown} />
      {custody && <WhereItWent {...shown} custody={custody} sales={sales} />}
      {dashboard.protocols.length > 0 && (
        <Section title={protocols.title}>
          <ProtocolTimeline {...shown} notes={notes} />
        </Section>
      )}
      {custody && hasMaterial(dashboard) && (
        <Section title={words.title}>
          {hasWeightMoved(shown) && <CustodyChart {...shown} />}
          <Materials {...shown} custody={custody} proposed={proposed} />
        </Section>
      )}
      <Threats {...shown} describeReport={props.describeReport} />
      <Missing {...shown} />
      <Method {...shown} />
    </div>
  );
}
