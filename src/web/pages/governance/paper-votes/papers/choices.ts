// Lists and labels the answers that a ballot paper can give.
import type { Visit } from '#web/visit.ts';
import {
  ABSTAIN,
  parseApprovals,
  CHOICES,
  parseRanking,
  NONE,
  STATUS_QUO,
  isChoice,
} from '#governance/proposal-state/choice.ts';
import type { ChooseOne } from '#governance/proposal-state/measure.ts';
import { optionLabelLookup } from '../../proposals/candidates.ts';

/** Answers that name no option, such as abstaining. Each has its own field on the count form. */
export function choicesWithoutOption(election: ChooseOne | undefined): readonly string[] {
  if (!election) return CHOICES;
  return election.method === 'approval' ? [NONE, ABSTAIN] : [ABSTAIN];
}

/** The options that can be ticked or ranked. */
export const markableOptionsOf = ({ method, options }: ChooseOne): string[] => [
  ...options.map(({ option }) => option),
  ...(method === 'ranked' ? [STATUS_QUO] : []),
];

export function describePaperChoice(visit: Visit, election: ChooseOne | undefined, choice: string): string {
  const { words, say } = visit;
  if (isChoice(choice)) return words.decisions.choice[choice];
  if (!election) return choice;
  if (choice === NONE) return words.polling.count.noneTicked;
  const titleOf = optionLabelLookup(visit, election);
  return election.method === 'approval'
    ? say.list(parseApprovals(choice).map(titleOf))
    : parseRanking(choice)
        .map((group) => group.map(titleOf).join(' = '))
        .join(' › ');
}
