// A comment's page: its text, how stewards have moderated it, and what the reader can do.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { HIDDEN_COMMENT_STATES } from '#governance/deliberation/comment.ts';
import type { CommentPage as CommentWithHistory, CommentShown } from '#governance/deliberation/comments.queries.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { isInvolved } from '../proposals/state.ts';

interface Props<C = CommentShown> {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly one: C;
}

const commentPathOf = ({ proposal, key }: CommentShown): string => `/proposals/${proposal}/comments/${key}`;
const isHidden = ({ state }: CommentShown): boolean => HIDDEN_COMMENT_STATES.includes(state);

const LINKS = [
  ['edit', '/edit'],
  ['appeal', '/appeal'],
  ['withdraw', '/withdrawal'],
  ['hide', '/hiding'],
  ['decide', ''],
] as const;

type CommentActions = Partial<Record<(typeof LINKS)[number][0], boolean>>;

/** Chooses which action links to offer the reader. The decider still checks each command. */
function availableCommentActions({ visit, row, one }: Props): CommentActions {
  const { viewer, isPast } = visit;
  if (isPast || viewer.person === undefined || one.state === 'withdrawn') return {};
  const isOwn = one.author === viewer.person;
  const moderates = viewer.roles.includes('steward') && !isOwn && !isInvolved(visit, row, viewer.person);
  return {
    edit: isOwn && viewer.member && !isHidden(one),
    withdraw: isOwn,
    appeal: isOwn && one.state === 'hidden',
    hide: moderates && one.state === 'shown',
    decide: moderates && one.state === 'appealed' && one.hiddenBy !== viewer.person,
  };
}

function CommentActionLinks({ possible, visit, one }: Props & { readonly possible: CommentActions }) {
  const links = LINKS.filter(([act]) => possible[act]);
  return links.length === 0 ? null : (
    <p class="comment-links">
      {links.map(([act, to]) => (
        <a href={commentPathOf(one) + to}>{visit.words.decisions.moderation.links[act]}</a>
      ))}
    </p>
  );
}

/** Erasure destroys the key to all that a person wrote, and to their name. So this holds on a page about the past too. */
function isErased({ people, open }: Visit, person: string): boolean {
  const name = people.person.get(person)?.name;
  return !name || open(name) === undefined;
}

function CommentText({ visit, one }: Props) {
  const { withdrawn, hidden, moderation } = visit.words.decisions;
  const { text, hiddenBy, reason, state } = one;
  return (
    <>
      {text !== null && <UserText>{text}</UserText>}
      {state === 'withdrawn' && <p class="soft">{withdrawn}</p>}
      {isHidden(one) && (
        <p class="soft">
          {moderation.hiddenBy({ name: visit.capitalisedName(hiddenBy ?? ''), reason: reason ?? '' })}
          {text !== null && ` ${moderation.confidential}`}
        </p>
      )}
      {text === null && state !== 'withdrawn' && !isHidden(one) && (
        <p class="soft">{isErased(visit, one.author) ? moderation.erased : hidden}</p>
      )}
    </>
  );
}

/** A comment as it appears in a list. */
export function CommentListItem(props: Props) {
  const { visit, one } = props;
  return (
    <>
      <b>{visit.capitalisedName(one.author)}</b>
      <span>
        <a href={visit.to(commentPathOf(one))}>{visit.say.dayAndTime(one.madeAt)}</a>
        {one.editedAt !== null && `, ${visit.words.decisions.moderation.edited}`}
      </span>
      <CommentText {...props} />
      <CommentActionLinks {...props} possible={availableCommentActions(props)} />
    </>
  );
}

function AppealSection(props: Props) {
  const { visit, one } = props;
  const { moderation } = visit.words.decisions;
  const { state, appeal, decidedBy, decisionReason } = one;
  if (state !== 'appealed' && state !== 'upheld' && state !== 'restored') return null;
  const mayDecide = availableCommentActions(props).decide;
  return (
    <Section class={mayDecide ? 'yours' : undefined} title={moderation.statement}>
      {appeal !== null && <UserText>{visit.words.people.said({ text: appeal })}</UserText>}
      <p>
        {state === 'appealed'
          ? moderation.appealed
          : moderation[state]({ name: visit.capitalisedName(decidedBy ?? ''), reason: decisionReason ?? '' })}
      </p>
      {mayDecide && (
        <div class="acts">
          {(['restore', 'uphold'] as const).map((decision) => (
            <ButtonLink href={`${commentPathOf(one)}/appeal-decision/${decision}`}>
              {moderation[decision].submit}
            </ButtonLink>
          ))}
        </div>
      )}
    </Section>
  );
}

export function CommentPage(props: Props<CommentWithHistory>) {
  const { visit, row, one } = props;
  const { moderation } = visit.words.decisions;
  const { rows, next } = one.history;
  const earlier = rows.filter(({ key, text }) => text !== null && key !== `${one.key}.${one.texts}`);
  return (
    <div class="slim">
      <p class="when">
        <a href={`${visit.to(`/proposals/${row.key}`)}#c-${one.key}`}>{row.title}</a>
      </p>
      <h1>
        <b>{moderation.title({ name: visit.name(one.author) })}</b>
      </h1>
      <section>
        <p class="soft">{visit.say.dayAndTime(one.editedAt ?? one.madeAt)}</p>
        <CommentText {...props} />
        <CommentActionLinks {...props} possible={{ ...availableCommentActions(props), decide: false }} />
      </section>
      <AppealSection {...props} />
      {earlier.length > 0 && (
        <Section title={moderation.earlier}>
          <ol class="news">
            {earlier.map(({ text, writtenAt }) => (
              <li>
                <span>{visit.say.dayAndTime(writtenAt)}</span>
                <UserText>{text}</UserText>
              </li>
            ))}
          </ol>
          <Pager visit={visit} next={next} path={commentPathOf(one)} param="after" label={moderation.more} inline />
        </Section>
      )}
    </div>
  );
}
