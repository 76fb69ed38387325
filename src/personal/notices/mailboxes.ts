// Finds the people who use an email address, so that they can be sent a sign-in link. Stored addresses are encrypted,
// so each is decrypted once and then cached as a keyed hash.
import pLimit from 'p-limit';
import { hmacOf } from '#kernel';
import { runInSteps, type ReaderOf } from '#runtime';
import type { noticesView } from './notices.view.ts';

type Contacts = Pick<ReaderOf<(typeof noticesView)['tables']>, 'contact'>;

/** How many rows to read before yielding to the event loop. */
const STEP = 200;

/** Addresses are compared without regard to case. */
const normaliseAddress = (address: string): string => address.trim().toLowerCase();

export class Mailboxes {
  private readonly open: (sealed: string) => string | undefined;
  private readonly key: () => Uint8Array;
  /** Cached hashes, keyed by contact id. An address gets a new id whenever it is entered, so entries never go stale. */
  private readonly known = new Map<string, string>();
  private readonly oneAtATime = pLimit(1);

  /** `key` returns the service's `CONTACT_KEY`. */
  constructor(open: (sealed: string) => string | undefined, key: () => Uint8Array) {
    this.open = open;
    this.key = key;
  }

  hashAddress(address: string): string {
    return hmacOf(this.key(), `mailbox ${normaliseAddress(address)}`, 'hex').slice(0, 32);
  }

  /**
   * Finds the ids of the people who have confirmed this address. Several people may share one. Searches run one at a
   * time.
   */
  findAddressOwners(address: string, tables: Contacts): Promise<readonly string[]> {
    return this.oneAtATime(() => runInSteps(this.scanForOwners(this.hashAddress(address), tables)));
  }

  private *scanForOwners(mark: string, { contact }: Contacts): Generator<undefined, readonly string[]> {
    const owners: string[] = [];
    let read = 0;
    for (const { key: person, contact: id, address } of contact.scan({ state: 'in-use' })) {
      if (++read % STEP === 0) yield;
      if (id === null || address === null) continue;
      // If the address can no longer be decrypted, cache the hash of its id instead. That will never match an address.
      if (!this.known.has(id)) this.known.set(id, this.hashAddress(this.open(address) ?? id));
      if (this.known.get(id) === mark) owners.push(person);
    }
    return owners;
  }
}
