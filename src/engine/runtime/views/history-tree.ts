// A history tree records which ids were in which list at every log position.
// It is a multiversion B-tree over keys (list, id); see Becker, Gschwind, Ohler, Seeger and Widmayer, "An
// asymptotically optimal multiversion B-tree", VLDB Journal 5, 1996. Each entry is alive between two positions. When a
// node overflows or has too few live entries, those are copied to a new node and the old one is frozen. So reading a
// page at any position costs one path from that position's root plus the page's nodes, however long the history is.

/** The `to` of an entry that is still alive. Positions, ids and list numbers must be lower. */
export const FOREVER = 0xffff_ffff;

const LIST = 0;
const ID = 1;
const FROM = 2;
const TO = 3;
const CHILD = 4;
const STRIDE = 5;

const CAPACITY = 128;
/** A node with fewer live entries than this is merged with a neighbour. */
const FEW = 24;
/**
 * A copied node with fewer live entries than TOO_FEW is merged, and one with more than TOO_MANY is split. That way the
 * copy will not need copying again soon.
 */
const TOO_FEW = 44;
const TOO_MANY = 100;

export interface HistoryNode {
  readonly no: number;
  /** The node's height in the tree. Leaves are at level 0. */
  readonly level: number;
  /** The node's entries, as five 32-bit numbers each: list, id, from, to and child. */
  readonly words: Uint32Array;
  entries: number;
  alive: number;
  /**
   * For an inner node, its live children in key order. Built on the first search, and dropped when the node changes.
   */
  order: Routers | undefined;
  /** Whether the node has changes that are not in the file. */
  dirty: boolean;
  /** Whether the node was evicted from the cache. A newer copy of it may be in memory. */
  gone: boolean;
}

/**
 * An inner node's live children, in key order. `words` has three numbers for each: list, id and node number. `children`
 * caches the nodes that have been loaded.
 */
interface Routers {
  readonly words: Uint32Array;
  readonly children: (HistoryNode | undefined)[];
}

/** Storage for nodes. A node that was loaded or added must stay valid until the tree's current operation ends. */
export interface HistoryNodes {
  get(no: number): HistoryNode;
  add(level: number): HistoryNode;
  changed(node: HistoryNode): void;
  /** Stores a node that will never change again. */
  bury(node: HistoryNode): void;
  /** Deletes a node that no reader can ever have seen. */
  remove(node: HistoryNode): void;
  root(): { readonly from: number; readonly node: number } | undefined;
  setRoot(from: number, node: number): void;
}

export const newNode = (no: number, level: number): HistoryNode => ({
  no,
  level,
  words: new Uint32Array((CAPACITY + 4) * STRIDE),
  entries: 0,
  alive: 0,
  order: undefined,
  dirty: false,
  gone: false,
});

/**
 * Serialises a node as 32-bit numbers: its level, then five numbers per entry for an inner node, or four for a leaf.
 */
export function packNode(node: HistoryNode): Uint8Array {
  if (node.level > 0) {
    const packed = new Uint32Array(1 + node.entries * STRIDE);
    packed[0] = node.level;
    packed.set(node.words.subarray(0, node.entries * STRIDE), 1);
    return new Uint8Array(packed.buffer);
  }
  const packed = new Uint32Array(1 + node.entries * CHILD);
  for (let i = 0, at = 1, from = 0; i < node.entries; i++, from += STRIDE) {
    for (let word = 0; word < CHILD; word++) packed[at++] = node.words[from + word] as number;
  }
  return new Uint8Array(packed.buffer);
}

export const toUint32Array = (bytes: Uint8Array): Uint32Array =>
  bytes.byteOffset % 4 === 0
    ? new Uint32Array(bytes.buffer, bytes.byteOffset, bytes.byteLength / 4)
    : new Uint32Array(bytes.slice().buffer);

export function unpackNode(no: number, bytes: Uint8Array): HistoryNode {
  const packed = toUint32Array(bytes);
  const node = newNode(no, packed[0] as number);
  const stride = node.level > 0 ? STRIDE : CHILD;
  node.entries = (packed.length - 1) / stride;
  for (let i = 0, at = 1; i < node.entries; i++) {
    for (let word = 0; word < stride; word++) node.words[i * STRIDE + word] = packed[at++] as number;
    if (node.words[i * STRIDE + TO] === FOREVER) node.alive++;
  }
  return node;
}

const isKeyBefore = (list: number, id: number, otherList: number, otherId: number): boolean =>
  list < otherList || (list === otherList && id < otherId);

/**
 * Whether a node should be merged with a neighbour. A small node with no dead entries is left alone: it has just been
 * split off, and merging would undo the split.
 */
const isUnderfull = ({ alive, entries }: HistoryNode): boolean => alive === 0 || (alive < FEW && alive < entries);

export class HistoryTree {
  private readonly nodes: HistoryNodes;
  /** The nodes from the root to the leaf for the current operation. */
  private readonly path: HistoryNode[] = [];

  constructor(nodes: HistoryNodes) {
    this.nodes = nodes;
    if (!nodes.root()) nodes.setRoot(0, nodes.add(0).no);
  }

  /** Adds an id to a list from this position on. Positions must never decrease. */
  addToList(list: number, id: number, position: number): void {
    const path = this.pathTo(list, id);
    const leaf = path.at(-1) as HistoryNode;
    appendEntry(leaf, list, id, position, 0);
    this.nodes.changed(leaf);
    this.rebalance(path, path.length - 1, position);
  }

  /** Removes an id from a list from this position on. @throws Error if it is not in the list, which is a bug */
  removeFromList(list: number, id: number, position: number): void {
    const path = this.pathTo(list, id);
    const leaf = path.at(-1) as HistoryNode;
    const { words } = leaf;
    // Search from the end, because the newest entries are the most likely to leave.
    let i = leaf.entries - 1;
    while (
      i >= 0 &&
      !(words[i * STRIDE + ID] === id && words[i * STRIDE + LIST] === list && words[i * STRIDE + TO] === FOREVER)
    )
      i--;
    if (i < 0) throw new Error(`history tree: ${id} is not in list ${list}`);
    endEntry(leaf, i, position);
    this.nodes.changed(leaf);
    this.rebalance(path, path.length - 1, position);
  }

  private pathTo(list: number, id: number): HistoryNode[] {
    let node = this.nodes.get((this.nodes.root() as { node: number }).node);
    const { path } = this;
    path.length = 0;
    path.push(node);
    while (node.level > 0) {
      const { words, children } = (node.order ??= sortLiveChildren(node));
      const at = searchChildren(words, list, id);
      let child = children[at];
      if (!child || child.gone) child = children[at] = this.nodes.get(words[at * 3 + 2] as number);
      path.push((node = child));
    }
    return path;
  }

  /** Rebalances the changed node at this depth of the path, and then its parent. */
  private rebalance(path: readonly HistoryNode[], depth: number, position: number): void {
    const node = path[depth] as HistoryNode;
    if (depth === 0) {
      this.rebalanceRoot(node, position);
      return;
    }
    const parent = path[depth - 1] as HistoryNode;
    if (node.entries > CAPACITY) {
      if (!this.splitOffLastEntry(node, parent, position)) this.copyLiveEntries(node, parent, position);
    } else if (isUnderfull(node) && parent.alive > 1) {
      this.copyLiveEntries(node, parent, position);
    } else return;
    this.nodes.changed(parent);
    this.rebalance(path, depth - 1, position);
  }

  private rebalanceRoot(node: HistoryNode, position: number): void {
    if (node.entries > CAPACITY) {
      const root = this.nodes.add(node.level + 1);
      appendEntry(root, 0, 0, (this.nodes.root() as { from: number }).from, node.no);
      if (!this.splitOffLastEntry(node, root, position)) this.copyLiveEntries(node, root, position);
      this.changeRoot(root, node, position);
    }
    let root = this.nodes.get((this.nodes.root() as { node: number }).node);
    while (root.level > 0 && root.alive === 1) {
      const only = this.nodes.get(root.words[findNextLiveEntry(root, 0) * STRIDE + CHILD] as number);
      this.changeRoot(only, root, position);
      root = only;
    }
  }

  private changeRoot(root: HistoryNode, old: HistoryNode, position: number): void {
    const born = (this.nodes.root() as { from: number }).from;
    this.nodes.setRoot(position, root.no);
    this.nodes.changed(root);
    // If the tree grew a level, the old root is now below the new one, so leave it in place.
    if (root.level > old.level) return;
    if (born === position) this.nodes.remove(old);
    else this.nodes.bury(old);
  }

  /**
   * A shortcut for keys that arrive in order: if the entry that overfills a node has its highest key, move just that
   * entry to a new node. Nothing else is copied, and the old node stays full.
   */
  private splitOffLastEntry(node: HistoryNode, parent: HistoryNode, position: number): boolean {
    if (node.alive <= TOO_MANY || node.entries > CAPACITY + 1) return false;
    const { words } = node;
    const last = (node.entries - 1) * STRIDE;
    const list = words[last + LIST] as number;
    const id = words[last + ID] as number;
    if (words[last + TO] !== FOREVER || words[last + FROM] !== position) return false;
    for (let i = 0; i < last; i += STRIDE) {
      if (words[i + TO] === FOREVER && !isKeyBefore(words[i + LIST] as number, words[i + ID] as number, list, id))
        return false;
    }
    const next = this.nodes.add(node.level);
    appendEntry(next, list, id, position, words[last + CHILD] as number);
    node.entries--;
    node.alive--;
    node.order = undefined;
    this.nodes.changed(next);
    this.nodes.changed(node);
    appendEntry(parent, list, id, position, next.no);
    return true;
  }

  /**
   * Retires a node and copies its live entries to one or two new nodes, merging in a neighbour's if there are too few.
   */
  private copyLiveEntries(node: HistoryNode, parent: HistoryNode, position: number): void {
    let first = indexOfChild(parent, node.no);
    let router = first * STRIDE;
    let list = parent.words[router + LIST] as number;
    let id = parent.words[router + ID] as number;
    const living = [{ node, at: liveOffsetsOf(node) }];
    let count = node.alive;
    this.retireChild(parent, first, node, position);
    if (count < TOO_FEW) {
      const neighbour = findNeighbour(parent, list, id);
      if (neighbour >= 0) {
        first = neighbour;
        router = first * STRIDE;
        const otherList = parent.words[router + LIST] as number;
        const otherId = parent.words[router + ID] as number;
        const other = this.nodes.get(parent.words[router + CHILD] as number);
        count += other.alive;
        if (isKeyBefore(otherList, otherId, list, id)) {
          [list, id] = [otherList, otherId];
          living.unshift({ node: other, at: liveOffsetsOf(other) });
        } else living.push({ node: other, at: liveOffsetsOf(other) });
        this.retireChild(parent, first, other, position);
      }
    }
    // The two nodes' ranges do not overlap, so their entries are already in order.
    const cut = count > TOO_MANY ? count >> 1 : count;
    let made: HistoryNode | undefined;
    let copied = 0;
    for (const { node: from, at } of living) {
      for (const offset of at) {
        const { words } = from;
        const ownList = words[offset + LIST] as number;
        const ownId = words[offset + ID] as number;
        if (!made || copied === cut) {
          if (made) appendEntry(parent, ownList, ownId, position, (made = this.nodes.add(node.level)).no);
          else appendEntry(parent, list, id, position, (made = this.nodes.add(node.level)).no);
        }
        appendEntry(made, ownList, ownId, words[offset + FROM] as number, words[offset + CHILD] as number);
        copied++;
      }
    }
    if (!made) appendEntry(parent, list, id, position, this.nodes.add(node.level).no);
  }

  private retireChild(parent: HistoryNode, i: number, node: HistoryNode, position: number): void {
    if (endEntry(parent, i, position)) this.nodes.remove(node);
    else this.nodes.bury(node);
  }
}

function appendEntry(node: HistoryNode, list: number, id: number, from: number, child: number): void {
  const { words } = node;
  const at = node.entries * STRIDE;
  words[at + LIST] = list;
  words[at + ID] = id;
  words[at + FROM] = from;
  words[at + TO] = FOREVER;
  words[at + CHILD] = child;
  node.entries++;
  node.alive++;
  node.order = undefined;
}

/** Ends an entry. If it began at this same position, deletes it instead and returns true. */
function endEntry(node: HistoryNode, i: number, position: number): boolean {
  const { words } = node;
  const at = i * STRIDE;
  node.alive--;
  node.order = undefined;
  if (words[at + FROM] !== position) {
    words[at + TO] = position;
    return false;
  }
  words.copyWithin(at, at + STRIDE, node.entries * STRIDE);
  node.entries--;
  return true;
}

/** The offsets of the live entries, in key order. */
function liveOffsetsOf({ words, entries }: HistoryNode): number[] {
  const living: number[] = [];
  let sorted = true;
  for (let at = 0, last = -1; at < entries * STRIDE; at += STRIDE) {
    if (words[at + TO] !== FOREVER) continue;
    if (
      last >= 0 &&
      isKeyBefore(
        words[at + LIST] as number,
        words[at + ID] as number,
        words[last + LIST] as number,
        words[last + ID] as number,
      )
    )
      sorted = false;
    living.push((last = at));
  }
  if (!sorted)
    living.sort(
      (a, b) =>
        (words[a + LIST] as number) - (words[b + LIST] as number) ||
        (words[a + ID] as number) - (words[b + ID] as number),
    );
  return living;
}

function sortLiveChildren(node: HistoryNode): Routers {
  const living = liveOffsetsOf(node);
  const words = new Uint32Array(living.length * 3);
  living.forEach((at, i) => {
    words[i * 3] = node.words[at + LIST] as number;
    words[i * 3 + 1] = node.words[at + ID] as number;
    words[i * 3 + 2] = node.words[at + CHILD] as number;
  });
  return { words, children: Array<undefined>(living.length).fill(undefined) };
}

/** The index of the child with the highest key that is not above the given one. The first child's key is (0, 0). */
function searchChildren(words: Uint32Array, list: number, id: number): number {
  let low = 0;
  let high = words.length / 3 - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (isKeyBefore(list, id, words[middle * 3] as number, words[middle * 3 + 1] as number)) high = middle - 1;
    else low = middle;
  }
  return low;
}

/** The index of the live child with the highest key that is not above the given one, or -1. */
function findChildForKey(node: HistoryNode, list: number, id: number): number {
  const { words } = node;
  let best = -1;
  for (let i = 0, at = 0; i < node.entries; i++, at += STRIDE) {
    if (words[at + TO] !== FOREVER || isKeyBefore(list, id, words[at + LIST] as number, words[at + ID] as number))
      continue;
    if (
      best < 0 ||
      isKeyBefore(
        words[best * STRIDE + LIST] as number,
        words[best * STRIDE + ID] as number,
        words[at + LIST] as number,
        words[at + ID] as number,
      )
    )
      best = i;
  }
  return best;
}

/** The index of the nearest live child below the key, or else the lowest one above it, or -1. */
function findNeighbour(node: HistoryNode, list: number, id: number): number {
  const below = findChildForKey(node, list, id);
  if (below >= 0) return below;
  const { words } = node;
  let best = -1;
  for (let i = 0, at = 0; i < node.entries; i++, at += STRIDE) {
    if (words[at + TO] !== FOREVER) continue;
    if (
      best < 0 ||
      isKeyBefore(
        words[at + LIST] as number,
        words[at + ID] as number,
        words[best * STRIDE + LIST] as number,
        words[best * STRIDE + ID] as number,
      )
    )
      best = i;
  }
  return best;
}

function findNextLiveEntry(node: HistoryNode, start: number): number {
  let i = start;
  while (node.words[i * STRIDE + TO] !== FOREVER) i++;
  return i;
}

function indexOfChild(node: HistoryNode, no: number): number {
  let i = 0;
  while (!(node.words[i * STRIDE + CHILD] === no && node.words[i * STRIDE + TO] === FOREVER)) i++;
  return i;
}
