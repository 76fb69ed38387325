// Whose an address is: the way back in for who has lost their browser. Addresses are sealed, so each is read once, and known by a keyed hash from then on.
import { hmacOf } from '#kernel';
import { inTurns, type ReaderOf } from '#runtime';
import type { noticesView } from './notices.view.ts';

type Contacts = Pick<ReaderOf<(typeof noticesView)['tables']>, 'contact'>;

/** Rows looked at between two steps. */
const STEP = 200;

/** Mailboxes do not tell capitals apart, and neither does who types. */
const written = (address: string): string => address.trim().toLowerCase();

export class Mailboxes {
  private readonly open: (sealed: string) => string | undefined;
  private readonly key: () => Uint8Array;
  /** Hashes by the id of the address: one that is entered anew has another id. */
  private readonly known = new Map<string, string>();
  private reading: Promise<unknown> = Promise.resolve();

  /** `key`: of the purpose `CONTACT_KEY`. */
  constructor(open: (sealed: string) => string | undefined, key: () => Uint8Array) {
    this.open = open;
    this.key = key;
  }

  /** What an address is known by. */
  markOf(address: string): string {
    return hmacOf(this.key(), `mailbox ${written(address)}`, 'hex').slice(0, 32);
  }

  /** PersonIds of those who have confirmed the address: several may share one. One search at a time. */
  ownersOf(address: string, tables: Contacts): Promise<readonly string[]> {
    const found = this.reading.then(() => inTurns(this.search(this.markOf(address), tables)));
    this.reading = found.catch(() => undefined);
    return found;
  }

  private *search(mark: string, { contact }: Contacts): Generator<undefined, readonly string[]> {
    const owners: string[] = [];
    let read = 0;
    for (const { key: person, contact: id, address } of contact.scan({ state: 'in-use' })) {
      if (++read % STEP === 0) yield;
      if (id === null || address === null) continue;
      // Of an address whose key was destroyed nothing is left to be found.
      if (!this.known.has(id)) this.known.set(id, this.markOf(this.open(address) ?? id));
      if (this.known.get(id) === mark) owners.push(person);
    }
    return owners;
  }
}
