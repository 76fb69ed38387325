// Lists of people: search results, and former members.
import type { Page } from '#runtime';
import { SearchForm, searchQueryOf } from '#web/kit/find.tsx';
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

/** The link to the next page. It jumps straight to the list, past the sections above it. */
export const MembersPager = ({ visit, page, filter = {} }: Props & { readonly filter?: Record<string, string> }) => (
  <Pager
    visit={visit}
    next={page.next}
    path="/members"
    query={filter}
    anchor="everybody"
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
  <ul class="news" id="everybody">
    {page.rows.map((person) => {
      const standing = describeMemberStatus(visit, person);
      return (
        <li>
          <MemberLink visit={visit} person={person} />
          {standing && <span>{standing}</span>}
        </li>
      );
    })}
  </ul>
);

const MemberListHeading = ({ visit, title }: { readonly visit: Visit; readonly title: string }) => (
  <>
    <p class="when">
      <a href={visit.to('/members')}>{visit.words.joining.members.back}</a>
    </p>
    <h1>
      <b>{title}</b>
    </h1>
  </>
);

export function PeopleSearchPage({ visit, page }: Props) {
  const search = searchQueryOf(visit);
  return (
    <div class="slim">
      <MemberListHeading visit={visit} title={visit.words.joining.members.search} />
      <PersonSearchForm visit={visit} />
      <section class="lead">
        {page.rows.length === 0 && <p role="status">{visit.words.polling.search.nobody({ typed: search })}</p>}
        <PeopleWithStatusList visit={visit} page={page} />
        <MembersPager visit={visit} page={page} filter={{ search }} />
      </section>
    </div>
  );
}

export function FormerMembersPage({ visit, page }: Props) {
  const { members } = visit.words.joining;
  return (
    <>
      <MemberListHeading visit={visit} title={members.left} />
      <section class="lead">
        {page.rows.length === 0 && <p>{members.nobodyLeft}</p>}
        <PeopleWithStatusList visit={visit} page={page} />
        <MembersPager visit={visit} page={page} filter={{ status: 'left' }} />
        {page.rows.length > 0 && <SpreadsheetLink visit={visit} list="/members" filters={['status']} />}
      </section>
    </>
  );
}
