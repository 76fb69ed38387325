// Generates a JSON Schema for the data of every event, from the types that are given to `describeEvents`.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import ts from 'typescript';
import type { Schema } from '#engine/http/openapi/api-schemas.ts';
import { membersOf, oneLine, SchemaConverter, withDescription } from './convert.ts';

const ROOT = join(import.meta.dirname, '../..');

function* nodesIn(node: ts.Node): Generator<ts.Node> {
  const children: ts.Node[] = [];
  node.forEachChild((child) => void children.push(child));
  for (const child of children) {
    yield child;
    yield* nodesIn(child);
  }
}

function loadProgram(): ts.Program {
  const files = globSync('src/**/*.ts', { cwd: ROOT })
    .map((file) => join(ROOT, file))
    .filter((file) => readFileSync(file, 'utf8').includes('describeEvents<'));
  const { config } = ts.readConfigFile(join(ROOT, 'tsconfig.json'), ts.sys.readFile);
  const { options } = ts.convertCompilerOptionsFromJson(config.compilerOptions, ROOT);
  // Without stable ordering, an unrelated change could reorder the members of unions.
  return ts.createProgram(files.toSorted(), { ...options, types: [], stableTypeOrdering: true });
}

/** The doc comments above `| Event<'Name', …>` or `type X = Event<'Name', …>`. TypeScript ignores the first kind. */
function commentsOnEvents(files: readonly ts.SourceFile[]): Map<string, string> {
  const comments = new Map<string, string>();
  for (const file of files) {
    for (const node of nodesIn(file)) {
      if (!ts.isTypeReferenceNode(node) || node.typeName.getText() !== 'Event') continue;
      const name = node.typeArguments?.[0];
      if (!name || !ts.isLiteralTypeNode(name) || !ts.isStringLiteral(name.literal)) continue;
      const before = file.text.slice(0, node.getStart()).trimEnd();
      const comment = /^\/\*\*(.*)\*\/\s*(?:\||(?:export )?type \w+ =)$/s.exec(
        before.slice(before.lastIndexOf('/**')),
      )?.[1];
      if (comment && !comment.includes('*/')) comments.set(name.literal.text, oneLine(comment.replace(/^\s*\*/gm, '')));
    }
  }
  return comments;
}

/** The type of each event's data, by the event's name. */
function* dataTypesIn(file: ts.SourceFile, checker: ts.TypeChecker): Generator<[string, ts.Type]> {
  for (const node of nodesIn(file)) {
    const isDescription = ts.isCallExpression(node) && node.expression.getText() === 'describeEvents';
    const events = isDescription ? node.typeArguments?.[0] : undefined;
    if (!events) continue;
    for (const event of membersOf(checker.getTypeFromTypeNode(events))) {
      const [names, data] = ['type', 'data'].map((name) => {
        const property = event.getProperty(name);
        return property && checker.getTypeOfSymbol(property);
      });
      if (!names || !data) throw new Error(`${checker.typeToString(event)} is not an event`);
      for (const name of membersOf(names)) if (name.isStringLiteral()) yield [name.value, data];
    }
  }
}

const sorted = (schemas: ReadonlyMap<string, Schema>) =>
  Object.fromEntries([...schemas].toSorted(([a], [b]) => (a < b ? -1 : 1)));

/** Prints JSON with one line for each property of a schema, so that a changed property is a changed line. */
function print(value: unknown, indent = '', isSchema = true): string {
  const flat = JSON.stringify(value);
  if (typeof value !== 'object' || value === null || flat === '{}') return flat;
  if (isSchema && !flat.includes('"properties":')) return flat;
  const inner = `${indent}  `;
  const lines = Object.entries(value).map(([key, one]) =>
    Array.isArray(value) ? print(one, inner) : `${JSON.stringify(key)}: ${print(one, inner, key !== 'properties')}`,
  );
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  return `${open}\n${inner}${lines.join(`,\n${inner}`)}\n${indent}${close}`;
}

/** The text of src/reference/event-schemas.json. @throws Error if an event's data cannot be described */
export function generateEventSchemas(): string {
  const program = loadProgram();
  const checker = program.getTypeChecker();
  const files = program.getSourceFiles().filter((file) => !file.isDeclarationFile && file.text.includes('Event<'));
  const comments = commentsOnEvents(files);
  const converter = new SchemaConverter(checker);
  const roots = program.getRootFileNames().flatMap((name) => program.getSourceFile(name) ?? []);
  const events = new Map<string, Schema>();
  for (const [name, data] of roots.flatMap((file) => [...dataTypesIn(file, checker)])) {
    try {
      const schema = withDescription(converter.expand(data), comments.get(name));
      if (!isDeepStrictEqual(events.get(name) ?? schema, schema)) throw new Error('it is declared in two ways');
      events.set(name, schema);
    } catch (cause) {
      throw new Error(`the data of ${name} has no schema`, { cause });
    }
  }
  const $comment = 'Generated from the events’ types by `npm run record`. Do not edit.';
  return `${print({ $comment, events: sorted(events), definitions: sorted(converter.definitions) })}\n`;
}
