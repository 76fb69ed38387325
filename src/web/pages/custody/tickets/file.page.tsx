// The page of an imported ticket file: the lots it created, and the lines that were skipped.
import { toPageOptions } from '#runtime';
import type { TicketTables } from '#custody/tickets/ticket-files.view.ts';
import { quantityOf } from '#kernel';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { SkippedLines, TicketItem, type TicketPageProps } from './step.tsx';

interface FilePageProps extends TicketPageProps {
  readonly files: TicketTables;
  readonly file: NonNullable<ReturnType<TicketTables['file']['get']>>;
}

export function FilePage({ files, file, ...seen }: FilePageProps) {
  const { visit, custody } = seen;
  const { say } = visit;
  const words = visit.words.custody.tickets;
  const { rows, next } = files.ticket.list({
    ...toPageOptions({ after: visit.query['cursor'], limit: 50 }),
    where: { file: file.key },
  });
  return (
    <>
      <p class="when">
        <a href={visit.to('/ticket-files')}>{words.title}</a>
      </p>
      <h1>
        <b>{words.loads({ formatted: say.number(file.recorded), count: file.recorded })}</b>{' '}
        {words.recorded({ count: file.recorded })}
      </h1>
      <p class="big">
        {words.takenInBy({
          who: visit.name(file.keeper),
          when: say.dayAndTime(file.acceptedAt),
          place: custody.place.get(file.place)?.name ?? '',
        })}
      </p>
      {file.partsLeft > 0 && <p role="status">{words.underWay({ count: say.number(file.tickets) })}</p>}
      {file.keptApart > 0 && (
        <p>
          {words.keptApart({ loads: words.loads({ formatted: say.number(file.keptApart), count: file.keptApart }) })}
        </p>
      )}
      <div class="two">
        <Section title={words.loadsTitle}>
          <ul class="tickets">
            {rows.map((row) => (
              <TicketItem
                seen={seen}
                load={{ ...row, quantity: quantityOf(row) }}
                href={visit.to(`/lots/${row.key}`)}
              />
            ))}
          </ul>
          <Pager visit={visit} next={next} label={words.next} />
        </Section>
        <SkippedLines visit={visit} skipped={file.skipped} />
      </div>
    </>
  );
}
