// Stores entries in IndexedDB, in order of creation. Tabs share them, so each change reads and writes in one
// transaction.
import type { Entry } from '#web/pages/custody/intake/screens';
import { timeLimit } from '#web/browser/time-limit.ts';

const ENTRIES = 'entries';
const TIMEOUT_MS = 8_000;

/** The store did not answer in time. Nothing was written, so trying again is safe. */
export class StoreTimeout extends Error {}

const openDatabase = (): Promise<IDBDatabase> =>
  new Promise((resolve, reject) => {
    const opening = indexedDB.open('yard', 1);
    opening.onupgradeneeded = () =>
      opening.result.createObjectStore(ENTRIES, { keyPath: 'order', autoIncrement: true });
    opening.onsuccess = () => resolve(opening.result);
    opening.onerror = () => reject(opening.error);
    timeLimit(TIMEOUT_MS).onabort = () => reject(new StoreTimeout());
  });

/** Returns false if the transaction has begun to commit, or has ended. */
function tryToAbort(transaction: IDBTransaction): boolean {
  try {
    transaction.abort();
    return true;
  } catch {
    return false;
  }
}

export class EntryStore {
  private database: Promise<IDBDatabase> | undefined;
  private readonly running = new Set<IDBTransaction>();
  private pageIsShown: Promise<unknown> = Promise.resolve();

  /**
   * Lets go of the database until the page is shown again. WebKit freezes a page that is left, and a frozen transaction
   * blocks the store for every other page.
   */
  closeUntilPageIsShown(): void {
    this.pageIsShown = new Promise((resolve) => addEventListener('pageshow', resolve, { once: true }));
    this.running.forEach(tryToAbort);
    this.close();
  }

  all(): Promise<Entry[]> {
    return this.transact('readonly', (store) => store.getAll());
  }

  async add(entry: Omit<Entry, 'order'>): Promise<void> {
    await this.transact('readwrite', (store) => store.add(entry));
  }

  /**
   * Replaces the stored entry if it satisfies `when`. A null replacement deletes it.
   * @returns the replacement, or undefined if nothing changed
   */
  async replace(
    order: number,
    when: (stored: Entry) => boolean,
    update: (stored: Entry) => Entry | null,
  ): Promise<Entry | null | undefined> {
    let replacement: Entry | null | undefined;
    await this.transact('readwrite', (store) => {
      const reading: IDBRequest<Entry | undefined> = store.get(order);
      reading.onsuccess = () => {
        if (!reading.result || !when(reading.result)) return;
        replacement = update(reading.result);
        if (replacement) store.put(replacement);
        else store.delete(order);
      };
      return reading;
    });
    return replacement;
  }

  private close(): void {
    void this.database?.then(
      (database) => database.close(),
      () => {},
    );
    this.database = undefined;
  }

  /**
   * Resolves once the change has been written to disk. After a failure, the next call opens the database again.
   * @throws StoreTimeout
   */
  private async transact<T>(mode: IDBTransactionMode, work: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> {
    await this.pageIsShown;
    try {
      const database = await (this.database ??= openDatabase());
      const transaction = database.transaction(ENTRIES, mode, { durability: 'strict' });
      const request = work(transaction.objectStore(ENTRIES));
      await this.waitForCommit(transaction);
      return request.result;
    } catch (error) {
      this.close();
      throw error;
    }
  }

  private waitForCommit(transaction: IDBTransaction): Promise<unknown> {
    this.running.add(transaction);
    return new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error);
      timeLimit(TIMEOUT_MS).onabort = () => tryToAbort(transaction) && reject(new StoreTimeout());
    }).finally(() => this.running.delete(transaction));
  }
}
