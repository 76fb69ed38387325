// The comments on a proposal, with replies nested under the comment they answer.
import { Field, PostForm } from '#web/kit/form.tsx';
import { PublicNote } from '#web/kit/public-note.tsx';
import { Section } from '#web/kit/section.tsx';
import type { CommentShown } from '#governance/deliberation/comments.queries.ts';
import type { ProposalProps } from '../proposals/proposal.ts';
import { CommentListItem } from './comment.page.tsx';

interface CommentThread extends CommentShown {
  readonly answers: readonly CommentShown[];
}

/** Threads are one level deep: replies to replies are listed, in order, under the thread's first comment. */
function groupIntoThreads(rows: readonly CommentShown[]): CommentThread[] {
  const firstOf = new Map<string, string>();
  for (const { key, replyTo } of rows) firstOf.set(key, replyTo === null ? key : (firstOf.get(replyTo) ?? key));
  return rows
    .filter(({ key }) => firstOf.get(key) === key)
    .map((row) => ({ ...row, answers: rows.filter(({ key }) => key !== row.key && firstOf.get(key) === row.key) }));
}

export function CommentsSection({ visit, seen: { row, comments, moreComments, possible } }: ProposalProps) {
  const { isPast } = visit;
  const { decisions } = visit.words;
  const action = `/proposals/${row.key}/comments`;
  const mayComment = possible.comment && !isPast;
  // If the server refused a reply, show the reply form again under the parent comment.
  const typed = visit.refused?.typed;
  const answered = comments.find(({ key }) => key === typed?.get('replyTo'))?.key;
  // A comment that is made before admission stays with the members for good.
  const publicWhen = row.shown === 'public' ? 'decision' : undefined;
  if (comments.length === 0 && !mayComment) return null;
  return (
    <Section id="comments" title={decisions.comments}>
      <ol class="talk">
        {groupIntoThreads(comments).map((one) => (
          <li id={`c-${one.key}`}>
            <CommentListItem visit={visit} row={row} one={one} />
            {one.answers.length > 0 && (
              <ol class="talk">
                {one.answers.map((answer) => (
                  <li id={`c-${answer.key}`}>
                    <CommentListItem visit={visit} row={row} one={answer} />
                  </li>
                ))}
              </ol>
            )}
            {mayComment && (
              <details class="reply" open={one.key === answered}>
                <summary>{decisions.answer}</summary>
                <PostForm action={action}>
                  <input type="hidden" name="replyTo" value={one.key} />
                  {one.key === answered ? (
                    <Field
                      visit={visit}
                      name="text"
                      label={decisions.answer}
                      publicWhen={publicWhen}
                      rows={3}
                      required
                    />
                  ) : (
                    <>
                      <PublicNote visit={visit} when={publicWhen} scope="field" />
                      <textarea class="f" name="text" rows={3} required aria-label={decisions.answer} />
                    </>
                  )}
                  <button class="btn line">{decisions.answer}</button>
                </PostForm>
              </details>
            )}
          </li>
        ))}
      </ol>
      {moreComments !== undefined && (
        <p>
          <a href={`${visit.to(`/proposals/${row.key}?comments=${encodeURIComponent(moreComments)}`)}#comments`}>
            {decisions.moreComments}
          </a>
        </p>
      )}
      {mayComment && answered === undefined && (
        <PostForm action={action}>
          <Field visit={visit} name="text" label={decisions.comment} publicWhen={publicWhen} rows={3} required />
          <div class="acts">
            <button class="btn line">{decisions.send}</button>
          </div>
        </PostForm>
      )}
    </Section>
  );
}
