// Materials that a keeper adds to the catalogue while answering a file's questions.
import { splitAnswer } from '../index.ts';
import { checked, edgeRejections, type Acting, type Commands } from '#http';
import { derivedId, Rejection } from '#kernel';
import { FilledMaterial, materialOf } from '../../lots/pages/intake.form.ts';
import { fieldKey, materialFields, NEW_MATERIAL, type FilledUpload } from './upload.form.ts';

interface Problem {
  readonly property: string;
  readonly problem: string;
  readonly code?: string;
}

function problemsIn(error: unknown): readonly Problem[] {
  if (!(error instanceof Rejection)) throw error;
  if (error.name === 'MaterialAlreadyRegistered')
    return [{ property: 'name', problem: error.message, code: 'catalogued' }];
  if (error.name === 'MalformedRequest') return error.details['problems'] as readonly Problem[];
  throw error;
}

/** Gives the answers with the new materials' codes. One that cannot be added loses its answer, so the keeper is asked again. */
export async function addMaterials({ material = [], added, show }: FilledUpload, commands: Commands, acting: Acting) {
  const answers = new Map(material.map(splitAnswer));
  const problems: Problem[] = [];
  let position = 0;
  for (const [written, means] of answers) {
    // A keeper who goes back to the columns may find that this was no material at all.
    if (means === NEW_MATERIAL && show) answers.delete(written);
    if (means !== NEW_MATERIAL || show) continue;
    try {
      const filled: unknown = await checked(FilledMaterial).transform(
        { ...added[fieldKey(written)] },
        { type: 'custom' },
      );
      const command = materialOf(filled as FilledMaterial);
      // Two spellings that are given the same name and waste code make one material.
      const done = await commands.run(command, {
        ...acting,
        commandId: derivedId(acting.commandId, JSON.stringify(command)),
      });
      position = Math.max(position, done.position);
      answers.set(written, command.material);
    } catch (error) {
      problems.push(
        ...problemsIn(error).map((one) => ({ ...one, property: `${materialFields(written)}.${one.property}` })),
      );
      answers.delete(written);
    }
  }
  const refusal = problems.length > 0 ? edgeRejections.MalformedRequest({ problems }) : undefined;
  return { material: [...answers].map((pair) => pair.join('=')), position, refusal };
}
