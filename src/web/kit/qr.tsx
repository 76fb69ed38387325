// A QR code, drawn on the server: for links that go from a screen or a sheet of paper to a phone.
import qrcode from 'qrcode-generator';
import { Remembered } from '../today/remembered.ts';

/** White around it, in modules: without that much, cameras do not find it. */
const QUIET = 4;

/** Runs of dark modules as strokes: `M x y h length`. */
function strokesOf(text: string): { readonly size: number; readonly path: string } {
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

/** Drawing one takes some milliseconds. */
const drawn = new Remembered<ReturnType<typeof strokesOf>>(500);

/** @param label what it leads to, for who does not see it @param isLasting the same text comes again, and is no secret: it is drawn once */
export function Qr({
  text,
  label,
  isLasting = false,
}: {
  readonly text: string;
  readonly label: string;
  readonly isLasting?: boolean;
}) {
  const { size, path } = isLasting ? drawn.get(text, () => strokesOf(text)) : strokesOf(text);
  return (
    <svg
      class="qr"
      viewBox={`${-QUIET} ${-QUIET} ${size + 2 * QUIET} ${size + 2 * QUIET}`}
      role="img"
      aria-label={label}
      shape-rendering="crispEdges"
    >
      <path d={path} stroke="#15221f" fill="none" />
    </svg>
  );
}
