// The period's four main figures. One that the reader may not see, or that has nothing to say, is left out.
import type { ComponentChildren } from 'preact';
import { seesAllDecisions, type Period } from '#kernel';
import { Tile } from '#web/kit/tile.tsx';
import {
  leavesOutUnits,
  sumInAllUnits,
  sumLeaving,
  type CustodyShown,
  type KeptShown,
  type VotesShown,
} from '#chronicle/dashboards';
import { Amounts, linkAmount, Linked, Spark, type ChartProps } from './chart-parts.tsx';
import { Earlier } from './comparison.tsx';
import { KeptCount, KeptParts } from './kept.tsx';
import { entryLinks } from './links.ts';
import { formatAlike, formatShare } from './wording.ts';

type CustodyProps = ChartProps & { readonly custody: CustodyShown };

interface AmountTileProps extends CustodyProps {
  readonly measure: 'takenIn' | 'passedOn';
  readonly note?: ComponentChildren;
}

/** Leads with the first unit that has an amount. The others follow in a note. */
function AmountTile({ custody, measure, note, ...props }: AmountTileProps) {
  const { visit, dashboard } = props;
  const { tiles, measures } = visit.words.dashboards;
  const [now = { amount: '0', unit: custody.unit }, ...others] = sumInAllUnits(custody, measure);
  const { unit } = now;
  const { comparison } = dashboard;
  // Of an earlier period, only the intake is known in every unit.
  const intake = comparison?.custody?.intake.find((one) => one.unit === unit)?.amount;
  const then = { amount: (measure === 'takenIn' ? intake : comparison?.custody?.[measure]) ?? '0', unit };
  const isCompared = comparison && (measure === 'takenIn' || unit === custody.unit);
  const format = formatAlike(visit, isCompared ? [now, then] : [now]);
  const earlier = isCompared && (
    <Earlier
      {...props}
      text={format(then)}
      to={linkAmount({ ...props, period: comparison, measure, amount: then.amount, of: then })}
      amounts={[now.amount, then.amount]}
    />
  );
  return (
    <Tile
      title={measures[measure]}
      spark={<Spark {...props} paint={measure} values={custody.bySteps.map((step) => step[measure])} />}
      notes={[
        others.length > 0 && [`${tiles.besides} `, <Amounts {...props} measure={measure} amounts={others} />],
        earlier,
        note,
      ]}
    >
      <Amounts {...props} measure={measure} amounts={[now]} format={format} />
    </Tile>
  );
}

/** `Came from outsiders: 2,000 kg`. False if there is no such amount. */
function renderTrade({ custody, ...props }: CustodyProps, measure: 'received' | 'passedOn') {
  const amounts = sumInAllUnits(custody, measure);
  const name = props.visit.words.dashboards.measures[measure];
  return amounts.length > 0 && [`${name}: `, <Amounts {...props} measure={measure} amounts={amounts} />];
}

function KeptHere({ share, ...props }: CustodyProps & { readonly share: number }) {
  const { visit, dashboard, custody } = props;
  const { tiles } = visit.words.dashboards;
  const then = dashboard.comparison?.custody;
  const wasMoreOut = then && Number(sumLeaving(then)) > 0 ? tiles.moreOut : undefined;
  return (
    <Tile
      title={tiles.keptHere}
      spark={<Spark {...props} paint="takenIn" values={custody.bySteps.map((step) => step.keptHere)} />}
      notes={[
        dashboard.comparison && (
          <Earlier {...props} text={then && then.keptHere !== null ? formatShare(visit, then.keptHere) : wasMoreOut} />
        ),
        renderTrade(props, 'passedOn'),
      ]}
    >
      <a href="#where-it-went">{formatShare(visit, share)}</a>
      {leavesOutUnits(custody) && <small> {tiles.byWeight}</small>}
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
        kept.count > 0 && <KeptParts {...props} kept={kept} />,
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
    props.links !== false && seesAllDecisions(visit.viewer) ? visit.to(entryLinks.votes(period)) : undefined;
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
        <AmountTile
          {...props}
          custody={custody}
          measure="takenIn"
          note={renderTrade({ ...props, custody }, 'received')}
        />
        {custody.keptHere === null ? (
          <AmountTile {...props} custody={custody} measure="passedOn" />
        ) : (
          <KeptHere {...props} custody={custody} share={custody.keptHere} />
        )}
      </>
    ),
    kept && (kept.count > 0 || protocols.length > 0) && <KeptFromOutsiders {...props} kept={kept} />,
    votes && votes.turnout !== null && <Turnout {...props} votes={votes} />,
  ];
  return shown.some(Boolean) ? <dl class="tiles">{shown}</dl> : null;
}
