// Lists the actions taken in the reader's name, and what each was about.
import type { ActShown } from '#community';
import { findTitleAt, type GovernanceTables } from '#governance';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { actName } from '#web/words/event-texts.ts';

interface Props {
  readonly visit: Visit;
  readonly acts: readonly ActShown[];
  readonly status: GovernanceTables;
}

const FIRST_ID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/;

/**
 * Links to the proposal, party or member that an action was about. That subject's id is the first id in the name of the
 * event's stream.
 */
function ActSubjectLink({
  visit,
  status,
  stream,
  position,
}: Omit<Props, 'acts'> & Pick<ActShown, 'stream' | 'position'>) {
  const { viewer, people } = visit;
  const id = FIRST_ID.exec(stream)?.[0];
  if (id === undefined || id === viewer.person) return null;
  const link = (path: string, title: string) => (
    <>
      : <a href={visit.to(`${path}/${id}`)}>{title}</a>
    </>
  );
  const titleThen = findTitleAt(status, viewer, id, position);
  if (titleThen !== undefined) return link('/proposals', titleThen);
  if (people.party.get(id)) return link('/parties', visit.name(id));
  return viewer.member && people.member.get(id) ? link('/members', visit.name(id)) : null;
}

/** A steward who confirms an entered ballot casts it on the voter's stream, and has not voted by that. */
const nameAct = ({ words, viewer }: Visit, { what, stream }: Pick<ActShown, 'what' | 'stream'>) =>
  what === 'BallotCast' && !stream.endsWith(viewer.person ?? '')
    ? words.polling.entering.confirmed
    : actName(words, what);

function ActList({ visit, acts, status }: Props) {
  const { mine } = visit.words.joining;
  return (
    <List>
      {acts.map(({ what, stream, position, at, by, onBehalfOf }) => (
        <ListItem
          title={
            <>
              {nameAct(visit, { what, stream })}
              {onBehalfOf !== null && ` ${mine.inNameOf({ party: visit.name(onBehalfOf) })}`}
              <ActSubjectLink visit={visit} status={status} stream={stream} position={position} />
            </>
          }
          detail={`${visit.formatDayAndTime(at)}${by === visit.viewer.person ? '' : `, ${mine.byOperator}`}`}
        />
      ))}
    </List>
  );
}

/** Every action taken in the reader's name, newest first. */
export function ActsPage({ next, ...list }: Props & { readonly next: string | undefined }) {
  const { visit } = list;
  const { mine } = visit.words.joining;
  return (
    <div class="slim">
      <p class="when">
        <a href={visit.to('/my-page')}>{mine.back}</a>
      </p>
      <Headline>
        <b>{mine.allActs}</b>
      </Headline>
      {list.acts.length > 0 && (
        <section>
          <ActList {...list} />
        </section>
      )}
      <Pager visit={visit} next={next} path="/my-page/acts" class="foot" />
    </div>
  );
}

export function RecentActs(list: Props) {
  const { visit } = list;
  const { mine } = visit.words.joining;
  return (
    <Section title={mine.lastActs}>
      <ActList {...list} />
      <p>
        <a href={visit.to('/my-page/acts')}>{mine.allActs}</a>
      </p>
    </Section>
  );
}
