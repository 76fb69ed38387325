// The period's four main figures. One that the reader may not see, or that has nothing to say, is left out.
import type { ComponentChildren } from 'preact';
import { seesAllDecisions } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { CustodyShown } from '../index.ts';
import { Amount, Linked, linkEntries, Spark, type ChartProps } from './chart-parts.tsx';
import { sumIntake } from './headline.ts';
import { entryLinks } from './links.ts';
import { formatPeriod, isWhole } from './time-axis.tsx';
import { formatAmount, formatShare } from './wording.ts';

interface TileProps {
  readonly title: string;
  readonly spark: ComponentChildren;
  readonly note: ComponentChildren;
  readonly children: ComponentChildren;
}

const Tile = ({ title, spark, note, children }: TileProps) => (
  <div>
    <dt>{title}</dt>
    <dd class="figure">
      <b>{children}</b>
      {spark}
    </dd>
    {note && <dd>{note}</dd>}
  </div>
);

type CustodyProps = ChartProps & { readonly custody: CustodyShown };

function compareIntake(visit: Visit, { takenIn, before }: CustodyShown): string | undefined {
  if (!before || !(Number(before.takenIn) > 0)) return undefined;
  const percent = Math.round((Number(takenIn) / Number(before.takenIn) - 1) * 100);
  return visit.words.dashboards.tiles.compared({
    change: percent > 0 ? 'more' : percent < 0 ? 'less' : 'same',
    share: formatShare(visit, Math.abs(percent) / 100),
    year: isWhole(before, 'year') ? formatPeriod(visit, before) : undefined,
  });
}

function TakenIn({ custody, ...props }: CustodyProps) {
  const { visit, dashboard } = props;
  const { tiles, measures } = visit.words.dashboards;
  const [{ amount, unit } = { amount: custody.takenIn, unit: 'KGM' as const }, ...others] = sumIntake(custody);
  const besides = others.map((other, index) => [
    index === 0 ? `${tiles.besides} ` : ', ',
    <Amount {...props} period={dashboard} measure="takenIn" amount={other.amount} of={{ unit: other.unit }} />,
  ]);
  const kinds = custody.materials.filter((one) => one.unit === unit && Number(one.takenIn) > 0).length;
  const compared = unit === 'KGM' ? compareIntake(visit, custody) : undefined;
  const notes = [compared ?? (kinds > 1 && tiles.kinds({ count: kinds })), others.length > 0 && besides];
  return (
    <Tile
      title={measures.takenIn}
      spark={<Spark paint="takenIn" values={custody.bySteps.map(({ takenIn }) => takenIn)} />}
      note={notes.some(Boolean) && notes.map((note) => note && <div>{note}</div>)}
    >
      <Amount {...props} period={dashboard} measure="takenIn" amount={amount} of={{ unit }} />
    </Tile>
  );
}

/** Where the share makes no sense, the tile says what went out instead. */
function KeptHere({ custody, ...props }: CustodyProps) {
  const { visit, dashboard } = props;
  const { tiles, custody: words } = visit.words.dashboards;
  const { keptHere, wentOut, bySteps } = custody;
  const showWentOut = (text: string) => (
    <Amount {...props} period={dashboard} measure="wentOut" amount={wentOut} text={text} />
  );
  const amount = formatAmount(visit, { amount: wentOut, unit: 'KGM' });
  if (keptHere !== null)
    return (
      <Tile
        title={tiles.keptHere}
        spark={<Spark paint="takenIn" values={bySteps.map((step) => step.keptHere)} />}
        note={Number(wentOut) === 0 ? tiles.noneWentOut : tiles.wentOut({ amount })}
      >
        {showWentOut(formatShare(visit, keptHere))}
      </Tile>
    );
  if (Number(wentOut) === 0) return null;
  return (
    <Tile
      title={words.wentToOutsiders}
      spark={<Spark paint="wentOut" values={bySteps.map((step) => step.wentOut)} />}
      note={Number(wentOut) < 0 && tiles.cameBack}
    >
      {showWentOut(amount)}
    </Tile>
  );
}

export function Tiles(props: ChartProps) {
  const { visit, dashboard } = props;
  const { tiles, defence } = visit.words.dashboards;
  const { custody, siphonAttempts: attempts, votes, protocols } = dashboard;
  const shown = [
    custody && custody.materials.length > 0 && (
      <>
        <TakenIn {...props} custody={custody} />
        <KeptHere {...props} custody={custody} />
      </>
    ),
    attempts && (attempts.count > 0 || protocols.length > 0) && (
      <Tile
        title={defence.attempts}
        spark={<Spark paint="refusals" values={attempts.bySteps} />}
        note={tiles.allRefused({ count: attempts.count })}
      >
        <Linked to={attempts.count > 0 ? linkEntries(props, entryLinks.siphonAttempts(dashboard)) : undefined}>
          {visit.say.number(attempts.count)}
        </Linked>
      </Tile>
    ),
    votes && votes.turnout !== null && (
      <Tile
        title={tiles.turnout}
        spark={<Spark paint="turnout" values={votes.turnoutBySteps} />}
        note={tiles.votes({ count: votes.votes, formatted: visit.say.number(votes.votes) })}
      >
        <Linked to={seesAllDecisions(visit.viewer) ? visit.to(entryLinks.votes(dashboard)) : undefined}>
          {formatShare(visit, votes.turnout)}
        </Linked>
      </Tile>
    ),
  ];
  return shown.some(Boolean) ? <dl class="tiles">{shown}</dl> : null;
}
