// Works out what a register would change: who is new, renamed, given a number or missing.
import { NOT_A_NAMESAKE } from '../directory/membership.ts';
import type { CommunityTables, DecryptText } from '../directory/community.queries.ts';
import { isImportedMember, findMemberByRegisterId, findMemberForLine } from './namesakes.ts';
import { isRenamed } from './names.ts';
import type { RegisterRow } from './register-file.ts';

/**
 * `number` gives an existing member a register number. `plain` adds the normalised form of the number for a member who
 * was imported before numbers were normalised.
 */
export type ChangeKind = 'new' | 'renamed' | 'number' | 'plain' | 'missing';

export interface Change {
  readonly kind: ChangeKind;
  /** The person's id. For the kinds `number` and `plain`, it is the id derived from the register number. */
  readonly person: string;
  /** The name in the file or, for a missing member, the name on record. */
  readonly name: string;
  readonly plain?: string;
  /** Id of the existing member who gets the number. */
  readonly member?: string;
  /** The name on record, if it differs. */
  readonly before?: string;
}

/**
 * The sort order of changes. Stewards review an import a thousand people at a time, so the most serious changes come
 * first.
 */
const RANK: Readonly<Record<ChangeKind, number>> = { missing: 0, renamed: 1, new: 2, number: 2, plain: 3 };

const ENDED = ['left', 'expelled'] as const;

/** How many rows to process before yielding to the event loop. */
const STEP = 200;

/** The id of the existing member given in the line's `member` column, if any. */
const referencedMemberOf = ({ member }: RegisterRow): string | undefined =>
  member === NOT_A_NAMESAKE ? undefined : member;

function changeForRow(row: RegisterRow, tables: CommunityTables, open: DecryptText): Change | undefined {
  const { person, name, plain } = row;
  const said = referencedMemberOf(row);
  const known = findMemberForLine(tables, row);
  if (known === undefined || (known !== person && said !== undefined && said !== known)) {
    return {
      kind: said === undefined ? 'new' : 'number',
      person,
      name,
      ...(plain === undefined ? {} : { plain }),
      ...(said === undefined ? {} : { member: said }),
    };
  }
  const registered = tables.member.get(known);
  // A register never renames a member who joined by invitation.
  const before = registered && isImportedMember(registered) ? open(tables.person.get(known)?.name ?? '') : undefined;
  if (before !== undefined && isRenamed(before, name)) return { kind: 'renamed', person: known, name, before };
  return plain !== undefined && findMemberByRegisterId(tables, plain) === undefined
    ? { kind: 'plain', person: plain, name, member: known }
    : undefined;
}

/**
 * Compares the register's rows with the current members. If `isWhole` is set, the file lists everybody, so members from
 * earlier registers who are not in it count as missing.
 */
export function* findRegisterChanges(
  rows: readonly RegisterRow[],
  tables: CommunityTables,
  open: DecryptText,
  isWhole: boolean,
): Generator<undefined, readonly Change[]> {
  const changes: Change[] = [];
  const here = new Set<string>();
  for (const [at, row] of rows.entries()) {
    if (at % STEP === STEP - 1) yield;
    const change = changeForRow(row, tables, open);
    if (change) changes.push(change);
    if (isWhole) here.add(referencedMemberOf(row) ?? findMemberForLine(tables, row) ?? row.person);
  }
  if (isWhole) yield* findMissingMembers(here, tables, open, changes);
  return changes.toSorted((a, b) => RANK[a.kind] - RANK[b.kind]);
}

/** Finds members who were on an earlier register but not on this one. It skips those already being struck off. */
function* findMissingMembers(
  here: ReadonlySet<string>,
  tables: CommunityTables,
  open: DecryptText,
  changes: Change[],
): Generator<undefined, void> {
  const found = new Set([...tables.registered.scan()].map(({ member }) => member));
  let read = 0;
  for (const row of tables.member.scan({ status: 'member' })) {
    if (++read % STEP === 0) yield;
    const { key: person, endsAt } = row;
    if (here.has(person) || endsAt !== null || !(isImportedMember(row) || found.has(person))) continue;
    changes.push({ kind: 'missing', person, name: open(tables.person.get(person)?.name ?? '') ?? '' });
  }
}

/** A person listed in the file whose membership has ended. An import does not readmit them. */
export interface FormerMember {
  readonly person: string;
  readonly name: string;
  readonly line: number;
}

export function* findFormerMembers(
  rows: readonly RegisterRow[],
  tables: CommunityTables,
): Generator<undefined, readonly FormerMember[]> {
  const former: FormerMember[] = [];
  if (ENDED.every((status) => tables.member.count({ status }) === 0)) return former;
  for (const [at, row] of rows.entries()) {
    if (at % STEP === STEP - 1) yield;
    const person = referencedMemberOf(row) ?? findMemberForLine(tables, row);
    if (person !== undefined && ENDED.some((status) => status === tables.member.get(person)?.status))
      former.push({ person, name: row.name, line: row.line });
  }
  return former;
}

/** Stewards see every kind of change except `plain`, which only stores the normalised form of a number. */
export const isVisibleChange = ({ kind }: Change): boolean => kind !== 'plain';

export const countChanges = (changes: readonly Change[], kind: ChangeKind): number =>
  changes.filter((one) => one.kind === kind).length;
