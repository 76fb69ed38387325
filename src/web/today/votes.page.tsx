// On Today: every open vote, once, with how it stands and whether it waits for the reader.
import type { Task } from '#personal/my-page';
import { shortenToExcerpt } from '../kit/excerpt.ts';
import { RollBarWithCounts, RollBar, TurnoutBar } from '../kit/roll.tsx';
import { describeTurningPoint } from '../kit/turning.ts';
import type { Visit } from '../visit.ts';
import { TaskCard } from './tasks.page.tsx';
import type { VoteShown } from './votes.ts';

interface Props {
  readonly visit: Visit;
  /** Those that wait for the reader come first. */
  readonly votes: readonly VoteShown[];
  /** The reader's task for the first vote. */
  readonly task: Task | undefined;
  readonly isWall: boolean;
}

/** Beyond these, only votes that wait for the reader are listed. */
const MOST_OTHERS = { wall: 2, page: 5 };

function Standing({ visit, vote }: { readonly visit: Visit; readonly vote: VoteShown }) {
  if (vote.bar)
    return (
      <>
        <RollBarWithCounts visit={visit} vote={vote.bar} />
        {vote.outlook && <p class="soft">{describeTurningPoint(visit, vote.outlook)}</p>}
      </>
    );
  return vote.turnout ? (
    <>
      <TurnoutBar visit={visit} {...vote.turnout} />
      <p class="soft">{visit.words.roll.secret}</p>
    </>
  ) : null;
}

function NoVotes({ visit }: { readonly visit: Visit }) {
  const { today } = visit.words;
  return (
    <section>
      <h2>{today.noVotes}</h2>
      <p class="soft">{today.noVotesYet}</p>
      {!visit.isPast && (
        <p class="acts">
          <a class="btn" href="/proposals/new">
            {visit.words.decisions.propose}
          </a>
        </p>
      )}
    </section>
  );
}

export function Votes({ visit, votes, task, isWall }: Props) {
  const { today, people } = visit.words;
  const [first, ...others] = votes;
  if (!first) return <NoVotes visit={visit} />;
  const listed = others.filter(({ isMine }, i) => isMine || i < MOST_OTHERS[isWall ? 'wall' : 'page']);
  const titleOf = ({ title, proposal }: VoteShown) =>
    isWall ? <b>{title}</b> : <a href={visit.to(`/proposals/${proposal}`)}>{title}</a>;
  return (
    <section class="open-votes">
      {task ? (
        <TaskCard visit={visit} task={task} />
      ) : (
        <>
          <h2>{titleOf(first)}</h2>
          <p class="soft">{today.closes({ when: visit.formatDeadline(first.closesAt) })}</p>
        </>
      )}
      {!isWall && (
        <p class="soft">
          {people.said({ text: shortenToExcerpt(first.prose) })} {visit.name(first.proposer)}
        </p>
      )}
      <Standing visit={visit} vote={first} />
      {listed.length > 0 && (
        <ul class="votes">
          {listed.map((vote) => (
            <li>
              <span class={vote.isMine ? 'wait' : undefined}>
                {titleOf(vote)}
                {vote.isMine && <span class="unseen"> {today.notVoted}</span>}
              </span>
              <span class="soft">{today.closes({ when: visit.formatDeadline(vote.closesAt) })}</span>
              {vote.bar && <RollBar visit={visit} vote={{ ...vote.bar, quorum: undefined }} />}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
