// The pages that list undelivered notices, and who has read restricted information.
import { COMMON_MATTERS, type DisclosedMatter, type listDisclosures } from '#community';
import type { NoticeKind, ServiceRow } from '../index.ts';
import { Pager } from '#web/kit/pager.tsx';
import type { Visit } from '#web/visit.ts';

interface Listed<Row> {
  readonly visit: Visit;
  readonly rows: readonly Row[];
  readonly next: string | undefined;
}

type Disclosure = ReturnType<typeof listDisclosures>['rows'][number];

const whyUndelivered = ({ state, cause }: ServiceRow) =>
  state !== 'failed' ? 'filed' : cause === 'NoAddress' ? 'noAddress' : cause === 'Unavailable' ? 'down' : 'bounced';

export function UndeliveredNoticesPage({ visit, rows, next }: Listed<ServiceRow>) {
  const { membership, joining, alerts } = visit.words;
  const { unreached: words } = membership;
  const kinds: Readonly<Partial<Record<NoticeKind, string>>> = {
    ...alerts.undelivered.kinds,
    ...joining.letters.of,
    ...words.kinds,
  };
  return (
    <div class="slim">
      <p class="when">
        <a href={visit.to('/members')}>{joining.members.back}</a>
      </p>
      <h1>
        <b>{words.title}</b>
      </h1>
      <p class="big">{rows.length === 0 ? words.none : words.how}</p>
      <ul class="news">
        {rows.map((row) => (
          <li>
            {visit.people.member.get(row.person) ? (
              <a href={visit.to(`/members/${row.person}`)}>{visit.name(row.person)}</a>
            ) : (
              <b>{visit.name(row.person)}</b>
            )}
            <span>
              {words.about({ kind: kinds[row.kind as NoticeKind] ?? row.kind, when: visit.formatDayAndTime(row.at) })}
            </span>
            <span>{words.causes[whyUndelivered(row)]}</span>
          </li>
        ))}
      </ul>
      <Pager visit={visit} next={next} class="foot" />
    </div>
  );
}

/**
 * The page that lists who has read confidential information. If `matter` is set, it lists only that kind, such as
 * imported registers.
 */
export function DisclosuresPage({
  visit,
  rows,
  next,
  matter,
}: Listed<Disclosure> & { readonly matter: DisclosedMatter | undefined }) {
  const { disclosures: words } = visit.words.membership;
  return (
    <div class="slim">
      <p class="when">
        <a href={visit.to('/my-page')}>{visit.words.joining.mine.back}</a>
      </p>
      <h1>
        <b>{matter ? words.matters[matter] : words.title}</b>
      </h1>
      <p class="big">
        {words.how} {rows.length === 0 && words.none}
      </p>
      <ul class="news">
        {rows.map(({ reader, matter: read, person, at }) => (
          <li>
            <b>{visit.name(reader)}</b>
            <span>
              {words.matters[read as DisclosedMatter]}
              {person !== null && person !== visit.viewer.person && ` (${visit.name(person)})`},{' '}
              {visit.formatDayAndTime(at)}
            </span>
          </li>
        ))}
      </ul>
      <Pager visit={visit} next={next} query={{ matter: matter || undefined }} class="foot" />
      <h2>{words.common}</h2>
      <ul class="news">
        {COMMON_MATTERS.map((one) => (
          <li>
            <a href={visit.to(`/disclosures?matter=${one}`)}>{words.matters[one]}</a>
          </li>
        ))}
      </ul>
    </div>
  );
}
