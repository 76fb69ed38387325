// An officer's screen while the polls are open: find the next voter, and confirm what the other officer has marked.
import { ActionButton } from '#web/kit/action-button.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { PeopleSearchForm } from '../people-search.tsx';
import { MAX_VOTERS_FOUND, type Desk, type Voter } from './desk.ts';

interface Props {
  readonly visit: Visit;
  /** The URL of the station's page. */
  readonly href: string;
}

function describeVoterState(visit: Visit, { state }: Voter): string | undefined {
  const { desk } = visit.words.polling;
  switch (state.is) {
    case 'expected':
      return undefined;
    case 'marked':
      return desk.markedAt({ when: visit.formatDayAndTime(state.at) });
    case 'elsewhere':
      return desk.elsewhere({ station: state.station });
    case 'stated':
      return state.officer === visit.viewer.person
        ? desk.statedByYou[state.says]
        : desk.statedBy[state.says]({ officer: visit.name(state.officer) });
    default:
      return desk[state.is];
  }
}

function VoterActions({ visit, href, voter: { id, state } }: Props & { readonly voter: Voter }) {
  const { desk } = visit.words.polling;
  const mark = `${href}/voters/${id}`;
  const removal = `${href}/voters/${id}/removal`;
  // Screen readers list buttons out of context, so each button must name its voter.
  const whom = `voter-${id}`;
  if (state.is === 'expected')
    return (
      <PostForm action={mark} class="acts">
        <button class="btn" aria-describedby={whom}>
          {desk.mark}
        </button>
        <button class="btn line" name="assisted:boolean" value="true" aria-describedby={whom}>
          {desk.markAssisted}
        </button>
      </PostForm>
    );
  if (state.is === 'marked')
    return (
      <ActionButton action={removal} class="acts" variant="secondary" aria-describedby={whom}>
        {desk.strike}
      </ActionButton>
    );
  if (state.is !== 'stated' || state.officer === visit.viewer.person) return null;
  return (
    <ActionButton action={state.says === 'marked' ? mark : removal} class="acts" aria-describedby={whom}>
      {desk.confirm[state.says]}
    </ActionButton>
  );
}

const DeskVoterList = ({ visit, href, voters }: Props & { readonly voters: readonly Voter[] }) => (
  <ul class="news roster">
    {voters.map((voter) => (
      <li>
        <div>
          <b id={`voter-${voter.id}`}>{visit.name(voter.id)}</b>
          <span>{describeVoterState(visit, voter)}</span>
        </div>
        <VoterActions visit={visit} href={href} voter={voter} />
      </li>
    ))}
  </ul>
);

export function DeskPanel({ visit, href, desk }: Props & { readonly desk: Desk }) {
  const words = visit.words.polling.desk;
  const { search, found, toConfirm, latest } = desk;
  const hasNamesakes = new Set(found.map(({ id }) => visit.plainNameOf(id))).size < found.length;
  return (
    <>
      {toConfirm.length > 0 && (
        <Section class="yours" title={words.toConfirm}>
          <p>{words.confirmHint}</p>
          <DeskVoterList visit={visit} href={href} voters={toConfirm} />
        </Section>
      )}
      <section>
        <PeopleSearchForm
          visit={visit}
          label={words.search}
          found={found.length}
          most={search === '' ? Infinity : MAX_VOTERS_FOUND}
        />
        {hasNamesakes && <p>{words.namesakes}</p>}
        <DeskVoterList visit={visit} href={href} voters={found} />
        <p class="soft small">{words.replaces}</p>
      </section>
      {search === '' && latest.length > 0 && (
        <Section title={words.latest}>
          <DeskVoterList visit={visit} href={href} voters={latest} />
        </Section>
      )}
    </>
  );
}
