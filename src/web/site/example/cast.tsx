// The bar above every page of the example community, where a visitor picks a person to sign in as.
import type { ExamplePart } from '#http';
import { SkipButton, type SkipProps } from './skip.tsx';

/** The choice for browsing without signing in. */
export const VISITOR = 'visitor';

/** The query parameter of the page on which a visitor watches the year. Afterwards that page says where to go on. */
export const WATCHING = 'year';

export function ExampleSignInBar({ visit, cast, skips }: SkipProps & { readonly cast: readonly ExamplePart[] }) {
  const {
    words: { example },
    viewer,
  } = visit;
  const present = cast.find(({ person }) => person === viewer.person);
  const key = viewer.person === undefined ? VISITOR : present?.key;
  const who = viewer.person === undefined ? example.parts.visitor : visit.name(viewer.person);
  return (
    <>
      <form class="cast" method="post" action="/example" aria-label={example.title}>
        {example.title}
        {visit.params['proposal'] && <input type="hidden" name="proposal" value={visit.params['proposal']} />}
        <details>
          <summary>{who}</summary>
          <div>
            <p>{example.choose}</p>
            {cast.map((part) => (
              <button name="as" value={part.key} aria-pressed={part.key === key}>
                {part.name} <small>{example.parts[part.key]}</small>
              </button>
            ))}
            <button name="as" value={VISITOR} aria-pressed={key === VISITOR}>
              {example.parts.visitor}
            </button>
          </div>
        </details>
        {!visit.isPast && <SkipButton visit={visit} skips={skips} />}
      </form>
      {visit.path === '/sign-in' && (
        <aside class="cast year" aria-label={example.title}>
          {example.noSignIn}
        </aside>
      )}
      {WATCHING in visit.query && (
        <aside class="cast year" aria-label={example.playing.title}>
          <a href="/">{example.playing.over}</a>
        </aside>
      )}
    </>
  );
}
