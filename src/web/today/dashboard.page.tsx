// The members' dashboard, and the same on a screen in the hall.
import type { UpcomingDeadline } from '#personal/my-page';
import { Headline } from '../kit/headline.tsx';
import { Phrase } from '../kit/phrase.tsx';
import { RollBar } from '../kit/roll.tsx';
import { Section } from '../kit/section.tsx';
import type { Visit } from '../visit.ts';
import { Columns } from './columns.page.tsx';
import { describeDeadline } from './coming-up.ts';
import type { DashboardShown } from './dashboard.ts';
import type { Decided } from './decided.ts';
import { GateSection } from './gate.page.tsx';
import { Protocols } from './protocols.page.tsx';
import { certifiedBar } from './public-dashboard.ts';
import { situationInWords } from './situation.ts';
import { StockSection } from './stream.page.tsx';
import { Votes } from './votes.page.tsx';

interface Of {
  readonly visit: Visit;
  readonly isWall: boolean;
}

export const WallClock = ({ visit: { say } }: { readonly visit: Visit }) => (
  <p class="when">
    {say.full(say.now)}, {say.time(say.now)}
  </p>
);

export function Clocks({ visit, clocks, isWall }: Of & { readonly clocks: readonly UpcomingDeadline[] }) {
  const { today, time } = visit.words;
  return (
    <Section title={today.clocks}>
      {clocks.length === 0 && <p class="soft">{today.noClocks}</p>}
      <ol class="clocks">
        {clocks.map((clock) => {
          const [number, unit] = time.clock(visit.say.left(clock.at));
          const { what, when } = describeDeadline(visit, clock);
          return (
            <li>
              <b>
                {number}
                <small>{unit}</small>
              </b>
              <span>
                <Phrase of={what} links={!isWall} />
                <br />
                <span class="soft">{when}</span>
              </span>
            </li>
          );
        })}
      </ol>
    </Section>
  );
}

/** The latest results, with their certified counts. */
export function Results({ visit, decided, isWall }: Of & { readonly decided: readonly Decided[] }) {
  const { today } = visit.words;
  return (
    <Section title={today.lately}>
      {decided.length === 0 && <p class="soft">{today.noNews}</p>}
      <ul class="votes">
        {decided.map((one) => {
          const bar = certifiedBar(one);
          return (
            <li>
              {isWall ? <b>{one.title}</b> : <a href={visit.to(one.href)}>{one.title}</a>}
              <span class="soft">{one.detail}</span>
              {bar && <RollBar visit={visit} vote={bar} />}
            </li>
          );
        })}
      </ul>
    </Section>
  );
}

export function Dashboard({ shown, ...of }: Of & { readonly shown: DashboardShown }) {
  const { visit, isWall } = of;
  const { votes, decided, clocks, protocols, gate, stock } = shown;
  const [headline, ...more] = situationInWords(visit, shown.situation).map((sentence) => (
    <>
      <Phrase of={sentence} links={!isWall} />{' '}
    </>
  ));
  const voting = votes.length > 0 ? <Votes {...of} votes={votes} /> : <Results {...of} decided={decided} />;
  if (isWall)
    return (
      <>
        <WallClock visit={visit} />
        <h1>{[headline, ...more]}</h1>
        <Columns main={[voting]} side={[<Clocks {...of} clocks={clocks} />]} />
        <GateSection {...of} gate={gate} />
      </>
    );
  const hasStock = stock !== undefined && (stock.stock.kg > 0 || stock.stock.flows.unweighed.length > 0);
  return (
    <>
      <Headline detail={more.length > 0 ? more : !hasStock && visit.words.today.noStockYet}>{headline}</Headline>
      <Columns
        main={[votes.length + decided.length > 0 && voting]}
        side={[
          protocols.rows.length > 0 && <Protocols visit={visit} {...protocols} />,
          clocks.length > 0 && <Clocks {...of} clocks={clocks} />,
        ]}
      />
      {gate.all > 0 && <GateSection {...of} gate={gate} />}
      {hasStock && (
        <>
          <StockSection visit={visit} {...stock} />
          <a href={visit.to('/totals')}>{visit.words.stories.totals.title}</a>
        </>
      )}
    </>
  );
}
