// The page that lists all neighbours' rallies, rules and stories.
import type { ComponentChildren } from 'preact';
import { msOf } from '#kernel';
import { mayChooseNeighbours, type Headline, type NeighbourDetails } from '../index.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { HistoryChangedWarning, hostOf, findRecentHistoryConflict, NeighbourStatus, NeighbourLink } from './parts.tsx';

interface Props {
  readonly visit: Visit;
  readonly neighbours: readonly NeighbourDetails[];
}

function NeighbourRalliesSection({ visit, neighbours }: Props) {
  const { rallies } = visit.words.guardians;
  const running = neighbours
    .flatMap((neighbour) => neighbour.rallies.map((rally) => ({ neighbour, ...rally })))
    .filter(({ until }) => visit.now < until)
    .toSorted((a, b) => msOf(a.until) - msOf(b.until));
  return running.length === 0 ? null : (
    <Section title={rallies.title}>
      <ul class="news">
        {running.map(({ neighbour, title, place, until }) => (
          <li>
            <NeighbourLink neighbour={neighbour} path="/rallies">
              {title}
            </NeighbourLink>
            <span>
              {neighbour.name} · {rallies.on({ place, until: visit.formatDeadline(until) })}
            </span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

interface HeadlinesProps extends Props {
  readonly kind: 'rules' | 'stories';
  readonly pathOf: (id: string) => `/${string}`;
  readonly action?: (neighbour: NeighbourDetails, headline: Headline) => ComponentChildren;
  readonly children?: ComponentChildren;
}

function NeighbourHeadlinesSection({ visit, neighbours, kind, pathOf, action, children }: HeadlinesProps) {
  const { title, none } = visit.words.neighbours[kind];
  const all = neighbours
    .flatMap((neighbour) => neighbour[kind].map((headline) => ({ neighbour, headline })))
    .toSorted((a, b) => msOf(b.headline.at) - msOf(a.headline.at));
  return (
    <Section title={title}>
      <ul class="news headlines">
        {all.map(({ neighbour, headline }) => (
          <li>
            <div>
              <NeighbourLink neighbour={neighbour} path={pathOf(headline.id)}>
                {headline.title}
              </NeighbourLink>
              <span>
                {neighbour.name} · {visit.say.day(headline.at)}
              </span>
            </div>
            {action?.(neighbour, headline)}
          </li>
        ))}
      </ul>
      {all.length === 0 ? <p class="soft">{none}</p> : children}
    </Section>
  );
}

function NeighbourProtocolsSection(props: Props) {
  const { viewer, isPast, words } = props.visit;
  const { adopt, whoCan } = words.neighbours.rules;
  const renderAdoptButton = ({ address }: NeighbourDetails, { id, title }: Headline) => (
    <ButtonLink
      variant="secondary"
      href={`/adoption?address=${encodeURIComponent(`${address}/protocols/${id}`)}`}
      aria-label={`${adopt}: ${title}`}
    >
      {adopt}
    </ButtonLink>
  );
  return (
    <NeighbourHeadlinesSection
      {...props}
      kind="rules"
      pathOf={(id) => `/protocols/${id}/share`}
      {...(viewer.member && !isPast && { action: renderAdoptButton })}
    >
      {!viewer.member && <p class="soft">{whoCan}</p>}
    </NeighbourHeadlinesSection>
  );
}

function NeighbourListSection({ visit, neighbours }: Props) {
  return (
    <Section title={visit.words.neighbours.communities}>
      <ul class="news">
        {neighbours.map((neighbour) => (
          <li>
            <a href={visit.to(`/neighbours/${neighbour.key}`)}>{neighbour.name}</a>
            <span>{hostOf(neighbour)}</span>
            <NeighbourStatus visit={visit} neighbour={neighbour} />
          </li>
        ))}
      </ul>
    </Section>
  );
}

function AddNeighbourForm({ visit }: Pick<Props, 'visit'>) {
  const { title, label, hint, consequence, submit, whoCan } = visit.words.neighbours.add;
  if (!mayChooseNeighbours(visit.viewer) || visit.isPast) return <p class="soft">{whoCan}</p>;
  return (
    <Section title={title}>
      <PostForm action="/neighbours">
        <Field
          visit={visit}
          name="address"
          label={label}
          publicWhen="always"
          hint={hint}
          inputMode="url"
          autocapitalize="none"
          required
        />
        <p class="consequence">{consequence}</p>
        <p class="acts">
          <button class="btn">{submit}</button>
        </p>
      </PostForm>
    </Section>
  );
}

export function NeighboursPage(props: Props) {
  const { visit, neighbours } = props;
  const { title, about, none, look, add } = visit.words.neighbours;
  const head = (
    <>
      <h1>
        <b>{title}</b>
      </h1>
      <p class="big">{about}</p>
      <ErrorSummary visit={visit} labels={{ address: add.label }} />
    </>
  );
  if (neighbours.length === 0)
    return (
      <div class="slim neighbours">
        {head}
        <p>{none}</p>
        <div class="lead">
          <AddNeighbourForm visit={visit} />
        </div>
      </div>
    );
  return (
    <div class="neighbours">
      {head}
      {neighbours.map((neighbour) => {
        const conflict = findRecentHistoryConflict(visit, neighbour);
        return (
          conflict && (
            <HistoryChangedWarning visit={visit} neighbour={neighbour} conflict={conflict}>
              <p>
                <a href={visit.to(`/neighbours/${neighbour.key}`)}>{look}</a>
              </p>
            </HistoryChangedWarning>
          )
        );
      })}
      <div class="two">
        <div>
          <NeighbourRalliesSection {...props} />
          <NeighbourProtocolsSection {...props} />
          <NeighbourHeadlinesSection {...props} kind="stories" pathOf={(id) => `/stories/${id}`} />
        </div>
        <div>
          <NeighbourListSection {...props} />
          <AddNeighbourForm visit={visit} />
        </div>
      </div>
    </div>
  );
}
