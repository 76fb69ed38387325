// The worker thread that holds the log's Merkle tree. It answers requests one at a time.
import { dirname, join } from 'node:path';
import { parentPort, workerData, type MessagePort } from 'node:worker_threads';
import { LogError, openLogReader, type LogLocation } from '#event-log';
import { encodeBase64 } from './encoding.ts';
import { toDisclosedEntry, type Entry } from './entry.ts';
import { ROWS_PER_BLOCK, LogTree, type Rows } from './log-tree.ts';
import type { Span } from './tree.ts';
import { readCache, writeCache } from './tree-cache.ts';

export interface TreeQuestion {
  /** The tree size to use. The log must have at least this many rows, and no span or position may exceed it. */
  readonly size: number;
  readonly spans: readonly Span[];
  readonly positions: readonly number[];
}

export interface TreeAnswer {
  /** One root per span, in base64. */
  readonly roots: readonly string[];
  /** One entry per position. */
  readonly entries: readonly Entry[];
}

export type FromTree = TreeAnswer | { readonly unreadable: string };

/**
 * While a long log is being hashed, the cache is saved after each batch of this many rows. A restart then loses only
 * about a second of work.
 */
const SAVED_EVERY = 65_536;
/** Save the cache only after this many new rows. For fewer, rehashing is quicker than saving. */
const WORTH_SAVING = 256;

const port = parentPort as MessagePort;
const { file } = workerData as LogLocation;
const cache = join(dirname(file), 'tree.cache');
let tree = new LogTree(readCache(cache));
let saved = tree.covered;

function computeAnswer(log: Rows, { size, spans, positions }: TreeQuestion): TreeAnswer {
  if (!tree.wasBuiltFrom(log)) [tree, saved] = [new LogTree(), 0];
  while (tree.covered + ROWS_PER_BLOCK <= size) {
    tree.hashBlocksUpTo(log, Math.min(size, tree.covered + SAVED_EVERY));
    if (tree.covered - saved < WORTH_SAVING) continue;
    writeCache(cache, tree.blockRoots(log));
    saved = tree.covered;
  }
  return {
    roots: spans.map((span) => encodeBase64(tree.rootOf(log, span))),
    entries: positions.flatMap((position) => log.readRows(position - 1, 1).map(toDisclosedEntry)),
  };
}

function handleQuestion(question: TreeQuestion): FromTree {
  try {
    const log = openLogReader(file);
    try {
      return computeAnswer(log, question);
    } finally {
      log.close();
    }
  } catch (error) {
    // Send the message instead of the error, because errors lose their class between threads.
    if (error instanceof LogError) return { unreadable: error.message };
    throw error;
  }
}

port.on('message', (question: TreeQuestion) => port.postMessage(handleQuestion(question)));
