// Today for a visitor: the charter, the protocols in force, and what was published.
import type { ComponentChildren } from 'preact';
import type { MembershipState } from '#community';
import type { GovernanceTables } from '#governance';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Headline } from '#web/kit/headline.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import { describeOwnAdmission } from '#web/pages/community/membership/awaited.ts';
import type { Visit } from '#web/visit.ts';
import { Columns } from './columns.page.tsx';
import { renderEntries } from './entries.page.tsx';
import type { Entry } from './entries.ts';

const MAX_IN_FORCE = 6;

interface Props {
  readonly visit: Visit;
  readonly governance: GovernanceTables;
  /** Only in the example. */
  readonly toTry: ComponentChildren;
  readonly comingUp: readonly Entry[];
  /** The live pages that are running. */
  readonly live: ComponentChildren;
  readonly stories: ComponentChildren;
}

function renderProtocolsInForce(visit: Visit, { protocol }: GovernanceTables) {
  const { today, people } = visit.words;
  const entries = protocol.list({ order: 'newest', limit: MAX_IN_FORCE }).rows.map(({ key, title, prose }): Entry => {
    const href = `/protocols/${key}`;
    return { subject: href, href, title, detail: people.said({ text: shortenToExcerpt(prose, 120) }) };
  });
  return renderEntries(visit, today.inForce, entries, <a href={visit.to('/protocols')}>{today.allProtocols}</a>);
}

function renderHeadline(visit: Visit, status: MembershipState | undefined) {
  const { today } = visit.words;
  if (status === 'applied')
    return <Headline detail={`${describeOwnAdmission(visit)} ${today.appliedNext}`}>{today.applied}</Headline>;
  if (status === 'refused')
    return <Headline actions={<ButtonLink href="/my-page">{today.readReasons}</ButtonLink>}>{today.refused}</Headline>;
  return (
    <Headline>
      <Phrase of={today.whatItIs({ name: visit.community?.name ?? '' })} />
    </Headline>
  );
}

export function Visitors({ visit, governance, toTry, comingUp, live, stories }: Props) {
  const { viewer, people, community, words } = visit;
  const { today } = words;
  const status = visit.isPast ? undefined : people.member.get(viewer.person ?? '')?.status;
  const hasApplied = status === 'applied' || status === 'refused';
  return (
    <>
      {renderHeadline(visit, status)}
      <Columns
        main={[
          toTry,
          live,
          <Section title={words.charter.title}>
            <UserText class="quote">
              {words.people.said({ text: shortenToExcerpt(community?.charterText ?? '', 320) })}
            </UserText>
            <p class="acts">
              <ButtonLink href={visit.to('/charter')}>{today.readCharter}</ButtonLink>
            </p>
          </Section>,
          renderProtocolsInForce(visit, governance),
        ]}
        side={[
          stories,
          renderEntries(visit, today.comingUp, comingUp),
          !hasApplied && !visit.isPast && (
            <Section class="digest" title={today.join}>
              <p>{today.howToJoin}</p>
            </Section>
          ),
        ]}
      />
    </>
  );
}
