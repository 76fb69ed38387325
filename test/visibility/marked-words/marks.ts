// Puts a word that occurs nowhere else into each text field of a command, and remembers where it went.
import { randomBytes } from 'node:crypto';
import { plainToInstance } from 'class-transformer';
import type { ApiRoute } from '#engine/http/openapi/api-routes.ts';
import { ApiSchemas } from '#engine/http/openapi/api-schemas.ts';
import { publicWhenOf, type PublicWhen } from '#validation';

/** Every new word begins with this, so one search can find them all. */
export const PREFIX = 'zorb';

export const newWord = (): string =>
  PREFIX + String.fromCodePoint(...Array.from(randomBytes(10), (byte) => 97 + (byte % 26)));

export interface Mark {
  readonly word: string;
  /** Such as `PlanGathering.title`. */
  readonly field: string;
  /** When a visitor may read it: as the field's `@PublicText` says, unless a scene knows better. */
  readonly publicWhen: Set<PublicWhen>;
}

/** Nobody writes these. Another community's protocol file is only compared, and not stored. */
const NOT_WRITTEN = /\.(code|receipt|choice|endpoint)$|^Stated(File|ProtocolFile)/;

/** The text fields of the commands and of the classes inside them, by class. Free text has a limit on its length. */
function listTextFields(routes: readonly ApiRoute[]): Map<string, string[]> {
  const schemas = new ApiSchemas();
  for (const { metadata } of routes) if (metadata.command) schemas.registerClass(metadata.command);
  return new Map(
    Object.entries(schemas.collectComponents()).map(([owner, { properties = {} }]) => [
      owner,
      Object.entries(properties)
        .filter(([name, schema]) => 'maxLength' in (schema.items ?? schema) && !NOT_WRITTEN.test(`${owner}.${name}`))
        .map(([name]) => name),
    ]),
  );
}

export class Marks {
  readonly all: Mark[] = [];
  private readonly filled = new Set<string>();
  private readonly routes: readonly ApiRoute[];
  private readonly textFields: ReadonlyMap<string, readonly string[]>;

  constructor(routes: readonly ApiRoute[]) {
    this.routes = routes;
    this.textFields = listTextFields(routes);
  }

  /**
   * Completes the body of `METHOD /path`. A text field that it leaves out gets a new word, and one that is null stays
   * empty. A text that it has, such as a phone number, becomes that field's word.
   */
  fill(request: string, body: object): object {
    const command = this.routes.find(({ method, path }) =>
      new RegExp(`^${method} ${path.replaceAll(/\{\w+\}/g, '[^/]+')}$`, 'i').test(request),
    )?.metadata.command;
    if (!command) throw new Error(`${request} has no command`);
    const filled = plainToInstance(command, body);
    this.fillIn(filled);
    return filled;
  }

  /** Marks a text that is no field of a command, such as the content of a file. */
  add(field: string, word = newWord(), when?: PublicWhen): string {
    if (!this.all.some((mark) => mark.word === word))
      this.all.push({ word, field, publicWhen: new Set(when && [when]) });
    this.filled.add(field);
    return word;
  }

  latest(field: string): Mark {
    const mark = this.all.findLast((one) => one.field === field);
    if (!mark) throw new Error(`nothing was typed into ${field}`);
    return mark;
  }

  /** What was last typed into these fields is in force, and so binds outsiders too. */
  inForce(...fields: readonly string[]): void {
    for (const field of fields) this.latest(field).publicWhen.add('always');
  }

  /** What is typed meanwhile stays private, whatever its fields and the charter say. */
  async keptPrivate<T>(typing: () => Promise<T>): Promise<T> {
    const before = this.all.length;
    const result = await typing();
    for (const mark of this.all.slice(before)) mark.publicWhen.clear();
    return result;
  }

  unfilledFields(): string[] {
    const fields = [...this.textFields].flatMap(([owner, names]) => names.map((name) => `${owner}.${name}`));
    return fields.filter((field) => !this.filled.has(field));
  }

  /** @param outer the `@PublicText` of a list or object around the value */
  private fillIn(value: unknown, outer?: PublicWhen): void {
    if (typeof value !== 'object' || value === null) return;
    const owner = value.constructor;
    for (const [name, inner] of Object.entries(value)) this.fillIn(inner, outer ?? publicWhenOf(owner, name));
    for (const name of this.textFields.get(owner.name) ?? []) {
      const given: string | string[] | null | undefined = Reflect.get(value, name);
      const text = given === null ? undefined : (given ?? newWord());
      Reflect.set(value, name, text);
      for (const word of [text ?? []].flat())
        this.add(`${owner.name}.${name}`, word, outer ?? publicWhenOf(owner, name));
    }
  }
}
