// The pages that list undelivered notices, and who has read restricted information.
import { COMMON_MATTERS, type DisclosedMatter, type listDisclosures } from '#community';
import type { NoticeKind, ServiceRow } from '#personal/notices';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { UnreachedList } from './unreached.tsx';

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
  const kinds: Readonly<Record<NoticeKind, string>> = {
    ...alerts.undelivered.kinds,
    ...joining.letters.of,
    ...words.kinds,
  };
  return (
    <div class="slim">
      <Headline detail={rows.length === 0 ? words.none : words.how}>
        <b>{words.title}</b>
      </Headline>
      {rows.length > 0 && (
        <section>
          <UnreachedList
            visit={visit}
            misses={rows.map((row) => ({
              person: row.person,
              name: visit.name(row.person),
              why: `${words.about({ kind: kinds[row.kind], when: visit.formatDayAndTime(row.at) })}. ${words.causes[whyUndelivered(row)]}`,
            }))}
          />
        </section>
      )}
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
      <Headline detail={rows.length === 0 ? `${words.how} ${words.none}` : words.how}>
        <b>{matter ? words.matters[matter] : words.title}</b>
      </Headline>
      {rows.length > 0 && (
        <section>
          <List>
            {rows.map(({ reader, matter: read, person, at }) => (
              <ListItem
                title={visit.name(reader)}
                detail={
                  <>
                    {words.matters[read]}
                    {person !== null && person !== visit.viewer.person && ` (${visit.name(person)})`},{' '}
                    {visit.formatDayAndTime(at)}
                  </>
                }
              />
            ))}
          </List>
        </section>
      )}
      <Pager visit={visit} next={next} query={{ matter: matter || undefined }} class="foot" />
      <Section title={words.common}>
        <List>
          {COMMON_MATTERS.filter((one) => one !== matter).map((one) => (
            <ListItem title={words.matters[one]} href={visit.to(`/disclosures?matter=${one}`)} />
          ))}
        </List>
      </Section>
    </div>
  );
}
