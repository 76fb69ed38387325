// Warns stewards that emails are only written to files, so nobody is told about votes or can regain access by email.
import type { Visit } from '../visit.ts';

export function NoEmailWarning({ visit }: { readonly visit: Visit }) {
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
