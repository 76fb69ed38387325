// My page: the reader's membership, contact details and signed-in browsers, and the actions taken in their name.
import type { MemberShown } from '#community';
import { findVisibleProposal, type GovernanceTables } from '#governance';
import type { ContactShown } from '../../notices/index.ts';
import type { Task } from '../index.ts';
import { AlertDevicesSection, type PushFacts } from '../../alerts/pages/devices.tsx';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { NoEmailWarning } from '#web/kit/no-letters.tsx';
import { QrCode } from '#web/kit/qr.tsx';
import { describeDelegationScope } from '#web/kit/scope.ts';
import { RequestMaterialLink, mayRequestMaterial } from '#custody/handovers/pages/ask-link.tsx';
import { Section } from '#web/kit/section.tsx';
import { TaskList } from '#web/today/tasks.page.tsx';
import { describeRoles } from '#web/kit/roles.ts';
import type { Visit } from '#web/visit.ts';
import { RecentActs } from './acts.page.tsx';
import { EmailAddressForm, ConfirmEmailForm } from './contact.page.tsx';
import { LocalOnlyWarning } from '#community/people/pages/link.tsx';
import type { ListedDevice, MyPageData } from './my-page-data.ts';
import { ProgressSteps, type Step } from '#community/people/pages/steps.tsx';

interface MyPageProps {
  readonly visit: Visit;
  readonly mine: MyPageData;
  readonly contact: ContactShown;
  readonly devices: readonly ListedDevice[];
  readonly push: PushFacts;
  /** Whether the service is set up to send email. */
  readonly isPosted: boolean;
  /** True if the confirmation code for a new address has expired or was never emailed. */
  readonly needsNewCode: boolean;
  /** Whether to warn a steward that the service cannot send email. */
  readonly noLetters: boolean;
  /** For applicants: who will admit them, and when they can first vote. */
  readonly steps: readonly Step[];
  /** Used to look up the titles of proposals. */
  readonly status: GovernanceTables;
  /**
   * True if signing out would lock the reader out, because they have no other device, external account or way to get a
   * link by email.
   */
  readonly isOnlyWayIn: boolean;
  /**
   * The reader's tasks in custody cases. Set only for non-members, such as a party's representative, who land on this
   * page after accepting their invitation.
   */
  readonly tasks: readonly Task[];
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
  const { mine } = visit.words.joining;
  const { status = 'none', roles = [] } = member ?? {};
  const what =
    status === 'member'
      ? mine.member(describeRoles(visit, roles))
      : status === 'none'
        ? mine.actsFor({ parties: visit.say.list(parties.map(({ name }) => name)) })
        : mine.standing[status];
  return (
    <h1>
      {visit.name(visit.viewer.person ?? '')}, <b>{what}</b>
    </h1>
  );
}

/**
 * Shows decisions about the reader (a suspension, a refusal, a relinking or a striking off), with forms to appeal
 * against them or stop them.
 */
function DecisionsAboutReader({
  visit,
  mine: { member, suspension, relinking },
}: {
  readonly visit: Visit;
  readonly mine: MyPageData;
}) {
  const { mine } = visit.words.joining;
  const person = visit.viewer.person ?? '';
  const canAppeal =
    member?.status === 'refused' ||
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
      {canAppeal && (
        <Section class="yours" title={mine.appeal}>
          <PostForm action="/my-page/appeal">
            <Field visit={visit} name="statement" label={mine.statement} rows={4} required />
            <button class="btn wide">{mine.appeal}</button>
          </PostForm>
        </Section>
      )}
      {member && ['refused', 'left', 'expelled'].includes(member.status) && (
        <p class="acts">
          <ButtonLink variant={canAppeal ? 'secondary' : 'primary'} href="/membership/application">
            {visit.words.membership.apply.title}
          </ButtonLink>
        </p>
      )}
      {relinking?.effectiveAt && (
        <Section class="yours" title={mine.relinked}>
          <p>{mine.relinkedFrom({ when: visit.formatDayAndTime(relinking.effectiveAt) })}</p>
          <ActionButton action="/my-page/relinking/end" values={{ person }} wide>
            {mine.notMe}
          </ActionButton>
        </Section>
      )}
      {member?.endsAt && (
        <Section class="yours" title={mine.gone}>
          <p>{mine.goneFrom({ when: visit.formatDeadline(member.endsAt) })}</p>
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
}: Pick<MyPageProps, 'visit' | 'contact' | 'isPosted' | 'needsNewCode'>) {
  const { mine } = visit.words.joining;
  const { state, address, awaiting } = contact;
  return (
    <Section
      id="letters"
      class={isPosted && !awaiting && state !== 'in-use' && !visit.isPast ? 'yours' : undefined}
      title={mine.letters}
    >
      {state === 'in-use' && (
        <p>
          {mine.goTo} <b>{address}</b>
        </p>
      )}
      {state === 'refused' && <p>{mine.cameBack({ address: address ?? '' })}</p>}
      {awaiting && (
        <ConfirmEmailForm visit={visit} awaiting={awaiting} isPosted={isPosted} needsNewCode={needsNewCode} />
      )}
      {!awaiting && state !== 'in-use' && !visit.isPast && (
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

function SignedInDevicesSection({
  visit,
  devices,
  isOnlyWayIn,
}: Pick<MyPageProps, 'visit' | 'devices' | 'isOnlyWayIn'>) {
  const { mine } = visit.words.joining;
  const signOut = (
    <ActionButton action="/sign-out" variant="link">
      {mine.signOut}
    </ActionButton>
  );
  return (
    <Section id="devices" title={mine.devices}>
      <ul class="devices">
        {devices.map(({ signIn, device, since, isThis }) => (
          <li>
            <span>
              <b>{device ?? mine.browser}</b>
              {isThis ? mine.thisOne : mine.since({ when: visit.formatDayAndTime(since) })}
            </span>
            {isThis ? (
              !isOnlyWayIn && signOut
            ) : (
              <ActionButton
                action={`/my-page/devices/${signIn}/end`}
                variant="link"
                aria-label={mine.endOf({ device: device ?? mine.browser })}
              >
                {mine.end}
              </ActionButton>
            )}
          </li>
        ))}
      </ul>
      {devices.filter(({ isThis }) => !isThis).length > 1 && (
        <ActionButton action="/my-page/devices/end" variant="link">
          {mine.endOthers}
        </ActionButton>
      )}
      <p class="apart">
        <ButtonLink variant="secondary" href="/my-page/next-device">
          {mine.nextDevice}
        </ButtonLink>
      </p>
      {isOnlyWayIn && devices[0]?.isThis && (
        <details class="apart">
          <summary>{mine.leaveDevice}</summary>
          <p>{mine.onlyWayIn}</p>
          {signOut}
        </details>
      )}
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
      <ul class="news">
        {parties.map(({ party, name, scope, until }) => (
          <li>
            <a href={visit.to(party === visit.community?.community ? '/lots' : `/parties/${party}`)}>{name}</a>
            <span>
              {visit.say.list(scope.map((one) => mine.scopes[one]))}
              {until === null ? '' : `, ${mine.until({ day: visit.say.end.day(until) })}`}
            </span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function DelegationsSection({
  visit,
  delegations,
  status,
}: Pick<MyPageProps, 'visit' | 'status'> & { readonly delegations: MyPageData['delegations'] }) {
  const proposalTitleOf = (proposal: string): string =>
    findVisibleProposal(status, visit.viewer, proposal)?.title ?? '';
  const { mine } = visit.words.joining;
  return (
    <Section id="delegations" title={mine.delegations}>
      <ul class="news">
        {delegations.map(({ to, scope, givenAt }) => (
          <li>
            <b>{visit.name(to)}</b>
            <span>{describeDelegationScope(visit, scope, proposalTitleOf)}</span>
            <span>{mine.givenOn({ day: visit.say.day(givenAt) })}</span>
          </li>
        ))}
      </ul>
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
    [!isPast, `/persons/${viewer.person}/name`, words.renameMe],
    [true, visit.to('/disclosures'), words.disclosures.title],
    [!isPast && belongs, '/membership/resignation', words.resign.title],
    [!isPast, '/my-page/data', visit.words.erasure.download],
    [!isPast, `/persons/${viewer.person}/erasure`, visit.words.erasure.ownTitle],
  ] as const;
  return (
    <Section title={words.more}>
      <ul class="news">
        {links
          .filter(([isOffered]) => isOffered)
          .map(([, href, label]) => (
            <li>
              <a href={href}>{label}</a>
            </li>
          ))}
      </ul>
    </Section>
  );
}

export function MyPage({
  visit,
  mine,
  contact,
  devices,
  push,
  steps,
  isPosted,
  needsNewCode,
  noLetters,
  status,
  isOnlyWayIn,
  tasks,
}: MyPageProps) {
  const { joining } = visit.words;
  const { subscription } = visit.words.alerts.devices;
  return (
    <>
      <MembershipHeadline visit={visit} member={mine.member} parties={mine.parties} />
      <TaskList visit={visit} tasks={tasks} />
      {!visit.viewer.member && tasks.length === 0 && mayRequestMaterial(visit) && (
        <>
          <p class="big">{visit.words.materials.stock.ownEmptyWhy}</p>
          <RequestMaterialLink visit={visit} />
        </>
      )}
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
          {noLetters && <NoEmailWarning visit={visit} />}
          {!visit.isPast && <DecisionsAboutReader visit={visit} mine={mine} />}
          {steps.length > 0 && (
            <Section title={joining.join.next}>
              <ProgressSteps steps={steps} done={0} />
            </Section>
          )}
          {visit.viewer.member && !visit.isPast && <AlertDevicesSection visit={visit} push={push} browsers={devices} />}
          <ContactSection visit={visit} contact={contact} isPosted={isPosted} needsNewCode={needsNewCode} />
          {mine.acts.length > 0 && <RecentActs visit={visit} acts={mine.acts} status={status} />}
        </div>
        <div>
          {!visit.isPast && <SignedInDevicesSection visit={visit} devices={devices} isOnlyWayIn={isOnlyWayIn} />}
          {mine.parties.length > 0 && <RepresentedPartiesSection visit={visit} parties={mine.parties} />}
          {mine.delegations.length > 0 && (
            <DelegationsSection visit={visit} delegations={mine.delegations} status={status} />
          )}
          <AccountLinks visit={visit} member={mine.member} />
        </div>
      </div>
    </>
  );
}

/** Shows a QR code for signing in on another device. Whoever scans it is signed in as the reader. */
export function SignInAnotherDevicePage({
  visit,
  url,
  until,
}: {
  readonly visit: Visit;
  readonly url: string;
  readonly until: string;
}) {
  const { mine, link } = visit.words.joining;
  return (
    <div class="slim">
      <p class="when">
        <a href="/my-page">{mine.back}</a>
      </p>
      <h1>
        {mine.scan[0]} <b>{mine.scan[1]}</b>
      </h1>
      <section class="yours">
        <LocalOnlyWarning visit={visit} url={url} />
        <QrCode text={url} label={link.label} />
        <p>{mine.scanHow({ time: visit.say.end.time(until) })}</p>
      </section>
      <details>
        <summary>{link.read}</summary>
        <p class="address">{url}</p>
      </details>
      <p class="soft">{mine.onlyYou}</p>
    </div>
  );
}
