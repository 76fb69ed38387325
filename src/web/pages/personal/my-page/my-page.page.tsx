// My page: the reader's membership, contact details and signed-in browsers, and the actions taken in their name.
import type { VNode } from 'preact';
import type { MemberShown } from '#community';
import { findVisibleProposal, type GovernanceTables, type SessionTables } from '#governance';
import type { ContactShown } from '#personal/notices';
import { AlertDevicesSection, type PushFacts } from '../alerts/devices.tsx';
import { renderOwnRelinking } from '#web/pages/community/people/announcement.page.tsx';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { describeDelegationScope } from '#web/pages/governance/delegation/scope.ts';
import { Section } from '#web/kit/section.tsx';
import { describeRoles } from '#web/kit/roles.ts';
import type { Visit } from '#web/visit.ts';
import { RecentActs } from './acts.page.tsx';
import { EmailAddressForm, ConfirmEmailForm } from './contact.page.tsx';
import { SignedInDevicesSection, type DevicesProps } from './devices.page.tsx';
import type { MyPageData } from './my-page-data.ts';
import { OwnRolesSection } from './roles.page.tsx';
import { describeOwnAdmission } from '#web/pages/community/membership/awaited.ts';
import { RefusalOf } from '#web/pages/community/membership/refusal.tsx';
import { ProgressSteps, type Step } from '#web/pages/community/people/steps.tsx';

interface MyPageProps extends DevicesProps {
  readonly mine: MyPageData;
  readonly contact: ContactShown;
  readonly push: PushFacts;
  readonly brought: VNode | undefined;
  readonly paydays: VNode | undefined;
  /** Her open pay, if her membership has ended or is about to. */
  readonly outstanding: VNode | null;
  readonly loans: VNode;
  readonly wonTerms: VNode | null;
  /** Whether the service is set up to send email. */
  readonly isPosted: boolean;
  /** True if the confirmation code for a new address has expired or was never emailed. */
  readonly needsNewCode: boolean;
  /** Whether to warn a steward that the service cannot send email. */
  readonly noEmail: boolean;
  /** For applicants: who will admit them, and when they can first vote. */
  readonly steps: readonly Step[];
  /** Used to look up the titles of proposals. */
  readonly status: GovernanceTables;
  readonly sessions: SessionTables;
}

/** The page's heading, such as `You are a member and a steward.` */
function MembershipHeadline({
  visit,
  member,
  parties,
}: {
  readonly visit: Visit;
  readonly member: MemberShown | undefined;
  readonly parties: MyPageData['parties'];
}) {
  const {
    today,
    joining: { mine },
  } = visit.words;
  const { status = 'none', roles = [] } = member ?? {};
  const what =
    status === 'member'
      ? mine.member(describeRoles(visit, roles))
      : status === 'none'
        ? mine.actsFor({ parties: visit.say.list(parties.map(({ name }) => name)) })
        : mine.standing[status];
  return (
    <Headline
      actions={
        <>
          {status === 'none' && parties.length > 0 && <ButtonLink href={visit.to('/')}>{today.toYours}</ButtonLink>}
          <AccountLinks visit={visit} member={member} />
        </>
      }
    >
      {visit.name(visit.viewer.person ?? '')}, <b>{what}</b>
    </Headline>
  );
}

/**
 * Shows decisions about the reader (a suspension, a refusal, a relinking or a striking off), with forms to appeal
 * against them or stop them.
 */
function DecisionsAboutReader({
  visit,
  mine: { member, suspension },
}: {
  readonly visit: Visit;
  readonly mine: MyPageData;
}) {
  const { mine } = visit.words.joining;
  const person = visit.viewer.person ?? '';
  const canAppeal =
    (member?.status === 'refused' && visit.people.refusal.get(person)?.appeal === null) ||
    (suspension?.state === 'suspended' && suspension.nextUntil !== null && suspension.nextUntil > visit.now);
  return (
    <>
      {suspension && (
        <Section title={mine.suspended({ day: visit.say.end.day(suspension.until) })}>
          <p>{mine.grounds[suspension.ground]}</p>
          <p>
            <a href={`/members/${person}/suspension`}>{mine.reasons}</a>
          </p>
        </Section>
      )}
      {member?.status === 'refused' && (
        <section>
          <RefusalOf visit={visit} person={person} />
        </section>
      )}
      {canAppeal && (
        <Section class="yours" title={mine.appeal}>
          <PostForm action="/my-page/appeal">
            <Field visit={visit} name="statement" label={mine.statement} rows={4} required />
            <button class="btn wide">{mine.appeal}</button>
          </PostForm>
        </Section>
      )}
      {member && ['refused', 'left', 'expelled'].includes(member.status) && (
        <section>
          <ButtonLink variant={canAppeal ? 'secondary' : 'primary'} href="/membership/application">
            {visit.words.membership.apply.title}
          </ButtonLink>
        </section>
      )}
      {renderOwnRelinking(visit, '/my-page/relinking/end')}
      {member?.endsAt && (
        <Section class="yours" title={mine.gone}>
          <p>
            {mine[member.gone === 'entered-twice' ? 'twice' : 'goneFrom']({
              when: visit.formatDeadline(member.endsAt),
            })}
          </p>
          <ActionButton action="/my-page/striking/end" values={{ person }} wide>
            {mine.stillHere}
          </ActionButton>
        </Section>
      )}
    </>
  );
}

function ContactSection({
  visit,
  contact,
  isPosted,
  needsNewCode,
  noEmail,
}: Pick<MyPageProps, 'visit' | 'contact' | 'isPosted' | 'needsNewCode' | 'noEmail'>) {
  const { mine, post } = visit.words.joining;
  const { state, address, awaiting } = contact;
  if (!isPosted && !noEmail && state === 'none' && !awaiting) return null;
  return (
    <Section id="letters" title={mine.letters}>
      {noEmail && (
        <p>
          <a href="/my-page/notices">{post.nowhere}</a>
        </p>
      )}
      {state === 'in-use' && (
        <p>
          {mine.goTo} <b>{address}</b>
        </p>
      )}
      {state === 'refused' && <p>{mine.cameBack({ address: address ?? '' })}</p>}
      {awaiting && (
        <ConfirmEmailForm visit={visit} awaiting={awaiting} isPosted={isPosted} needsNewCode={needsNewCode} />
      )}
      {isPosted && !awaiting && state !== 'in-use' && !visit.isPast && (
        <>
          <p>{mine.noAddress}</p>
          <EmailAddressForm visit={visit} />
        </>
      )}
      <p class="apart">
        <a href={visit.to('/my-page/notices')}>{mine.chooseLetters}</a>
      </p>
    </Section>
  );
}

function RepresentedPartiesSection({
  visit,
  parties,
}: {
  readonly visit: Visit;
  readonly parties: MyPageData['parties'];
}) {
  const { mine } = visit.words.joining;
  return (
    <Section title={mine.parties}>
      <List>
        {parties.map(({ party, name, scope, until }) => (
          <ListItem
            title={name}
            href={visit.to(`/parties/${party}`)}
            detail={[
              visit.say.list(scope.map((one) => mine.scopes[one])).replace(/^./, (letter) => letter.toUpperCase()),
              until !== null && `, ${mine.until({ day: visit.say.end.day(until) })}`,
            ]}
          />
        ))}
      </List>
    </Section>
  );
}

function DelegationsSection({
  visit,
  delegations,
  status,
  sessions,
}: Pick<MyPageProps, 'visit' | 'status' | 'sessions'> & { readonly delegations: MyPageData['delegations'] }) {
  const proposalTitleOf = (proposal: string): string =>
    findVisibleProposal(status, visit.viewer, proposal)?.title ?? '';
  const { mine } = visit.words.joining;
  return (
    <Section id="delegations" title={mine.delegations}>
      <List>
        {delegations.map(({ to, scope, givenAt }) => (
          <ListItem
            title={visit.name(to)}
            detail={`${describeDelegationScope(visit, scope, proposalTitleOf, sessions)} · ${mine.givenOn({ day: visit.say.day(givenAt) })}`}
          />
        ))}
      </List>
      <p class="soft">
        {mine.ownVote} <a href="/delegations">{mine.change}</a>
      </p>
    </Section>
  );
}

function AccountLinks({ visit, member }: { readonly visit: Visit; readonly member: MemberShown | undefined }) {
  const { membership: words } = visit.words;
  const { isPast, viewer } = visit;
  const belongs = member?.status === 'member' || member?.status === 'suspended';
  const links = [
    [!isPast, '/my-page/calendar/addresses', words.calendar.title],
    [!isPast, '/my-page/tokens', visit.words.joining.tokens.title],
    [!isPast, `/persons/${viewer.person}/name`, words.renameMe],
    [true, visit.to('/disclosures'), words.disclosures.title],
    [!isPast && belongs, '/membership/resignation', words.resign.title],
    [!isPast, '/my-page/data', visit.words.erasure.download],
    [!isPast, `/persons/${viewer.person}/erasure`, visit.words.erasure.ownTitle],
  ] as const;
  return <More visit={visit}>{links.map(([isOffered, href, label]) => isOffered && <a href={href}>{label}</a>)}</More>;
}

export function MyPage({
  visit,
  mine,
  sessions,
  contact,
  devices,
  push,
  steps,
  isPosted,
  needsNewCode,
  noEmail,
  status,
  isOnlyWayIn,
  brought,
  paydays,
  outstanding,
  loans,
  wonTerms,
}: MyPageProps) {
  const { joining } = visit.words;
  // A keeper acts for the community by their role, which the headline names.
  const parties = mine.parties.filter(({ party }) => party !== visit.community?.community);
  const { subscription } = visit.words.alerts.devices;
  return (
    <>
      <MembershipHeadline visit={visit} member={mine.member} parties={mine.parties} />
      <ErrorSummary
        visit={visit}
        labels={{
          address: visit.words.signIn.address,
          code: visit.words.signIn.code,
          statement: joining.mine.statement,
          endpoint: subscription,
          p256dh: subscription,
          auth: subscription,
        }}
      />
      <div class="two">
        <div>
          {!visit.isPast && <DecisionsAboutReader visit={visit} mine={mine} />}
          {steps.length > 0 && (
            <Section title={joining.join.next}>
              <ProgressSteps steps={steps} done={0} />
              <p>{describeOwnAdmission(visit)}</p>
            </Section>
          )}
          {outstanding}
          {brought}
          {paydays}
          {loans}
          <OwnRolesSection visit={visit} />
          {wonTerms}
          {visit.viewer.member && !visit.isPast && <AlertDevicesSection visit={visit} push={push} browsers={devices} />}
          <ContactSection
            visit={visit}
            contact={contact}
            isPosted={isPosted}
            needsNewCode={needsNewCode}
            noEmail={noEmail}
          />
        </div>
        <div>
          {!visit.isPast && <SignedInDevicesSection visit={visit} devices={devices} isOnlyWayIn={isOnlyWayIn} />}
          {parties.length > 0 && <RepresentedPartiesSection visit={visit} parties={parties} />}
          {mine.delegations.length > 0 && (
            <DelegationsSection visit={visit} delegations={mine.delegations} status={status} sessions={sessions} />
          )}
          {mine.acts.length > 0 && <RecentActs visit={visit} acts={mine.acts} status={status} />}
        </div>
      </div>
    </>
  );
}
