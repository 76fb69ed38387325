// Shows a call's needs, each with a bar for how much has arrived, is on its way and is missing.
import type { Board, Tally } from '../index.ts';
import type { Visit } from '#web/visit.ts';
import { formatNeedAmount } from './wording.ts';

function Bar({ amount, here, onItsWay }: Tally) {
  const share = (part: number): string => `${Math.min(100, (100 * part) / amount).toFixed(1)}%`;
  return (
    <svg aria-hidden="true">
      <rect class="wanted" width="100%" height="100%" />
      <rect class="coming" width={share(here + onItsWay)} height="100%" />
      <rect class="f-verdigris" width={share(here)} height="100%" />
    </svg>
  );
}

export function Needs({ visit, board }: { readonly visit: Visit; readonly board: Board }) {
  const { need: words } = visit.words.callsForHelp;
  return (
    <ul class="needs">
      {board.needs.map((need) => {
        const amount = (part: number): string => formatNeedAmount(visit, need, part);
        return (
          <li>
            <h3>{need.what}</h3>
            {board.state !== 'ended' && (
              <p>
                {need.missing === 0 ? (
                  <b class="enough">{words.enough}</b>
                ) : (
                  <>
                    <b>{amount(need.missing)}</b> {words.missing}
                  </>
                )}
              </p>
            )}
            <Bar {...need} />
            <p class="soft small">
              {words.tally({ total: amount(need.amount), here: amount(need.here), coming: amount(need.onItsWay) })}
            </p>
          </li>
        );
      })}
    </ul>
  );
}
