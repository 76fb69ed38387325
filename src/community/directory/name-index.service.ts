// An index of people sorted by name, for lists, searches and namesakes. Names are encrypted in the views, so the index
// lives only in memory.
// It holds every name that anybody ever had, so that it can also answer for a past log position. A search returns an
// entry only if it matches the person's decrypted name at the position being read.
import { Logger } from '@nestjs/common';
import pLimit from 'p-limit';
import { compareNames, nameKeyOf, tellApart } from '#engine/kernel/names';
import { toSearchable, createSearchMatcher, type Searchable } from '#engine/kernel/search';
import { runInSteps, KeyFileDamaged, KeyMissing, SealBroken, type Snapshot } from '#runtime';
import type { CommunityTables, DecryptText } from './community.queries.ts';
import type { communityView } from './community.view.ts';

type Community = Snapshot<typeof communityView.tables>;

export interface ListedPerson {
  readonly person: string;
  /** Undefined if the name was erased. These people sort last, and no search finds them. */
  readonly name: string | undefined;
}

interface Entry extends ListedPerson {
  readonly terms: Searchable;
}

export interface PeopleQuery {
  readonly search?: string | undefined;
  /** Instead of `search`: several tests of a name, answered in one pass. Each finds up to `limit` people. */
  readonly matchers?: readonly ((name: Searchable) => boolean)[];
  /** The paging cursor: the last person on the previous page. */
  readonly after?: string | undefined;
  readonly limit: number;
  readonly keep: (person: string) => boolean;
}

/** How much work to do before yielding to other requests. Each amount takes a millisecond or two. */
const DECRYPTIONS_PER_YIELD = 25;
const LOOKUPS_PER_YIELD = 50;
const COMPARISONS_PER_YIELD = 10_000;
/** The number of new entries to merge into the index at a time. */
const BATCH = 1_000;

const toIndexEntry = (person: string, name: string | undefined): Entry => ({
  person,
  name,
  terms: toSearchable(name ?? ''),
});

function compareByName(a: ListedPerson, b: ListedPerson): number {
  const byName =
    a.name === undefined || b.name === undefined
      ? Number(a.name === undefined) - Number(b.name === undefined)
      : compareNames(a.name, b.name);
  return byName || (a.person < b.person ? -1 : Number(a.person > b.person));
}

/** Counts the entries that sort before or equal to `one`, by binary search. */
function countEntriesUpTo(entries: readonly Entry[], one: ListedPerson): number {
  let low = 0;
  let high = entries.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compareByName(entries[middle] as Entry, one) <= 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

function mergeSorted(entries: readonly Entry[], added: readonly Entry[]): Entry[] {
  const parts: (readonly Entry[])[] = [];
  let from = 0;
  for (const entry of added.toSorted(compareByName)) {
    const to = countEntriesUpTo(entries, entry);
    parts.push(entries.slice(from, to), [entry]);
    from = to;
  }
  return ([] as Entry[]).concat(...parts, entries.slice(from));
}

/** A refused applicant may well be a member who applied again. */
function isLikelyDouble({ member }: CommunityTables, person: string): boolean {
  const { status, gone } = member.get(person) ?? {};
  return status === 'refused' || (status === 'left' && gone === 'entered-twice');
}

export class NameIndex {
  private readonly logger = new Logger(NameIndex.name);
  private readonly open: DecryptText;
  /** Always replaced, never mutated, so that a running search keeps its place. */
  private entries: readonly Entry[] = [];
  /** Who has or had each name, by `nameKeyOf`. */
  private readonly bearers = new Map<string, string[]>();
  private indexed = 0;
  /** The key of the last `naming` row that was indexed. Indexing resumes after it. */
  private last: string | undefined;
  private position = 0;
  private readonly oneAtATime = pLimit(1);
  private isClosed = false;

  constructor(open: DecryptText) {
    this.open = open;
  }

  async find(community: Community, asked: PeopleQuery): Promise<ListedPerson[]> {
    await this.catchUp(community);
    return runInSteps(this.searchEntries(community.tables, asked));
  }

  /** Decrypts and indexes new names. Only one caller does so at a time; the others wait. */
  async catchUp(community: Community): Promise<void> {
    if (community.position <= this.position) return;
    await this.oneAtATime(() => runInSteps(this.indexNewNames(community)));
  }

  /** Like `catchUp`, but does not wait for a long job, as after a start or an import. No page should. */
  async catchUpIfQuick(community: Community): Promise<void> {
    if (community.position <= this.position) return;
    const reading = this.catchUp(community).catch(() => undefined);
    if (community.tables.naming.count() - this.indexed <= BATCH) await reading;
  }

  /** The name with a mark, if somebody else has it too. Beside a mere double of theirs, only the double gets one. */
  markIfNamesake(tables: CommunityTables, person: string, name: string): string {
    const key = nameKeyOf(name);
    const bearers = this.bearers.get(key) ?? [];
    const isNamesake = (other: string): boolean =>
      other !== person &&
      (isLikelyDouble(tables, person) || !isLikelyDouble(tables, other)) &&
      nameKeyOf(this.nameOf(tables, other) ?? '') === key;
    return bearers.includes(person) && bearers.some(isNamesake) ? tellApart(name, person, bearers) : name;
  }

  /** Stops any indexing in progress, so that the service can shut down. */
  close(): void {
    this.isClosed = true;
  }

  private *indexNewNames({ position, tables }: Community): Generator<void, void> {
    if (position <= this.position) return;
    let batch: Entry[] = [];
    let { last } = this;
    const mergeBatchIntoIndex = (): void => {
      if (batch.length > 0) this.add(batch);
      batch = [];
      this.last = last;
    };
    for (const { key, person, name } of tables.naming.scan(undefined, this.last)) {
      last = key;
      if (batch.push(toIndexEntry(person, this.tryDecrypt(name))) === BATCH) mergeBatchIntoIndex();
      if (batch.length % DECRYPTIONS_PER_YIELD === 0) yield;
      if (this.isClosed) throw new Error('the index of names is closed');
    }
    mergeBatchIntoIndex();
    this.position = position;
  }

  /** An erasure shows up as a name that could not be decrypted. All of that person's earlier names are then dropped. */
  private add(added: readonly Entry[]): void {
    for (const { person, name } of added) if (name !== undefined) this.bearersOf(name).push(person);
    const erased = new Set(added.filter(({ name }) => name === undefined).map(({ person }) => person));
    const dropped = erased.size === 0 ? [] : this.entries.filter(({ person }) => erased.has(person));
    for (const { name = '' } of dropped) {
      const others = this.bearersOf(name).filter((person) => !erased.has(person));
      if (others.length > 0) this.bearers.set(nameKeyOf(name), others);
      else this.bearers.delete(nameKeyOf(name));
    }
    const kept = dropped.length === 0 ? this.entries : this.entries.filter(({ person }) => !erased.has(person));
    this.entries = mergeSorted(kept, added);
    this.indexed += added.length;
  }

  private bearersOf(name: string): string[] {
    const key = nameKeyOf(name);
    const bearers = this.bearers.get(key) ?? [];
    this.bearers.set(key, bearers);
    return bearers;
  }

  private *searchEntries(tables: CommunityTables, asked: PeopleQuery): Generator<void, ListedPerson[]> {
    const { search, matchers = [createSearchMatcher(search)], after, limit, keep } = asked;
    const { entries } = this;
    let unfilled = matchers.map((fits) => ({ fits, found: 0 })).filter((one) => one.found < limit);
    const found = new Map<string, Entry>();
    const first =
      after === undefined ? 0 : countEntriesUpTo(entries, { person: after, name: this.nameOf(tables, after) });
    for (let at = first, lookedUp = 0; at < entries.length && unfilled.length > 0; at++) {
      if (at % COMPARISONS_PER_YIELD === COMPARISONS_PER_YIELD - 1) yield;
      const entry = entries[at] as Entry;
      if (!unfilled.some(({ fits }) => fits(entry.terms)) || found.has(entry.person)) continue;
      if (++lookedUp % LOOKUPS_PER_YIELD === 0) yield;
      if (!keep(entry.person)) continue;
      const name = this.nameOf(tables, entry.person);
      if (name === entry.name) {
        found.set(entry.person, entry);
        for (const one of unfilled) if (one.fits(entry.terms)) one.found++;
        unfilled = unfilled.filter((one) => one.found < limit);
      } else if ((name === undefined || entry.name === undefined) && this.moveStaleEntry(entry, name, entries))
        return yield* this.searchEntries(tables, asked);
    }
    return [...found.values()];
  }

  /**
   * Moves a person's entry to its correct place, after their name was erased or their lost key was restored.
   * @param walked the entries that the running search is reading
   * @returns true if `walked` lacks the corrected entry, so that the search must restart
   */
  private moveStaleEntry(stale: Entry, name: string | undefined, walked: readonly Entry[]): boolean {
    const right = toIndexEntry(stale.person, name);
    const before = walked[countEntriesUpTo(walked, right) - 1];
    if (before && compareByName(before, right) === 0) return false;
    this.entries = mergeSorted(
      this.entries.filter((one) => one !== stale),
      [right],
    );
    return true;
  }

  private nameOf({ person }: CommunityTables, id: string): string | undefined {
    const encrypted = person.get(id)?.name;
    return encrypted === undefined ? undefined : this.tryDecrypt(encrypted);
  }

  /**
   * Decrypts a name. If the key is lost or damaged, it logs a warning instead of throwing, so that one key cannot break
   * every search.
   */
  private tryDecrypt(encrypted: string): string | undefined {
    try {
      return this.open(encrypted);
    } catch (error) {
      if (!(error instanceof KeyMissing || error instanceof KeyFileDamaged || error instanceof SealBroken)) throw error;
      this.logger.warn(`a name cannot be searched for: ${error.message}`);
      return undefined;
    }
  }
}
