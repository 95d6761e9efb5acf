import { combine, digest, digestText } from './digest'

/**
 * An immutable map with text keys: a change returns a new map that shares the unchanged parts. It is a 32-way
 * hash tree of plain arrays, so `structuredClone` preserves it. Its digest depends only on the content, not
 * on the order of insertion.
 *
 * A leaf is as close to the root as its hash allows, even after removals, so equal maps have equal trees.
 */
export interface PersistentMap<V> {
  readonly size: number
  readonly digest: number
  readonly root: MapNode<V> | null
}

type MapNode<V> = MapBranch<V> | MapLeaf<V>
interface MapBranch<V> {
  /** One bit for each of the 32 children that exist. */
  readonly bitmap: number
  readonly children: readonly MapNode<V>[]
}
interface MapLeaf<V> {
  readonly hash: number
  /** The entries whose keys have this hash, sorted by key. More than one only if hashes collide. */
  readonly entries: readonly (readonly [string, V])[]
}

export function emptyMap<V>(): PersistentMap<V> {
  return { size: 0, digest: 0, root: null }
}

export function get<V>(map: PersistentMap<V>, key: string): V | undefined {
  return find(map, key, digestText(key))?.[1]
}

export function set<V>(map: PersistentMap<V>, key: string, value: V): PersistentMap<V> {
  const hash = digestText(key)
  const before = find(map, key, hash)
  const added: MapLeaf<V> = { hash, entries: [[key, value]] }
  return {
    size: before === undefined ? map.size + 1 : map.size,
    digest:
      (map.digest - (before === undefined ? 0 : share(hash, before[1])) + share(hash, value)) >>> 0,
    root: map.root === null ? added : insert(map.root, 0, added),
  }
}

export function remove<V>(map: PersistentMap<V>, key: string): PersistentMap<V> {
  return take(map, key).rest
}

/** Removes a key, and returns its value, too. */
export function take<V>(
  map: PersistentMap<V>,
  key: string,
): { readonly taken: V | undefined; readonly rest: PersistentMap<V> } {
  const hash = digestText(key)
  const before = find(map, key, hash)
  if (before === undefined || map.root === null) return { taken: undefined, rest: map }
  const [, taken] = before
  const digest = (map.digest - share(hash, taken)) >>> 0
  return { taken, rest: { size: map.size - 1, digest, root: without(map.root, 0, hash, key) } }
}

/** All entries. Their order depends only on the content. */
export function* entries<V>(map: PersistentMap<V>): IterableIterator<readonly [string, V]> {
  if (map.root !== null) yield* entriesBelow(map.root)
}

function* entriesBelow<V>(node: MapNode<V>): IterableIterator<readonly [string, V]> {
  if ('entries' in node) yield* node.entries
  else for (const child of node.children) yield* entriesBelow(child)
}

/** The share of one entry in the digest of its map. */
function share(hash: number, value: unknown): number {
  return combine(hash, digest(value))
}

function find<V>(
  map: PersistentMap<V>,
  key: string,
  hash: number,
): readonly [string, V] | undefined {
  let node = map.root
  for (let shift = 0; node !== null && 'children' in node; shift += 5) {
    const bit = bitAt(hash, shift)
    node = (node.bitmap & bit) === 0 ? null : (node.children[childIndex(node.bitmap, bit)] ?? null)
  }
  if (node === null || node.hash !== hash) return undefined
  for (const entry of node.entries) if (entry[0] === key) return entry
  return undefined
}

function insert<V>(node: MapNode<V>, shift: number, added: MapLeaf<V>): MapNode<V> {
  if ('entries' in node) {
    return node.hash === added.hash ? merge(node, added) : split(node, shift, added)
  }
  const bit = bitAt(added.hash, shift)
  const place = childIndex(node.bitmap, bit)
  const child = node.children[place]
  if ((node.bitmap & bit) === 0 || child === undefined) {
    return { bitmap: node.bitmap | bit, children: node.children.toSpliced(place, 0, added) }
  }
  return {
    bitmap: node.bitmap,
    children: node.children.with(place, insert(child, shift + 5, added)),
  }
}

/** Merges two leaves with the same hash. An added entry replaces the one with the same key. */
function merge<V>(leaf: MapLeaf<V>, added: MapLeaf<V>): MapLeaf<V> {
  if (leaf.entries.length === 1 && leaf.entries[0]?.[0] === added.entries[0]?.[0]) return added
  const others = leaf.entries.filter(([key]) => added.entries.every((entry) => entry[0] !== key))
  const all = [...others, ...added.entries]
  return { hash: leaf.hash, entries: all.sort((a, b) => (a[0] < b[0] ? -1 : 1)) }
}

/**
 * Replaces two leaves with different hashes by a branch, or by several levels of branches if the hashes start
 * alike.
 */
function split<V>(leaf: MapLeaf<V>, shift: number, added: MapLeaf<V>): MapBranch<V> {
  const first = bitAt(leaf.hash, shift)
  const second = bitAt(added.hash, shift)
  if (first === second) return { bitmap: first, children: [split(leaf, shift + 5, added)] }
  const isInOrder = first >>> 0 < second >>> 0
  return { bitmap: first | second, children: isInOrder ? [leaf, added] : [added, leaf] }
}

/**
 * Removes a key from the subtree that holds it. A branch with a single leaf left is replaced by that leaf.
 */
function without<V>(node: MapNode<V>, shift: number, hash: number, key: string): MapNode<V> | null {
  if ('entries' in node) {
    const left = node.entries.filter((entry) => entry[0] !== key)
    return left.length === 0 ? null : { hash, entries: left }
  }
  const bit = bitAt(hash, shift)
  const place = childIndex(node.bitmap, bit)
  const child = node.children[place]
  const after = child === undefined ? null : without(child, shift + 5, hash, key)
  const children =
    after === null ? node.children.toSpliced(place, 1) : node.children.with(place, after)
  const [only] = children
  if (children.length === 1 && only !== undefined && 'entries' in only) return only
  return { bitmap: after === null ? node.bitmap & ~bit : node.bitmap, children }
}

function bitAt(hash: number, shift: number): number {
  return 1 << ((hash >>> shift) & 31)
}

/** The position of a child in the array: the number of children with lower bits. */
function childIndex(bitmap: number, bit: number): number {
  let below = bitmap & (bit - 1)
  below -= (below >>> 1) & 0x55555555
  below = (below & 0x33333333) + ((below >>> 2) & 0x33333333)
  return Math.imul((below + (below >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24
}
