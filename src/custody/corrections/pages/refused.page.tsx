// Explains why a correction was rejected, and links to each later action that blocks it.
import type { BlockingAct } from '../correction-effects.ts';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { entryPath } from './corrections.ts';

function blockingActPathOf({ act, lot, position, quantity, partOf }: BlockingAct): string {
  if (partOf?.kind === 'run') return `/runs/${partOf.id}`;
  const isEntry = quantity && !partOf && act !== 'split';
  return isEntry ? entryPath({ lot, entry: position }) : `/lots/${lot}`;
}

export function CorrectionErrors({ visit }: { readonly visit: Visit }) {
  const words = visit.words.custody.corrections;
  const acts = (visit.refused?.rejection.details['acts'] ?? []) as readonly BlockingAct[];
  return (
    <>
      <ErrorSummary visit={visit} labels={{ amount: words.amount, reason: words.reason, why: words.why }} />
      {acts.length > 0 && (
        <ul class="news in-the-way">
          {acts.map((act) => (
            <li>
              <a href={blockingActPathOf(act)}>
                {words.kinds[act.act]}
                {act.quantity && `: ${formatExactQuantity(visit, act.quantity)}`}
              </a>
              <span>
                {visit.name(act.by)}, {visit.formatDayAndTime(act.at)}
              </span>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
