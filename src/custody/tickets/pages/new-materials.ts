// Adds the new materials that a keeper names while answering questions about a ticket file.
import { splitAnswer } from '../matching.ts';
import { edgeRejections, toValidatedCommand, type Acting, type Commands } from '#http';
import { derivedId, Rejection } from '#kernel';
import { FilledMaterial, toRegisterMaterialCommand } from '../../lots/pages/intake.form.ts';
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
export async function addMaterials({ material = [], added, show }: FilledUpload, commands: Commands, acting: Acting) {
  const answers = new Map(material.map(splitAnswer));
  const problems: Problem[] = [];
  let position = 0;
  for (const [written, means] of answers) {
    // Add nothing if the keeper is going back to the column step: the value may turn out not to be a material.
    if (means === NEW_MATERIAL && show) answers.delete(written);
    if (means !== NEW_MATERIAL || show) continue;
    try {
      const filled = await toValidatedCommand(FilledMaterial, { ...added[encodeFieldKey(written)] });
      const command = toRegisterMaterialCommand(filled);
      // A file may spell one material in two ways, and the keeper may enter the same name and waste code for both.
      // Deriving the command id from the command's content makes the second one a harmless repeat.
      const done = await commands.run(command, {
        ...acting,
        commandId: derivedId(acting.commandId, JSON.stringify(command)),
      });
      position = Math.max(position, done.position);
      answers.set(written, command.material);
    } catch (error) {
      problems.push(
        ...toFormProblems(error).map((one) => ({
          ...one,
          property: `${newMaterialFieldPrefix(written)}.${one.property}`,
        })),
      );
      answers.delete(written);
    }
  }
  const refusal = problems.length > 0 ? edgeRejections.MalformedRequest({ problems }) : undefined;
  return { material: [...answers].map((pair) => pair.join('=')), position, refusal };
}
