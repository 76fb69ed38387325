// The matching page's questions: which of our materials and parties replaces each one in the file.
import { loadMaterialNames, loadPartyNames } from '#web/pages/custody/names/known-names.ts';
import { findByName, resolveName, type KnownNames } from '#web/kit/typed-name.ts';
import { idsToMatch, type FileMaterial, type Match, type ProtocolFile } from '#chronicle/adoption';
import type { RegisterMaterial } from '#custody/lots/material.commands.ts';
import { materialCustodyView } from '#custody';
import { edgeRejections } from '#http';
import { listActiveParties, type Named } from '#web/kit/members.ts';
import { sortByName } from '#web/kit/order.ts';
import { toRegisterMaterialCommand } from '#web/pages/custody/lots/intake.form.ts';
import type { Visit } from '#web/visit.ts';
import { partyName } from './file-names.ts';

/** Two special option values. They cannot clash with a code or id, as those never begin with a colon. */
const ADD = ':add';
const NONE = ':none';

export interface Question {
  readonly field: string;
  readonly theirs: string;
  readonly label: string;
  readonly hint: string | undefined;
  readonly options: readonly (readonly [value: string, label: string])[];
  /** The preselected option, or empty if there is no good guess. */
  readonly suggested: string;
}

export interface Questions {
  readonly materials: readonly Question[];
  readonly parties: readonly Question[];
  readonly known: KnownNames;
}

export const mayAddMaterials = ({ viewer: { roles } }: Visit): boolean =>
  roles.includes('steward') || roles.includes('keeper');

const toSelectOptions = (ours: readonly Named[]) => ours.map(({ id, name }) => [id, name] as const);

type Catalogue = readonly (Named & { readonly wasteCode: string | null })[];

/** A waste code works across languages. One that several of our materials share is ignored. */
function findByWasteCode(catalogue: Catalogue, { wasteCode }: FileMaterial): Named | undefined {
  const alike = catalogue.filter((one) => one.wasteCode === wasteCode);
  return alike.length === 1 ? alike[0] : undefined;
}

function buildMaterialQuestion(
  visit: Visit,
  catalogue: Catalogue,
  known: KnownNames,
  theirs: FileMaterial,
  index: number,
): Question {
  const words = visit.words.adoption.matching;
  const same = findByName(known, theirs.name);
  const mayAdd = mayAddMaterials(visit) && !same;
  return {
    field: `material-${index}`,
    theirs: theirs.material,
    label: theirs.name,
    hint: theirs.wasteCode && words.wasteCode({ code: theirs.wasteCode }),
    options: [
      ...toSelectOptions(catalogue),
      ...(mayAdd ? [[ADD, words.add({ material: theirs.name })] as const] : []),
      [NONE, words.leaveOut],
    ],
    suggested: (same ?? findByWasteCode(catalogue, theirs))?.id ?? (mayAdd && catalogue.length === 0 ? ADD : ''),
  };
}

export async function buildMatchQuestions(visit: Visit, file: ProtocolFile): Promise<Questions> {
  const words = visit.words.adoption.matching;
  const { material } = await visit.read(materialCustodyView);
  const catalogue = sortByName([...material.scan()].map(({ key, name, wasteCode }) => ({ id: key, name, wasteCode })));
  const known = await loadMaterialNames(visit);
  const knownParties = await loadPartyNames(visit);
  const named = idsToMatch(file);
  const facilities = listActiveParties(visit, 'facility');
  const outsiders = [...listActiveParties(visit, 'external'), ...listActiveParties(visit, 'carrier')];
  const parties = file.parties
    .filter(({ party }) => named.parties.includes(party))
    .map((theirs, index): Question => {
      const ours = theirs.kind === 'facility' ? facilities : outsiders;
      const same = theirs.name === undefined ? undefined : findByName(knownParties, theirs.name);
      return {
        field: `party-${index}`,
        theirs: theirs.party,
        label: partyName(visit, file, theirs),
        hint: ours.length === 0 ? words.noneYet[theirs.kind === 'facility' ? 'facility' : 'outsider'] : undefined,
        options: [...toSelectOptions(ours), [NONE, words.leaveOut]],
        suggested: ours.length === 0 ? NONE : (ours.find(({ id }) => id === same?.id)?.id ?? ''),
      };
    });
  const materials = file.materials
    .filter((one) => named.materials.includes(one.material))
    .map((theirs, index) => buildMaterialQuestion(visit, catalogue, known, theirs, index));
  return { materials, parties, known };
}

export interface Answers {
  readonly materials: readonly Match[];
  readonly parties: readonly Match[];
  /** Commands that add the file's materials to our catalogue. */
  readonly additions: readonly RegisterMaterial[];
}

/**
 * Reads the submitted matches. A material that was already added is found by name rather than added twice.
 * @throws Rejection
 */
export function readMatchAnswers(visit: Visit, file: ProtocolFile, questions: Questions): Answers {
  const readAnswer = ({ field }: Question): string => visit.submittedField(field) ?? '';
  const problems = [...questions.materials, ...questions.parties]
    .filter((one) => readAnswer(one) === '')
    .map(({ field }) => ({ property: field, problem: `${field} is missing`, code: 'missing' }));
  if (problems.length > 0) throw edgeRejections.MalformedRequest({ problems });

  const known: Named[] = [...questions.known.entries];
  const additions: RegisterMaterial[] = [];
  const addToCatalogue = (theirs: string): string => {
    const added = file.materials.find(({ material }) => material === theirs) as FileMaterial;
    const meant = resolveName(visit, questions.known, added.name);
    if (meant) return meant.id;
    const command = toRegisterMaterialCommand(added, known);
    if (known.every(({ id }) => id !== command.material)) {
      known.push({ id: command.material, name: command.name });
      additions.push(command);
    }
    return command.material;
  };
  const toMatch = (one: Question): Match => ({
    theirs: one.theirs,
    ...(readAnswer(one) !== NONE && { ours: readAnswer(one) }),
  });
  const materials = questions.materials.map((one) =>
    readAnswer(one) === ADD ? { theirs: one.theirs, ours: addToCatalogue(one.theirs) } : toMatch(one),
  );
  return { materials, parties: questions.parties.map(toMatch), additions };
}
