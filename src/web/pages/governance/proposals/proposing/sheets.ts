// Creates the sheet (the form's state) for a proposal form that is being opened or submitted.
import { Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { Commands, edgeRejections, submittedFieldsOf, type Acting } from '#http';
import { derivedId } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { buildRegistrationCommands } from './fields/additions.tsx';
import { loadProposalChoices } from './fields/choices.ts';
import { applyEdit, Sheet, type Entry } from './fields/sheet.ts';

/**
 * The maximum number of clauses, options, quotas and mandates in one form. Each one renders its own lists of materials
 * and parties, so more would make the page huge.
 */
const MAX_PARTS = 200;

async function createSheet(visit: Visit, typed: ReadonlyMap<string, string>): Promise<Sheet> {
  const parts = new Set(
    [...typed.keys()].flatMap((name) => /^.*(?:clauses|options|quotas|mandates)\.\d+/.exec(name) ?? []),
  );
  if (parts.size > MAX_PARTS) throw edgeRejections.ListTooLong({ longest: MAX_PARTS });
  return new Sheet(visit, await loadProposalChoices(visit, typed), typed);
}

/** Opens a sheet with the `fresh` values, or with what was typed if the form was refused. */
export const openSheet = (visit: Visit, fresh: readonly Entry[] = []): Promise<Sheet> =>
  createSheet(visit, visit.refused?.typed ?? new Map(fresh));

@Injectable()
export class Sheets {
  constructor(
    private readonly commands: Commands,
    private readonly visits: Visits,
  ) {}

  /**
   * Reads a submitted form. Any new materials and parties are registered first, so that the proposal can refer to them.
   * @throws Rejection
   */
  async readSubmitted(request: FastifyRequest, acting: Acting): Promise<Sheet> {
    const typed = applyEdit(new Map(submittedFieldsOf(request)));
    const sheet = await createSheet(await this.visits.begin(request), typed);
    const commands = await buildRegistrationCommands(sheet, typed.keys());
    for (const command of commands) {
      const commandId = derivedId(acting.commandId, JSON.stringify(command));
      await this.visits.waitForViews(await this.commands.run(command, { ...acting, commandId }));
    }
    return commands.length === 0 ? sheet : createSheet(await this.visits.begin(request), typed);
  }
}
