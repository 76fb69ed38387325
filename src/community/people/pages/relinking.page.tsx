// Pages for restoring access to a member who has lost all their devices. The member asks for access from a new device,
// and stewards confirm who they are.
import { availableRelinkingActions, type RelinkingShown } from '#community';
import { ActionButton } from '#web/kit/action-button.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { deviceNumberOf } from './device-number.ts';
import { SignInWithAccountFirst } from './joining.page.tsx';
import { ShareableLink } from './link.tsx';
import { ProgressSteps } from './steps.tsx';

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
  const {
    words: {
      standing: { relinking: words },
    },
    viewer,
    say,
    now,
    isPast,
  } = visit;
  const { person, movedBy, confirmedBy, effectiveAt, claimedBy, expiresAt } = row;
  const possible = availableRelinkingActions(viewer, row, now);
  const name = visit.name(person);
  const isAsked = possible.confirm && !isPast;
  return (
    <Section class={isAsked ? 'yours' : undefined} title={name}>
      {effectiveAt === null ? (
        <p>{words.moved({ steward: visit.name(movedBy), name })}</p>
      ) : (
        <p>
          {words.confirmed({
            names: say.list([movedBy, confirmedBy ?? ''].map((one) => visit.name(one))),
            name,
            when: visit.formatDayAndTime(effectiveAt),
          })}
        </p>
      )}
      {effectiveAt === null && claimedBy.length === 0 && (
        <p>{words.unclaimed({ name, day: say.end.day(expiresAt) })}</p>
      )}
      {isAsked && <ConfirmIdentityForm visit={visit} row={row} />}
      {possible.show && (
        <p>
          {words.own} <a href={`/persons/${person}/relinking`}>{words.showLink}</a>
        </p>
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
      <Headline detail={rows.length === 0 && visit.viewer.roles.includes('steward') && words.how}>
        <b>{who}</b> {what}
      </Headline>
      <ErrorSummary visit={visit} />
      {rows.map((row) => (
        <RelinkingSection visit={visit} row={row} />
      ))}
    </div>
  );
}

export function StartRelinkingPage({ visit, person }: { readonly visit: Visit; readonly person: string }) {
  const {
    relinking: { link: words },
    suspension,
  } = visit.words.standing;
  const name = visit.name(person);
  const [give, back] = words.title({ name });
  return (
    <div class="slim">
      <p class="when">
        <a href={`/members/${person}`}>{suspension.back({ name })}</a>
      </p>
      <Headline
        detail={words.when}
        actions={<ActionButton action={`/persons/${person}/relinking`}>{words.make}</ActionButton>}
      >
        {give} <b>{back}</b>
      </Headline>
      <Section title={words.next}>
        <ProgressSteps steps={words.steps} done={-1} />
      </Section>
    </div>
  );
}

export function RelinkingLinkPage({
  visit,
  person,
  url,
}: {
  readonly visit: Visit;
  readonly person: string;
  readonly url: string;
}) {
  const {
    standing: {
      relinking: { link: words },
      suspension,
    },
    joining: { link },
  } = visit.words;
  const name = visit.name(person);
  const [give, back] = words.title({ name });
  return (
    <div class="slim">
      <p class="when">
        <a href={`/members/${person}`}>{suspension.back({ name })}</a>
      </p>
      <Headline>
        {give} <b>{back}</b>
      </Headline>
      <section class="yours">
        <ShareableLink
          visit={visit}
          url={url}
          how={words.how}
          label={link.label}
          subject={words.subject({ name: visit.community?.name ?? '' })}
        />
      </section>
      <h2>{words.next}</h2>
      <ProgressSteps steps={words.steps} done={0} />
    </div>
  );
}

/**
 * Tells the member, on their new device, whether they are waiting for a second steward or for the objection period to
 * end.
 */
function PendingClaimNotice({
  visit,
  claimed: { effectiveAt, identity },
}: {
  readonly visit: Visit;
  readonly claimed: RelinkingShown;
}) {
  const { back: words } = visit.words.standing.relinking;
  const own = visit.viewer.person ?? '';
  if (identity !== null && identity !== own) return <ClaimEndedNotice visit={visit} />;
  const [who, what] =
    effectiveAt === null ? words.waits : words.recognised({ when: visit.formatDayAndTime(effectiveAt) });
  return (
    <div class="slim" data-live="page">
      <Headline>
        {who} <b>{what}</b>
      </Headline>
      {effectiveAt === null ? (
        <>
          <section class="yours">
            <p>{words.tell}</p>
            <p class="told">{deviceNumberOf(own)}</p>
          </section>
          <p>{words.later}</p>
        </>
      ) : (
        <p class="big">{words.come}</p>
      )}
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
  const {
    words: {
      standing: {
        relinking: { back: words },
      },
      signIn,
      joining: { join },
    },
    viewer,
    community,
  } = visit;
  if (claimed) return <PendingClaimNotice visit={visit} claimed={claimed} />;
  if (viewer.person !== undefined && viewer.linked)
    return (
      <div class="slim">
        <Headline detail={words.another}>
          {join.youAre} <b>{visit.name(viewer.person)}.</b>
        </Headline>
      </div>
    );
  const [come, to] = words.title({ name: community?.name ?? '' });
  return (
    <div class="slim">
      <Headline detail={words.how}>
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
          <Field
            visit={visit}
            name="code"
            label={signIn.code}
            hint={`${signIn.codeHint} ${words.again}`}
            autocomplete="off"
          />
          <button class="btn wide">{words.act}</button>
        </PostForm>
      )}
    </div>
  );
}
