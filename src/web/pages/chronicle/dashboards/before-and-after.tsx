// What went to outsiders before and after a protocol last came into force, for its page.
import { ledgerView } from '#custody';
import { listProtocolCourses, listRunsInForce, protocolStatusView } from '#governance';
import { countDays } from '#kernel';
import { Tile } from '#web/kit/tile.tsx';
import type { Visit } from '#web/visit.ts';
import { compareBeforeAndAfter, readScope, type BeforeAndAfter } from '#chronicle/dashboards';
import { Linked, linkEntries } from './chart-parts.tsx';
import { entryLinks } from './links.ts';
import { queryOf } from './load.ts';
import { formatPeriod } from './time-axis.tsx';
import { formatAlike, nameMaterials } from './wording.ts';

/** Undefined if nothing can be compared, or nothing went to outsiders on either side. */
export async function loadBeforeAndAfter(visit: Visit, protocol: string): Promise<BeforeAndAfter | undefined> {
  const scope = await readScope((view) => visit.read(view), queryOf(visit));
  const courses = listProtocolCourses(await visit.read(protocolStatusView));
  const course = courses.find(({ kind, key }) => kind === 'protocol' && key === protocol);
  if (!course || !scope.clearance.totals) return undefined;
  const phases = listRunsInForce(course).at(-1) ?? [];
  const compared = compareBeforeAndAfter(await visit.read(ledgerView), scope, { ...course, phases });
  return compared && compared.before.amounts.length + compared.after.amounts.length > 0 ? compared : undefined;
}

export function BeforeAndAfterTile({ visit, of }: { readonly visit: Visit; readonly of: BeforeAndAfter }) {
  const words = visit.words.dashboards.beforeAndAfter;
  const { measure, materials, before, after } = of;
  const format = formatAlike(visit, [...before.amounts, ...after.amounts]);
  const filter = materials === 'all' ? {} : { materials: materials.join() };
  const renderSpan = (span: typeof before) =>
    span.amounts.length === 0 ? (
      '0'
    ) : (
      <Linked to={linkEntries({ visit }, entryLinks.movements(span, measure, filter))}>
        {visit.say.list(span.amounts.map((one) => format(one).replaceAll(' ', '\u00A0')))}
      </Linked>
    );
  return (
    <Tile title={words.title} notes={[words.brief({ days: countDays(before) })]}>
      {renderSpan(before)}
      <small> → </small>
      {renderSpan(after)}
    </Tile>
  );
}

export const describeSpans = (visit: Visit, { materials, before, after }: BeforeAndAfter): string =>
  visit.words.dashboards.beforeAndAfter.spans({
    materials: nameMaterials(visit, materials),
    before: formatPeriod(visit, before),
    after: formatPeriod(visit, after),
  });
