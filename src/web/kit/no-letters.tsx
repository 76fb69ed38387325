// For stewards, while letters go only to files: nobody hears of votes, and nobody is let back in by mail.
//
//   {reachNobody(this.post.means, visit.viewer) && <NoLetters visit={visit} />}
import type { Visit } from '../visit.ts';

export function NoLetters({ visit }: { readonly visit: Visit }) {
  const { post } = visit.words.joining;
  return (
    <section class="yours">
      <h2>{post.nowhere}</h2>
      <p>{post.so}</p>
      <p>
        {post.operator} <a href="/my-page/notices#test">{post.try}</a>
      </p>
    </section>
  );
}
