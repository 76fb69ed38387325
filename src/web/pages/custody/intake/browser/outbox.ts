// The yard app's outbox. Each entry is stored first, then retried unchanged with the same idempotency key until the
// server answers.
import {
  isChangeable,
  isPending,
  type Entry,
  type FilledForm,
  type Yard,
  type YardWords,
} from '#web/pages/custody/intake/screens';
import { forgetCopiesExcept } from '#web/browser/copy.ts';
import { newIdempotencyKey } from '#web/browser/new-key.ts';
import { cacheYardPage } from './copy.ts';
import { isHeldUp } from './expected.ts';
import { ClockInDoubt, fetchYard, sendEntry } from './api-client.ts';
import { StoreTimeout, type EntryStore } from './store.ts';
import { unsentKeyOf } from '#web/browser/phone/requests.ts';
import { showStaleness, STALE_HEADER } from '#web/browser/staleness.ts';
import { tryStorage } from '#web/browser/try-storage.ts';

/** How long the phone shows entries that the server has recorded, and how long it keeps them in case of a restore. */
const SHOW_RECORDED_MS = 86_400_000;
const KEEP_RECORDED_MS = 14 * SHOW_RECORDED_MS;
/** The localStorage key that lists the restores which this phone has dealt with. */
const KNOWN_RESTORES_KEY = 'yard-restores';
/** The localStorage key that holds how far the phone's clock is behind the server's. */
const CLOCK_OFFSET_KEY = 'yard-clock';

const isOnRecord = ({ status }: Entry): boolean => status.state === 'recorded' || status.state === 'open-matter';

const isLost = ({ status }: Entry): boolean => status.state === 'lost';

const answerTimeOf = (entry: Entry): number => entry.answeredAt ?? (entry.takenOver ?? entry).at;

/**
 * Asks the browser to make storage persistent, or whether it already is. Returns false where `navigator.storage` is
 * missing: over plain HTTP, and in some builds of WebKit.
 */
async function askStorage(question: 'persist' | 'persisted'): Promise<boolean> {
  const { storage }: { readonly storage?: Partial<StorageManager> } = navigator;
  return (await storage?.[question]?.().catch(() => false)) ?? false;
}

export class Outbox {
  entries: readonly Entry[] = [];
  /** The unrecorded entries that belong to other users of this phone. */
  ofOthers: readonly Entry[] = [];
  connection: 'online' | 'offline' | 'signed-out' = 'online';
  /** Set if it is offline only because the service waits for its clock. */
  isClockInDoubt = false;
  opensOffline = true;
  isStoreBlocked = false;
  /** If false, the browser may delete the entries, as Safari does after seven days without a visit. */
  isPersistent = true;
  /** The `order` of the entry being edited. Neither it nor any later entry is sent meanwhile. */
  held: number | undefined;
  onChange: () => void = () => {};
  private isSyncing = false;
  private isDue = false;

  constructor(
    private readonly store: EntryStore,
    public yard: Yard,
    readonly words: YardWords,
  ) {}

  /** The time by the server's clock, in epoch ms. */
  get now(): number {
    return Math.max(this.yard.now, Date.now() + Number(localStorage.getItem(CLOCK_OFFSET_KEY)));
  }

  get hasPending(): boolean {
    return this.entries.some(isPending);
  }

  get hasUnrecorded(): boolean {
    return !this.entries.every(isOnRecord);
  }

  /** The entries of people who have left, which nobody would ever send. */
  get leftBehind(): readonly Entry[] {
    return this.ofOthers.filter(({ keeper }) => this.yard.departed?.some(({ id }) => id === keeper));
  }

  get lost(): readonly Entry[] {
    return this.entries.filter(isLost);
  }

  isRecent(entry: Entry): boolean {
    return answerTimeOf(entry) >= this.yard.now - SHOW_RECORDED_MS;
  }

  async load(): Promise<void> {
    this.isPersistent = await askStorage('persisted');
    const all = await this.store.all();
    this.isStoreBlocked = false;
    this.entries = all.filter(({ keeper }) => keeper === this.yard.keeper.id);
    this.ofOthers = all.filter((entry) => entry.keeper !== this.yard.keeper.id && !isOnRecord(entry));
    tryStorage((storage) => storage.setItem(unsentKeyOf(this.yard.keeper.id), String(this.hasPending)));
    this.onChange();
  }

  async add(filled: FilledForm): Promise<void> {
    await this.store.add({
      ...this.withConnection(filled),
      key: newIdempotencyKey(),
      keeper: this.yard.keeper.id,
      at: this.now,
      status: { state: 'waiting' },
    });
    // Not awaited, because Firefox prompts the user for permission.
    if (this.connection !== 'online') void askStorage('persist');
    await this.loadAfterWrite();
  }

  /**
   * Replaces an entry, or discards it if `filled` is null.
   * @returns false if the entry was sent in the meantime
   */
  async change({ order }: Entry, filled: FilledForm | null): Promise<boolean> {
    // A handover that was already sent needs a new idempotency key, because the server may have recorded its refusal or
    // its photo under the old one. An intake keeps its key, because later entries identify its lot by that key.
    const keyForResend = ({ key, draft, status }: Entry) =>
      draft.kind === 'intake' || status.state === 'waiting' ? key : newIdempotencyKey();
    return this.requeue(
      order,
      (stored) =>
        filled && {
          ...stored,
          ...this.withConnection(filled),
          key: keyForResend(stored),
          status: { state: 'waiting' },
        },
    );
  }

  /**
   * Resends a refused entry, marked as material that has already moved. If the server refuses it again, it records a
   * report or an open matter instead of dropping it.
   */
  resendAsMoved({ order }: Entry, report?: Pick<Entry['draft'], 'leftWhen' | 'explanation'>): Promise<boolean> {
    return this.requeue(order, (stored) => ({
      ...stored,
      draft: { ...stored.draft, ...report, hasMoved: true },
      status: { state: 'waiting' },
    }));
  }

  /** Makes an entry that was left behind this keeper's own. It keeps its key and its time. */
  takeOver(entry: Entry): Promise<void> {
    const takenOver = { from: [...(entry.takenOver?.from ?? []), entry.keeper], at: this.now };
    return this.settleLeftBehind(entry, (stored) => ({
      ...stored,
      keeper: this.yard.keeper.id,
      takenOver,
      // An entry that may have been recorded must stay unchangeable.
      status: { state: isChangeable(stored) ? 'waiting' : 'sent' },
    }));
  }

  /** They keep their keys, so one that the record does have is not doubled. */
  async resendLost(): Promise<void> {
    for (const { order } of this.lost)
      await this.store.replace(order, isLost, (stored) => ({ ...stored, status: { state: 'sent' } }));
    await this.loadAfterWrite();
  }

  async dropLost({ order }: Entry): Promise<void> {
    await this.store.replace(order, isLost, () => null);
    await this.loadAfterWrite();
  }

  dropLeftBehind(entry: Entry): Promise<void> {
    return this.settleLeftBehind(entry, () => null);
  }

  /** Runs one sync at a time. A call made during a sync schedules one more. */
  async sync(): Promise<void> {
    this.isDue = true;
    if (this.isSyncing) return;
    this.isSyncing = true;
    while (this.isDue) {
      this.isDue = false;
      await this.syncOnce().catch((error: unknown) => {
        console.info('The yard will try again.', error);
        this.isClockInDoubt = error instanceof ClockInDoubt;
        if (error instanceof StoreTimeout) this.isStoreBlocked = true;
        else if (this.connection === 'online') this.connection = 'offline';
      });
      this.onChange();
    }
    this.isSyncing = false;
  }

  private async settleLeftBehind({ order, keeper }: Entry, by: (stored: Entry) => Entry | null): Promise<void> {
    await this.store.replace(order, (stored) => stored.keeper === keeper, by);
    await this.loadAfterWrite();
    const hasMore = this.ofOthers.some((entry) => entry.keeper === keeper);
    if (!hasMore) tryStorage((storage) => storage.removeItem(unsentKeyOf(keeper)));
  }

  /** The write is stored, so this must not fail: the keeper would enter it again. The next sync reads it. */
  private async loadAfterWrite(): Promise<void> {
    await this.load().catch(() => (this.isStoreBlocked = true));
  }

  private withConnection(filled: FilledForm): FilledForm {
    return { ...filled, draft: { ...filled.draft, isOnline: this.connection === 'online' } };
  }

  private async requeue(order: number, by: (stored: Entry) => Entry | null): Promise<boolean> {
    const replacement = await this.store.replace(order, isChangeable, by);
    await this.loadAfterWrite();
    return replacement !== undefined;
  }

  /** Fetches the yard first to test the connection. Offline, no entry is marked as sent, so all stay editable. */
  private async syncOnce(): Promise<void> {
    await this.load();
    await this.refreshYard();
    if (this.connection !== 'online') return;
    if (!this.hasPending) return this.removeOldRecordedEntries();
    for (const entry of this.entries.filter(isPending)) {
      if (entry.order === this.held) break;
      if (!isHeldUp(entry, this.entries)) await this.deliverEntry(entry.order);
    }
    await this.refreshYard();
  }

  private async deliverEntry(order: number): Promise<void> {
    const isSent = ({ status }: Entry) => status.state === 'sent';
    // A phone whose clock has jumped must not date an entry in the future.
    const markAsSent = (entry: Entry): Entry => ({
      ...entry,
      at: Math.min(entry.at, this.yard.now),
      status: { state: 'sent' },
    });
    const entry = await this.store.replace(order, isPending, (stored) =>
      isSent(stored) ? stored : markAsSent(stored),
    );
    if (!entry) return;
    try {
      const status = await sendEntry(entry, this.words);
      await this.store.replace(
        order,
        (stored) => stored.key === entry.key && isSent(stored),
        (stored) => ({ ...stored, status, answeredAt: this.now }),
      );
    } finally {
      await this.load();
    }
  }

  private async refreshYard(): Promise<void> {
    const others = new Set(this.ofOthers.map(({ keeper }) => keeper));
    const { yard, html, headers } = await fetchYard([...others]);
    showStaleness(headers.get(STALE_HEADER));
    await forgetCopiesExcept(yard?.keeper.id);
    if (yard?.keeper.id !== this.yard.keeper.id) {
      this.connection = 'signed-out';
      return;
    }
    await this.markLostEntries(yard);
    this.connection = 'online';
    this.yard = yard;
    localStorage.setItem(CLOCK_OFFSET_KEY, String(yard.now - Date.now()));
    this.opensOffline = await cacheYardPage(yard.keeper.id, html, headers).then(
      () => 'serviceWorker' in navigator,
      () => false,
    );
  }

  /** Runs before anything is sent, so every entry that is on record here was recorded before a new restore. */
  private async markLostEntries({ restores = [] }: Yard): Promise<void> {
    const known = localStorage.getItem(KNOWN_RESTORES_KEY) ?? '';
    const unknown = restores.filter(({ at }) => !known.includes(at));
    if (unknown.length === 0) return;
    const kept = Math.min(...unknown.map(({ lastPosition }) => lastPosition));
    // An open matter has no position, so it may be lost too.
    const mayBeLost = ({ status }: Entry) =>
      status.state === 'open-matter' || (status.state === 'recorded' && status.position > kept);
    for (const { order, status } of (await this.store.all()).filter(mayBeLost)) {
      const id = status.state === 'recorded' ? status.id : undefined;
      await this.store.replace(order, mayBeLost, (stored) => ({ ...stored, status: { state: 'lost', id } }));
    }
    localStorage.setItem(KNOWN_RESTORES_KEY, restores.map(({ at }) => at).join());
    await this.load();
  }

  private async removeOldRecordedEntries(): Promise<void> {
    const old = (await this.store.all()).filter(
      (entry) => isOnRecord(entry) && answerTimeOf(entry) < this.yard.now - KEEP_RECORDED_MS,
    );
    await Promise.all(old.map(({ order }) => this.store.replace(order, isOnRecord, () => null)));
  }
}
