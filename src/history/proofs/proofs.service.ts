// Signs checkpoints and creates proofs. It does no access control, so callers must check who may see an entry.
import { Injectable, type OnApplicationBootstrap, type OnApplicationShutdown } from '@nestjs/common';
import { charter, CHARTER_STREAM, communityRejections } from '#community';
import { LogReader, Secrets } from '#http';
import { CommandExecutor, runtimeRejections } from '#runtime';
import { logOriginName, signCheckpoint } from './checkpoint.ts';
import { parseHash } from './encoding.ts';
import { leafOfEntry, type Entry } from './entry.ts';
import { formatProof } from './entry-proof.ts';
import type { Excerpt } from './excerpt.ts';
import { signNote, createSigner, type Signer, type VerifierKey } from './note.ts';
import { signReceipt, type Receipt, type Statement } from './receipt.ts';
import { consistencySpans, undisclosedSpans, inclusionSpans, type Span } from './tree.ts';
import { TreeThread } from './tree-thread.ts';

/**
 * Once this many new log rows are missing from the Merkle tree, they are hashed in the background. That takes about a
 * third of a second.
 */
const MAX_BEHIND = 16_384;
const CHECK_INTERVAL_MS = 60_000;

/**
 * Signs with the community's key, whose name includes the community's id. So every method except the lifecycle hooks
 * throws CommunityNotFounded until the community exists.
 */
@Injectable()
export class Proofs implements OnApplicationBootstrap, OnApplicationShutdown {
  private readonly tree: TreeThread;
  private asked = 0;
  private looking: NodeJS.Timeout | undefined;
  private known: Signer | undefined;

  constructor(
    private readonly log: LogReader,
    private readonly secrets: Secrets,
    private readonly executor: CommandExecutor,
  ) {
    this.tree = new TreeThread(log.location);
  }

  onApplicationBootstrap(): void {
    // Ignore errors here. The next request for a proof will hit the same error and report it.
    const catchUpQuietly = () => void this.catchUp().catch(() => {});
    this.looking = setInterval(catchUpQuietly, CHECK_INTERVAL_MS).unref();
    catchUpQuietly();
  }

  onApplicationShutdown(): Promise<void> {
    clearInterval(this.looking);
    return this.tree.close();
  }

  /** The community's public key. Use `formatPublicKey` to display it. */
  publicKey(): VerifierKey {
    const { name, publicKey } = this.loadSigner();
    return { name, publicKey };
  }

  /**
   * Signs a text with the community's key. The text's first line must name its own format, so that it cannot be
   * mistaken for a checkpoint.
   */
  signText(text: string): string {
    return signNote(text, this.loadSigner());
  }

  /** The signed checkpoint of the log's first `size` entries. */
  async createCheckpoint(size = this.log.head().position): Promise<string> {
    return (await this.queryTree(size, [], [])).checkpoint;
  }

  /**
   * Builds an excerpt of the entries at these positions, deduplicated and in log order. It is proven against the
   * checkpoint of the log's first `size` entries.
   */
  async createExcerpt(positions: Iterable<number>, size = this.log.head().position): Promise<Excerpt> {
    const shown = [...new Set(positions)].sort((a, b) => a - b);
    const indexes = shown.map((position) => position - 1);
    return this.queryTree(size, [...undisclosedSpans(indexes, size)], shown);
  }

  /**
   * Proves that the log's first `size` entries begin with its first `earlier` entries. Returns the proof's hashes in
   * base64.
   */
  async proveConsistency(earlier: number, size: number): Promise<readonly string[]> {
    if (earlier < 1 || earlier > size) throw new RangeError(`no log of ${size} entries begins with ${earlier}`);
    return (await this.queryTree(size, consistencySpans(earlier, size), [])).hashes;
  }

  /** Builds the proof that one entry is in the log, in `.tlog-proof` format. */
  async proveEntry(position: number, size: number, contents: 'shown' | 'hidden'): Promise<string> {
    const { checkpoint, hashes, entries } = await this.queryTree(size, inclusionSpans(position - 1, size), [position]);
    const entry = entries[0] as Entry;
    return formatProof(contents === 'shown' ? entry : leafOfEntry(entry), position, hashes.map(parseHash), checkpoint);
  }

  /**
   * Signs a receipt for a log entry. Its proof covers the log only up to that entry, so the receipt is the same
   * whenever it is fetched.
   */
  async createReceipt(statement: Statement): Promise<Receipt> {
    const proof = await this.proveEntry(statement.position, statement.position, 'hidden');
    return { ...signReceipt(statement, this.loadSigner()), proof };
  }

  private async queryTree(size: number, spans: readonly Span[], positions: readonly number[]): Promise<Excerpt> {
    const signer = this.loadSigner();
    const head = this.log.head().position;
    if (size > head) throw runtimeRejections.PositionBeyondHead({ position: size, head });
    if (size < 1 || positions.some((position) => position < 1 || position > size))
      throw new RangeError(`positions run from 1 to ${size}`);
    this.asked = Math.max(this.asked, size);
    const { roots, entries } = await this.tree.ask({ size, spans: [[0, size], ...spans], positions });
    const [root, ...hashes] = roots;
    return { checkpoint: signCheckpoint({ size, root: parseHash(root) }, signer), entries, hashes };
  }

  private async catchUp(): Promise<void> {
    const size = this.log.head().position;
    if (size - this.asked < MAX_BEHIND) return;
    this.asked = size;
    await this.tree.ask({ size, spans: [], positions: [] });
  }

  private loadSigner(): Signer {
    if (this.known) return this.known;
    const { state } = this.executor.folds.load(charter, CHARTER_STREAM);
    if (state.status === 'absent') throw communityRejections.CommunityNotFounded();
    return (this.known = createSigner(logOriginName(state.community), this.secrets.key('receipt')));
  }
}
