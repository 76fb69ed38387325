// What a case file calls people: by name if it includes names, and otherwise by their part in the dispute.
import { listPeopleHeard, type Cover, type Findings } from '../index.ts';
import type { Words } from '#web/words';

/** A, B, … Z, AA, AB, … */
const letterAt = (index: number): string =>
  (index < 26 ? '' : letterAt(Math.floor(index / 26) - 1)) + String.fromCodePoint(65 + (index % 26));

/** A sentence may begin with "the complainant", and with marks that set the direction of a name. */
export const capitalise = (sentence: string): string =>
  sentence.replace(/^\p{Cf}*\p{Ll}/u, (start) => start.toUpperCase());

/** The parties that gave, received, own or hold the material, or were refused it. A member can be such a party. */
export const listPartiesToMaterial = ({ lot, handover, refusal }: Findings): string[] =>
  [lot?.held?.owner, lot?.held?.custodian, handover?.from, handover?.to, refusal?.party].filter(
    (id) => id !== undefined,
  );

export class CaseFileNames {
  private readonly known: Map<string, string>;
  private readonly words: Words['caseFiles']['people'];
  private letters = 0;

  /** Everybody in the findings gets their label here, so that the file and every verifier use the same ones. */
  constructor(
    findings: Findings,
    { names, disclosed }: Pick<Cover, 'names' | 'disclosed'>,
    words: Words['caseFiles']['people'],
  ) {
    this.words = words;
    // Earlier versions gave the start of a person's id as their name.
    const real = Object.entries(names).filter(([id, name]) => id.length <= 8 || name !== id.slice(0, 8));
    this.known = new Map([...real, ...Object.entries(disclosed?.people ?? {})]);
    const hearings = findings.rulings?.flatMap(({ hearing }) => hearing ?? []) ?? [];
    const complainants = new Set(
      [
        ...hearings.flatMap(({ complaints }) => complaints.filter((one, index) => index === 0 || !one.party)),
        ...(disclosed?.claims ?? []),
      ].map(({ by }) => by),
    );
    const judges = new Set(hearings.flatMap((hearing) => hearing.judges ?? []).map(({ judge }) => judge));
    this.number(complainants, words.complainant);
    this.number(judges, ({ number }) => words.judge({ number }));
    for (const id of [...listPartiesToMaterial(findings), ...hearings.flatMap(listPeopleHeard)]) this.person(id);
  }

  /** Somebody who has no name or part yet gets the next letter. */
  person(id: string): string {
    const name = this.known.get(id) ?? this.words.other({ letter: letterAt(this.letters++) });
    this.known.set(id, name);
    return name;
  }

  /** Files from earlier versions do not name every party to a dispute. */
  party(id: string): string | undefined {
    return this.known.get(id);
  }

  private number(people: ReadonlySet<string>, label: (of: { number: number; count: number }) => string): void {
    for (const [index, id] of [...people].entries())
      if (!this.known.has(id)) this.known.set(id, label({ number: index + 1, count: people.size }));
  }
}
