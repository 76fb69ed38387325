// Proves a voter's entry on a sealed roll. Each roll is hashed once, in a worker thread, and cached for other voters.
import { LRUCache } from 'lru-cache';
import { defineRejections } from '#kernel';
import { type InquiryRequest, type Inquiry } from '#runtime';
import { ballotRejections } from './rejections.ts';
import { voteKey } from './vote-key.ts';
import { proveRollEntry, readRoll, buildRollTree, type RollEntry, type RollTree } from './roll.ts';
import { readFrozenProposal, type RollSealQuery } from './roll-seal.ts';

const rollEntryRejections = defineRejections({
  RollDiffers: [
    409,
    'the roll in the record does not match the one sealed before the vote',
    'No proof can be given. Tell an auditor and whoever runs the service.',
  ],
});

/** Builds the roll's Merkle tree. Run it as of the freeze. */
export const rollTreeInquiry: Inquiry<RollSealQuery, RollTree> = {
  name: 'roll-tree',
  answer(log, { proposal, key }) {
    const { frozen, round } = readFrozenProposal(log, proposal);
    return buildRollTree(key, voteKey(proposal, round), readRoll(frozen, log));
  },
};

/** The cache size: enough for four towns of 200,000 voters, or many villages. */
const CACHE_BYTES = 64 * 1024 * 1024;

export interface SealedRoll {
  readonly proposal: string;
  readonly frozenAt: number;
  /** The Merkle root recorded when the roll was sealed. */
  readonly root: string;
}

interface Inquires {
  answer(inquiry: typeof rollTreeInquiry, asked: RollSealQuery, asking: InquiryRequest): Promise<RollTree>;
}

export class RollEntries {
  private readonly inquiries: Inquires;
  /** Cached trees, keyed by sealed root. */
  private readonly kept = new LRUCache<string, RollTree>({ maxSize: CACHE_BYTES });

  constructor(inquiries: Inquires) {
    this.inquiries = inquiries;
  }

  /**
   * A person's entry on the roll, with its proof. `key` is the service's roll key.
   * @throws Rejection NotOnRoll, RollDiffers, or any rejection from the inquiry
   */
  async proveEntry(person: string, roll: SealedRoll, key: Uint8Array): Promise<RollEntry> {
    const tree = await this.loadTree(roll, key, person);
    const entry = proveRollEntry(key, tree, person);
    if (!entry) throw ballotRejections.NotOnRoll({ frozenAt: roll.frozenAt });
    if (tree.root !== roll.root) throw rollEntryRejections.RollDiffers({ sealed: roll.root, found: tree.root });
    return entry;
  }

  private async loadTree({ proposal, frozenAt, root }: SealedRoll, key: Uint8Array, by: string): Promise<RollTree> {
    const kept = this.kept.get(root);
    if (kept) return kept;
    const tree = await this.inquiries.answer(rollTreeInquiry, { proposal, key }, { by, asOf: frozenAt });
    this.kept.set(root, tree, { size: tree.levels.reduce((sum, { length }) => sum + length, tree.persons.length + 1) });
    return tree;
  }
}
