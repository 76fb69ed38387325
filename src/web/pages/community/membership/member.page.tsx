// A member's page: their status, roles and history, and the actions that the reader can take.
import type { VNode } from 'preact';
import {
  awaitsFirstIdentity,
  type AppointmentShown,
  type HolderShown,
  type MemberShown,
  type AvailableMemberActions,
  type StrikingShown,
  type SuspensionShown,
} from '#community';
import type { Instant } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Section } from '#web/kit/section.tsx';
import { DatedStepList } from '#web/kit/steps.tsx';
import { describeRoles } from '#web/kit/roles.ts';
import type { Visit } from '#web/visit.ts';
import { explainSignIn } from '#web/kit/without-sign-in.tsx';
import { capitalise, HeldRoleItem, inOrderOfOffice } from './held-role.tsx';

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
  readonly wonTerms: VNode | null;
  readonly loans: VNode;
  /** The member's open pay, while they are being struck off. */
  readonly pay: VNode | null;
}

/** Shows a steward's proposal to strike off a member, with buttons to confirm or stop it. */
function StrikingSection({ visit, member: { person }, striking, possible }: MemberPageProps) {
  const { isPast } = visit;
  const { striking: words } = visit.words.standing;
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

function RolesAndParties({ visit, member, roles, parties }: MemberPageProps) {
  const { member: words } = visit.words.standing;
  if (!['member', 'suspended'].includes(member.status) || roles.length + parties.length === 0) return null;
  return (
    <Section title={words.does}>
      <List>
        {inOrderOfOffice(roles).map((role) => (
          <HeldRoleItem visit={visit} role={role} />
        ))}
        {parties.map(({ party, name, until }) => (
          <ListItem
            title={words.actsFor({ party: name })}
            href={visit.to(`/parties/${party}`)}
            detail={capitalise(words.until({ day: visit.say.end.day(until) }))}
          />
        ))}
      </List>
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

/**
 * A steward may correct a name only for an imported member who has never signed in. Other members correct their own.
 */
const mayCorrectName = ({ viewer, people }: Visit, person: string): boolean =>
  viewer.roles.includes('steward') && people.member.get(person)?.onPaper === true;

function MemberActions({ visit, member: { person }, roles, possible }: MemberPageProps) {
  const { standing, joining, membership, erasure } = visit.words;
  const { member: words } = standing;
  const needsSignIn = awaitsFirstIdentity(visit.people, person);
  const proposalFormPath = (kind: string): string => `/proposals/new?kind=${kind}&person=${person}`;
  return (
    <>
      {possible.admit && <ButtonLink href="/members">{words.decide}</ButtonLink>}
      {possible.relink && needsSignIn && (
        <ButtonLink href={`/persons/${person}/relinking`}>{visit.words.people.withoutSignIn.act}</ButtonLink>
      )}
      {possible.propose && !needsSignIn && (
        <ButtonLink variant="secondary" href={proposalFormPath('grant-role')}>
          {words.grant}
        </ButtonLink>
      )}
      <More visit={visit}>
        {possible.relink && !needsSignIn && <a href={`/persons/${person}/relinking`}>{words.lostAct}</a>}
        {mayCorrectName(visit, person) && <a href={`/persons/${person}/name`}>{membership.rename.title}</a>}
        {possible.propose &&
          roles.map(({ role }) => (
            <a href={`${proposalFormPath('recall-role')}&role=${role}`}>
              {words.recall({ role: joining.mine.roles[role] })}
            </a>
          ))}
        {possible.suspend && <a href={`/members/${person}/suspension`}>{words.suspend}</a>}
        {possible.propose && <a href={proposalFormPath('expel-member')}>{words.expel}</a>}
        {possible.strike && <a href={`/members/${person}/striking`}>{standing.gone.title}</a>}
        {mayAskToErase(visit, person) && <a href={`/persons/${person}/erasure`}>{erasure.title}</a>}
      </More>
    </>
  );
}

const hasGone = ({ people }: Visit, person: string): boolean =>
  ['left', 'expelled', 'refused'].includes(people.member.get(person)?.status ?? '');

const mayAskToErase = (visit: Visit, person: string): boolean =>
  visit.viewer.roles.includes('steward') && hasGone(visit, person) && visit.nameOf(person) !== undefined;

export function MemberPage(props: MemberPageProps) {
  const {
    visit,
    member: { person, status, roles, gone },
    suspension,
    isLost,
  } = props;
  const { standing, erasure } = visit.words;
  const { member: words } = standing;
  const isErased = !visit.isPast && hasGone(visit, person) && visit.nameOf(person) === undefined;
  const standingOfOther =
    status === 'left' && gone === 'entered-twice' ? words.wasDouble : status !== 'member' && words.state[status];
  const detail =
    person === visit.viewer.person ? (
      <>
        {words.you} <a href="/my-page">{words.yourPage}</a>
      </>
    ) : isErased ? (
      erasure.wasErased
    ) : (
      status === 'member' && awaitsFirstIdentity(visit.people, person) && `${words.noSignIn} ${explainSignIn(visit)}`
    );
  return (
    <>
      <Headline detail={detail} actions={!visit.isPast && <MemberActions {...props} />}>
        {visit.capitalisedName(person)}{' '}
        <b>{status === 'member' ? words.is(describeRoles(visit, roles)) : standingOfOther}</b>
      </Headline>
      <ErrorSummary visit={visit} />
      <StrikingSection {...props} />
      {props.pay}
      {(suspension || isLost) && (
        <section>
          <List>
            {suspension && (
              <ListItem
                title={standing.suspension.see({ name: visit.name(person) })}
                href={visit.to(`/members/${person}/suspension`)}
              />
            )}
            {isLost && <ListItem title={words.isLost} href={visit.to('/relinkings')} />}
          </List>
        </section>
      )}
      <div class="two">
        <RolesAndParties {...props} />
        {props.wonTerms}
        {props.loans}
        <MembershipHistory {...props} />
      </div>
    </>
  );
}
