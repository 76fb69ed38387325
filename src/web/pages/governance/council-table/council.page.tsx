// The council on one sheet: who sits until when, its powers, and a year's decisions against each councillor's vote.
import {
  listStewardsInOffice,
  councilMajorityOf,
  hasCouncil,
  MIN_COUNCILLORS,
  listCouncillors,
  minimumHoldersOf,
} from '#community';
import { describeCharterRule } from '#web/pages/community/charter/sentences.ts';
import { addDays, dayOf, msOf } from '#kernel';
import { FiguresTable } from '#web/kit/figures-table.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import type { Named } from '#web/kit/members.ts';
import { sortByName } from '#web/kit/order.ts';
import { PrintButton } from '#web/kit/print-button.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { wonTermsOf } from '#governance/protocol-status/won-terms.queries.ts';
import { findEarliestStart } from '#governance/proposal-state/earliest-start.ts';
import { seatsOf } from '#governance/proposal-state/seats.ts';
import { describeCouncillorVote, TooFewCouncillors } from '../proposals/council.tsx';
import { describeProposalState } from '../proposals/state.ts';
import type { GovernanceTables } from '#governance/protocol-status/protocol-status.queries.ts';
import { PaperHead } from '../sessions/paper.tsx';
import { listCouncilVotes, type CouncilVote } from '#governance/council-table/council-votes.queries.ts';

const YEAR_IN_DAYS = 365;

interface Props {
  readonly visit: Visit;
  readonly tables: GovernanceTables;
}

/** The seats of the latest election that seated anybody who still sits, or as many as the council needs. */
function countSeats({ visit: { people, community }, tables }: Props): number {
  const elections = [...people.role.scan({ role: 'steward' })]
    .toSorted((a, b) => b.grantedAt.localeCompare(a.grantedAt))
    .flatMap(({ proposal }) => tables.proposal.get(proposal ?? '') ?? []);
  const elected = elections.map(({ measure }) => seatsOf(measure)).find((seats) => seats > 1) ?? 0;
  return Math.max(elected, MIN_COUNCILLORS, community ? minimumHoldersOf(community.rules, 'steward') : 0);
}

function Seats(props: Props) {
  const { visit } = props;
  const { people, now, say } = visit;
  const { page: words } = visit.words.councilTable;
  const stewards = [...people.role.scan({ role: 'steward' })];
  const describeTerm = ({ until, resting }: (typeof stewards)[number]): string => {
    const day = until === null ? '' : say.end.dayAndYear(until);
    const term = until === null ? words.noEnd : until <= now ? words.ranOut({ day }) : words.until({ day });
    return resting ? `${term} ${words.suspended}` : term;
  };
  const empty = countSeats(props) - listStewardsInOffice(people, now).length;
  return (
    <Section title={words.seats}>
      <List>
        {sortByName(stewards.map((one) => ({ ...one, id: one.person, name: visit.capitalisedName(one.person) }))).map(
          (one) => (
            <ListItem title={one.name} href={visit.to(`/members/${one.person}`)} detail={describeTerm(one)} />
          ),
        )}
      </List>
      {empty > 0 && <p>{words.empty({ count: empty })}</p>}
      {listCouncillors(people, now).length < MIN_COUNCILLORS && <TooFewCouncillors visit={visit} />}
      <Successors {...props} />
    </Section>
  );
}

/** Those who have been elected, and wait for their first day. */
function Successors({ visit, tables }: Props) {
  const waiting = (['contestable', 'timelocked'] as const).flatMap((state) => [...tables.proposal.scan({ state })]);
  return (
    <>
      {waiting.map((row) => {
        const names = visit.say.list(
          wonTermsOf(tables, row)
            .filter(({ role }) => role === 'steward')
            .map(({ person }) => visit.name(person))
            .toSorted(),
        );
        const start = findEarliestStart(row);
        return (
          names !== '' &&
          start && (
            <p>
              <a href={visit.to(`/proposals/${row.key}`)}>
                {visit.words.councilTable.page.elected({ names, day: visit.say.dayAndYear(start) })}
              </a>
            </p>
          )
        );
      })}
    </>
  );
}

/** What became of a vote, and how it was taken. */
export function describeCouncilResult(visit: Visit, tables: GovernanceTables, vote: CouncilVote): string {
  const { room, councilTable } = visit.words;
  const row = tables.proposal.require(vote.proposal);
  const record = vote.session === null ? undefined : tables.tableVote.get(vote.key)?.state;
  if (record && record !== 'counted') return councilTable.voided[record === 'disowned' ? 'Disowned' : 'TakenBack'];
  if (row.state === 'annulled' && row.round === vote.round) return councilTable.voided.Annulled;
  const verdict = vote.outcome === 'passed' ? room.result.carried : room.result.notCarried;
  const state = vote.stands && vote.outcome === 'passed' && describeProposalState(visit, row, tables);
  const names = visit.say.list(vote.witnesses.map((one) => visit.name(one)));
  const results = new Set([vote.stands ? verdict : room.result.undecided, state].filter(Boolean));
  return [...[...results].map((one) => `${one}.`), names && councilTable.page.atTable({ names })]
    .filter(Boolean)
    .join(' ');
}

export function listNamedCouncillors(visit: Visit, votes: readonly CouncilVote[]): readonly Named[] {
  const people = new Set(votes.flatMap((one) => one.votes.map(({ person }) => person)));
  return sortByName([...people].map((id) => ({ id, name: visit.capitalisedName(id) })));
}

function VoteTable({ visit, tables, votes }: Props & { readonly votes: readonly CouncilVote[] }) {
  const decision = {
    heading: visit.words.councilTable.page.decision,
    of: (vote: CouncilVote) => (
      <div>
        <a href={visit.to(`/proposals/${vote.proposal}`)}>{vote.title}</a>
        <small>
          {visit.say.dayAndYear(vote.decidedAt)}. {describeCouncilResult(visit, tables, vote)}
        </small>
      </div>
    ),
  };
  const councillors = listNamedCouncillors(visit, votes).map(({ id, name }) => ({
    heading: name,
    of(vote: CouncilVote) {
      const line = vote.votes.find(({ person }) => person === id);
      return line && describeCouncillorVote(visit, line);
    },
  }));
  return (
    <div class="wide">
      <FiguresTable rows={votes} columns={[decision, ...councillors]} />
    </div>
  );
}

export function CouncilPage(props: Props) {
  const { visit, tables } = props;
  const { say, community, people, now } = visit;
  const { page: words } = visit.words.councilTable;
  const to = dayOf(msOf(now), say.timeZone);
  const period = { from: addDays(to, 1 - YEAR_IN_DAYS), to };
  const votes = listCouncilVotes(tables, period, say.timeZone, people);
  const size = listCouncillors(people, now).length;
  const canDecide = size >= MIN_COUNCILLORS && hasCouncil(community?.rules);
  return (
    <div class="paper council">
      <PaperHead visit={visit} what={say.dayAndYear(now)} />
      <Headline
        detail={canDecide && visit.words.council.needs({ needed: councilMajorityOf(size).floor.n, size })}
        actions={<PrintButton text={visit.words.sessions.print} />}
      >
        <b>{words.title}</b>
      </Headline>
      <div class="two">
        <Seats {...props} />
        <Section title={words.powers}>
          <p>{community && describeCharterRule(visit, community.rules, 'council')}</p>
        </Section>
      </div>
      <Section
        title={words.decisions({ from: say.dayAndYear(say.noonOn(period.from)), to: say.dayAndYear(say.noonOn(to)) })}
      >
        {votes.length === 0 ? <p>{words.none}</p> : <VoteTable {...props} votes={votes} />}
        {votes.length > 0 && (
          <p class="foot no-print">
            <a href={visit.to(`/council/votes.xlsx?from=${period.from}&to=${to}`)}>
              {visit.words.readable.spreadsheet}
            </a>
          </p>
        )}
      </Section>
    </div>
  );
}
