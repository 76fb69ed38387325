// Adds the new materials that a keeper names while answering questions about a ticket file.
import { materialCustodyView } from '#custody';
import { resolveName } from '#web/kit/typed-name.ts';
import type { Visit } from '#web/visit.ts';
import { loadNamesForNewMaterial } from '../names/known-names.ts';
import { splitAnswer } from '#custody/tickets/matching.ts';
import { edgeRejections, malformedField, toValidatedCommand, type Acting, type Commands } from '#http';
import { derivedId, Rejection } from '#kernel';
import { FilledMaterial, toRegisterMaterialCommand } from '../lots/intake.form.ts';
import { encodeFieldKey, newMaterialFieldPrefix, NEW_MATERIAL, type FilledUpload } from './upload.form.ts';

interface Problem {
  readonly property: string;
  readonly problem: string;
  readonly code?: string;
}

function toFormProblems(error: unknown): readonly Problem[] {
  if (!(error instanceof Rejection)) throw error;
  if (error.name === 'MaterialAlreadyRegistered')
    return [{ property: 'name', problem: error.message, code: 'catalogued' }];
  if (error.name === 'MalformedRequest') return error.details['problems'] as readonly Problem[];
  throw error;
}

/**
 * Returns the answers with the new materials' codes filled in. If a material cannot be added, its answer is dropped, so
 * the keeper is asked again.
 */
export async function addMaterials(
  { material = [], added, show }: FilledUpload,
  commands: Commands,
  acting: Acting,
  visit: Visit,
) {
  const answers = new Map(material.map(splitAnswer));
  const problems: Problem[] = [];
  // Each name is also compared with those that this form has added before it.
  const entries = [...(await loadNamesForNewMaterial(visit)).entries];
  const { material: catalogue } = await visit.read(materialCustodyView);
  const wasteCodes = new Map(Array.from(catalogue.scan(), ({ key, wasteCode }) => [key, wasteCode ?? undefined]));
  let position = 0;
  let doubt: Rejection | undefined;
  for (const [written, means] of answers) {
    // Add nothing if the keeper is going back to the column step: the value may turn out not to be a material.
    if (means === NEW_MATERIAL && show) answers.delete(written);
    if (means !== NEW_MATERIAL || show) continue;
    try {
      const filled = await toValidatedCommand(FilledMaterial, { ...added[encodeFieldKey(written)] });
      const meant = resolveName(visit, { kind: 'material', entries }, filled.name)?.id;
      if (meant !== undefined) {
        // The same name with another waste code may well be another material, so the keeper has to choose.
        const isSameWaste = [undefined, wasteCodes.get(meant)].includes(filled.wasteCode);
        if (!isSameWaste)
          throw malformedField('name', 'the catalogue has this name with another waste code', 'catalogued');
        answers.set(written, meant);
        continue;
      }
      const command = toRegisterMaterialCommand(filled, entries);
      const done = await commands.run(command, { ...acting, commandId: derivedId(acting.commandId, command.material) });
      entries.push({
        id: command.material,
        name: command.name,
        formerNames: [],
        href: `/materials/${command.material}`,
      });
      wasteCodes.set(command.material, command.wasteCode);
      position = Math.max(position, done.position);
      answers.set(written, command.material);
    } catch (error) {
      if (error instanceof Rejection && error.name === 'NameInDoubt') doubt ??= error;
      else
        problems.push(
          ...toFormProblems(error).map((one) => ({
            ...one,
            property: `${newMaterialFieldPrefix(written)}.${one.property}`,
          })),
        );
      answers.delete(written);
    }
  }
  const refusal = problems.length > 0 ? edgeRejections.MalformedRequest({ problems }) : doubt;
  return { material: [...answers].map((pair) => pair.join('=')), position, refusal };
}
