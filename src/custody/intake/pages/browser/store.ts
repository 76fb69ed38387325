// Stores entries in IndexedDB, in order of creation. Tabs share them, so each change reads and writes in one
// transaction.
import type { Entry } from '#custody/intake/pages/screens';

const ENTRIES = 'entries';

export class EntryStore {
  private constructor(private readonly database: IDBDatabase) {}

  static open(): Promise<EntryStore> {
    return new Promise((resolve, reject) => {
      const opening = indexedDB.open('yard', 1);
      opening.onupgradeneeded = () =>
        opening.result.createObjectStore(ENTRIES, { keyPath: 'order', autoIncrement: true });
      opening.onsuccess = () => resolve(new EntryStore(opening.result));
      opening.onerror = () => reject(opening.error);
    });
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

  /** Resolves once the change has been written to disk. */
  private transact<T>(mode: IDBTransactionMode, work: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const transaction = this.database.transaction(ENTRIES, mode, { durability: 'strict' });
      const request = work(transaction.objectStore(ENTRIES));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    });
  }
}
