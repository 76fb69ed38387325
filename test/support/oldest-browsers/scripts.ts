// Finds what scripts use that the oldest browsers lack. The build itself checks only their syntax.
import { relative, resolve } from 'node:path';
import type { Identifier } from '@mdn/browser-compat-data';
import { build } from 'esbuild';
import ts from 'typescript';
import { isTooNew, MDN, partsOf } from './compatibility.ts';

const BUILT_INS = MDN.javascript['builtins'];

/** MDN lists a mixin's members under the interfaces that include it, and all typed arrays as one. */
function featureOf(owner: string, member: string): Identifier | undefined {
  const name = owner
    .replace(/^Readonly|Constructor$/g, '')
    .replace(/^(Big)?(Int|Uint|Float)\d+\w*Array$/, 'TypedArray');
  const type =
    BUILT_INS?.[name.replace(/^\w*Iterator\w*$/, 'Iterator')] ?? BUILT_INS?.['Intl']?.[name] ?? MDN.api[name];
  const option = BUILT_INS?.['Intl']?.[name.replace(/Options$/, '')]?.[name.replace(/Options$/, '')];
  return (
    type?.[member] ??
    type?.[`${member}_static`] ??
    option?.['options_parameter']?.[`options_${member}_parameter`] ??
    BUILT_INS?.[owner]?.[member]
  );
}

const globalFeature = (name: string) => BUILT_INS?.[name] ?? MDN.api[name] ?? MDN.api['Window']?.[name];

/** The names of the type that declares a member: an interface, a namespace, or a global such as `AbortSignal`. */
function ownersOf({ parent }: ts.Declaration): string[] {
  const named = ts.findAncestor(
    parent,
    (node) => ts.isInterfaceDeclaration(node) || ts.isVariableDeclaration(node) || ts.isModuleDeclaration(node),
  );
  const name =
    named &&
    (ts.isInterfaceDeclaration(named) || ts.isVariableDeclaration(named) || ts.isModuleDeclaration(named)) &&
    named.name.getText();
  return name ? [name] : [];
}

function lineageOf(type: ts.Type): string[] {
  if (type.isUnionOrIntersection()) return type.types.flatMap(lineageOf);
  return [type.getSymbol()?.name ?? '', ...(type.getBaseTypes() ?? []).flatMap(lineageOf)];
}

/** The platform's feature that a name in the code refers to, if it is too new. */
function tooNewAt(node: ts.Identifier, program: ts.Program): string | undefined {
  const checker = program.getTypeChecker();
  const { parent, text } = node;
  const isKey = (ts.isPropertyAssignment(parent) || ts.isShorthandPropertyAssignment(parent)) && parent.name === node;
  const holder = isKey
    ? checker.getContextualType(parent.parent)
    : ts.isBindingElement(parent) && ts.isObjectBindingPattern(parent.parent)
      ? checker.getTypeAtLocation(parent.parent)
      : ts.isPropertyAccessExpression(parent) && parent.name === node
        ? checker.getTypeAtLocation(parent.expression)
        : undefined;
  const type = holder && checker.getApparentType(holder.getNonNullableType());
  const symbol = type ? type.getProperty(text) : checker.getSymbolAtLocation(node);
  const declaration = symbol?.declarations?.find((one) => program.isSourceFileDefaultLibrary(one.getSourceFile()));
  if (!declaration) return undefined;
  const owners = [...ownersOf(declaration), ...(type ? lineageOf(type) : [])];
  const owner = owners.find((one) => featureOf(one, text));
  if (owner)
    return isTooNew(featureOf(owner, text)) ? `${owner.replace(/^Readonly|Constructor$/g, '')}.${text}` : undefined;
  return (!type || owners.includes('Window')) && isTooNew(globalFeature(text)) ? text : undefined;
}

function usesInSource(file: ts.SourceFile, program: ts.Program): string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isTypeNode(node) || ts.isInterfaceDeclaration(node) || ts.isImportDeclaration(node)) return;
    const use = ts.isIdentifier(node) && tooNewAt(node, program);
    if (use) found.push(use);
    node.forEachChild(visit);
  };
  visit(file);
  return found;
}

const newMembersOf = (owner: string) =>
  partsOf(BUILT_INS?.[owner]).flatMap(([member, feature]) => (isTooNew(feature) ? member : []));

/** Libraries come without types, so the language's own newer functions are recognised by their names. */
const BY_NAME = new RegExp(
  [
    String.raw`\.(${['Array', 'String']
      .flatMap(newMembersOf)
      .filter((name) => /^\w+$/.test(name))
      .join('|')})\(`,
    ...partsOf(BUILT_INS).flatMap(([owner]) =>
      newMembersOf(owner).map((member) => String.raw`\b${owner}\.${member}\b`),
    ),
    String.raw`\(\?<[=!]`,
  ].join('|'),
  'g',
);

/** Bundles each script, to leave out the shared code that it does not use. Returns that code by file. */
async function bundledCode(entryPoints: readonly string[]): Promise<Map<string, string>> {
  const { outputFiles } = await build({
    entryPoints: [...entryPoints],
    bundle: true,
    format: 'esm',
    outdir: 'unwritten',
    write: false,
    alias: { '@formatjs/icu-messageformat-parser': '@formatjs/icu-messageformat-parser/no-parser.js' },
  });
  const code = new Map<string, string>();
  for (const part of outputFiles.flatMap(({ text }) => text.split(/^\/\/ (?=\S+\.[mc]?[jt]sx?$)/m).slice(1))) {
    const file = resolve(part.slice(0, part.indexOf('\n')));
    code.set(file, (code.get(file) ?? '') + part);
  }
  return code;
}

/** Lists each use as `file: feature`. */
export async function tooNewInScripts(entryPoints: readonly string[]): Promise<string[]> {
  const code = await bundledCode(entryPoints);
  const program = ts.createProgram(
    [...code.keys()].filter((file) => /\.tsx?$/.test(file)),
    {
      module: ts.ModuleKind.NodeNext,
      lib: ['lib.esnext.full.d.ts'],
      jsx: ts.JsxEmit.ReactJSX,
      jsxImportSource: 'preact',
      types: [],
    },
  );
  const uses = [...code].flatMap(([path, bundled]) => {
    const source = program.getSourceFile(path);
    const typed = source ? usesInSource(source, program) : [];
    const found = [
      ...typed.filter((use) => bundled.includes(use.replace(/.*\./, ''))),
      ...(bundled.match(BY_NAME) ?? []),
    ];
    return found.map((use) => `${relative('.', path)}: ${use}`);
  });
  return [...new Set(uses)].sort();
}
