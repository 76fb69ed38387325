// A member's page: their status, roles and history, and the actions that the reader can take.
import {
  OFFICES,
  DEPARTURE_REASONS,
  type AppointmentShown,
  type HolderShown,
  type MemberShown,
  type AvailableMemberActions,
  type StrikingShown,
  type SuspensionShown,
} from '#community';
import type { Instant } from '#kernel';
import { ErasureLink } from '#personal/erasure/pages/erasure.page.tsx';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { DatedStepList } from '#web/kit/steps.tsx';
import { describeRoles } from '#web/kit/roles.ts';
import type { Visit } from '#web/visit.ts';

interface MemberPageProps {
  readonly visit: Visit;
  readonly member: MemberShown;
  readonly roles: readonly HolderShown[];
  readonly parties: readonly AppointmentShown[];
  readonly striking: StrikingShown | undefined;
  /** The member's suspension, without its reasons. Only the suspension's own page shows those. */
  readonly suspension: SuspensionShown | undefined;
  /** True if the member has lost all their devices and the reader may know that. */
  readonly isLost: boolean;
  readonly possible: AvailableMemberActions;
}

/** Shows a steward's proposal to strike off a member who has died or moved away, with buttons to confirm or stop it. */
function StrikingSection({ visit, member: { person }, striking, possible }: MemberPageProps) {
  const {
    words: {
      standing: { striking: words },
    },
    isPast,
  } = visit;
  if (!striking) return null;
  const name = visit.name(person);
  const { by, because, endsAt } = striking;
  const isAsked = !isPast && possible.confirmStriking;
  return (
    <Section
      class={isAsked ? 'yours' : undefined}
      title={endsAt === null ? words.title({ name }) : words.ends({ name, when: visit.formatDeadline(endsAt) })}
    >
      <p>{by === null ? words.confirmed[because]() : words.moved[because]({ steward: visit.name(by), name })}</p>
      {by !== null && <p>{words.next}</p>}
      {!isPast && (
        <div class="acts">
          {isAsked && (
            <ActionButton action={`/members/${person}/striking/confirmation`}>{words.confirm({ name })}</ActionButton>
          )}
          {possible.stopStriking && (
            <ActionButton action={`/members/${person}/striking/end`} variant="secondary">
              {words.stop({ name })}
            </ActionButton>
          )}
        </div>
      )}
    </Section>
  );
}

const capitalise = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}`;

function HeldRoleItem({
  visit,
  role: { role, person, grantedAt, until, proposal, resting },
}: {
  readonly visit: Visit;
  readonly role: HolderShown;
}) {
  const {
    words: {
      standing: { member: words },
      joining: { members, mine },
    },
    say,
    isPast,
    viewer,
  } = visit;
  const title = capitalise(mine.roles[role]);
  const term = [
    words.since({ day: say.day(grantedAt) }),
    ...(until === null ? [] : [words.until({ day: say.end.day(until) })]),
  ].join(', ');
  return (
    <li>
      <b>{title}</b>
      <span>
        {members.roles[role][1]} {resting && words.resting}
      </span>
      <span>
        {proposal === null ? (
          capitalise(term)
        ) : (
          <>
            <a class="quietly" href={visit.to(`/proposals/${proposal}`)}>
              {words.byVote}
            </a>
            , {term}
          </>
        )}
      </span>
      {person === viewer.person && !isPast && !resting && (
        <ActionButton
          action={`/roles/${role}/resignation`}
          variant="link"
          aria-label={words.layDownOf({ role: title })}
        >
          {words.layDown}
        </ActionButton>
      )}
    </li>
  );
}

function RolesAndParties({ visit, member, roles, parties }: MemberPageProps) {
  const {
    words: {
      standing: { member: words },
    },
    say,
  } = visit;
  if (member.status !== 'member' && member.status !== 'suspended') return null;
  return (
    <Section title={words.does}>
      {roles.length === 0 && <p>{words.plain}</p>}
      <ul class="news">
        {roles
          .toSorted((a, b) => OFFICES.indexOf(a.role) - OFFICES.indexOf(b.role))
          .map((role) => (
            <HeldRoleItem visit={visit} role={role} />
          ))}
        {parties.map(({ party, name, until }) => (
          <li>
            {words.actsFor} <a href={visit.to(`/parties/${party}`)}>{name}</a>
            <span>{words.until({ day: say.end.day(until) })}</span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

/** Shows when the person applied, was admitted, and left. */
function MembershipHistory({
  visit,
  member: { status, as, appliedAt, admittedAt, admittedBy, endedAt },
}: MemberPageProps) {
  const { member: words } = visit.words.standing;
  const entered =
    as === 'founder'
      ? words.founded
      : admittedBy === null
        ? words.registered
        : words.letInBy({ name: visit.name(admittedBy) });
  const steps: readonly (readonly [at: Instant | null, text: string])[] = [
    [appliedAt, words.asked],
    [admittedAt, entered],
    [endedAt, status === 'expelled' ? words.left.expelled : words.left.left],
  ];
  const passed = steps
    .flatMap(([at, text]) => (at === null ? [] : [{ at, text, isAhead: false }]))
    .toSorted((a, b) => (a.at < b.at ? -1 : 1));
  return passed.length === 0 ? null : (
    <Section title={words.story}>
      <DatedStepList visit={visit} steps={passed} />
    </Section>
  );
}

function ProposalLinks({ visit, member: { person }, roles }: MemberPageProps) {
  const { standing, joining } = visit.words;
  const { member: words } = standing;
  const proposalFormPath = (kind: string): string => `/proposals/new?kind=${kind}&person=${person}`;
  return (
    <details>
      <summary>{words.vote}</summary>
      <p>{words.voteHow}</p>
      <p>
        <ButtonLink href={proposalFormPath('grant-role')}>{words.grant}</ButtonLink>
      </p>
      <ul class="news">
        {roles.map(({ role }) => (
          <li>
            <a href={`${proposalFormPath('recall-role')}&role=${role}`}>
              {words.recall({ role: joining.mine.roles[role] })}
            </a>
          </li>
        ))}
        <li>
          <a href={proposalFormPath('expel-member')}>{words.expel}</a>
        </li>
      </ul>
    </details>
  );
}

/**
 * A steward may correct a name only for an imported member who has never signed in. Other members correct their own.
 */
const mayCorrectName = ({ viewer, people }: Visit, person: string): boolean =>
  viewer.roles.includes('steward') && people.member.get(person)?.onPaper === true;

function MemberActions(props: MemberPageProps) {
  const {
    visit,
    member: { person },
    possible,
  } = props;
  const { member: words } = visit.words.standing;
  return (
    <section class="fold">
      {possible.propose && <ProposalLinks {...props} />}
      {mayCorrectName(visit, person) && (
        <details>
          <summary>{words.misspelt}</summary>
          <p>{words.misspeltHow}</p>
          <p>
            <ButtonLink variant="secondary" href={`/persons/${person}/name`}>
              {visit.words.membership.rename.title}
            </ButtonLink>
          </p>
        </details>
      )}
      {possible.suspend && (
        <details>
          <summary>{words.suspend}</summary>
          <p>{words.suspendHow}</p>
          <p>
            <ButtonLink variant="secondary" href={`/members/${person}/suspension`}>
              {words.suspendAct}
            </ButtonLink>
          </p>
        </details>
      )}
      {possible.relink && (
        <details>
          <summary>{words.lost}</summary>
          <p>{words.lostHow}</p>
          <PostForm action={`/persons/${person}/relinking`}>
            <div class="acts">
              <button class="btn line">{words.lostAct}</button>
            </div>
          </PostForm>
        </details>
      )}
      {possible.strike && (
        <details>
          <summary>{words.gone}</summary>
          <p>{words.goneHow}</p>
          <PostForm action={`/members/${person}/striking`}>
            <div class="acts">
              {DEPARTURE_REASONS.map((way) => (
                <button class="btn line" name="because" value={way}>
                  {words.ways[way]}
                </button>
              ))}
            </div>
          </PostForm>
        </details>
      )}
    </section>
  );
}

export function MemberPage(props: MemberPageProps) {
  const {
    visit,
    member: { person, status, roles },
    suspension,
    isLost,
    possible,
  } = props;
  const {
    words: {
      standing: { member: words, suspension: suspended },
      joining: { members },
    },
    viewer,
    isPast,
  } = visit;
  const name = visit.name(person);
  const canAct = !isPast && (possible.propose || possible.suspend || possible.strike || possible.relink);
  return (
    <>
      <p class="when">
        <a href={visit.to('/members')}>{members.back}</a>
      </p>
      <h1>
        {visit.capitalisedName(person)}{' '}
        <b>{status === 'member' ? words.is(describeRoles(visit, roles)) : words.state[status]}</b>
      </h1>
      {person === viewer.person && (
        <p>
          {words.you} <a href="/my-page">{words.yourPage}</a>
        </p>
      )}
      <ErrorSummary visit={visit} />
      {possible.admit && !isPast && (
        <p class="acts">
          <ButtonLink href="/members">{words.decide}</ButtonLink>
        </p>
      )}
      <div class="two">
        <div>
          <StrikingSection {...props} />
          {suspension && (
            <section>
              <p>
                <a href={visit.to(`/members/${person}/suspension`)}>{suspended.see({ name })}</a>
              </p>
            </section>
          )}
          {isLost && (
            <section>
              <p>
                <a href={visit.to('/relinkings')}>{words.isLost}</a>
              </p>
            </section>
          )}
          <RolesAndParties {...props} />
          {canAct && <MemberActions {...props} />}
          <ErasureLink visit={visit} person={person} />
        </div>
        <MembershipHistory {...props} />
      </div>
    </>
  );
}
