// Shows a vote's tally as a bar whose full width is the number of eligible voters, with a marker for the quorum. Each
// choice has a pattern as well as a colour.
import type { Visit } from '../visit.ts';

export interface RollTally {
  /** The number of people on the roll. */
  readonly roll: number;
  readonly yes: number;
  readonly no: number;
  readonly abstain: number;
  /** How many of these votes were cast by delegates on behalf of others. */
  readonly carried?: number | undefined;
  /** The number of yes and no votes needed. If absent or 0, no marker is drawn. */
  readonly quorum?: number | undefined;
}

const formatPercent = (part: number, whole: number): string =>
  `${whole === 0 ? 0 : Math.round((part / whole) * 10_000) / 100}%`;

/**
 * If the quorum marker is further along the bar than this fraction, its label goes on the left, because it would not
 * fit on the right.
 */
const LABEL_FLIP_SHARE = 0.7;

function QuorumMark({
  visit,
  quorum,
  roll,
}: {
  readonly visit: Visit;
  readonly quorum: number;
  readonly roll: number;
}) {
  const x = formatPercent(quorum, roll);
  const side = quorum / roll > LABEL_FLIP_SHARE ? { dx: -7, 'text-anchor': 'end' as const } : { dx: 7 };
  return (
    <>
      <line x1={x} x2={x} y1="-22" y2="109%" />
      <text x={x} y="-9" {...side}>
        {visit.words.roll.quorum({ votes: visit.say.number(quorum) })}
      </text>
    </>
  );
}

/** Draws the bar's segments from left to right, skipping those without votes. */
function BarSegments({
  parts,
  roll,
}: {
  readonly parts: readonly (readonly [votes: number, look: { readonly class?: string; readonly fill?: string }])[];
  readonly roll: number;
}) {
  let before = 0;
  return (
    <>
      {parts.map(([votes, look]) => {
        const x = before;
        before += votes;
        return votes === 0 ? null : (
          <rect x={formatPercent(x, roll)} width={formatPercent(votes, roll)} height="100%" {...look} />
        );
      })}
    </>
  );
}

/** The bar without its numbers. */
export function RollBar({ visit, vote }: { readonly visit: Visit; readonly vote: RollTally }) {
  const { words, say } = visit;
  const { roll, yes, no, abstain, quorum = 0 } = vote;
  const left = Math.max(0, roll - yes - no - abstain);
  const counts = {
    total: say.number(roll),
    yes: say.number(yes),
    no: say.number(no),
    abstain: say.number(abstain),
    notVoted: say.number(left),
  };
  const told = words.roll.told(counts) + (quorum > 0 ? ` ${words.roll.needs({ votes: say.number(quorum) })}` : '');
  return (
    <svg class="roll" role="img" aria-label={told}>
      <BarSegments
        roll={roll}
        parts={[
          [yes, { class: 'f-verdigris' }],
          [no, { fill: 'url(#p-no)' }],
          [abstain, { fill: 'url(#p-abstain)' }],
        ]}
      />
      {quorum > 0 && <QuorumMark visit={visit} quorum={quorum} roll={roll} />}
    </svg>
  );
}

/** The bar with its numbers below it. */
export function RollBarWithCounts({ visit, vote }: { readonly visit: Visit; readonly vote: RollTally }) {
  const { words, say } = visit;
  const { roll, yes, no, abstain, carried = 0 } = vote;
  return (
    <>
      <RollBar visit={visit} vote={vote} />
      <dl class="key">
        <div>
          <dt>{words.roll.yes}</dt>
          <dd>{say.number(yes)}</dd>
        </div>
        <div>
          <dt>{words.roll.no}</dt>
          <dd>{say.number(no)}</dd>
        </div>
        <div>
          <dt>{words.roll.abstain}</dt>
          <dd>{say.number(abstain)}</dd>
        </div>
        <div>
          <dt>{words.roll.notVoted}</dt>
          <dd>{say.number(Math.max(0, roll - yes - no - abstain))}</dd>
        </div>
      </dl>
      {carried > 0 && (
        <p class="soft small">{words.roll.carried({ count: carried, formatted: say.number(carried) })}</p>
      )}
    </>
  );
}
