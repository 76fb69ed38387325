import type { ComponentChildren } from 'preact';
import type { Task } from '#personal/my-page';
import { seesAllDecisions } from '#kernel';
import { shortenToExcerpt } from '../kit/excerpt.ts';
import { Phrase } from '../kit/phrase.tsx';
import { RollBar } from '../kit/roll.tsx';
import { UserText } from '../kit/written.tsx';
import { RequestMaterialLink } from '#custody/handovers/pages/ask-link.tsx';
import { ownFacilityLinks } from '#custody/runs/pages/facilities/own-facility-links.ts';
import type { Visit } from '../visit.ts';
import { Clocks } from './dashboard.page.tsx';
import { type Decided } from './news.ts';
import type { OutsideShown } from './outside.ts';
import { greeting, TaskList } from './tasks.page.tsx';
import { certifiedBar, type PublicShown } from './visitors.ts';

/** On a wall so many have room. */
const MOST_ON_WALL = 3;

function InForce({
  visit,
  inForce,
  isWall = false,
}: {
  readonly visit: Visit;
  readonly inForce: PublicShown['inForce'];
  readonly isWall?: boolean;
}) {
  const {
    words: { today },
    say,
  } = visit;
  return (
    <section>
      <h2>{today.inForce}</h2>
      {inForce.length === 0 && <p class="soft">{today.nothingInForce}</p>}
      <ul class="news">
        {inForce.slice(0, isWall ? MOST_ON_WALL : undefined).map(({ protocol, title, prose, enactedAt }) => (
          <li>
            {isWall ? <b>{title}</b> : <a href={visit.to(`/protocols/${protocol}`)}>{title}</a>}
            <span>{visit.words.people.said({ text: shortenToExcerpt(prose) })}</span>
            <span class="small">{today.since({ day: say.day(enactedAt) })}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** With the count that everybody can check. */
function Results({
  visit,
  decided,
  isWall,
}: {
  readonly visit: Visit;
  readonly decided: readonly Decided[];
  readonly isWall: boolean;
}) {
  const {
    words: { today },
  } = visit;
  return (
    <section>
      <h2>{today.lately}</h2>
      {decided.length === 0 && <p class="soft">{today.noNews}</p>}
      <ul class="votes">
        {decided.map((one) => {
          const bar = certifiedBar(one);
          return (
            <li>
              {isWall ? <b>{one.title}</b> : <a href={visit.to(one.to)}>{one.title}</a>}
              <span class="soft">{one.line}</span>
              {bar && <RollBar visit={visit} vote={bar} />}
            </li>
          );
        })}
      </ul>
    </section>
  );
}

function OpenVotes({
  visit,
  votes,
  isWall,
}: {
  readonly visit: Visit;
  readonly votes: PublicShown['votes'];
  readonly isWall: boolean;
}) {
  const {
    words: { today },
  } = visit;
  if (votes.length === 0 && !seesAllDecisions(visit.viewer)) return null;
  return (
    <section>
      <h2>{votes.length === 0 ? today.noVotes : today.upForVote}</h2>
      <ul class="news">
        {votes.map(({ proposal, title, closesAt }) => (
          <li>
            {isWall ? <b>{title}</b> : <a href={visit.to(`/proposals/${proposal}`)}>{title}</a>}
            <span>{today.closes({ when: visit.formatDeadline(closesAt) })}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** How somebody comes in, or what an applicant waits for. */
function Joining({ visit }: { readonly visit: Visit }) {
  const {
    words: { today, frame },
    viewer,
    people,
  } = visit;
  const status = viewer.person === undefined ? undefined : people.member.get(viewer.person)?.status;
  if (status === 'applied')
    return (
      <section>
        <h2>{today.applied}</h2>
        <p>{today.appliedNext}</p>
      </section>
    );
  return (
    <section>
      <h2>{today.join}</h2>
      <p>{today.howToJoin}</p>
      {viewer.person === undefined && (
        <p class="foot">
          <a href={visit.signInPath}>{frame.signIn}</a>
        </p>
      )}
    </section>
  );
}

export function Visitors({
  visit,
  shown,
  isWall,
  gatherings,
}: {
  readonly visit: Visit;
  readonly shown: PublicShown;
  readonly gatherings: ComponentChildren;
  readonly isWall: boolean;
}) {
  const {
    words: { today },
    say,
    community,
  } = visit;
  return (
    <>
      <p class="when">
        {say.full(say.now)}, {say.time(say.now)}
      </p>
      <h1>
        <Phrase of={today.whatItIs({ name: community?.name ?? '' })} />
      </h1>
      <UserText class="big quote">
        {visit.words.people.said({ text: shortenToExcerpt(community?.charterText ?? '', 320) })}
      </UserText>
      <div class="two">
        <div>
          {gatherings}
          {seesAllDecisions(visit.viewer) && <Results visit={visit} decided={shown.decided} isWall={isWall} />}
          {!isWall && <InForce visit={visit} inForce={shown.inForce} />}
        </div>
        <div>
          <OpenVotes visit={visit} votes={shown.votes} isWall={isWall} />
          {shown.clocks.length > 0 && <Clocks visit={visit} clocks={shown.clocks} isWall={isWall} />}
          {!isWall && !visit.isPast && <Joining visit={visit} />}
        </div>
      </div>
      {isWall && <InForce visit={visit} inForce={shown.inForce} isWall />}
    </>
  );
}

/** For who acts for a party from outside. */
export function Outside({
  visit,
  tasks,
  own,
  shown,
}: {
  readonly visit: Visit;
  readonly tasks: readonly Task[];
  readonly own: OutsideShown;
  readonly shown: PublicShown;
}) {
  const {
    words: { today },
    say,
    viewer,
  } = visit;
  const parties = say.list(own.parties.map((party) => visit.name(party)));
  const [name] = visit.name(viewer.person ?? '').split(' ');
  const facilities = ownFacilityLinks(visit);
  const answers = { ...today.answers, ended: () => visit.words.custody.handovers.loads.ended };
  return (
    <>
      <p class="when">
        {say.full(say.now)}, {say.time(say.now)}
      </p>
      <h1>
        {tasks.length > 0 ? (
          <Phrase of={greeting(visit, name ?? '', tasks)} />
        ) : (
          <Phrase of={today.nothingWaits({ parties })} />
        )}
      </h1>
      <TaskList visit={visit} tasks={tasks} />
      {facilities.length > 0 && (
        <p class="acts">
          {facilities.map(({ href, text }) => (
            <a class="btn line" href={href}>
              {text}
            </a>
          ))}
        </p>
      )}
      <RequestMaterialLink visit={visit} />
      <div class="two">
        <div>
          <section>
            <h2>{today.asked({ parties })}</h2>
            {own.asked.length === 0 && <p class="soft">{today.notAsked}</p>}
            <ul class="news">
              {own.asked.map(({ request, material, holder, state, at }) => (
                <li>
                  <a href={visit.to(`/requests/${request}`)}>{material}</a>
                  <span>
                    {answers[state]({ holder: visit.name(holder) })} · {say.day(at)}
                  </span>
                </li>
              ))}
            </ul>
          </section>
          <section>
            <h2>{today.refusedYou}</h2>
            {own.refused.length === 0 && <p class="soft">{today.nothingRefused}</p>}
            <ul class="news">
              {own.refused.map(({ attempt, material, quantity, at, because }) => (
                <li>
                  <a href={visit.to(`/refused-requests/${attempt}`)}>
                    {material}, {visit.formatQuantity(quantity)}
                  </a>
                  <span>{because && today.refusedBy({ rule: because })}</span>
                  <span class="small">{say.day(at)}</span>
                </li>
              ))}
            </ul>
            {own.refused.length > 0 && (
              <p class="foot">
                <a href={visit.to('/defence')}>{today.allRefusals}</a>
              </p>
            )}
          </section>
        </div>
        <div>
          <InForce visit={visit} inForce={shown.inForce} />
          <OpenVotes visit={visit} votes={shown.votes} isWall={false} />
        </div>
      </div>
    </>
  );
}

/** Before the founding, now or in the past that is read. */
export function NoCommunity({ visit }: { readonly visit: Visit }) {
  const {
    words: { today },
    isPast,
  } = visit;
  if (isPast) return <h1>{today.notYetThen}</h1>;
  return (
    <>
      <h1>
        <b>{today.notYet}</b>
      </h1>
      <p class="big">{today.notYetNext}</p>
      <p>
        <a class="btn" href="/founding">
          {today.found}
        </a>
      </p>
    </>
  );
}
