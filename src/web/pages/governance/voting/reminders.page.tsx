// Shows who has not voted, whom a reminder reaches, and how to tell the others.
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import {
  isVotingOpen,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { countMissingBallots } from '#governance/voting/early-close.queries.ts';
import { nextReminderFrom, type Reminder } from '#governance/voting/reminder.ts';
import { ShareSection, type ChatMessage } from '../proposals/share.tsx';
import { MAX_COUNTED } from './reminders.ts';
import { VoterNames } from './voters.page.tsx';
import type { Voters } from './voters.ts';

interface RemindersPageData {
  readonly row: ProposalRow;
  /** How many people on the roll have not voted. */
  readonly missing: number;
  /** How many of them are not the reader. */
  readonly others: number;
  /** How many of those a reminder would reach. */
  readonly reached: number;
  readonly voters: Voters;
  /** The names of those in `voters` who can vote, but whom no reminder reaches. */
  readonly toTell: readonly string[];
  readonly last: Reminder | undefined;
  readonly message: ChatMessage | undefined;
}

interface Props {
  readonly visit: Visit;
  readonly seen: RemindersPageData;
}

export const mayRemind = ({ viewer }: Visit, row: ProposalRow): boolean =>
  isVotingOpen(row) &&
  row.room === null &&
  viewer.member &&
  (viewer.roles.includes('steward') || viewer.person === row.proposer);

/** The way here from the proposal's page. */
export function renderReminderOffer(visit: Visit, tables: GovernanceTables, row: ProposalRow) {
  if (visit.isPast || !mayRemind(visit, row) || countMissingBallots(tables, row) === 0) return null;
  return (
    <p class="acts remind no-print">
      <ButtonLink variant="secondary" href={`/proposals/${row.key}/reminders`}>
        {visit.words.reminders.link}
      </ButtonLink>
    </p>
  );
}

const isTooSoon = ({ visit, seen: { last } }: Props): boolean =>
  last !== undefined && visit.now < nextReminderFrom(last.at);

const canSend = (props: Props): boolean => !props.visit.isPast && props.seen.reached > 0 && !isTooSoon(props);

const mustTellSome = ({ seen: { reached, others } }: Props): boolean => reached < Math.min(others, MAX_COUNTED);

function describeReached({ visit: { words, say }, seen: { reached } }: Props): string {
  const { reaches, reachesMany, reachesNobody } = words.reminders;
  const formatted = say.number(reached);
  if (reached === 0) return reachesNobody;
  return reached === MAX_COUNTED ? reachesMany({ formatted }) : reaches({ count: reached, formatted });
}

/** Names the people whom no reminder reaches, if everybody who has not voted fits on this page. */
function describeOthers(props: Props): string {
  const { words, say } = props.visit;
  const { missing, voters, toTell } = props.seen;
  if (voters.rows.length < missing) return mustTellSome(props) ? words.reminders.tellMany : '';
  return toTell.length > 0 ? words.reminders.tellThese({ names: say.list(toTell) }) : '';
}

function ReminderSection(props: Props) {
  const { visit } = props;
  const { row, last, others } = props.seen;
  const words = visit.words.reminders;
  if (others === 0 && !last) return null;
  const next = last && nextReminderFrom(last.at);
  const comesAgain = next !== undefined && isTooSoon(props) && next < (row.closesAt ?? next);
  return (
    <section>
      {last && (
        <p>
          <b>{words.sent({ name: visit.capitalisedName(last.by), when: visit.formatDayAndTime(last.at) })}</b>{' '}
          {comesAgain && words.again({ when: visit.formatDayAndTime(next) })}
        </p>
      )}
      {others > 0 && <p>{`${describeReached(props)} ${describeOthers(props)}`}</p>}
      {canSend(props) && (
        <>
          <p class="soft">{words.once}</p>
          <ActionButton class="acts" action={`/proposals/${row.key}/reminders`} wide>
            {words.send}
          </ActionButton>
        </>
      )}
    </section>
  );
}

export function RemindersPage(props: Props) {
  const { visit } = props;
  const { row, missing, others, voters, last, message } = props.seen;
  const words = visit.words.reminders;
  const closes = words.closes({ when: visit.formatDeadline(row.closesAt ?? visit.now) });
  const tooSoon = last &&
    visit.refused?.rejection.name === 'RemindedRecently' && {
      text: words.tooSoon({ when: visit.formatDayAndTime(nextReminderFrom(last.at)) }),
    };
  return (
    <div class="slim voters">
      <p class="when">
        <a href={visit.to(`/proposals/${row.key}`)}>{row.title}</a>
      </p>
      <Headline detail={row.delegation !== null && missing > 0 ? `${closes} ${words.delegated}` : closes}>
        <b>{words.missing({ count: missing, formatted: visit.say.number(missing) })}</b>
      </Headline>
      <ErrorSummary visit={visit} {...tooSoon} />
      <ReminderSection {...props} />
      {others > 0 && <ShareSection visit={visit} message={message} isMain={mustTellSome(props) && !canSend(props)} />}
      {missing > 0 && <VoterNames visit={visit} voters={voters} none={words.nobodyFound} />}
      {mustTellSome(props) && <p class="soft">{words.alerts}</p>}
    </div>
  );
}
