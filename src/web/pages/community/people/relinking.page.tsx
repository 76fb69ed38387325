// Pages for restoring access to a member who has lost all their devices. The member asks for access from a new device,
// and two people confirm who they are.
import { availableRelinkingActions, awaitsFirstIdentity, findConfirmers, type RelinkingShown } from '#community';
import { ActionButton } from '#web/kit/action-button.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { WhoConfirms } from './confirmers.page.tsx';
import { deviceNumberOf } from './device-number.ts';
import { SignInWithAccountFirst } from './joining.page.tsx';
import { pathOfLink, ShareableLink } from './link.tsx';
import { describeRecoveryWait } from './recovery-wait.ts';
import { ProgressSteps } from './steps.tsx';
import { NewPinFields } from '#web/kit/pin.tsx';
import { HandBack, HereWithMe, ShareThisPhone } from '../phones/sharing.page.tsx';
import { nameOnPhone } from '../phones/names.page.tsx';

function ConfirmIdentityForm({
  visit,
  row: { person, claimedBy },
}: {
  readonly visit: Visit;
  readonly row: RelinkingShown;
}) {
  const { relinking: words } = visit.words.standing;
  return (
    <>
      <p>
        <b>{words.recognise({ name: visit.name(person) })}</b>
      </p>
      <p>{claimedBy.length > 1 ? words.compareSeveral : words.compare}</p>
      <div class="acts">
        {claimedBy.map((identity) => (
          <ActionButton action={`/persons/${person}/relinking/confirmation`} values={{ identity }}>
            {words.confirm({ number: deviceNumberOf(identity) })}
          </ActionButton>
        ))}
      </div>
    </>
  );
}

function RelinkingSection({ visit, row }: { readonly visit: Visit; readonly row: RelinkingShown }) {
  const { viewer, say, now, isPast } = visit;
  const { relinking: words } = visit.words.standing;
  const { person, movedBy, confirmedBy, effectiveAt, claimedBy, expiresAt } = row;
  const possible = availableRelinkingActions(visit.people, viewer, row, now);
  const name = visit.name(person);
  const isAsked = possible.confirm && !isPast;
  const isExpired = effectiveAt === null && expiresAt <= now;
  const isOpen = effectiveAt === null && !isExpired;
  // Whoever can confirm need not be told who else could.
  const waitsForOthers =
    isOpen &&
    !isPast &&
    viewer.member &&
    !isAsked &&
    !findConfirmers(visit.people, row).stewards.includes(viewer.person ?? '');
  return (
    <Section class={isAsked ? 'yours' : undefined} title={name}>
      {effectiveAt === null ? (
        <p>{isExpired ? words.expired({ name }) : words.moved({ steward: visit.name(movedBy), name })}</p>
      ) : (
        <p>
          {words.confirmed({
            names: say.list([movedBy, confirmedBy ?? ''].map((one) => visit.name(one))),
            name,
            when: visit.formatDayAndTime(effectiveAt),
          })}
        </p>
      )}
      {isOpen && claimedBy.length === 0 && <p>{words.unclaimed({ name, day: say.end.day(expiresAt) })}</p>}
      {isAsked && <ConfirmIdentityForm visit={visit} row={row} />}
      {waitsForOthers && <WhoConfirms visit={visit} of={row} />}
      {possible.show && (
        <p>
          <a href={`/persons/${person}/relinking`}>{words.showLink}</a>
        </p>
      )}
      {possible.renew && !isPast && (
        <div class="acts">
          <ActionButton action={`/persons/${person}/relinking`}>{words.renew}</ActionButton>
        </div>
      )}
      {possible.stop && !isPast && (
        <ActionButton action={`/persons/${person}/relinking/end`} variant="link" aria-label={words.stopFor({ name })}>
          {words.stop}
        </ActionButton>
      )}
    </Section>
  );
}

export function RelinkingsPage({ visit, rows }: { readonly visit: Visit; readonly rows: readonly RelinkingShown[] }) {
  const { relinking: words } = visit.words.standing;
  const [who, what] = words.headline({ count: rows.length });
  return (
    <div class="slim">
      <Headline
        detail={rows.length === 0 && (visit.viewer.roles.includes('steward') ? words.how : words.howForMembers)}
      >
        <b>{who}</b> {what}
      </Headline>
      <ErrorSummary visit={visit} />
      {rows.map((row) => (
        <RelinkingSection visit={visit} row={row} />
      ))}
    </div>
  );
}

/** The steps of a relinking that the reader starts. */
function NextSteps({ visit, person, done }: { readonly visit: Visit; readonly person: string; readonly done: number }) {
  const { link: words } = visit.words.standing.relinking;
  const of = { person, movedBy: visit.viewer.person ?? '' };
  const { stewards, isAnyMember } = findConfirmers(visit.people, of);
  const signsIn = awaitsFirstIdentity(visit.people, person)
    ? words.signsInAtOnce
    : words.signsIn({ time: describeRecoveryWait(visit) });
  return (
    <Section title={words.next}>
      <ProgressSteps steps={[words.opens, words.recognises({ isAnyMember }), signsIn]} done={done} />
      {visit.community?.rules.recovery && !awaitsFirstIdentity(visit.people, person) && <p>{words.fixesBallots}</p>}
      {stewards.length < 2 && <WhoConfirms visit={visit} of={of} />}
    </Section>
  );
}

interface PersonProps {
  readonly visit: Visit;
  readonly person: string;
}

function RelinkingHeadline({ visit, person, offersLink }: PersonProps & { readonly offersLink?: true }) {
  const { suspension, relinking } = visit.words.standing;
  const { link: words } = relinking;
  const name = visit.name(person);
  const party = visit.people.member.get(person) ? undefined : visit.people.sentBy.get(person)?.party;
  const [give, back] = words[awaitsFirstIdentity(visit.people, person) ? 'firstTitle' : 'title']({ name });
  return (
    <>
      <p class="when">
        <a href={party ? `/parties/${party}` : `/members/${person}`}>
          {suspension.back({ name: party ? visit.name(party) : name })}
        </a>
      </p>
      <Headline detail={offersLink && words.when}>
        {give} <b>{back}</b>
      </Headline>
      <ErrorSummary visit={visit} />
    </>
  );
}

export const StartRelinkingPage = ({ visit, person }: PersonProps) => (
  <div class="slim">
    <RelinkingHeadline visit={visit} person={person} offersLink />
    <HereWithMe visit={visit} action={`/persons/${person}/relinking/here`} />
    <ActionButton action={`/persons/${person}/relinking`} class="hand-over" variant="secondary" wide>
      {visit.words.standing.relinking.link.make}
    </ActionButton>
    <NextSteps visit={visit} person={person} done={-1} />
  </div>
);

export function RelinkingLinkPage({ visit, person, url }: PersonProps & { readonly url: string }) {
  const { link: words } = visit.words.standing.relinking;
  const { link } = visit.words.joining;
  return (
    <div class="slim">
      <RelinkingHeadline visit={visit} person={person} />
      <HereWithMe visit={visit} to={pathOfLink(url)} />
      <section class="yours">
        <ShareableLink
          visit={visit}
          url={url}
          how={words.how}
          label={link.label}
          subject={words.subject({ name: visit.community?.name ?? '' })}
        />
      </section>
      <NextSteps visit={visit} person={person} done={0} />
    </div>
  );
}

/**
 * Tells the member, on their new device, whether they are waiting for a second person or for the objection period to
 * end.
 */
function PendingClaimNotice({ visit, claimed }: { readonly visit: Visit; readonly claimed: RelinkingShown }) {
  const { back: words } = visit.words.standing.relinking;
  const { effectiveAt, identity } = claimed;
  const { stewards, isAnyMember } = findConfirmers(visit.people, claimed);
  const waits = isAnyMember ? words.waitsForMember : words.waits;
  const own = visit.viewer.person ?? '';
  if (identity !== null && identity !== own) return <ClaimEndedNotice visit={visit} />;
  const [who, what] = effectiveAt === null ? waits : words.recognised({ when: visit.formatDayAndTime(effectiveAt) });
  return (
    <div class="slim" data-live={visit.refused ? undefined : 'in-place'}>
      <Headline>
        {who} <b>{what}</b>
      </Headline>
      {effectiveAt === null ? (
        <>
          <section class="yours">
            <p>{words.tell}</p>
            <p class="told">{deviceNumberOf(own)}</p>
          </section>
          {stewards.length === 0 && !isAnyMember && <p>{words.noSecond}</p>}
          {!awaitsFirstIdentity(visit.people, claimed.person) && (
            <p>{words.later({ time: describeRecoveryWait(visit) })}</p>
          )}
        </>
      ) : (
        <p class="big">{words.come}</p>
      )}
      <HandBack visit={visit} to={awaitsFirstIdentity(visit.people, claimed.person) ? '/register/sign-ins' : '/'} />
    </div>
  );
}

function ClaimEndedNotice({ visit }: { readonly visit: Visit }) {
  const { back: words } = visit.words.standing.relinking;
  return (
    <div class="slim">
      <Headline detail={words.ask}>
        {words.over[0]} <b>{words.over[1]}</b>
      </Headline>
    </div>
  );
}

interface RecoverAccessProps {
  readonly visit: Visit;
  readonly person: string;
  readonly claimed: RelinkingShown | undefined;
  /** The name of the external identity provider, if the reader must sign in there first. */
  readonly account: string | undefined;
}

export function RecoverAccessPage({ visit, person, claimed, account }: RecoverAccessProps) {
  const { viewer, community } = visit;
  const { signIn } = visit.words;
  const { back: words } = visit.words.standing.relinking;
  const { join } = visit.words.joining;
  if (claimed) return <PendingClaimNotice visit={visit} claimed={claimed} />;
  if (viewer.person !== undefined && viewer.linked)
    return (
      <div class="slim">
        <Headline detail={words.another}>
          {join.youAre} <b>{visit.name(viewer.person)}.</b>
        </Headline>
        <ShareThisPhone visit={visit} />
      </div>
    );
  // The name is shown only on the phone of the steward who made the link.
  const isHandedOver = visit.phone?.users.some((user) => user.person === visit.people.relinking.get(person)?.movedBy);
  const { newPin } = visit.words.phone;
  const [come, to] = isHandedOver
    ? newPin.title({ name: nameOnPhone(visit, { person }) })
    : words.title({ name: community?.name ?? '' });
  return (
    <div class="slim">
      <Headline detail={isHandedOver ? newPin.how : words.how}>
        {come} <b>{to}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ code: signIn.code }} />
      {account !== undefined ? (
        <SignInWithAccountFirst
          visit={visit}
          to={`/return/${person}`}
          why={words.accountFirst}
          issuer={account}
          class="yours"
        />
      ) : (
        <PostForm action={`/return/${person}`} class="yours" data-code="">
          {visit.phone && <NewPinFields visit={visit} />}
          <Field
            visit={visit}
            name="code"
            label={signIn.code}
            hint={`${signIn.codeHint} ${words.again}`}
            autocomplete="off"
          />
          <button class="btn wide">{isHandedOver ? visit.words.phone.pin.proceed : words.act}</button>
        </PostForm>
      )}
    </div>
  );
}
