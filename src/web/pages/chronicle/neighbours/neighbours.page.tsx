// The page that lists all neighbours' calls for help, protocols and stories.
import type { ComponentChildren } from 'preact';
import { msOf } from '#kernel';
import { mayChooseNeighbours, type Headline as NewsItem, type NeighbourDetails } from '#chronicle/neighbours';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { HistoryChangedWarning, hostOf, findRecentHistoryConflict, NeighbourStatus, NeighbourLink } from './parts.tsx';
import { Headline } from '#web/kit/headline.tsx';

/** Any older ones are folded away. */
const MAX_HEADLINES = 10;

interface Props {
  readonly visit: Visit;
  readonly neighbours: readonly NeighbourDetails[];
}

function NeighbourRalliesSection({ visit, neighbours }: Props) {
  const { calls } = visit.words.neighbours;
  const running = neighbours
    .flatMap((neighbour) => neighbour.rallies.map((rally) => ({ neighbour, ...rally })))
    .filter(({ until }) => visit.now < until)
    .toSorted((a, b) => msOf(a.until) - msOf(b.until));
  return running.length === 0 ? null : (
    <Section title={calls.title}>
      <ul class="news">
        {running.map(({ neighbour, title, place, until }) => (
          <li>
            <NeighbourLink neighbour={neighbour} path="/rallies">
              {title}
            </NeighbourLink>
            <span>
              {neighbour.name} · {calls.on({ place, until: visit.formatDeadline(until) })}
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
  readonly action?: (neighbour: NeighbourDetails, headline: NewsItem) => ComponentChildren;
}

function NeighbourHeadlinesSection({ visit, neighbours, kind, pathOf, action }: HeadlinesProps) {
  const { title, older } = visit.words.neighbours[kind];
  const all = neighbours
    .flatMap((neighbour) => neighbour[kind].map((headline) => ({ neighbour, headline })))
    .toSorted((a, b) => msOf(b.headline.at) - msOf(a.headline.at));
  if (all.length === 0) return null;
  const renderList = (some: typeof all) => (
    <ul class="news headlines">
      {some.map(({ neighbour, headline }) => (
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
  );
  return (
    <Section title={title}>
      {renderList(all.slice(0, MAX_HEADLINES))}
      {all.length > MAX_HEADLINES && (
        <details>
          <summary>{older}</summary>
          {renderList(all.slice(MAX_HEADLINES))}
        </details>
      )}
    </Section>
  );
}

function NeighbourProtocolsSection(props: Props) {
  const { viewer, isPast, words } = props.visit;
  const { adopt } = words.neighbours.rules;
  const renderAdoptButton = ({ address }: NeighbourDetails, { id, title }: NewsItem) => (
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
    />
  );
}

function NeighbourListSection({ visit, neighbours }: Props) {
  if (neighbours.length === 0) return null;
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
  const { title, label, hint, consequence, submit } = visit.words.neighbours.add;
  if (!mayChooseNeighbours(visit.viewer) || visit.isPast) return null;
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
  const { headline, about, none, look, add } = visit.words.neighbours;
  return (
    <div class="chronicle neighbours">
      <Headline detail={about}>{neighbours.length === 0 ? none : headline({ count: neighbours.length })}</Headline>
      <ErrorSummary visit={visit} labels={{ address: add.label }} />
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
      <NeighbourRalliesSection {...props} />
      <NeighbourListSection {...props} />
      <NeighbourProtocolsSection {...props} />
      <NeighbourHeadlinesSection {...props} kind="stories" pathOf={(id) => `/stories/${id}`} />
      <AddNeighbourForm visit={visit} />
    </div>
  );
}
