// A small log in memory, with a slow and obviously correct implementation of its proofs.
import type { StoredRow } from '#event-log';
import { computeChainHash, genesisHashOf } from '#engine/event-log/sqlite/chain.ts';
import { leafHash, merkleRoot } from '#kernel';
import { encodeBase64 } from '#history/proofs/encoding.ts';
import {
  toDisclosedEntry,
  leafOfRow,
  logOriginName,
  signCheckpoint,
  createSigner,
  type Excerpt,
} from '#history/proofs';
import type { Rows } from '#history/proofs/log-tree.ts';
import { undisclosedSpans, type Span } from '#history/proofs/tree.ts';

const COMMUNITY = '6f9ad4f8-6e5b-5f5e-9d5c-6b1f1f0f7a11';
export const signer = createSigner(logOriginName(COMMUNITY), new Uint8Array(32).fill(7));
export const stranger = createSigner(logOriginName(COMMUNITY), new Uint8Array(32).fill(8));

/** Every third row touches a lot for a party, and every seventh is void. */
function rowAt(position: number, amount: number): Omit<StoredRow, 'chain'> {
  const forParty = position % 3 === 0 ? { onBehalfOf: 'meridian', touches: ['lot-1'] } : {};
  return {
    position,
    stream: `lot-${position}`,
    revision: 0,
    type: 'custody.lot-registered.v1',
    commandId: `command-${position}`,
    attempt: 0,
    index: 0,
    recordedAt: position * 1000,
    time: position * 1000,
    void: position % 7 === 0,
    data: JSON.stringify({ amount, location: 'Praça <1>' }),
    metadata: JSON.stringify({ actor: 'kim', body: `secret-${position}`, ...forParty }),
  };
}

export class SmallLog implements Rows {
  readonly rows: StoredRow[] = [];
  rowsRead = 0;
  private readonly leaves = new WeakMap<StoredRow, Buffer>();

  /** @param rewritten the position of a row that differs from the other logs */
  constructor(size: number, rewritten?: number) {
    for (let position = 1; position <= size; position += 1) {
      const row = rowAt(position, position === rewritten ? 0 : position);
      this.rows.push({ ...row, chain: computeChainHash(this.rows.at(-1)?.chain ?? genesisHashOf('test'), row) });
    }
  }

  readRows(after: number, limit: number): StoredRow[] {
    const rows = this.rows.slice(after, after + limit);
    this.rowsRead += rows.length;
    return rows;
  }

  chainAt(position: number): string | undefined {
    const row = this.rows[position - 1];
    return row && Buffer.from(row.chain).toString('hex');
  }

  rootOf = (span: Span): Buffer => merkleRoot(this.rows.slice(...span).map((row) => this.leafOf(row)));

  head = (size = this.rows.length) => ({ size, root: this.rootOf([0, size]) });

  checkpoint = (size = this.rows.length): string => signCheckpoint(this.head(size), signer);

  excerpt(positions: readonly number[], size = this.rows.length): Excerpt {
    const indexes = positions.map((position) => position - 1);
    return {
      checkpoint: this.checkpoint(size),
      entries: indexes.map((index) => toDisclosedEntry(this.rows[index] as StoredRow)),
      hashes: [...undisclosedSpans(indexes, size)].map((span) => encodeBase64(this.rootOf(span))),
    };
  }

  private leafOf(row: StoredRow): Buffer {
    if (!this.leaves.has(row)) this.leaves.set(row, leafHash(leafOfRow(row)));
    return this.leaves.get(row) as Buffer;
  }
}
