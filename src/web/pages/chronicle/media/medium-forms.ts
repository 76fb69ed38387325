// Reads the fields submitted by `<MediumFields>`.
import { Injectable } from '@nestjs/common';
import { Commands, edgeRejections, toValidatedCommand, type Acting } from '#http';
import { derivedId, Rejection } from '#kernel';
import { DescribeMedium } from '#chronicle/media/medium.commands.ts';
import type { Visit } from '#web/visit.ts';

/** Rethrows a validation error with its properties renamed to match the form's fields. */
function rethrowWithFieldNames(error: unknown): never {
  if (!(error instanceof Rejection)) throw error;
  const problems = error.details['problems'] as readonly { readonly property: string }[];
  throw edgeRejections.MalformedRequest({
    problems: problems.map((one) => ({ ...one, property: `medium.${one.property}` })),
  });
}

@Injectable()
export class MediumForms {
  constructor(private readonly commands: Commands) {}

  /**
   * Records the attached medium's description and consent.
   * @returns the medium's id, or undefined if no file is attached
   * @throws Rejection
   */
  async describeAttachment(visit: Visit, { actor, commandId }: Acting): Promise<string | undefined> {
    const [medium, description, consent] = ['file', 'description', 'consent'].map(
      (name) => visit.submittedField(`medium.${name}`)?.replaceAll('\r\n', '\n') || undefined,
    );
    if (medium === undefined) return undefined;
    const body = { medium, description, consent };
    const command = await toValidatedCommand(DescribeMedium, body).catch(rethrowWithFieldNames);
    // The command id is derived from the field values, so resubmitting the form with changes is not rejected here as a
    // reused id. Duplicates are caught by the form's main command.
    await this.commands.run(command, { actor, commandId: derivedId(commandId, JSON.stringify(body)) });
    return medium;
  }
}
