// Show elsewhere: the wall on a screen, charts on a website, figures in a tool, and the keys that exist.
import { publicityOf, decisionsArePublic } from '#community';
import type { Instant } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { ReadingKind } from '#community/access-keys/access-key.ts';
import type { Visit } from '#web/visit.ts';
import { Copyable } from '../people/copyable.tsx';
import type { ListedAccessKey } from '#community/access-keys/access-keys.queries.ts';

interface Props {
  readonly visit: Visit;
  readonly origin: string;
  readonly keys: readonly ListedAccessKey[];
}

const JUST_NOW_MS = 120_000;

const CHARTS = ['protocols', 'custody'] as const;

/** Gives no time of day, because the log knows only a day's first use. */
function describeLastUse(visit: Visit, at: Instant | null): string {
  const { used } = visit.words.accessKeys;
  if (at === null) return used.never;
  if (-visit.msUntil(at) < JUST_NOW_MS) return used.justNow;
  const days = visit.say.daysFromNow(at);
  return days === 0 ? used.today : days === -1 ? used.yesterday : used.on({ day: visit.say.day(at) });
}

export const describeKey = (
  visit: Visit,
  { kind, readsCustody, readsDefence, createdBy, createdAt, takenOverBy, endsAt, lastUsedAt }: ListedAccessKey,
): string =>
  [
    visit.words.accessKeys[kind].createdBy({ name: visit.name(createdBy), day: visit.say.day(createdAt) }),
    ...(readsCustody ? [visit.words.accessKeys.read.readsCustody] : []),
    ...(readsDefence ? [visit.words.accessKeys.read.readsDefence] : []),
    ...(takenOverBy ? [visit.words.accessKeys.takeover.by({ name: visit.name(takenOverBy) })] : []),
    describeLastUse(visit, lastUsedAt),
    ...(endsAt ? [visit.words.accessKeys.takeover.ends({ when: visit.say.day(endsAt) })] : []),
  ].join(' ');

function CreateButton({ visit, kind }: { readonly visit: Visit; readonly kind: ReadingKind }) {
  return <ButtonLink href={`/access-keys/new/${kind}`}>{visit.words.accessKeys[kind].create}</ButtonLink>;
}

function ScreenSection({ visit }: Pick<Props, 'visit'>) {
  const { screen } = visit.words.accessKeys;
  return (
    <Section title={screen.title}>
      <p>{screen.how}</p>
      {!visit.viewer.roles.includes('steward') && <p>{screen.askSteward}</p>}
      <div class="acts">
        {visit.actsAs('steward') && <CreateButton visit={visit} kind="screen" />}
        <ButtonLink variant="secondary" href={visit.to('/?wall')}>
          {screen.openHere}
        </ButtonLink>
      </div>
    </Section>
  );
}

function WebsiteSection({ visit, origin }: Omit<Props, 'keys'>) {
  const { dashboards } = visit.words;
  const { website } = visit.words.accessKeys;
  const settings = [
    ['publicity', website.totals({ arePublic: publicityOf(visit.community).totals })],
    ['privateDecisions', website.decisions({ arePublic: decisionsArePublic(visit.community?.rules ?? {}) })],
  ];
  return (
    <Section title={website.title}>
      <p>{website.how}</p>
      {CHARTS.map((chart) => (
        <>
          <h3 class="apart">
            <a href={`/embed/${chart}`}>{dashboards[chart].title}</a>
          </h3>
          <Copyable
            visit={visit}
            variant="secondary"
            label={website.copy}
            text={`<iframe src="${origin}/embed/${chart}" title="${dashboards[chart].title}" width="100%" height="420" style="border:0"></iframe>`}
          />
        </>
      ))}
      <h3 class="apart">{website.whatIsPublic}</h3>
      {settings.map(([rule, sentence]) => (
        <p>
          {sentence} {visit.viewer.member && !visit.isPast && <a href={`/charter/rules/${rule}`}>{website.change}</a>}
        </p>
      ))}
    </Section>
  );
}

function ToolSection({ visit }: Pick<Props, 'visit'>) {
  const { read } = visit.words.accessKeys;
  return (
    <Section title={read.title}>
      <p>{read.how}</p>
      {!visit.viewer.roles.includes('steward') && <p>{read.askSteward}</p>}
      {!visit.isPast && (
        <p>
          <Phrase of={read.ownToken({ link: linkTo('/my-page/tokens') })} />
        </p>
      )}
      {visit.actsAs('steward') && (
        <div class="acts">
          <CreateButton visit={visit} kind="read" />
        </div>
      )}
    </Section>
  );
}

export function KeyList({ visit, keys }: Omit<Props, 'origin'>) {
  const words = visit.words.accessKeys;
  return (
    <List>
      {keys.map((key) => (
        <ListItem title={key.name} detail={describeKey(visit, key)}>
          {visit.actsAs('steward') && key.endsAt && (
            <a href={`/access-keys/${key.accessKey}/takeover`}>{words.takeover.review}</a>
          )}
          {visit.actsAs('steward') && !key.endsAt && (
            <a href={`/access-keys/${key.accessKey}/revocation`} aria-label={words.revokeOne({ name: key.name })}>
              {words.revoke}
            </a>
          )}
        </ListItem>
      ))}
    </List>
  );
}

export function ElsewherePage({ visit, origin, keys }: Props) {
  const words = visit.words.accessKeys;
  return (
    <>
      <Headline detail={words.detail}>
        <b>{words.title}</b>
      </Headline>
      <div class="two">
        <div>
          <ScreenSection visit={visit} />
          <WebsiteSection visit={visit} origin={origin} />
        </div>
        <div>
          <ToolSection visit={visit} />
          {keys.length > 0 && (
            <Section id="keys" title={words.existing}>
              <KeyList visit={visit} keys={keys} />
            </Section>
          )}
        </div>
      </div>
    </>
  );
}
