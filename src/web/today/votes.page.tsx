// On the dashboard: the open votes, and how they stand.
import { RollBarWithCounts, RollBar, TurnoutBar } from '../kit/roll.tsx';
import { describeTurningPoint } from '../kit/turning.ts';
import type { Visit } from '../visit.ts';
import type { VoteShown } from './votes.ts';

interface Props {
  readonly visit: Visit;
  readonly votes: readonly VoteShown[];
  readonly isWall: boolean;
}

const MOST_OTHERS = 2;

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

export function Votes({ visit, votes, isWall }: Props) {
  const { today } = visit.words;
  const [first, ...others] = votes;
  if (!first) return null;
  const listed = others.slice(0, MOST_OTHERS);
  const titleOf = ({ title, proposal }: VoteShown) =>
    isWall ? <b>{title}</b> : <a href={visit.to(`/proposals/${proposal}`)}>{title}</a>;
  return (
    <section>
      <h2>{titleOf(first)}</h2>
      <p class="soft">{today.closes({ when: visit.formatDeadline(first.closesAt) })}</p>
      <Standing visit={visit} vote={first} />
      {listed.length > 0 && (
        <ul class="votes">
          {listed.map((vote) => (
            <li>
              <span>{titleOf(vote)}</span>
              <span class="soft">{today.closes({ when: visit.formatDeadline(vote.closesAt) })}</span>
              {vote.bar && <RollBar visit={visit} vote={{ ...vote.bar, quorum: undefined }} />}
            </li>
          ))}
        </ul>
      )}
      {!isWall && others.length > listed.length && (
        <p class="foot">
          <a href={visit.to('/proposals')}>{today.more({ count: others.length - listed.length })}</a>
        </p>
      )}
    </section>
  );
}
