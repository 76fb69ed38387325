// Lists the entries stored on this phone, each with its status.
import type { ComponentChildren } from 'preact';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { MaterialSwatch } from '#web/kit/material.tsx';
import {
  isChangeable,
  isPending,
  isAboveZero,
  type CountQuestion,
  type Entry,
  type Screen,
} from '#web/pages/custody/intake/screens';
import { RefusalGrounds } from '#web/kit/grounds.tsx';
import { type NearNameQuestion, type Draft } from '../screens/index.ts';
import { resolveLotId, isHeldUp } from './expected.ts';
import type { Outbox } from './outbox.ts';
import { AlreadyLeftForm } from './already-left.tsx';

export interface OutboxProps extends Screen {
  readonly outbox: Outbox;
  /** Saves a change to the outbox, and returns to the yard's home screen. */
  readonly commit: (change: () => Promise<boolean | void>) => void;
}

type EntryProps = OutboxProps & { readonly entry: Entry };

export function describeEntry({ say, entry: { draft, fields, at, status } }: EntryProps): string {
  const went = status.state === 'recorded' ? status.went : undefined;
  const party = say.name(went?.to ?? draft.party, draft.newParty);
  const { broughtBy, opening } = fields;
  const moved = broughtBy
    ? say.words.lots.from({ giver: say.member(broughtBy) })
    : say.words.did[draft.kind]({ party });
  const did = opening ? say.words.takeIn.opening : moved;
  return `${did}, ${draft.when ? say.moment(draft.when) : say.timeOrMoment(at)}`;
}

function describeStatus({
  yard,
  say: {
    words: { entries: words },
  },
  outbox,
  entry,
}: EntryProps): string | undefined {
  const { status } = entry;
  if (isHeldUp(entry, outbox.entries)) return words.heldUp;
  if (status.state === 'sent') return words.sent;
  if (status.state === 'needs-second') return words.needsSecond;
  if (status.state === 'open-matter') return status.why;
  const offer = status.state === 'recorded' ? yard.offers.find(({ transfer }) => transfer === status.id) : undefined;
  return offer && (offer.needsSecond ? words.needsSecond : words.notAccepted);
}

/** The URL of the lot or open matter that an entry created. Undefined while offline. */
function recordHrefOf({ outbox, entry: { status, draft } }: EntryProps): string | undefined {
  if (outbox.connection !== 'online') return undefined;
  if (status.state === 'open-matter') return status.report ? `/breaches/${status.report}` : '/open-matters';
  if (status.state !== 'recorded') return undefined;
  if (draft.kind === 'intake') return `/lots/${status.id}`;
  return `/lots/${status.went?.lot ?? resolveLotId(draft.lot ?? '', outbox.entries)}`;
}

const materialOfEntry = ({ draft, status }: Entry): string =>
  (status.state === 'recorded' && status.material) || draft.material;

/** Summarises an entry. If the load was corrected later, shows the corrected amount. */
function EntrySummary(props: EntryProps) {
  const { yard, say, entry } = props;
  const { status } = entry;
  const draft = { ...entry.draft, material: materialOfEntry(entry) };
  const { entries: words } = say.words;
  const quantity = status.state === 'recorded' ? yard.corrected[status.id] : undefined;
  if (!quantity)
    return (
      <>
        <b>{say.what(draft)}</b> {describeEntry(props)} <em>{describeStatus(props)}</em>
      </>
    );
  if (!isAboveZero(quantity))
    return (
      <>
        <b>
          <s>{say.what(draft)}</s>
        </b>{' '}
        {describeEntry(props)} <em>{words.struckOut}</em>
      </>
    );
  return (
    <>
      <b>{say.what({ ...draft, quantity })}</b> {describeEntry(props)}{' '}
      <em>{words.corrected({ amount: say.amount(draft.quantity) })}</em>
    </>
  );
}

function EntryRow(props: EntryProps) {
  const { say, entry } = props;
  const href = recordHrefOf(props);
  const text = <EntrySummary {...props} />;
  return (
    <li>
      <MaterialSwatch code={materialOfEntry(entry)} />
      {href ? <a href={href}>{text}</a> : <span>{text}</span>}
      {isChangeable(entry) && <a href={`/yard?entry=${entry.order}`}>{say.words.entries.change}</a>}
    </li>
  );
}

export function DiscardButton({ say, outbox, commit, entry }: Omit<EntryProps, 'yard'>) {
  const { drop, reallyDrop } = say.words.entries;
  const isOwn = entry.keeper === outbox.yard.keeper.id;
  const dropOwn = () => (entry.status.state === 'lost' ? outbox.dropLost(entry) : outbox.change(entry, null));
  const discard = () => (isOwn ? dropOwn() : outbox.dropLeftBehind(entry));
  const confirmAndDiscard = () => confirm(reallyDrop({ goods: say.what(entry.draft) })) && commit(discard);
  return (
    <button class="as-link" onClick={confirmAndDiscard}>
      {drop}
    </button>
  );
}

interface QuestionProps extends EntryProps {
  readonly text: string;
  /** Each button's label, and what it changes in the entry. */
  readonly answers: readonly (readonly [label: string, change: Partial<Draft>])[];
  readonly children: ComponentChildren;
}

/** The entry waits until the keeper answers. */
function EntryQuestion({ text, answers, children, ...props }: QuestionProps) {
  const { say, outbox, commit, entry } = props;
  const { draft, fields } = entry;
  const answer = (change: Partial<Draft>) =>
    commit(() => outbox.change(entry, { draft: { ...draft, ...change }, fields }));
  return (
    <div class="yours yard-refused" role="alert">
      <h2>{text}</h2>
      <p>
        <b>{say.what(draft)}</b> {describeEntry(props)}
      </p>
      {children}
      <div class="acts">
        {answers.map(([label, change]) => (
          <button class="btn line" onClick={() => answer(change)}>
            {label}
          </button>
        ))}
        <a href={`/yard?entry=${entry.order}`}>{say.words.entries.change}</a>
        <DiscardButton {...props} />
      </div>
    </div>
  );
}

function StockCountQuestion({
  question,
  why,
  ...props
}: EntryProps & { readonly question: CountQuestion; readonly why: string }) {
  const { body } = props.entry.draft;
  const answers = (['yes', 'no'] as const).map(
    (inCount) => [question[inCount], { body: { ...body, inCount } }] as const,
  );
  return (
    <EntryQuestion {...props} text={question.text} answers={answers}>
      <p>{why}</p>
    </EntryQuestion>
  );
}

function NameDoubtQuestion({
  doubt,
  why,
  ...props
}: EntryProps & { readonly doubt: NearNameQuestion; readonly why: string }) {
  return (
    <EntryQuestion {...props} text={why} answers={doubt.answers.map(({ label, value }) => [label, { meant: value }])}>
      {doubt.entries.map(({ name, href, note }) => (
        <p>
          <a href={href}>{name}</a>
          <br />
          {note}
        </p>
      ))}
      {doubt.advice && <p>{doubt.advice}</p>}
    </EntryQuestion>
  );
}

function RefusedEntryAlert(props: EntryProps) {
  const { say, outbox, commit, entry } = props;
  const { entries: words } = say.words;
  if (entry.status.state !== 'refused') return null;
  const { why, question, doubt, grounds, mayReport } = entry.status;
  const ifLeft = mayReport && <AlreadyLeftForm {...props} />;
  if (doubt) return <NameDoubtQuestion {...props} doubt={doubt} why={why} />;
  if (question) return <StockCountQuestion {...props} question={question} why={why} />;
  return (
    <div class="yours yard-refused" role="alert">
      <svg aria-hidden="true">
        <rect width="100%" height="100%" fill="url(#p-no)" />
      </svg>
      <h2>{words.refused({ goods: say.what(entry.draft) })}</h2>
      <p>{describeEntry(props)}</p>
      {grounds ? (
        <div class="barred">
          <RefusalGrounds grounds={grounds}>{ifLeft}</RefusalGrounds>
        </div>
      ) : (
        <>
          <p>{why}</p>
          {ifLeft}
        </>
      )}
      <div class="acts">
        <ButtonLink href={`/yard?entry=${entry.order}`}>{words.change}</ButtonLink>
        {!entry.draft.hasMoved && !mayReport && (
          <button class="btn line" onClick={() => commit(() => outbox.resendAsMoved(entry))}>
            {words.hasMoved}
          </button>
        )}
        <DiscardButton {...props} />
      </div>
    </div>
  );
}

export function OutboxEntries(props: OutboxProps) {
  const {
    outbox: { entries, ofOthers, opensOffline, isPersistent, isStoreBlocked, hasUnrecorded, leftBehind },
    say: {
      words: { entries: words },
    },
  } = props;
  const awaitingOthers = ofOthers.length - leftBehind.length;
  const isRecentlyIn = (state: Entry['status']['state']) => (entry: Entry) =>
    entry.status.state === state && props.outbox.isRecent(entry);
  const renderEntryList = (title: string, belongs: (entry: Entry) => boolean) =>
    entries.some(belongs) && (
      <>
        <h2>{title}</h2>
        <ul class="yard-rows" aria-label={title} aria-live="polite">
          {entries
            .filter(belongs)
            .reverse()
            .map((entry) => (
              <EntryRow key={entry.order} {...props} entry={entry} />
            ))}
        </ul>
      </>
    );
  return (
    <>
      {isStoreBlocked && (
        <p class="yard-note bad" role="alert">
          {words.storeBlocked}
        </p>
      )}
      {entries.map((entry) => (
        <RefusedEntryAlert key={entry.order} {...props} entry={entry} />
      ))}
      {renderEntryList(words.waiting, isPending)}
      {renderEntryList(words.openMatters, isRecentlyIn('open-matter'))}
      {renderEntryList(words.recorded, isRecentlyIn('recorded'))}
      {awaitingOthers > 0 && <p class="yard-note">{words.ofOthers({ count: awaitingOthers })}</p>}
      {!opensOffline && <p class="yard-note soft">{words.keepOpen}</p>}
      {!isPersistent && (hasUnrecorded || ofOthers.length > 0) && <p class="yard-note">{words.mayBeCleared}</p>}
    </>
  );
}
