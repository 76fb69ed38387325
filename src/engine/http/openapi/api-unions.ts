// Rewrites the unions among the document's components into forms that client generators can read. Kiota reads a `oneOf` of
// objects as an empty object unless it has a discriminator, and NSwag takes its first member for the whole of it.
import { isDeepStrictEqual } from 'node:util';
import type { Schema } from './api-schemas.ts';

type Components = Readonly<Record<string, Schema>>;

/** Where a schema stands: in which component, and under which property. That is '' for the component itself. */
interface Place {
  readonly component: string;
  readonly property: string;
}

const PREFIX = '#/components/schemas/';

const isNull = ({ type }: Schema): boolean => type === 'null';

/**
 * Refers to a union so that NSwag does not follow the reference, and keeps all of the object's properties instead.
 * `multipleOf` is what stops it. It applies only to numbers, so it changes nothing for anybody else. A `type` would
 * stop Kiota too, so it is left to the members.
 */
function referToUnion($ref: string, siblings: Schema): Schema {
  const { type: _, ...rest } = siblings;
  return { ...rest, anyOf: [{ $ref }], multipleOf: 1 };
}

class UnionRewriter {
  private readonly components: Components;
  private readonly added: Record<string, Schema> = {};

  constructor(components: Components) {
    this.components = components;
  }

  rewriteAll(): Components {
    const rewritten = Object.entries(this.components).map(([component, schema]) => [
      component,
      this.rewriteDeeply(schema, { component, property: '' }),
    ]);
    return { ...Object.fromEntries(rewritten), ...this.added };
  }

  private rewriteDeeply(part: unknown, place: Place): unknown {
    if (Array.isArray(part)) return part.map((item) => this.rewriteDeeply(item, place));
    if (typeof part !== 'object' || part === null) return part;
    const inner = Object.entries(part).map(([key, value]) => [
      key,
      this.rewriteDeeply(value, key === 'items' ? place : { ...place, property: key }),
    ]);
    return this.rewrite(Object.fromEntries(inner), place);
  }

  private rewrite(schema: Schema, place: Place): Schema {
    const { $ref, oneOf, anyOf, discriminator: _, ...rest } = schema;
    if ($ref) return this.findDiscriminator(this.resolve(schema)) ? referToUnion($ref, rest) : schema;
    const members = oneOf ?? anyOf ?? [];
    const [first, ...others] = members.filter((member) => !isNull(member));
    if (first && others.length === 0 && members.some(isNull)) return { ...this.makeNullable(first), ...rest };
    const discriminator = this.findDiscriminator(schema);
    const union = { oneOf: members, discriminator };
    if (discriminator && place.property === '') return { ...rest, ...union };
    if (discriminator) return referToUnion(this.addUnion(union, place), rest);
    return members.some((member) => this.resolve(member).properties) ? { ...rest, anyOf: members } : schema;
  }

  /** A union's own discriminator, or else `kind`, if each member is a named schema with kinds of its own. */
  private findDiscriminator({ oneOf, anyOf, discriminator }: Schema): unknown {
    const kindsOf = (member: Schema): readonly unknown[] => {
      const kind = member.$ref ? this.resolve(member).properties?.['kind'] : undefined;
      return kind?.enum ?? (kind?.['const'] ? [kind['const']] : []);
    };
    const members = oneOf ?? anyOf ?? [];
    const pairs = members.flatMap((member) => kindsOf(member).map((kind) => [kind, member.$ref] as const));
    const allHaveKinds = members.length > 1 && members.every((member) => kindsOf(member).length > 0);
    const byKind = { propertyName: 'kind', mapping: Object.fromEntries(pairs) };
    return discriminator ?? (allHaveKinds && new Map(pairs).size === pairs.length ? byKind : undefined);
  }

  /** Names a union after its property, so that `clauses` holds `Clause`s. */
  private addUnion(union: Schema, { component, property }: Place): string {
    const short = property.charAt(0).toUpperCase() + property.slice(1).replace(/s$/, '');
    const holder = this.components[short] ?? this.added[short] ?? union;
    const name = isDeepStrictEqual(holder, union) ? short : component + short;
    this.added[name] = union;
    return PREFIX + name;
  }

  private makeNullable(schema: Schema): Schema {
    const { type, enum: values, anyOf } = schema;
    if (type?.includes('null')) return schema;
    if (typeof type === 'string' && !('const' in schema))
      return { ...schema, type: [type, 'null'], ...(values ? { enum: [...values, null] } : {}) };
    if (anyOf) return { ...schema, anyOf: [...anyOf, { type: 'null' }] };
    return { [this.resolve(schema).type === 'object' ? 'oneOf' : 'anyOf']: [schema, { type: 'null' }] };
  }

  private resolve(schema: Schema): Schema {
    return this.components[schema.$ref?.slice(PREFIX.length) ?? ''] ?? schema;
  }
}

export const withReadableUnions = (components: Components): Components => new UnionRewriter(components).rewriteAll();
