// The names and labels in a case file.
import {
  listHandoversFound,
  listIdsInMinutes,
  listPeopleHeard,
  type Cover,
  type Findings,
  type Selection,
  type Wording,
} from '#history/case-files';
import type { RecordNames } from '../record/record-names.ts';
import type { Visit } from '#web/visit.ts';
import { listHearings, listPartiesToMaterial, numberPeople, type CaseFileNames } from './names.ts';
import { listPeopleAs } from './people.ts';

const isOrganisation = ({ people, community }: Visit, id: string): boolean =>
  people.party.get(id) !== undefined || id === community?.community;

/** A copy of the visit that calls people what the file calls them. Whatever goes into the file is written with it. */
export const withNamesOfFile = (visit: Visit, names: Pick<CaseFileNames, 'person'>): Visit =>
  visit.withNames((id) =>
    visit.people.person.get(id) ? names.person(id) : (visit.nameOf(id) ?? visit.words.people.somebody),
  );

/** The parties to the material and to its disputes. */
const listParties = (findings: Findings): string[] => [
  ...listPartiesToMaterial(findings),
  ...listHearings(findings).flatMap(({ complaints, answers, silent }) => [
    ...[...complaints, ...answers].flatMap(({ party }) => party ?? []),
    ...silent,
  ]),
];

export function collectNames(visit: Visit, things: RecordNames, findings: Findings): Cover['names'] {
  const { lot, refusal } = findings;
  const parties = listParties(findings).filter((id) => isOrganisation(visit, id));
  const materials = [lot?.held, refusal, ...listHandoversFound(findings)].flatMap((one) => one?.material ?? []);
  return Object.fromEntries([
    ...parties.map((id) => [id, visit.name(id)]),
    ...materials.map((code) => [code, things.material(code)]),
  ]);
}

/**
 * Gives everybody on the roster a letter. Complainants and judges are called by their part instead, unless the file
 * has several cases, in which one person can have different parts.
 */
export function labelPeople(
  { people }: Visit,
  { entries, findings }: Selection,
  roster: readonly string[],
): Wording['labels'] {
  const persons = roster.filter((id) => people.person.get(id));
  const hasParts = findings.votes !== undefined || findings.rulings?.length === 1;
  const numberAs = (part: 'judge' | 'complainant') => (hasParts ? numberPeople(part, listPeopleAs(part, entries)) : {});
  return { ...numberPeople('person', persons), ...numberAs('judge'), ...numberAs('complainant') };
}

/** The labels that a verifier needs. The others would tell of people whom the reader's entries may not mention. */
export function keepLabelsInFindings(labels: Wording['labels'], findings: Findings): Wording['labels'] {
  const needed = new Set([
    ...listParties(findings),
    ...listHearings(findings).flatMap(listPeopleHeard),
    ...listIdsInMinutes(findings.meeting),
    ...(findings.votes ?? []).flatMap(({ table }) =>
      table ? [table.recordedBy, ...table.votes.map(({ person }) => person)] : [],
    ),
  ]);
  return Object.fromEntries(Object.entries(labels).filter(([id]) => needed.has(id)));
}
