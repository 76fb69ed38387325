// Gives each material a fixed fill pattern, so that people recognise it at a glance without relying on colour. The
// example community's materials have hand-picked patterns. Any other material's pattern is derived from its code.

interface PatternStyle {
  readonly motif: Motif;
  readonly ground: string;
  readonly ink: string;
  /** Rotation in degrees. */
  readonly turned?: number;
  readonly scale?: number;
}

const KELP = '#17302b';
const VERDIGRIS = '#1b6f63';
const TEAL = '#4d9c8c';
const SILT = '#dfe8e4';
const MARL = '#c9bda5';
const WHITE = '#fff';

/** The repeating tiles. A path is filled, unless `line` gives a stroke width. */
const MOTIFS = {
  shards: { width: 36, height: 30, path: 'M2 13 11 1l4 11zM17 9 30 2l3 10zM1 27l9-10 7 11zM20 28l4-13 11 9z' },
  flakes: { width: 20, height: 20, path: 'M2 3l6-1 1 5-6 1zM12 12l5 1-1 6-5-1z' },
  rings: {
    width: 18,
    height: 18,
    path: 'M2.5 9a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0-13 0M6.8 9a2.2 2.2 0 1 0 4.4 0a2.2 2.2 0 1 0-4.4 0',
    line: 2,
  },
  weave: { width: 20, height: 20, path: 'M0 3h9M0 7h9M10 13h9M10 17h9M13 0v9M17 0v9M3 10v9M7 10v9', line: 2 },
  grain: { width: 48, height: 18, path: 'M0 3q12-4 24 0t24 0M0 9q12-4 24 0t24 0M0 15q12-4 24 0t24 0', line: 2 },
  poles: { width: 24, height: 24, path: 'M2 7h9M6.5 2.5v9M13 18h9', line: 2.5 },
  threads: { width: 32, height: 8, path: 'M0 4q8-6 16 0t16 0', line: 2 },
  branches: { width: 24, height: 24, path: 'M6 12V7L1 2M6 7l5-5M18 24v-5l-5-5M18 19l5-5', line: 2 },
  grains: {
    width: 14,
    height: 14,
    path: 'M1.5 4a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0M8.5 11a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0',
  },
  drops: { width: 20, height: 24, path: 'M10 2q6 8 0 10-6-2 0-10M0 14q6 8 0 10M20 14q-6 8 0 10' },
} as const satisfies Readonly<
  Record<string, { readonly width: number; readonly height: number; readonly path: string; readonly line?: number }>
>;
type Motif = keyof typeof MOTIFS;

const KNOWN: Readonly<Record<string, PatternStyle>> = {
  'glass-cullet': { motif: 'shards', ground: SILT, ink: KELP },
  'pet-flakes': { motif: 'flakes', ground: TEAL, ink: WHITE },
  'copper-scrap': { motif: 'rings', ground: MARL, ink: KELP },
  'textile-fibre': { motif: 'weave', ground: WHITE, ink: KELP },
  timber: { motif: 'grain', ground: MARL, ink: KELP },
  'magnet-scrap': { motif: 'poles', ground: KELP, ink: WHITE },
  biosilk: { motif: 'threads', ground: WHITE, ink: VERDIGRIS },
  'mycelium-board': { motif: 'branches', ground: MARL, ink: KELP },
  'bioplastic-pellets': { motif: 'grains', ground: KELP, ink: WHITE },
  digestate: { motif: 'drops', ground: TEAL, ink: KELP },
};

const PAIRS = [
  [SILT, KELP],
  [TEAL, WHITE],
  [MARL, KELP],
  [WHITE, KELP],
  [KELP, WHITE],
  [WHITE, VERDIGRIS],
  [TEAL, KELP],
  [VERDIGRIS, WHITE],
] as const;
/** Rotations for derived patterns. None is zero, so they never look like a hand-picked pattern. */
const ROTATIONS = [30, 45, 60, 90, 120, 135] as const;
const SCALES = [0.8, 1, 1.25] as const;

/** FNV-1a, so that a code always hashes to the same number. */
function fnv1aHash(text: string): number {
  let hash = 0x811c9dc5;
  for (const letter of text) hash = Math.imul(hash ^ (letter.codePointAt(0) as number), 0x01000193) >>> 0;
  return hash;
}

/** A material's pattern depends only on its code. */
export function patternStyleOf(code: string): PatternStyle {
  const known = KNOWN[code];
  if (known) return known;
  let left = fnv1aHash(code);
  const pickByHash = <T,>(from: readonly T[]): T => {
    const one = from[left % from.length] as T;
    left = Math.floor(left / from.length);
    return one;
  };
  const [ground, ink] = pickByHash(PAIRS);
  return {
    motif: pickByHash(Object.keys(MOTIFS) as Motif[]),
    ground,
    ink,
    turned: pickByHash(ROTATIONS),
    scale: pickByHash(SCALES),
  };
}

const patternIdOf = (code: string): string => `m-${code}`;

/** The SVG `fill` value for a material. The page must also define the pattern, with `<MaterialPatterns>`. */
export const patternFillOf = (code: string): string => `url(#${patternIdOf(code)})`;

/** Defines the SVG patterns. Render it once per page, with every material that the page shows. */
export function MaterialPatterns({ codes }: { readonly codes: Iterable<string> }) {
  return (
    <svg class="patterns" width="0" height="0" aria-hidden="true">
      <defs>
        {[...new Set(codes)].map((code) => {
          const { motif, ground, ink, turned, scale } = patternStyleOf(code);
          const { width, height, path, line } = { line: undefined, ...MOTIFS[motif] };
          const transform = turned === undefined ? undefined : `rotate(${turned}) scale(${scale})`;
          return (
            <pattern
              id={patternIdOf(code)}
              width={width}
              height={height}
              patternUnits="userSpaceOnUse"
              patternTransform={transform}
            >
              <rect width={width} height={height} fill={ground} />
              <path
                d={path}
                {...(line === undefined ? { fill: ink } : { fill: 'none', stroke: ink, 'stroke-width': line })}
              />
            </pattern>
          );
        })}
      </defs>
    </svg>
  );
}

/** A small sample of a material's pattern, shown beside its name. */
export const MaterialSwatch = ({ code }: { readonly code: string }) => (
  <svg class="swatch" width="44" height="44" aria-hidden="true">
    <rect width="100%" height="100%" fill={patternFillOf(code)} />
  </svg>
);
