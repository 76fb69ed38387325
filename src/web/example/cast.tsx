// The bar above every page of the example community, where a visitor picks a person to sign in as.
import type { ExamplePart } from '#http';
import type { Visit } from '../visit.ts';

/** The choice for browsing without signing in. */
export const VISITOR = 'visitor';

export function ExampleSignInBar({ visit, cast }: { readonly visit: Visit; readonly cast: readonly ExamplePart[] }) {
  const {
    words: { example },
    viewer,
  } = visit;
  const present = viewer.person === undefined ? VISITOR : cast.find(({ person }) => person === viewer.person)?.key;
  return (
    <form class="cast" method="post" action="/example">
      <p>
        <b>{example.title}</b> <span>{example.be}</span>
      </p>
      <div>
        {[...cast, { key: VISITOR, name: example.parts.visitor } as const].map(({ key, name }) => (
          <button name="as" value={key} aria-pressed={key === present}>
            {name}
            {key !== VISITOR && <small>{example.parts[key]}</small>}
          </button>
        ))}
      </div>
      {!visit.isPast && (
        <button class="later" formaction="/example/skip" name="about" value={visit.params['proposal']}>
          {example.skip}
        </button>
      )}
    </form>
  );
}
