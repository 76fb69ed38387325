// Asks which member brought a load. It stays folded until the community has named somebody.
import { useState } from 'preact/hooks';
import { matchesSearch } from '#engine/kernel/search';
import { sortByName } from '#web/kit/order.ts';
import type { Form } from './controls.tsx';
import type { Screen } from './formats.ts';
import type { Named } from './yard.ts';

/** So many can be chosen with one tap. */
const FIRST_MEMBERS = 30;
/** These fill the top row. The rest are sorted by name, because an order that shifts with each load cannot be learnt. */
const LATEST_MEMBERS = 2;

type Props = Screen & { readonly form: Form; readonly canSearch: boolean };

export function MemberPicker({ yard, say, form, canSearch }: Props) {
  const { members: words } = say.words;
  const chosen = form.fields['broughtBy'] ?? '';
  const [sought, setSought] = useState('');
  const [startsOpen] = useState(yard.namesMembers || chosen !== '');
  const fits = matchesSearch(sought);
  const found = sought === '' ? yard.members : yard.members.filter(({ name }) => fits(name));
  const first = [...found.slice(0, LATEST_MEMBERS), ...sortByName(found.slice(LATEST_MEMBERS, FIRST_MEMBERS))];
  const more = sortByName(found.slice(FIRST_MEMBERS));
  // A link may name somebody who has left, and a choice must never be hidden.
  const isListed = chosen === '' || yard.members.some(({ id }) => id === chosen);
  const unlisted = isListed ? [] : [{ id: chosen, name: say.member(chosen) }];
  const renderTiles = (some: readonly Named[]) => (
    <div class="yard-tiles">
      {some.map(({ id, name }) => (
        <label key={id}>
          <input
            type="radio"
            name="broughtBy"
            value={id}
            checked={id === chosen}
            onChange={() => form.set({ broughtBy: id })}
          />
          <span>{name}</span>
        </label>
      ))}
    </div>
  );
  // Enter would otherwise save the load before a name is chosen.
  function chooseOnEnter(event: KeyboardEvent): void {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    if (found.length === 1) form.set({ broughtBy: found[0]?.id });
  }
  const picker = (
    <fieldset class="field yard-members" id="broughtBy">
      <legend>{words.who}</legend>
      {canSearch && (
        <input
          class="f"
          type="search"
          aria-label={words.find}
          placeholder={words.find}
          value={sought}
          onInput={({ currentTarget }) => setSought(currentTarget.value)}
          onKeyDown={chooseOnEnter}
        />
      )}
      {found.length === 0 && <p role="status">{words.notFound}</p>}
      {renderTiles([{ id: '', name: words.nobody }, ...unlisted, ...first])}
      {more.length > 0 && (
        <details open={more.some(({ id }) => id === chosen)}>
          <summary>{words.more({ count: more.length })}</summary>
          {renderTiles(more)}
        </details>
      )}
    </fieldset>
  );
  return startsOpen ? (
    picker
  ) : (
    <details>
      <summary>{words.unfold}</summary>
      {picker}
    </details>
  );
}
