// The gates section beside the map: the list of gates, the form for marking one, and a link to the gate check.
import { PostForm, Select } from '#web/kit/form.tsx';
import type { NetworkPageData } from './page-data.ts';

export function Gates({ seen: { visit, all } }: { readonly seen: NetworkPageData }) {
  const { gates: words, check } = visit.words.network;
  const { viewer, isPast } = visit;
  const { gates = [], others = [] } = Object.groupBy(all.values(), ({ gate }) => (gate ? 'gates' : 'others'));
  const mayMark = !isPast && (viewer.roles.includes('keeper') || viewer.roles.includes('steward'));
  return (
    <section id="gates">
      <h2>{words.title}</h2>
      {gates.length === 0 && <p class="soft">{words.none}</p>}
      <ul class="news net-list">
        {gates.map(({ key, name }) => (
          <li>
            <a href={visit.to(`/places/${key}`)}>{name}</a>
            {mayMark && (
              <PostForm action="/network/gates">
                <input type="hidden" name="place" value={key} />
                <input type="hidden" name="gate:boolean" value="false" />
                <button class="btn line" aria-label={`${words.unmark}: ${name}`}>
                  {words.unmark}
                </button>
              </PostForm>
            )}
          </li>
        ))}
      </ul>
      <p class="acts">
        <a class="btn" href={visit.to('/network/gate')}>
          {check.title}
        </a>
      </p>
      {mayMark && others.length > 0 && (
        <PostForm action="/network/gates">
          <input type="hidden" name="gate:boolean" value="true" />
          <Select
            visit={visit}
            name="place"
            label={words.place}
            options={[['', visit.words.form.choose], ...others.map(({ key, name }) => [key, name] as const)]}
            required
          />
          <div class="acts">
            <button class="btn line">{words.mark}</button>
          </div>
        </PostForm>
      )}
      {!mayMark && !isPast && <p class="soft">{words.who}</p>}
    </section>
  );
}
