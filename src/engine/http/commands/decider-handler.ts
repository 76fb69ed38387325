// Nest command handlers that decide a command against the event log.
import { Injectable, type Type } from '@nestjs/common';
import { CommandHandler, type ICommandHandler } from '@nestjs/cqrs';
import type { Decide, Decider, Event } from '#kernel';
import {
  CommandExecutor,
  handles,
  type Acknowledgement,
  type CommandBinding,
  type CommandClass,
  type CommandOf,
  type CommandStreams,
  type Submission,
} from '#runtime';

/**
 * Remembers who sent each command that is on the bus. This is not stored on the command itself, because the command's
 * properties are hashed into the log.
 */
export const submissions = new WeakMap<object, Submission>();

export type HandlerClass = Type<ICommandHandler<object>> & { readonly binding: CommandBinding };

function createHandlerClass(binding: CommandBinding): HandlerClass {
  @Injectable()
  class Handler implements ICommandHandler<object> {
    static readonly binding = binding;

    constructor(private readonly executor: CommandExecutor) {}

    execute(command: object): Promise<Acknowledgement> {
      const submission = submissions.get(command);
      if (!submission) throw new Error(`${command.constructor.name} has no sender: send it with Commands.run`);
      submissions.delete(command);
      return this.executor.execute(submission);
    }
  }
  return Handler;
}

/**
 * The base class of a `@CommandHandler`. It folds the command's stream, loads the context, calls the decision named
 * after the command, and appends the resulting events.
 * Keep rules in the decider rather than overriding `execute`, because dry runs and obligations bypass the bus.
 */
export function DeciderHandler<
  E extends Event,
  S,
  D extends Record<string, Decide<never, E, S, never>>,
  C extends CommandOf<D> & object,
>(decider: Decider<E, S, D>, command: CommandClass<C>, streams: CommandStreams<NoInfer<C>, S, D>): HandlerClass {
  return createHandlerClass(handles(decider, [command], streams as CommandStreams<CommandOf<D>, S, D>));
}

/** Makes a handler class for each command that is listed with `handles`. */
export const createHandlerClasses = (binding: CommandBinding): HandlerClass[] =>
  binding.commands.map((command) => {
    const handler = createHandlerClass({ ...binding, commands: [command] });
    CommandHandler(command)(handler);
    return Object.defineProperty(handler, 'name', { value: `${command.name}Handler` });
  });
