// A poll's page: one list in which the reader ticks answers and sees who else did.
import type { Page } from '#runtime';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { ShareSection, type ChatMessage } from '../proposals/share.tsx';
import { isPollOpen } from '#governance/polls/poll.ts';
import {
  bestDatesOf,
  ticksOfMembers,
  type PollTables,
  type ReplyRow,
  type TalliedPoll,
} from '#governance/polls/polls.queries.ts';
import { describePollState, mayTakePart } from './list.page.tsx';

interface Props {
  readonly visit: Visit;
  readonly tables: PollTables;
  readonly poll: TalliedPoll;
  /** The replies whose names are shown. The totals always cover all of them. */
  readonly replies: Page<ReplyRow>;
  readonly own: ReplyRow | undefined;
  readonly message: ChatMessage | undefined;
}

function Answers({ visit, poll, replies, own, canTick }: Props & { readonly canTick: boolean }) {
  const { say, words } = visit;
  const namesOf = (keep: (ticked: readonly number[]) => boolean): string =>
    say.list(replies.rows.filter(({ ticked }) => keep(ticked)).map(({ person }) => visit.nameNotingIfLeft(person)));
  const unsuited = namesOf((ticked) => ticked.length === 0);
  const Row = canTick ? 'label' : 'div';
  return (
    <>
      {poll.answers.map((answer, i) => {
        const count = poll.ticks[i] ?? 0;
        const names = namesOf((ticked) => ticked.includes(i));
        return (
          <Row class="tick-box poll-answer">
            {canTick && <input type="checkbox" name="ticked[]:number" value={i} checked={own?.ticked.includes(i)} />}
            <span>
              <b>{poll.kind === 'dates' ? say.moment(answer) : answer}</b>
              {poll.replies > 0 && (
                <>
                  <svg class="share-of-ticks" aria-hidden>
                    <rect class="f-verdigris" width={`${(100 * count) / poll.replies}%`} height="100%" />
                  </svg>
                  <span class="hint">
                    {words.polls.suits({ count, formatted: say.number(count) })}
                    {names && `: ${names}`}
                  </span>
                </>
              )}
            </span>
          </Row>
        );
      })}
      {unsuited && <p>{words.polls.noneSuits({ names: unsuited })}</p>}
      <Pager visit={visit} next={replies.next} label={words.polls.moreNames} />
    </>
  );
}

function ReplyForm(props: Props & { readonly isMain: boolean }) {
  const { visit, poll, own, isMain } = props;
  const { polls } = visit.words;
  return (
    <section>
      <PostForm action={`/polls/${poll.key}/reply`}>
        <fieldset>
          <legend>
            <h2>{own ? polls.answered : polls.tick}</h2>
          </legend>
          <p class="hint">{own ? polls.changeHint : polls.tickHint}</p>
          <Answers {...props} canTick />
        </fieldset>
        <div class="acts">
          <button class={isMain ? 'btn' : 'btn line'}>{own ? polls.change : polls.send}</button>
        </div>
      </PostForm>
    </section>
  );
}

function BestDates({ visit, tables, poll, isMain }: Props & { readonly isMain: boolean }) {
  const { say, words } = visit;
  const ticks = ticksOfMembers(tables, visit.people, poll);
  const dates = bestDatesOf({ ...poll, ticks }, visit.now);
  if (dates.length === 0) return null;
  const variant = isMain && dates.length === 1 ? 'primary' : 'secondary';
  return (
    <Section title={words.polls.bestDates({ count: dates.length })} class="no-print">
      {ticks.some((count, i) => count !== poll.ticks[i]) && <p class="hint">{words.polls.withoutLeavers}</p>}
      <div class="acts">
        {dates.map((date) => (
          <ButtonLink variant={variant} href={`/sessions/new?beginsAt=${say.local(date)}&poll=${poll.key}`}>
            {words.polls.callMeeting({ when: say.moment(date) })}
          </ButtonLink>
        ))}
      </div>
    </Section>
  );
}

const CloseForm = ({ visit: { words }, poll }: Props) => (
  <section class="fold no-print">
    <details>
      <summary>{words.polls.close}</summary>
      <p>{words.polls.closeHint}</p>
      <ActionButton action={`/polls/${poll.key}/closure`} class="acts" variant="secondary">
        {words.polls.close}
      </ActionButton>
    </details>
  </section>
);

export function PollPage(props: Props) {
  const { visit, poll, own, message } = props;
  const { polls } = visit.words;
  const canReply = mayTakePart(visit) && isPollOpen(poll, visit.now);
  const isAuthor = poll.by === visit.viewer.person;
  const isSteward = mayTakePart(visit) && visit.viewer.roles.includes('steward');
  // Until somebody else has answered, the author's next step is to tell people.
  const isUnheard = isAuthor && poll.replies === (own ? 1 : 0);
  const detail = [
    polls.askedBy({ name: visit.name(poll.by) }),
    describePollState(visit, poll),
    polls.replies({ count: poll.replies, formatted: visit.say.number(poll.replies) }),
    polls.decidesNothing,
  ];
  return (
    <div class="poll">
      <Headline detail={detail.join(' ')}>
        <b>{poll.question}</b>
      </Headline>
      <ErrorSummary visit={visit} />
      {canReply ? (
        <ReplyForm {...props} isMain={!own && !isUnheard} />
      ) : (
        <Section title={polls.result}>
          <Answers {...props} canTick={false} />
        </Section>
      )}
      {isSteward && poll.kind === 'dates' && (
        <BestDates {...props} isMain={!canReply || (own !== undefined && !isUnheard)} />
      )}
      <ShareSection visit={visit} message={message} isMain={isUnheard} />
      {canReply && (isAuthor || isSteward) && <CloseForm {...props} />}
    </div>
  );
}
