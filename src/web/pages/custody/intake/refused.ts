// Words for a yard entry that was refused.
import type { Instant, Quantity, Rejection } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import type { CountQuestion } from './screens/index.ts';

/** Why an open matter's entry was refused. */
export const explainMatter = ({ words }: Visit, refusal: string): string =>
  refusal === 'NameInDoubt' ? words.custody.intake.matters.nameInDoubt : (words.refusals(refusal) ?? refusal);

/** The question that an entry waits on if it is dated before a count. */
export function stockCountQuestionOf(
  visit: Visit,
  rejection: Rejection | undefined,
): { readonly why: string; readonly question: CountQuestion } | undefined {
  if (rejection?.name !== 'LoadBeforeCount') return undefined;
  const { countedAt, counted } = rejection.details as { readonly countedAt: Instant; readonly counted: Quantity };
  const { late, opening } = visit.words.custody.counts;
  const { loads, question, yes, no } = rejection.details['isOpeningStock'] ? opening : late;
  return {
    why: loads({ count: 1, when: visit.say.dayAndTime(countedAt), amount: formatExactQuantity(visit, counted) }),
    question: { text: question({ count: 1 }), yes, no },
  };
}
