// What a case file calls people: by name if it includes names, and otherwise by their part in the dispute or a letter.
import type { Words } from '#web/visit.ts';
import { listHandoversFound, listPeopleHeard, type Cover, type Findings, type Label } from '#history/case-files';

type Labels = Readonly<Record<string, Label>>;

/** A, B, … Z, AA, AB, … */
const letterAt = (index: number): string =>
  (index < 26 ? '' : letterAt(Math.floor(index / 26) - 1)) + String.fromCodePoint(65 + (index % 26));

/** A sentence may begin with "the complainant", and with marks that set the direction of a name. */
export const capitalise = (sentence: string): string =>
  sentence.replace(/^\p{Cf}*\p{Ll}/u, (start) => start.toUpperCase());

/** The parties that gave, received, own or hold the material, or were refused it. A member can be such a party. */
export const listPartiesToMaterial = (findings: Findings): string[] =>
  [
    findings.lot?.held?.owner,
    findings.lot?.held?.custodian,
    ...listHandoversFound(findings).flatMap(({ from, to }) => [from, to]),
    findings.refusal?.party,
  ].filter((id) => id !== undefined);

export const listHearings = ({ rulings = [] }: Findings) => rulings.flatMap(({ hearing }) => hearing ?? []);

export const numberPeople = (part: Label['part'], people: Iterable<string>): Labels =>
  Object.fromEntries([...new Set(people)].map((id, index) => [id, { part, number: index + 1 }]));

/** The labels that earlier versions gave, and did not store. */
function deriveLabels(findings: Findings, disclosed: Cover['disclosed']): Labels {
  const hearings = listHearings(findings);
  const complaints = [
    ...hearings.flatMap((hearing) => hearing.complaints.filter((one, index) => index === 0 || !one.party)),
    ...(disclosed?.claims ?? []),
  ];
  const judges = hearings.flatMap((hearing) => hearing.judges ?? []).map(({ judge }) => judge);
  const complainants = complaints.map(({ by }) => by);
  return { ...numberPeople('judge', judges), ...numberPeople('complainant', complainants) };
}

export class CaseFileNames {
  private readonly known: Map<string, string>;
  private readonly nextLabel: () => string;

  /** Everybody in the findings gets their label here, so that the file and every verifier use the same ones. */
  constructor(
    findings: Findings,
    { names, disclosed }: Pick<Cover, 'names' | 'disclosed'>,
    given: Labels | undefined,
    words: Words['caseFiles']['people'],
  ) {
    const labels = Object.entries(given ?? deriveLabels(findings, disclosed));
    const count = labels.filter(([, { part }]) => part === 'complainant').length;
    const describe = ({ part, number }: Label): string =>
      part === 'person' ? words.other({ letter: letterAt(number - 1) }) : words[part]({ number, count });
    // Earlier versions gave the start of a person's id as their name.
    const real = Object.entries(names).filter(([id, name]) => id.length <= 8 || name !== id.slice(0, 8));
    this.known = new Map([
      ...labels.map(([id, label]) => [id, describe(label)] as const),
      ...real,
      ...Object.entries(disclosed?.people ?? {}),
    ]);
    // Letters are kept for the roster. Others, such as voters, get numbers, which a later copy may give differently.
    let others = 0;
    this.nextLabel = () => words.other({ letter: given ? String(++others) : letterAt(others++) });
    const mentioned = [...listPartiesToMaterial(findings), ...listHearings(findings).flatMap(listPeopleHeard)];
    for (const id of mentioned) this.person(id);
  }

  person(id: string): string {
    const name = this.known.get(id) ?? this.nextLabel();
    this.known.set(id, name);
    return name;
  }

  /** Files from earlier versions do not name every party to a dispute. */
  party(id: string): string | undefined {
    return this.known.get(id);
  }
}
