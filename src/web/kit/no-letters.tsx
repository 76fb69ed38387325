// Warns stewards that emails are only written to files, so nobody is told about votes or can regain access by email.
import { Section } from './section.tsx';
import type { Visit } from '../visit.ts';

export function NoEmailWarning({ visit }: { readonly visit: Visit }) {
  const { post } = visit.words.joining;
  return (
    <Section class="yours" title={post.nowhere}>
      <p>{post.so}</p>
      <p>{post.operator}</p>
    </Section>
  );
}
