// My page's card with what the reader brought this month and last.
import type { VNode } from 'preact';
import { materialCustodyView } from '#custody';
import { runInSteps } from '#http';
import { ALL_TIME } from '#kernel';
import { List, ListItem } from '#web/kit/list.tsx';
import { listRecentMonths } from '#web/kit/period-picker.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { correctionsView } from '#custody/corrections/corrections.view.ts';
import { listLoads } from '#custody/brought/brought.queries.ts';
import { broughtView, type LoadRow } from '#custody/brought/brought.view.ts';
import { broughtHref, describeLoad, describeTotal, sumByMaterial } from './amounts.ts';
import { LoadList } from './loads.page.tsx';

const LATEST_LOADS = 3;

export async function renderOwnLoads(visit: Visit, member: string): Promise<VNode | undefined> {
  const tables = visit.viewer.member && (await visit.read(broughtView));
  if (!tables || !tables.bringer.get(member)) return undefined;
  const { mine } = visit.words.custody.brought;
  const custody = await visit.read(materialCustodyView);
  const months: VNode[] = [];
  const latest: LoadRow[] = [];
  for (const { period, name } of listRecentMonths(visit)) {
    const { rows } = await runInSteps(listLoads(tables, { member, period, limit: Infinity }));
    if (rows.length === 0) continue;
    latest.push(...rows.slice(0, LATEST_LOADS - latest.length));
    months.push(
      <ListItem
        href={broughtHref(visit, '/loads', { member, period })}
        title={`${name}: ${describeTotal(visit, rows)}`}
        detail={sumByMaterial(custody, rows)
          .map((sum) => describeLoad(visit, custody, sum))
          .join(' · ')}
      />,
    );
  }
  return (
    <Section title={mine.title}>
      {latest.length > 0 && (
        <>
          <List>{months}</List>
          <h3>{mine.latest}</h3>
          <LoadList
            visit={visit}
            custody={custody}
            corrections={await visit.read(correctionsView)}
            loads={latest}
            isOfOne
          />
        </>
      )}
      <p>
        <a href={broughtHref(visit, '/loads', { member, period: ALL_TIME })}>{mine.all}</a>
      </p>
    </Section>
  );
}
