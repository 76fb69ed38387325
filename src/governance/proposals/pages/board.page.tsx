import type { Outcome } from '#community';
import {
  certifiedCountsOf,
  isVotingOpen,
  listProposals,
  type Certificate,
  type GovernanceTables,
  type ProposalRow,
  type SessionRow,
} from '#governance';
import type { Page } from '#runtime';
import { seesAllDecisions } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { SearchForm } from '#web/kit/find.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import type { Board, Group, BoardEntry } from './board.ts';
import { describeDisputeStatus, describeVoteOpening, describeProposalState } from './state.ts';

/**
 * Summarises a proposal's status in one line. With `tables`, the line also says whether what the proposal enacted is
 * still in force.
 */
export function describeProposalStatus(visit: Visit, row: ProposalRow, tables?: GovernanceTables): string {
  const { decisions } = visit.words;
  const { say } = visit;
  const { state, closesAt, outcome, certificate } = row;
  const stateSentence = `${describeProposalState(visit, row, tables)}.`;
  if (isVotingOpen(row) && closesAt !== null)
    return `${state === 'voting' ? '' : `${stateSentence} `}${decisions.until({ when: visit.formatDeadline(closesAt) })}`;
  if (state === 'frozen') return describeVoteOpening(visit, row);
  if (certificate === null)
    return `${stateSentence} ${decisions.by({ name: visit.name(row.proposer) })}, ${say.day(row.draftedAt)}.`;
  const counts = certifiedCountsOf(certificate as Certificate);
  return [
    stateSentence,
    state === 'failed' && outcome !== 'NotApproved' && decisions.outcome[outcome as Outcome],
    'yes' in counts &&
      `${decisions.counted({ yes: say.number(counts.yes), no: say.number(counts.no), abstain: say.number(counts.abstain) })}.`,
    describeDisputeStatus(visit, row),
  ]
    .filter(Boolean)
    .join(' ');
}

interface BoardContext {
  readonly visit: Visit;
  readonly tables: GovernanceTables;
}

function ProposalList({ visit, tables, rows }: BoardContext & { readonly rows: readonly BoardEntry[] }) {
  return (
    <ul class="news">
      {rows.map(({ row, isAwaited }) => (
        <li>
          <a href={visit.to(`/proposals/${row.key}`)}>{row.title}</a>
          <span>{describeProposalStatus(visit, row, tables)}</span>
          {isAwaited && <span class="wait">{visit.words.decisions.yourVoteMissing}</span>}
        </li>
      ))}
    </ul>
  );
}

function SearchResults({ visit, tables, found: { rows, next } }: BoardContext & { readonly found: Page<ProposalRow> }) {
  const {
    words: { decisions },
    query,
  } = visit;
  const { search = '' } = query;
  return (
    <>
      <h2>{search === '' ? decisions.all : decisions.found({ count: rows.length, search })}</h2>
      {rows.length > 0 && (
        <ProposalList visit={visit} tables={tables} rows={rows.map((row) => ({ row, isAwaited: false }))} />
      )}
      <Pager
        visit={visit}
        next={next}
        path="/proposals"
        query={{ search: search || undefined }}
        param="after"
        label={decisions.more}
        class="foot"
      />
    </>
  );
}

const GROUP_ORDER: readonly Group[] = [
  'open',
  'called',
  'toAdmit',
  'talked',
  'drafts',
  'counting',
  'waiting',
  'decided',
];

interface BoardPageProps extends BoardContext {
  readonly board: Board;
  readonly found: Page<ProposalRow> | undefined;
  /** The session in progress, or else the next one. */
  readonly session: SessionRow | undefined;
}

export function BoardPage({ visit, tables, board, found, session }: BoardPageProps) {
  const {
    words: { decisions, sessions },
  } = visit;
  const canPropose = visit.viewer.member && !visit.isPast;
  const { headline } = decisions;
  const seesAll = seesAllDecisions(visit.viewer);
  const isEmpty = listProposals(tables, visit.viewer, { limit: 1 }).rows.length === 0;
  return (
    <>
      {seesAll ? (
        <h1>
          <b>{headline.open({ count: board.open.length })}</b>{' '}
          {board.talked.length > 0 && headline.discussed({ count: board.talked.length })}
        </h1>
      ) : (
        <h1>{decisions.arePrivate}</h1>
      )}
      {seesAll && isEmpty && <p class="big">{decisions.none}</p>}
      {!seesAll && visit.viewer.person === undefined && (
        <div class="acts">
          <ButtonLink href={visit.signInPath}>{visit.words.frame.signIn}</ButtonLink>
        </div>
      )}
      {canPropose && (
        <div class="acts">
          <ButtonLink href="/proposals/new">{decisions.propose}</ButtonLink>
        </div>
      )}
      <p class="foot">
        <a href={visit.to('/protocols')}>{decisions.inForce}</a>
        <a href={visit.to('/charter')}>{decisions.charter}</a>
        {seesAll && <a href={visit.to('/sessions')}>{sessions.title}</a>}
        {canPropose && <a href="/delegations">{decisions.delegating.title}</a>}
      </p>
      {!isEmpty && <SearchForm visit={visit} label={decisions.search} />}
      {session && (
        <p class="lead">
          <a href={visit.to(`/sessions/${session.key}`)}>
            {sessions.nextOne({
              title: session.title,
              when: visit.formatDayAndTime(session.beginsAt),
              isOpen: session.state === 'open',
            })}
          </a>
        </p>
      )}
      <div class="board">
        {found ? (
          <SearchResults visit={visit} tables={tables} found={found} />
        ) : (
          GROUP_ORDER.map(
            (group) =>
              board[group].length > 0 && (
                <>
                  <h2>{decisions[group]}</h2>
                  <ProposalList visit={visit} tables={tables} rows={board[group]} />
                </>
              ),
          )
        )}
        {!found && !isEmpty && (
          <p class="foot">
            <a href={visit.to('/proposals?all=1')}>{decisions.all}</a>
          </p>
        )}
        {!isEmpty && <SpreadsheetLink visit={visit} list="/proposals" filters={['search']} />}
      </div>
    </>
  );
}
