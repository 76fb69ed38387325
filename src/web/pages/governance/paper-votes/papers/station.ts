// Loads a vote's polling stations for the pages, with their progress and the reader's role at each.
import { maySee } from '#kernel';
import { loadProposalSubject } from '#web/pages/governance/proposals/subjects.ts';
import type { Visit } from '#web/visit.ts';
import {
  pollingView,
  stationKey,
  type StationProposal,
  type StationRow,
} from '#governance/paper-votes/paper-votes.view.ts';
import { pollingRejections } from '#governance/paper-votes/rejections.ts';
import { isVotingOpen, currentVoteKey, type ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';

export type PollingPhase = 'ahead' | 'voting' | 'counting' | 'over';

export function pollingPhaseOf(row: ProposalRow): PollingPhase {
  if (row.state === 'frozen') return 'ahead';
  if (isVotingOpen(row)) return 'voting';
  return row.state === 'canvass' ? 'counting' : 'over';
}

export const takesNewStations = (row: ProposalRow): boolean =>
  row.canvass !== null && ['ahead', 'voting'].includes(pollingPhaseOf(row));

export const stationsPath = (proposal: string): string => `/proposals/${proposal}/stations`;
export const stationPath = (proposal: string, station: string): string => `${stationsPath(proposal)}/${station}`;
export const batchPath = (proposal: string, station: string, batch: string): string =>
  `${stationPath(proposal, station)}/batches/${batch}`;

export interface StationOnPage {
  readonly code: string;
  readonly name: string;
  readonly href: string;
  readonly officers: readonly string[];
  /** True if the reader is one of the station's officers and is not browsing the past. */
  readonly isMine: boolean;
  readonly marked: number;
  readonly papers: number;
  readonly drawn: number;
}

async function toStationOnPage(visit: Visit, proposal: string, row: StationRow): Promise<StationOnPage> {
  const { vote, station, name, papers, drawn, officers } = row;
  return {
    code: station,
    name,
    href: stationPath(proposal, station),
    officers,
    isMine: !visit.isPast && officers.includes(visit.viewer.person ?? ''),
    marked: (await visit.read(protocolStatusView)).onPaper.count({ vote, station }),
    papers,
    drawn,
  };
}

/**
 * Loads a vote's polling stations. Returns none for a vote taken at a meeting: its tellers are stored as a station, but
 * the meeting's page shows them.
 */
export async function loadStations(visit: Visit, row: ProposalRow): Promise<StationOnPage[]> {
  if (row.meeting !== null) return [];
  const { station } = await visit.read(pollingView);
  return Promise.all(
    [...station.scan({ vote: currentVoteKey(row) })].map((one) => toStationOnPage(visit, row.key, one)),
  );
}

export type ProposedStation = StationProposal & { readonly station: string };

/**
 * Loads the stations that one steward has proposed and a second has yet to agree to. After the polls close, no station
 * can be added, so only proposals to change an existing station's officers are returned.
 */
export async function loadProposedStations(visit: Visit, row: ProposalRow): Promise<ProposedStation[]> {
  const phase = pollingPhaseOf(row);
  if (phase === 'over' || row.meeting !== null || !maySee(visit.viewer, ['community'])) return [];
  const { proposedStation, station: opened } = await visit.read(pollingView);
  return [...proposedStation.scan({ vote: currentVoteKey(row) })]
    .filter(({ key }) => phase !== 'counting' || opened.get(key))
    .flatMap(({ station, proposals }) => proposals.map((one) => ({ ...one, station })));
}

/**
 * Loads the station named in the URL.
 * @throws Rejection if there is no such station
 */
export async function loadStationSubject(visit: Visit) {
  const proposal = await loadProposalSubject(visit);
  const { row } = proposal;
  const found = (await visit.read(pollingView)).station.get(
    stationKey(currentVoteKey(row), visit.params['station'] ?? ''),
  );
  if (!found || row.meeting !== null) throw pollingRejections.NoSuchStation();
  const station = await toStationOnPage(visit, row.key, found);
  return { title: station.name, href: station.href, proposal, row, station };
}

export type AtStation = Awaited<ReturnType<typeof loadStationSubject>>;
