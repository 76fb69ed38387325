// The loads that one figure of the table adds up.
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { PeriodPicker } from '#web/kit/period-picker.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import type { CorrectionTables } from '#custody/corrections/corrections.queries.ts';
import { describeAuthor } from '../corrections/corrections.ts';
import { LedgerPager, materialName, type LedgerProps } from '../ledger/links.tsx';
import { matchesLoadFilter, type LoadFilter } from '#custody/brought/brought.queries.ts';
import type { LoadRow } from '#custody/brought/brought.view.ts';
import { broughtHref, describeLoad, describeTotal, describeWhen } from './amounts.ts';
import { nameBringer } from './bringers.ts';
import type { BroughtProps } from './table.page.tsx';

export interface WithCorrections {
  readonly corrections: CorrectionTables;
}

type ListProps = LedgerProps & WithCorrections & { readonly loads: readonly LoadRow[]; readonly isOfOne: boolean };

export const LoadList = ({ visit, custody, corrections, loads, isOfOne }: ListProps) => (
  <List>
    {loads.map((load) => (
      <ListItem
        href={visit.to(`/lots/${load.key}`)}
        title={describeLoad(visit, custody, load)}
        detail={[
          visit.say.moment(load.at),
          !isOfOne && load.member && nameBringer(visit, load.member),
          load.source,
          describeAuthor(visit, corrections, load),
        ]
          .filter(Boolean)
          .join(' · ')}
      />
    ))}
  </List>
);

type PageProps = BroughtProps & WithCorrections & { readonly filter: LoadFilter; readonly page: Page<LoadRow> };

export function LoadsPage({ filter, page, ...props }: PageProps) {
  const { visit, custody, period, sums } = props;
  const { brought: words } = visit.words.custody;
  const { member, source, material } = filter;
  const from = member ? nameBringer(visit, member) : source === '' ? words.noSource : source;
  const who = [from, material && materialName(custody, material)].filter(Boolean).join(', ') || words.total;
  const sum = describeTotal(visit, sums.filter(matchesLoadFilter(filter)));
  const hasLoads = page.rows.length > 0;
  const actions = hasLoads && (
    <>
      {member && (
        <ButtonLink href={broughtHref(visit, '/statements', { member, period })}>{words.statements.one}</ButtonLink>
      )}
      <More visit={visit}>
        <a href={broughtHref(visit, '/loads.xlsx', { ...filter, period })}>{visit.words.readable.spreadsheet}</a>
      </More>
    </>
  );
  return (
    <>
      <p class="when">
        <a href={broughtHref(visit, '', { period })}>{words.title}</a>
      </p>
      <Headline actions={actions}>
        <Phrase of={words.loadsOf({ who, sum, when: describeWhen(visit, period) })} />
      </Headline>
      <PeriodPicker {...props} keeps={['member', 'source', 'material', 'unit']} />
      {hasLoads && (
        <section>
          <LoadList {...props} loads={page.rows} isOfOne={member !== undefined} />
        </section>
      )}
      <LedgerPager visit={visit} page={page} />
    </>
  );
}
