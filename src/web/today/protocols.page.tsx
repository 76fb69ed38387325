// On the dashboard: the protocols in force, and what each refused lately.
import { ProtocolStatus } from '#governance/proposals/pages/protocol-status.page.tsx';
import type { Visit } from '../visit.ts';
import type { DashboardShown } from './dashboard.ts';

export function Protocols({ visit, rows, refusals }: { readonly visit: Visit } & DashboardShown['protocols']) {
  const { today } = visit.words;
  return (
    <section class="in-force">
      <h2>{today.inForce}</h2>
      <ul class="news">
        {rows.map((row) => (
          <li>
            <a href={visit.to(`/protocols/${row.key}`)}>{row.title}</a>
            <ProtocolStatus visit={visit} row={row} refusals={refusals} />
          </li>
        ))}
      </ul>
      <p class="foot">
        <a href={visit.to('/protocols')}>{today.allProtocols}</a>
      </p>
    </section>
  );
}
