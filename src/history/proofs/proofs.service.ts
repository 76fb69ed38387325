// Signs checkpoints and creates proofs. It does no access control, so callers must check who may see an entry.
import { Injectable, type OnApplicationBootstrap, type OnApplicationShutdown } from '@nestjs/common';
import { charter, CHARTER_STREAM, communityRejections } from '#community';
import { LogReader, Secrets } from '#http';
import { CommandExecutor, runtimeRejections } from '#runtime';
import { logOriginOf, signCheckpoint } from './checkpoint.ts';
import { parseHash } from './encoding.ts';
import { leafOfEntry, type Entry } from './entry.ts';
import { formatProof } from './entry-proof.ts';
import type { Excerpt } from './excerpt.ts';
import { signNote, createSigner, type Signer, type VerifierKey } from './note.ts';
import { signReceipt, type Receipt, type Statement } from './receipt.ts';
import { consistencySpans, hiddenSpans, inclusionSpans, type Span } from './tree.ts';
import { TreeThread } from './tree-thread.ts';

/**
 * The tree catches up in the background once it is this many rows behind. Hashing them takes about a third of a second.
 */
const MOST_BEHIND = 16_384;
const CHECK_INTERVAL_MS = 60_000;

/**
 * All methods except the lifecycle hooks throw CommunityNotFounded until the community exists, because the key is named
 * after it.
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
    const look = () => this.catchUp().catch(() => {});
    this.looking = setInterval(look, CHECK_INTERVAL_MS).unref();
    void look();
  }

  onApplicationShutdown(): Promise<void> {
    clearInterval(this.looking);
    return this.tree.close();
  }

  /** The community's public key. Use `formatPublicKey` to display it. */
  key(): VerifierKey {
    const { name, publicKey } = this.signer();
    return { name, publicKey };
  }

  /** Signs a note. Its first line must name its own format, so that it cannot be mistaken for a checkpoint. */
  note(text: string): string {
    return signNote(text, this.signer());
  }

  /** The signed checkpoint of the log's first `size` entries. */
  async checkpoint(size = this.log.head().position): Promise<string> {
    return (await this.queryTree(size, [], [])).checkpoint;
  }

  /** An excerpt with these entries, deduplicated and in log order, proven against the checkpoint at `size`. */
  async excerpt(positions: Iterable<number>, size = this.log.head().position): Promise<Excerpt> {
    const shown = [...new Set(positions)].sort((a, b) => a - b);
    const indexes = shown.map((position) => position - 1);
    return this.queryTree(size, [...hiddenSpans(indexes, size)], shown);
  }

  /** The hashes that show that the log at `size` begins with the log at `earlier`, in base64. */
  async consistency(earlier: number, size: number): Promise<readonly string[]> {
    if (earlier < 1 || earlier > size) throw new RangeError(`no log of ${size} entries begins with ${earlier}`);
    return (await this.queryTree(size, consistencySpans(earlier, size), [])).hashes;
  }

  /** An entry's `.tlog-proof`. */
  async proof(position: number, size: number, contents: 'shown' | 'hidden'): Promise<string> {
    const { checkpoint, hashes, entries } = await this.queryTree(size, inclusionSpans(position - 1, size), [position]);
    const entry = entries[0] as Entry;
    return formatProof(contents === 'shown' ? entry : leafOfEntry(entry), position, hashes.map(parseHash), checkpoint);
  }

  /** The receipt's proof uses the log up to that entry only, so the receipt is the same whenever it is fetched. */
  async receipt(statement: Statement): Promise<Receipt> {
    const proof = await this.proof(statement.position, statement.position, 'hidden');
    return { ...signReceipt(statement, this.signer()), proof };
  }

  private async queryTree(size: number, spans: readonly Span[], positions: readonly number[]): Promise<Excerpt> {
    const signer = this.signer();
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
    if (size - this.asked < MOST_BEHIND) return;
    this.asked = size;
    await this.tree.ask({ size, spans: [], positions: [] });
  }

  private signer(): Signer {
    if (this.known) return this.known;
    const { state } = this.executor.folds.load(charter, CHARTER_STREAM);
    if (state.status === 'absent') throw communityRejections.CommunityNotFounded();
    return (this.known = createSigner(logOriginOf(state.community), this.secrets.key('receipt')));
  }
}
