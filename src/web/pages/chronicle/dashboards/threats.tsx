// Who was refused, and where sabotage was reported.
import { IncidentBadge } from '#web/pages/defence/sabotage/list.page.tsx';
import type { describeIncidentOfReport } from '#web/pages/defence/sabotage/report.ts';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { KeptShown, SabotageShown } from '#chronicle/dashboards';
import { findRange, Linked, linkEntries, Spark, type ChartProps } from './chart-parts.tsx';
import { KeptInRow } from './kept.tsx';
import { entryLinks } from './links.ts';
import { foldRow, MoreRows } from './long-list.tsx';

function Parties({ parties, ...props }: ChartProps & { readonly parties: NonNullable<KeptShown['parties']> }) {
  const { visit, dashboard } = props;
  const { defence } = visit.words.dashboards;
  const range = findRange(parties.flatMap(({ bySteps }) => bySteps));
  return (
    <div class="chart party-table">
      <table>
        <thead>
          <tr>
            <th>{defence.who}</th>
            <th class="over-time">{defence.overTime}</th>
            <th class="n">{defence.times}</th>
          </tr>
        </thead>
        <tbody>
          {parties.map(({ party, name, bySteps, upheld, ...kept }, index) => (
            <tr class={foldRow(index, parties.length)}>
              <th scope="row">
                <Linked to={linkEntries(props, `/parties/${party}`)}>{name}</Linked>
                {upheld > 0 && <small> {defence.upheld({ count: upheld })}</small>}
              </th>
              <td class="over-time">
                <Spark dashboard={dashboard} paint="refusals" values={bySteps} range={range} />
              </td>
              <td class="n">
                <KeptInRow {...props} kept={kept} of={{ party }} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <MoreRows id="more-parties" count={parties.length} label={defence.more} />
    </div>
  );
}

export interface ThreatProps extends ChartProps {
  /** A report's name and state, which are those of its incident. */
  readonly describeReport: (sabotage: string) => ReturnType<typeof describeIncidentOfReport>;
}

function Sabotage({ reports: { count, latest }, ...props }: ThreatProps & { readonly reports: SabotageShown }) {
  const { visit, dashboard, describeReport } = props;
  const { defence } = visit.words.dashboards;
  const reports = latest.map((report) => ({ ...report, ...describeReport(report.sabotage) }));
  const incidents = [...new Map(reports.map((report) => [report.incident, report])).values()];
  return (
    <Section title={defence.sabotage}>
      <List>
        {incidents.map(({ sabotage, at, title, state }) => (
          <ListItem title={title} href={linkEntries(props, `/sabotage/${sabotage}`)} detail={visit.say.day(at)}>
            <IncidentBadge visit={visit} state={state} />
          </ListItem>
        ))}
      </List>
      {count > incidents.length && (
        <p class="aside">
          <Linked to={linkEntries(props, entryLinks.sabotageReports(dashboard))}>
            {defence.allReports({ count, formatted: visit.say.number(count) })}
          </Linked>
        </p>
      )}
    </Section>
  );
}

/** Visitors get neither parties nor reports. */
export function Threats(props: ThreatProps) {
  const { visit, dashboard } = props;
  const { defence, kept: words } = visit.words.dashboards;
  const { keptFromOutsiders: kept, reportedAttempts, blockedOffers, sabotageReports } = dashboard;
  const parties = kept?.parties;
  if (!parties) return null;
  const allOffers = blockedOffers && blockedOffers.count > kept.blockedOffers ? blockedOffers.count : 0;
  const material = dashboard.material ?? undefined;
  const apart = [
    { text: defence.reported, count: reportedAttempts?.count ?? 0, path: entryLinks.reportedAttempts(dashboard) },
    { text: words.allOffers, count: allOffers, path: entryLinks.blockedOffers(dashboard, { material }) },
  ].filter(({ count }) => count > 0);
  return (
    <div class="threats">
      {parties.length + apart.length > 0 && (
        <Section title={words.title}>
          {parties.length > 0 && <Parties {...props} parties={parties} />}
          {apart.map(({ text, count, path }) => (
            <p class="aside">
              <Linked to={linkEntries(props, path)}>{text({ count, formatted: visit.say.number(count) })}</Linked>
            </p>
          ))}
        </Section>
      )}
      {sabotageReports && sabotageReports.count > 0 && <Sabotage {...props} reports={sabotageReports} />}
    </div>
  );
}
