// Shows a call's needs, each with a bar for how much has arrived, is on its way and is missing.
import type { Board, Tally } from '#defence/calls-for-help';
import type { Visit } from '#web/visit.ts';
import { UserTitle } from '#web/kit/written.tsx';
import { formatNeedAmount } from './wording.ts';

function NeedProgressBar({ amount, here, onItsWay }: Tally) {
  const barWidth = (part: number): string => `${Math.min(100, (100 * part) / amount).toFixed(1)}%`;
  return (
    <svg aria-hidden="true">
      <rect class="wanted" width="100%" height="100%" />
      <rect class="coming" width={barWidth(here + onItsWay)} height="100%" />
      <rect class="f-verdigris" width={barWidth(here)} height="100%" />
    </svg>
  );
}

export function NeedList({ visit, board }: { readonly visit: Visit; readonly board: Board }) {
  const { need: words } = visit.words.callsForHelp;
  const hasEnded = board.state === 'ended';
  return (
    <ul class="needs">
      {board.needs.map((need) => {
        const formatAmount = (part: number): string => formatNeedAmount(visit, need, part);
        const amounts = { total: formatAmount(need.amount), here: formatAmount(need.here) };
        return (
          <li>
            <h3>
              <UserTitle>{need.what}</UserTitle>
            </h3>
            {!hasEnded && (
              <p>
                {need.missing === 0 ? (
                  <b class="enough">{words.enough}</b>
                ) : (
                  <>
                    <b>{formatAmount(need.missing)}</b> {words.missing}
                  </>
                )}
              </p>
            )}
            <NeedProgressBar {...need} onItsWay={hasEnded ? 0 : need.onItsWay} />
            <p class="soft small">
              {hasEnded ? words.finalTally(amounts) : words.tally({ ...amounts, coming: formatAmount(need.onItsWay) })}
            </p>
          </li>
        );
      })}
    </ul>
  );
}
