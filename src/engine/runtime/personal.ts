// Marks a command's personal fields. They are encrypted before the decision, so no event, view or backup holds them as
// plain text.
import { Rejection } from '#kernel';
import type { Secrets } from './secrets.ts';

const marked = new WeakMap<object, string[]>();
const subjects = new WeakMap<object, PersonalOptions>();

interface PersonalOptions {
  readonly about?: string;
  /** Uses the sender's key if that person was erased. Without it, the command is then refused. */
  readonly orSender?: true;
}

/**
 * Marks a text property of a command as personal, so that deciders and events only get the `Encrypted` text. The
 * sender's key is used, unless `about` names a property that holds another person's id.
 */
export function Personal(options: PersonalOptions = {}): PropertyDecorator {
  return (prototype, property) => {
    if (typeof property !== 'string') throw new TypeError('a personal field has a name');
    marked.set(prototype, [...(marked.get(prototype) ?? []), property]);
    if (options.about !== undefined) subjects.set(prototype, options);
  };
}

function isErased(person: string, secrets: Pick<Secrets, 'mark'>): boolean {
  try {
    secrets.mark(person, '');
    return false;
  } catch (error) {
    if (error instanceof Rejection && error.name === 'KeyDestroyed') return true;
    throw error;
  }
}

/** The person whose key encrypts a command's personal texts. */
export function keyHolderOf(command: object, actor: string, secrets: Pick<Secrets, 'mark'>): string {
  const { about, orSender } = subjects.get(Object.getPrototypeOf(command) as object) ?? {};
  if (about === undefined) return actor;
  const person = String(Reflect.get(command, about));
  return orSender && isErased(person, secrets) ? actor : person;
}

/** Names of the personal fields of a command class, inherited ones included. */
export function personalFieldsOf(commandClass: { readonly prototype: object }): readonly string[] {
  const fields: string[] = [];
  for (let at: object | null = commandClass.prototype; at; at = Reflect.getPrototypeOf(at)) {
    fields.push(...(marked.get(at) ?? []));
  }
  return fields;
}

/**
 * Copies the command with each personal text replaced. Returns the command itself if it has none.
 * @throws TypeError if a personal field is not a string. That is a bug, because bodies are validated first.
 */
export function mapPersonalFields<C extends object>(
  command: C,
  fields: readonly string[],
  replace: (text: string) => string,
): C {
  const values = command as Readonly<Record<string, unknown>>;
  const present = fields.filter((field) => values[field] !== undefined && values[field] !== null);
  if (present.length === 0) return command;
  const replaced: Record<string, string> = {};
  for (const field of present) {
    const text = values[field];
    if (typeof text !== 'string')
      throw new TypeError(`personal field ${field} of ${command.constructor.name} is no text`);
    replaced[field] = replace(text);
  }
  return Object.assign(Object.create(Reflect.getPrototypeOf(command)) as C, command, replaced);
}
