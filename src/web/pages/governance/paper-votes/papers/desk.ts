// Loads the data for an officer's desk while the polls are open: search results, and marks that need confirming.
import {
  admissionsOf,
  findMemberByRegisterId,
  personIdForNumber,
  possibleStoredNumbers,
  type CommunityTables,
} from '#community';
import { searchQueryOf } from '#web/kit/find.tsx';
import { findPeople } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { pollingView, stationKey } from '#governance/paper-votes/paper-votes.view.ts';
import { isOnProposalRoll, currentVoteKey } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { ballotKey } from '#governance/voting/vote-key.ts';
import type { MarkSays } from '#governance/voting/paper-mark.ts';
import type { AtStation } from './station.ts';

/**
 * The maximum number of search results, since a longer list would not help an officer at the desk. If the community has
 * fewer members than this, the desk lists them all without a search.
 */
export const MAX_VOTERS_FOUND = 20;
const RECENT_MARKS_SHOWN = 5;

type VoterState =
  | { readonly is: 'expected' | 'not-on-roll' | 'officer' }
  | { readonly is: 'marked'; readonly at: string }
  | { readonly is: 'elsewhere'; readonly station: string }
  /** One officer has marked the voter, or asked to remove the mark. */
  | { readonly is: 'stated'; readonly officer: string; readonly says: MarkSays };

export interface Voter {
  readonly id: string;
  readonly state: VoterState;
}

export interface Desk {
  readonly search: string;
  /**
   * The search results. If nothing was searched for, the list starts with the voters whom the reader has marked and no
   * other officer has confirmed.
   */
  readonly found: readonly Voter[];
  /** Marks made by another officer, for the reader to confirm. */
  readonly toConfirm: readonly Voter[];
  readonly latest: readonly Voter[];
}

const findByMemberNumber = (people: CommunityTables, registerKey: Uint8Array, number: string): string[] =>
  possibleStoredNumbers(number)
    .flatMap((form) => findMemberByRegisterId(people, personIdForNumber(registerKey, form)) ?? [])
    .slice(0, 1);

export async function loadOfficerDesk(
  visit: Visit,
  { row, station }: AtStation,
  registerKey: Uint8Array,
): Promise<Desk> {
  const { people, viewer } = visit;
  const [{ onPaper }, polling] = await Promise.all([visit.read(protocolStatusView), visit.read(pollingView)]);
  const vote = currentVoteKey(row);
  const here = { vote, station: station.code };

  function voterStateOf(id: string): VoterState {
    const mark = onPaper.get(ballotKey(vote, id));
    const stated = polling.statedMark.get(ballotKey(vote, id));
    if (mark && mark.station !== station.code)
      return { is: 'elsewhere', station: polling.station.get(stationKey(vote, mark.station))?.name ?? mark.station };
    const hasNoTwoOthers = station.officers.includes(id) && station.officers.length < 3;
    if (!mark && (id === viewer.person || hasNoTwoOthers)) return { is: 'officer' };
    if (stated?.station === station.code) return { is: 'stated', officer: stated.officer, says: stated.says };
    if (mark) return { is: 'marked', at: mark.markedAt };
    return { is: isOnProposalRoll(row, id, admissionsOf(people, id)) ? 'expected' : 'not-on-roll' };
  }
  const toVoters = (ids: readonly string[]): Voter[] =>
    [...new Set(ids)].map((id) => ({ id, state: voterStateOf(id) }));

  const search = searchQueryOf(visit);
  const byNumber = search === '' ? [] : findByMemberNumber(people, registerKey, search);
  const byName =
    search !== '' || people.member.count() < MAX_VOTERS_FOUND
      ? await findPeople(visit, search, undefined, MAX_VOTERS_FOUND)
      : [];
  const stated = [...polling.statedMark.scan(here)].filter(({ voter }) => voter !== viewer.person).toReversed();
  const own = stated.filter(({ officer }) => officer === viewer.person).map(({ voter }) => voter);
  const toConfirm = stated.filter(({ officer }) => officer !== viewer.person).map(({ voter }) => voter);
  const marked = onPaper
    .list({ where: here, order: 'newest', limit: RECENT_MARKS_SHOWN })
    .rows.map(({ voter }) => voter);
  const latest = marked.filter((id) => !stated.some(({ voter }) => voter === id));
  const found = [...byNumber, ...byName.map(({ id }) => id)];
  const others = found.filter((id) => !toConfirm.includes(id) && !latest.includes(id));
  return {
    search,
    found: toVoters(search === '' ? [...own, ...others] : found),
    toConfirm: toVoters(toConfirm),
    latest: toVoters(latest),
  };
}
