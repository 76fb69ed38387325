// Converts TypeScript types to JSON Schema. It covers what events are made of, and refuses anything else.
import ts from 'typescript';
import type { Schema } from '#engine/http/openapi/api-schemas.ts';

const { TypeFlags, SymbolFlags } = ts;

const text = (description: string): Schema => ({ type: 'string', description });

/** What these aliases of `string` stand for. The checker forgets such aliases, so they are read from the source. */
const STRING_ALIASES: Readonly<Record<string, Schema>> = {
  Instant: { type: 'string', format: 'date-time' },
  Day: { type: 'string', format: 'date' },
  Encrypted: {
    type: 'string',
    pattern: '^sealed\\.',
    description: 'Encrypted: the event never contains the readable text.',
  },
  EvidenceHash: text('The SHA-256 hash of an uploaded file.'),
  LotId: text('A lot’s id.'),
  MaterialCode: text('A material’s code in the catalogue.'),
  PartyId: text('A party’s id.'),
  PersonId: text('A person’s id.'),
};

/** Joins a doc comment's lines. */
export const oneLine = (comment: string): string => comment.replace(/\s+/g, ' ').trim();

export const withDescription = (schema: Schema, description: string | undefined): Schema =>
  description ? { ...schema, description } : schema;

export const membersOf = (type: ts.Type): readonly ts.Type[] => (type.isUnion() ? type.types : [type]);
const isAbsent = (type: ts.Type): boolean => (type.flags & (TypeFlags.Undefined | TypeFlags.Never)) !== 0;

/** The name of an interface, or of a type alias that is not generic. */
function nameOf(type: ts.Type): ts.Symbol | undefined {
  if (type.aliasSymbol) return type.aliasTypeArguments ? undefined : type.aliasSymbol;
  return type.isClassOrInterface() ? type.symbol : undefined;
}

/** The alias of `string` that a declaration such as `Instant`, `Instant | null` or `readonly Instant[]` uses. */
function stringAliasIn(node: ts.TypeNode | undefined): Schema | undefined {
  if (!node) return undefined;
  if (ts.isTypeReferenceNode(node)) return STRING_ALIASES[node.typeName.getText()];
  if (ts.isArrayTypeNode(node)) return stringAliasIn(node.elementType);
  if (ts.isTypeOperatorNode(node)) return stringAliasIn(node.type);
  if (!ts.isUnionTypeNode(node)) return undefined;
  const [only, ...others] = node.types.filter((one) => !['null', 'undefined'].includes(one.getText()));
  return others.length === 0 ? stringAliasIn(only) : undefined;
}

/**
 * Puts an interface's own properties before those that it inherits. The checker orders them by their offsets, even across
 * files, so moving an interface would reorder its schema. `Rules` was released in the checker's order.
 */
function ownFirst(type: ts.Type, properties: readonly ts.Symbol[]): readonly ts.Symbol[] {
  if (!type.isClassOrInterface() || type.symbol.name === 'Rules') return properties;
  const isOwn = ({ escapedName }: ts.Symbol): boolean => type.symbol.members?.has(escapedName) ?? false;
  const offsetOf = ({ declarations }: ts.Symbol): number => declarations?.[0]?.pos ?? 0;
  return properties.toSorted((a, b) => Number(isOwn(b)) - Number(isOwn(a)) || offsetOf(a) - offsetOf(b));
}

export class SchemaConverter {
  /** The schemas of named types, which others refer to. */
  readonly definitions = new Map<string, Schema>();
  private readonly symbolsByName = new Map<string, ts.Symbol>();
  private readonly checker: ts.TypeChecker;

  constructor(checker: ts.TypeChecker) {
    this.checker = checker;
  }

  /** Converts a type in place, even if it has a name. @throws Error if the type is not JSON */
  expand(type: ts.Type, alias?: Schema): Schema {
    const { checker } = this;
    if (type.flags & TypeFlags.Boolean) return { type: 'boolean' };
    if (type.flags & TypeFlags.BooleanLiteral) return { type: 'boolean', const: type === checker.getTrueType() };
    if (type.isStringLiteral() || type.isNumberLiteral()) return { type: typeof type.value, const: type.value };
    if (type.flags & TypeFlags.StringLike) return alias ?? { type: 'string' };
    if (type.flags & TypeFlags.Number) return { type: 'number' };
    if (type.flags & TypeFlags.Null) return { type: 'null' };
    if (type.isUnion()) return this.convertUnion(type.types, alias);
    if (checker.isTupleType(type)) {
      const prefixItems = checker.getPropertiesOfType(type).filter(({ name }) => /^\d+$/.test(name));
      const { length } = prefixItems;
      return {
        type: 'array',
        prefixItems: prefixItems.map((item) => this.convert(checker.getTypeOfSymbol(item))),
        minItems: length,
        maxItems: length,
      };
    }
    const item = checker.isArrayType(type) ? type.getNumberIndexType() : undefined;
    if (item) return { type: 'array', items: this.convert(item, alias) };
    const isObject = type.flags & (TypeFlags.Object | TypeFlags.Intersection) && type.getCallSignatures().length === 0;
    if (!isObject) throw new Error(`${checker.typeToString(type)} cannot be described as JSON`);
    return this.convertObject(type);
  }

  /** Converts a type. One that has a name and is more than a list of values becomes a reference to its definition. */
  private convert(type: ts.Type, alias?: Schema): Schema {
    const symbol = nameOf(type);
    if (!symbol || membersOf(type).every((one) => one.isLiteral())) return this.expand(type, alias);
    // The prefix keeps these apart from the schemas of commands and responses.
    const name = `Event${symbol.name}`;
    const known = this.symbolsByName.get(name);
    if (known && known !== symbol) throw new Error(`two types in events are named ${symbol.name}: rename one`);
    if (!known) {
      this.symbolsByName.set(name, symbol);
      this.definitions.set(name, withDescription(this.expand(type), this.commentOn(symbol)));
    }
    return { $ref: `#/components/schemas/${name}` };
  }

  private convertUnion(types: readonly ts.Type[], alias: Schema | undefined): Schema {
    const schemas = types.filter((one) => !isAbsent(one)).map((one) => this.convert(one, alias));
    const choices = [...Map.groupBy(schemas, (one) => ('const' in one ? one.type : one)).values()].flatMap(
      (group): Schema[] => {
        const type = group[0]?.type;
        if (type === undefined || group.length === 1) return group;
        return [type === 'boolean' ? { type } : { type, enum: group.map((one) => one['const']) }];
      },
    );
    // Template literal types all become plain strings.
    const distinct = [...new Map(choices.map((one) => [JSON.stringify(one), one])).values()];
    const [only, ...others] = distinct;
    return only && others.length === 0 ? only : { anyOf: distinct };
  }

  private convertObject(type: ts.Type): Schema {
    const properties: Record<string, Schema> = {};
    const required: string[] = [];
    for (const property of ownFirst(type, this.checker.getPropertiesOfType(type))) {
      const members = membersOf(this.checker.getTypeOfSymbol(property));
      if (members.every(isAbsent)) continue;
      properties[property.name] = this.convertProperty(property);
      if (!(property.flags & SymbolFlags.Optional) && !members.some(isAbsent)) required.push(property.name);
    }
    const others = type.getStringIndexType();
    return {
      type: 'object',
      properties,
      ...(required.length > 0 && { required }),
      ...(others && !isAbsent(others) && { additionalProperties: this.convert(others) }),
    };
  }

  private convertProperty(property: ts.Symbol): Schema {
    const node = property.declarations?.find(ts.isPropertySignature)?.type;
    const actual = this.checker.getTypeOfSymbol(property);
    // The type of an optional property has lost its name, because it includes `undefined`. Its declaration has not.
    const declared = node && this.checker.getTypeFromTypeNode(node);
    const present = membersOf(actual).filter((one) => !isAbsent(one));
    const isAsDeclared =
      declared &&
      membersOf(declared).length === present.length &&
      present.every((one) => membersOf(declared).includes(one));
    const alias = stringAliasIn(node);
    const comment = this.commentOn(property);
    // A comment replaces the alias's description, which would otherwise stay on the items of a list.
    const { description: _, ...bare } = alias ?? { type: 'string' };
    const schema = this.convert(isAsDeclared ? declared : actual, comment ? bare : alias);
    // That a text is encrypted must be said even where the property has a comment of its own.
    const isEncrypted = alias === STRING_ALIASES['Encrypted'];
    return withDescription(schema, comment && isEncrypted ? `${comment} ${alias?.description}` : comment);
  }

  private commentOn(symbol: ts.Symbol): string {
    return oneLine(ts.displayPartsToString(symbol.getDocumentationComment(this.checker)));
  }
}
