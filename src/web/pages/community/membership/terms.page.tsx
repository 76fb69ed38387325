// Who has held which office, and when.
import { listRoleHolders, OFFICES, type HolderShown } from '#community';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';

const TERMS_PER_PAGE = 200;

function describeTerm(visit: Visit, { grantedAt, until, endedAt }: HolderShown): string {
  const { words, say } = visit.withFullDates();
  const { terms } = words.membership;
  const from = say.day(grantedAt);
  // An end at midnight counts as the day before, unless the term only began then.
  const isBrief = endedAt && say.end.daysFromNow(endedAt) < say.daysFromNow(grantedAt);
  if (endedAt) return terms.ended({ from, to: isBrief ? from : say.end.day(endedAt) });
  return terms.lasts({ from, to: until === null ? undefined : say.end.day(until) });
}

export function TermsPage({ visit }: { readonly visit: Visit }) {
  const { people, viewer, open, query, words } = visit;
  const after = query['cursor'];
  const page = listRoleHolders(people, viewer, open, {
    withEnded: true,
    order: 'newest',
    limit: TERMS_PER_PAGE,
    ...(after && { after }),
  });
  const byRole = Map.groupBy(page.rows, ({ role }) => role);
  const download = (
    <More visit={visit}>
      <SpreadsheetLink visit={visit} list="/roles" filters={['terms']} />
    </More>
  );
  return (
    <>
      <Headline detail={words.membership.terms.order} actions={download}>
        <b>{words.membership.terms.title}</b>
      </Headline>
      {OFFICES.filter((role) => byRole.has(role)).map((role) => (
        <Section title={words.joining.members.roles[role][0]}>
          <List>
            {byRole.get(role)?.map((term) => (
              <ListItem
                title={
                  people.member.get(term.person)
                    ? visit.name(term.person)
                    : `${visit.name(term.person)} (${words.membership.terms.fromOutside})`
                }
                href={term.proposal === null ? undefined : visit.to(`/proposals/${term.proposal}`)}
                detail={describeTerm(visit, term)}
              />
            ))}
          </List>
        </Section>
      ))}
      <Pager visit={visit} next={page.next} query={query} button />
    </>
  );
}
