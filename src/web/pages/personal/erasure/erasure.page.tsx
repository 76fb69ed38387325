// The erasure page: what is removed, what is kept, the current status and the reader's next step.
import type { VNode } from 'preact';
import { isUuid, type Instant, type Rejection } from '#kernel';
import { refusalText } from '#web/refused.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

interface Props {
  readonly visit: Visit;
  readonly person: string;
  readonly erasure: { readonly state: string; readonly by: string; readonly at: Instant } | undefined;
  /** Why the reader cannot request the erasure or, if it is already requested, carry it out. Undefined if they can. */
  readonly obstacle: Rejection | undefined;
  /** The loans that the person has yet to settle. */
  readonly loans: VNode;
  /** What is due to the person, and what they owe. */
  readonly pay: VNode | null;
}

function describeErasureStatus({ visit, person, erasure }: Props): string | undefined {
  if (!erasure) return undefined;
  const { status } = visit.words.erasure;
  const by = visit.capitalisedName(erasure.by);
  const day = visit.say.day(erasure.at);
  if (erasure.state === 'erased')
    return isUuid(erasure.by) ? status.erasedBy({ steward: by, day }) : status.erased({ day });
  if (erasure.state === 'dropped')
    return erasure.by === person ? status.withdrawn({ day }) : status.declined({ steward: by, day });
  if (erasure.by !== person) return status.requestedBy({ steward: by, day });
  return visit.viewer.person === person ? status.waiting({ day }) : status.requested({ name: by, day });
}

function BulletListSection({ title, points }: { readonly title: string; readonly points: readonly string[] }) {
  return (
    <Section title={title}>
      <List>
        {points.map((point) => (
          <ListItem title={point} />
        ))}
      </List>
    </Section>
  );
}

/** Afterwards nobody could tell what to search for, so this comes before the erasure. */
function MentionsSection({ visit, person }: Props) {
  const { mentions: words } = visit.words.erasure;
  const name = visit.plainNameOf(person);
  if (name === undefined) return null;
  return (
    <Section title={words.title}>
      <p>{words.how}</p>
      <div class="acts">
        {[...new Set([name, ...name.split(/\s+/, 1)])].map((q) => (
          <ButtonLink variant="secondary" href={`/search?${new URLSearchParams({ q })}`}>
            {words.search({ name: q })}
          </ButtonLink>
        ))}
      </div>
      <p class="soft">{words.notSearched}</p>
    </Section>
  );
}

/**
 * A form with one button. If `tick` is given, the user must first tick a box with that label, so that a stray tap
 * cannot trigger an irreversible step.
 */
function ErasureStepForm({
  action,
  tick,
  label,
}: {
  readonly action: string;
  readonly tick?: string | undefined;
  readonly label: string;
}) {
  return (
    <PostForm action={action}>
      {tick !== undefined && (
        <div class="acts">
          <label class="tick-box option">
            <input type="checkbox" required />
            <span>{tick}</span>
          </label>
        </div>
      )}
      <div class="acts">
        <button class="btn">{label}</button>
      </div>
    </PostForm>
  );
}

function RequestErasureSection({ visit, person, obstacle }: Props) {
  const { own, forOther } = visit.words.erasure;
  if (obstacle) return <p class="big">{refusalText(visit, obstacle)}</p>;
  const isOwn = visit.viewer.person === person;
  const leaves = ['member', 'suspended'].includes(visit.people.member.get(person)?.status ?? '');
  const { how, ask } = isOwn ? own : forOther;
  return (
    <section>
      {leaves && <p>{own.leaving}</p>}
      <p>{how}</p>
      <ErasureStepForm
        action={`/persons/${person}/erasure-request`}
        tick={leaves ? own.tick : undefined}
        label={leaves ? own.leaveAndAsk : ask}
      />
    </section>
  );
}

function DecideErasureSection({ visit, person, erasure, obstacle }: Props) {
  const { decide: words } = visit.words.erasure;
  const reader = visit.viewer.person;
  return (
    <section>
      {obstacle && reader !== person && <p class="big">{refusalText(visit, obstacle)}</p>}
      {!obstacle && (
        <>
          <p>{words.check}</p>
          <ErasureStepForm
            action={`/persons/${person}/erasure`}
            tick={words.tick}
            label={words.erase({ name: visit.name(person) })}
          />
        </>
      )}
      <PostForm action={`/persons/${person}/erasure-request/end`}>
        <div class="acts">
          <button class="btn line">{reader === erasure?.by ? words.withdraw : words.decline}</button>
        </div>
      </PostForm>
    </section>
  );
}

export function ErasurePage(props: Props) {
  const { visit, person, erasure } = props;
  const { erasure: words, frame, joining } = visit.words;
  const isOwn = visit.viewer.person === person;
  const status = describeErasureStatus(props);
  const isOpen = erasure?.state !== 'erased';
  const isMember = visit.people.member.get(person) !== undefined;
  const [back, backTo] = isOwn
    ? [frame.me, '/my-page']
    : isMember && isOpen
      ? [visit.name(person), `/members/${person}`]
      : [joining.members.back, '/members'];
  return (
    <div class="slim">
      <p class="when">
        <a href={visit.to(backTo)}>{back}</a>
      </p>
      <Headline detail={status}>
        <b>{isOwn ? words.ownTitle : words.title}</b>
      </Headline>
      <ErrorSummary visit={visit} />
      {isOwn && (
        <section>
          <p>{words.downloadHow}</p>
          <p>
            <ButtonLink variant="secondary" href="/my-page/data">
              {words.download}
            </ButtonLink>
          </p>
        </section>
      )}
      {props.pay}
      {isOpen && props.loans}
      {isOpen && <BulletListSection title={words.goesTitle} points={words.goes} />}
      <BulletListSection title={words.staysTitle} points={words.stays} />
      {isOpen && !visit.isPast && <MentionsSection {...props} />}
      {isOpen &&
        !visit.isPast &&
        (erasure?.state === 'requested' ? <DecideErasureSection {...props} /> : <RequestErasureSection {...props} />)}
    </div>
  );
}
