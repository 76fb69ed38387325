// The section of My page that switches alerts on and off. A script shows only the parts that apply to the reader's
// browser.
import { hash } from 'node:crypto';
import { pushDevicesOf, type AlertTables } from '#personal/alerts';
import { ActionButton } from '#web/kit/action-button.tsx';
import { PostForm } from '#web/kit/form.tsx';
import type { ListedDevice } from '../my-page/my-page-data.ts';
import type { Visit } from '#web/visit.ts';

export interface PushFacts {
  readonly tables: AlertTables;
  readonly publicKey: string;
}

function SwitchOffButton({ subscription, label, name }: { subscription: string; label: string; name?: string }) {
  return (
    <ActionButton action={`/my-page/push/${subscription}/end`} variant="link" aria-label={name}>
      {label}
    </ActionButton>
  );
}

export function AlertDevicesSection({
  visit,
  push: { tables, publicKey },
  browsers,
}: {
  readonly visit: Visit;
  readonly push: PushFacts;
  readonly browsers: readonly ListedDevice[];
}) {
  const { devices: words } = visit.words.alerts;
  const { signedInBy } = visit;
  const devices = pushDevicesOf(tables, visit.viewer.person ?? '');
  const here = devices.find(({ signIn }) => signIn !== undefined && signIn === signedInBy);
  const others = devices.filter((one) => one !== here);
  const isForOwnerOnly = visit.phone?.active?.isOwner === false;
  // Lets the script notice that the browser has changed its endpoint, which must not appear on the page.
  const endpointHash = here && hash('sha256', visit.open(here.endpoint) ?? '', 'base64');
  return (
    <section id="alerts" data-endpoint-hash={endpointHash}>
      <h2>{words.title}</h2>
      <p>{isForOwnerOnly ? visit.words.refusals('AlertsForOwnerOnly') : words.what}</p>
      <div aria-live="polite" hidden={isForOwnerOnly}>
        {here && (
          <div data-when="on">
            <p>
              <b>{words.on}</b>
            </p>
            <SwitchOffButton subscription={here.subscription} label={words.switchOffHere} />
          </div>
        )}
        <p data-when="unsupported" hidden={here !== undefined}>
          {words.unsupported}
        </p>
        <p data-when="blocked" hidden>
          <b>{words.blocked}</b>
        </p>
        <p data-when="failed" hidden>
          <b>{words.failed}</b>
        </p>
      </div>
      {!isForOwnerOnly && (
        <PostForm action="/my-page/push" data-key={publicKey} data-when="off blocked failed" hidden>
          {['endpoint', 'p256dh', 'auth'].map((name) => (
            <input type="hidden" name={name} />
          ))}
          {signedInBy !== undefined && <input type="hidden" name="signIn" value={signedInBy} />}
          <input type="hidden" name="language" value={visit.say.language} />
          <div class="acts">
            <button class="btn">{words.switchOn}</button>
          </div>
        </PostForm>
      )}
      {others.length > 0 && (
        <ul class="devices">
          {others.map(({ subscription, signIn, at }) => {
            const name = browsers.find((one) => one.signIn === signIn)?.device ?? words.another;
            return (
              <li>
                <span>
                  <b>{name}</b>
                  {words.since({ day: visit.say.day(at) })}
                </span>
                <SwitchOffButton
                  subscription={subscription}
                  label={words.switchOff}
                  name={`${words.switchOff}: ${name}`}
                />
              </li>
            );
          })}
        </ul>
      )}
    </section>
  );
}
