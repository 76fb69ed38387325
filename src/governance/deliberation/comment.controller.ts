// Routes for comments on proposals.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import type { Viewer } from '#kernel';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  notFound,
  objectOf,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  rowOf,
  Secrets,
  Viewing,
  Views,
} from '#http';
import { Disclosures } from '#community/people/disclosures.service.ts';
import {
  AppealHiding,
  DecideAppeal,
  EditComment,
  HideComment,
  MakeComment,
  WithdrawComment,
} from './comment.commands.ts';
import { COMMENT_STATES } from './comment.ts';
import { authorsOfRestrictedText, findCommentWithHistory, listComments, type CommentPage } from './comments.queries.ts';
import { commentsView } from './comments.view.ts';

const { tables: shapes } = commentsView;
const TEXT = {
  type: ['string', 'null'],
  description: 'The comment’s text; null if you may not read it or it was erased.',
};
const COMMENT = {
  key: { format: 'uuid', description: 'The comment’s id.' },
  replyTo: 'Id of the comment this one replies to, if any.',
  shown: { enum: ['community', 'public'], description: 'Who may read it.' },
  state: {
    enum: COMMENT_STATES,
    description: 'The comment’s status. After an appeal it is `restored` (shown again) or `upheld` (hidden for good).',
  },
  texts: { minimum: 1, description: 'How many versions it has had.' },
  reason: 'Why it was hidden.',
  author: 'The author’s id.',
  madeAt: 'When the comment was posted.',
  editedAt: 'When it was last edited, if ever.',
  hiddenBy: 'Id of the steward who hid it, if any.',
  hiddenAt: 'When it was hidden, if it was.',
  decidedBy: 'Id of the steward who decided the appeal, if any.',
  decidedAt: 'When the appeal was decided, if it was.',
  decisionReason: 'The reason for the decision on the appeal, if any.',
};
const OPENED = {
  text: TEXT,
  appeal: { ...TEXT, description: 'The author’s appeal against hiding it. Shown to stewards and the author.' },
};
const commentRow = rowOf(shapes.comment, COMMENT, OPENED);
const textRow = rowOf(
  shapes.commentText,
  { key: '`<CommentId>.<n>`.', writtenAt: 'When this version was written.' },
  { text: TEXT },
);
const history = objectOf<CommentPage['history'], 'next'>(
  {
    rows: { type: 'array', items: textRow, description: 'The entries on this page.' },
  },
  { next: { type: 'string' } },
);
const commentPage = rowOf(shapes.comment, COMMENT, {
  ...OPENED,
  history: { ...history, description: 'A page of its versions, oldest first.' },
});

@Controller('proposals/:proposal/comments')
export class CommentController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly disclosures: Disclosures,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Comment on a proposal, or reply to a comment',
    'Members only. The comment has the same audience as the proposal at the time of posting. It is stored encrypted.',
  )
  @Creates()
  @Rejects('NoSuchProposal', 'MembersOnly', 'NoSuchComment', 'TooManyComments')
  make(@Command(MakeComment) command: MakeComment, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':comment')
  @ForLinkedPersons()
  @Describes('Edit your comment', 'Only you, auditors and arbiters can still read the earlier versions.')
  @Rejects('NoSuchComment', 'NotTheAuthor', 'MembersOnly', 'CommentIsWithdrawn', 'CommentIsHidden')
  edit(@Command(EditComment) command: EditComment, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':comment')
  @ForLinkedPersons()
  @Describes(
    'Withdraw your comment',
    'The record shows that there was a comment, but none of its versions, even with `asOf`.',
  )
  @Rejects('NoSuchComment', 'NotTheAuthor', 'CommentIsWithdrawn')
  withdraw(@Command(WithdrawComment) command: WithdrawComment, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':comment/hiding')
  @ForLinkedPersons()
  @Describes(
    'Hide a comment',
    'For stewards who wrote neither the comment nor the proposal. Only the author, stewards and auditors can then read it.',
  )
  @Rejects(
    'NoSuchComment',
    'StewardRequired',
    'NotImpartial',
    'CommentIsWithdrawn',
    'CommentIsHidden',
    'RestoredOnAppeal',
  )
  hide(@Command(HideComment) command: HideComment, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':comment/appeal')
  @ForLinkedPersons()
  @Describes('Appeal against the hiding of your comment', 'You can appeal once. A different steward decides.')
  @Rejects('NoSuchComment', 'NotTheAuthor', 'CommentIsWithdrawn', 'CommentNotHidden', 'AppealedAlready')
  appeal(@Command(AppealHiding) command: AppealHiding, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':comment/appeal-decision')
  @ForLinkedPersons()
  @Describes(
    'Decide an appeal against hiding a comment',
    'For stewards who did not hide the comment and are not otherwise involved.',
  )
  @Rejects('NoSuchComment', 'StewardRequired', 'NotImpartial', 'CommentIsWithdrawn', 'NoAppeal')
  decide(@Command(DecideAppeal) command: DecideAppeal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes(
    'List the comments on a proposal',
    'Oldest first. If a comment is hidden, those who could otherwise read it see who hid it and why.',
  )
  @Answers('Comment', commentRow, 'page')
  async list(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Paging) { cursor, limit }: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, read } = await this.readComments(at, viewer);
    const page = listComments(read, proposal, { after: cursor, limit });
    await this.disclosures.record(viewer, 'comment', authorsOfRestrictedText(read, page.rows));
    return answer(position, page);
  }

  @Get(':comment')
  @Public()
  @Describes('Get a comment, with its earlier versions')
  @Answers('CommentDetail', commentPage)
  async one(
    @PathId('proposal') proposal: string,
    @PathId('comment') comment: string,
    @Reading() at: Reading,
    @Listing(Paging) { cursor, limit }: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, read } = await this.readComments(at, viewer);
    const page =
      findCommentWithHistory(read, proposal, comment, { after: cursor, limit }) ?? notFound('comment', comment);
    await this.disclosures.record(viewer, 'comment', authorsOfRestrictedText(read, [page]));
    return answer(position, page);
  }

  private async readComments(at: Reading, viewer: Viewer) {
    const { position, tables: asked } = await this.views.read(commentsView, at);
    const now = at.asOf === undefined ? asked : (await this.views.read(commentsView)).tables;
    return { position, read: { asked, now, viewer, secrets: this.secrets } };
  }
}
