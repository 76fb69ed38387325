// The browsers that the reader is signed in on, and how to sign in on another.
import { LocalOnlyWarning } from '#web/pages/community/people/link.tsx';
import { ActionButton } from '#web/kit/action-button.tsx';
import { Folded } from '#web/kit/folded.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { QrCode } from '#web/kit/qr.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { ListedDevice } from './my-page-data.ts';

const MAX_UNFOLDED = 2;

export interface DevicesProps {
  readonly visit: Visit;
  readonly devices: readonly ListedDevice[];
  /**
   * True if signing out would lock the reader out, because they have no other device, external account or way to get a
   * link by email.
   */
  readonly isOnlyWayIn: boolean;
}

export function SignedInDevicesSection({ visit, devices, isOnlyWayIn }: DevicesProps) {
  const { mine } = visit.words.joining;
  const signOut = (
    <ActionButton action="/sign-out" variant="link">
      {mine.signOut}
    </ActionButton>
  );
  const here = devices.find(({ isThis }) => isThis);
  const others = devices.filter(({ isThis }) => !isThis);
  const { phone } = visit.words;
  const renderOther = ({ signIn, device, since, shared }: ListedDevice) => (
    <ListItem
      title={`${device ?? mine.browser}${shared ? ` · ${phone.shared}` : ''}`}
      detail={mine.since({ when: visit.formatDayAndTime(since) })}
    >
      <ActionButton
        action={`/my-page/devices/${signIn}/end`}
        variant="link"
        aria-label={mine.endOf({ device: device ?? mine.browser })}
      >
        {mine.end}
      </ActionButton>
    </ListItem>
  );
  const folded = others.slice(MAX_UNFOLDED);
  return (
    <Section id="devices" title={mine.devices}>
      <List>
        {here && (
          <ListItem title={here.device ?? mine.browser} detail={mine.thisOne}>
            {!isOnlyWayIn && signOut}
          </ListItem>
        )}
        {others.slice(0, MAX_UNFOLDED).map(renderOther)}
      </List>
      {folded.length > 0 && (
        <Folded label={visit.words.today.more({ count: folded.length })}>
          <List>{folded.map(renderOther)}</List>
        </Folded>
      )}
      {others.length > 1 && (
        <ActionButton action="/my-page/devices/end" variant="link">
          {mine.endOthers}
        </ActionButton>
      )}
      <p class="apart">
        <a href="/my-page/next-device">{mine.nextDevice}</a>
      </p>
      {here?.shared && (
        <p>
          <a href="/my-page/phone">{phone.settings.title}</a>
        </p>
      )}
      {isOnlyWayIn && here && (
        <details class="apart">
          <summary>{mine.leaveDevice}</summary>
          <p>{mine.onlyWayIn}</p>
          {signOut}
        </details>
      )}
    </Section>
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
