// The page of a gathering: announcements first, then the programme.
import type { ComponentChildren } from 'preact';
import { isUpcomingOrRunning, type GatheringDetails, type TimedItem } from '#defence/gatherings';
import { isolate } from '#messages';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText, UserTitle } from '#web/kit/written.tsx';
import { ShareableLink } from '#web/pages/community/people/link.tsx';
import type { Visit } from '#web/visit.ts';
import { formatGatheringTimes } from './list.page.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';

interface Props {
  readonly visit: Visit;
  readonly gathering: GatheringDetails;
  readonly movedFrom: Pick<GatheringDetails, 'startsAt'> | undefined;
  /** Whether the reader is an organiser and can still make changes. */
  readonly organises: boolean;
  readonly help: ComponentChildren;
  readonly material: ComponentChildren;
}

/** For the preview of a link. Messengers keep it for long, so it leaves out announcements. */
export function summariseGathering(visit: Visit, gathering: GatheringDetails): string {
  const { state, where, description } = gathering;
  const cancelled = state === 'cancelled' ? visit.words.gatherings.states.cancelled : '';
  const parts = [cancelled, formatGatheringTimes(visit, gathering), where, shortenToExcerpt(description ?? '')];
  return parts.filter(Boolean).map(isolate).join(' · ');
}

function AnnouncementBanners({ visit, gathering, organises }: Props) {
  const { announcing, states } = visit.words.gatherings;
  const { key, cancelledBecause, announcements } = gathering;
  if (cancelledBecause !== null)
    return (
      <div class="announcement">
        <p>{states.cancelled}</p>
        <UserText class="big">{cancelledBecause}</UserText>
      </div>
    );
  return (isUpcomingOrRunning(gathering) ? announcements : []).map(({ announcement, text, at }) => (
    <div class="announcement">
      <p>{announcing.posted({ when: visit.formatDayAndTime(at) })}</p>
      <UserText class="big">{text}</UserText>
      {organises && (
        <ActionButton
          class="no-print"
          action={`/gatherings/${key}/announcements/${announcement}/removal`}
          variant="secondary"
        >
          {announcing.takeDown}
        </ActionButton>
      )}
    </div>
  ));
}

function ProgrammeItemsByDay({ visit, items, isOn }: { visit: Visit; items: readonly TimedItem[]; isOn: boolean }) {
  const { say, words } = visit;
  const days = Map.groupBy(items, ({ startsAt }) => say.date(startsAt));
  return [...days].map(([day, ofDay]) => (
    <>
      <h3>{day}</h3>
      <ol class="programme">
        {ofDay.map(({ title, startsAt, endsAt, where, timing, isCancelled }) => (
          <li class={timing === 'now' ? 'on-now' : undefined}>
            <span>
              {isOn && (timing === 'now' || timing === 'next') && <b>{words.gatherings.timings[timing]} · </b>}
              {say.time(startsAt)}
              {endsAt !== undefined && ` – ${say.end.time(endsAt)}`}
            </span>
            <b>
              <UserTitle>{isCancelled ? <s>{title}</s> : title}</UserTitle>
            </b>
            {isCancelled ? words.gatherings.states.cancelled : where}
          </li>
        ))}
      </ol>
    </>
  ));
}

/** The gathering's programme. Finished items are folded away, and so is all of it afterwards. */
function ProgrammeSection({ visit, gathering: { programme, state } }: Props) {
  const words = visit.words.gatherings;
  if (state === 'over')
    return (
      <section class="fold">
        <details>
          <summary>{words.programme}</summary>
          <ProgrammeItemsByDay visit={visit} items={programme} isOn={false} />
        </details>
      </section>
    );
  const isOn = state === 'on';
  const earlier = isOn ? programme.filter(({ timing, isCancelled }) => timing === 'over' && !isCancelled) : [];
  return (
    <Section title={words.programme}>
      <ProgrammeItemsByDay visit={visit} items={programme.filter((item) => !earlier.includes(item))} isOn={isOn} />
      {earlier.length > 0 && (
        <details>
          <summary>{words.earlier}</summary>
          <ProgrammeItemsByDay visit={visit} items={earlier} isOn={isOn} />
        </details>
      )}
    </Section>
  );
}

function OrganiserTools({ visit, gathering: { key } }: Props) {
  const { announcing } = visit.words.gatherings;
  return (
    <Section class="no-print" title={announcing.title}>
      <PostForm action={`/gatherings/${key}/announcements`}>
        <Field
          visit={visit}
          name="text"
          label={announcing.label}
          hint={announcing.hint}
          publicWhen="always"
          rows={3}
          required
        />
        <p class="acts">
          <button class="btn line">{announcing.submit}</button>
        </p>
      </PostForm>
    </Section>
  );
}

export function GatheringPage(props: Props) {
  const { visit, gathering, movedFrom, organises, help, material } = props;
  const words = visit.words.gatherings;
  const { key, title, description, where, state, by } = gathering;
  const isToCome = isUpcomingOrRunning(gathering) && !visit.isPast;
  const actions = isToCome && (
    <>
      <ButtonLink href={`/gatherings/${key}/calendar`} download="event.ics">
        {words.calendar}
      </ButtonLink>
      <More visit={visit}>
        {organises && <a href={`/gatherings/${key}/change`}>{words.change.title}</a>}
        {organises && <a href={`/gatherings/${key}/cancellation`}>{words.cancel.title}</a>}
      </More>
    </>
  );
  return (
    <div class="gathering">
      <Headline
        detail={[words.states[state], formatGatheringTimes(visit, gathering), where].map(isolate).join(' · ')}
        actions={actions}
      >
        <b>
          <UserTitle>{title}</UserTitle>
        </b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ text: words.announcing.label }} />
      {movedFrom && isUpcomingOrRunning(gathering) && (
        <p class="quote">
          <b>{words.moving.done}.</b>{' '}
          {movedFrom.startsAt !== gathering.startsAt &&
            words.moving.from({ when: visit.say.moment(movedFrom.startsAt) })}
        </p>
      )}
      <AnnouncementBanners {...props} />
      {description !== null && <UserText class="about">{description}</UserText>}
      <div class="two">
        <div>
          {material}
          {gathering.programme.length > 0 && <ProgrammeSection {...props} />}
        </div>
        <div>
          {organises && <OrganiserTools {...props} />}
          {help}
          {isToCome && (
            <Section class="share" title={words.share}>
              <ShareableLink
                visit={visit}
                url={`${visit.origin}/gatherings/${key}`}
                label={words.code}
                subject={title}
              />
            </Section>
          )}
          {isToCome && visit.viewer.member && !organises && (
            <p class="soft">{words.whoCan({ name: visit.capitalisedName(by) })}</p>
          )}
        </div>
      </div>
    </div>
  );
}
