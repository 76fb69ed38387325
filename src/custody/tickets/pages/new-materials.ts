// Adds the new materials that a keeper names while answering questions about a ticket file.
import { splitAnswer } from '../matching.ts';
import { createValidationPipe, edgeRejections, type Acting, type Commands } from '#http';
import { derivedId, Rejection } from '#kernel';
import { FilledMaterial, toRegisterMaterialCommand } from '../../lots/pages/intake.form.ts';
import { fieldKey, materialFields, NEW_MATERIAL, type FilledUpload } from './upload.form.ts';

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
      const filled: unknown = await createValidationPipe(FilledMaterial).transform(
        { ...added[fieldKey(written)] },
        { type: 'custom' },
      );
      const command = toRegisterMaterialCommand(filled as FilledMaterial);
      // The id derives from the command, so two spellings given the same name and waste code create one material.
      const done = await commands.run(command, {
        ...acting,
        commandId: derivedId(acting.commandId, JSON.stringify(command)),
      });
      position = Math.max(position, done.position);
      answers.set(written, command.material);
    } catch (error) {
      problems.push(
        ...toFormProblems(error).map((one) => ({ ...one, property: `${materialFields(written)}.${one.property}` })),
      );
      answers.delete(written);
    }
  }
  const refusal = problems.length > 0 ? edgeRejections.MalformedRequest({ problems }) : undefined;
  return { material: [...answers].map((pair) => pair.join('=')), position, refusal };
}
