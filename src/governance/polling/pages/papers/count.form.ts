// Reads an officer's count from the form. In a vote between options, a pile is a set of papers that are marked alike.
import { canonicalChoice, type ChooseOne, type PapersSaying } from '#governance';
import { edgeRejections } from '#http';
import type { Typed } from '#web/command-form/fields.tsx';
import { choiceIn } from '#governance/voting/pages/choice.ts';
import { plainAmount } from '#web/kit/typed-amount.ts';
import type { Visit } from '#web/visit.ts';
import { optionsOf, plainChoices } from './choices.ts';

const MOST_PAPERS = 1_000_000;

export const choiceField = (choice: string): string => `papers.${choice}`;
export const pileField = (pile: number): string => `pile.${pile}.papers`;
export const optionField = (pile: number, option: string): string => `pile.${pile}.options.${option}`;

/** How many piles the form had when it was sent. */
export function pilesIn(typed: Typed): number {
  let piles = 0;
  while (typed.has(pileField(piles))) piles += 1;
  return piles;
}

function choiceOfPile(typed: Typed, election: ChooseOne, pile: number): string | undefined {
  const marked = optionsOf(election).flatMap((option) => {
    const value = typed.get(optionField(pile, option));
    return value ? [[option, value] as const] : [];
  });
  if (marked.length === 0) return undefined;
  const fields = {
    method: election.method,
    approved: marked.map(([option]) => option),
    rank: Object.fromEntries(marked),
  };
  return canonicalChoice(election, choiceIn(fields));
}

/**
 * An empty field counts as zero.
 * @throws Rejection MalformedRequest, naming every invalid field
 */
export function countIn({ say }: Visit, typed: Typed, election: ChooseOne | undefined) {
  const problems: { property: string; problem: string; code: string }[] = [];
  const note = (property: string, code: string, problem = code) => problems.push({ property, problem, code });

  function numberIn(field: string): number {
    const text = typed.get(field)?.trim() || '0';
    const number = Number(plainAmount(text, say.language));
    if (!Number.isInteger(number) || number < 0) note(field, 'isInt');
    else if (number > MOST_PAPERS) note(field, 'max', `at most ${MOST_PAPERS}`);
    else return number;
    return 0;
  }

  const counted = new Map(plainChoices(election).map((choice) => [choice, numberIn(choiceField(choice))]));
  for (let pile = 0; election && typed.has(pileField(pile)); pile += 1) {
    const [choice, papers] = [choiceOfPile(typed, election, pile), numberIn(pileField(pile))];
    if (choice === undefined) {
      if (papers > 0) note(`pile.${pile}`, 'missing');
    } else if (!typed.get(pileField(pile))?.trim()) note(pileField(pile), 'missing');
    else counted.set(choice, (counted.get(choice) ?? 0) + papers);
  }
  const [invalid, drawn] = [numberIn('invalid'), numberIn('drawn')];
  if (problems.length > 0) throw edgeRejections.MalformedRequest({ problems });
  const papers: PapersSaying[] = [...counted].flatMap(([choice, many]) => (many > 0 ? [{ choice, papers: many }] : []));
  return { papers, invalid, drawn };
}
