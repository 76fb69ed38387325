// Choosing a lot: from the list, or by its number.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { matchesSearch } from '#engine/kernel/search';
import { withoutLabelWord } from '#custody/lot-state/label-word.ts';
import { MaterialSwatch } from '#web/kit/material.tsx';
import { YardScreenHeading } from './controls.tsx';
import { isAboveZero } from './sums.ts';
import type { Screen } from './formats.ts';
import type { YardLot, YardOffer } from './yard.ts';

export interface Listing extends Screen {
  /** The URL of the screen for handing over or accepting a lot. */
  readonly hrefOf: (lot: string) => string;
}

const MAX_SHOWN = 25;

export function LotList({
  say,
  hrefOf,
  title,
  lots,
}: Listing & { readonly title: string; readonly lots: readonly (YardLot | YardOffer)[] }) {
  if (lots.length === 0) return null;
  const renderLotRow = (lot: YardLot | YardOffer) => (
    <li key={lot.id}>
      <MaterialSwatch code={lot.material} />
      <a href={hrefOf(lot.id)}>
        <b>{say.what(lot)}</b> {say.label(lot.id)},{' '}
        {'giver' in lot ? say.words.lots.from({ giver: lot.giver }) : lot.location}
        {lot.hold && `, ${say.words.lots.onHold}`}
      </a>
    </li>
  );
  return (
    <>
      <h2>{title}</h2>
      <ul class="yard-rows">{lots.slice(0, MAX_SHOWN).map(renderLotRow)}</ul>
      {lots.length > MAX_SHOWN && <p class="soft">{say.words.lots.more({ count: lots.length - MAX_SHOWN })}</p>}
    </>
  );
}

/** `children` is the camera view, if any. */
export function FindLotScreen({
  title,
  sought = '',
  children,
  ...listing
}: Listing & { title: string; sought?: string; children?: ComponentChildren }) {
  const { yard, say } = listing;
  const { lots: words } = say.words;
  const [search, setSearch] = useState(sought);
  const isFound = matchesSearch(withoutLabelWord(search));
  const lotMatchesSearch = (lot: YardLot) => {
    const material = yard.materials.find(({ id }) => id === lot.material);
    const number = [say.label(lot.id), lot.id.slice(0, 8)];
    return isFound([...number, say.what(lot), material?.wasteCode, lot.location].join(', '));
  };
  const arriving = yard.offers.filter((offer) => offer.mayAccept && lotMatchesSearch(offer));
  const held = yard.lots.filter((lot) => isAboveZero(lot.quantity) && lotMatchesSearch(lot));
  const nothing =
    search === '' ? (
      words.none
    ) : (
      <>
        {words.notHere} <a href={`/lots?search=${encodeURIComponent(search)}`}>{words.searchAll}</a>
      </>
    );
  return (
    <>
      <YardScreenHeading say={say} title={title} />
      {children}
      <form action="/lots" class="field" role="search" onSubmit={(event) => event.preventDefault()}>
        <label for="search">{words.search}</label>
        <input
          id="search"
          name="search"
          class="f"
          autocomplete="off"
          value={search}
          onInput={(event) => setSearch(event.currentTarget.value)}
        />
      </form>
      <LotList {...listing} title={words.arriving} lots={arriving} />
      <LotList {...listing} title={words.held} lots={held} />
      <div role="status">{arriving.length + held.length === 0 && <p class="big">{nothing}</p>}</div>
    </>
  );
}
