// Reads an officer's count from the form. In a vote between options, a pile is a set of papers that are marked alike.
import { CONSTRAINT, edgeRejections, limitConstraint, type PropertyProblem } from '#http';
import type { TypedValues } from '#web/command-form/fields.tsx';
import { encodeChoice } from '#web/kit/choice.ts';
import { parseAmount } from '#web/kit/typed-amount.ts';
import type { Visit } from '#web/visit.ts';
import type { PaperCount } from '#governance/paper-votes/paper-votes.events.ts';
import { canonicalChoice } from '#governance/proposal-state/choice.ts';
import type { ChooseOne } from '#governance/proposal-state/measure.ts';
import { markableOptionsOf, choicesWithoutOption } from './choices.ts';

const MAX_PAPERS = 1_000_000;

export const choiceFieldName = (choice: string): string => `papers.${choice}`;
export const pileFieldName = (pile: number): string => `pile.${pile}.papers`;
export const optionFieldName = (pile: number, option: string): string => `pile.${pile}.options.${option}`;

/** How many piles the form had when it was sent. */
export function countPiles(typed: TypedValues): number {
  let piles = 0;
  while (typed.has(pileFieldName(piles))) piles += 1;
  return piles;
}

function choiceOfPile(typed: TypedValues, election: ChooseOne, pile: number): string | undefined {
  const marked = markableOptionsOf(election).flatMap((option) => {
    const value = typed.get(optionFieldName(pile, option));
    return value ? [[option, value] as const] : [];
  });
  if (marked.length === 0) return undefined;
  const fields = {
    method: election.method,
    approved: marked.map(([option]) => option),
    rank: Object.fromEntries(marked),
  };
  return canonicalChoice(election, encodeChoice(fields));
}

/**
 * Parses the numbers of papers that an officer typed into the count form. An empty field counts as zero.
 * @throws Rejection MalformedRequest, naming every invalid field
 */
export function parsePaperCount({ say }: Visit, typed: TypedValues, election: ChooseOne | undefined) {
  const problems: PropertyProblem[] = [];
  const addProblem = (property: string, code: string, limit?: number) =>
    problems.push({
      property,
      problem: limit === undefined ? code : `at most ${limit}`,
      code,
      [CONSTRAINT]: limitConstraint(code, limit),
    });

  function parseNumberField(field: string): number {
    const text = typed.get(field)?.trim() || '0';
    const number = Number(parseAmount(text, say.language));
    if (!Number.isInteger(number) || number < 0) addProblem(field, 'isInt');
    else if (number > MAX_PAPERS) addProblem(field, 'max', MAX_PAPERS);
    else return number;
    return 0;
  }

  const counted = new Map(
    choicesWithoutOption(election).map((choice) => [choice, parseNumberField(choiceFieldName(choice))]),
  );
  for (let pile = 0; election && typed.has(pileFieldName(pile)); pile += 1) {
    const choice = choiceOfPile(typed, election, pile);
    const papers = parseNumberField(pileFieldName(pile));
    if (choice === undefined) {
      if (papers > 0) addProblem(`pile.${pile}`, 'missing');
    } else if (!typed.get(pileFieldName(pile))?.trim()) addProblem(pileFieldName(pile), 'missing');
    else counted.set(choice, (counted.get(choice) ?? 0) + papers);
  }
  const invalid = parseNumberField('invalid');
  const drawn = parseNumberField('drawn');
  if (problems.length > 0) throw edgeRejections.MalformedRequest({ problems });
  const papers: PaperCount[] = [...counted].flatMap(([choice, many]) => (many > 0 ? [{ choice, papers: many }] : []));
  return { papers, invalid, drawn };
}
