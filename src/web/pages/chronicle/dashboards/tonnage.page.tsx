// One sheet for the town hall: a period's tonnes by material. Nothing is published.
import { buildHref } from '#web/pages/custody/ledger/links.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { FiguresTable } from '#web/kit/figures-table.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { sortByName } from '#web/kit/order.ts';
import { PeriodPicker, type PickedPeriod } from '#web/kit/period-picker.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import type { Visit } from '#web/visit.ts';
import { TONNAGE_MEASURES, type Tonnage, type Tonnes } from '#chronicle/dashboards/tonnage.ts';
import { formatPeriod } from './time-axis.tsx';

type Props = PickedPeriod & { readonly visit: Visit; readonly tonnage: Tonnage };

export function TonnagePage({ visit, tonnage, ...picked }: Props) {
  const { say, community, words: all } = visit;
  const { tonnage: words, page } = all.dashboards;
  const { from, to, materials, total, unweighed } = tonnage;
  const actions = materials.length > 0 && (
    <>
      <PrintButton text={page.print} isMain />
      <ButtonLink variant="secondary" href={buildHref(visit, '/tonnage.xlsx', { from, to })}>
        {page.download}
      </ButtonLink>
    </>
  );
  const sum = total && { ...total, name: all.custody.brought.total };
  // Nothing is rounded, so that a column adds up, and all figures have the same decimals, so that they line up.
  const places = materials.flatMap((row) => TONNAGE_MEASURES.map((one) => row[one].split('.')[1]?.length ?? 0));
  const about = {
    community: community?.name ?? '',
    period: formatPeriod(visit, tonnage),
    day: say.dayAndYear(visit.now),
  };
  return (
    <div class="slim tonnage">
      <Headline detail={page.printed(about)} actions={actions}>
        <b>{words.title}</b>
      </Headline>
      <PeriodPicker visit={visit} {...picked} />
      <section>
        {!sum || materials.length === 0 ? (
          <p>{page.empty.noMaterial}</p>
        ) : (
          <FiguresTable<Tonnes & { readonly name: string }>
            rows={[...sortByName(materials), sum]}
            sum={sum}
            columns={[
              { heading: all.dashboards.custody.material, of: ({ name }) => name },
              ...TONNAGE_MEASURES.map((measure) => ({
                heading: words.measures[measure],
                of: (row: Tonnes) =>
                  Number(row[measure]).toLocaleString(say.locale, { minimumFractionDigits: Math.max(3, ...places) }),
              })),
            ]}
          />
        )}
        {unweighed.length > 0 && <p class="soft">{words.unweighed({ materials: say.list(unweighed) })}</p>}
      </section>
      <p class="soft no-print">{words.notPublished}</p>
    </div>
  );
}
