// Builds JSON schemas from classes with class-validator decorators. Only classes that the document refers to are
// included.
import { createRequire } from 'node:module';
import { IS_ISO8601, ValidationTypes } from 'class-validator';
import { targetConstructorToSchema } from 'class-validator-jsonschema';
import { docOf, type TypeOfKind } from '#validation';
import { withTermDescriptions } from './api-terms.ts';

export interface Schema {
  readonly type?: string | readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly prefixItems?: readonly Schema[];
  readonly additionalProperties?: boolean | Schema;
  readonly description?: string;
  readonly $ref?: string;
  readonly enum?: readonly unknown[];
  readonly oneOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
  readonly [keyword: string]: unknown;
}

type Class = abstract new (...args: never[]) => object;

interface Property {
  readonly target: string | Function;
  readonly propertyName: string;
}

interface TypeStorage {
  findTypeMetadata(
    target: Property['target'],
    propertyName: string,
  ): { readonly typeFunction: (() => Class) | TypeOfKind } | undefined;
}

const PREFIX = '#/components/schemas/';
const SHAPE_KEYWORDS = ['properties', 'additionalProperties', '$ref', 'allOf', 'anyOf', 'oneOf'];

/** class-transformer stores `@Type` metadata in a file that its ES module build does not export. */
const { defaultMetadataStorage: types } = createRequire(import.meta.url)('class-transformer/cjs/storage') as {
  defaultMetadataStorage: TypeStorage;
};

const PRIMITIVES = new Map<unknown, string>([
  [String, 'string'],
  [Number, 'number'],
  [Boolean, 'boolean'],
]);

/**
 * The fallback for a validator that JSON Schema cannot express: a schema with only the property's type. Use
 * `@JSONSchema` on the property to say more.
 */
function schemaFromPropertyType({ target, propertyName }: Property): Schema {
  if (typeof target !== 'function') return {};
  const type = PRIMITIVES.get(Reflect.getMetadata('design:type', target.prototype as object, propertyName));
  return type === undefined ? {} : { type };
}

/** Says outright that an object with no listed properties can have any. Generators take silence to mean that it has none. */
function withOpenObjects<T>(schema: T): T {
  return JSON.parse(JSON.stringify(schema), (_, part: Schema | null) =>
    part?.type === 'object' && !SHAPE_KEYWORDS.some((keyword) => keyword in part)
      ? { ...part, additionalProperties: true }
      : part,
  );
}

export class ApiSchemas {
  private readonly components = new Map<string, Schema>();
  /** The name of every schema that a `$ref` points to, whether or not it has been registered yet. */
  private readonly referencedNames = new Set<string>();
  private readonly nestedClassesByName = new Map<string, Class>();

  /** Builds a class's schema. A class with no decorated properties becomes an empty object. */
  schemaFromClass(of: Class): Schema {
    const {
      type = 'object',
      properties = {},
      ...rest
    } = targetConstructorToSchema(of, {
      classTransformerMetadataStorage: types as never,
      additionalConverters: {
        [ValidationTypes.CUSTOM_VALIDATION]: schemaFromPropertyType as never,
        [ValidationTypes.NESTED_VALIDATION]: ((property: Property) => this.schemaOfNestedProperty(property)) as never,
        // This service uses IsISO8601 only for full timestamps.
        [IS_ISO8601]: { type: 'string', format: 'date-time' },
      },
    }) as object as Schema;
    const described = Object.entries(properties).map(([name, property]) => [
      name,
      { ...property, description: docOf(of, name) },
    ]);
    // Unknown properties are refused, and the schema says so.
    const schema = {
      type,
      properties: withTermDescriptions(Object.fromEntries(described)),
      ...rest,
      additionalProperties: false,
    };
    this.collectReferences(schema);
    return schema;
  }

  /** Registers a class's schema as a component, and returns a reference to it. */
  registerClass(of: Class): Schema {
    return this.registerSchema(of.name, this.schemaFromClass(of));
  }

  /** Replaces the classes in a schema with references, and adds the descriptions of shared terms. */
  resolveSchema(schema: unknown): Schema {
    const resolved = this.replaceClassesWithRefs(schema) as Schema;
    this.collectReferences(resolved);
    return resolved;
  }

  /** Registers a schema as a component. @throws Error if a different schema has that name, which is a bug */
  registerSchema(name: string, schema: Schema): Schema {
    const before = this.components.get(name);
    if (before && JSON.stringify(before) !== JSON.stringify(schema)) throw new Error(`two schemas are named ${name}`);
    this.components.set(name, schema);
    this.collectReferences(schema);
    return { $ref: PREFIX + name };
  }

  /**
   * Returns all the components, including those that are only referenced indirectly.
   * @throws Error for a dangling reference, which is a bug
   */
  collectComponents(): Record<string, Schema> {
    // Repeat until every referenced name is registered. Registering one class can add new references, and can reveal
    // the class behind a name that was referenced earlier.
    const unregisteredNames = () => [...this.referencedNames].filter((name) => !this.components.has(name));
    for (let names = unregisteredNames(); names.length > 0; names = unregisteredNames()) {
      const known = names.flatMap((name) => this.nestedClassesByName.get(name) ?? []);
      if (known.length === 0) throw new Error(`nothing describes ${names.join(', ')}`);
      for (const of of known) this.registerClass(of);
    }
    return withOpenObjects(Object.fromEntries([...this.components].toSorted(([a], [b]) => (a < b ? -1 : 1))));
  }

  private schemaOfNestedProperty({ target, propertyName }: Property): Schema {
    const metadata = types.findTypeMetadata(target, propertyName);
    if (!metadata) throw new Error(`${propertyName} does not say of which class it is`);
    const { typeFunction } = metadata;
    if (!('kinds' in typeFunction)) return this.referToNestedClass(typeFunction());
    const kinds = Object.entries(typeFunction.kinds).map(([kind, of]) => [kind, this.referToNestedClass(of)] as const);
    const mapping = Object.fromEntries(kinds.map(([kind, { $ref }]) => [kind, $ref]));
    return { oneOf: kinds.map(([, of]) => of), discriminator: { propertyName: 'kind', mapping } };
  }

  private referToNestedClass(of: Class): Schema {
    const other = this.nestedClassesByName.get(of.name);
    if (other && other !== of) throw new Error(`two classes are named ${of.name}`);
    this.nestedClassesByName.set(of.name, of);
    return { $ref: PREFIX + of.name };
  }

  private replaceClassesWithRefs(value: unknown): unknown {
    if (typeof value === 'function') return this.registerClass(value as Class);
    if (Array.isArray(value)) return value.map((item) => this.replaceClassesWithRefs(item));
    if (typeof value !== 'object' || value === null) return value;
    const schema: Schema = Object.fromEntries(
      Object.entries(value).map(([keyword, inside]) => [keyword, this.replaceClassesWithRefs(inside)]),
    );
    return schema.properties ? { ...schema, properties: withTermDescriptions(schema.properties) } : schema;
  }

  /** Records the names that a schema refers to. */
  private collectReferences(schema: unknown): void {
    if (typeof schema !== 'object' || schema === null) return;
    for (const [keyword, value] of Object.entries(schema)) {
      if (keyword !== '$ref') this.collectReferences(value);
      else if (typeof value === 'string' && value.startsWith(PREFIX))
        this.referencedNames.add(value.slice(PREFIX.length));
    }
  }
}
