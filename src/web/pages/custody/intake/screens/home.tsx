// The yard's home screen: the main actions, and whatever needs the keeper's attention.
import type { ComponentChildren } from 'preact';
import { WaitingList } from '#web/pages/custody/lots/waiting.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { AlarmLink } from './controls.tsx';
import type { YardWords } from './formats.ts';
import { LotList, type Listing } from './lots.tsx';

/**
 * How many arriving lots the home screen shows. More would push the phone's own entries off the screen. The rest are on
 * the "Hand over" screen.
 */
const LATEST_ARRIVALS = 3;

const GROUND = 'M2 30h36M2 38h36';
const ICONS = {
  in: `M20 0v20M10 11l10 10 10-10${GROUND}`,
  out: `M20 24V4M10 13 20 3l10 10${GROUND}`,
  sell: 'M3 3h17l17 17-17 17L3 20zM10 12h4',
  scan: 'M2 13V2h11M27 2h11v11M38 27v11H27M13 38H2V27M9 20h22',
};

const Icon = ({ path }: { readonly path: string }) => (
  <svg viewBox="0 0 40 40" aria-hidden="true">
    <path d={path} />
  </svg>
);

const ActionTile = ({ href, icon, text }: Readonly<Record<'href' | 'icon' | 'text', string>>) => (
  <ButtonLink href={href}>
    <Icon path={icon} />
    {text}
  </ButtonLink>
);

/** Without a network it keeps its place, and says what to do instead. */
const SellTile = ({ words, isOffline }: { readonly words: YardWords['home']; readonly isOffline: boolean }) =>
  isOffline ? (
    <p class="yard-unavailable">
      <Icon path={ICONS.sell} />
      <span>
        <b>{words.sellNeedsNetwork}</b> {words.sellLater}
      </span>
    </p>
  ) : (
    <ActionTile href="/sales/new" icon={ICONS.sell} text={words.sell} />
  );

/** `children` is the list of entries stored on this phone. */
export function YardHomeScreen({
  offlineSince,
  isClockInDoubt,
  children,
  ...listing
}: Listing & { offlineSince?: number | undefined; isClockInDoubt?: boolean; children?: ComponentChildren }) {
  const { yard, say } = listing;
  const { home: words, title, takeIn, offer, scan, lots, matters, tares } = say.words;
  const [lead, point] = offlineSince === undefined ? words.online : words.offline;
  const toConfirm = yard.offers.filter(({ mayConfirm }) => mayConfirm);
  const waiting = [
    ...toConfirm.map((one) => ({
      title: words.confirm({ goods: say.what(one), receiver: say.name(one.to) }),
      href: `/lots/${one.id}`,
      action: words.look,
    })),
    ...(yard.openMatters > 0
      ? [{ title: matters.waiting({ count: yard.openMatters }), href: '/open-matters', action: words.look }]
      : []),
  ];
  return (
    <>
      <div class="yard-bar">
        <b>
          {title}: {yard.keeper.name}
        </b>
        <span role="status">
          {offlineSince !== undefined &&
            (isClockInDoubt ? words.clockInDoubt : words.noNetwork({ time: say.time(offlineSince) }))}
        </span>
        <AlarmLink say={say} />
      </div>
      <h1 class="yard-say" tabindex={-1}>
        {lead} <b>{point}</b>
      </h1>
      <div class="yard-acts">
        <ActionTile href="/yard/take-in" icon={ICONS.in} text={takeIn.title} />
        {yard.maySell && <SellTile words={words} isOffline={offlineSince !== undefined} />}
        <ActionTile href="/yard/hand-over" icon={ICONS.out} text={offer.title} />
        <ActionTile href="/yard/scan" icon={ICONS.scan} text={scan.title} />
      </div>
      {offlineSince === undefined && <WaitingList waiting={waiting} />}
      <LotList
        {...listing}
        title={lots.arriving}
        lots={yard.offers.filter(({ mayAccept }) => mayAccept).slice(0, LATEST_ARRIVALS)}
      />
      {children}
      {offlineSince === undefined && (
        <p class="foot">
          <a href="/tares">{tares.title}</a>
          <a href="/open-matters">{matters.title}</a>
          {yard.mayAdd && <a href="/materials/new?to=/yard">{takeIn.newMaterial}</a>}
        </p>
      )}
    </>
  );
}
