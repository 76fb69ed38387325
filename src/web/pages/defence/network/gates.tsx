// The gates section beside the map: the list of gates, the form for marking one, and a link to the gate check.
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { PostForm, Select } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { NetworkPageData } from './page-data.ts';

export function GatesSection({ seen: { visit, all } }: { readonly seen: NetworkPageData }) {
  const { gates: words, check } = visit.words.network;
  const { isPast } = visit;
  const { gates = [], others = [] } = Object.groupBy(all.values(), ({ gate }) => (gate ? 'gates' : 'others'));
  const mayMark = visit.actsAs('keeper', 'steward');
  return (
    <Section id="gates" title={words.title}>
      {gates.length === 0 && <p class="soft">{words.none}</p>}
      <ul class="news net-list">
        {gates.map(({ key, name }) => (
          <li>
            <a href={visit.to(`/places/${key}`)}>{name}</a>
            {mayMark && (
              <ActionButton
                action="/network/gates"
                values={{ place: key, 'gate:boolean': 'false' }}
                variant="secondary"
                aria-label={`${words.unmark}: ${name}`}
              >
                {words.unmark}
              </ActionButton>
            )}
          </li>
        ))}
      </ul>
      <p class="acts">
        <ButtonLink variant="secondary" href={visit.to('/network/gate')}>
          {check.title}
        </ButtonLink>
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
    </Section>
  );
}
