// Renders QR codes on the server, so that a phone can open a link from a screen or from paper.
import qrcode from 'qrcode-generator';
import { LRUCache } from 'lru-cache';

/** The white margin, in QR modules. Cameras need this much to detect the code. */
const QUIET_ZONE = 4;

/** Builds an SVG path with one horizontal stroke per run of dark modules. */
function buildQrPath(text: string): { readonly size: number; readonly path: string } {
  const code = qrcode(0, 'M');
  code.addData(text);
  code.make();
  const size = code.getModuleCount();
  let path = '';
  for (let row = 0; row < size; row += 1) {
    for (let column = 0; column < size; column += 1) {
      const begins = column;
      while (column < size && code.isDark(row, column)) column += 1;
      if (column > begins) path += `M${begins} ${row}.5h${column - begins}`;
    }
  }
  return { size, path };
}

/** Cached because building a code takes several milliseconds. */
const pathCache = new LRUCache<string, ReturnType<typeof buildQrPath>>({ max: 500, memoMethod: buildQrPath });

/**
 * @param label describes the link's target for screen readers
 * @param isLasting caches the code; use it only for text that recurs and is not secret
 */
export function QrCode({
  text,
  label,
  isLasting = false,
}: {
  readonly text: string;
  readonly label: string;
  readonly isLasting?: boolean;
}) {
  const { size, path } = isLasting ? pathCache.memo(text) : buildQrPath(text);
  return (
    <svg
      class="qr"
      viewBox={`${-QUIET_ZONE} ${-QUIET_ZONE} ${size + 2 * QUIET_ZONE} ${size + 2 * QUIET_ZONE}`}
      role="img"
      aria-label={label}
      shape-rendering="crispEdges"
    >
      <path d={path} stroke="#15221f" fill="none" />
    </svg>
  );
}
