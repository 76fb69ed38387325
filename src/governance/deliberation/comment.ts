// A comment on a proposal. Its author can edit or withdraw it; a steward can hide it, subject to appeal. Each comment
// has its own stream, to avoid contention on the proposal's.
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Recorded,
  type Rejection,
  type Fold,
} from '#kernel';
import { communityRejections, holdsRole, isMember, proposalReaders, type Membership } from '#community';
import type { Encrypted } from '#runtime';
import { acceptWithinLimit, type Contributions } from './contributions.ts';
import type {
  AppealHiding,
  DecideAppeal,
  EditComment,
  HideComment,
  MakeComment,
  WithdrawComment,
} from './comment.commands.ts';
import { hasConflictOfInterest, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { Shown } from '../proposal-state/proposal.events.ts';

export const commentStream = (comment: string): string => `comment-${comment}`;

interface OfComment {
  readonly comment: string;
  readonly proposal: string;
  readonly author: string;
  /** Who may read the comment: the proposal's audience at the time of posting. */
  readonly shown: Shown;
}

/** A steward's ruling. It is an official act, so its reason is not encrypted. */
type Ruled = OfComment & { readonly by: string; readonly reason: string };

export type CommentEvent =
  | Event<
      'CommentMade',
      OfComment & { readonly text: Encrypted; /** The comment that it replies to. */ readonly replyTo?: string }
    >
  | Event<'CommentEdited', OfComment & { readonly text: Encrypted }>
  | Event<'CommentWithdrawn', OfComment>
  | Event<'CommentHidden', Ruled>
  | Event<'HidingAppealed', OfComment & { readonly statement: Encrypted }>
  | Event<'HidingUpheld', Ruled>
  | Event<'CommentRestored', Ruled>;

const commentAudience = (comment: OfComment) =>
  comment.shown === 'public' ? proposalReaders(comment) : [comment.shown];

export const commentEvents = describeEvents<CommentEvent>({
  CommentMade: { wire: 'governance.comment-made.v1', visibility: commentAudience },
  CommentEdited: { wire: 'governance.comment-edited.v1', visibility: commentAudience },
  CommentWithdrawn: { wire: 'governance.comment-withdrawn.v1', visibility: commentAudience },
  CommentHidden: { wire: 'governance.comment-hidden.v1', visibility: commentAudience },
  HidingAppealed: {
    wire: 'governance.hiding-appealed.v1',
    visibility: ({ author }) => [{ role: 'steward' }, { person: author }],
  },
  HidingUpheld: { wire: 'governance.hiding-upheld.v1', visibility: commentAudience },
  CommentRestored: { wire: 'governance.comment-restored.v1', visibility: commentAudience },
});

const commentRejections = defineRejections({
  NoSuchComment: [404, 'this proposal has no such comment', 'Check the link, or look for it in the list.'],
  NotTheAuthor: [403, 'only the person who wrote this comment can do this', 'Get in touch with them.'],
  CommentIsWithdrawn: [409, 'this comment was withdrawn by its author', 'Write a new one if there is more to say.'],
  CommentIsHidden: [409, 'a steward has hidden this comment, so it cannot be changed', 'Its author can appeal once.'],
  CommentNotHidden: [409, 'this comment is not hidden', 'There is no need to appeal.'],
  AppealedAlready: [409, 'you have already appealed, and can only do so once', 'Check the comment for the outcome.'],
  NoAppeal: [409, 'there is no open appeal on this comment', 'Reload to see where things stand.'],
  RestoredOnAppeal: [
    409,
    'this comment was restored on appeal',
    'It cannot be hidden again unless its text changes. You can reply to it instead.',
  ],
  NotImpartial: [
    403,
    'you cannot moderate this comment, because you are involved',
    'You wrote it or hid it, or the proposal is yours or concerns you. Ask another steward.',
  ],
});

/** After an appeal, a comment is `upheld` (hidden for good) or `restored` (cannot be hidden again unless edited). */
export const COMMENT_STATES = ['shown', 'hidden', 'appealed', 'upheld', 'restored', 'withdrawn'] as const;
export type CommentState = (typeof COMMENT_STATES)[number];

/** The states in which the text is hidden from ordinary readers. */
export const HIDDEN_COMMENT_STATES: readonly CommentState[] = ['hidden', 'appealed', 'upheld'];

export type Comment =
  | { readonly status: 'absent' }
  | (OfComment & {
      readonly status: CommentState;
      /** The steward who last hid it. */
      readonly hiddenBy?: string;
    });

type PresentComment = Exclude<Comment, { status: 'absent' }>;

function evolve(state: Comment, event: Recorded<CommentEvent>): Comment {
  if (event.type === 'CommentMade') {
    const { comment, proposal, author, shown } = event.data;
    return { status: 'shown', comment, proposal, author, shown };
  }
  if (state.status === 'absent') return state;
  if (event.type === 'CommentHidden') return { ...state, status: 'hidden', hiddenBy: event.data.by };
  if (event.type === 'CommentEdited') return { ...state, status: 'shown' };
  if (event.type === 'CommentWithdrawn') return { ...state, status: 'withdrawn' };
  if (event.type === 'HidingAppealed') return { ...state, status: 'appealed' };
  if (event.type === 'HidingUpheld') return { ...state, status: 'upheld' };
  if (event.type === 'CommentRestored') return { ...state, status: 'restored' };
  return ignoreUnknown(state, event);
}

export const comment: Fold<CommentEvent, Comment> = { name: 'comment', initial: { status: 'absent' }, evolve };

interface CommentContext {
  readonly membership: Membership;
  readonly proposal: Proposal;
  /** The representatives of the parties that the measure is about. Loaded only for a steward's ruling. */
  readonly representatives: readonly string[];
  /** The parent comment, if the new comment is a reply. */
  readonly answered: Comment;
  /** The author's earlier contributions to the proposal. */
  readonly contributions?: Contributions;
}

type Context = CommentContext & Act;

const commentRefOf = ({ comment: id, proposal, author, shown }: PresentComment): OfComment => ({
  comment: id,
  proposal,
  author,
  shown,
});

/** Runs `decide` if the comment exists on this proposal and has not been withdrawn; otherwise refuses. */
function withComment(
  state: Comment,
  proposal: string,
  decide: (comment: PresentComment) => Decision<CommentEvent>,
): Decision<CommentEvent> {
  if (state.status === 'absent' || state.proposal !== proposal) return refuse(commentRejections.NoSuchComment());
  if (state.status === 'withdrawn') return refuse(commentRejections.CommentIsWithdrawn());
  return decide(state);
}

/** Why the actor may not moderate this comment; undefined if they may. */
function whyCannotModerate(
  { author, hiddenBy }: PresentComment,
  { membership, proposal, representatives, actor }: Context,
  isAppeal: boolean,
): Rejection | undefined {
  if (!holdsRole(membership, 'steward')) return communityRejections.StewardRequired();
  const isParty = proposal.status !== 'absent' && hasConflictOfInterest(proposal, actor, representatives);
  return actor === author || isParty || (isAppeal && actor === hiddenBy) ? commentRejections.NotImpartial() : undefined;
}

export const commentDecider = decider<CommentEvent, Comment>()({
  ...comment,
  decide: {
    MakeComment(
      { text, replyTo }: MakeComment,
      _,
      { membership, proposal, answered, contributions = [], actor, newId }: Context,
    ): Decision<CommentEvent> {
      if (proposal.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      if (!isMember(membership)) return refuse(communityRejections.MembersOnly());
      if (replyTo !== undefined && (answered.status === 'absent' || answered.proposal !== proposal.proposal))
        return refuse(commentRejections.NoSuchComment({ replyTo }));
      const shown = proposal.admitted ? 'public' : 'community';
      const { proposal: about } = proposal;
      return acceptWithinLimit(
        contributions,
        { kind: 'comment', id: newId(), proposal: about, person: actor },
        {
          type: 'CommentMade',
          data: {
            comment: newId(),
            proposal: about,
            author: actor,
            shown,
            text,
            ...(replyTo === undefined ? {} : { replyTo }),
          },
        },
      );
    },

    EditComment({ proposal, text }: EditComment, state, { membership, actor }: Context): Decision<CommentEvent> {
      return withComment(state, proposal, (found) => {
        if (found.author !== actor) return refuse(commentRejections.NotTheAuthor());
        if (!isMember(membership)) return refuse(communityRejections.MembersOnly());
        if (HIDDEN_COMMENT_STATES.includes(found.status)) return refuse(commentRejections.CommentIsHidden());
        return accept({ type: 'CommentEdited', data: { ...commentRefOf(found), text } });
      });
    },

    WithdrawComment({ proposal }: WithdrawComment, state, { actor }: Context): Decision<CommentEvent> {
      return withComment(state, proposal, (found) =>
        found.author === actor
          ? accept({ type: 'CommentWithdrawn', data: commentRefOf(found) })
          : refuse(commentRejections.NotTheAuthor()),
      );
    },

    HideComment({ proposal, reason }: HideComment, state, context: Context): Decision<CommentEvent> {
      return withComment(state, proposal, (found) => {
        const partial = whyCannotModerate(found, context, false);
        if (partial) return refuse(partial);
        if (HIDDEN_COMMENT_STATES.includes(found.status)) return refuse(commentRejections.CommentIsHidden());
        if (found.status === 'restored') return refuse(commentRejections.RestoredOnAppeal());
        return accept({ type: 'CommentHidden', data: { ...commentRefOf(found), by: context.actor, reason } });
      });
    },

    AppealHiding({ proposal, statement }: AppealHiding, state, { actor }: Context): Decision<CommentEvent> {
      return withComment(state, proposal, (found) => {
        if (found.author !== actor) return refuse(commentRejections.NotTheAuthor());
        if (found.status === 'appealed' || found.status === 'upheld')
          return refuse(commentRejections.AppealedAlready());
        if (found.status !== 'hidden') return refuse(commentRejections.CommentNotHidden());
        return accept({ type: 'HidingAppealed', data: { ...commentRefOf(found), statement } });
      });
    },

    DecideAppeal({ proposal, restore, reason }: DecideAppeal, state, context: Context): Decision<CommentEvent> {
      return withComment(state, proposal, (found) => {
        const partial = whyCannotModerate(found, context, true);
        if (partial) return refuse(partial);
        if (found.status !== 'appealed') return refuse(commentRejections.NoAppeal());
        return accept({
          type: restore ? 'CommentRestored' : 'HidingUpheld',
          data: { ...commentRefOf(found), by: context.actor, reason },
        });
      });
    },
  },
});
