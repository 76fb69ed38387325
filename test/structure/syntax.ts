// Reads the syntax of src, for the rules that types cannot state.
import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseSync } from '@swc/core';

const src = fileURLToPath(new URL('../../src/', import.meta.url));

/** The service's areas, lowest first. */
export const AREAS = ['community', 'governance', 'custody', 'defence', 'history', 'chronicle', 'personal'];
export const SERVICE = `{${AREAS.join(',')}}`;

/** The text of each file that matches, by its path in src. */
export const readSources = (pattern: string): Map<string, string> =>
  new Map(globSync(pattern, { cwd: src }).map((file) => [file, readFileSync(src + file, 'utf8')]));

/** The few properties of SWC's nodes that the tests read. */
export interface SyntaxNode {
  readonly type?: string;
  /** The text of an identifier or a literal, or the value of a property. */
  readonly value?: string | SyntaxNode;
  readonly key?: SyntaxNode;
  readonly id?: SyntaxNode;
  readonly identifier?: SyntaxNode;
  readonly left?: SyntaxNode;
  readonly right?: SyntaxNode;
  readonly property?: SyntaxNode;
  readonly expression?: SyntaxNode;
  readonly elements?: readonly (SyntaxNode | null)[];
  readonly properties?: readonly SyntaxNode[];
}

export const parse = (file: string, text: string): SyntaxNode =>
  parseSync(text, { syntax: 'typescript', decorators: true, tsx: file.endsWith('x') });

export const textOf = (node: string | SyntaxNode | null | undefined): string | undefined =>
  typeof node === 'object' && typeof node?.value === 'string' ? node.value : undefined;

export const childrenOf = (node: SyntaxNode): SyntaxNode[] =>
  Object.entries(node)
    .flatMap(([name, child]) => (name !== 'span' && child && typeof child === 'object' ? child : []))
    .filter((child) => child && typeof child === 'object');
