// Lists the disputes of votes and of material together.
import { happenedAtOf, type TransferRow } from '#custody';
import { DisputeListItem } from '#web/pages/governance/disputes/layout.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { DisputeList } from './list.ts';
import { describeSubject, type SubjectTables } from './subject.ts';

interface Props {
  readonly visit: Visit;
  readonly tables: SubjectTables;
  readonly disputes: DisputeList;
  readonly handovers: readonly TransferRow[];
}

export function DisputeListPage({ visit, tables, disputes: { rows, next }, handovers }: Props) {
  const { list } = visit.words.cases;
  const isWhole = next === undefined && visit.query['cursor'] === undefined;
  const open = rows.filter(({ state }) => state === 'open').length;
  return (
    <>
      <Headline detail={list.how}>
        {!isWhole ? list.newestFirst : rows.length === 0 ? list.none : list.waiting({ count: open })}
      </Headline>
      {(rows.length > 0 || next) && (
        <section>
          <List>
            {rows.map((dispute) => (
              <DisputeListItem visit={visit} dispute={dispute} />
            ))}
          </List>
          <Pager visit={visit} next={next?.cursor} path="/cases" query={{ votes: next?.votes }} rel="next" button />
        </section>
      )}
      {handovers.length > 0 && (
        <Section title={list.handovers}>
          <List>
            {handovers.map((row) => (
              <ListItem
                title={
                  describeSubject(visit, tables, { about: 'handover', subject: row.key, material: row.material }).title
                }
                href={`/transfers/${row.key}/arrival`}
                detail={visit.say.dayAndTime(happenedAtOf(row))}
              />
            ))}
          </List>
        </Section>
      )}
    </>
  );
}
