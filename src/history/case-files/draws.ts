// Repeats the draws for a dispute's or a case's judges, from the seed and the candidates in its entries.
import type { CaseEvent } from '#custody';
import { fillSeats, type DisputeEvent, type DrawPool } from '#governance';

interface Drawn {
  readonly pools: readonly DrawPool[];
  readonly judges: readonly string[];
}

/** A replacement for an arbiter who left office records no candidates, so it cannot be repeated. */
function drawsIn({ type, data }: DisputeEvent | CaseEvent): Drawn[] {
  switch (type) {
    case 'ArbitersDrawn':
    case 'CaseJudgesDrawn': {
      const { office = 'arbiter', candidates, reserves = [] } = data;
      return [{ pools: [{ office, candidates }, ...reserves], judges: 'judges' in data ? data.judges : data.arbiters }];
    }
    case 'ArbiterReplaced':
      return data.from ? [{ pools: [data.from], judges: [data.arbiter] }] : [];
    case 'CaseJudgeReplaced':
      return [{ pools: [data.from], judges: [data.judge] }];
    default:
      return [];
  }
}

/** Whether each draw gives the judges that it records, none of whom the complaint names. */
export function areDrawsRight(events: readonly (DisputeEvent | CaseEvent)[]): boolean {
  const [seed = ''] = events.flatMap(({ data }) => ('seed' in data ? data.seed : []));
  const named = events.flatMap(({ data }) => ('named' in data ? (data.named ?? []) : []));
  return events
    .flatMap(drawsIn)
    .every(
      ({ pools, judges }) =>
        fillSeats(seed, judges.length, pools).judges.join() === judges.join() &&
        !judges.some((one) => named.includes(one)),
    );
}
