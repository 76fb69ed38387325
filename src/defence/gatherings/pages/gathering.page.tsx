// The page of a gathering: announcements first, then what is on now and next.
import type { ComponentChildren } from 'preact';
import { isAhead, type GatheringSeen, type TimedItem } from '../index.ts';
import { Field, Mend, PostForm } from '#web/kit/form.tsx';
import { Written } from '#web/kit/written.tsx';
import { LinkToHand } from '#community/people/pages/link.tsx';
import type { Visit } from '#web/visit.ts';
import { spanOf } from './list.page.tsx';

interface Props {
  readonly visit: Visit;
  readonly gathering: GatheringSeen;
  /** Whether the reader is an organiser and can still make changes. */
  readonly organises: boolean;
  readonly help: ComponentChildren;
  readonly material: ComponentChildren;
}

function Announcements({ visit, gathering, organises }: Props) {
  const { announcing, states } = visit.words.gatherings;
  const { key, cancelledBecause, announcements } = gathering;
  if (cancelledBecause !== null)
    return (
      <div class="announcement">
        <p>{states.cancelled}</p>
        <Written class="big">{cancelledBecause}</Written>
      </div>
    );
  return (isAhead(gathering) ? announcements : []).map(({ announcement, text, at }) => (
    <div class="announcement">
      <p>{announcing.posted(visit.when(at))}</p>
      <Written class="big">{text}</Written>
      {organises && (
        <PostForm class="no-print" action={`/gatherings/${key}/announcements/${announcement}/removal`}>
          <button class="btn line">{announcing.takeDown}</button>
        </PostForm>
      )}
    </div>
  ));
}

function Items({ visit, items, isOn }: { visit: Visit; items: readonly TimedItem[]; isOn: boolean }) {
  const { say, words } = visit;
  const days = Map.groupBy(items, ({ startsAt }) => say.date(startsAt));
  return [...days].map(([day, ofDay]) => (
    <>
      <h3>{day}</h3>
      <ol class="programme">
        {ofDay.map(({ title, startsAt, endsAt, where, timing }) => (
          <li class={timing === 'now' ? 'on-now' : undefined}>
            <span>
              {isOn && (timing === 'now' || timing === 'next') && <b>{words.gatherings.timings[timing]} · </b>}
              {say.time(startsAt)}
              {endsAt !== undefined && ` – ${say.end.time(endsAt)}`}
            </span>
            <b>{title}</b>
            {where}
          </li>
        ))}
      </ol>
    </>
  ));
}

/** While the gathering is on, finished items are collapsed. */
function Programme({ visit, gathering: { programme, state } }: Props) {
  const words = visit.words.gatherings;
  const isOn = state === 'on';
  const earlier = isOn ? programme.filter(({ timing }) => timing === 'over') : [];
  return (
    <section>
      <h2>{words.programme}</h2>
      {programme.length === 0 && <p class="soft">{words.noProgramme}</p>}
      <Items visit={visit} items={programme.filter((item) => !earlier.includes(item))} isOn={isOn} />
      {earlier.length > 0 && (
        <details>
          <summary>{words.earlier}</summary>
          <Items visit={visit} items={earlier} isOn={isOn} />
        </details>
      )}
    </section>
  );
}

function Organising({ visit, gathering: { key } }: Props) {
  const { announcing, change, cancel } = visit.words.gatherings;
  return (
    <section class="no-print">
      <h2>{announcing.title}</h2>
      <PostForm action={`/gatherings/${key}/announcements`}>
        <Field visit={visit} name="text" label={announcing.label} hint={announcing.hint} rows={3} required />
        <p class="acts">
          <button class="btn">{announcing.submit}</button>
        </p>
      </PostForm>
      <hr />
      <p class="acts">
        <a class="btn line" href={`/gatherings/${key}/change`}>
          {change.title}
        </a>
        <a href={`/gatherings/${key}/cancellation`}>{cancel.title}</a>
      </p>
    </section>
  );
}

export function GatheringPage(props: Props) {
  const { visit, gathering, organises, help, material } = props;
  const words = visit.words.gatherings;
  const { key, title, description, where, state, by } = gathering;
  const isToCome = isAhead(gathering) && !visit.isPast;
  return (
    <div class="gathering">
      <p class="when">
        <a href={visit.to('/gatherings')}>{words.title}</a> · {words.states[state]}
      </p>
      <h1>
        <b>{title}</b>
      </h1>
      <p class="big">
        {spanOf(visit, gathering)}
        <br />
        {where}
      </p>
      <Mend visit={visit} labels={{ text: words.announcing.label }} />
      <Announcements {...props} />
      {description !== null && <Written class="about">{description}</Written>}
      {isToCome && (
        <p class="acts no-print">
          <a class={state === 'coming' ? 'btn' : 'btn line'} href={`/gatherings/${key}/calendar`} download="event.ics">
            {words.calendar}
          </a>
        </p>
      )}
      <div class="two">
        <div>
          {material}
          <Programme {...props} />
        </div>
        <div>
          {organises && <Organising {...props} />}
          {help}
          {isToCome && (
            <section class="share">
              <h2>{words.share}</h2>
              <LinkToHand visit={visit} url={`${visit.origin}/gatherings/${key}`} label={words.code} subject={title} />
            </section>
          )}
          {isToCome && visit.viewer.member && !organises && <p class="soft">{words.whoCan(visit.nameFirst(by))}</p>}
        </div>
      </div>
    </div>
  );
}
