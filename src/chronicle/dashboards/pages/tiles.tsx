// The period's four main figures. One that the reader may not see, or that has nothing to say, is left out.
import type { ComponentChildren } from 'preact';
import { seesAllDecisions, type Period } from '#kernel';
import { sumIncoming, sumLeaving, showsLosses, type CustodyShown, type KeptShown, type VotesShown } from '../index.ts';
import { Amount, linkAmount, Linked, Spark, type ChartProps } from './chart-parts.tsx';
import { Earlier } from './comparison.tsx';
import { KeptCount, KeptParts } from './kept.tsx';
import { entryLinks } from './links.ts';
import { formatAlike, formatShare } from './wording.ts';

interface TileProps {
  readonly title: string;
  readonly spark: ComponentChildren;
  readonly notes: readonly ComponentChildren[];
  readonly children: ComponentChildren;
}

const Tile = ({ title, spark, notes, children }: TileProps) => (
  <div>
    <dt>{title}</dt>
    <dd class="figure">
      <b>{children}</b>
      {spark}
    </dd>
    {notes.map((note) => note && <dd>{note}</dd>)}
  </div>
);

type CustodyProps = ChartProps & { readonly custody: CustodyShown };

function TakenIn({ custody, ...props }: CustodyProps) {
  const { visit, dashboard } = props;
  const { tiles, measures } = visit.words.dashboards;
  const [{ amount, unit } = { amount: custody.takenIn, unit: custody.unit }, ...others] = custody.intake;
  const besides = others.map((other, index) => [
    index === 0 ? `${tiles.besides} ` : ', ',
    <Amount {...props} period={dashboard} measure="takenIn" amount={other.amount} of={{ unit: other.unit }} />,
  ]);
  const kinds = custody.materials.filter((one) => one.unit === unit && Number(one.takenIn) > 0).length;
  const { comparison } = dashboard;
  const then = comparison?.custody?.intake.find((one) => one.unit === unit) ?? { amount: '0', unit };
  const format = formatAlike(visit, [{ amount, unit }, then]);
  const earlier = comparison && (
    <Earlier
      {...props}
      text={format(then)}
      to={linkAmount({ ...props, period: comparison, measure: 'takenIn', amount: then.amount, of: { unit } })}
      amounts={[amount, then.amount]}
    />
  );
  return (
    <Tile
      title={measures.takenIn}
      spark={<Spark {...props} paint="takenIn" values={custody.bySteps.map(({ takenIn }) => takenIn)} />}
      notes={[others.length > 0 && besides, earlier ?? (kinds > 1 && tiles.kinds({ count: kinds }))]}
    >
      <Amount
        {...props}
        period={dashboard}
        measure="takenIn"
        amount={amount}
        of={{ unit }}
        text={format({ amount, unit })}
      />
    </Tile>
  );
}

function KeptHere({ custody, ...props }: CustodyProps) {
  const { visit, dashboard } = props;
  const { tiles } = visit.words.dashboards;
  const { keptHere, bySteps, unit } = custody;
  const [incoming, leaving] = [
    { amount: sumIncoming(custody), unit },
    { amount: sumLeaving(custody), unit },
  ];
  if (keptHere === null && !(Number(leaving.amount) > 0)) return null;
  const format = formatAlike(visit, [incoming, leaving]);
  const then = dashboard.comparison?.custody;
  const wasMoreOut = then && Number(sumLeaving(then)) > 0 ? tiles.moreOut : undefined;
  return (
    <Tile
      title={tiles.keptHere}
      spark={keptHere !== null && <Spark {...props} paint="takenIn" values={bySteps.map((step) => step.keptHere)} />}
      notes={[
        keptHere === null && <strong>{tiles.moreOut}</strong>,
        tiles.inAndOut({ incoming: format(incoming), leaving: format(leaving) }),
        dashboard.comparison && (
          <Earlier {...props} text={then && then.keptHere !== null ? formatShare(visit, then.keptHere) : wasMoreOut} />
        ),
      ]}
    >
      {keptHere !== null && <a href="#where-it-went">{formatShare(visit, keptHere)}</a>}
    </Tile>
  );
}

/** Visitors get this net figure instead of the share. */
function WentOut({ custody: { wentOut, unit, bySteps }, ...props }: CustodyProps) {
  const { visit, dashboard } = props;
  const { tiles, custody: words } = visit.words.dashboards;
  const then = dashboard.comparison?.custody?.wentOut ?? '0';
  const format = formatAlike(visit, [
    { amount: wentOut, unit },
    { amount: then, unit },
  ]);
  const show = (amount: string): string => format({ amount: Number(amount) > 0 ? amount : '0', unit });
  return (
    <Tile
      title={words.wentToOutsiders}
      spark={<Spark {...props} paint="wentOut" values={bySteps.map((step) => step.wentOut)} />}
      notes={[
        Number(wentOut) < 0 ? tiles.moreCame({ amount: show(wentOut.slice(1)) }) : tiles.net,
        dashboard.comparison && <Earlier {...props} text={show(then)} />,
      ]}
    >
      {show(wentOut)}
    </Tile>
  );
}

function KeptFromOutsiders({ kept, ...props }: ChartProps & { readonly kept: KeptShown }) {
  const { visit, dashboard } = props;
  const words = visit.words.dashboards.kept;
  const then = dashboard.comparison?.keptFromOutsiders;
  return (
    <Tile
      title={words.title}
      spark={<Spark {...props} paint="refusals" values={kept.bySteps} />}
      notes={[
        kept.count > 0 ? <KeptParts {...props} kept={kept} /> : words.none,
        dashboard.comparison && <Earlier {...props} text={then ? visit.say.number(then.count) : undefined} />,
      ]}
    >
      <KeptCount {...props} kept={kept} />
      <small> {words.times({ count: kept.count })}</small>
    </Tile>
  );
}

function Turnout({ votes, ...props }: ChartProps & { readonly votes: VotesShown }) {
  const { visit, dashboard } = props;
  const { tiles } = visit.words.dashboards;
  const { comparison } = dashboard;
  if (votes.turnout === null) return null;
  const linkVotes = (period: Period) =>
    seesAllDecisions(visit.viewer) ? visit.to(entryLinks.votes(period)) : undefined;
  const earlier = comparison && (
    <Earlier
      {...props}
      text={comparison.turnout === null ? undefined : formatShare(visit, comparison.turnout)}
      to={linkVotes(comparison)}
    />
  );
  return (
    <Tile
      title={tiles.turnout}
      spark={<Spark {...props} paint="turnout" values={votes.turnoutBySteps} />}
      notes={[tiles.votes({ count: votes.votes, formatted: visit.say.number(votes.votes) }), earlier]}
    >
      <Linked to={linkVotes(dashboard)}>{formatShare(visit, votes.turnout)}</Linked>
    </Tile>
  );
}

export function Tiles(props: ChartProps) {
  const { custody, keptFromOutsiders: kept, votes, protocols } = props.dashboard;
  const shown = [
    custody && custody.materials.length > 0 && (
      <>
        <TakenIn {...props} custody={custody} />
        {showsLosses(custody) ? <KeptHere {...props} custody={custody} /> : <WentOut {...props} custody={custody} />}
      </>
    ),
    kept && (kept.count > 0 || protocols.length > 0) && <KeptFromOutsiders {...props} kept={kept} />,
    votes && votes.turnout !== null && <Turnout {...props} votes={votes} />,
  ];
  return shown.some(Boolean) ? <dl class="tiles">{shown}</dl> : null;
}
