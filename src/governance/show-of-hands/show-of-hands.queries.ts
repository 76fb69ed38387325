// Queries about shows of hands, for pages and task lists.
import type { Rules } from '#community';
import { stationKey, type PollingTables, type StationProposal } from '../paper-votes/paper-votes.view.ts';
import { currentVoteKey, type GovernanceTables, type ProposalRow } from '../protocol-status/protocol-status.queries.ts';
import { isForShowOfHands } from './show-of-hands.ts';
import { TELLERS } from './tellers.ts';

/** Whether a proposal could still be frozen for a show of hands. */
export const canCallShowOfHands = (row: ProposalRow, rules: Rules): boolean =>
  rules.showOfHands === true && row.state === 'deliberation' && isForShowOfHands(row, rules);

export const awaitsShowOfHands = ({ state, meeting }: ProposalRow): boolean => state === 'frozen' && meeting !== null;

export const upcomingShowsOfHands = ({ proposal }: GovernanceTables): ProposalRow[] =>
  [...proposal.scan({ state: 'frozen' })].filter(awaitsShowOfHands);

export interface Tellers {
  /** Empty until they have been named. */
  readonly tellers: readonly string[];
  /** The latest nomination that is waiting for a second steward. */
  readonly proposed: StationProposal | undefined;
  /** The tellers who have entered a count. If both have, their counts differ. */
  readonly entered: readonly string[];
}

export function tellersOf({ station, proposedStation, counting }: PollingTables, row: ProposalRow): Tellers {
  const key = stationKey(currentVoteKey(row), TELLERS.station);
  const tellers = station.get(key)?.officers ?? [];
  const entered = counting.get(`${key}/${TELLERS.batch}`)?.officers ?? [];
  return {
    tellers,
    proposed: (proposedStation.get(key)?.proposals ?? []).at(-1),
    entered: entered.filter((one) => tellers.includes(one)),
  };
}

/** Who counted the hands last time. */
export const findLastTellers = ({ station }: PollingTables): readonly string[] =>
  station.list({ order: 'newest' }).rows.find((row) => row.station === TELLERS.station)?.officers ?? [];
