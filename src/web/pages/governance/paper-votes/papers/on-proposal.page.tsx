// The section of a proposal's page that lists its polling stations.
import { maySee } from '#kernel';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { pollingPhaseOf, loadProposedStations, loadStations, stationsPath, takesNewStations } from './station.ts';
import { describePollingPhase, StationActions, StationList } from './stations.page.tsx';

export async function renderStationsSection(visit: Visit, row: ProposalRow) {
  if (row.frozenAt === null || row.meeting !== null) return null;
  const words = visit.words.polling.stations;
  const stations = await loadStations(visit, row);
  const isOpen = takesNewStations(row) && maySee(visit.viewer, ['community']);
  const isWaiting = isOpen && (await loadProposedStations(visit, row)).length > 0;
  const mayEndCount = pollingPhaseOf(row) === 'counting' && visit.actsAs('steward');
  if (stations.length === 0 && !isWaiting && !mayEndCount) return null;
  return (
    <Section class="procedure" title={words.title}>
      {stations.length > 0 && pollingPhaseOf(row) === 'counting' && <p>{describePollingPhase(visit, row)}</p>}
      <StationList visit={visit} row={row} stations={stations} />
      {isWaiting && (
        <p class="wait">
          <a href={visit.to(stationsPath(row.key))}>{words.oneWaits}</a>
        </p>
      )}
      {stations.length === 0 && !isWaiting && <p class="soft">{words.none}</p>}
      <StationActions visit={visit} row={row} stations={stations} />
    </Section>
  );
}
