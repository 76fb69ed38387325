// A vote in the room, as the meeting's page, Today and the screen show it: the motion, the turnout and the result.
import { CharterTextChange } from '#web/pages/community/charter/text-change.tsx';
import type { Instant } from '#kernel';
import { formatTimeLeft } from '#web/kit/time-left.ts';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { findEarliestStart } from '#governance/proposal-state/earliest-start.ts';
import { describeMeasureEffects, writtenProseOf } from '../proposals/effect.ts';
import { describeVoteStanding } from '../proposals/proposal.ts';
import { VoteFigures } from '../proposals/standing.page.tsx';
import { describeProposalState, disputableUntil, explainWait, describeOvertaking } from '../proposals/state.ts';
import { runoffOf } from '#governance/proposal-state/measure.ts';
import type { GovernanceTables, ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { countMissingBallots } from '#governance/voting/early-close.queries.ts';
import { wasInterrupted, type RoomTables } from '#governance/room/room.queries.ts';
import { isUndecidedInRoom } from '#governance/proposal-state/certificate.ts';
import { DECIDED_STATES } from '#governance/proposal-state/machine.ts';
import { countPresent, describeMajorityOfAll, titleOfMotion, countCouncillorsPresent } from './room.ts';
import { hasReturnedForLeavers, renderCouncilVotes } from '../proposals/council.tsx';
import { compareWithProtocol, ProtocolChangeList } from '../proposals/protocol-changes.tsx';
import { ProposalConflicts } from '../proposals/conflicts.tsx';

export interface VoteProps {
  readonly visit: Visit;
  readonly tables: RoomTables;
  readonly row: ProposalRow;
}

/** A motion's title is the start of its words, which must not be shown twice. */
export function splitMotion(visit: Visit, row: ProposalRow): { readonly heading: string; readonly rest: string } {
  const prose = writtenProseOf(visit, row) ?? '';
  if (row.title !== titleOfMotion(prose)) return { heading: row.title, rest: prose };
  // A title that breaks off in mid-sentence is no heading.
  const [heading = ''] = prose.startsWith(row.title) ? [row.title] : prose.split('\n', 1);
  return { heading, rest: prose.slice(heading.length).trim() };
}

/** What is voted on, apart from its title. */
export function Wording({
  visit,
  tables,
  row,
  prose = writtenProseOf(visit, row),
}: VoteProps & { readonly prose?: string | undefined }) {
  const { measure } = row;
  const changes = compareWithProtocol(visit, tables.governance, row);
  const effects = changes ? [] : describeMeasureEffects(visit, measure, tables.governance, row);
  return (
    <div class="wording">
      {prose && <UserText>{prose}</UserText>}
      {measure.kind === 'change-charter-text' ? (
        <CharterTextChange visit={visit} change={measure} />
      ) : (
        effects.length > 0 && <p>{effects.join(' ')}</p>
      )}
      {changes && <ProtocolChangeList visit={visit} changes={changes} />}
      <ProposalConflicts visit={visit} tables={tables.governance} row={row} />
    </div>
  );
}

export function Countdown({ visit, until }: { readonly visit: Visit; readonly until: Instant }) {
  const seconds = Math.ceil(Math.max(0, visit.msUntil(until)) / 1_000);
  return (
    <b role="timer" data-seconds-left={seconds}>
      {formatTimeLeft(seconds)}
    </b>
  );
}

/** The time left and, on a page that keeps up with the ballots, how many have voted, but never how. */
export function Turnout({ visit, tables, row, isFollowed }: VoteProps & { readonly isFollowed: boolean }) {
  const { turnout, timeLeft } = visit.words.room;
  const cast = (row.rollSize ?? 0) - countMissingBallots(tables.governance, row);
  const session = row.room ?? '';
  const present = row.councillors
    ? countCouncillorsPresent(visit, tables, session, row.councillors)
    : countPresent(tables, session);
  return (
    <p class="turnout">
      {isFollowed && <span>{turnout({ cast, present })} </span>}
      <span>
        {timeLeft}: <Countdown visit={visit} until={row.closesAt ?? visit.now} />
      </span>
    </p>
  );
}

/** The result in a word or two. */
export function verdictOf(visit: Visit, row: ProposalRow): string {
  const { result } = visit.words.room;
  if (isUndecidedInRoom(row.outcome) || wasInterrupted(row)) return result.undecided;
  if (!DECIDED_STATES.includes(row.state)) return describeProposalState(visit, row);
  if (row.kind === 'choose-one') return result.elected;
  return row.outcome === 'passed' ? result.carried : result.notCarried;
}

/** What follows from a result, unless it is in effect already. */
export function describeConsequence(visit: Visit, tables: GovernanceTables, row: ProposalRow): string | undefined {
  const { result } = visit.words.room;
  const { state, outcome } = row;
  if (state === 'withdrawn') return result.withdrawn;
  if (wasInterrupted(row)) return `${result.interrupted} ${result.returned}`;
  if (hasReturnedForLeavers(visit, tables, row))
    return `${visit.words.council.leaversCouldHaveCarried} ${result.returned}`;
  if (outcome === 'NoMajorityOfAll') return `${describeMajorityOfAll(visit, row)} ${result.returned}`;
  if (outcome === 'NoQuorum') return runoffOf(row.measure) ? result.runoffReturned : result.returned;
  if (state === 'passed' && runoffOf(row.measure)) return result.withFirstRound;
  const overtaking = describeOvertaking(visit, tables, row);
  if (overtaking) return overtaking;
  const when = (state === 'contestable' || state === 'timelocked') && findEarliestStart(row);
  const isDisputable = disputableUntil(visit, row) !== null;
  return when ? result.takesEffect({ when: visit.formatDayAndTime(when), isDisputable }) : undefined;
}

export function Result({ visit, tables, row }: VoteProps) {
  if (wasInterrupted(row)) return <p>{describeConsequence(visit, tables.governance, row)}</p>;
  const standing = describeVoteStanding(visit, tables.governance, row);
  const wait = row.state === 'contestable' && explainWait(visit, row);
  const consequence = [wait, describeConsequence(visit, tables.governance, row)].filter(Boolean).join(' ');
  // The verdict above says so already.
  const isPlain = row.kind !== 'choose-one' && (row.outcome === 'passed' || row.outcome === 'NotApproved');
  return (
    <>
      {standing && (
        <VoteFigures visit={visit} standing={{ ...standing, verdict: undefined, ...(isPlain && { sentences: [] }) }} />
      )}
      {renderCouncilVotes(visit, tables.governance, row)}
      {consequence && <p>{consequence}</p>}
    </>
  );
}
