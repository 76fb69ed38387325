// The reader's email settings: address, language, and which notices to receive.
import { LANGUAGES } from '#messages';
import type { ContactShown, MyNotices } from '#personal/notices';
import { ActionButton } from '#web/kit/action-button.tsx';
import { Field, ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { NoEmailWarning } from '#web/kit/no-letters.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { nameOfLanguage } from '#web/kit/locales.ts';

export function EmailAddressForm({ visit }: { readonly visit: Visit }) {
  const {
    signIn,
    joining: { letters },
  } = visit.words;
  return (
    <PostForm action="/my-page/contact">
      <Field visit={visit} name="address" label={signIn.address} type="email" autocomplete="email" required />
      <div class="acts">
        <button class="btn">{letters.sendCode}</button>
      </div>
    </PostForm>
  );
}

interface CodeProps {
  readonly visit: Visit;
  readonly awaiting: NonNullable<ContactShown['awaiting']>;
  /** Whether the service is set up to send email. */
  readonly isPosted: boolean;
  /** True if the last confirmation code has expired or was never emailed. */
  readonly needsNewCode: boolean;
}

/** Offers to send a new code, for when the last one has expired or email was not working at the time. */
function ResendCodeForm({ visit, address }: { readonly visit: Visit; readonly address: string }) {
  const {
    joining: { letters },
  } = visit.words;
  return (
    <div class="yours inner">
      <h3>{letters.notConfirmed({ address })}</h3>
      <p>{letters.newCode}</p>
      <PostForm action="/my-page/contact">
        <input type="hidden" name="address" value={address} />
        <div class="acts">
          <button class="btn">{letters.sendCode}</button>
        </div>
      </PostForm>
      <details>
        <summary>{letters.other}</summary>
        <EmailAddressForm visit={visit} />
      </details>
    </div>
  );
}

export function ConfirmEmailForm({ visit, awaiting: { address, until }, isPosted, needsNewCode }: CodeProps) {
  const {
    joining: { letters },
  } = visit.words;
  if (visit.isPast) return null;
  if (needsNewCode && isPosted) return <ResendCodeForm visit={visit} address={address} />;
  return (
    <div class="yours inner">
      <h3>{isPosted ? letters.confirm({ address }) : letters.unconfirmed({ address })}</h3>
      {!isPosted && <p>{letters.codeInFile}</p>}
      <PostForm action="/my-page/contact/confirmation" data-code="">
        <Field
          visit={visit}
          name="code"
          label={letters.code}
          hint={letters.codeHint({ day: visit.say.end.day(until) })}
          autocomplete="one-time-code"
          required
        />
        <div class="acts">
          <button class="btn">{letters.confirmIt}</button>
        </div>
      </PostForm>
      <details>
        <summary>{letters.other}</summary>
        <EmailAddressForm visit={visit} />
      </details>
    </div>
  );
}

interface LettersProps {
  readonly visit: Visit;
  readonly notices: MyNotices;
}

/** Lets a steward send a test email and see the mail server's response. */
function TestLetterSection({ visit, notices: { address, awaiting } }: LettersProps) {
  const { post } = visit.words.joining;
  const to = address ?? awaiting?.address;
  const cause =
    visit.refused?.rejection.name === 'LetterNotTaken' ? String(visit.refused.rejection.details['cause']) : undefined;
  return (
    <Section id="test" title={post.test}>
      {visit.query['tested'] !== undefined && (
        <p>
          <b>{post.sent({ address: to ?? '' })}</b>
        </p>
      )}
      {cause !== undefined && (
        <p>
          <b>{post.said}</b> <code>{cause}</code>
        </p>
      )}
      {to === undefined ? (
        <p>{post.addressFirst}</p>
      ) : (
        <PostForm action="/my-page/test-letter">
          <p>{post.testHow({ address: to })}</p>
          <div class="acts">
            <button class="btn line">{post.sendTest}</button>
          </div>
        </PostForm>
      )}
    </Section>
  );
}

/** The form for the language and for the optional kinds of notice, in related groups. */
function NoticePreferencesForm({ visit, notices: { off, optional, language } }: LettersProps) {
  const { letters } = visit.words.joining;
  return (
    <PostForm action="/my-page/notices">
      <Select
        visit={visit}
        name="language"
        label={letters.language}
        hint={letters.languageHint}
        value={language ?? visit.say.language}
        options={LANGUAGES.map((code) => [code, nameOfLanguage(code)] as const)}
      />
      <div class="apart">
        {letters.groups.map(([title, kinds]) => (
          <details>
            <summary>{title}</summary>
            {kinds
              .filter((kind) => optional.includes(kind))
              .map((kind) => (
                <label class="tick-box">
                  <input type="checkbox" name="wanted[]" value={kind} checked={!off.includes(kind)} />
                  {letters.of[kind]}
                </label>
              ))}
          </details>
        ))}
      </div>
      <div class="acts">
        <button class="btn">{letters.save}</button>
      </div>
    </PostForm>
  );
}

export function EmailSettingsPage({
  visit,
  notices,
  isPosted,
  needsNewCode,
  noEmail,
}: LettersProps & Pick<CodeProps, 'isPosted' | 'needsNewCode'> & { readonly noEmail: boolean }) {
  const { mine, letters } = visit.words.joining;
  const { address, state, awaiting } = notices;
  const [letterTo, whom] = state === 'in-use' ? letters.to({ address: address ?? '' }) : letters.toNowhere;
  return (
    <>
      <p class="when">
        <a href={visit.to('/my-page')}>{mine.back}</a>
      </p>
      <Headline>
        {letterTo} <b>{whom}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ address: visit.words.signIn.address, code: letters.code }} />
      <div class="two">
        {!visit.isPast && (
          <div>
            {noEmail && <NoEmailWarning visit={visit} />}
            <Section title={letters.where}>
              {state === 'refused' && <p>{mine.cameBack({ address: address ?? '' })}</p>}
              {awaiting ? (
                <ConfirmEmailForm visit={visit} awaiting={awaiting} isPosted={isPosted} needsNewCode={needsNewCode} />
              ) : (
                <>
                  {state === 'none' && <p>{mine.noAddress}</p>}
                  {state === 'in-use' && <p>{letters.another}</p>}
                  <EmailAddressForm visit={visit} />
                </>
              )}
              {(state !== 'none' || awaiting) && (
                <ActionButton action="/my-page/contact/withdrawal" variant="link">
                  {letters.withdraw}
                </ActionButton>
              )}
            </Section>
            {isPosted && visit.viewer.roles.includes('steward') && (
              <TestLetterSection visit={visit} notices={notices} />
            )}
          </div>
        )}
        <Section title={letters.which}>
          {visit.isPast ? <p>{letters.notThen}</p> : <NoticePreferencesForm visit={visit} notices={notices} />}
          <p class="quiet apart">{letters.always}</p>
        </Section>
      </div>
    </>
  );
}
