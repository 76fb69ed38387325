// The members page: applicants, role holders and members.
import type { MemberShown } from '#community';
import { compareNames } from '#engine/kernel/names';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import { WithoutSignIn } from '#web/kit/without-sign-in.tsx';
import { ApplicationsSection } from './applications.page.tsx';
import { PersonSearchForm, MembersPager, MemberLink } from './members.lists.tsx';
import type { Members } from './members.ts';

/** A list this short needs no search box. */
const MAX_WITHOUT_SEARCH = 10;

/** Replaces the members page for readers who may not see members' names. */
export function MembersOnlyNotice({ visit }: { readonly visit: Visit }) {
  const { members } = visit.words.joining;
  return (
    <Headline
      detail={members.howToJoin}
      actions={
        visit.viewer.person === undefined && <ButtonLink href={visit.signInPath}>{visit.words.frame.signIn}</ButtonLink>
      }
    >
      {members.hidden[0]} <b>{members.hidden[1]}</b>
    </Headline>
  );
}

function RoleHoldersSection({ visit, offices }: { readonly visit: Visit; readonly offices: Members['offices'] }) {
  const { members } = visit.words.joining;
  const { terms } = visit.words.membership;
  const isFromOutside = (person: string) => !visit.people.member.get(person)?.roles.length;
  return (
    <Section title={members.whoDoes}>
      {offices.map(({ role, holders }) => (
        <div class="office">
          <h3>{members.roles[role][0]}</h3>
          <p class="soft">{members.roles[role][1]}</p>
          <ul class="inline">
            {holders.map(({ person, resting }) => (
              <li>
                <MemberLink visit={visit} person={person} />
                {resting && ` (${members.resting})`}
                {isFromOutside(person) && ` (${terms.fromOutside})`}
              </li>
            ))}
          </ul>
        </div>
      ))}
      <p class="foot">
        <a href={visit.to('/roles?terms=all')}>{terms.see}</a>
      </p>
    </Section>
  );
}

const idsSortedByName = (visit: Visit, people: readonly MemberShown[]): string[] =>
  people.map(({ person }) => person).toSorted((a, b) => compareNames(visit.name(a), visit.name(b)));

function MemberLinkList({ visit, people }: { readonly visit: Visit; readonly people: readonly string[] }) {
  return (
    <ul class="names">
      {people.map((person) => (
        <li>
          <MemberLink visit={visit} person={person} />
        </li>
      ))}
    </ul>
  );
}

interface Props {
  readonly visit: Visit;
  readonly shown: Members;
}

function MembersHeadline({ visit, shown: { total, applicants, hasLeft } }: Props) {
  const { membership } = visit.words;
  const { members } = visit.words.joining;
  const [who, decide] = members.total({ formatted: visit.say.number(total), count: total });
  const mayInvite = visit.actsAs('steward');
  const detail = [
    applicants.length > 0 &&
      members.waiting({ formatted: members.few({ count: applicants.length }), count: applicants.length }),
    !mayInvite && !visit.isPast && members.askASteward,
  ];
  const actions = (
    <>
      {mayInvite && <ActionButton action="/invitations">{members.inviteOne}</ActionButton>}
      {mayInvite && (
        <ButtonLink variant="secondary" href="/register/persons">
          {visit.words.register.byName.title}
        </ButtonLink>
      )}
      <More visit={visit}>
        {hasLeft && <a href={visit.to('/members?status=left')}>{members.left}</a>}
        {visit.viewer.roles.some((role) => role === 'steward' || role === 'auditor') && (
          <a href={visit.to('/notices')}>{membership.unreached.title}</a>
        )}
        <SpreadsheetLink visit={visit} list="/members" />
      </More>
    </>
  );
  return (
    <Headline detail={detail.filter(Boolean).join(' ')} actions={actions}>
      <b>{who}</b> {decide}
    </Headline>
  );
}

function Applicants({ visit, shown: { applicants } }: Props) {
  if (applicants.length === 0) return null;
  if (visit.actsAs('steward')) return <ApplicationsSection visit={visit} applicants={applicants} />;
  const { members } = visit.words.joining;
  return (
    <Section title={members.applied}>
      <p>{members.aSteward}</p>
      <MemberLinkList visit={visit} people={idsSortedByName(visit, applicants)} />
    </Section>
  );
}

export function MembersPage({ visit, shown }: Props) {
  const { members } = visit.words.joining;
  const { applicants, suspended } = shown;
  const isFirstPage = !visit.query['cursor'];
  const isElsewhere =
    visit.refused !== undefined && !applicants.some(({ person }) => person === visit.params['person']);
  return (
    <>
      <MembersHeadline visit={visit} shown={shown} />
      {isElsewhere && <ErrorSummary visit={visit} labels={{ persons: members.several.title }} />}
      {isFirstPage && <Applicants visit={visit} shown={shown} />}
      {isFirstPage && visit.actsAs('steward') && !visit.query['search'] && <WithoutSignIn visit={visit} />}
      <div class={isFirstPage ? 'two' : undefined}>
        <Section title={members.everybody}>
          {shown.total > MAX_WITHOUT_SEARCH && <PersonSearchForm visit={visit} />}
          <MemberLinkList visit={visit} people={shown.members.rows} />
          <MembersPager visit={visit} page={shown.members} />
          {isFirstPage && suspended.length > 0 && (
            <>
              <h3 class="apart">{members.suspended}</h3>
              <MemberLinkList visit={visit} people={idsSortedByName(visit, suspended)} />
            </>
          )}
        </Section>
        {isFirstPage && <RoleHoldersSection visit={visit} offices={shown.offices} />}
      </div>
    </>
  );
}
