// The members page: applicants, members, role holders and invitations.
import type { InvitationShown, MemberShown } from '#community';
import { isolate } from '#messages';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { NoEmailWarning } from '#web/kit/no-letters.tsx';
import { compareNames } from '#web/kit/order.ts';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import { PersonSearchForm, MembersPager, MemberLink } from './members.lists.tsx';
import type { Members } from './members.ts';

/** Replaces the members page for readers who may not see members' names. */
export function MembersOnlyNotice({ visit }: { readonly visit: Visit }) {
  const { members } = visit.words.joining;
  const isKnown = visit.viewer.person !== undefined;
  return (
    <>
      <h1>
        {members.hidden[0]} <b>{members.hidden[1]}</b>
      </h1>
      <p class="big">{members.howToJoin}</p>
      <p>
        <ButtonLink variant="secondary" href={isKnown ? '/my-page' : visit.signInPath}>
          {isKnown ? visit.words.frame.me : visit.words.frame.signIn}
        </ButtonLink>
      </p>
    </>
  );
}

/** One application, with a steward's forms to admit or refuse the applicant. */
function ApplicationItem({
  visit,
  person: { person, appliedAt },
}: {
  readonly visit: Visit;
  readonly person: MemberShown;
}) {
  const { members } = visit.words.joining;
  const name = visit.name(person);
  const isRefused = visit.refused !== undefined && visit.params['person'] === person;
  const typed = isRefused ? visit.refused?.typed.get('reasons') : undefined;
  const hasNamesake = isRefused && visit.refused?.rejection.name === 'NamedAsRegistered';
  return (
    <li>
      <h3>{name}</h3>
      <p class="soft">{members.since({ when: appliedAt === null ? '' : visit.formatDayAndTime(appliedAt) })}</p>
      {isRefused && <ErrorSummary visit={visit} labels={{ reasons: members.reasons }} />}
      <PostForm action={`/members/${person}/admission`}>
        <label class="tick-box">
          <input type="checkbox" name="roles[]" value="keeper" />
          {members.asKeeper}
        </label>
        {hasNamesake && (
          <label class="tick-box">
            <input type="checkbox" name="member" value="new" required />
            {members.another({ name })}
          </label>
        )}
        <button class="btn">{members.admit({ name })}</button>
      </PostForm>
      <details open={typed !== undefined}>
        <summary>{members.refuse}</summary>
        <PostForm action={`/members/${person}/refusal`}>
          <label class="field" for={`reasons-${person}`}>
            {members.reasons}
          </label>
          <span class="hint">{members.reasonsHint}</span>
          <textarea class="f" id={`reasons-${person}`} name="reasons" rows={3} required>
            {typed}
          </textarea>
          <div class="acts">
            <button class="btn line">{members.refuse}</button>
          </div>
        </PostForm>
      </details>
    </li>
  );
}

function AdmitSeveralForm({
  visit,
  applicants,
}: {
  readonly visit: Visit;
  readonly applicants: readonly MemberShown[];
}) {
  const { several } = visit.words.joining.members;
  // If the form was rejected, we no longer know which boxes were ticked. Untick them all, so that nobody is admitted by
  // accident.
  const isTicked = !visit.refused;
  return (
    <details>
      <summary>{several.title}</summary>
      <p>{several.how}</p>
      <PostForm action="/members/admissions">
        {applicants.map(({ person }) => (
          <label class="tick-box">
            <input type="checkbox" name="persons[]" value={person} checked={isTicked} />
            {visit.name(person)}
          </label>
        ))}
        <div class="acts">
          <button class="btn">{several.admit}</button>
        </div>
      </PostForm>
    </details>
  );
}

function OpenInvitationItem({
  visit,
  shown: { invitation, issuedBy, expiresAt, several },
}: {
  readonly visit: Visit;
  readonly shown: InvitationShown;
}) {
  const { members } = visit.words.joining;
  const isOwn = issuedBy === visit.viewer.person;
  const what = several ? members.poster : members.oneLink;
  const until = expiresAt <= visit.now ? members.expired : members.until({ day: visit.say.end.day(expiresAt) });
  return (
    <li>
      {isOwn ? <a href={`/invitations/${invitation}`}>{what}</a> : <b>{what}</b>}
      <span>{isOwn ? until : `${isolate(visit.name(issuedBy))}, ${until}`}</span>
    </li>
  );
}

function InviteSection({
  visit,
  invitations,
}: {
  readonly visit: Visit;
  readonly invitations: readonly InvitationShown[];
}) {
  const {
    joining: { members },
    register,
  } = visit.words;
  const onPaper = visit.people.member.count({ status: 'member', onPaper: true });
  return (
    <Section title={members.invite}>
      <p>{members.inviteHow}</p>
      <div class="acts">
        <ActionButton action="/invitations">{members.inviteOne}</ActionButton>
        <ActionButton action="/invitations" values={{ 'several:boolean': 'true' }} variant="secondary">
          {members.makePoster}
        </ActionButton>
      </div>
      <p class="apart">
        {register.fromPeopleHow} <a href="/register">{register.fromPeople}</a>
      </p>
      {onPaper > 0 && (
        <p>
          <a href="/register/letters">{register.toLetters}</a>
        </p>
      )}
      {invitations.length > 0 && (
        <>
          <h3 class="apart">{members.open}</h3>
          <ul class="news">
            {invitations.map((shown) => (
              <OpenInvitationItem visit={visit} shown={shown} />
            ))}
          </ul>
        </>
      )}
    </Section>
  );
}

function RoleHoldersSection({ visit, offices }: { readonly visit: Visit; readonly offices: Members['offices'] }) {
  const { members } = visit.words.joining;
  return (
    <Section title={members.whoDoes}>
      {offices.map(({ role, holders }) => (
        <div class="office">
          <h3>{members.roles[role][0]}</h3>
          <p class="soft">{members.roles[role][1]}</p>
          <ul class="inline">
            {holders.map(({ person, until, resting }) => (
              <li>
                <MemberLink visit={visit} person={person} />
                {resting
                  ? ` (${members.resting})`
                  : until === null
                    ? ''
                    : ` ${members.until({ day: visit.say.end.day(until) })}`}
              </li>
            ))}
          </ul>
        </div>
      ))}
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

/** Links to the other pages about people. */
function RelatedPageLinks({ visit }: { readonly visit: Visit }) {
  const { unreached } = visit.words.membership;
  const { members } = visit.words.joining;
  return (
    <>
      <Section title={visit.words.parties.title}>
        <p>{members.parties({ count: visit.people.party.count() })}</p>
        <p>
          <a href={visit.to('/parties')}>{members.seeParties}</a>
        </p>
      </Section>
      {visit.viewer.roles.some((role) => role === 'steward' || role === 'auditor') && (
        <Section title={unreached.title}>
          <p>{unreached.why}</p>
          <p>
            <a href={visit.to('/notices')}>{unreached.see}</a>
          </p>
        </Section>
      )}
    </>
  );
}

export function MembersPage({
  visit,
  shown,
  noLetters,
}: {
  readonly visit: Visit;
  readonly shown: Members;
  readonly noLetters: boolean;
}) {
  const { members } = visit.words.joining;
  const mayAct = visit.viewer.roles.includes('steward') && !visit.isPast;
  const { total, applicants, suspended } = shown;
  const isElsewhere =
    visit.refused !== undefined && !applicants.some(({ person }) => person === visit.params['person']);
  const [who, decide] = members.total({ formatted: visit.say.number(total), count: total });
  return (
    <>
      <h1>
        <b>{who}</b> {decide}
        {applicants.length > 0 &&
          ` ${members.waiting({ formatted: members.few({ count: applicants.length }), count: applicants.length })}`}
      </h1>
      {isElsewhere && <ErrorSummary visit={visit} labels={{ persons: members.several.title }} />}
      <PersonSearchForm visit={visit} />
      <div class="two">
        <div>
          {noLetters && applicants.length === 0 && <NoEmailWarning visit={visit} />}
          {applicants.length > 0 &&
            (mayAct ? (
              <Section class="yours" title={members.letIn}>
                {applicants.length > 1 && <AdmitSeveralForm visit={visit} applicants={applicants} />}
                <ul class="applicants">
                  {applicants.map((person) => (
                    <ApplicationItem visit={visit} person={person} />
                  ))}
                </ul>
              </Section>
            ) : (
              <Section title={members.applied}>
                <p>{members.aSteward}</p>
                <MemberLinkList visit={visit} people={idsSortedByName(visit, applicants)} />
              </Section>
            ))}
          <RoleHoldersSection visit={visit} offices={shown.offices} />
        </div>
        <div>
          {mayAct && <InviteSection visit={visit} invitations={shown.invitations} />}
          {!mayAct && !visit.isPast && (
            <Section title={members.invite}>
              <p>{members.askASteward}</p>
            </Section>
          )}
          <RelatedPageLinks visit={visit} />
        </div>
      </div>
      <section>
        <h2 id="everybody">{members.everybody}</h2>
        <MemberLinkList visit={visit} people={shown.members.rows} />
        <MembersPager visit={visit} page={shown.members} />
        {suspended.length > 0 && (
          <>
            <h3 class="apart">{members.suspended}</h3>
            <MemberLinkList visit={visit} people={idsSortedByName(visit, suspended)} />
          </>
        )}
        {shown.hasLeft && (
          <p class="apart">
            <a href={visit.to('/members?status=left')}>{members.left}</a>
          </p>
        )}
        <SpreadsheetLink visit={visit} list="/members" />
      </section>
    </>
  );
}
