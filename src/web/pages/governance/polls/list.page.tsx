// The list of polls: the open ones, then the closed ones.
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { isPollOpen } from '#governance/polls/poll.ts';
import { withTally, type PollRow, type PollTables } from '#governance/polls/polls.queries.ts';
import { replyKey } from '#governance/polls/polls.view.ts';

export const describePollState = (visit: Visit, row: PollRow): string =>
  isPollOpen(row, visit.now)
    ? visit.words.polls.openUntil({ when: visit.formatDeadline(row.closesAt) })
    : visit.words.polls.closedOn({ day: visit.say.day(row.closesAt) });

export const mayTakePart = ({ viewer, isPast }: Visit): boolean => viewer.member && !isPast;

interface Props {
  readonly visit: Visit;
  readonly tables: PollTables;
  readonly open: Page<PollRow>;
  readonly closed: Page<PollRow>;
}

function renderPoll({ visit, tables }: Props, row: PollRow) {
  const { polls } = visit.words;
  const { replies: count } = withTally(tables, row);
  const href = visit.to(`/polls/${row.key}`);
  const detail = `${describePollState(visit, row)} ${polls.replies({ count, formatted: visit.say.number(count) })}`;
  const isAwaited = isPollOpen(row, visit.now) && !tables.reply.get(replyKey(row.key, visit.viewer.person ?? ''));
  return (
    <ListItem title={row.question} href={href} detail={detail}>
      {isAwaited && mayTakePart(visit) && (
        <ButtonLink variant="secondary" href={href}>
          {polls.answer}
          <span class="unseen">: {row.question}</span>
        </ButtonLink>
      )}
    </ListItem>
  );
}

export function PollListPage(props: Props) {
  const { visit, tables, open, closed } = props;
  const { polls } = visit.words;
  const ask = mayTakePart(visit) && <ButtonLink href="/polls/new">{polls.ask}</ButtonLink>;
  return (
    <>
      <Headline detail={polls.decidesNothing} actions={ask}>
        <Phrase of={polls.heading({ count: tables.poll.count({ state: 'open' }) })} />
      </Headline>
      {open.rows.length > 0 && (
        <section>
          <List>{open.rows.map((row) => renderPoll(props, row))}</List>
          <Pager visit={visit} next={open.next} param="open" class="acts" button />
        </section>
      )}
      {closed.rows.length > 0 && (
        <Section title={polls.earlier} id="closed">
          <List>{closed.rows.map((row) => renderPoll(props, row))}</List>
          <Pager visit={visit} next={closed.next} param="closed" anchor="closed" class="acts" button />
        </Section>
      )}
    </>
  );
}
