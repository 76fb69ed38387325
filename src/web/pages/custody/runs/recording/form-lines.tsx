// The lists of products and losses in a run's forms.
import type { VNode } from 'preact';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { MAX_LINES } from '#custody/runs/balance.commands.ts';

const SPARE_LINES = 7;

/** In a rejected form, a line that was filled in must stay expanded. */
export const isLineFilledIn = ({ refused }: Visit, at: string): boolean =>
  ['amount', 'mass', 'all:boolean'].some((field) => refused?.typed.get(`${at}.${field}`));

interface LinesProps {
  readonly visit: Visit;
  readonly list: 'outputs' | 'losses';
  readonly known: number;
  readonly line: (at: string, n: number) => VNode;
}

/**
 * Renders the form lines that are already known, followed by empty spare lines that the user can expand one at a time.
 */
export function ExpandableFormLines({ visit, list, known, line }: LinesProps) {
  const { form, run } = visit.words.custody.runs;
  const shown = Math.max(1, known);
  const names = Array.from({ length: Math.min(shown + SPARE_LINES, MAX_LINES) }, (_, n) => `${list}.${n}`);
  const lines = names.map(line);
  const renderSpareLinesFrom = (n: number): VNode | false =>
    n < lines.length && (
      <details class="run-spare" open={names.slice(n).some((at) => isLineFilledIn(visit, at))}>
        <summary>{form.more[list]}</summary>
        {lines[n]}
        {renderSpareLinesFrom(n + 1)}
      </details>
    );
  return (
    <Section title={run[list]}>
      {list === 'losses' && <p class="hint">{form.lossHint}</p>}
      {lines.slice(0, shown)}
      {renderSpareLinesFrom(shown)}
    </Section>
  );
}
