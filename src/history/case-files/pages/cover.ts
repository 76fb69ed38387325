// The title of a case file, and the names in it.
import type { CaseEvent } from '../../cases/index.ts';
import type { Cover, Findings, Selection, Subject } from '../index.ts';
import type { RecordNames } from '../../record/pages/record-names.ts';
import type { Visit } from '#web/visit.ts';
import { listPartiesToMaterial, type CaseFileNames } from './names.ts';

type Opened = Extract<CaseEvent, { type: 'CaseOpened' }>['data'];

const isOrganisation = ({ people, community }: Visit, id: string): boolean =>
  people.party.get(id) !== undefined || id === community?.community;

/** A copy of the visit that calls people what the file calls them. Whatever goes into the file is written with it. */
export const withNamesOfFile = (visit: Visit, names: CaseFileNames): Visit =>
  visit.withNames((id) =>
    visit.people.person.get(id) ? names.person(id) : (visit.nameOf(id) ?? visit.words.people.somebody),
  );

export function collectNames(visit: Visit, things: RecordNames, findings: Findings): Cover['names'] {
  const { lot, handover, refusal, rulings = [] } = findings;
  const sides = rulings
    .flatMap(({ hearing }) => hearing ?? [])
    .flatMap(({ complaints, answers, silent }) => [
      ...[...complaints, ...answers].flatMap(({ party }) => party ?? []),
      ...silent,
    ]);
  const parties = [...listPartiesToMaterial(findings), ...sides].filter((id) => isOrganisation(visit, id));
  const materials = [lot?.held?.material, handover?.material, refusal?.material].filter((code) => code !== undefined);
  return Object.fromEntries([
    ...parties.map((id) => [id, visit.name(id)]),
    ...materials.map((code) => [code, things.material(code)]),
  ]);
}

export function buildCaseFileTitle(
  visit: Visit,
  things: RecordNames,
  { kind, id }: Subject,
  { findings, entries }: Selection,
): string {
  const { titles } = visit.words.caseFiles;
  if (kind === 'vote') return titles.vote({ proposal: things.proposalLink(id)?.text ?? '' });
  const { handover, refusal } = findings;
  const opened = entries.find(({ type }) => type === 'CaseOpened')?.data as Opened | undefined;
  function describeSubject(): string {
    if (handover)
      return titles.handover({
        material: things.material(handover.material),
        giver: visit.name(handover.from),
        receiver: visit.name(handover.to),
      });
    const refused = refusal ?? (opened?.about === 'refusal' ? opened : undefined);
    if (refused)
      return titles.refusal({ material: things.material(refused.material), party: visit.name(refused.party) });
    return titles.lot({ number: things.lot(opened?.lot ?? id).text });
  }
  return opened ? titles.case({ matter: describeSubject() }) : describeSubject();
}
