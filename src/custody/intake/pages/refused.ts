// Explains why a yard entry was not recorded: the protocols that refused it, or the question it is waiting on.
import { renderToString } from 'preact-render-to-string';
import type { Instant, Quantity, Rejection } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import type { RefusalExplained } from '../../enforcement/pages/refusal.ts';
import { RefusalGrounds } from '../../enforcement/pages/refusal.page.tsx';
import type { CountQuestion, RefusalShown } from './screens/index.ts';

/** The yard's script shows the same grounds as the other forms' refusal page. */
export const toRefusalShown = (visit: Visit, refusal: RefusalExplained): RefusalShown => ({
  title: refusal.title,
  grounds: renderToString(RefusalGrounds({ visit, refusal })),
});

export function stockCountQuestionOf(
  visit: Visit,
  rejection: Rejection | undefined,
): { readonly why: string; readonly question: CountQuestion } | undefined {
  if (rejection?.name !== 'LoadBeforeCount') return undefined;
  const { countedAt, counted } = rejection.details as { readonly countedAt: Instant; readonly counted: Quantity };
  const { loads, question, yes, no } = visit.words.custody.counts.late;
  return {
    why: loads({ count: 1, when: visit.say.dayAndTime(countedAt), amount: formatExactQuantity(visit, counted) }),
    question: { text: question({ count: 1 }), yes, no },
  };
}
