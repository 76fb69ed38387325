// An embedded chart, under its community's name and its period.
import type { ComponentChildren } from 'preact';
import { clearanceOf } from '#defence/defence-log';
import type { Html } from '#http';
import { Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import type { Dashboard } from '#chronicle/dashboards';
import { CustodyChart, hasWeightMoved, ProtocolTimeline } from '../dashboards/charts.tsx';
import { describeCustody } from '../dashboards/headline.ts';
import { formatPeriod } from '../dashboards/time-axis.tsx';
import { showDisplay } from './display.tsx';

function showEmbed(visit: Visit, dashboard: Dashboard, title: string, content: ComponentChildren): Html {
  const body = (
    <main>
      <div class="embed-top">
        <h1>{title}</h1>
        <p class="soft">
          <bdi>{visit.community?.name}</bdi>, {formatPeriod(visit, dashboard)}
        </p>
      </div>
      {content}
    </main>
  );
  return showDisplay(visit, { kind: 'embed', title, body });
}

export function showProtocolsEmbed(visit: Visit, dashboard: Dashboard): Html {
  const { displays, dashboards } = visit.words;
  const { totals, decisions } = clearanceOf(visit.viewer);
  const withheld = totals ? 'decisions' : decisions ? 'totals' : 'both';
  return showEmbed(visit, dashboard, dashboards.protocols.title, [
    !(totals && decisions) && <p class="soft small">{displays.embeds.partlyWithheld({ withheld })}</p>,
    dashboard.protocols.length === 0 && <p class="instead">{displays.embeds.noProtocols}</p>,
    <ProtocolTimeline visit={visit} dashboard={dashboard} links={false} />,
  ]);
}

export function showCustodyEmbed(visit: Visit, dashboard: Dashboard): Html {
  const { displays, dashboards } = visit.words;
  const instead = clearanceOf(visit.viewer).totals
    ? !hasWeightMoved({ visit, dashboard }) && displays.embeds.nothingMoved
    : displays.embeds.totalsWithheld({ name: visit.community?.name ?? '' });
  if (instead) return showEmbed(visit, dashboard, dashboards.custody.title, <p class="instead">{instead}</p>);
  return showEmbed(visit, dashboard, dashboards.custody.title, [
    <p>
      <Phrase of={describeCustody(visit, dashboard)} />
    </p>,
    <CustodyChart visit={visit} dashboard={dashboard} links={false} />,
  ]);
}
