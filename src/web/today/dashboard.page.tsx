import type { ComponentChildren, VNode } from 'preact';
import { linkTo, Phrase } from '../kit/phrase.tsx';
import { NoEmailWarning } from '../kit/no-letters.tsx';
import { ConfirmEmailPrompt } from '../kit/unconfirmed.tsx';
import type { Visit } from '../visit.ts';
import { LastBackup, type BackupShown } from './backup.page.tsx';
import { deadlinePathOf, type UpcomingDeadline } from '#personal/my-page';
import type { DashboardShown } from './dashboard.ts';
import { GateSection } from './gate.page.tsx';
import { Guide } from './guide.page.tsx';
import { Protocols } from './protocols.page.tsx';
import { situationInWords } from './situation.ts';
import { StockSection } from './stream.page.tsx';
import { greeting, isBallot, OtherTasks, TaskList } from './tasks.page.tsx';
import { Votes } from './votes.page.tsx';

interface Of {
  readonly visit: Visit;
  readonly isWall: boolean;
}

/** What is going on. */
function Situation({ visit, shown, isWall }: Of & { readonly shown: Pick<DashboardShown, 'situation'> }) {
  return (
    <>
      {situationInWords(visit, shown.situation).map((sentence) => (
        <>
          <Phrase of={sentence} links={!isWall} />{' '}
        </>
      ))}
    </>
  );
}

function Heading({ visit, shown, isWall }: Of & { readonly shown: DashboardShown }) {
  const { say, viewer } = visit;
  const now = <Situation visit={visit} shown={shown} isWall={isWall} />;
  const [name] = (viewer.person === undefined ? '' : visit.name(viewer.person)).split(' ');
  const isGreeted = shown.tasks.length > 0 && !isWall;
  return (
    <>
      {viewer.member && !isWall && !visit.isPast && (
        <a class="to-alarm" href="/alarm">
          {visit.words.incidents.raise}
        </a>
      )}
      <p class="when">
        {say.full(say.now)}, {say.time(say.now)}
      </p>
      {isGreeted ? (
        <h1 class="greets">
          <span class="narrow">
            <Phrase of={greeting(visit, name ?? '', shown.tasks)} />
          </span>
          <span class="broad">{now}</span>
        </h1>
      ) : (
        <h1>{now}</h1>
      )}
    </>
  );
}

export function Clocks({ visit, clocks, isWall }: Of & { readonly clocks: readonly UpcomingDeadline[] }) {
  const {
    words: { today, time },
    say,
  } = visit;
  return (
    <section>
      <h2>{today.clocks}</h2>
      {clocks.length === 0 && <p class="soft">{today.noClocks}</p>}
      <ol class="clocks">
        {clocks.map((clock) => {
          const [number, unit] = time.clock(say.left(clock.at));
          const what = 'unratified' in clock && clock.unratified !== undefined ? 'unratified' : clock.what;
          const moment = (what === 'vote-opens' ? say : say.end).moment(clock.at);
          return (
            <li>
              <b>
                {number}
                <small>{unit}</small>
              </b>
              <span>
                <Phrase
                  of={today.runsOut[what]({ link: linkTo(visit.to(deadlinePathOf(clock))), title: clock.title })}
                  links={!isWall}
                />
                <br />
                <span class="soft">{moment}</span>
              </span>
            </li>
          );
        })}
      </ol>
    </section>
  );
}

const DAY = 86_400_000;

/** What was decided since the reader was here, or last. */
function News({
  visit,
  news: { since, decided },
  isWall = false,
}: {
  readonly visit: Visit;
  readonly news: DashboardShown['news'];
  readonly isWall?: boolean;
}): VNode {
  const {
    words: { today },
    say,
  } = visit;
  const isLongAgo = since !== undefined && visit.msUntil(since) < -8 * DAY;
  return (
    <section class="lately">
      <h2>{since === undefined ? today.lately : today.news({ since: isLongAgo ? say.day(since) : undefined })}</h2>
      {decided.length === 0 && <p class="soft">{today.noNews}</p>}
      <ul class="news">
        {decided.map((one) => (
          <li>
            {isWall ? <b>{one.title}</b> : <a href={visit.to(one.to)}>{one.title}</a>}
            <span>{one.line}</span>
          </li>
        ))}
      </ul>
      {!isWall && (
        <p class="foot">
          <a href={visit.to('/proposals')}>{today.allDecisions}</a>
        </p>
      )}
    </section>
  );
}

interface DashboardProps extends Of {
  readonly shown: DashboardShown;
  /** Whether to say that letters reach nobody. */
  readonly noLetters?: boolean;
  /** The reader's address, if it has yet to be confirmed. */
  readonly unconfirmed?: string | undefined;
  readonly backup?: BackupShown | undefined;
  readonly gatherings?: ComponentChildren;
}

/** One screen for all to see. */
function Wall({ visit, shown }: { readonly visit: Visit; readonly shown: DashboardShown }) {
  return (
    <>
      <Heading visit={visit} shown={shown} isWall />
      <div class="two">
        <div>
          {shown.votes.length === 0 ? (
            <News visit={visit} news={shown.news} isWall />
          ) : (
            <Votes visit={visit} votes={shown.votes} task={undefined} isWall />
          )}
        </div>
        <div>
          <Clocks visit={visit} clocks={shown.clocks} isWall />
        </div>
      </div>
      <GateSection visit={visit} gate={shown.gate} isWall />
    </>
  );
}

export function Dashboard({
  visit,
  shown,
  isWall,
  noLetters = false,
  unconfirmed,
  backup,
  gatherings,
}: DashboardProps) {
  if (isWall) return <Wall visit={visit} shown={shown} />;
  const { tasks, votes, clocks, guide, protocols, news, gate, stock } = shown;
  // Ballots are shown with their votes. Other tasks come first only if one of them is the most pressing.
  const others = tasks.filter((task) => !isBallot(task));
  const ballot =
    tasks[0] && isBallot(tasks[0]) ? tasks.find(({ href }) => href === `/proposals/${votes[0]?.proposal}`) : undefined;
  // A new community is shown its next steps instead of empty sections.
  const shows = (count: number): boolean => count > 0 || guide.length === 0;
  return (
    <>
      <Heading visit={visit} shown={shown} isWall={false} />
      {!ballot && <TaskList visit={visit} tasks={others} />}
      {unconfirmed !== undefined && <ConfirmEmailPrompt visit={visit} address={unconfirmed} />}
      <div class="two">
        <div>
          {shows(votes.length) && <Votes visit={visit} votes={votes} task={ballot} isWall={false} />}
          <Guide visit={visit} steps={guide} />
          {gatherings}
        </div>
        <div>
          {ballot && others.length > 0 && (
            <section>
              <h2>{visit.words.today.also}</h2>
              <OtherTasks visit={visit} tasks={others} />
            </section>
          )}
          {tasks.length > 0 && (
            <p class="says narrow">
              <Situation visit={visit} shown={shown} isWall={false} />
            </p>
          )}
          {shows(protocols.rows.length) && <Protocols visit={visit} {...protocols} />}
          {clocks.length > 0 && <Clocks visit={visit} clocks={clocks} isWall={false} />}
        </div>
      </div>
      {shows(news.decided.length) && <News visit={visit} news={news} />}
      {shows(gate.all) && <GateSection visit={visit} gate={gate} isWall={false} />}
      {shows(stock?.stock.kg ?? 0) && <StockSection visit={visit} {...stock} />}
      {noLetters && <NoEmailWarning visit={visit} />}
      {backup && <LastBackup visit={visit} {...backup} />}
    </>
  );
}
