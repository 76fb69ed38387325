// Shows what a step printed. Its heading names a command's events, so that a folded response still says what happened.

const WIDTH = 58;
const INNERMOST = /[{[]\n[^{}[\]]*\n *[}\]]/g;

/** jq gives every value a line of its own. This puts a short list or object on one line. */
const compact = (printed: string): string =>
  printed.replace(INNERMOST, (block: string, at: number) => {
    const line = block.replace(/,\n */g, ', ').replace(/\n */g, '');
    const column = at - printed.lastIndexOf('\n', at);
    return column + line.length <= WIDTH ? line : block;
  });

export function Response({ printed, isOpen }: { readonly printed: string; readonly isOpen: boolean }) {
  const events = [...printed.matchAll(/"type": "([A-Z]\w+)"/g)].map(([, type]) => type);
  return (
    <details class="start-response" open={isOpen}>
      <summary>
        Response <span>{events.join(', ')}</span>
      </summary>
      <pre>{compact(printed)}</pre>
    </details>
  );
}
