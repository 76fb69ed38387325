// Namesakes: a register does not know who was invited, nor by which other number somebody was on the one before. Whoever has the same name there may be the same person,
// and would have a second vote; so whoever brings the register says who is who, and so does whoever admits an applicant afterwards.
import { hmacOf, isUuid } from '#kernel';
import { inTurns, type Snapshot } from '#runtime';
import type { CommunityTables, Open } from '../directory/community.queries.ts';
import type { communityView } from '../directory/community.view.ts';
import type { MembershipState } from '../membership/membership.ts';
import { nameForms } from './names.ts';
import type { RegisterRow, RowFault } from './register-file.ts';
import type { PartAsked, StagedPart } from './staged-persons.ts';

/** Who has a vote or may get one; and who was expelled, and does not come back by a register. */
const HERE: readonly MembershipState[] = ['applied', 'member', 'suspended', 'expelled'];

/** Rows looked at between two steps. */
const STEP = 200;

/** Of a line. */
const NAMESAKES_TOLD = 10;

/** Whoever has joined as Zara may be any Zara of a small register. Where there are more, it is left to the stewards to know their own. */
const FEW = 5;

type MemberRow = NonNullable<ReturnType<CommunityTables['member']['get']>>;

/** Whether somebody is here by a register, and not by an invitation. */
export const isRegistered = ({ as, appliedAt }: Pick<MemberRow, 'as' | 'appliedAt'>): boolean =>
  as !== 'founder' && appliedAt === null;
const isHere = (row: MemberRow | undefined): boolean =>
  row !== undefined && HERE.includes(row.status as MembershipState);

/** PersonId of the member whose number on the register gives this one: the same, or that of an own identity. */
export const memberNumbered = ({ member, registered }: CommunityTables, person: string): string | undefined =>
  member.get(person) ? person : registered.get(person)?.member;

/** The member who has a line's number, as it is written there or in its plain form. */
export const memberOnLine = (
  tables: CommunityTables,
  { person, plain }: Pick<RegisterRow, 'person' | 'plain'>,
): string | undefined =>
  memberNumbered(tables, person) ?? (plain === undefined ? undefined : memberNumbered(tables, plain));

/** PersonIds by keyed hashes of a form of their names. */
type Names = Map<number, string | string[]>;
type Now = Snapshot<typeof communityView.tables>;

/**
 * Who has which name: each is read once, so that an admission costs the same however many are here. Where somebody takes another one, as a representative, say, that
 * is read with the next register.
 */
export class Namesakes {
  private readonly open: Open;
  private readonly key: () => Uint8Array;
  private readonly staged: (asked: PartAsked, asOf: number) => Promise<StagedPart | undefined>;
  /** PersonIds by keyed hashes: of whom a name is erased for, none is left here. */
  private readonly named: Names = new Map();
  /** The last one whose name is known, and the position that this is as of. */
  private last: string | undefined;
  private position = 0;
  /** Of the import that is not entered yet. */
  private coming: { readonly import: string; readonly named: Names } | undefined;
  /** Whether an import may rename people whose names have been read. */
  private expectsRenaming = false;
  /** How many corrections of names the index knows of. */
  private corrections = 0;
  private reading: Promise<void> = Promise.resolve();

  /** `key`: the service's, for registers. `staged`: who is on an import, part by part. */
  constructor(
    open: Open,
    key: () => Uint8Array,
    staged: (asked: PartAsked, asOf: number) => Promise<StagedPart | undefined>,
  ) {
    this.open = open;
    this.key = key;
    this.staged = staged;
  }

  /** PersonIds of members by a register, and of who would become one by an import, who have the name of an applicant. */
  async registered(applicant: string, { position, tables }: Now): Promise<readonly string[]> {
    const [onItsWay] = tables.import.list({ limit: 1 }).rows;
    await this.afterOthers(async () => {
      if (this.expectsRenaming && !onItsWay?.renamed) this.forget();
      this.expectsRenaming = Boolean(onItsWay?.renamed);
      await inTurns(this.readOn(position, tables));
      if (onItsWay?.key !== this.coming?.import)
        this.coming = onItsWay && { import: onItsWay.key, named: await this.readImport(onItsWay.key, position) };
    });
    const name = this.open(tables.person.get(applicant)?.name ?? '');
    if (name === undefined) return [];
    const marks = this.marksLike(name);
    const here = this.hereAs(marks, tables).filter((one) => isRegistered(tables.member.get(one) as MemberRow));
    return [...new Set([...here, ...(this.coming ? namedIn(this.coming.named, marks) : [])])];
  }

  /** Lines of a register of which it is not clear whether they are of a member, or that name one who is none. */
  async unclearIn(rows: readonly RegisterRow[], { position, tables }: Now): Promise<readonly RowFault[]> {
    await this.afterOthers(() => {
      // Whoever was known by another name, as a representative, say, is known by the present one here: a register comes once in a while.
      this.forget();
      this.expectsRenaming = true;
      return inTurns(this.readOn(position, tables));
    });
    return inTurns(this.faultsIn(rows, tables));
  }

  private *faultsIn(rows: readonly RegisterRow[], tables: CommunityTables): Generator<undefined, readonly RowFault[]> {
    const numbered = new Set(rows.flatMap((row) => [row.person, memberOnLine(tables, row) ?? row.person]));
    const faults: RowFault[] = [];
    const byOneName = new Map<string, RowFault[]>();
    for (const [at, row] of rows.entries()) {
      const { name, line, member } = row;
      if (at % STEP === STEP - 1) yield;
      if (member !== undefined) {
        if (isUuid(member) && (numbered.has(member) || !isHere(tables.member.get(member))))
          faults.push({ line, fault: 'no-such-member' });
        continue;
      }
      // Who is known by number is asked about no more.
      if (memberOnLine(tables, row) !== undefined) continue;
      const persons = this.hereAs(this.marksLike(name), tables, { but: numbered, most: NAMESAKES_TOLD });
      if (persons.length > 0) faults.push({ line, fault: 'namesake', persons, text: name });
      else
        for (const one of this.calledByOne(name, tables, numbered))
          byOneName.set(one, [
            ...(byOneName.get(one) ?? []).slice(0, FEW),
            { line, fault: 'namesake', persons: [one], text: name },
          ]);
    }
    return [...faults, ...together([...byOneName.values()].filter(({ length }) => length <= FEW).flat())];
  }

  /** Members who go by a single name, which is one of these. */
  private calledByOne(name: string, tables: CommunityTables, but: ReadonlySet<string>): readonly string[] {
    const { words } = nameForms(name);
    return words.length < 2
      ? []
      : this.hereAs(
          words.map((word) => this.markOf(word)),
          tables,
          { but, most: NAMESAKES_TOLD },
        );
  }

  /** Who is here and has a name that is not erased; `most`: thousands may have it. */
  private hereAs(
    marks: readonly number[],
    { member, person }: CommunityTables,
    { but, most }: { readonly but?: ReadonlySet<string>; readonly most?: number } = {},
  ): readonly string[] {
    const found: string[] = [];
    for (const one of namedIn(this.named, marks)) {
      if (
        !but?.has(one) &&
        isHere(member.get(one)) &&
        this.open(person.get(one)?.name ?? '') !== undefined &&
        found.push(one) === most
      )
        break;
    }
    return found;
  }

  /** Names are read by one at a time, so that none is read twice. */
  private afterOthers(read: () => Promise<void>): Promise<void> {
    const reading = this.reading.then(read);
    this.reading = reading.catch(() => undefined);
    return reading;
  }

  private forget(): void {
    this.named.clear();
    [this.last, this.position] = [undefined, 0];
  }

  private *readOn(position: number, { person, nameCorrection }: CommunityTables): Generator<undefined, void> {
    if (position <= this.position) return;
    const corrections = nameCorrection.count();
    if (corrections !== this.corrections) this.forget();
    this.corrections = corrections;
    let read = 0;
    for (const { key, name } of person.scan(undefined, this.last)) {
      if (++read % STEP === 0) yield;
      this.add(this.named, key, name);
      this.last = key;
    }
    this.position = position;
  }

  private async readImport(id: string, position: number): Promise<Names> {
    const named: Names = new Map();
    for (let part: number | null = 0; part !== null;) {
      const staged: StagedPart | undefined = await this.staged({ import: id, part }, position);
      for (const { person, name, member } of staged?.rows ?? [])
        if (member === undefined) this.add(named, person, name);
      part = staged?.next ?? null;
    }
    return named;
  }

  private add(named: Names, person: string, sealed: string): void {
    const name = this.open(sealed);
    if (name === undefined) return;
    const { whole, parts } = nameForms(name);
    addTo(named, this.markOf(whole), person);
    for (const part of parts) addTo(named, this.markOf(partly(part)), person);
  }

  /** Of everybody who may have this name: with the same forenames, with more, or with fewer. */
  private marksLike(name: string): readonly number[] {
    const { whole, parts } = nameForms(name);
    return [whole, partly(whole), ...parts].map((form) => this.markOf(form));
  }

  /** 48 bits: of a million names hardly two that differ have the same, and then somebody is asked once more. */
  private markOf(form: string): number {
    return Number.parseInt(hmacOf(this.key(), form, 'hex').slice(0, 12), 16);
  }
}

/** One fault a line. */
function together(faults: readonly RowFault[]): RowFault[] {
  const byLine = Map.groupBy(faults, ({ line }) => line);
  return [...byLine.values()].map((all) => ({
    ...(all[0] as RowFault),
    persons: all.flatMap(({ persons = [] }) => persons),
  }));
}

/** Some of a name's words are kept apart from names that have no others. */
const partly = (form: string): string => `… ${form}`;

function addTo(named: Names, mark: number, person: string): void {
  const before = named.get(mark);
  if (Array.isArray(before)) before.push(person);
  else named.set(mark, before === undefined ? person : [before, person]);
}

const namedIn = (named: Names, marks: readonly number[]): ReadonlySet<string> =>
  new Set(marks.flatMap((mark) => named.get(mark) ?? []));
