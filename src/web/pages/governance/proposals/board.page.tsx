// The tabs Open and Decided, and the list of all proposals.
import type { ComponentChildren } from 'preact';
import type { Page } from '#runtime';
import { seesAllDecisions, readsCommunity, hasPrivatePast } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { SearchForm } from '#web/kit/find.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Badge, List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import { countStandingComments, type CommentTables } from '#governance/deliberation/comments.queries.ts';
import { hasVoted } from '#governance/protocol-status/awaiting.queries.ts';
import {
  certifiedCountsOf,
  isVotingOpen,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import type { RecordTables } from '#governance/sessions/records/standing.ts';
import { describeRecordInPlaceOf } from '../council-table/standing.ts';
import { describeNoWinner, nameWinners, optionTitleLookup } from '../counting/count.ts';
import { findDecidingVote, type Board, type BoardEntry, type DecidedEntry, type Group } from './board.ts';
import { hasMissedSeat } from './seating.ts';
import { describeDisputeStatus, describeVoteOpening, describeProposalState, proposalStageOf } from './state.ts';
import { isForCouncil } from '#community';
import { toldOutcomeOf } from '#governance/proposal-state/certificate.ts';
import { ProposalTitle } from './title.tsx';

const describeProposer = (visit: Visit, { proposer, draftedAt }: ProposalRow): string =>
  `${visit.words.decisions.by({ name: visit.name(proposer) })}, ${visit.say.day(draftedAt)}.`;

/** Puts a word on the council before the line about one of its proposals. */
const withBody = ({ words: { council } }: Visit, row: ProposalRow, line: string): string =>
  isForCouncil(row) && row.certificate === null ? `${council.decides} ${line}` : line;

const describeIdea = (visit: Visit, { proposer, draftedAt }: ProposalRow): string =>
  `${visit.words.decisions.ideas.by({ name: visit.name(proposer) })}, ${visit.say.day(draftedAt)}.`;

/** The figures or the winner of a certified vote, and whether it is disputed. */
function describeResult(visit: Visit, row: ProposalRow): string {
  const { say } = visit;
  const { decisions } = visit.words;
  const { state, elected, winners, certificate } = row;
  if (!certificate) return '';
  const { outcome } = certificate;
  const counts = certifiedCountsOf(certificate);
  return [
    certificate.council && visit.words.council.voted,
    state === 'failed' && outcome !== 'NotApproved' && decisions.outcome[toldOutcomeOf(certificate)],
    outcome === 'NotApproved' && 'election' in certificate && describeNoWinner(visit, row.measure),
    'yes' in counts
      ? `${decisions.counted({ yes: say.number(counts.yes), no: say.number(counts.no) })}.`
      : winners && (winners.length > 1 || winners.some((code) => hasMissedSeat(visit, row, code)))
        ? nameWinners(visit, row, winners)
        : elected !== null && decisions.winner({ title: optionTitleLookup(visit, row)(elected) }),
    describeDisputeStatus(visit, row),
  ]
    .filter(Boolean)
    .join(' ');
}

/**
 * Summarises a proposal's status in one line. With `tables`, the line also says whether what the proposal enacted is
 * still in force.
 */
export const describeProposalStatus = (visit: Visit, row: ProposalRow, tables?: GovernanceTables): string =>
  withBody(visit, row, describeProgress(visit, row, tables));

function describeProgress(visit: Visit, row: ProposalRow, tables?: GovernanceTables): string {
  const { decisions } = visit.words;
  const { state, closesAt, certificate } = row;
  const stateSentence = `${describeProposalState(visit, row, tables)}.`;
  if (isVotingOpen(row) && closesAt !== null)
    return `${state === 'voting' ? '' : `${stateSentence} `}${decisions.until({ when: visit.formatDeadline(closesAt) })}`;
  if (state === 'draft') return describeIdea(visit, row);
  if (state === 'frozen') return describeVoteOpening(visit, row);
  return `${stateSentence} ${certificate === null ? describeProposer(visit, row) : describeResult(visit, row)}`.trim();
}

interface BoardContext {
  readonly visit: Visit;
  readonly tables: GovernanceTables;
}

/** States that their group's heading already names. */
const NAMED_BY_GROUP = ['submitted', 'deliberation'];

/** Tells only the reader, and only that they have voted: somebody may be looking over their shoulder. */
function VotedBadge({ visit: { viewer, words }, tables, row }: BoardContext & { readonly row: ProposalRow }) {
  if (viewer.person === undefined || !isVotingOpen(row) || !hasVoted(tables, row, viewer.person)) return null;
  return <Badge tone="good">{words.decisions.youVoted}</Badge>;
}

function OpenItem({ visit, tables, row, isAwaited }: BoardContext & BoardEntry) {
  const { vote } = visit.words.decisions;
  const href = visit.to(`/proposals/${row.key}`);
  const detail = NAMED_BY_GROUP.includes(row.state)
    ? withBody(visit, row, describeProposer(visit, row))
    : describeProposalStatus(visit, row, tables);
  return (
    <ListItem title={<ProposalTitle row={row} />} href={href} detail={detail}>
      {isAwaited && !visit.isPast && (
        <ButtonLink variant="secondary" href={href}>
          {vote}
          <span class="unseen">: {row.title}</span>
        </ButtonLink>
      )}
      <VotedBadge visit={visit} tables={tables} row={row} />
    </ListItem>
  );
}

interface IdeaItemProps {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly comments: CommentTables;
}

function IdeaItem({ visit, row, comments }: IdeaItemProps) {
  const count = countStandingComments(comments, row.key);
  const discussion = visit.words.decisions.ideas.comments({ count, formatted: visit.say.number(count) });
  const detail = `${describeIdea(visit, row)} ${discussion}`;
  return <ListItem title={<ProposalTitle row={row} />} href={visit.to(`/proposals/${row.key}`)} detail={detail} />;
}

function DecidedItem({ visit, tables, row, decidedAt }: BoardContext & DecidedEntry) {
  const { state: states, fate } = visit.words.decisions;
  const state = describeProposalState(visit, row, tables);
  const stage = proposalStageOf(tables, row);
  const badge =
    stage === 'done' ? (
      <Badge tone="good">{state === fate.inForce ? state : states.passed}</Badge>
    ) : (
      row.state === 'failed' && <Badge>{state}</Badge>
    );
  // Other states take more words than a badge has room for.
  const detail = `${visit.say.day(decidedAt)}. ${badge ? '' : `${state}. `}${describeResult(visit, row)}`;
  return (
    <ListItem title={<ProposalTitle row={row} />} href={visit.to(`/proposals/${row.key}`)} detail={detail}>
      {badge}
    </ListItem>
  );
}

/** For a reader who sees only the decisions that involve them. */
export const PrivateHeadline = ({ visit: { viewer, words, signInPath } }: { readonly visit: Visit }) => (
  <Headline actions={viewer.person === undefined && <ButtonLink href={signInPath}>{words.frame.signIn}</ButtonLink>}>
    {words.decisions.arePrivate}
  </Headline>
);

interface BoardHeadlineProps extends BoardContext {
  readonly detail?: string | false;
  readonly children: ComponentChildren;
}

function BoardHeadline({ visit, tables, detail, children }: BoardHeadlineProps) {
  const { viewer, community, isPast } = visit;
  const { decisions } = visit.words;
  if (!seesAllDecisions(viewer)) return <PrivateHeadline visit={visit} />;
  const canPropose = viewer.member && !isPast;
  const hasAny = tables.proposal.count(readsCommunity(viewer) ? {} : { shown: 'public' }) > 0;
  const actions = (
    <>
      {canPropose && <ButtonLink href="/proposals/new">{decisions.propose}</ButtonLink>}
      {canPropose && (
        <ButtonLink variant="secondary" href="/proposals/idea">
          {decisions.ideas.share.title}
        </ButtonLink>
      )}
      <More visit={visit}>
        {canPropose && community?.rules.delegation?.allowed && <a href="/delegations">{decisions.delegating.link}</a>}
        {hasAny && !visit.query['all'] && <a href={visit.to('/proposals?all=1')}>{decisions.all}</a>}
        {hasAny && <SpreadsheetLink visit={visit} list="/proposals" />}
      </More>
    </>
  );
  return (
    <Headline detail={hasAny ? detail : decisions.none} actions={(canPropose || hasAny) && actions}>
      {children}
    </Headline>
  );
}

const GROUP_ORDER: readonly Group[] = ['open', 'called', 'counting', 'recorded', 'toAdmit', 'talked', 'drafts'];

interface OpenPageProps extends BoardContext {
  readonly board: Board;
  readonly comments: CommentTables;
}

export function OpenPage({ visit, tables, board, comments }: OpenPageProps) {
  const { decisions } = visit.words;
  const { headline } = decisions;
  const detail = board.talked.length > 0 && headline.discussed({ count: board.talked.length });
  return (
    <>
      <BoardHeadline visit={visit} tables={tables} detail={detail}>
        <b>{headline.open({ count: board.open.length })}</b>
      </BoardHeadline>
      {GROUP_ORDER.filter((group) => board[group].length > 0).map((group) => (
        <Section title={group === 'recorded' ? visit.words.councilTable.recordedVotes : decisions[group]}>
          <List>
            {board[group].map((entry) =>
              group === 'drafts' ? (
                <IdeaItem visit={visit} row={entry.row} comments={comments} />
              ) : (
                <OpenItem visit={visit} tables={tables} {...entry} />
              ),
            )}
          </List>
        </Section>
      ))}
    </>
  );
}

interface DecidedProps extends BoardContext {
  readonly decided: Page<DecidedEntry>;
  /** What meetings agreed lately. */
  readonly agreed: ComponentChildren;
}

export function DecidedPage({ visit, tables, decided, agreed }: DecidedProps) {
  const { decisions } = visit.words;
  const { say } = visit;
  const count = tables.milestone.count({ what: 'vote-decided' });
  const [first, rest] = hasPrivatePast(visit.viewer)
    ? decisions.headline.opened
    : decisions.headline.decided({ count, formatted: say.number(count) });
  return (
    <>
      <BoardHeadline visit={visit} tables={tables}>
        <b>{first}</b> {rest}
      </BoardHeadline>
      {(decided.rows.length > 0 || agreed) && <SearchForm visit={visit} label={decisions.search} />}
      {agreed}
      {decided.rows.length > 0 && (
        <section>
          {agreed && <h2>{visit.words.minutes.all.voted}</h2>}
          <List>
            {decided.rows.map((entry) => (
              <DecidedItem visit={visit} tables={tables} {...entry} />
            ))}
          </List>
        </section>
      )}
      <Pager
        visit={visit}
        next={decided.next}
        query={{ show: 'decided' }}
        param="after"
        label={decisions.more}
        button
      />
    </>
  );
}

interface AllProps extends BoardContext {
  readonly records: RecordTables;
  readonly all: Page<ProposalRow>;
}

export function AllPage({ visit, tables, records, all: { rows, next } }: AllProps) {
  const { decisions } = visit.words;
  return (
    <>
      <BoardHeadline visit={visit} tables={tables}>
        <b>{decisions.all}</b>
      </BoardHeadline>
      {rows.length > 0 && (
        <section>
          <List>
            {rows.map((row) => {
              const vote = findDecidingVote(tables, row);
              return vote ? (
                <DecidedItem visit={visit} tables={tables} row={row} decidedAt={vote.at} />
              ) : (
                <ListItem
                  title={<ProposalTitle row={row} />}
                  href={visit.to(`/proposals/${row.key}`)}
                  detail={describeRecordInPlaceOf(visit, records, row) ?? describeProposalStatus(visit, row)}
                >
                  <VotedBadge visit={visit} tables={tables} row={row} />
                </ListItem>
              );
            })}
          </List>
        </section>
      )}
      <Pager visit={visit} next={next} query={{ all: 1 }} param="after" label={decisions.more} button />
    </>
  );
}
