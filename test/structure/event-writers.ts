// Finds the commands that write an event. The log does not store this, so it is read from the source.
import { childrenOf, parse, textOf, type SyntaxNode } from './syntax.ts';

/** A decision, which has its command's name, or else a declaration at the top of a file. */
interface Definition {
  readonly file: string;
  readonly name: string;
  readonly isExported: boolean;
  /** The events that it builds, as `{ type: 'Name' }`. */
  readonly writes: Set<string>;
  readonly mentions: Set<string>;
}

const IGNORED = /^(Import|ExportNamed|ExportAll|TsTypeAlias|TsInterface)Declaration$|^TsTypeAnnotation$/;

function definitionsIn(file: string, text: string, commands: ReadonlySet<string>): Definition[] {
  const definitions: Definition[] = [];
  const define = (name: string, isExported: boolean): Definition => {
    const definition = { file, name, isExported, writes: new Set<string>(), mentions: new Set<string>() };
    definitions.push(definition);
    return definition;
  };
  const visit = (node: SyntaxNode, outer: Definition | undefined, isExported: boolean): void => {
    if (IGNORED.test(node.type ?? '')) return;
    const key = textOf(node.key) ?? '';
    const name = commands.has(key) ? key : !outer && textOf(node.id ?? node.identifier);
    const definition = name ? define(name, isExported) : outer;
    if (key === 'type') definition?.writes.add(textOf(node.value) ?? '');
    if (node.type === 'Identifier') definition?.mentions.add(textOf(node) ?? '');
    for (const child of childrenOf(node)) visit(child, definition, isExported || node.type === 'ExportDeclaration');
  };
  visit(parse(file, text), undefined, false);
  return definitions;
}

/**
 * Follows an event from where it is built, through any helpers, to the decisions. A trail that ends elsewhere gives the
 * name at which it ends, so the caller can tell that the answer is incomplete.
 */
export function createWriterFinder(sources: ReadonlyMap<string, string>, commands: ReadonlySet<string>) {
  const definitions = [...sources].flatMap(([file, text]) => definitionsIn(file, text, commands));
  const usersOf = (helper: Definition) =>
    definitions.filter(
      (user) => user !== helper && user.mentions.has(helper.name) && (helper.isExported || user.file === helper.file),
    );
  return (event: string): string[] => {
    const trail = new Set(definitions.filter(({ writes }) => writes.has(event)));
    const writers = new Set<string>();
    for (const definition of trail) {
      const users = commands.has(definition.name) ? [] : usersOf(definition);
      if (users.length === 0) writers.add(definition.name);
      for (const user of users) trail.add(user);
    }
    return [...writers];
  };
}
