// Shows who has not voted, whom a reminder reaches, and how to tell the others.
import {
  countMissingBallots,
  isVotingOpen,
  nextReminderFrom,
  type GovernanceTables,
  type ProposalRow,
  type Reminder,
} from '#governance';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import { ShareSection, type ChatMessage } from '../../proposals/pages/share.tsx';
import { MOST_COUNTED } from './reminders.ts';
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
  readonly last: Reminder | undefined;
  readonly message: ChatMessage | undefined;
}

interface Props {
  readonly visit: Visit;
  readonly seen: RemindersPageData;
}

export const mayRemind = ({ viewer }: Visit, row: ProposalRow): boolean =>
  isVotingOpen(row) && viewer.member && (viewer.roles.includes('steward') || viewer.person === row.proposer);

/** The way here from the proposal's page. */
export function renderReminderOffer(visit: Visit, tables: GovernanceTables, row: ProposalRow) {
  if (visit.isPast || !mayRemind(visit, row) || countMissingBallots(tables, row) === 0) return null;
  return (
    <p class="acts no-print">
      <ButtonLink variant="secondary" href={`/proposals/${row.key}/reminders`}>
        {visit.words.reminders.link}
      </ButtonLink>
    </p>
  );
}

const isTooSoon = ({ visit, seen: { last } }: Props): boolean =>
  last !== undefined && visit.now < nextReminderFrom(last.at);

const canSend = (props: Props): boolean => !props.visit.isPast && props.seen.reached > 0 && !isTooSoon(props);

function describeReached({ visit: { words, say }, seen: { reached, others } }: Props): string {
  const { reaches, reachesMany, reachesNobody, tellOthers } = words.reminders;
  const formatted = say.number(reached);
  if (reached === 0) return reachesNobody;
  if (reached === MOST_COUNTED) return reachesMany({ formatted });
  return `${reaches({ count: reached, formatted })} ${reached < others ? tellOthers : ''}`;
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
      {others > 0 && <p>{describeReached(props)}</p>}
      {canSend(props) && (
        <>
          <ActionButton action={`/proposals/${row.key}/reminders`} wide>
            {words.send}
          </ActionButton>
          <p class="soft">{words.once}</p>
        </>
      )}
    </section>
  );
}

export function RemindersPage(props: Props) {
  const { visit } = props;
  const { row, missing, others, reached, voters, last, message } = props.seen;
  const words = visit.words.reminders;
  const closes = words.closes({ when: visit.formatDeadline(row.closesAt ?? visit.now) });
  const tooSoon = last &&
    visit.refused?.rejection.name === 'RemindedRecently' && {
      text: words.tooSoon({ when: visit.formatDayAndTime(nextReminderFrom(last.at)) }),
    };
  const mustTellSome = reached < Math.min(others, MOST_COUNTED);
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
      {others > 0 && <ShareSection visit={visit} message={message} isMain={mustTellSome && !canSend(props)} />}
      {missing > 0 && <VoterNames visit={visit} voters={voters} none={words.nobodyFound} />}
      {mustTellSome && <p class="soft">{words.alerts}</p>}
    </div>
  );
}
