// Asks somebody for their PIN: to unlock the phone, or to send a form that met a lock or needs the PIN again.
import type { FastifyRequest } from 'fastify';
import { AUTHOR_FIELD, submittedFieldsOf, type PhoneUser } from '#http';
import { isBallotForm } from '#web/browser/phone/ballot-form.ts';
import { ActionButton } from '#web/kit/action-button.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { NewPinFields, PinField } from '#web/kit/pin.tsx';
import type { Shown } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import { safeRedirectPath } from '../people/account.ts';
import { nameOnPhone } from './names.page.tsx';
import { namesPath } from './paths.ts';
import type { PinPurpose } from '#validation';
import { describeRecoveryWait } from '../people/recovery-wait.ts';

interface Asking {
  readonly action: string;
  /** Sent along with the PIN. They are not shown, because somebody else may be holding the phone. */
  readonly fields: readonly (readonly [string, string])[];
  readonly why: string | undefined;
  /** Where anybody else goes after unlocking. */
  readonly to: string;
}

/** Its field is no `Field`, which would show what somebody typed into the form that met the lock. */
function LinkByEmailForm({ visit: { words }, to }: { readonly visit: Visit; readonly to: string }) {
  return (
    <PostForm action="/sign-in/letters">
      <input type="hidden" name="to" value={to} />
      <p>{words.phone.pin.openHere}</p>
      <div class="field">
        <label for="address">{words.signIn.address}</label>
        <input class="f" id="address" name="address" type="email" required />
      </div>
      <div class="acts">
        <button class="btn line">{words.signIn.sendLink}</button>
      </div>
    </PostForm>
  );
}

function describePinPage(visit: Visit, user: PhoneUser, { action, fields, why, to }: Asking): Shown {
  const { pin: words, unlock } = visit.words.phone;
  const [name, ask] = words.title({ name: nameOnPhone(visit, user) });
  const minutes = user.waitsUntil === undefined ? 0 : Math.ceil(visit.msUntil(user.waitsUntil) / 60_000);
  const button = action === '/phone' ? unlock : words.proceed;
  const main = (
    <div class="slim">
      <Headline detail={why}>
        <b>{name}</b> {ask}
      </Headline>
      {user.wrongPins > 0 && (
        <p class="wrong" role="alert">
          <b>{words.wrong({ count: user.wrongPins })}</b> {minutes > 0 && words.wait({ minutes })}
        </p>
      )}
      <form method="post" action={action} class={minutes > 0 ? undefined : 'yours'} autocomplete="off">
        {minutes <= 0 && <PinField user={user} label={words.label} autofocus />}
        <input type="hidden" name={AUTHOR_FIELD} value={user.person} />
        {fields.map(([field, value]) =>
          field === 'new-pin' ? (
            <NewPinFields visit={visit} />
          ) : (
            field !== AUTHOR_FIELD && <input type="hidden" name={field} value={value} />
          ),
        )}
        <button class="btn wide">{minutes > 0 ? visit.words.refused.tryAgain : button}</button>
      </form>
      {visit.phone?.users.length === 1 && <p>{words.alone}</p>}
      <ActionButton action="/phone/lock" values={{ to: namesPath(to) }} variant="link">
        {words.another}
      </ActionButton>
      <details open={user.wrongPins > 0 && visit.sendsEmail}>
        <summary>{visit.sendsEmail ? words.byEmail : words.forgotten}</summary>
        {visit.sendsEmail && <LinkByEmailForm visit={visit} to={to} />}
        <p>{words.recover({ time: describeRecoveryWait(visit) })}</p>
        <p>
          <a href="/sign-in">{visit.words.signIn.otherwise}</a>
        </p>
      </details>
    </div>
  );
  return { title: words.label, alone: true, refreshesItself: true, main };
}

export const describeUnlockPage = (visit: Visit, user: PhoneUser, to: string, why?: string): Shown =>
  describePinPage(visit, user, { action: '/phone', fields: [['to', to]], why, to });

/** The page on which a form was filled in. */
export function formPageOf({ headers: { referer = '' } }: FastifyRequest): string {
  const url = URL.parse(referer);
  return safeRedirectPath(url ? url.pathname.replace(/\/ballot$/, '') + url.search : '/');
}

/** @param isSaved whether the form is in the log already, as after a double tap on a ballot */
export function describeStoppedFormPage(
  visit: Visit,
  user: PhoneUser,
  request: FastifyRequest,
  isSaved: boolean,
): Shown {
  const { pin: words } = visit.words.phone;
  const fields = submittedFieldsOf(request);
  const to = formPageOf(request);
  if (visit.path === '/phone') return describeUnlockPage(visit, user, safeRedirectPath(visit.submittedField('to')));
  const purpose = visit.refused?.rejection.details['purpose'] as PinPurpose | undefined;
  const asking = { action: safeRedirectPath(request.url), fields, to };
  if (user.signIn === visit.phone?.active?.signIn)
    return describePinPage(visit, user, { ...asking, why: purpose ? words.purposes[purpose] : words.again });
  if (isSaved) return describeUnlockPage(visit, user, to, words.sent);
  if (isBallotForm(visit.path, fields)) return describeUnlockPage(visit, user, to, words.ballotLost);
  if (request.headers['content-type']?.startsWith('multipart/'))
    return describeUnlockPage(visit, user, to, visit.words.phone.notSent);
  return describePinPage(visit, user, { ...asking, why: words.kept });
}
