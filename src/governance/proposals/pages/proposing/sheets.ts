// Creates the sheet (the form's state) for a proposal form that is being opened or submitted.
import { Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { checked, Commands, edgeRejections, typedIn, type Acting } from '#http';
import { derivedId } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { registrations } from './fields/additions.tsx';
import { choicesFor } from './fields/choices.ts';
import { edited, Sheet, type Entry } from './fields/sheet.ts';

/**
 * The most clauses, options, quotas and mandates in one form. Each renders its own lists, so more would make the page
 * huge.
 */
const MOST_PARTS = 200;

async function sheetOf(visit: Visit, typed: ReadonlyMap<string, string>): Promise<Sheet> {
  const parts = new Set(
    [...typed.keys()].flatMap((name) => /^.*(?:clauses|options|quotas|mandates)\.\d+/.exec(name) ?? []),
  );
  if (parts.size > MOST_PARTS) throw edgeRejections.ListTooLong({ longest: MOST_PARTS });
  return new Sheet(visit, await choicesFor(visit, typed), typed);
}

/** Opens a sheet with the `fresh` values, or with what was typed if the form was refused. */
export const openSheet = (visit: Visit, fresh: readonly Entry[] = []): Promise<Sheet> =>
  sheetOf(visit, visit.refused?.typed ?? new Map(fresh));

/**
 * Validates a command as the API does.
 * @throws Rejection
 */
export const commandOf = <C extends object>(command: new () => C, body: object): Promise<C> =>
  checked(command).transform(body, { type: 'custom' });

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
  async sent(request: FastifyRequest, acting: Acting): Promise<Sheet> {
    const typed = edited(new Map(typedIn(request)));
    const sheet = await sheetOf(await this.visits.begin(request), typed);
    const commands = await registrations(sheet, typed.keys());
    for (const command of commands) {
      const commandId = derivedId(acting.commandId, JSON.stringify(command));
      await this.visits.shown(await this.commands.run(command, { ...acting, commandId }));
    }
    return commands.length === 0 ? sheet : sheetOf(await this.visits.begin(request), typed);
  }
}
