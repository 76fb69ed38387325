// Shows what a step printed. A long response is folded, under a line that says what it holds.

const WIDTH = 58;
const MOST_OPEN_LINES = 26;
const INNERMOST = /[{[]\n[^{}[\]]*\n *[}\]]/g;

/** jq gives every value a line of its own. This puts a short list or object on one line. */
const compact = (printed: string): string =>
  printed.replace(INNERMOST, (block: string, at: number) => {
    const line = block.replace(/,\n */g, ', ').replace(/\n */g, '');
    const column = at - printed.lastIndexOf('\n', at);
    return column + line.length <= WIDTH ? line : block;
  });

export function Response({ printed, isFirst }: { readonly printed: string; readonly isFirst: boolean }) {
  const text = compact(printed);
  const lines = text.split('\n').length;
  const events = new Set([...text.matchAll(/"type": "([A-Z]\w+)"/g)].map(([, type]) => type));
  // Commands all respond alike, so only the first one's response is open.
  const isOpen = isFirst || (lines <= MOST_OPEN_LINES && !text.includes('"commandId"'));
  return (
    <details class="start-response" open={isOpen}>
      <summary>
        Response <span>{events.size > 0 ? [...events].join(', ') : !isOpen && `${lines} lines`}</span>
      </summary>
      <pre>{text}</pre>
    </details>
  );
}
