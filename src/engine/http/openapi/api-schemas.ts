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

/** class-transformer stores `@Type` metadata in a file that its ES module build does not export. */
const { defaultMetadataStorage: types } = createRequire(import.meta.url)('class-transformer/cjs/storage') as {
  defaultMetadataStorage: TypeStorage;
};

const PRIMITIVES = new Map<unknown, string>([
  [String, 'string'],
  [Number, 'number'],
  [Boolean, 'boolean'],
]);

/** For a validator that JSON Schema cannot express, give only the property's type. Use `@JSONSchema` to add more. */
function schemaFromPropertyType({ target, propertyName }: Property): Schema {
  if (typeof target !== 'function') return {};
  const type = PRIMITIVES.get(Reflect.getMetadata('design:type', target.prototype as object, propertyName));
  return type === undefined ? {} : { type };
}

export class ApiSchemas {
  private readonly components = new Map<string, Schema>();
  /** The schema names that are referred to. `inside` maps the names of nested classes to those classes. */
  private readonly named = new Set<string>();
  private readonly inside = new Map<string, Class>();

  /** Builds a class's schema. A class with no decorated properties becomes an empty object. */
  ofClass(of: Class): Schema {
    const {
      type = 'object',
      properties = {},
      ...rest
    } = targetConstructorToSchema(of as never, {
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
  ref(of: Class): Schema {
    return this.put(of.name, this.ofClass(of));
  }

  /** Replaces the classes in a schema with references, and adds the descriptions of shared terms. */
  resolved(schema: unknown): Schema {
    const resolved = this.resolve(schema) as Schema;
    this.collectReferences(resolved);
    return resolved;
  }

  /** Registers a schema as a component. @throws Error if a different schema has that name, which is a bug */
  put(name: string, schema: Schema): Schema {
    const before = this.components.get(name);
    if (before && JSON.stringify(before) !== JSON.stringify(schema)) throw new Error(`two schemas are named ${name}`);
    this.components.set(name, schema);
    this.collectReferences(schema);
    return { $ref: PREFIX + name };
  }

  /**
   * Returns all the components, including indirectly referenced ones. @throws Error for a dangling reference, which is
   * a bug
   */
  used(): Record<string, Schema> {
    // Registering a schema can refer to more names, or reveal the class of a name that is still waiting.
    const waiting = () => [...this.named].filter((name) => !this.components.has(name));
    for (let names = waiting(); names.length > 0; names = waiting()) {
      const known = names.flatMap((name) => this.inside.get(name) ?? []);
      if (known.length === 0) throw new Error(`nothing describes ${names.join(', ')}`);
      for (const of of known) this.ref(of);
    }
    return Object.fromEntries([...this.components].toSorted(([a], [b]) => (a < b ? -1 : 1)));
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
    const other = this.inside.get(of.name);
    if (other && other !== of) throw new Error(`two classes are named ${of.name}`);
    this.inside.set(of.name, of);
    return { $ref: PREFIX + of.name };
  }

  private resolve(value: unknown): unknown {
    if (typeof value === 'function') return this.ref(value as Class);
    if (Array.isArray(value)) return value.map((item) => this.resolve(item));
    if (typeof value !== 'object' || value === null) return value;
    const schema: Schema = Object.fromEntries(
      Object.entries(value).map(([keyword, inside]) => [keyword, this.resolve(inside)]),
    );
    return schema.properties ? { ...schema, properties: withTermDescriptions(schema.properties) } : schema;
  }

  /** Records the names that a schema refers to. */
  private collectReferences(schema: unknown): void {
    if (typeof schema !== 'object' || schema === null) return;
    for (const [keyword, value] of Object.entries(schema)) {
      if (keyword !== '$ref') this.collectReferences(value);
      else if (typeof value === 'string' && value.startsWith(PREFIX)) this.named.add(value.slice(PREFIX.length));
    }
  }
}
