// Lists of people: search results, and former members.
import type { Page } from '#runtime';
import { SearchForm, searchQueryOf } from '#web/kit/find.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';

interface Props {
  readonly visit: Visit;
  /** One page of person ids. */
  readonly page: Page<string>;
}

export const MemberLink = ({ visit, person }: { readonly visit: Visit; readonly person: string }) => (
  <a href={visit.to(`/members/${person}`)}>{visit.name(person)}</a>
);

export const PersonSearchForm = ({ visit }: Pick<Props, 'visit'>) => (
  <SearchForm visit={visit} path="/members" label={visit.words.joining.members.search} />
);

export const MembersPager = ({ visit, page, filter = {} }: Props & { readonly filter?: Record<string, string> }) => (
  <Pager
    visit={visit}
    next={page.next}
    path="/members"
    query={filter}
    label={visit.words.joining.members.more}
    class="apart"
  />
);

/** A short status note for an applicant, a suspended member or a former member. Returns undefined for anybody else. */
function describeMemberStatus({ people, say, words }: Visit, person: string): string | undefined {
  const { standing } = words.joining.members;
  const { status, endedAt } = people.member.get(person) ?? {};
  if (status === 'applied' || status === 'suspended') return standing[status];
  return status === 'left' && endedAt ? standing.left({ day: say.date(endedAt) }) : undefined;
}

const PeopleWithStatusList = ({ visit, page }: Props) => (
  <List>
    {page.rows.map((person) => (
      <ListItem
        title={visit.capitalisedName(person)}
        href={visit.to(`/members/${person}`)}
        detail={describeMemberStatus(visit, person)}
      />
    ))}
  </List>
);

export function PeopleSearchPage({ visit, page }: Props) {
  const search = searchQueryOf(visit);
  return (
    <div class="slim">
      <Headline>
        <b>{visit.words.joining.members.search}</b>
      </Headline>
      <section>
        <PersonSearchForm visit={visit} />
        {page.rows.length === 0 ? (
          <p role="status">{visit.words.polling.search.nobody({ typed: search })}</p>
        ) : (
          <PeopleWithStatusList visit={visit} page={page} />
        )}
        <MembersPager visit={visit} page={page} filter={{ search }} />
      </section>
    </div>
  );
}

export function FormerMembersPage({ visit, page }: Props) {
  const { members } = visit.words.joining;
  if (page.rows.length === 0) return <Headline>{members.nobodyLeft}</Headline>;
  const actions = (
    <More visit={visit}>
      <SpreadsheetLink visit={visit} list="/members" filters={['status']} />
    </More>
  );
  return (
    <>
      <Headline actions={actions}>
        <b>{members.left}</b>
      </Headline>
      <section>
        <PeopleWithStatusList visit={visit} page={page} />
        <MembersPager visit={visit} page={page} filter={{ status: 'left' }} />
      </section>
    </>
  );
}
