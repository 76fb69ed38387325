// Finds people with the same name, so that nobody gets a second vote. A register does not show who has already joined
// by invitation or under another number. So when two names match, a steward must say whether they are the same person.
// This is asked when a register is imported and when an applicant is admitted.
import pLimit from 'p-limit';
import { hmacOf, isUuid } from '#kernel';
import { runInSteps, type Snapshot } from '#runtime';
import type { CommunityRow, CommunityTables, DecryptText } from '../directory/community.queries.ts';
import type { communityView } from '../directory/community.view.ts';
import type { MembershipState } from '../directory/membership.ts';
import { buildNameForms } from './names.ts';
import type { RegisterRow, RowFault } from './register-file.ts';
import type { PartAsked, StagedPart } from './staged-persons.ts';

/**
 * The membership states that are checked for namesakes: everybody who has a vote or may get one. Expelled members are
 * included, so that they cannot return through a register.
 */
const STATES_TO_MATCH: readonly MembershipState[] = ['applied', 'member', 'suspended', 'expelled'];

/** How many rows to process before yielding to the event loop. */
const STEP = 200;

/** The most namesakes reported for one line. */
const MAX_NAMESAKES_REPORTED = 10;

/**
 * A member who joined as just "Zara" could be any Zara on the register. If such a name matches more lines than this,
 * the steward is not asked about any of them.
 */
const MAX_SINGLE_NAME_MATCHES = 5;

type MemberRow = CommunityRow<'member'>;

/** Whether the member came from a register, not from an invitation. */
export const isImportedMember = ({ as, appliedAt }: Pick<MemberRow, 'as' | 'appliedAt'>): boolean =>
  as !== 'founder' && appliedAt === null;
const isMatchCandidate = (row: MemberRow | undefined): boolean =>
  row !== undefined && STATES_TO_MATCH.includes(row.status);

/** Somebody who was struck off without a sign-in cannot apply again, so stewards can readmit them. */
const isReturnable = (row: MemberRow | undefined): boolean =>
  row?.status === 'left' && row.onPaper && row.gone !== null && row.gone !== 'entered-twice';

/**
 * Finds a member by the id derived from their register number. For an imported member, that id is their own. A member
 * who joined by invitation has a different id, which the `registered` table supplies.
 */
export const findMemberByRegisterId = ({ member, registered }: CommunityTables, person: string): string | undefined =>
  member.get(person) ? person : registered.get(person)?.member;

/** Finds the member with a line's number, either as written or normalised. */
export const findMemberForLine = (
  tables: CommunityTables,
  { person, plain }: Pick<RegisterRow, 'person' | 'plain'>,
): string | undefined =>
  findMemberByRegisterId(tables, person) ?? (plain === undefined ? undefined : findMemberByRegisterId(tables, plain));

/** Person ids, indexed by the keyed hash of each form of their name. */
type Names = Map<number, string | string[]>;
type Now = Snapshot<typeof communityView.tables>;

/**
 * An in-memory index of people's names. Each name is decrypted only once, so checking an applicant takes the same time
 * however large the community is.
 * A name can change without a `NameCorrected` event, for example when a member accepts an invitation to represent a
 * party. The index picks that up only at the next import.
 */
export class Namesakes {
  private readonly open: DecryptText;
  private readonly key: () => Uint8Array;
  private readonly staged: (asked: PartAsked, asOf: number) => Promise<StagedPart | undefined>;
  /** Holds only keyed hashes, so that an erased person's name does not stay in memory. */
  private readonly named: Names = new Map();
  /** The id of the last person indexed. The next update continues from there. */
  private last: string | undefined;
  private position = 0;
  /** The index of the pending import's names. */
  private coming: { readonly import: string; readonly named: Names } | undefined;
  /** Whether an import may rename people who are already indexed. */
  private expectsRenaming = false;
  /** How many name corrections the index has seen. */
  private corrections = 0;
  /** Runs index updates one at a time, so that no name is indexed twice. */
  private readonly runExclusively = pLimit(1);

  /** `key` returns the service's register key. `staged` reads one part of an import. */
  constructor(
    open: DecryptText,
    key: () => Uint8Array,
    staged: (asked: PartAsked, asOf: number) => Promise<StagedPart | undefined>,
  ) {
    this.open = open;
    this.key = key;
    this.staged = staged;
  }

  /** Ids of the imported members, including those in a pending import, who have the same name as the applicant. */
  async findImportedNamesakes(applicant: string, { position, tables }: Now): Promise<readonly string[]> {
    await this.catchUp({ position, tables });
    const name = this.open(tables.person.get(applicant)?.name ?? '');
    if (name === undefined) return [];
    const marks = this.lookupHashesFor(name);
    const here = this.findByHashes(marks, tables).filter((one) => isImportedMember(tables.member.require(one)));
    return [...new Set([...here, ...(this.coming ? lookUpInIndex(this.coming.named, marks) : [])])];
  }

  /** Ids of those with a vote, or expelled, who may be the same person as the applicant. Pages ask about all of them. */
  async findNamesakesOfApplicant(applicant: string, now: Now): Promise<readonly string[]> {
    const imported = await this.findImportedNamesakes(applicant, now);
    const name = this.open(now.tables.person.get(applicant)?.name ?? '');
    const keep = (row: MemberRow | undefined) => isMatchCandidate(row) && row?.status !== 'applied';
    return [...new Set([...imported, ...(name === undefined ? [] : this.findPeopleNamed(name, now.tables, keep))])];
  }

  /** Ids of the former members with this name who can be readmitted. */
  async findReturnable(name: string, now: Now): Promise<readonly string[]> {
    await this.catchUp(now);
    return this.findPeopleNamed(name, now.tables, isReturnable);
  }

  private findPeopleNamed(name: string, tables: CommunityTables, keep: typeof isMatchCandidate): readonly string[] {
    const singleNames = buildNameForms(name).words.map((word) => this.hashName(word));
    return this.findByHashes([...this.lookupHashesFor(name), ...singleNames], tables, {
      keep,
      most: MAX_NAMESAKES_REPORTED,
    });
  }

  /** Ids of the members and applicants who may be the same person as somebody who is added by name. */
  async findNamesakesOf(row: Omit<RegisterRow, 'line'>, now: Now): Promise<readonly string[]> {
    await this.catchUp(now);
    const faults = await runInSteps(this.scanForNamesakes([{ ...row, line: 1 }], now.tables));
    return faults.flatMap(({ persons = [] }) => persons);
  }

  /** Indexes the names that are new since the last time. */
  private async catchUp({ position, tables }: Now): Promise<void> {
    const [onItsWay] = tables.import.list({ limit: 1 }).rows;
    await this.runExclusively(async () => {
      if (this.expectsRenaming && !onItsWay?.renamed) this.clearIndex();
      this.expectsRenaming = Boolean(onItsWay?.renamed);
      await runInSteps(this.updateIndex(position, tables));
      if (onItsWay?.key !== this.coming?.import)
        this.coming = onItsWay && {
          import: onItsWay.key,
          named: await this.indexImportedNames(onItsWay.key, position),
        };
    });
  }

  /**
   * Finds lines that the steward must clarify: the name matches an existing member's, or the `member` column refers to
   * somebody who is not a member.
   */
  async findAmbiguousLines(rows: readonly RegisterRow[], { position, tables }: Now): Promise<readonly RowFault[]> {
    await this.runExclusively(() => {
      // Rebuild the index to pick up changed names. Imports are rare enough to afford this.
      this.clearIndex();
      this.expectsRenaming = true;
      return runInSteps(this.updateIndex(position, tables));
    });
    return runInSteps(this.scanForNamesakes(rows, tables));
  }

  private *scanForNamesakes(
    rows: readonly RegisterRow[],
    tables: CommunityTables,
  ): Generator<undefined, readonly RowFault[]> {
    /** The members that the file names by their number, and the ids of the lines that are new. */
    const numbered = new Set<string>();
    const isKnown: boolean[] = [];
    for (const [at, row] of rows.entries()) {
      if (at % STEP === STEP - 1) yield;
      const known = findMemberForLine(tables, row);
      numbered.add(row.person).add(known ?? row.person);
      isKnown.push(known !== undefined);
    }
    const faults: RowFault[] = [];
    const byOneName = new Map<string, RowFault[]>();
    for (const [at, row] of rows.entries()) {
      const { name, line, member } = row;
      if (at % STEP === STEP - 1) yield;
      if (member !== undefined) {
        if (isUuid(member) && (numbered.has(member) || !isMatchCandidate(tables.member.get(member))))
          faults.push({ line, fault: 'no-such-member' });
        continue;
      }
      // If the line's number already belongs to a member, there is nothing to ask.
      if (isKnown[at]) continue;
      const persons = this.findByHashes(this.lookupHashesFor(name), tables, {
        but: numbered,
        most: MAX_NAMESAKES_REPORTED,
      });
      if (persons.length > 0) faults.push({ line, fault: 'namesake', persons, text: name });
      else
        for (const one of this.findSingleNameMatches(name, tables, numbered))
          byOneName.set(one, [
            ...(byOneName.get(one) ?? []).slice(0, MAX_SINGLE_NAME_MATCHES),
            { line, fault: 'namesake', persons: [one], text: name },
          ]);
    }
    return [
      ...faults,
      ...mergeFaultsByLine([...byOneName.values()].filter(({ length }) => length <= MAX_SINGLE_NAME_MATCHES).flat()),
    ];
  }

  /** Members with a one-word name that is one of the words in `name`. */
  private findSingleNameMatches(name: string, tables: CommunityTables, but: ReadonlySet<string>): readonly string[] {
    const { words } = buildNameForms(name);
    return words.length < 2
      ? []
      : this.findByHashes(
          words.map((word) => this.hashName(word)),
          tables,
          { but, most: MAX_NAMESAKES_REPORTED },
        );
  }

  /**
   * Looks up name hashes in the index. By default it returns people who could have a vote. It skips the erased, and
   * those in `but`. `most` limits the result, because thousands may share a name.
   */
  private findByHashes(
    marks: readonly number[],
    { member, person }: CommunityTables,
    {
      but,
      most,
      keep = isMatchCandidate,
    }: { readonly but?: ReadonlySet<string>; readonly most?: number; readonly keep?: typeof isMatchCandidate } = {},
  ): readonly string[] {
    const found: string[] = [];
    for (const one of lookUpInIndex(this.named, marks)) {
      if (
        !but?.has(one) &&
        keep(member.get(one)) &&
        this.open(person.get(one)?.name ?? '') !== undefined &&
        found.push(one) === most
      )
        break;
    }
    return found;
  }

  private clearIndex(): void {
    this.named.clear();
    [this.last, this.position] = [undefined, 0];
  }

  private *updateIndex(position: number, { person, nameCorrection }: CommunityTables): Generator<undefined, void> {
    if (position <= this.position) return;
    const corrections = nameCorrection.count();
    if (corrections !== this.corrections) this.clearIndex();
    this.corrections = corrections;
    let read = 0;
    for (const { key, name } of person.scan(undefined, this.last)) {
      if (++read % STEP === 0) yield;
      this.indexName(this.named, key, name);
      this.last = key;
    }
    this.position = position;
  }

  private async indexImportedNames(id: string, position: number): Promise<Names> {
    const named: Names = new Map();
    for (let part: number | null = 0; part !== null;) {
      const staged: StagedPart | undefined = await this.staged({ import: id, part }, position);
      for (const { person, name, member } of staged?.rows ?? [])
        if (member === undefined) this.indexName(named, person, name);
      part = staged?.next ?? null;
    }
    return named;
  }

  private indexName(named: Names, person: string, sealed: string): void {
    const name = this.open(sealed);
    if (name === undefined) return;
    const { whole, parts } = buildNameForms(name);
    addToIndex(named, this.hashName(whole), person);
    for (const part of parts) addToIndex(named, this.hashName(asPartialName(part)), person);
  }

  /**
   * The hashes to look up for a name. They find people with the same name, and people whose name has extra or fewer
   * forenames.
   */
  private lookupHashesFor(name: string): readonly number[] {
    const { whole, parts } = buildNameForms(name);
    return [whole, asPartialName(whole), ...parts].map((form) => this.hashName(form));
  }

  /** Hashes a name to 48 bits. Collisions are rare even among a million names, and only cause one extra question. */
  private hashName(form: string): number {
    return Number.parseInt(hmacOf(this.key(), form, 'hex').slice(0, 12), 16);
  }
}

/** Merges faults, so that each line has only one. */
function mergeFaultsByLine(faults: readonly RowFault[]): RowFault[] {
  const byLine = Map.groupBy(faults, ({ line }) => line);
  return [...byLine.values()].map((all) => ({
    ...(all[0] as RowFault),
    persons: all.flatMap(({ persons = [] }) => persons),
  }));
}

/** Prefixes a partial name, to keep it distinct from a whole name with the same words. */
const asPartialName = (form: string): string => `… ${form}`;

function addToIndex(named: Names, mark: number, person: string): void {
  const before = named.get(mark);
  if (Array.isArray(before)) before.push(person);
  else named.set(mark, before === undefined ? person : [before, person]);
}

const lookUpInIndex = (named: Names, marks: readonly number[]): ReadonlySet<string> =>
  new Set(marks.flatMap((mark) => named.get(mark) ?? []));
