// The votes that were decided in a period, with the turnout of each and of all together.
import { formatShare } from '#web/pages/chronicle/dashboards/wording.ts';
import { seesAllDecisions, type Period } from '#kernel';
import type { Page } from '#runtime';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { describePeriod } from '#web/kit/period.ts';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import type { ProposalWithVote } from '#governance/protocol-status/decided.queries.ts';
import type { VoteCount } from '#governance/protocol-status/votes.queries.ts';
import { PrivateHeadline } from './board.page.tsx';
import { toldOutcomeOf } from '#governance/proposal-state/certificate.ts';

interface Props {
  readonly visit: Visit;
  readonly period: Period;
  /** Of all pages. */
  readonly total: VoteCount;
  readonly votes: Page<ProposalWithVote>;
}

const formatTurnout = (visit: Visit, { voted, eligible }: Omit<VoteCount, 'votes'>) => ({
  turnout: formatShare(visit, voted / eligible),
  voted: visit.say.number(voted),
  eligible: visit.say.number(eligible),
});

function TurnoutHeadline({ visit, period, total }: Props) {
  const { turnout: words } = visit.words.decisions;
  const days = describePeriod(visit, period) ?? '';
  if (total.votes === 0) {
    const [first, rest] = words.none({ days });
    return (
      <Headline>
        <b>{first}</b> {rest}
      </Headline>
    );
  }
  const { turnout, ...cast } = formatTurnout(visit, total);
  const [first, rest] = words.headline({ days, count: total.votes, formatted: visit.say.number(total.votes), turnout });
  return (
    <Headline
      detail={words.cast(cast)}
      actions={
        <More visit={visit}>
          <SpreadsheetLink visit={visit} list="/proposals" filters={['from', 'to']} />
        </More>
      }
    >
      <b>{first}</b> {rest}
    </Headline>
  );
}

function VoteItem({ visit, row }: { readonly visit: Visit; readonly row: ProposalWithVote }) {
  const { decisions, disputes } = visit.words;
  const { decidedVote: vote } = row;
  const { turnout, ...cast } = formatTurnout(visit, vote);
  const isVoid = row.state === 'annulled' && row.round === vote.round;
  const detail = [
    `${visit.say.day(vote.decidedAt)}.`,
    vote.override && `${decisions.state['override-voting']}.`,
    decisions.turnout.voted(cast),
    isVoid
      ? disputes.voided
      : decisions.outcome[row.certificate && row.round === vote.round ? toldOutcomeOf(row.certificate) : vote.outcome],
  ];
  return (
    <ListItem title={vote.title} href={visit.to(`/proposals/${row.key}`)} detail={detail.filter(Boolean).join(' ')}>
      <b>{turnout}</b>
    </ListItem>
  );
}

export function TurnoutPage(props: Props) {
  const { visit, votes } = props;
  const { from, to } = visit.query;
  return (
    <>
      {seesAllDecisions(visit.viewer) ? <TurnoutHeadline {...props} /> : <PrivateHeadline visit={visit} />}
      {votes.rows.length > 0 && (
        <section>
          <List>
            {votes.rows.map((row) => (
              <VoteItem visit={visit} row={row} />
            ))}
          </List>
        </section>
      )}
      <Pager
        visit={visit}
        next={votes.next}
        query={{ from, to }}
        param="after"
        label={visit.words.decisions.more}
        button
      />
    </>
  );
}
