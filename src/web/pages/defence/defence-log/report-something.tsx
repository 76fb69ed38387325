// The links for reporting sabotage, a theft or a siphon attempt.
import type { Visit } from '#web/visit.ts';
import { theftPath } from '../incidents/losses.tsx';

export function ReportSomething({ visit }: { readonly visit: Visit }) {
  const { defence, incidents } = visit.words;
  return (
    <details class="more report-something no-print">
      <summary>{defence.report.title}</summary>
      <div>
        <a href="/sabotage/new">{defence.telling.title}</a>
        <a href={theftPath()}>{incidents.theft.title}</a>
        <a href="/reported-attempts/new">{defence.report.attempt}</a>
      </div>
    </details>
  );
}
