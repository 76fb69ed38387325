// The yard app's root: picks the screen for a URL and saves submitted forms to the outbox.
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { MaterialPatterns } from '#web/kit/material.tsx';
import {
  FindLotScreen,
  YardScreenHeading,
  YardHomeScreen,
  isChangeable,
  TakeInScreen,
  createYardFormats,
  readLinkedFields,
  type Entry,
  type Fields,
  type FilledForm,
  type YardFormats,
} from '#web/pages/custody/intake/screens';
import { AcceptForm } from './accept.tsx';
import { LotLabelScanner } from './camera.tsx';
import { DiscardButton, OutboxEntries } from './entries.tsx';
import { resolveLotId, predictYard } from './expected.ts';
import { LeftBehindEntries } from './left-behind.tsx';
import { OfferForm } from './offer.tsx';
import type { Outbox } from './outbox.ts';
import { useRoute } from './route.ts';
import { StoreTimeout } from './store.ts';
import { LostEntries } from './lost-entries.tsx';

interface Props {
  readonly outbox: Outbox;
  readonly say: YardFormats;
  readonly commit: (change: () => Promise<boolean | void>) => void;
}

const handOverHref = (lot: string): string => `/yard/hand-over?lot=${lot}`;

/** Creates or edits an entry. Uses a snapshot of the yard, so that the form does not shift while it is filled in. */
function EntryForm({
  outbox,
  say,
  commit,
  typed,
  lot,
  entry,
}: Props & { typed: Fields; lot?: string | undefined; entry?: Entry }) {
  const [{ yard, id, into, isOffline }] = useState(() => ({
    yard: predictYard(
      outbox.yard,
      outbox.entries.filter(({ order }) => !entry || order < entry.order),
    ),
    id: lot && resolveLotId(lot, outbox.entries),
    into: typed['into'] && resolveLotId(typed['into'], outbox.entries),
    isOffline: outbox.connection !== 'online',
  }));
  const save = (filled: FilledForm) => commit(() => (entry ? outbox.change(entry, filled) : outbox.add(filled)));
  const screen = { yard, say, save, typed: { ...typed, into } };
  if (id === undefined) return <TakeInScreen {...screen} />;
  const offer = yard.offers.find((one) => one.id === id && one.mayAccept);
  const held = yard.lots.find((one) => one.id === id);
  if (offer && entry?.draft.kind !== 'offer') return <AcceptForm {...screen} offer={offer} photo={entry?.photo} />;
  if (held && entry?.draft.kind !== 'acceptance') return <OfferForm {...screen} lot={held} isOffline={isOffline} />;
  if (entry)
    return (
      <>
        <YardScreenHeading say={say} title={say.what(entry.draft)} />
        <p class="big">{say.words.entries.lotGone}</p>
      </>
    );
  return (
    <FindLotScreen yard={yard} say={say} hrefOf={handOverHref} title={say.words.offer.title} sought={say.label(id)} />
  );
}

function EditEntry(props: Props & { readonly entry: Entry }) {
  const {
    outbox,
    entry: { order, draft, fields },
  } = props;
  useLayoutEffect(() => {
    outbox.held = order;
    return () => {
      outbox.held = undefined;
      void outbox.sync();
    };
  }, []);
  return (
    <>
      <EntryForm {...props} typed={fields} lot={draft.kind === 'intake' ? undefined : draft.lot} />
      <DiscardButton {...props} />
    </>
  );
}

const SignedOutScreen = ({
  outbox,
  say: {
    words: { entries: words },
  },
}: Props) => (
  <>
    <h1 class="yard-say" tabindex={-1}>
      <b>{words.signedOut({ name: outbox.yard.keeper.name })}</b>
    </h1>
    {outbox.hasPending && <p class="big">{words.kept}</p>}
    <ButtonLink wide href="/yard" target="_self">
      {words.goOn}
    </ButtonLink>
  </>
);

function CurrentScreen({ url, go, typed, ...props }: Props & { url: URL; go: (href: string) => void; typed: Fields }) {
  const { outbox, say } = props;
  const query: Fields = Object.fromEntries(url.searchParams);
  const { lot, entry: order } = query;
  const entry = outbox.entries.find((one) => String(one.order) === order && isChangeable(one));
  // Forms stay usable after the session has expired: their entries wait in the outbox like any other.
  if (entry) return <EditEntry {...props} entry={entry} />;
  if (lot || url.pathname === '/yard/take-in')
    return <EntryForm {...props} lot={lot} typed={{ ...readLinkedFields(query), ...typed }} />;
  if (outbox.connection === 'signed-out') return <SignedOutScreen {...props} />;
  const listing = { yard: predictYard(outbox.yard, outbox.entries), say, hrefOf: handOverHref };
  if (url.pathname === '/yard/hand-over') return <FindLotScreen {...listing} title={say.words.offer.title} />;
  if (url.pathname === '/yard/scan') {
    return (
      <FindLotScreen {...listing} title={say.words.scan.title}>
        <LotLabelScanner say={say} found={(id) => go(handOverHref(id))} />
      </FindLotScreen>
    );
  }
  const offlineSince = outbox.connection === 'offline' ? outbox.yard.now : undefined;
  return (
    <YardHomeScreen {...listing} offlineSince={offlineSince} isClockInDoubt={outbox.isClockInDoubt}>
      <LostEntries {...props} yard={outbox.yard} />
      <LeftBehindEntries {...props} yard={outbox.yard} />
      <OutboxEntries {...props} yard={outbox.yard} />
    </YardHomeScreen>
  );
}

/** `typed` holds whatever the user entered in the server-rendered form before the script loaded. */
export function App({ outbox, typed }: { readonly outbox: Outbox; readonly typed: Fields }) {
  const [url, go] = useRoute();
  const [first] = useState(url);
  const [, redraw] = useState({});
  const isSaving = useRef(false);
  const say = useMemo(
    () => createYardFormats(predictYard(outbox.yard, outbox.entries), outbox.words),
    [outbox.yard, outbox.entries],
  );
  const address = url.pathname + url.search;
  outbox.onChange = () => redraw({});
  useLayoutEffect(() => {
    // Where members queue at the scale, the weight can be typed at once.
    const isQueue = url.pathname === '/yard/take-in' && predictYard(outbox.yard, outbox.entries).namesMembers;
    if (url !== first) document.querySelector<HTMLElement>(isQueue ? '#amount' : '.yard h1')?.focus();
  }, [address]);

  async function saveAndGoHome(change: () => Promise<boolean | void>): Promise<void> {
    // Ignore a double tap, which would create the entry twice.
    if (isSaving.current) return;
    isSaving.current = true;
    try {
      if ((await change()) === false) alert(say.words.entries.tooLate);
      go('/yard', 'replaceState');
      void outbox.sync();
    } catch (error) {
      alert(error instanceof StoreTimeout ? say.words.entries.notStoredInTime : say.words.entries.notStored);
    }
    isSaving.current = false;
  }

  return (
    <>
      <MaterialPatterns codes={outbox.yard.materials.map(({ id }) => id)} />
      <CurrentScreen
        key={address}
        url={url}
        go={go}
        typed={url === first ? typed : {}}
        outbox={outbox}
        say={say}
        commit={(change) => void saveAndGoHome(change)}
      />
    </>
  );
}
