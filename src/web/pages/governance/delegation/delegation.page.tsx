import { USUAL_PRIVACY } from '#community';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Named } from '#web/kit/members.ts';
import { describeDelegationScope } from './scope.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { WithoutSignIn } from '#web/kit/without-sign-in.tsx';
import type { SessionTables } from '#governance/sessions/sessions.queries.ts';
import type { DelegationShown } from '#governance/delegation/delegation.queries.ts';

export interface DelegationPageProps {
  readonly visit: Visit;
  readonly rows: readonly DelegationShown[];
  readonly titleOf: (proposal: string) => string | undefined;
  readonly sessions: SessionTables;
  /** The proposal whose page the reader came from. */
  readonly proposal: string | undefined;
  readonly members: readonly Named[];
  /** True if there are too many members to list, so the reader searches by name. */
  readonly areMany: boolean;
}

const describeScope = ({ visit, titleOf, sessions }: DelegationPageProps, scope: string): string =>
  describeDelegationScope(visit, scope, titleOf, sessions);

function DelegationList(seen: DelegationPageProps) {
  const { visit, rows } = seen;
  const {
    words: {
      decisions: { delegating: words },
    },
    isPast,
  } = visit;
  return (
    <ul class="news">
      {rows.map(({ to, scope }) => (
        <li>
          <b>{visit.name(to)}</b>
          <span>{describeScope(seen, scope)}</span>
          {!isPast && (
            <ActionButton
              action={`/delegations/${scope}/revocation`}
              variant="secondary"
              aria-label={words.takeBackFrom({ name: visit.name(to), about: describeScope(seen, scope) })}
            >
              {words.takeBack}
            </ActionButton>
          )}
        </li>
      ))}
    </ul>
  );
}

function DelegationForm(seen: DelegationPageProps) {
  const { visit, proposal, members, areMany } = seen;
  const {
    words: {
      decisions: { delegating: words, find },
    },
    community,
    query,
  } = visit;
  const scopes = [
    ...(proposal === undefined ? [] : [`proposal.${proposal}`]),
    'all',
    ...(community?.rules.delegation?.topics ?? []).map((topic) => `topic.${topic}`),
  ];
  return (
    <Section title={words.give}>
      {areMany && (
        <form class="find" action="/delegations">
          {proposal !== undefined && <input type="hidden" name="proposal" value={proposal} />}
          <input
            class="f"
            type="search"
            name="member"
            aria-label={words.search}
            placeholder={words.search}
            value={query['member'] ?? ''}
          />
          <button class="btn line">{find}</button>
        </form>
      )}
      {members.length > 0 && (
        <PostForm action="/delegations">
          <Select
            visit={visit}
            name="to"
            label={words.to}
            options={[['', words.choose], ...members.map(({ id, name }) => [id, name] as const)]}
          />
          <Select
            visit={visit}
            name="scope"
            label={words.about}
            options={scopes.map((scope) => [scope, describeScope(seen, scope)] as const)}
          />
          <p class="consequence">{words.note}</p>
          <div class="acts">
            <button class="btn">{words.act}</button>
          </div>
        </PostForm>
      )}
      <WithoutSignIn visit={visit} need="delegate" />
    </Section>
  );
}

export function DelegationPage(seen: DelegationPageProps) {
  const { visit, rows, proposal, titleOf } = seen;
  const {
    words: {
      decisions: { delegating: words, back },
    },
    community,
    viewer,
    isPast,
  } = visit;
  const isOff = !community?.rules.delegation?.allowed;
  const areElectionsSecret = (community?.rules.privacy ?? USUAL_PRIVACY).persons === 'secret';
  return (
    <div class="slim">
      {proposal === undefined ? (
        <a class="back" href="/proposals">
          {back}
        </a>
      ) : (
        <a class="back" href={`/proposals/${proposal}`}>
          {titleOf(proposal)}
        </a>
      )}
      <Headline detail={rows.length === 0 && (viewer.member ? words.nobody : words.membersOnly)}>
        {words.headline[0]} <b>{words.headline[1]}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ to: words.to, scope: words.about }} />
      {rows.length > 0 && <DelegationList {...seen} />}
      {viewer.member && !isOff && <p>{words.notInSecret({ areElectionsSecret })}</p>}
      {viewer.member && !isPast && (isOff ? <p>{words.off}</p> : <DelegationForm {...seen} />)}
    </div>
  );
}
