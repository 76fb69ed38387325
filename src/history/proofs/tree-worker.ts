// The thread that holds the log's tree, and answers one question after the other.
import { dirname, join } from 'node:path';
import { parentPort, workerData, type MessagePort } from 'node:worker_threads';
import { LogError, openLogReader, type LogLocation } from '#event-log';
import { base64 } from './encoding.ts';
import { entryOf, type Entry } from './entry.ts';
import { BLOCK, LogTree, type Rows } from './log-tree.ts';
import type { Span } from './tree.ts';
import { readCache, writeCache } from './tree-cache.ts';

export interface TreeQuestion {
  /** No span or position lies beyond it, and the log has that many rows. */
  readonly size: number;
  readonly spans: readonly Span[];
  readonly positions: readonly number[];
}

export interface TreeAnswer {
  /** For each span, in base64. */
  readonly roots: readonly string[];
  /** For each position. */
  readonly entries: readonly Entry[];
}

export type FromTree = TreeAnswer | { readonly unreadable: string };

/** A long build is saved after this many rows, so that a restart loses about a second of it. */
const SAVED_EVERY = 65_536;
/** Fewer new rows are quicker to hash again than to save. */
const WORTH_SAVING = 256;

const port = parentPort as MessagePort;
const { file } = workerData as LogLocation;
const cache = join(dirname(file), 'tree.cache');
let tree = new LogTree(readCache(cache));
let saved = tree.covered;

function answerFrom(log: Rows, { size, spans, positions }: TreeQuestion): TreeAnswer {
  if (!tree.isOf(log)) [tree, saved] = [new LogTree(), 0];
  while (tree.covered + BLOCK <= size) {
    tree.grow(log, Math.min(size, tree.covered + SAVED_EVERY));
    if (tree.covered - saved < WORTH_SAVING) continue;
    writeCache(cache, tree.blockRoots(log));
    saved = tree.covered;
  }
  return {
    roots: spans.map((span) => base64(tree.rootOf(log, span))),
    entries: positions.flatMap((position) => log.readRows(position - 1, 1).map(entryOf)),
  };
}

function answerTo(question: TreeQuestion): FromTree {
  try {
    const log = openLogReader(file);
    try {
      return answerFrom(log, question);
    } finally {
      log.close();
    }
  } catch (error) {
    // Errors lose their class on the way to another thread.
    if (error instanceof LogError) return { unreadable: error.message };
    throw error;
  }
}

port.on('message', (question: TreeQuestion) => port.postMessage(answerTo(question)));
