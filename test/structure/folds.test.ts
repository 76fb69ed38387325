// A fold that takes "any other event" for its last case misreads the next event that is added to its stream.
// Most folds are private to their file, so this reads the source: it follows an unknown event through each `evolve`,
// and through the `apply…` functions into which a large one is split.
import { globSync, readFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import ts from 'typescript';

/** Folds that are about any event, whatever its type. */
const OF_ANY_EVENT = ['acts-on-lot', 'events', 'handover-matters', 'last-position'];

const { AmpersandAmpersandToken, BarBarToken, EqualsEqualsEqualsToken, ExclamationEqualsEqualsToken } = ts.SyntaxKind;

const isEventType = (node: ts.Node) => /^(event\.)?type$/.test(node.getText());

/** What a condition gives for an unknown event. Undefined if that depends on something else. */
function truthOf(node: ts.Expression): boolean | undefined {
  if (ts.isParenthesizedExpression(node)) return truthOf(node.expression);
  if (!ts.isBinaryExpression(node)) return undefined;
  const { kind } = node.operatorToken;
  if (kind === EqualsEqualsEqualsToken || kind === ExclamationEqualsEqualsToken)
    return isEventType(node.left) ? kind === ExclamationEqualsEqualsToken : undefined;
  if (kind !== AmpersandAmpersandToken && kind !== BarBarToken) return undefined;
  const decisive = kind === BarBarToken;
  const sides = [node.left, node.right].map(truthOf);
  if (sides.includes(decisive)) return decisive;
  return sides.includes(undefined) ? undefined : !decisive;
}

/** The expressions that this code can return for an unknown event. */
function resultsOf([node, ...rest]: readonly ts.Node[]): string[] {
  const branch = (condition: ts.Expression, yes: ts.Node, no?: ts.Node) => [
    ...(truthOf(condition) === false ? [] : resultsOf([yes, ...rest])),
    ...(truthOf(condition) === true ? [] : resultsOf(no ? [no, ...rest] : rest)),
  ];
  if (!node) return ['undefined'];
  if (ts.isBlock(node)) return resultsOf([...node.statements, ...rest]);
  if (ts.isIfStatement(node)) return branch(node.expression, node.thenStatement, node.elseStatement);
  if (ts.isConditionalExpression(node)) return branch(node.condition, node.whenTrue, node.whenFalse);
  if (ts.isSwitchStatement(node)) {
    const clauses = node.caseBlock.clauses.filter((one) => ts.isDefaultClause(one) || !isEventType(node.expression));
    return clauses.length > 0 ? clauses.flatMap((one) => resultsOf([...one.statements, ...rest])) : resultsOf(rest);
  }
  if (ts.isReturnStatement(node) || ts.isParenthesizedExpression(node))
    return resultsOf(node.expression ? [node.expression] : []);
  if (ts.isBinaryExpression(node) && node.operatorToken.kind === BarBarToken && truthOf(node.right) === false)
    return resultsOf([node.left]);
  // Where a fold passes the whole event on to another fold, or to one of its parts, that one is checked instead.
  if (/\b(evolve\w*|apply\w+|lotCreatedBy)\([^;]*\bevent\b(?!\.)/.test(node.getText())) return [];
  return ts.isExpression(node) || ts.isThrowStatement(node) ? [node.getText()] : resultsOf(rest);
}

/** Each `evolve` in a file, with the results by which an unknown event would change its state. */
function foldsIn(file: string, text: string) {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const folds: { at: string; name: string | undefined; changes: string[] }[] = [];
  const visit = (node: ts.Node): void => {
    ts.forEachChild(node, visit);
    const note = (changes: string[]) =>
      folds.push({
        at: `${file}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}`,
        name: /name: '(.+?)'/.exec(ts.findAncestor(node, ts.isObjectLiteralExpression)?.getText() ?? '')?.[1],
        changes,
      });
    if (ts.isPropertyAssignment(node) && /^evolve: (?!evolve)\w+$/.test(node.getText()))
      note([`${node.initializer.getText()}(…), which is not checked until its name starts with evolve`]);
    if (!ts.isFunctionLike(node) || !('body' in node) || !node.body) return;
    const name = ts.getNameOfDeclaration(node)?.getText() ?? '';
    const state = node.parameters[0]?.name.getText() ?? 'null';
    const event = node.parameters[1]?.type?.getText() ?? '';
    const isPart = name.startsWith('apply') && /^Recorded<(Exclude<)?\w+Event\b/.test(event);
    if (!isPart && !name.startsWith('evolve')) return;
    note(resultsOf([node.body]).filter((one) => one !== state && !one.startsWith(`ignoreUnknown(${state},`)));
  };
  visit(source);
  return folds;
}

describe('the folds', () => {
  const root = new URL('../../', import.meta.url);
  const folds = globSync('src/**/*.ts', { cwd: root }).flatMap((file) => {
    const text = readFileSync(new URL(file, root), 'utf8');
    return /evolve|apply/.test(text) ? foldsIn(file, text) : [];
  });
  const changing = folds.filter(({ changes }) => changes.length > 0);

  test('ignore an event that they do not know', () => {
    expect(folds.length).toBeGreaterThan(100);
    const faults = changing
      .filter(({ name = '' }) => !OF_ANY_EVENT.includes(name))
      .map(({ at, changes }) => `${at}: an unknown event gives \`${changes[0]}\``);
    if (faults.length > 0)
      throw new Error(
        `${faults.join('\n')}\nName the events that each case is for, with \`case\` or \`type ===\`, and end the fold with \`return ignoreUnknown(state, type)\`. See pollFold in src/governance/polls/poll.ts.`,
      );
  });

  test('have no exception that is out of date', () => {
    expect(changing.map(({ name }) => name)).toEqual(expect.arrayContaining(OF_ANY_EVENT));
  });
});

test.each([
  [`(state, { type }) => (type === 'Opened' ? OPEN : CLOSED)`, ['CLOSED']],
  [`(state, { data }) => data.ticked`, ['data.ticked']],
  [`() => true`, ['true']],
  [`step`, [expect.stringContaining('not checked')]],
  [`(state, { type }) => { if (type === 'Opened') return OPEN; return state.isAbsent ? state : CLOSED; }`, ['CLOSED']],
  [`(state, { type }) => { if (type !== 'Opened') return CLOSED; return ignoreUnknown(state, type); }`, ['CLOSED']],
  [`(state, event) => { switch (event.type) { case 'Opened': return OPEN; default: return CLOSED; } }`, ['CLOSED']],
  [`(state, event) => { switch (event.type) { case 'Opened': return OPEN; } }`, ['undefined']],
  [`(state, { type }) => (type === 'Opened' || type === 'Reopened' ? OPEN : ignoreUnknown(state, type))`, []],
  [`(state, { type }) => { if (type !== 'Opened' || state.isOver) return state; return OPEN; }`, []],
])('the check reads %s as giving %j', (evolve, changes) => {
  expect(foldsIn('fold.ts', `const fold = { evolve: ${evolve} };`)).toMatchObject([{ changes }]);
});

test('the check reads the parts of a fold too', () => {
  const part = `function applyHoldEvent(holds, { type }: Recorded<HoldEvent>) { return type === 'Ordered' ? ONE : NONE; }`;
  expect(foldsIn('fold.ts', part)).toMatchObject([{ changes: ['NONE'] }]);
});
