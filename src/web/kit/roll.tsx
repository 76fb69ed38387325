// Shows a vote's tally as a bar whose full width is the number of eligible voters. Each choice has a pattern as well as a
// colour.
import type { Visit } from '../visit.ts';

export interface RollTally {
  /** The number of people on the roll. */
  readonly roll: number;
  readonly yes: number;
  readonly no: number;
  readonly abstain: number;
  /** The people who voted, but whose votes are in none of these figures. */
  readonly uncounted?: number | undefined;
  /** The number of yes and no votes needed. If absent or 0, it is not shown. */
  readonly quorum?: number | undefined;
}

interface Props {
  readonly visit: Visit;
  readonly vote: RollTally;
  /** A decided vote's result, in a word. */
  readonly verdict?: string | undefined;
}

const FILLS = {
  yes: { class: 'f-verdigris' },
  no: { fill: 'url(#p-no)' },
  abstain: { fill: 'url(#p-abstain)' },
  uncounted: { fill: 'url(#p-uncounted)' },
  notVoted: { class: 'f-empty' },
} as const;

type Part = keyof typeof FILLS;

export const Swatch = ({ part }: { readonly part: Part }) => (
  <svg aria-hidden="true">
    <rect width="100%" height="100%" {...FILLS[part]} />
  </svg>
);

const formatPercent = (part: number, whole: number): string =>
  `${whole === 0 ? 0 : Math.round((part / whole) * 10_000) / 100}%`;

/** The parts of the roll, in the bar's order. */
function listParts({ roll, yes, no, abstain, uncounted = 0 }: RollTally): (readonly [part: Part, count: number])[] {
  return [
    ['yes', yes],
    ['no', no],
    ['abstain', abstain],
    ...(uncounted > 0 ? [['uncounted', uncounted] as const] : []),
    ['notVoted', Math.max(0, roll - yes - no - abstain - uncounted)],
  ];
}

/** The bar without its numbers. */
export function RollBar({ visit: { words, say }, vote }: Props) {
  const parts = listParts(vote);
  const told = parts.map(([part, count]) => `${words.roll[part]}: ${say.number(count)}.`).join(' ');
  let before = 0;
  return (
    <svg class="roll" role="img" aria-label={told}>
      {parts.map(([part, count]) => {
        const x = formatPercent(before, vote.roll);
        before += count;
        const isDrawn = count > 0 && part !== 'notVoted';
        return isDrawn && <rect x={x} width={formatPercent(count, vote.roll)} height="100%" {...FILLS[part]} />;
      })}
    </svg>
  );
}

/** The quorum has a bracket above the bar, over yes and no. A line through it would look like a hurdle for yes alone. */
function VerdictAndQuorum({ visit: { words, say }, vote: { roll, yes, no, quorum = 0 }, verdict }: Props) {
  if (quorum === 0) return verdict === undefined ? null : <b>{verdict}</b>;
  return (
    <div class="quorum">
      <p>
        {verdict !== undefined && [<b>{verdict}</b>, ' · ']}
        {words.roll.together({ cast: say.number(yes + no), quorum: say.number(quorum) })}
      </p>
      <svg aria-hidden="true">
        <rect x="0" y="1" width={formatPercent(yes + no, roll)} height="200%" />
      </svg>
    </div>
  );
}

/** The bar with its numbers below it. */
export function RollBarWithCounts(props: Props) {
  const { words, say } = props.visit;
  return (
    <div class="tally">
      <VerdictAndQuorum {...props} />
      <RollBar {...props} />
      <dl class="key">
        {listParts(props.vote).map(([part, count]) => (
          <div>
            <dt>
              <Swatch part={part} />
              {words.roll[part]}
            </dt>
            <dd>{say.number(count)}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}
