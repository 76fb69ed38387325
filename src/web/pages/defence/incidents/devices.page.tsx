// The devices at a place, and the key of one that was just added.
import type { ListedAccessKey } from '#community';
import { ErrorSummary, Field, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { KeyList } from '#web/pages/community/access-keys/elsewhere.page.tsx';
import { KeyFrame } from '#web/pages/community/access-keys/key.page.tsx';
import { Copyable } from '#web/pages/community/people/copyable.tsx';
import { isLocalOrigin } from '#web/pages/community/people/shareable-origin.ts';
import type { Visit } from '#web/visit.ts';
import type { AlarmSite } from './sites.ts';

interface Props {
  readonly visit: Visit;
  readonly site: AlarmSite;
}

function NewDeviceForm({ visit, site }: Props) {
  const { devices: words } = visit.words.incidents;
  return (
    <Section title={words.add}>
      <PostForm action={`/devices/${site.key}`}>
        <Field visit={visit} name="name" label={words.name} hint={words.nameHint} autocomplete="off" required />
        <p class="consequence">{visit.words.accessKeys.lasts}</p>
        <div class="acts">
          <button class="btn">{words.create}</button>
        </div>
      </PostForm>
    </Section>
  );
}

export function DevicesPage({ visit, site, devices }: Props & { readonly devices: readonly ListedAccessKey[] }) {
  const { devices: words } = visit.words.incidents;
  const back = { href: visit.to(site.href), title: site.name };
  return (
    <KeyFrame visit={visit} back={back} title={words.at({ place: site.name })} detail={words.about}>
      <ErrorSummary visit={visit} labels={{ name: words.name }} />
      <section>
        {devices.length > 0 ? <KeyList visit={visit} keys={devices} /> : <p>{words.none}</p>}
        {!visit.viewer.roles.includes('steward') && <p>{words.askSteward}</p>}
      </section>
      {visit.actsAs('steward') && <NewDeviceForm visit={visit} site={site} />}
    </KeyFrame>
  );
}

interface KeyProps extends Props {
  readonly name: string;
  readonly origin: string;
  readonly secret: string;
}

export function DeviceKeyPage({ visit, site, name, origin, secret }: KeyProps) {
  const { devices: words } = visit.words.incidents;
  const { read, shownOnce } = visit.words.accessKeys;
  const back = { href: `/devices/${site.key}`, title: words.at({ place: site.name }) };
  const command = `curl "${origin}/device-alarms" -H "Authorization: Bearer ${secret}" --json '{"kind": "leak", "reading": "Methane at 4.2%"}'`;
  return (
    <KeyFrame visit={visit} back={back} title={words.ready({ name })} detail={shownOnce}>
      <section>
        <p>{words.use}</p>
        <Copyable visit={visit} text={secret} label={read.copy} />
      </section>
      <Section title={words.command}>
        {isLocalOrigin(origin) && (
          <p class="wrong">
            {words.hereAlone} {visit.words.joining.link.online({ file: 'docs/online.md' })}
          </p>
        )}
        <p>{words.isReal}</p>
        <Copyable visit={visit} variant="secondary" text={command} label={read.copyCommand} />
      </Section>
    </KeyFrame>
  );
}
